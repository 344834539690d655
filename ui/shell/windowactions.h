// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// All menu actions, with their shortcuts and labels. The main window connects them. Owned by the main window;
// GUI thread.

#include "shell/page.h"

#include <QObject>

#include <array>

class QAction;
class QActionGroup;
class QKeySequence;
class QMainWindow;
class QMenu;

namespace gordian::ui {

class DemoMenu;

class WindowActions : public QObject {
    Q_OBJECT

public:
    explicit WindowActions(QMainWindow &window);

    void retranslate();
    void setLanguages(const QStringList &codes);
    QMenu &mainMenu() const { return *m_main; }
    QMenu &viewMenu() const { return *m_view; }
    QMenu &maintenanceMenu() const { return *m_maintenance; }
    DemoMenu &demos() const { return *m_demos; }
    /// At the end of the Maintenance menu. The caller sets its text.
    QAction *addRecovery();

    QAction *newCase = nullptr, *open = nullptr, *saveAs = nullptr, *exportReport = nullptr, *quit = nullptr;
    QAction *copyMarkdown = nullptr, *search = nullptr, *nextFinding = nullptr, *previousFinding = nullptr;
    QAction *searchAll = nullptr, *nodes = nullptr, *openMenu = nullptr, *saveCluster = nullptr;
    QAction *copyBrief = nullptr, *secondOpinion = nullptr, *changeObject = nullptr;
    std::array<QAction *, kPageCount> pages{};
    QAction *collectAgain = nullptr, *stop = nullptr;
    QAction *checkUpgrade = nullptr, *checkReboot = nullptr, *exportCalendar = nullptr, *schedule = nullptr;
    QAction *themeSystem = nullptr, *themeLight = nullptr, *themeDark = nullptr;
    QActionGroup *languages = nullptr; ///< an action's data is its code
    QAction *zoomIn = nullptr, *zoomOut = nullptr, *zoomReset = nullptr, *fullScreen = nullptr;
    QAction *shortcuts = nullptr, *causes = nullptr, *knowledge = nullptr, *saveLog = nullptr,
            *demo = nullptr, *about = nullptr;

private:
    QAction *make(QMenu *menu, const QKeySequence &key);
    QAction *choice(QMenu *menu, QActionGroup *group);
    void buildFile();
    void buildEdit();
    void buildGo();
    void buildMaintenance();
    void buildView();
    void buildHelp();
    void retranslateView();

    QMainWindow &m_window;
    QMenu *m_main;
    QMenu *m_file = nullptr, *m_edit = nullptr, *m_go = nullptr, *m_view = nullptr, *m_theme = nullptr,
          *m_language = nullptr, *m_help = nullptr, *m_maintenance = nullptr;
    DemoMenu *m_demos = nullptr;
    int m_recoveryCount = 0;
};

} // namespace gordian::ui
