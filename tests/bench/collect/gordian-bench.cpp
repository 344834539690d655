// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Benchmarks collection against common tools in one run on one machine, and prints ratios: timings from
// different machines are not comparable. The tests only do a smoke run with tiny counts.

#include "bench/collect/delayproxy.h"
#include "bench/collect/sshdserver.h"
#include "collect/collector.h"

#include <QCommandLineParser>
#include <QCoreApplication>
#include <QElapsedTimer>
#include <QFile>
#include <QRandomGenerator>
#include <QSet>
#include <QSignalSpy>
#include <QStandardPaths>

#include <algorithm>
#include <cstdio>
#include <functional>

#include <sys/resource.h>

using namespace gordian;

namespace {

constexpr int kTimeoutMs = 300000;

struct Plan {
    int probes = 60;
    int rounds = 3;
    int roundTripMs = 50;
    int nodes = 50;
    int kilobytes = 0;
    bool isPsshOnly = false;
};

// Per-node output in the many-node run: unique log lines, split across its probes.
QString answering(const Plan &plan, const SshdServer &sshd)
{
    return plan.kilobytes == 0 ? QStringLiteral("true")
                               : QStringLiteral("head -c %1 %2/lines")
                                     .arg(plan.kilobytes * 1024 / plan.probes)
                                     .arg(sshd.directory());
}

QVector<Probe> probesOf(const Plan &plan, const SshdServer &sshd)
{
    QVector<Probe> probes(plan.probes);
    for (qsizetype i = 0; i < probes.size(); ++i) {
        probes[i].id = QStringLiteral("p%1").arg(i);
        probes[i].run = answering(plan, sshd);
    }
    return probes;
}

/// What Gordian sends to a node, with its limits and its secret filter.
bool writeScript(const Plan &plan, const SshdServer &sshd, const QString &path)
{
    const QByteArray nonce = generateNonce();
    QFile file(path);
    return file.open(QIODevice::WriteOnly)
        && file.write(scriptPrologue(nonce) + scriptWave(nonce, probesOf(plan, sshd), {}) + scriptEpilogue())
        > 0;
}

bool writeLines(const Plan &plan, const SshdServer &sshd)
{
    QFile lines(sshd.directory() + QStringLiteral("/lines"));
    QRandomGenerator random;
    for (bool isOpen = lines.open(QIODevice::WriteOnly); isOpen && lines.pos() < plan.kilobytes * 1024;) {
        isOpen = lines.write("I1226 18:00:00.000000     812 reconciler.go:224] volume attached for pod "
                             + QByteArray::number(random.generate64(), 16) + '\n')
            > 0;
    }
    return lines.error() == QFile::NoError;
}

struct Cost {
    double ms = -1; ///< wall; -1: could not be run
    double cpuMs = 0; ///< client side: this process or the other tool's
    long megabytes = 0; ///< largest process
    QString note;
    double afterLoginMs = 0; ///< Gordian: from the last login to the end
};

struct Usage {
    double cpuMs = 0;
    long megabytes = 0;
};

Usage usage(int who)
{
    rusage used{};
    getrusage(who, &used);
    const auto ms = [](const timeval &t) { return double(t.tv_sec) * 1000 + double(t.tv_usec) / 1000; };
    return {ms(used.ru_utime) + ms(used.ru_stime), used.ru_maxrss / 1024};
}

// The median round by wall time.
Cost median(int rounds, const std::function<Cost()> &run)
{
    std::vector<Cost> costs;
    for (int i = 0; i < rounds; ++i) {
        costs.push_back(run());
        if (costs.back().ms < 0) {
            return costs.back();
        }
    }
    std::sort(costs.begin(), costs.end(), [](const Cost &a, const Cost &b) { return a.ms < b.ms; });
    return costs[costs.size() / 2];
}

Cost runPeer(const QString &program, const QString &command)
{
    if (QStandardPaths::findExecutable(program).isEmpty()) {
        return {-1, 0, 0, program + QStringLiteral(" is not installed")};
    }
    const Usage before = usage(RUSAGE_CHILDREN);
    QElapsedTimer timer;
    timer.start();
    QProcess process;
    process.setStandardOutputFile(QProcess::nullDevice());
    process.start(QStringLiteral("/bin/sh"), {QStringLiteral("-c"), command});
    if (!process.waitForFinished(kTimeoutMs)) {
        process.kill();
        process.waitForFinished(1000);
        return {-1, 0, 0, QStringLiteral("no end after five minutes")};
    }
    const double ms = double(timer.nsecsElapsed()) / 1e6;
    if (process.exitCode() != 0) {
        return {-1, 0, 0,
                QStringLiteral("failed: ")
                    + QString::fromUtf8(process.readAllStandardError()).trimmed().left(200)};
    }
    const Usage after = usage(RUSAGE_CHILDREN);
    return {ms, after.cpuMs - before.cpuMs, after.megabytes, {}};
}

Cost runGordian(const Plan &plan, const SshdServer &sshd, const QVector<quint16> &ports)
{
    SshSettings settings;
    settings.sshConfigFile = QStringLiteral("none");
    settings.knownHostsFile = sshd.directory() + QStringLiteral("/known_hosts");
    settings.identityFiles = QStringList{sshd.identity()};
    settings.useAgent = false;
    const QVector<Probe> probes = probesOf(plan, sshd);
    QVector<Node> nodes;
    for (const quint16 port : ports) {
        Node node;
        node.id = QString::number(port);
        node.endpoint = {sshd.user(), QStringLiteral("127.0.0.1"), port};
        nodes.append(node);
    }
    struct : AuthPrompter {
        void ask(const HostKeyQuestion &question) override { question.answer(KeyDecision::Accept); }
        void ask(const SecretQuestion &question) override { question.answer(std::nullopt); }
    } trusting;
    CollectOptions options;
    options.authPrompter = &trusting;
    DefaultTransportFactory factory(settings);
    Collector collector(factory, [&](const NodeRecord &, int wave, const QVector<Artifact> &) {
        return wave == 1 ? probes : QVector<Probe>();
    });
    qsizetype answered = 0;
    QString trouble;
    QObject::connect(&collector, &Collector::artifactCollected, &collector,
                     [&](const Artifact &a) { answered += a.answered() ? 1 : 0; });
    const Usage before = usage(RUSAGE_SELF);
    QElapsedTimer timer;
    QSet<QString> loggedIn;
    double loggedInMs = 0;
    QObject::connect(&collector, &Collector::nodeChanged, &collector, [&](const NodeRecord &r) {
        trouble = r.failure ? r.failure->detail : trouble;
        if (r.state == ConnectState::Running && !loggedIn.contains(r.node.id)) {
            loggedIn.insert(r.node.id);
            loggedInMs = double(timer.nsecsElapsed()) / 1e6;
        }
    });
    timer.start();
    QSignalSpy finished(&collector, &Collector::finished);
    collector.start(nodes, options);
    if (finished.isEmpty()) {
        finished.wait(kTimeoutMs);
    }
    const double ms = double(timer.nsecsElapsed()) / 1e6;
    if (answered != probes.size() * nodes.size()) {
        return {-1, 0, 0,
                QStringLiteral("%1 answers instead of %2 %3")
                    .arg(answered)
                    .arg(probes.size() * nodes.size())
                    .arg(trouble)};
    }
    const Usage after = usage(RUSAGE_SELF);
    return {ms, after.cpuMs - before.cpuMs, after.megabytes, {}, ms - loggedInMs};
}

void print(const QString &what, const Cost &cost, const Cost &ours)
{
    if (cost.ms < 0) {
        std::printf("  %-44s %s\n", qPrintable(what), qPrintable(cost.note));
        std::fflush(stdout);
        return;
    }
    std::printf("  %-44s %9.0f ms  x %6.2f   workstation cpu %8.0f ms   %4ld MB\n", qPrintable(what), cost.ms,
                ours.ms > 0 ? cost.ms / ours.ms : 0, cost.cpuMs, cost.megabytes);
    std::fflush(stdout);
}

// Sixty probes on one node over a slow link, including connection and login.
bool oneNode(const Plan &plan, const SshdServer &sshd, quint16 port)
{
    const QString ssh =
        QStringLiteral("ssh %1 -p %2 %3@127.0.0.1").arg(sshd.clientOptions()).arg(port).arg(sshd.user());
    const QString master =
        QStringLiteral("ssh -o ControlMaster=auto -o ControlPath=%1/c-%C -o ControlPersist=30 ")
            .arg(sshd.directory())
        + ssh.mid(4);
    const QString count = QString::number(plan.probes);
    const QString loop =
        QStringLiteral("i=0; while [ $i -lt %1 ]; do %2 true </dev/null || exit 1; i=$((i+1)); done");
    const QString end = QStringLiteral("; r=$?; %1 -O exit 2>/dev/null; exit $r").arg(master);
    const QString script = QStringLiteral("true; ").repeated(plan.probes);

    std::printf("%d probes on one node, %d ms round trip, median of %d\n", plan.probes, plan.roundTripMs,
                plan.rounds);
    runGordian(plan, sshd, {port}); // first run prompts for the host key
    const Cost ours = median(plan.rounds, [&] { return runGordian(plan, sshd, {port}); });
    print(QStringLiteral("gordian"), ours, ours);
    if (ours.ms > 0 && plan.roundTripMs > 0) {
        std::printf("  %-44s %9.0f ms  (%.1f round trips)\n", "  of which after the sign-in",
                    ours.afterLoginMs, ours.afterLoginMs / plan.roundTripMs);
    }
    const auto peer = [&](const QString &what, const QString &program, const QString &command) {
        print(what, median(plan.rounds, [&] { return runPeer(program, command); }), ours);
    };
    peer(QStringLiteral("ssh host sh -s, all in one script"), QStringLiteral("ssh"),
         QStringLiteral("printf '%1' | %2 sh -s").arg(script, ssh));
    peer(QStringLiteral("ControlMaster, 8 at once"), QStringLiteral("ssh"),
         QStringLiteral("%1 true && seq %2 | xargs -P 8 -I{} %1 true").arg(master, count) + end);
    peer(QStringLiteral("ControlMaster, in a loop"), QStringLiteral("ssh"),
         QStringLiteral("( %1 )").arg(loop.arg(count, master)) + end);
    peer(QStringLiteral("pssh, one script"), QStringLiteral("parallel-ssh"),
         QStringLiteral("parallel-ssh -H %1@127.0.0.1:%2 -x '%3' '%4'")
             .arg(sshd.user())
             .arg(port)
             .arg(sshd.clientOptions(), script));
    peer(QStringLiteral("clush, one script"), QStringLiteral("clush"),
         QStringLiteral("clush -w 127.0.0.1 -l %1 -o '-p %2 %3' '%4'")
             .arg(sshd.user())
             .arg(port)
             .arg(sshd.clientOptions(), script));
    // Takes minutes, and one round is enough.
    print(QStringLiteral("ssh host cmd, in a loop (one round)"),
          runPeer(QStringLiteral("ssh"), loop.arg(count, ssh)), ours);
    return ours.ms > 0;
}

bool manyNodes(const Plan &plan, const SshdServer &sshd)
{
    const QString script = (answering(plan, sshd) + QStringLiteral("; ")).repeated(plan.probes);
    // All tools use Gordian's concurrency: hundreds of parallel logins would measure the sshds on this same
    // machine.
    const int atOnce = CollectOptions().maxParallelNodes;
    QFile hosts(sshd.directory() + QStringLiteral("/hosts"));
    const QString scriptFile = sshd.directory() + QStringLiteral("/script");
    if (!writeLines(plan, sshd) || !writeScript(plan, sshd, scriptFile)
        || !hosts.open(QIODevice::WriteOnly)) {
        return false;
    }
    for (const quint16 port : sshd.ports()) {
        hosts.write(QStringLiteral("%1@127.0.0.1:%2\n").arg(sshd.user()).arg(port).toUtf8());
    }
    hosts.close();
    // clush takes node names, not ports, so an ssh config names each port.
    QFile config(sshd.directory() + QStringLiteral("/ssh_config"));
    if (!config.open(QIODevice::WriteOnly)) {
        return false;
    }
    for (qsizetype i = 0; i < sshd.ports().size(); ++i) {
        config.write(
            QStringLiteral("Host n%1\n HostName 127.0.0.1\n Port %2\n").arg(i).arg(sshd.ports()[i]).toUtf8());
    }
    config.close();
    const QString options =
        sshd.clientOptions().replace(QStringLiteral("-F none"), QStringLiteral("-F ") + config.fileName());

    std::printf("\n%d probes on each of %d nodes (an sshd for every 16, a port each), %d kB each, %d at "
                "once, no delay\n",
                plan.probes, plan.nodes, plan.kilobytes, atOnce);
    runGordian(plan, sshd, sshd.ports().mid(0, atOnce)); // fills the caches
    const Cost ours = median(plan.rounds, [&] { return runGordian(plan, sshd, sshd.ports()); });
    print(QStringLiteral("gordian"), ours, ours);
    const auto pssh = [&](const QString &what, const QString &flags, const QString &rest) {
        const QString command = QStringLiteral("parallel-ssh -t 0 -i -p %1 -h %2 -x '%3 %4' %5")
                                    .arg(atOnce)
                                    .arg(hosts.fileName(), flags, sshd.clientOptions(), rest);
        print(what, median(plan.rounds, [&] { return runPeer(QStringLiteral("parallel-ssh"), command); }),
              ours);
    };
    pssh(QStringLiteral("pssh, Gordian's script, compressed"), QStringLiteral("-C"),
         QStringLiteral("-I 'sh -s' <") + scriptFile);
    pssh(QStringLiteral("pssh, the bare commands"), {}, u'\'' + script + u'\'');
    if (plan.isPsshOnly) {
        return ours.ms > 0;
    }
    print(QStringLiteral("clush, one script"),
          median(plan.rounds,
                 [&] {
                     return runPeer(QStringLiteral("clush"),
                                    QStringLiteral("clush -S -f %1 -w 'n[0-%2]' -l %3 -o '%4' '%5'")
                                        .arg(atOnce)
                                        .arg(plan.nodes - 1)
                                        .arg(sshd.user(), options, script));
                 }),
          ours);
    // Cheapest mode: no Python on the node, no facts.
    print(QStringLiteral("ansible -m raw (one round)"),
          runPeer(QStringLiteral("ansible"),
                  QStringLiteral("cd %1 && echo 'n[0:%2]' > inventory && ANSIBLE_SSH_ARGS='%4' ansible all "
                                 "-i inventory -f %3 -u %5 -m raw -a '%6' </dev/null")
                      .arg(sshd.directory())
                      .arg(plan.nodes - 1)
                      .arg(atOnce)
                      .arg(options, sshd.user(), script)),
          ours);
    return ours.ms > 0;
}

} // namespace

int main(int argc, char **argv)
{
    QCoreApplication app(argc, argv);
    QCommandLineParser parser;
    const auto number = [&parser](const char *name, const char *what, int standard) {
        parser.addOption({QString::fromLatin1(name), QString::fromLatin1(what), QStringLiteral("n"),
                          QString::number(standard)});
    };
    Plan plan;
    number("probes", "quick probes a node", plan.probes);
    number("rounds", "rounds; the median is printed", plan.rounds);
    number("round-trip", "milliseconds of the slow link", plan.roundTripMs);
    number("nodes", "how many are many", plan.nodes);
    number("kilobytes", "that each of the many answers; a worker has 500", plan.kilobytes);
    parser.addOption({QStringLiteral("many-only"), QStringLiteral("without the single node on a slow link")});
    parser.addOption(
        {QStringLiteral("pssh-only"), QStringLiteral("on many nodes, without clush and Ansible")});
    parser.addHelpOption();
    parser.process(app);
    plan.probes = std::max(1, parser.value(QStringLiteral("probes")).toInt());
    plan.rounds = std::max(1, parser.value(QStringLiteral("rounds")).toInt());
    plan.roundTripMs = parser.value(QStringLiteral("round-trip")).toInt();
    plan.nodes = std::max(1, parser.value(QStringLiteral("nodes")).toInt());

    SshdServer sshd;
    if (!sshd.start(plan.nodes)) {
        std::printf("skipped: %s\n", qPrintable(sshd.why()));
        return 0;
    }
    Plan forMany = plan;
    forMany.isPsshOnly = parser.isSet(QStringLiteral("pssh-only"));
    forMany.kilobytes = parser.value(QStringLiteral("kilobytes")).toInt();
    if (parser.isSet(QStringLiteral("many-only"))) {
        return manyNodes(forMany, sshd) ? 0 : 1;
    }
    LinkThread link(sshd.ports().first(), plan.roundTripMs);
    QSignalSpy listening(&link, &LinkThread::listening);
    link.start();
    if (listening.isEmpty() && !listening.wait(5000)) {
        std::printf("the slow link did not come up\n");
        return 1;
    }
    const bool one = oneNode(plan, sshd, listening.first().first().value<quint16>());
    const bool many = manyNodes(forMany, sshd);
    return one && many ? 0 : 1;
}
