// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What one page needs without the window: real packs, an investigation, a language and a theme. GUI thread.

#include "session/investigation.h"
#include "shared/language.h"
#include "shared/style/theme.h"
#include "support/democluster.h"

#include <QApplication>
#include <QTest>

namespace gordian::test {

struct PageHarness {
    /// Collects from the demo node and keeps the result in `demo`.
    bool collectDemo()
    {
        if (!plugins.load({}, {}) || !cluster.start(1)) {
            return false;
        }
        investigation = std::make_unique<Investigation>(plugins, cluster);
        investigation->addNodes(cluster.nodes());
        investigation->collect();
        const bool isDone = waitForDiagnosis();
        demo = investigation->currentCase();
        return isDone;
    }

    /// The demo with a copy of its node.
    Case demoWithTwin(const QString &name) const
    {
        Case twins = demo;
        Node &node = twins.nodes.emplace_back(demo.nodes.first()).node;
        node.id = node.name = name;
        for (const Artifact &artifact : demo.artifacts) {
            twins.artifacts.emplace_back(artifact).node = name;
        }
        return twins;
    }

    bool open(const Case &shown) const
    {
        investigation->resume(shown);
        return waitForDiagnosis();
    }

    bool waitForDiagnosis() const
    {
        return QTest::qWaitFor(
            [this] { return !investigation->isCollecting() && !investigation->isDiagnosing(); }, 90'000);
    }

    PluginHost plugins;
    DemoCluster cluster;
    ui::Language language{QStringLiteral("en")};
    ui::Theme theme{*qApp};
    std::unique_ptr<Investigation> investigation;
    Case demo;
};

} // namespace gordian::test
