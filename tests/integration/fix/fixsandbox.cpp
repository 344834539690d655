// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fixsandbox.h"

#include "core/fixing/confinement.h"
#include "fix/edit/textedit.h"
#include "fix/nodefixruns.h"
#include "support/kubeadm.h"

#include <QDirIterator>
#include <QSignalSpy>
#include <QUuid>

#include <algorithm>

namespace gordian {

namespace {

LocalizedText words(const char *text)
{
    return {{{QStringLiteral("en"), QString::fromLatin1(text)}}, {}};
}

const auto Systemctl = QByteArrayLiteral(R"(#!/bin/sh
units=$(dirname "$0")/../units
case $1 in
daemon-reload | reset-failed) exit 0 ;;
is-active) cat "$units/$2" ;;
is-enabled) echo enabled ;;
*)
    echo "$*" >>"$units/calls"
    case $1 in stop) echo inactive ;; *) echo active ;; esac >"$units/$2"
    ;;
esac
)");

} // namespace

FaultyTransport::FaultyTransport(ShellSetup setup, Cut cut) : ShellTransport(std::move(setup)), m_cut(cut)
{
}

void FaultyTransport::write(const QByteArray &bytes)
{
    if (m_isBroken) {
        return;
    }
    const bool isCall = bytes.startsWith("gr_do ");
    if (isCall) {
        m_asked.append(bytes.split(' ').value(2).trimmed());
    }
    m_written += bytes;
    const bool isTargetItem = isCall && (m_asked.size() == m_cut.call || m_cut.call == Cut::EveryCall);
    if (isTargetItem && m_cut.when == Cut::FaultTiming::DuringTheCall) {
        connect(&m_watch, &QTimer::timeout, this, [this] {
            if (m_cut.change()) {
                m_watch.stop();
                blockSignals(true);
                close();
                waitForEnd();
                blockSignals(false);
                breakNow();
            }
        });
        m_watch.start(10);
    } else if (isTargetItem && m_cut.change) {
        m_cut.change();
    }
    if (isTargetItem && m_cut.when == Cut::FaultTiming::BeforeTheCall) {
        breakNow();
        return;
    }
    if (isTargetItem && m_cut.when == Cut::FaultTiming::AfterTheCall) {
        // The shell runs the call and exits, and its output is never read.
        blockSignals(true);
        ShellTransport::write(bytes);
        closeInput();
        QTimer::singleShot(0, this, [this] {
            waitForEnd();
            blockSignals(false);
            breakNow();
        });
        return;
    }
    ShellTransport::write(bytes);
}

void FaultyTransport::breakNow()
{
    m_isBroken = true;
    QMetaObject::invokeMethod(
        this,
        [this] {
            ShellEnd end;
            end.linkLost = true;
            emit shellEnded(end);
        },
        Qt::QueuedConnection);
}

// In memory: these tests repeat many times and do not need a disk.
FixSandbox::FixSandbox()
    : m_directory(QDir(QStringLiteral("/dev/shm")).exists()
                      ? QStringLiteral("/dev/shm/gordian-XXXXXX")
                      : QDir::tempPath() + QStringLiteral("/gordian-XXXXXX")),
      m_state(m_directory.filePath(QStringLiteral("var/gordian/fixes")))
{
    put(QStringLiteral("bin/systemctl"), Systemctl);
    QFile::setPermissions(path(QStringLiteral("bin/systemctl")), QFile::Permissions(0x7755));
    put(QStringLiteral("units/kubelet"), "active\n");
    put(QStringLiteral("etc/config.toml"), "[runc] # as packaged\n  NoNewKeyring = false\n");
    put(QStringLiteral("etc/flags"), "ARGS=\"--a=1 --gone=2\"\n");
    put(QStringLiteral("etc/manifests/second.yaml"), "kind: Pod\n");
    put(QStringLiteral("etc/pki/ca.crt"), "old\n");
    put(QStringLiteral("etc/pki/sub/key"), "secret\n");
    put(QStringLiteral("proc/forward"), "0\n");
    QDir().mkpath(m_directory.filePath(QStringLiteral("var")));
}

void FixSandbox::put(const QString &name, const QByteArray &text) const
{
    QDir().mkpath(QFileInfo(path(name)).path());
    QFile file(path(name));
    if (file.open(QIODevice::WriteOnly)) {
        file.write(text);
    }
}

QByteArray FixSandbox::text(const QString &name) const
{
    QFile file(path(name));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

QByteArray FixSandbox::everything() const
{
    QByteArrayList all;
    QDirIterator files(m_directory.path(), QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot,
                       QDirIterator::Subdirectories);
    while (files.hasNext()) {
        const QString file = files.next().mid(m_directory.path().size() + 1);
        if (!file.startsWith(QLatin1String("workstation")) && file != QLatin1String("units/calls")) {
            const QFileInfo info(path(file));
            all.append(file.toUtf8() + ' ' + QByteArray::number(int(info.permissions()), 16) + ' '
                       + (info.isFile() ? text(file) : QByteArray()));
        }
    }
    std::sort(all.begin(), all.end());
    return all.join('\n');
}

QByteArray FixSandbox::changedSince(const QByteArray &before) const
{
    return unifiedDiff(before, everything(), QStringLiteral("node"));
}

Fix FixSandbox::fix() const
{
    Action toml;
    toml.kind = Action::Kind::Edit;
    toml.text = words("Turn it on.");
    toml.file = path(QStringLiteral("etc/config.toml"));
    toml.format = TextFormat::Toml;
    toml.changes = {
        {TextChange::Kind::Set, {QStringLiteral("runc"), QStringLiteral("NoNewKeyring")}, "true", {}, {}}};
    Action flags;
    flags.kind = Action::Kind::Edit;
    flags.file = path(QStringLiteral("etc/flags"));
    flags.changes = {{TextChange::Kind::Replace, {}, "", {}, QStringLiteral(R"( --gone=\S*\b)")}};
    Action aside;
    aside.kind = Action::Kind::MoveToBackup;
    aside.file = path(QStringLiteral("etc/manifests/second.yaml"));
    Action place;
    place.kind = Action::Kind::Place;
    place.file = path(QStringLiteral("etc/modules"));
    place.content = "br_netfilter\n";
    Action forward;
    forward.command = QStringLiteral("echo 1 >%1").arg(path(QStringLiteral("proc/forward")));
    forward.was = QStringLiteral("cat %1").arg(path(QStringLiteral("proc/forward")));
    forward.undo = QStringLiteral("echo $WAS >%1").arg(path(QStringLiteral("proc/forward")));
    Action renew;
    renew.command =
        QStringLiteral("cd %1 && echo new >ca.crt && echo more >extra && rm -r sub && echo renewed")
            .arg(path(QStringLiteral("etc/pki")));
    renew.touches = {path(QStringLiteral("etc/pki"))};
    Action unit;
    unit.kind = Action::Kind::Unit;
    unit.unit = QStringLiteral("kubelet");
    unit.verb = QStringLiteral("restart");
    Fix result;
    result.id = QStringLiteral("all-kinds");
    result.distribution = test::kubeadm();
    result.title = words("All kinds of actions");
    result.actions = {toml, flags, aside, place, forward, renew, unit};
    result.verification = {QStringLiteral("grep -q true %1").arg(toml.file), words("It is on."), 0, 2};
    return result;
}

Fix FixSandbox::shortFix() const
{
    Fix result = fix();
    result.actions = {result.actions.at(0), result.actions.at(5), result.actions.at(6)};
    return result;
}

Plan FixSandbox::draft(const Fix &fix) const
{
    Plan result;
    result.id = QUuid::createUuid().toString(QUuid::WithoutBraces);
    result.cause = QStringLiteral("a-cause");
    result.fix = fix;
    if (fix.paths.isEmpty()) {
        // As in a pack, a literal path is declared implicitly.
        for (const Action &action : fix.actions) {
            result.fix.paths += pathsNamedBy(action);
        }
    }
    result.node.id = QStringLiteral("n1");
    result.at = QDateTime::currentDateTimeUtc();
    return result;
}

std::unique_ptr<Transport> FixSandbox::transport(Cut cut) const
{
    ShellSetup setup;
    const QString path = setup.environment.value(QStringLiteral("PATH"));
    setup.environment.insert(QStringLiteral("PATH"),
                             this->path(QStringLiteral("bin")) + QLatin1Char(':') + path);
    if (!m_shell.isEmpty()) {
        setup.program = m_shell.first();
        setup.arguments = m_shell.mid(1);
    }
    if (m_hasOwnRoot) {
        setup.program = QStringLiteral("unshare");
        setup.arguments = {QStringLiteral("-m"),
                           QStringLiteral("sh"),
                           QStringLiteral("-c"),
                           QStringLiteral("mount --make-rprivate / && mount --bind \"$1\" /etc && "
                                          "mount --bind \"$2\" /var/lib && exec dash -s"),
                           QStringLiteral("sh"),
                           this->path(QStringLiteral("root-etc")),
                           this->path(QStringLiteral("root-varlib"))};
    }
    return std::make_unique<FaultyTransport>(setup, cut);
}

void FixSandbox::setOwnRoot()
{
    // On Debian, awk is a link into /etc.
    QDir().mkpath(path(QStringLiteral("root-etc/alternatives")));
    QFile::link(QFileInfo(QStringLiteral("/usr/bin/awk")).canonicalFilePath(),
                path(QStringLiteral("root-etc/alternatives/awk")));
    QDir().mkpath(path(QStringLiteral("root-varlib")));
    m_hasOwnRoot = true;
}

Plan FixSandbox::plan(const Fix &fix)
{
    NodeShell shell(transport({}), m_state);
    Planner planner(shell, draft(fix));
    Plan result;
    QSignalSpy done(&planner, &Planner::planned);
    QObject::connect(&planner, &Planner::planned, &planner, [&result](const Plan &plan) { result = plan; });
    QObject::connect(&shell, &NodeShell::ready, &planner, &Planner::start);
    shell.open();
    done.wait(60'000);
    const auto &sent = static_cast<FaultyTransport &>(shell.transport());
    m_plannedWith = sent.written();
    m_planRequests = sent.asked();
    return result;
}

FixSandbox::Outcome FixSandbox::begin(const Plan &plan, Cut cut)
{
    auto journal = Journal::begin(journalDirectory(), plan);
    return journal ? run(*journal, Way::Apply, cut) : Outcome();
}

FixSandbox::Outcome FixSandbox::proceed(const QString &id, Way way, Cut cut)
{
    auto journal = Journal::resume(journalDirectory(), id);
    return journal ? run(*journal, way, cut) : Outcome();
}

QVector<FixRun> FixSandbox::held() const
{
    QByteArray printed;
    NodeShell shell(transport({}), m_state);
    QEventLoop waiting;
    QObject::connect(&shell, &NodeShell::lost, &waiting, &QEventLoop::quit);
    QObject::connect(&shell, &NodeShell::ready, &waiting, [&] {
        shell.ask(&waiting, "gr_hand_over", {}, 30, [&](const AgentReply &reply) {
            printed = reply.output;
            waiting.quit();
        });
    });
    shell.open();
    waiting.exec();
    return fixRunsOnNode(printed, draft({}).node);
}

QByteArray FixSandbox::reportedInfo(const Outcome &outcome)
{
    if (!outcome.end) {
        return "connection lost";
    }
    QByteArray text = "state " + QByteArray::number(int(outcome.end->state));
    for (const auto &trouble : {outcome.end->trouble, outcome.end->rollbackError}) {
        if (trouble) {
            text +=
                ", trouble " + QByteArray::number(int(trouble->trouble)) + ": " + trouble->detail.toUtf8();
        }
    }
    return text;
}

FixSandbox::Outcome FixSandbox::run(Journal &journal, Way way, Cut cut)
{
    Outcome result;
    NodeShell shell(transport(cut), m_state);
    QVector<NodeShell *> shells{&shell};
    if (m_peer) {
        shells.append(new NodeShell(m_peer->transport({}), m_peer->m_state, &shell));
        shells.last()->open();
    }
    Transaction transaction(shells, journal);
    m_inProgress = &transaction;
    QEventLoop waiting;
    QObject::connect(&transaction, &Transaction::finished, &waiting, [&](const FixRunResult &end) {
        result.end = end;
        waiting.quit();
    });
    QObject::connect(&shell, &NodeShell::lost, &waiting, &QEventLoop::quit);
    QObject::connect(&shell, &NodeShell::printed, &waiting,
                     [&result](const QByteArray &bytes) { result.printed += bytes; });
    QObject::connect(&shell, &NodeShell::ready, &transaction,
                     [&] { way == Way::Apply ? transaction.apply() : transaction.undo(); });
    QTimer::singleShot(60'000, &waiting, &QEventLoop::quit);
    shell.open();
    waiting.exec();
    result.asked = static_cast<FaultyTransport &>(shell.transport()).asked();
    result.calls = int(result.asked.size());
    m_inProgress = nullptr;
    return result;
}

} // namespace gordian
