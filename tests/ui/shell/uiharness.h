// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The full desktop app for a test: real plugins, investigation and window; settings and cases in a private
// directory.

#include "pluginhost/pluginhost.h"
#include "session/clusters/clusterchecker.h"
#include "session/investigation.h"
#include "shared/language.h"
#include "shared/style/theme.h"
#include "shell/demotransports.h"
#include "shell/mainwindow.h"

#include <QDir>
#include <QTemporaryDir>

namespace gordian::test {

class UiHarness {
public:
    explicit UiHarness(const QString &language = QStringLiteral("en"),
                       ui::ThemeChoice theme = ui::ThemeChoice::Light);
    /// Simulates a restart, with the settings an earlier instance left in `home`.
    explicit UiHarness(const QDir &home);

    template <typename T> T *find(const char *name) const
    {
        return window->findChild<T *>(QString::fromLatin1(name));
    }
    /// Adds the demo node, collects, and waits for the verdict.
    bool diagnoseDemo();

    QTemporaryDir directory;
    QString knownHosts; ///< private to this instance
    PluginHost plugins;
    ui::DemoTransports transports;
    std::unique_ptr<ui::Language> words;
    std::unique_ptr<ui::Theme> theme;
    std::unique_ptr<Investigation> investigation;
    std::unique_ptr<ClusterStore> clusters;
    std::unique_ptr<ClusterChecker> checker;
    std::unique_ptr<ui::MainWindow> window;

private:
    void setUpWindow();
};

/// The forum post that inspired Gordian.
QByteArray scenarioText();

} // namespace gordian::test
