// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The window: the frame, the pages and the menu. Holds no case itself; all its data comes from the
// investigation. Owned by main(); GUI thread; its arguments outlive it.

#include "core/node.h"
#include "shared/livetext.h"
#include "shell/page.h"

#include <QMainWindow>

namespace gordian {
class ClusterChecker;
class Investigation;
class FixRunner;
class SessionLog;
struct CollectOptions;
} // namespace gordian

namespace gordian::ui {

class CaseTitle;
class CollectPage;
class ConnectPage;
class FileOpener;
class FileSaver;
class FindingsPage;
class DiagnosisViews;
class NodeOperations;
class PageStack;
class PageNavigator;
class FixesPage;
class Language;
class MaintenanceActions;
class MessageBar;
class ReportPage;
class Theme;
class WindowActions;
class WindowFrame;

class MainWindow : public QMainWindow {
    Q_OBJECT

public:
    MainWindow(Investigation &investigation, ClusterChecker &checker, Language &language, Theme &theme,
               QWidget *parent = nullptr);

    Page page() const { return m_page; }
    /// The page is up to date: no layout, preview or refresh is in progress.
    bool isSettled() const;
    MessageBar &messages() { return *m_messages; }
    /// Enables saving the log from the menu and wherever a login failed.
    void setSessionLog(const SessionLog &log);

public slots:
    /// Creates the steps after Connect. Runs by itself after the first paint, or earlier if one is needed.
    void loadPages();
    void goTo(gordian::ui::Page page);
    void openFiles(const QStringList &paths);
    void addLines(const QString &lines);
    /// Adds the host, or reuses the existing one, and collects from it immediately.
    void analyze(const gordian::Node &node);
    void collectAgain();
    /// Only these nodes, on Collect; switches to Connect if one prompts.
    void diagnoseNodes(const QStringList &nodes);

signals:
    void openFailed(); ///< messages() shows why
    void demoRequested();
    void knowledgeRequested();

protected:
    void closeEvent(QCloseEvent *event) override;
    void dragEnterEvent(QDragEnterEvent *event) override;
    void dropEvent(QDropEvent *event) override;

private:
    void buildUi();
    void connectHome();
    void connectPages();
    void connectChanges();
    void connectActions();
    void connectOpener();
    void connectNodeLists();
    void warnUnapprovedPacks();
    void showNode(const QString &node);
    void connectInvestigation();
    void retranslate();
    void collect(const QStringList &nodes);
    void collectFor(const CollectOptions &options, Page destination);
    void connectMaintenance();
    void copyAsMarkdown();
    void newCase();
    bool canCloseCase();
    void showAbout();
    void showSearch();
    void showProblem(const LiveText &text);

    Investigation &m_investigation;
    FixRunner *m_fixRunner;
    bool m_isQuitting = false; ///< exit after the running fix step
    Language &m_language;
    WindowActions *m_actions;
    WindowFrame *m_frame;
    MessageBar *m_messages;
    FileOpener *m_opener;
    FileSaver *m_saver;
    CaseTitle *m_title;
    PageNavigator *m_navigator;
    Page m_page = Page::Connect;
    PageStack *m_pages;
    ConnectPage *m_connect;
    CollectPage *m_collect = nullptr;
    FindingsPage *m_findings = nullptr;
    DiagnosisViews *m_views = nullptr;
    FixesPage *m_fixes = nullptr;
    ReportPage *m_report = nullptr;
    NodeOperations *m_nodeOperations;
    MaintenanceActions *m_maintenance;
};

} // namespace gordian::ui
