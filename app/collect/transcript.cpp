// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "collect/transcript.h"

#include "collect/framereader.h"
#include "collect/hello.h"
#include "collect/script.h"
#include "collect/waverun.h"
#include "core/productversion.h"
#include "core/utc.h"

#include <QRegularExpression>
#include <QStringDecoder>

#include <algorithm>
#include <utility>

namespace gordian {

namespace {

constexpr qsizetype kSniffedBytes = 64 * 1024;

// Lost lane output cannot be retried.
ScriptLimits limits()
{
    ScriptLimits alone;
    alone.laneSeconds = 0;
    return alone;
}

QByteArray introduction(const QByteArray &nonce)
{
    return "#!/bin/sh\n"
           "# Gordian "
        + productVersion().toLatin1()
        + ": collects Kubernetes diagnostic data from this node.\n"
          "#\n"
          "# Run it as root on the node, then retrieve the output file:\n"
          "#\n"
          "#     sudo sh gordian-collect.sh > gordian-$(hostname).txt\n"
          "#\n"
          "# Open that file in Gordian. The script is read-only and leaves no files behind.\n"
          "# It takes up to a minute, or a few minutes on a busy node.\n"
          "# Keys, tokens and the contents of Secrets are not read. Without root, less data is collected.\n"
          "if [ -t 1 ]; then\n"
          "    echo 'Redirect the output to a file: sudo sh gordian-collect.sh > gordian-node.txt' >&2\n"
          "    exit 1\n"
          "fi\n"
          "exec </dev/null\n"
          "echo 'gordian-transcript 1 "
        + nonce + "'\n";
}

/// PowerShell's > writes UTF-16; email and editors change line endings.
QByteArray asPrinted(const QByteArray &text)
{
    QByteArray plain = text;
    if (text.startsWith("\xFF\xFE") || text.startsWith("\xFE\xFF")) {
        QStringDecoder decoder(QStringDecoder::Utf16);
        plain = QString(decoder.decode(text)).toUtf8();
    }
    const qsizetype firstEnd = plain.indexOf('\n');
    if (firstEnd > 0 && plain.at(firstEnd - 1) == '\r') {
        plain.replace("\r\n", "\n");
    }
    return plain;
}

struct Opening {
    QByteArray nonce;
    qsizetype end = 0; ///< where the frames begin
};

std::optional<Opening> openingOf(const QByteArray &printed)
{
    static const QRegularExpression mark(QStringLiteral("^gordian-transcript 1 ([0-9a-f]{32})$"),
                                         QRegularExpression::MultilineOption);
    const QString start = QString::fromLatin1(printed.left(kSniffedBytes));
    const auto found = mark.match(start);
    return found.hasMatch() ? std::optional(Opening{found.captured(1).toLatin1(), found.capturedEnd()})
                            : std::nullopt;
}

NodeRecord recordOf(const Hello &hello)
{
    NodeRecord record;
    record.node.name = hello.host.isEmpty() ? QStringLiteral("node") : hello.host;
    record.node.id = record.node.name;
    record.node.via = Via::Offline;
    record.node.origin = NodeOrigin::Recorded;
    record.state = ConnectState::Closed;
    record.account = hello.user;
    record.distribution = hello.distribution;
    record.privilege = privilegeOf(hello, false);
    return record;
}

/// Converts the frames of one transcript to artifacts, wave by wave.
class Transcript {
public:
    Transcript(const QByteArray &nonce, const QVector<Probe> &probes, QVector<Distribution> distributions)
        : m_nonce(nonce),
          m_distributions(std::move(distributions)),
          m_waves(wavesOf(probes))
    {
    }

    Result<TranscribedNode> read(const QByteArray &frames);

private:
    void greet(const Hello &hello);
    void begin(int wave);
    void take(const Frame &frame);
    void end(const QString &note); ///< and begins the next one, if there is one
    void keep(Artifact artifact);

    const QByteArray m_nonce;
    const QVector<Distribution> m_distributions;
    const QVector<QVector<Probe>> m_waves;
    std::optional<WaveRun> m_wave;
    QDateTime m_at;
    bool m_helloReceived = false;
    TranscribedNode m_node;
};

void Transcript::greet(const Hello &hello)
{
    m_helloReceived = true;
    m_node.record = recordOf(hello);
    m_at = hello.clockMs ? QDateTime::fromMSecsSinceEpoch(*hello.clockMs, kUtc)
                         : QDateTime::currentDateTimeUtc();
    begin(1);
}

void Transcript::begin(int wave)
{
    m_wave.emplace(m_node.record.node.id, wave, wave, m_nonce, m_waves.at(wave - 1), limits());
}

// The node's clock is the only time source.
void Transcript::keep(Artifact artifact)
{
    artifact.collectedAt = m_at;
    artifact.command = expandedFor(m_node.record.distribution, artifact.command, m_distributions);
    m_node.artifacts.append(artifact);
}

void Transcript::end(const QString &note)
{
    for (const Artifact &left : m_wave->giveUp(note)) {
        keep(left);
    }
    m_node.runs.append(
        {m_at, m_node.record.node.id,
         QStringLiteral("transcript wave %1: %2 probes").arg(m_wave->number()).arg(m_wave->size()),
         note.isEmpty() ? QStringLiteral("ok") : note});
    const int next = m_wave->number() + 1;
    m_wave.reset();
    if (next <= m_waves.size()) {
        begin(next);
    }
}

void Transcript::take(const Frame &frame)
{
    if (frame.kind == Frame::Kind::Hello && !m_helloReceived) {
        greet(readHello(frame.body));
    }
    if (!m_helloReceived || !m_wave) {
        return;
    }
    if (frame.kind == Frame::Kind::WaveDone && frame.wave == m_wave->number()) {
        end(m_wave->complete() ? QString() : QStringLiteral("no-answer"));
        return;
    }
    if (auto result = m_wave->take(frame)) {
        keep(std::move(*result));
    }
}

Result<TranscribedNode> Transcript::read(const QByteArray &frames)
{
    FrameReader reader(m_nonce);
    reader.setBodyLimit(limits().totalBytes);
    // In blocks, so that a file of millions of empty frames is never held as frames.
    for (qsizetype at = 0; at < frames.size(); at += kSniffedBytes) {
        for (const Frame &frame : reader.feed(frames.mid(at, kSniffedBytes))) {
            take(frame);
        }
    }
    if (!m_helloReceived) {
        return failure(ErrorCode::Malformed, QStringLiteral("transcript-without-hello"));
    }
    while (m_wave) {
        end(QStringLiteral("transcript-ends"));
    }
    return m_node;
}

} // namespace

QByteArray transcriptScript(const QVector<Probe> &probes, const QVector<Distribution> &distributions)
{
    const QByteArray nonce = generateNonce();
    QByteArray script = introduction(nonce) + scriptPrologue(nonce, distributions);
    for (const QVector<Probe> &wave : wavesOf(probes)) {
        script += scriptWave(nonce, wave, limits());
    }
    return script + scriptEpilogue();
}

bool isTranscript(const QByteArray &text)
{
    return openingOf(asPrinted(text.left(kSniffedBytes))).has_value();
}

Result<TranscribedNode> readTranscript(const QByteArray &text, const QVector<Probe> &probes,
                                       const QVector<Distribution> &distributions)
{
    const QByteArray printed = asPrinted(text);
    const auto opening = openingOf(printed);
    if (!opening) {
        return failure(ErrorCode::NotAGordianFile);
    }
    return Transcript(opening->nonce, probes, distributions).read(printed.sliced(opening->end));
}

} // namespace gordian
