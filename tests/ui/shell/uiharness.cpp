// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "ui/shell/uiharness.h"

#include "shell/appearancesettings.h"

#include <QApplication>
#include <QSettings>
#include <QSignalSpy>
#include <QStandardPaths>
#include <QTest>

namespace gordian::test {

namespace {

// Isolated from the user running the test: no ssh config, agent or ~/.ssh keys.
SshSettings settingsIn(const QTemporaryDir &directory)
{
    SshSettings settings;
    settings.sshConfigFile = QStringLiteral("none");
    settings.knownHostsFile = directory.filePath(QStringLiteral("known_hosts"));
    settings.identityFiles = QStringList{directory.filePath(QStringLiteral("absent"))};
    settings.useAgent = false;
    return settings;
}

void keepSettingsIn(const QString &directory)
{
    QStandardPaths::setTestModeEnabled(true);
    qputenv("HOME", QFile::encodeName(directory)); // isolates the ssh config too
    QApplication::setAttribute(Qt::AA_DontUseNativeDialogs);
    QSettings::setDefaultFormat(QSettings::IniFormat);
    QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, directory);
}

} // namespace

UiHarness::UiHarness(const QString &language, ui::ThemeChoice choice) : transports(settingsIn(directory))
{
    keepSettingsIn(directory.path());
    words = std::make_unique<ui::Language>(language);
    theme = std::make_unique<ui::Theme>(*qApp, ui::Theme::Sheet::Later);
    theme->setChoice(choice);
    setUpWindow();
}

UiHarness::UiHarness(const QDir &home) : transports(settingsIn(directory))
{
    keepSettingsIn(home.path());
    words = std::make_unique<ui::Language>(ui::AppearanceSettings::language());
    theme = std::make_unique<ui::Theme>(*qApp, ui::Theme::Sheet::Later);
    ui::AppearanceSettings::apply(*theme);
    setUpWindow();
}

void UiHarness::setUpWindow()
{
    knownHosts = settingsIn(directory).knownHostsFile;
    if (const auto loaded = plugins.load({}, {}); !loaded) {
        qFatal("failed to load packs: %s", qPrintable(loaded.error().detail));
    }
    investigation = std::make_unique<Investigation>(plugins, transports);
    clusters = std::make_unique<ClusterStore>(directory.filePath(QStringLiteral("clusters")));
    checker = std::make_unique<ClusterChecker>(*clusters, plugins, transports);
    window = std::make_unique<ui::MainWindow>(*investigation, *checker, *words, *theme);
    window->loadPages();
    if (!QSettings().contains(QStringLiteral("window/geometry"))) {
        window->resize(1280, 720); // the offscreen display is smaller
    }
    theme->applyStyleSheet();
}

bool UiHarness::diagnoseDemo()
{
    const auto node = transports.startDemo();
    if (!node) {
        return false;
    }
    QSignalSpy ended(investigation.get(), &Investigation::collectingChanged);
    window->analyze(*node);
    return QTest::qWaitFor([&] { return !ended.isEmpty() && !investigation->isCollecting(); }, 90000)
        && QTest::qWaitFor([&] { return !investigation->isDiagnosing(); }, 30000);
}

QByteArray scenarioText()
{
    return QByteArrayLiteral(
        "POD ID CREATED STATE NAME NAMESPACE ATTEMPT RUNTIME\n"
        "6f693e90c6d20 29 seconds ago Ready kube-proxy-f8rc4 kube-system 7 (default)\n"
        "504e4b6447e89 3 minutes ago Ready etcd-k8s kube-system 7 (default)\n"
        "56646137a2a85 6 minutes ago NotReady etcd-k8s kube-system 6 (default)\n"
        "Mar 16 01:48:44 k8s kubelet[1720]: E0316 01:48:44.801833 1720 kubelet.go:3002] \"Container runtime "
        "network not "
        "ready\" networkReady=\"NetworkReady=false reason:NetworkPluginNotReady message:Network plugin "
        "returns error: cni "
        "plugin not initialized\"\n"
        "Mar 16 01:48:45 k8s kubelet[1720]: I0316 01:48:45.662074 1720 status_manager.go:890] \"Failed to "
        "get status for "
        "pod\" podUID=\"6bd6965193b13475a79daa0b3843be87\" pod=\"kube-system/kube-scheduler-k8s\" err=\"Get "
        "\\\"https://192.168.124.8:6443/api/v1/namespaces/kube-system/pods/kube-scheduler-k8s\\\": dial tcp "
        "192.168.124.8:6443: connect: connection refused\"\n");
}

} // namespace gordian::test
