// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Wires up the desktop app: plugins, transports, the investigation, the window.

#include "shared/language.h"
#include "shared/messagebar.h"
#include "shared/style/icons.h"
#include "shared/style/theme.h"
#include "shell/appearancesettings.h"
#include "shell/demotransports.h"
#include "shell/help/knowledgepanel.h"
#include "shell/mainwindow.h"
#include "shell/scheduledchecks.h"
#include "shell/screenshottour.h"

#include "core/productversion.h"
#include "core/system.h"
#include "core/workdirectory.h"
#include "demo/recordeddemos.h"
#include "diagnose/facts/parserwatchdog.h"
#include "pluginhost/pluginhost.h"
#include "session/clusters/clusterchecker.h"
#include "session/investigation.h"
#include "session/privatememory.h"
#include "session/secretstore.h"
#include "session/sessionlog.h"

#include <QApplication>
#include <QCommandLineParser>
#include <QDir>
#include <QFileInfo>
#include <QFontDatabase>
#include <QSettings>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTextStream>

#include <algorithm>
#include <array>

using namespace gordian;
using namespace gordian::ui;

namespace {

struct Wanted {
    QStringList files;
    QStringList machines;
    bool demo = false;
    QString log; ///< log file, besides the log the window can save
    QString pictures; ///< directory: write screenshots there and exit
};

Wanted parseArguments(const QApplication &application)
{
    QCommandLineParser parser;
    parser.setApplicationDescription(QCoreApplication::translate(
        "main", "Finds the root cause when a Kubernetes cluster does not come up."));
    parser.addHelpOption();
    parser.addVersionOption();
    parser.addPositionalArgument(
        QStringLiteral("target"),
        QCoreApplication::translate("main", "Case, report or text file to open, or user@host"),
        QStringLiteral("[target...]"));
    const QCommandLineOption demo(QStringLiteral("demo"),
                                  QCoreApplication::translate("main", "Start and diagnose the demo node"));
    const QCommandLineOption healthyDemo(
        QStringLiteral("demo-healthy"),
        QCoreApplication::translate("main", "Open the recorded healthy demo cluster"));
    const QCommandLineOption pictures(
        QStringLiteral("screenshots"),
        QCoreApplication::translate("main", "Save a screenshot of each page to the directory and exit"),
        QCoreApplication::translate("main", "directory"));
    const QCommandLineOption log(
        QStringLiteral("log"), QCoreApplication::translate("main", "Write Gordian's session log to the file"),
        QCoreApplication::translate("main", "file"));
    parser.addOptions({demo, healthyDemo, pictures, log});
    parser.process(application);
    Wanted wanted;
    wanted.demo = parser.isSet(demo);
    if (parser.isSet(healthyDemo)) {
        wanted.files << healthyDemoCase();
    }
    wanted.pictures = parser.value(pictures);
    wanted.log = parser.value(log);
    const auto arguments = parser.positionalArguments();
    for (const QString &argument : arguments) {
        (QFileInfo::exists(argument) ? wanted.files : wanted.machines).append(argument);
    }
    return wanted;
}

QStringList directories(const QString &name)
{
    return QStandardPaths::locateAll(QStandardPaths::AppDataLocation, name, QStandardPaths::LocateDirectory);
}

void showPluginFailures(MainWindow &window, const PluginHost &plugins)
{
    if (!plugins.failures().isEmpty()) {
        const PluginFailure &first = plugins.failures().first();
        window.messages().showMessage(MessageBar::Kind::Notice, [first] {
            return QCoreApplication::translate("main", "%1 was not loaded. See Help > Knowledge base.")
                .arg(first.file);
        });
    }
}

void startDemo(MainWindow &window, DemoTransports &transports, const Language &language)
{
    if (const QString recorded = DemoNode::recordedCase(); !recorded.isEmpty()) {
        window.openFiles({recorded});
    } else if (const auto node = transports.startDemo()) {
        window.analyze(*node);
    } else {
        window.messages().showMessage(MessageBar::Kind::Problem, language.errorText(node.error()));
    }
}

/// Otherwise Qt aborts the process, even for --help, and advises a reinstall.
bool lacksDisplay()
{
#ifndef Q_OS_LINUX
    return false;
#else
    return std::ranges::all_of(std::array{"DISPLAY", "WAYLAND_DISPLAY", "QT_QPA_PLATFORM"},
                               qEnvironmentVariableIsEmpty);
#endif
}

/// Packages that cannot depend on the distribution's fonts carry them: see installer/fonts.
void loadBundledFonts()
{
    for (const char *relative : {"/fonts", "/../Resources/fonts"}) {
        const QDir directory(QCoreApplication::applicationDirPath() + QLatin1String(relative));
        for (const QFileInfo &file : directory.entryInfoList(
                 {QStringLiteral("Inter-*"), QStringLiteral("JetBrainsMono-*")}, QDir::Files)) {
            QFontDatabase::addApplicationFont(file.filePath());
        }
    }
}

/// Screenshots must neither show nor change the user's settings, cases and saved clusters.
std::unique_ptr<QTemporaryDir> useTemporaryProfile()
{
    auto home = std::make_unique<QTemporaryDir>();
    QStandardPaths::setTestModeEnabled(true); // a separate tree, which is under HOME except on Windows
    qputenv("HOME", QFile::encodeName(home->path()));
    QSettings::setDefaultFormat(QSettings::IniFormat);
    QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, home->path());
    return home;
}

void describeApplication()
{
    QApplication::setOrganizationName(QStringLiteral("gordian"));
    QApplication::setApplicationName(QStringLiteral("gordian"));
    QApplication::setApplicationDisplayName(QStringLiteral("Gordian"));
    QApplication::setApplicationVersion(productVersion());
    QApplication::setDesktopFileName(QStringLiteral("gordian"));
    QApplication::setWindowIcon(programIcon());
}

int runWindow(const Wanted &wanted, Language &language, Theme &theme, const SessionLog &log)
{
    PluginHost plugins;
    if (const auto loaded =
            plugins.load(directories(QStringLiteral("plugins")), PluginHost::userPackDirectories());
        !loaded) {
        QTextStream(stderr) << language.phrases().error(loaded.error()) << Qt::endl;
        return 1;
    }
    DemoTransports transports{SshSettings()};
    Investigation investigation(plugins, transports);
    investigation.questions().secrets.setStore(std::make_unique<KeyringSecretStore>());
    ClusterStore clusters;
    ClusterChecker checker(clusters, plugins, transports, std::make_unique<KeyringSecretStore>);
    MainWindow window(investigation, checker, language, theme);
    ScheduledChecks schedule(checker, language, window.messages());
    theme.applyStyleSheet();
    window.setSessionLog(log);
    showPluginFailures(window, plugins);
    QObject::connect(&window, &MainWindow::knowledgeRequested, &window,
                     [&] { (new KnowledgePanel(plugins, language.phrases(), &window))->show(); });
    QObject::connect(&window, &MainWindow::demoRequested, &window,
                     [&] { startDemo(window, transports, language); });
    if (!wanted.machines.isEmpty()) {
        window.addLines(wanted.machines.join(QLatin1Char('\n')));
    }
    if (!wanted.files.isEmpty()) {
        window.openFiles(wanted.files);
    }
    ScreenshotTour pictures(window, investigation, language, theme, wanted.pictures);
    if (!wanted.pictures.isEmpty()) {
        QObject::connect(&pictures, &ScreenshotTour::finished, &window,
                         [](bool written) { QCoreApplication::exit(written ? 0 : 1); });
        QObject::connect(&window, &MainWindow::openFailed, &window, [&window] {
            QTextStream(stderr) << window.messages().text() << Qt::endl;
            QCoreApplication::exit(1);
        });
        QObject::connect(&pictures, &ScreenshotTour::stalled, &window, [] {
            QTextStream(stderr) << QCoreApplication::translate(
                "main", "No screenshots saved: the input produced no diagnosis.")
                                << Qt::endl;
            QCoreApplication::exit(1);
        });
        window.resize(1440, 900);
        pictures.start();
    }
    window.show();
    if (wanted.demo) {
        startDemo(window, transports, language);
    }
    return QApplication::exec();
}

int run(int argc, char **argv)
{
    // All files written here hold cluster data, including screenshots and library output.
    setPrivateUmask();
    keepMemoryPrivate();
    WorkDirectory::removeAbandoned();
    const bool isHeadless = lacksDisplay();
    if (isHeadless) {
        qputenv("QT_QPA_PLATFORM", "offscreen");
    }
    QApplication application(argc, argv);
    describeApplication();
    loadBundledFonts();

    Language language(AppearanceSettings::language());
    Theme theme(application, Theme::Sheet::Later);
    const Wanted wanted = parseArguments(application);
    const auto profile = wanted.pictures.isEmpty() ? nullptr : useTemporaryProfile();
    AppearanceSettings::apply(theme);
    if (isHeadless && wanted.pictures.isEmpty()
        && QApplication::platformName() == QLatin1String("offscreen")) {
        QTextStream(stderr) << QCoreApplication::translate(
            "main", "No display available. Use gordianctl in a terminal instead.")
                            << Qt::endl;
        return 1;
    }
    if (!wanted.pictures.isEmpty() && !wanted.demo && wanted.files.isEmpty()) {
        QTextStream(stderr) << QCoreApplication::translate("main", "--screenshots requires a file or --demo.")
                            << Qt::endl;
        return 1;
    }
    SessionLog log;
    if (const auto kept = wanted.log.isEmpty() ? Result<void>() : log.writeTo(wanted.log); !kept) {
        QTextStream(stderr) << language.phrases().error(kept.error()) << Qt::endl;
        return 1;
    }

    return runWindow(wanted, language, theme, log);
}

} // namespace

int main(int argc, char **argv)
{
    return finalizeExit(run(argc, argv));
}
