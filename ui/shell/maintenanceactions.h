// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Carries out what the Maintenance page and its menu ask for. Without a connected node, the menu leads to
// Connect, and from there to the page. Owned by the main window; GUI thread; its arguments outlive it.

#include "maintenance/maintenancecontent.h"
#include "shared/livetext.h"
#include "shell/page.h"

#include <QObject>

#include <functional>

class QAction;

namespace gordian {
class Investigation;
}

namespace gordian::ui {

class ConnectPage;
class DiagnosisViews;
class FixesPage;
class Language;
class MessageBar;
class WindowActions;

class MaintenanceActions : public QObject {
    Q_OBJECT

public:
    MaintenanceActions(Investigation &investigation, const Language &language, MessageBar &messages,
                       WindowActions &actions, ConnectPage &home);

    /// Once those pages exist. A handler of pageRequested(Page::Maintenance) must have called it when it
    /// returns.
    void serve(DiagnosisViews &views, FixesPage &fixes);

signals:
    void pageRequested(gordian::ui::Page page);
    void connectionNeeded(); ///< the Maintenance page should follow the next diagnosis
    void checkRequested(const gordian::PlannedChange &change, const QString &node);

private:
    /// `request` runs with the Maintenance page shown.
    void connectAction(QAction *action, const std::function<void()> &request);
    void askToConnect(const QAction *action);
    void perform(const MaintenanceAction &action);
    void schedule();
    void exportCalendar();
    void retranslate();

    Investigation &m_investigation;
    const Language &m_language;
    MessageBar &m_messages;
    ConnectPage &m_home;
    QAction *m_collectAgain;
    QList<QAction *> m_recoveries; ///< in the order of the knowledge
    LiveText m_notice; ///< that a connection is needed
    DiagnosisViews *m_views = nullptr;
    FixesPage *m_fixes = nullptr;
};

} // namespace gordian::ui
