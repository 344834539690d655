// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/maintenanceactions.h"

#include "connect/clusterdialogs.h"
#include "connect/connectpage.h"
#include "fixes/fixespage.h"
#include "maintenance/maintenancepage.h"
#include "report/formats/calendar.h"
#include "session/investigation.h"
#include "shared/filedialogs.h"
#include "shared/keptfile.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/messagebar.h"
#include "shell/diagnosisviews.h"
#include "shell/windowactions.h"

#include <QMenu>

namespace gordian::ui {

MaintenanceActions::MaintenanceActions(Investigation &investigation, const Language &language,
                                       MessageBar &messages, WindowActions &actions, ConnectPage &home)
    : QObject(messages.window()),
      m_investigation(investigation),
      m_language(language),
      m_messages(messages),
      m_home(home),
      m_collectAgain(actions.collectAgain)
{
    connectAction(actions.checkUpgrade, [this] { m_views->maintenance()->requestCheck(kUpgrade); });
    connectAction(actions.checkReboot, [this] { m_views->maintenance()->requestCheck(kReboot); });
    connectAction(actions.exportCalendar, [this] { exportCalendar(); });
    connectAction(actions.schedule, [this] { schedule(); });
    for (const RecoveryRule &rule : investigation.knowledge().recoveries()) {
        m_recoveries << actions.addRecovery();
        connectAction(m_recoveries.last(),
                      [this, id = rule.id] { m_views->maintenance()->requestRecovery(id); });
    }
    connect(&home, &ConnectPage::maintenanceRequested, this, &MaintenanceActions::connectionNeeded);
    connect(&home, &ConnectPage::maintenanceMenuRequested, this,
            [&menu = actions.maintenanceMenu()](const QPoint &position) {
                menu.popup(position);
                menu.setActiveAction(menu.actions().constFirst());
            });
    connect(&investigation, &Investigation::collectingChanged, this, [this] {
        if (m_notice) {
            m_messages.withdraw(std::exchange(m_notice, {})());
        }
    });
    connect(&language, &Language::changed, this, &MaintenanceActions::retranslate);
    retranslate();
}

void MaintenanceActions::serve(DiagnosisViews &views, FixesPage &fixes)
{
    m_views = &views;
    m_fixes = &fixes;
    // Queued: an action may rebuild the card whose button asked for it.
    connect(views.maintenance(), &MaintenancePage::activated, this, &MaintenanceActions::perform,
            Qt::QueuedConnection);
}

void MaintenanceActions::connectAction(QAction *action, const std::function<void()> &request)
{
    connect(action, &QAction::triggered, this, [this, action, request] {
        if (hasLiveNodes(m_investigation)) {
            emit pageRequested(Page::Maintenance);
            request();
        } else {
            askToConnect(action);
        }
    });
}

void MaintenanceActions::askToConnect(const QAction *action)
{
    emit pageRequested(Page::Connect);
    emit connectionNeeded();
    m_home.focusFirst();
    m_notice = [action] {
        return tr("%1: connect to a control plane node, or open a saved cluster. Maintenance opens after the "
                  "diagnosis.")
            .arg(action->iconText().remove(u'…'));
    };
    m_messages.showMessage(MessageBar::Kind::Notice, m_notice);
}

void MaintenanceActions::perform(const MaintenanceAction &action)
{
    using enum MaintenanceAction::Kind;
    const SavedCluster cluster = m_home.cluster().cluster();
    switch (action.kind) {
    case Check:
        return emit checkRequested(action.change, action.target);
    case Recover:
        return m_fixes->chooseRecovery(action.target, action.options);
    case CollectAgain:
        return m_collectAgain->trigger();
    case ShowCheck:
    case ShowDiagnosis:
        return emit pageRequested(Page::Findings);
    case ShowEvidence:
        return m_views->showSource(action.source);
    case ShowNextBoot:
        return m_views->showNextBoot();
    case ExportCalendar:
        return exportCalendar();
    case Schedule:
        return schedule();
    case Silence:
        return m_home.clusterDialogs().silence(cluster);
    case Unsilence:
        if (const auto done = m_home.clusterDialogs().unsilence(cluster, action.target); !done) {
            m_messages.showMessage(MessageBar::Kind::Problem, m_language.errorText(done.error()));
        }
    }
}

void MaintenanceActions::schedule()
{
    const SavedCluster cluster = m_home.cluster().cluster();
    cluster.id.isEmpty() ? m_home.saveCluster() : m_home.clusterDialogs().schedule(cluster);
}

void MaintenanceActions::exportCalendar()
{
    const auto write = [this](const QString &path) {
        const ReportInput input{m_investigation.currentCase(), m_investigation.diagnosis(),
                                m_investigation.knowledge()};
        if (const auto written = exportFile(path, renderCalendar(input, {m_language.phrases().language()}))) {
            m_messages.showMessage(MessageBar::Kind::Done, [path, kept = *written] {
                return kept.isEmpty() ? tr("Calendar saved to %1.").arg(path) : keptFileText(path, kept);
            });
        } else {
            m_messages.showMessage(MessageBar::Kind::Problem, m_language.errorText(written.error()));
        }
    };
    chooseTarget(m_messages.window(), tr("Export calendar"), QStringLiteral("certificates.ics"),
                 QStringLiteral("iCalendar (*.ics)"), write);
}

void MaintenanceActions::retranslate()
{
    const QVector<RecoveryRule> &rules = m_investigation.knowledge().recoveries();
    for (qsizetype i = 0; i < m_recoveries.size(); ++i) {
        const QString title = safeText(rules.value(i).title.in(m_language.code()));
        m_recoveries.at(i)->setText(QString(title).replace(u'&', QStringLiteral("&&")) + u'…');
    }
}

} // namespace gordian::ui
