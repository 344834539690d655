// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/nodeoperations.h"

#include "demo/demonode.h"
#include "evidence/evidenceview.h"
#include "findings/findingspage.h"
#include "findings/findingsview.h"
#include "fixes/fixespage.h"
#include "fixes/run/fixrunpreview.h"
#include "session/fixing/fixrunner.h"
#include "session/fixing/offercheck.h"
#include "session/fixing/restart.h"
#include "session/terminalcommand.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/summary.h"
#include "shell/frame/watchbar.h"

#include <QApplication>
#include <QClipboard>
#include <QProcess>
#include <QStandardPaths>
#include <QSystemTrayIcon>

namespace gordian::ui {

NodeOperations::NodeOperations(Investigation &investigation, FixRunner &fixRunner, const Language &language,
                               MessageBar &messages, Options options)
    : QObject(messages.window()),
      m_investigation(investigation),
      m_fixRunner(fixRunner),
      m_language(language),
      m_messages(messages),
      m_options(std::move(options)),
      m_watch(new NodeWatch(investigation, {}, this)),
      m_follower(new ProbeFollower(investigation, {}, this)),
      m_bar(new WatchBar(*m_watch, investigation, messages.window()))
{
    connect(m_watch, &NodeWatch::ended, this, &NodeOperations::showWatchOutcome);
    // After another change or check, the outcome is stale.
    const auto withdraw = [this] {
        if (m_outcome) {
            m_messages.withdraw(std::exchange(m_outcome, {})());
        }
    };
    connect(&fixRunner, &FixRunner::stateChanged, m_watch, &NodeWatch::stop);
    connect(&fixRunner, &FixRunner::stateChanged, this, withdraw);
    connect(&investigation, &Investigation::collectingChanged, this, [withdraw](bool isCollecting) {
        if (isCollecting) {
            withdraw();
        }
    });
}

void NodeOperations::checkOffers(const QString &journals)
{
    auto *check = new OfferCheck(m_investigation, journals, this);
    check->follow(m_fixRunner);
    connect(check, &OfferCheck::checked, this, [this, check] {
        if (!check->refusals().isEmpty()) {
            m_refusal = [this, refusal = check->refusals().first()] {
                return tr("The automated fix cannot be applied now. %1")
                    .arg(safeText(m_language.phrases().refusal(refusal)));
            };
            m_messages.showMessage(MessageBar::Kind::Notice, m_refusal);
        }
    });
    const auto withdraw = [this] {
        if (m_refusal) {
            m_messages.withdraw(std::exchange(m_refusal, {})());
        }
    };
    connect(&m_investigation, &Investigation::diagnosisChanged, this, withdraw);
    connect(&m_fixRunner, &FixRunner::planned, this, withdraw);
}

QString NodeOperations::nameOf(const QString &node) const
{
    return safeText(nodeName(m_investigation.currentCase(), node));
}

void NodeOperations::serve(FindingsPage &findings, FixesPage &fixes)
{
    attachEvidenceView(*findings.view()->evidence());
    serveRunButtons(findings);
    connect(&findings, &FindingsPage::terminalRequested, this, &NodeOperations::openTerminal);
    connect(&findings, &FindingsPage::restartRequested, this, &NodeOperations::restart);
    connect(&fixes, &FixesPage::runRequested, &findings, &FindingsPage::runRequested);
    connect(&fixes, &FixesPage::terminalRequested, this, &NodeOperations::openTerminal);
    connect(&fixes, &FixesPage::rediagnoseRequested, this, &NodeOperations::rediagnose);
    connect(&fixes, &FixesPage::watchRequested, this, &NodeOperations::watch);
    connect(this, &NodeOperations::fixPreviewRequested, &fixes, &FixesPage::previewFixRun);
}

void NodeOperations::serveRunButtons(FindingsPage &findings)
{
    // With no time to follow, it ends after the first round.
    auto *runner = new ProbeFollower(m_investigation, {.limit = std::chrono::minutes(0)}, this);
    const auto running = [] { return tr("Running the command…"); };
    connect(&findings, &FindingsPage::runRequested, this,
            [this, runner, running](const QString &node, const QString &probe) {
                m_messages.showMessage(MessageBar::Kind::Notice, running);
                runner->start(node, probe, m_options());
            });
    connect(runner, &ProbeFollower::answered, &findings, [this, &findings, running](const Artifact &output) {
        if (m_messages.text() == running()) {
            m_messages.hide();
        }
        findings.view()->openOutput(output, {output.node, output.probe, {}, 0, 0});
        // One new output among old ones would describe a state that never existed.
        if (!m_fixRunner.isChanging()) {
            m_investigation.collect(m_options(), withRelatedNodes(output.node, m_investigation));
        }
    });
    connect(runner, &ProbeFollower::ended, this, [this, running](ProbeFollower::Reason reason) {
        if (reason == ProbeFollower::Reason::PromptsEachTime) {
            m_messages.showMessage(MessageBar::Kind::Problem, [] {
                return tr("The node requires interactive login. Run the command in a terminal.");
            });
        } else if (m_messages.isVisible() && m_messages.text() == running()) {
            m_messages.showMessage(MessageBar::Kind::Problem,
                                   [] { return tr("Could not run the command: the node did not respond."); });
        }
    });
}

void NodeOperations::attachEvidenceView(EvidenceView &view)
{
    connect(&view, &EvidenceView::opened, this, [this, &view] {
        const Artifact &shown = view.request().artifact;
        const KnowledgeBase &knowledge = m_investigation.knowledge();
        const Probe *probe = knowledge.probe(shown.probe);
        const NodeRecord *record = m_investigation.currentCase().node(shown.node);
        if (probe != nullptr && record != nullptr) {
            const Distribution &there = knowledge.distribution(record->distribution);
            view.setLiveActions({there.filled(there.adaptedCommand(probe->ask)),
                                 m_follower->canFollow(shown.node, shown.probe)});
        }
    });
    connect(&view, &EvidenceView::followingChanged, this, [this, &view](bool isFollowing) {
        const Artifact &shown = view.request().artifact;
        isFollowing ? m_follower->start(shown.node, shown.probe, m_options()) : m_follower->stop();
    });
    connect(&view, &EvidenceView::terminalRequested, this, &NodeOperations::openTerminal);
    connect(m_follower, &ProbeFollower::answered, &view,
            [this, &view](const Artifact &artifact) { view.showNewer(artifact, m_language.phrases()); });
    connect(m_follower, &ProbeFollower::ended, &view, [this, &view](ProbeFollower::Reason reason) {
        view.stopFollowing();
        showFollowEnded(nameOf(view.request().artifact.node), reason);
    });
    connect(&m_investigation, &Investigation::caseReplaced, &view, &EvidenceView::stopFollowing);
}

void NodeOperations::showFollowEnded(const QString &node, ProbeFollower::Reason reason)
{
    const auto showMessage = [&](const LiveText &text) {
        m_messages.showMessage(MessageBar::Kind::Notice, [text, node] { return text().arg(node); });
    };
    switch (reason) {
    case ProbeFollower::Reason::NotReached:
        return showMessage([] { return tr("Stopped following the log: %1 is unreachable."); });
    case ProbeFollower::Reason::PromptsEachTime:
        return showMessage([] {
            return tr("Stopped following the log: %1 requires interactive login. Collect data again and "
                      "respond to the login prompt.");
        });
    case ProbeFollower::Reason::DeadlineExceeded:
        return showMessage([] {
            return tr("Gordian stopped following the log to limit load on %1. Click Follow to resume.");
        });
    }
}

QString NodeOperations::noTerminalReason(const Node &node) const
{
    if (isDemo(node)) {
        return tr(
            "The demo node is a recording and has no terminal. On a real node, this opens an SSH session.");
    }
    if (node.via == Via::Offline) {
        return tr("%1 was imported from a file and has no connection details.").arg(nameOf(node.id));
    }
    if (node.via == Via::Ssh && !sshCommand(node)) {
        return tr("Cannot open a terminal on %1: a name in its connection settings cannot be passed to ssh "
                  "safely.")
            .arg(nameOf(node.id));
    }
    return {};
}

void NodeOperations::openTerminal(const QString &node)
{
    const NodeRecord *record = m_investigation.currentCase().node(node);
    if (record == nullptr) {
        return;
    }
    const auto unavailableReason = [this, target = record->node] { return noTerminalReason(target); };
    if (!unavailableReason().isEmpty()) {
        m_messages.showMessage(MessageBar::Kind::Notice, unavailableReason);
        return;
    }
    const QStringList command =
        record->node.via == Via::Ssh ? sshCommand(record->node).value_or(QStringList()) : QStringList();
    const bool canRun = command.isEmpty() || !QStandardPaths::findExecutable(command.first()).isEmpty();
    const QStringList whole = inTerminal(command);
    if (canRun && !whole.isEmpty() && QProcess::startDetached(whole.first(), whole.mid(1))) {
        return;
    }
    if (command.isEmpty()) {
        m_messages.showMessage(MessageBar::Kind::Notice, [] {
            return tr("No terminal found. Set the TERMINAL environment variable.");
        });
        return;
    }
    QGuiApplication::clipboard()->setText(toShellCommand(command));
    m_messages.showMessage(MessageBar::Kind::Notice, [command] {
        return tr("Could not open a terminal with ssh. Command copied to the clipboard: %1")
            .arg(toShellCommand(command));
    });
}

void NodeOperations::restart(const QString &node, const QString &component)
{
    const NodeRecord *record = m_investigation.currentCase().node(node);
    const Component *known = m_investigation.knowledge().component(component);
    if (record == nullptr || known == nullptr) {
        return;
    }
    const QString name = known->name.in(m_language.code());
    auto result = restartOf(*record, component, m_investigation.diagnosis(), m_investigation.knowledge());
    const auto unavailableReason = [this, isBusy = m_fixRunner.isBusy(), canRestart = bool(result),
                                    target = record->node, title = known->name] {
        return isBusy    ? tr("A fix is in progress. Wait for it to finish.")
            : canRestart ? unfixableReason(target)
                         : tr("Cannot restart %1: it is not a service or static pod on %2.")
                               .arg(title.in(m_language.code()), nameOf(target.id));
    };
    if (!result || !unavailableReason().isEmpty()) {
        m_messages.showMessage(MessageBar::Kind::Notice, unavailableReason);
        return;
    }
    const auto said = [](const QString &text) { return LocalizedText{{{QStringLiteral("en"), text}}, {}}; };
    result->reason.sentence = said(tr("Restart of %1 requested").arg(name));
    result->fix.title = said(tr("Restart %1 and watch").arg(name));
    result->fix.effect = said(tr("No files are changed. If the component does not come up, it is restarted "
                                 "once more. The node is then watched until healthy."));
    result->fix.actions.first().text = said(tr("Restart %1.").arg(name));
    result->fix.verification.says = said(tr("%1 is running").arg(name));
    emit fixPreviewRequested(result->reason, result->fix);
}

void NodeOperations::rediagnose(const QString &node)
{
    if (!m_investigation.isCollecting() || m_watch->isWatching()) {
        node.isEmpty() ? m_investigation.collect(m_options())
                       : m_investigation.collect(m_options(), withRelatedNodes(node, m_investigation));
        return;
    }
    // The running collection began before the change, so another must follow it.
    auto *pending = new QObject(this);
    connect(&m_investigation, &Investigation::caseReplaced, pending, [pending] { delete pending; });
    connect(
        &m_investigation, &Investigation::collectingChanged, pending,
        [this, pending, node] {
            pending->deleteLater();
            rediagnose(node);
        },
        Qt::ConnectionType(Qt::QueuedConnection | Qt::SingleShotConnection));
}

void NodeOperations::watch(const QString &node, const WatchGoal &goal)
{
    m_watch->start(node, goal, m_options());
}

void NodeOperations::showWatchOutcome(NodeWatch::Outcome outcome)
{
    using Kind = MessageBar::Kind;
    const NodeWatch::WatchStatus &now = m_watch->watchStatus();
    const QString node = nameOf(now.node);
    switch (outcome) {
    case NodeWatch::Outcome::Healthy:
        return notify(Kind::Done,
                      [node] { return tr("%1 is healthy: two consecutive checks passed.").arg(node); });
    case NodeWatch::Outcome::Cleared:
        return notify(Kind::Notice, [node, now] {
            return tr("The watched issues on %1 are resolved. Remaining: %n pre-existing issue(s).", nullptr,
                      now.staying)
                .arg(node);
        });
    case NodeWatch::Outcome::DeadlineExceeded:
        return notify(Kind::Problem, [this, node, now] {
            return (now.isReached
                        ? tr("Stopped watching %1: still unhealthy after %2 minutes. See Diagnosis.")
                        : tr("Stopped watching %1: the node is still not responding after %2 minutes."))
                .arg(node, QString::number(m_watch->pace().limit.count()));
        });
    case NodeWatch::Outcome::LoginRejected:
        return notify(Kind::Problem, [node] {
            return tr("Stopped watching %1: could not diagnose the node. See the Connect page for details.")
                .arg(node);
        });
    case NodeWatch::Outcome::Stopped:
        break;
    }
}

/// A user waiting for minutes is looking elsewhere.
void NodeOperations::notify(MessageBar::Kind kind, const LiveText &text)
{
    constexpr int kShownMilliseconds = 15'000;
    m_messages.showMessage(kind, text);
    m_outcome = text;
    QApplication::alert(m_messages.window());
    if (!QSystemTrayIcon::isSystemTrayAvailable()) {
        return;
    }
    auto *tray = new QSystemTrayIcon(m_messages.window()->windowIcon(), this);
    connect(tray, &QSystemTrayIcon::messageClicked, m_messages.window(), &QWidget::activateWindow);
    tray->show();
    // Notification servers parse markup; the node name is untrusted.
    tray->showMessage(QGuiApplication::applicationDisplayName(), text().toHtmlEscaped(),
                      kind == MessageBar::Kind::Problem ? QSystemTrayIcon::Warning
                                                        : QSystemTrayIcon::Information,
                      kShownMilliseconds);
    QTimer::singleShot(kShownMilliseconds, tray, &QObject::deleteLater);
}

} // namespace gordian::ui
