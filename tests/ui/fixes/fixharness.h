// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The fix UI on a directory-backed node. Lives on the test thread; the node fixture outlives it.

#include "fixes/run/fixrunpanel.h"
#include "fixes/run/fixrunpresenter.h"
#include "fixes/unfinishedbar.h"
#include "fixsandbox.h"
#include "shared/language.h"

#include <QDir>
#include <QPushButton>
#include <QTest>

namespace gordian::ui {

/// All transports use the directory; the next can be cut.
class SandboxFactory : public TransportFactory {
public:
    explicit SandboxFactory(const FixSandbox &scene)
    {
        const QString path = m_setup.environment.value(QStringLiteral("PATH"));
        m_setup.environment.insert(QStringLiteral("PATH"),
                                   scene.path(QStringLiteral("bin")) + QLatin1Char(':') + path);
    }
    std::unique_ptr<Transport> create(const Node &) override
    {
        return std::make_unique<FaultyTransport>(m_setup, std::exchange(next, Cut()));
    }

    Cut next;

private:
    ShellSetup m_setup;
};

/// One window's fix UI; create another on the same node to mimic a restart.
struct UiHarness {
    using Phase = FixRunPresenter::Phase;
    static constexpr int kTimeout = 60'000; ///< ms

    explicit UiHarness(FixSandbox &scene, NodeOrigin origin = NodeOrigin::Typed)
        : transports(scene),
          investigation(plugins, transports),
          fixRunner(investigation, scene.journalDirectory())
    {
        fixRunner.setNodeDirectory(scene.path(QStringLiteral("var/gordian/fixes")));
        Node node;
        node.name = QStringLiteral("cp-1");
        node.endpoint.host = QStringLiteral("cp-1");
        node.origin = origin;
        cause.id = QStringLiteral("a-cause");
        fix = scene.fix();
        fix.paths = QStringList{scene.path(QStringLiteral("etc/**"))};
        fix.node = investigation.addNodes({node}).value(0);
        panel.resize(700, 700);
        bar.refresh();
        panel.show();
    }

    /// Simulates a fix started by another workstation and unknown to this one.
    static QByteArray leaveInterruptedFix(FixSandbox &scene)
    {
        QByteArray before = scene.everything();
        constexpr int someCall = 10;
        scene.begin(scene.plan(scene.fix()), {Cut::FaultTiming::BeforeTheCall, someCall});
        QDir(scene.journalDirectory()).removeRecursively();
        return before;
    }
    QPushButton *button(const char *name) const
    {
        return panel.findChild<QPushButton *>(QString::fromLatin1(name));
    }
    bool offers(const char *name) const { return button(name)->isVisibleTo(&panel); }
    bool reaches(Phase phase)
    {
        return QTest::qWaitFor([&] { return presenter.phase() == phase; }, kTimeout);
    }
    bool confirmsRollback()
    {
        if (!offers("confirmRollback")) {
            return false;
        }
        button("confirmRollback")->click();
        return reaches(Phase::Ended);
    }
    bool previews()
    {
        presenter.look(cause, fix);
        return presenter.phase() == Phase::Inspecting && reaches(Phase::Preview);
    }

    PluginHost plugins;
    SandboxFactory transports;
    Investigation investigation;
    FixRunner fixRunner;
    Language language{QStringLiteral("en")};
    FixRunPresenter presenter{fixRunner, investigation, language};
    FixRunPanel panel{presenter};
    UnfinishedBar bar{presenter};
    CauseVerdict cause;
    Fix fix;
};

} // namespace gordian::ui
