// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "collect/nodecollector.h"

#include "collect/hello.h"
#include "collect/log.h"
#include "collect/outputbudget.h"
#include "transport/shelllauncher.h"

#include <QRegularExpression>

#include <utility>

#include <QPointer>

namespace gordian {

namespace {

// Wave 1 triages, wave 2 goes deeper; this bounds a planner that never finishes.
constexpr int kMaxWaves = 8;
// A healthy node starts the script within a second, and an idle one finishes a wave within a few.
constexpr std::chrono::seconds kSlowStart(10);
constexpr std::chrono::seconds kSlowWave(30);
// Grace period on the node after its timeout: TERM, KILL, giving up.
constexpr int kNodeGraceSeconds = 10;

/// The node has no name other than the address that was entered.
bool isBareAddress(const Node &node)
{
    static const QRegularExpression address(
        QStringLiteral(R"(^(\d+(\.\d+){3}|[0-9a-fA-F:.]*:[0-9a-fA-F:.]*(%\w+)?)$)"));
    return node.name.isEmpty() || address.match(node.name).hasMatch();
}

} // namespace

NodeCollector::NodeCollector(Node node, std::unique_ptr<Transport> transport, Collector::Planner planner,
                             const CollectOptions &options, std::shared_ptr<OutputBudget> room,
                             QObject *parent)
    : QObject(parent),
      m_transport(std::move(transport)),
      m_planner(std::move(planner)),
      m_options(options),
      m_room(std::move(room)),
      m_nonce(generateNonce()),
      m_reader(m_nonce)
{
    m_record.node = std::move(node);
    m_record.change = options.change;
    m_record.isChangeTarget = options.change.isValid()
        && QStringList{QString(), m_record.node.id, m_record.node.name, m_record.node.endpoint.host}.contains(
            options.changeTarget);
    connect(&m_timeout, &NodeTimeout::over, this, &NodeCollector::onNodeTimeout);
    m_slow.setSingleShot(true);
    connect(&m_slow, &QTimer::timeout, this, &NodeCollector::markSlow);
    connectTransport();
}

NodeCollector::~NodeCollector() = default;

void NodeCollector::connectTransport()
{
    Transport *transport = m_transport.get();
    connect(transport, &Transport::stateChanged, this, &NodeCollector::onStateChanged);
    transport->setAsker(this);
    connect(transport, &Transport::opened, this, &NodeCollector::onOpened);
    connect(transport, &Transport::inputTransferred, &m_timeout, &NodeTimeout::extendDeadline);
    connect(transport, &Transport::shellStarted, &m_timeout, &NodeTimeout::extendDeadline);
    connect(transport, &Transport::output, this, &NodeCollector::onOutput);
    connect(transport, &Transport::shellEnded, this, &NodeCollector::onShellEnded);
    connect(transport, &Transport::failed, this, &NodeCollector::onFailed);
    connect(transport, &Transport::closed, this, &NodeCollector::onClosed);
}

void NodeCollector::start()
{
    m_startedAt = QDateTime::currentDateTimeUtc();
    m_started.start();
    m_transport->open();
}

void NodeCollector::cancel()
{
    if (m_finished) {
        return;
    }
    audit(QDateTime::currentDateTimeUtc(), QStringLiteral("cancel"), QStringLiteral("ok"));
    endWave(QStringLiteral("cancelled"), QStringLiteral("cancelled"));
    if (!m_opened) {
        ConnectFailure failure;
        failure.layer = ConnectLayer::Cancelled;
        failure.hop = m_record.node.endpoint;
        m_record.failure = failure;
    }
    finish(m_opened ? ConnectState::Closed : ConnectState::Failed);
}

void NodeCollector::questionAnswered()
{
    m_progress.waitsForUser = false;
    if (m_opened && !m_helloReceived) {
        waitForAnswer(0);
    }
    emit progressChanged();
}

void NodeCollector::onStateChanged(ConnectState state, const Endpoint &hop)
{
    if (m_opened && state != ConnectState::Running) {
        return; // result comes via shellEnded(), failed() or closed()
    }
    m_progress.state = state;
    m_progress.hop = hop;
    m_record.state = state;
    emit progressChanged();
    emit changed();
}

void NodeCollector::ask(const HostKeyQuestion &question)
{
    m_progress.waitsForUser = true;
    emit progressChanged();
    const auto answer = [self = QPointer(this), question](KeyDecision decision) {
        if (self && !self->m_finished) {
            self->questionAnswered();
            question.answer(decision);
        }
    };
    askOrRefuse(m_options.authPrompter, HostKeyQuestion{question, answer});
}

void NodeCollector::ask(const SecretQuestion &question)
{
    m_progress.waitsForUser = true;
    // No timeout while the user types.
    m_timeout.stop();
    m_slow.stop();
    emit progressChanged();
    const auto answer = [self = QPointer(this), question](const SecretAnswer &secrets) {
        if (self && !self->m_finished) {
            self->m_sudoPassword |= secrets && question.kind == SecretKind::SudoPassword;
            self->questionAnswered();
            question.answer(secrets);
        }
    };
    askOrRefuse(m_options.authPrompter, SecretQuestion{question, answer});
}

void NodeCollector::onOpened(const ConnectionInfo &info)
{
    m_opened = true;
    m_record.connection = info;
    m_record.state = ConnectState::Running;
    m_progress.state = ConnectState::Running;
    m_progress.waitsForUser = false;
    audit(m_startedAt, QStringLiteral("connect"), QStringLiteral("ok"));
    emit changed();
    emit loggedIn();
    m_timeout.setShellTimeout(m_transport->shellTimeoutSeconds());
    m_shellStarted.start();
    m_transport->startShell(m_options.privileges);
    m_transport->write(scriptPrologue(m_nonce, m_options.distributions));
    // Sent immediately: waiting for the hello would cost a round trip.
    if (!m_options.connectOnly) {
        nextWave();
    }
    if (!m_finished && !m_helloReceived && !m_progress.waitsForUser) {
        waitForAnswer(0);
    }
}

void NodeCollector::nextWave()
{
    const int number = m_progress.wave + 1;
    QVector<Probe> probes;
    if (number <= kMaxWaves) {
        probes = m_planner(m_record, number, m_artifacts);
    }
    if (probes.isEmpty() && m_options.takesSteps && m_options.takesSteps(m_record.node.id)) {
        m_progress.waitsForNodes = true;
        m_timeout.stop();
        m_slow.stop();
        emit becameIdle();
    } else {
        runWave(probes);
    }
}

void NodeCollector::runWave(const QVector<Probe> &probes)
{
    const int number = m_progress.wave + 1;
    m_progress.waitsForNodes = false;
    if (probes.isEmpty()) {
        // The script is idle between waves: its shell exits on EOF, and waiting for that would cost a round
        // trip.
        finish(ConnectState::Closed);
        return;
    }
    m_progress.wave = number;
    m_progress.probesTotal += static_cast<int>(probes.size());
    m_wave =
        std::make_unique<WaveRun>(m_record.node.id, number, m_round + 1, m_nonce, probes, m_options.limits);
    m_reader.setBodyLimit(m_wave->maxBodySize());
    sendProbes(probes, m_options.limits);
    emit progressChanged();
}

void NodeCollector::sendProbes(const QVector<Probe> &probes, const ScriptLimits &limits)
{
    ++m_round;
    qCInfo(collectLog, "%s: wave %d, round %d: %lld probes, %d s", qUtf8Printable(m_record.node.name),
           m_progress.wave, m_round, qint64(probes.size()), limits.totalSeconds);
    m_transport->write(scriptWave(m_nonce, probes, limits));
    waitForAnswer(limits.totalSeconds);
}

/// `waveSeconds`: the node's own limit, which starts to count only after the hello.
void NodeCollector::waitForAnswer(int waveSeconds)
{
    const int shellTimeout = m_transport->shellTimeoutSeconds();
    // The grace period lets the transport report first why a shell did not start.
    const int seconds = m_helloReceived
        ? m_pace * (waveSeconds + kNodeGraceSeconds) + std::max(0, shellTimeout - kDefaultShellTimeoutSeconds)
        : shellTimeout + kNodeGraceSeconds;
    m_timeout.begin(seconds, m_record.connection.roundTripMilliseconds);
    if (!m_helloReceived || m_pace > 1) {
        m_slow.start(m_helloReceived ? kSlowWave : kSlowStart);
    } else {
        m_slow.stop();
    }
}

void NodeCollector::markSlow()
{
    if (!std::exchange(m_progress.isSlow, true)) {
        qCInfo(collectLog, "%s: slow, still waiting", qUtf8Printable(m_record.node.name));
        emit progressChanged();
    }
}

void NodeCollector::onOutput(const QByteArray &bytes)
{
    if (m_finished) {
        return;
    }
    m_progress.bytes += bytes.size();
    if (!m_room->take(bytes.size(), m_progress.bytes)) {
        cutOff(ConnectLayer::OutputTooLarge, QStringLiteral("too-much"));
        return;
    }
    m_timeout.onReceived(bytes.size());
    bool moved = false;
    const QVector<Frame> frames = m_reader.feed(bytes);
    for (const Frame &frame : frames) {
        if (m_finished) {
            return;
        }
        m_timeout.onProgress();
        if (frame.kind == Frame::Kind::Hello) {
            onHello(frame);
        } else if (frame.kind == Frame::Kind::WaveDone) {
            if (m_wave && frame.wave == m_round) {
                waveDone();
            }
        } else if (m_wave) {
            if (const auto artifact = m_wave->take(frame)) {
                qCDebug(collectLog, "%s: output of %s", qUtf8Printable(m_record.node.name),
                        qUtf8Printable(artifact->probe));
                ++m_progress.probesDone;
                moved = true;
                keep(*artifact);
            }
        }
    }
    if (moved && !m_finished) {
        emit progressChanged();
    }
}

void NodeCollector::onHello(const Frame &frame)
{
    if (m_helloReceived) {
        return;
    }
    m_helloReceived = true;
    const Hello hello = readHello(frame.body);
    m_pace = qBound(1, hello.pace, m_options.limits.maxTimeoutScale);
    m_progress.system = systemOf(hello, m_record.connection);
    m_record.account = hello.user;
    m_record.isChangeTarget |= m_record.change.isValid() && hello.host == m_options.changeTarget;
    m_record.distribution = hello.distribution;
    m_record.privilege = privilegeOf(hello, m_sudoPassword);
    const ClockReading clock = readClock(hello, QDateTime::currentDateTimeUtc(), m_shellStarted.elapsed(),
                                         m_record.connection.roundTripMilliseconds);
    m_record.clockOffsetMs = clock.offsetMs;
    m_record.clockUncertaintyMs = clock.uncertaintyMs;
    if (isBareAddress(m_record.node) && !hello.host.isEmpty()) {
        m_record.node.name = hello.host;
    }
    if (m_wave) {
        waitForAnswer(m_options.limits.totalSeconds);
    }
    emit changed();
    if (m_options.connectOnly) {
        finish(ConnectState::Closed);
    }
}

void NodeCollector::waveDone()
{
    ScriptLimits alone = m_options.limits;
    alone.laneSeconds = 0;
    alone.totalSeconds -= m_wave->runningSeconds() / m_pace;
    const QVector<Probe> again =
        alone.totalSeconds > 0 ? m_wave->requestAgain(m_round + 1) : QVector<Probe>();
    if (!again.isEmpty()) {
        sendProbes(again, alone);
        return;
    }
    endWave(QStringLiteral("wave-time-limit"), QStringLiteral("ok"));
    if (!m_finished) {
        nextWave();
    }
}

// Gives up on all probes still pending.
void NodeCollector::endWave(const QString &note, const QString &outcome)
{
    if (!m_wave) {
        return;
    }
    const std::unique_ptr<WaveRun> wave = std::move(m_wave);
    const QVector<Artifact> lost = wave->giveUp(note);
    audit(wave->startedAt(),
          QStringLiteral("script wave %1: %2 probes").arg(wave->number()).arg(wave->size()), outcome);
    for (const Artifact &artifact : lost) {
        keep(artifact);
    }
}

/// Records the command as it ran.
void NodeCollector::keep(Artifact artifact)
{
    artifact.command = expandedFor(m_record.distribution, artifact.command, m_options.distributions);
    m_artifacts.append(artifact);
    emit artifactCollected(artifact);
}

void NodeCollector::onNodeTimeout()
{
    qCInfo(collectLog, "%s: %d s timeout, %lld ms since the last byte; shell %s",
           qUtf8Printable(m_record.node.name), m_timeout.seconds(), m_timeout.silence(),
           m_helloReceived ? "responded before" : "never responded");
    if (m_timeout.extendWait(kNodeGraceSeconds)) {
        markSlow();
    } else if (!m_helloReceived) {
        failWith(ConnectLayer::NoResponse, QString::fromUtf8(m_reader.foreign()).trimmed());
    } else {
        cutOff(ConnectLayer::NoResponse, QStringLiteral("no-answer"));
    }
}

void NodeCollector::onShellEnded(const ShellEnd &end)
{
    if (m_finished) {
        return;
    }
    if (end.linkLost) {
        failWith(ConnectLayer::LinkLost, QString::fromUtf8(end.errorOutput).trimmed());
        return;
    }
    const QByteArray words = end.errorOutput + m_reader.foreign();
    if (!m_helloReceived) {
        // The OOM killer sends KILL.
        failWith(end.signal == u"KILL" ? ConnectLayer::NoResponse : layerOfEarlyExit(words),
                 QString::fromUtf8(words).trimmed());
        return;
    }
    const QString how = end.signal.isEmpty() ? QStringLiteral("exit %1").arg(end.exitCode) : end.signal;
    endWave(QStringLiteral("shell-ended"), how);
    finish(ConnectState::Closed);
}

void NodeCollector::onFailed(const ConnectFailure &failure)
{
    if (m_finished) {
        return;
    }
    if (!m_opened) {
        audit(m_startedAt, QStringLiteral("connect"), QStringLiteral("failed"));
    }
    m_record.failure = failure;
    const bool lost = failure.layer == ConnectLayer::LinkLost;
    endWave(lost ? QStringLiteral("link-lost") : QStringLiteral("no-shell"),
            lost ? QStringLiteral("link-lost") : QStringLiteral("failed"));
    finish(ConnectState::Failed);
}

void NodeCollector::onClosed()
{
    if (!m_finished) {
        failWith(ConnectLayer::LinkLost, {});
    }
}

// The link is healthy, but we stop waiting for the node. Results so far are kept, along with the reason.
void NodeCollector::cutOff(ConnectLayer layer, const QString &note)
{
    m_record.failure = failureAt(layer, {});
    endWave(note, note);
    finish(ConnectState::Closed);
}

ConnectFailure NodeCollector::failureAt(ConnectLayer layer, const QString &detail) const
{
    ConnectFailure failure = failureOf(layer, detail);
    failure.hop = m_record.node.endpoint;
    failure.milliseconds = static_cast<int>(m_started.elapsed());
    return failure;
}

void NodeCollector::failWith(ConnectLayer layer, const QString &detail)
{
    onFailed(failureAt(layer, detail));
}

void NodeCollector::finish(ConnectState state)
{
    if (m_finished) {
        return;
    }
    m_finished = true;
    m_timeout.stop();
    m_slow.stop();
    m_record.state = state;
    m_progress.state = state;
    m_progress.waitsForUser = false;
    m_transport->disconnect(this);
    m_transport->close();
    // We may be inside one of its signals.
    m_transport.release()->deleteLater();
    emit changed();
    emit progressChanged();
    emit finished();
}

void NodeCollector::audit(const QDateTime &at, const QString &what, const QString &outcome)
{
    emit ran({at, m_record.node.id, what, outcome});
}

} // namespace gordian
