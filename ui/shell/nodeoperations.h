// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Node operations available from any page: open a terminal, restart, watch until healthy, follow a log.
// Connects the pages to the use cases in app/session and reports their results. Owned by the main window; GUI
// thread; its arguments outlive it.

#include "session/fixing/nodewatch.h"
#include "session/probefollower.h"
#include "shared/messagebar.h"

#include <functional>

namespace gordian {
class FixRunner;
}

namespace gordian::ui {

class EvidenceView;
class FindingsPage;
class Language;
class FixesPage;

class NodeOperations : public QObject {
    Q_OBJECT

public:
    using Options = std::function<CollectOptions()>; ///< the user's settings at call time

    NodeOperations(Investigation &investigation, FixRunner &fixRunner, const Language &language,
                   MessageBar &messages, Options options);

    /// For the window, above all pages.
    QWidget *watchBar() const { return m_bar; }
    /// Handles requests from these pages.
    void serve(FindingsPage &findings, FixesPage &fixes);
    void attachEvidenceView(EvidenceView &view);
    /// From now on, says so if the fix that a diagnosis offers would be refused. `journals`: see FixRunner.
    void checkOffers(const QString &journals);

public slots:
    void openTerminal(const QString &node);
    /// Changes nothing: emits fixPreviewRequested() or reports why not.
    void restart(const QString &node, const QString &component);
    void watch(const QString &node, const gordian::WatchGoal &goal);

signals:
    void fixPreviewRequested(const gordian::CauseVerdict &cause, const gordian::Fix &fix);

private:
    void serveRunButtons(FindingsPage &findings);
    /// After a change to `node`; empty: to several nodes.
    void rediagnose(const QString &node);
    QString nameOf(const QString &node) const;
    QString noTerminalReason(const Node &node) const;
    void showWatchOutcome(NodeWatch::Outcome outcome);
    void showFollowEnded(const QString &node, ProbeFollower::Reason reason);
    void notify(MessageBar::Kind kind, const LiveText &text);

    Investigation &m_investigation;
    const FixRunner &m_fixRunner;
    const Language &m_language;
    MessageBar &m_messages;
    Options m_options;
    NodeWatch *m_watch;
    ProbeFollower *m_follower;
    QWidget *m_bar;
    LiveText m_outcome; ///< message from the last watch
    LiveText m_refusal; ///< why the offered fix cannot be applied
};

} // namespace gordian::ui
