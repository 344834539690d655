// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "scriptrun.h"
#include "support/skip.h"

#include <QSignalSpy>
#include <QStandardPaths>
#include <QTest>

namespace gordian {

namespace {

void addShell(const QByteArray &name, const QString &program, const QStringList &arguments)
{
    const QString path = QStandardPaths::findExecutable(program);
    if (path.isEmpty()) {
        SKIP_OR_FAIL("needs dash, BusyBox and bash");
    }
    QTest::newRow(name.constData()) << path << arguments << 0;
    QTest::newRow((name + ", in lanes").constData()) << path << arguments << 60;
}

} // namespace

Probe probe(const QString &id, const QString &run, int seconds)
{
    Probe result;
    result.id = id;
    result.run = run;
    result.seconds = seconds;
    return result;
}

void addShells()
{
    QTest::addColumn<QString>("program");
    QTest::addColumn<QStringList>("arguments");
    QTest::addColumn<int>("laneSeconds");
    const QString s = QStringLiteral("-s");
    addShell("dash", QStringLiteral("dash"), {s});
    addShell("busybox ash", QStringLiteral("busybox"), {QStringLiteral("sh"), s});
    addShell("bash in POSIX mode", QStringLiteral("bash"), {QStringLiteral("--posix"), s});
}

ScriptLimits limitsOfRow()
{
    QFETCH(int, laneSeconds);
    ScriptLimits limits;
    limits.laneSeconds = laneSeconds;
    return limits;
}

ShellSetup shellOfRow()
{
    QFETCH(QString, program);
    QFETCH(QStringList, arguments);
    ShellSetup setup;
    setup.program = program;
    setup.arguments = arguments;
    return setup;
}

ShellSetup plainShell()
{
    ShellSetup setup;
    setup.program = QStringLiteral("/bin/sh");
    setup.arguments = QStringList{QStringLiteral("-s")};
    return setup;
}

Run collect(const ShellSetup &setup, const QVector<QVector<Probe>> &waves, const ScriptLimits &limits,
            const QVector<Distribution> &distributions)
{
    Run run;
    ShellFactory factory(setup);
    Collector collector(factory, [&](const NodeRecord &, int wave, const QVector<Artifact> &) {
        return waves.value(wave - 1);
    });
    QObject::connect(&collector, &Collector::artifactCollected, &collector, [&](const Artifact &a) {
        run.artifacts.insert(a.probe, a);
        run.order.append(a.probe);
    });
    QObject::connect(&collector, &Collector::nodeChanged, &collector,
                     [&](const NodeRecord &r) { run.record = r; });
    QSignalSpy finished(&collector, &Collector::finished);
    CollectOptions options;
    options.limits = limits;
    // Local load must not affect test results; a fake node has its own load average.
    if (!setup.environment.contains(QStringLiteral("GORDIAN_ROOT"))) {
        options.limits.maxTimeoutScale = 1;
    }
    options.distributions = distributions;
    Node node;
    node.id = QStringLiteral("n");
    node.via = Via::Local;
    collector.start({node}, options);
    // The script runs at nice 10, so beside other tests it gets a tenth of a CPU, and less under strace.
    // The probes that must be killed sleep for longer than this.
    run.ended = !finished.isEmpty() || finished.wait(140000);
    return run;
}

} // namespace gordian
