// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/windowactions.h"

#include "connect/demomenu.h"
#include "core/text/sentences.h"

#include <QAction>
#include <QActionGroup>
#include <QMainWindow>
#include <QMenu>

namespace gordian::ui {

namespace {

// The first keys of two: these menus have too many actions for one key each.
constexpr QKeyCombination kMaintenanceKey = Qt::CTRL | Qt::Key_M;
constexpr QKeyCombination kDemoKey = Qt::CTRL | Qt::Key_F1;

QKeySequence chord(QKeyCombination first, int second)
{
    return {first, QKeyCombination(Qt::Key(second))};
}

} // namespace

WindowActions::WindowActions(QMainWindow &window)
    : QObject(&window),
      m_window(window),
      m_main(new QMenu(&window))
{
    m_main->setObjectName(QStringLiteral("mainMenu"));
    openMenu = window.addAction(QString(), QKeySequence(Qt::Key_F10));
    buildFile();
    buildEdit();
    buildGo();
    buildMaintenance();
    buildView();
    buildHelp();
    retranslate();
}

QAction *WindowActions::make(QMenu *menu, const QKeySequence &key)
{
    QAction *action = menu->addAction(QString());
    action->setShortcut(key);
    action->setShortcutVisibleInContextMenu(true);
    m_window.addAction(action); // the shortcut works while the menu is closed
    return action;
}

QAction *WindowActions::choice(QMenu *menu, QActionGroup *group)
{
    QAction *action = make(menu, {});
    action->setCheckable(true);
    group->addAction(action);
    return action;
}

void WindowActions::buildFile()
{
    m_file = m_main->addMenu(QString());
    newCase = make(m_file, QKeySequence(Qt::CTRL | Qt::Key_N));
    open = make(m_file, QKeySequence(Qt::CTRL | Qt::Key_O));
    saveAs = make(m_file, QKeySequence(Qt::CTRL | Qt::Key_S));
    saveCluster = make(m_file, QKeySequence(Qt::CTRL | Qt::Key_D));
    saveCluster->setObjectName(QStringLiteral("saveClusterAction"));
    saveCluster->setEnabled(false);
    m_file->addSeparator();
    exportReport = make(m_file, QKeySequence(Qt::CTRL | Qt::Key_E));
    m_file->addSeparator();
    quit = make(m_file, QKeySequence(Qt::CTRL | Qt::Key_Q));
}

void WindowActions::buildEdit()
{
    m_edit = m_main->addMenu(QString());
    copyMarkdown = make(m_edit, QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_C));
    copyBrief = make(m_edit, QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_B));
    secondOpinion = make(m_edit, QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_M));
    m_edit->addSeparator();
    changeObject = make(m_edit, QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_E));
    changeObject->setObjectName(QStringLiteral("changeObjectAction"));
    m_edit->addSeparator();
    searchAll = make(m_edit, QKeySequence(Qt::CTRL | Qt::Key_K));
    search = make(m_edit, QKeySequence::Find);
    search->setShortcuts({QKeySequence(Qt::CTRL | Qt::Key_F), QKeySequence(Qt::Key_Slash)});
    nextFinding = make(m_edit, QKeySequence(Qt::Key_N));
    previousFinding = make(m_edit, QKeySequence(Qt::Key_P));
}

void WindowActions::buildGo()
{
    m_go = m_main->addMenu(QString());
    const QMap<Page, Qt::Key> letters{
        {Page::Workloads, Qt::Key_W}, {Page::Changes, Qt::Key_G}, {Page::Maintenance, Qt::Key_T}};
    for (int page = 0; page < kPageCount; ++page) {
        pages.at(size_t(page)) =
            make(m_go,
                 letters.contains(Page(page)) ? Qt::CTRL | Qt::SHIFT | letters.value(Page(page))
                                              : Qt::CTRL | Qt::Key(Qt::Key_1 + page));
    }
    m_go->insertSeparator(pages.at(kStepCount));
    nodes = make(m_go, QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_N));
    m_go->addSeparator();
    collectAgain = make(m_go, QKeySequence(Qt::Key_F5));
    stop = make(m_go, QKeySequence(Qt::SHIFT | Qt::Key_F5));
}

void WindowActions::buildMaintenance()
{
    m_maintenance = m_main->addMenu(QString());
    m_maintenance->setObjectName(QStringLiteral("maintenanceMenu"));
    checkUpgrade = make(m_maintenance, chord(kMaintenanceKey, Qt::Key_1));
    checkReboot = make(m_maintenance, chord(kMaintenanceKey, Qt::Key_2));
    exportCalendar = make(m_maintenance, chord(kMaintenanceKey, Qt::Key_3));
    schedule = make(m_maintenance, chord(kMaintenanceKey, Qt::Key_4));
    m_maintenance->addSeparator();
}

QAction *WindowActions::addRecovery()
{
    const int letter = Qt::Key_A + m_recoveryCount++;
    return make(m_maintenance, letter > Qt::Key_Z ? QKeySequence() : chord(kMaintenanceKey, letter));
}

void WindowActions::buildView()
{
    m_view = m_main->addMenu(QString());
    m_theme = m_view->addMenu(QString());
    auto *themes = new QActionGroup(this);
    themeSystem = choice(m_theme, themes);
    themeLight = choice(m_theme, themes);
    themeDark = choice(m_theme, themes);
    themeSystem->setShortcut(Qt::CTRL | Qt::SHIFT | Qt::Key_Y);
    themeLight->setShortcut(Qt::CTRL | Qt::SHIFT | Qt::Key_I);
    themeDark->setShortcut(Qt::CTRL | Qt::SHIFT | Qt::Key_D);
    m_language = m_view->addMenu(QString());
    languages = new QActionGroup(this);
    m_view->addSeparator();
    zoomIn = make(m_view, {});
    zoomIn->setShortcuts({QKeySequence(Qt::CTRL | Qt::Key_Plus), QKeySequence(Qt::CTRL | Qt::Key_Equal)});
    zoomOut = make(m_view, QKeySequence(Qt::CTRL | Qt::Key_Minus));
    zoomReset = make(m_view, QKeySequence(Qt::CTRL | Qt::Key_0));
    m_view->addSeparator();
    fullScreen = make(m_view, QKeySequence(Qt::Key_F11));
    connect(fullScreen, &QAction::triggered, this,
            [this] { m_window.setWindowState(m_window.windowState() ^ Qt::WindowFullScreen); });
}

// Each in its own language, so that a user who picked the wrong one can switch back.
void WindowActions::setLanguages(const QStringList &codes)
{
    for (const QString &code : codes) {
        const QLocale locale(code);
        const QString name = locale.language() == QLocale::English ? QStringLiteral("English")
            : locale.language() == QLocale::C                      ? code
                                                                   : locale.nativeLanguageName();
        QAction *action = choice(m_language, languages);
        action->setText(QLatin1Char('&') + withCapital(name));
        action->setData(code);
        if (const int number = int(languages->actions().size()); number <= 9) {
            action->setShortcut(Qt::ALT | Qt::Key(Qt::Key_0 + number));
        }
    }
}

void WindowActions::buildHelp()
{
    m_help = m_main->addMenu(QString());
    shortcuts = make(m_help, QKeySequence(Qt::Key_Question));
    causes = make(m_help, QKeySequence(Qt::Key_F1));
    knowledge = make(m_help, QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_K));
    demo = make(m_help, QKeySequence(Qt::SHIFT | Qt::Key_F1));
    m_demos = new DemoMenu(m_help);
    m_help->addMenu(m_demos);
    for (int number = 0; QAction * each : m_demos->actions()) {
        each->setShortcut(chord(kDemoKey, Qt::Key_1 + number++));
        m_window.addAction(each);
    }
    m_help->addSeparator();
    saveLog = make(m_help, QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_L));
    about = make(m_help, QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_A));
}

void WindowActions::retranslate()
{
    openMenu->setText(tr("Main menu"));
    m_main->setAccessibleName(openMenu->text());
    m_file->setTitle(tr("&File"));
    newCase->setText(tr("&New case"));
    open->setText(tr("&Open…"));
    saveAs->setText(tr("&Save case as…"));
    saveCluster->setText(tr("Save &cluster…"));
    exportReport->setText(tr("&Export report…"));
    quit->setText(tr("&Quit"));
    m_edit->setTitle(tr("&Edit"));
    copyMarkdown->setText(tr("&Copy as Markdown"));
    copyBrief->setText(tr("Copy for an &assistant"));
    secondOpinion->setText(tr("Second &opinion…"));
    changeObject->setText(tr("C&hange an object…"));
    searchAll->setText(tr("&Search"));
    search->setText(tr("&Find in view"));
    nextFinding->setText(tr("&Next finding"));
    previousFinding->setText(tr("&Previous finding"));
    m_go->setTitle(tr("&Go"));
    pages[size_t(Page::Connect)]->setText(tr("&Connect"));
    pages[size_t(Page::Collect)]->setText(tr("Coll&ect"));
    pages[size_t(Page::Findings)]->setText(tr("&Diagnosis"));
    pages[size_t(Page::Fixes)]->setText(tr("Fi&x"));
    pages[size_t(Page::Report)]->setText(tr("&Report"));
    pages[size_t(Page::Overview)]->setText(tr("O&verview"));
    pages[size_t(Page::Network)]->setText(tr("Net&work"));
    pages[size_t(Page::Timeline)]->setText(tr("&Timeline"));
    pages[size_t(Page::Logs)]->setText(tr("&Logs"));
    pages[size_t(Page::Workloads)]->setText(tr("Wor&kloads"));
    pages[size_t(Page::Changes)]->setText(tr("Chan&ges"));
    pages[size_t(Page::Maintenance)]->setText(tr("&Maintenance"));
    nodes->setText(tr("&Nodes"));
    collectAgain->setText(tr("Check &again"));
    stop->setText(tr("&Stop collecting"));
    m_maintenance->setTitle(tr("&Maintenance"));
    m_maintenance->setAccessibleName(m_maintenance->menuAction()->iconText());
    checkUpgrade->setText(tr("Check an &upgrade"));
    checkReboot->setText(tr("Check a re&boot"));
    exportCalendar->setText(tr("Export the certificate ca&lendar…"));
    schedule->setText(tr("&Schedule checks…"));
    m_demos->retranslate();
    m_help->setTitle(tr("&Help"));
    shortcuts->setText(tr("&Keyboard shortcuts"));
    causes->setText(tr("Known &causes"));
    knowledge->setText(tr("K&nowledge base…"));
    demo->setText(tr("Try the &demo"));
    saveLog->setText(tr("Save session &log…"));
    about->setText(tr("&About Gordian"));
    retranslateView();
}

void WindowActions::retranslateView()
{
    m_view->setTitle(tr("&View"));
    m_theme->setTitle(tr("&Theme"));
    themeSystem->setText(tr("&System"));
    themeLight->setText(tr("&Light"));
    themeDark->setText(tr("&Dark"));
    m_language->setTitle(tr("&Language"));
    zoomIn->setText(tr("Zoom &in"));
    zoomOut->setText(tr("Zoom &out"));
    zoomReset->setText(tr("&Reset zoom"));
    fullScreen->setText(tr("&Full screen"));
}

} // namespace gordian::ui
