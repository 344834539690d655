// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "changes/baselinepicker.h"

#include "core/text/join.h"
#include "overview/overview.h"
#include "session/clusters/clustertracker.h"
#include "session/exportedcase.h"
#include "session/investigation.h"
#include "shared/filedialogs.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/onworker.h"
#include "shared/style/healthstyle.h"

namespace gordian::ui {

BaselinePicker::BaselinePicker(Investigation &investigation, ClusterTracker &tracker,
                               const Language &language, QWidget *parent)
    : QComboBox(parent),
      m_investigation(investigation),
      m_tracker(tracker),
      m_language(language)
{
    setObjectName(QStringLiteral("baselinePicker"));
    setSizeAdjustPolicy(AdjustToMinimumContentsLengthWithIcon);
    setMinimumContentsLength(16);
    connect(this, &QComboBox::activated, this, &BaselinePicker::choose);
}

void BaselinePicker::refresh()
{
    const Baseline &baseline = m_investigation.currentCase().baseline;
    const Phrases &phrases = m_language.phrases();
    const QString time = baseline.exists() ? phrases.timePoint(baseline.snapshot.time) : QString();
    setAccessibleName(tr("Baseline"));
    clear();
    addItem(baseline.isLastHealthy ? dotSeparated({tr("Last healthy check"), time})
                : baseline.exists() && !m_tracker.name().isEmpty() ? tr("Last healthy check")
                                                                   : tr("No baseline"));
    for (const ClusterCheck &check : m_tracker.comparableChecks()) {
        addItem(healthIcon(check.health, {}),
                safeText(dotSeparated(
                    {phrases.timePoint(check.snapshot.time), check.summary.in(phrases.language())})),
                check.snapshot.time);
    }
    if (baseline.exists() && !baseline.isLastHealthy) {
        if (findData(baseline.snapshot.time) < 0) {
            addItem(time, baseline.snapshot.time);
        }
        setCurrentIndex(findData(baseline.snapshot.time));
    }
    addItem(tr("Open a case…"));
}

void BaselinePicker::choose(int index)
{
    const Baseline &baseline = m_investigation.currentCase().baseline;
    const QDateTime time = itemData(index).toDateTime();
    if (index == count() - 1) {
        chooseFile(this, tr("Compare with a case"), {}, [this](const QString &path) { openCase(path); });
    } else if (time.isValid() ? time != baseline.snapshot.time : !baseline.isLastHealthy) {
        if (const auto compared = m_tracker.compareWith(time); !compared) {
            emit failed(compared.error());
        }
    }
    refresh();
}

void BaselinePicker::openCase(const QString &path)
{
    const auto read = [path, &plugins = m_investigation.plugins()] {
        return readDiagnosedCase(path, plugins).transform([&](const ExportedCase &earlier) {
            return snapshotOf(earlier.investigated, earlier.diagnosis, plugins.knowledge());
        });
    };
    // Another case must not get it.
    auto *request = new QObject(this);
    connect(&m_investigation, &Investigation::caseReplaced, request, &QObject::deleteLater);
    onWorker(request, read, [this, request](const Result<ClusterSnapshot> &snapshot) {
        request->deleteLater();
        if (snapshot) {
            m_tracker.compareWith(*snapshot);
        } else {
            emit failed(snapshot.error());
        }
    });
}

} // namespace gordian::ui
