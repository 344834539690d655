// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "progress/gapspanel.h"

#include "core/lists.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/rowtable.h"
#include "shared/style/metrics.h"
#include "shared/summary.h"

#include "report/summary/caseformatter.h"
#include "session/investigation.h"

#include <QHeaderView>
#include <QPushButton>

#include <algorithm>

namespace gordian::ui {

GapsPanel::GapsPanel(const Investigation &investigation, Language &language, QWidget *parent)
    : Panel(parent),
      m_investigation(investigation),
      m_language(language),
      m_sudo(new QPushButton(this)),
      m_view(new RowTable(this))
{
    setObjectName(QStringLiteral("gaps"));
    m_view->setObjectName(QStringLiteral("gapsTable"));
    m_view->setWordWrap(true);
    m_view->setColumnWidths({20, 28, 0});
    m_sudo->setObjectName(QStringLiteral("answerWithSudo"));
    connect(m_sudo, &QPushButton::clicked, this, &GapsPanel::sudoRequested);
    addTool(m_sudo);
    body()->addWidget(m_view);
    hide();
}

QStringList GapsPanel::texts(const CoverageGap &gap, const CaseFormatter &words) const
{
    const Probe *probe = m_investigation.knowledge().probe(gap.probe);
    QString question = probe ? probe->title.in(m_language.code()) : gap.probe;
    QString why = safeText(words.unavailableReason(gap));
    if (gap.couldChangeVerdict) {
        why += QStringLiteral(" · ") + tr("may affect the diagnosis");
    }
    return {safeText(nodeName(m_investigation.currentCase(), gap.node)), safeText(question), why};
}

void GapsPanel::refresh()
{
    // An interim diagnosis reports output that has arrived since as missing.
    const bool isInterim = m_investigation.isBusy();
    QVector<CoverageGap> gaps =
        isInterim ? QVector<CoverageGap>() : m_investigation.diagnosis().coverage.gaps;
    // Only probes that ran: an unreachable or stopped host is a single row of the node table.
    gaps.removeIf([this](const CoverageGap &gap) {
        const Artifact *asked = m_investigation.currentCase().artifact(gap.node, gap.probe);
        // A containerd node is expected to lack CRI-O.
        const bool isUnusedTool = gap.reason == UnknownReason::CommandMissing && !gap.couldChangeVerdict;
        return gap.reason == UnknownReason::NotApplicable || isUnusedTool || !asked || wasCancelled(*asked);
    });
    std::stable_partition(gaps.begin(), gaps.end(),
                          [](const CoverageGap &gap) { return gap.couldChangeVerdict; });
    const ReportInput input{m_investigation.currentCase(), m_investigation.diagnosis(),
                            m_investigation.knowledge()};
    const CaseFormatter words(input, m_language.phrases());
    const QVector<QStringList> rows = mapped(gaps, [&](const CoverageGap &gap) { return texts(gap, words); });
    m_view->updateTexts({tr("Node"), tr("Command"), tr("Reason")}, rows);
    setTitle(tr("Missing data"), tr("Checks that need this data were not run"));
    m_view->setAccessibleName(accessibleName());
    m_view->setMaximumHeight(int(rows.size() + 1) * m_view->verticalHeader()->defaultSectionSize()
                             + kSpaceSm);
    m_sudo->setText(tr("Retry with s&udo…"));
    m_sudo->setAccessibleName(tr("Prompt for the sudo password and collect data again"));
    const bool needsPrivileges = std::any_of(gaps.cbegin(), gaps.cend(), [](const CoverageGap &gap) {
        return gap.reason == UnknownReason::NotPermitted;
    });
    m_sudo->setVisible(needsPrivileges && !nodesWithoutRoot(m_investigation.currentCase()).isEmpty());
    setVisible(!gaps.isEmpty());
}

} // namespace gordian::ui
