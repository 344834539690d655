// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/logs/logtail.h"

#include "diagnose/facts/outputstatus.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian {

namespace {

constexpr int kMaxTailLines = 2'500; // a Go process dumps all goroutine stacks when it crashes
constexpr qsizetype kMaxTailLineLength = 4'096;
constexpr qsizetype kMaxTails = 32;
constexpr qint64 kTailMs = 3 * 60'000;

/// From the section's end backwards, for as long as `take` returns true.
template <typename Consumer>
void walkBack(const FactStore &facts, const ParsedArtifact &reading, const Section &section,
              TenantText tenantText, Consumer take)
{
    const Artifact &artifact = reading.artifact;
    const QByteArrayView output(artifact.output);
    qsizetype end = std::clamp<qsizetype>(section.offset + section.length, 0, output.size());
    int number = int(output.first(end).count('\n')) + 1;
    for (int taken = 0; end > std::max<qsizetype>(section.offset, 0) && taken < kMaxTailLines;
         ++taken, --number) {
        const qsizetype start = output.first(end).lastIndexOf('\n') + 1;
        const QByteArrayView text = output.sliced(start, std::min(end - start, kMaxTailLineLength));
        end = start - 1;
        const auto time = facts.timeOf(artifact.node, lineTime(text));
        if (!text.isEmpty() && reading.isVisible(number, tenantText) && !reading.cleared.contains(number)
            && !take(
                TailLine{{artifact.node, artifact.probe, section.name, number, number}, text, time, {}})) {
            return;
        }
    }
}

/// Logged by the service, or by systemd about it. Installers choose their own unit names: k3s-node.
bool isFromOwnService(const TailLine &line, const Distribution &distribution)
{
    const QString unit = distribution.filled(QStringLiteral("{unit.kubelet}"));
    const bool isFromSystemd = line.record.program == QLatin1String("systemd");
    const QString writer =
        isFromSystemd ? line.record.message.section(QLatin1String(".service"), 0, 0) : line.record.program;
    return writer.endsWith(unit)
        || (distribution.runsAsSingleService() && writer.contains(distribution.name.toLower()));
}

} // namespace

std::optional<qint64> newestIn(const LogTail &tail)
{
    return tail.isEmpty() ? std::nullopt : std::ranges::max_element(tail, {}, &TailLine::time)->time;
}

bool isNoise(const FactStore &facts, const ParsedArtifact &reading, int line)
{
    return std::ranges::any_of(reading.hits, [&](const SignatureHits &each) {
        return facts.knowledge().signatures().at(each.signature).noise
            && std::ranges::binary_search(each.hits, line, {}, &Hit::line);
    });
}

bool isAboutRecoveredPod(const FactStore &facts, const QString &node, QByteArrayView line,
                         std::optional<qint64> time)
{
    constexpr qint64 kStatusDelayMs = 40'000; // the pod list lags, and omits a static pod that never started
    const bool isOld =
        facts.isPasted(node) ? !facts.isExcerpt(node) : time && facts.now(node) - *time > kStatusDelayMs;
    return (isOld && facts.pods().hasRecovered(line))
        || (!facts.isPasted(node) && facts.pods().isSuperseded(line));
}

QVector<LogTail> tailsOf(const FactStore &facts, const ParsedArtifact &reading, TenantText tenantText)
{
    using enum LogRecord::Severity;
    QVector<LogTail> tails;
    for (const Section &section : sectionsOrWhole(reading.artifact).mid(0, kMaxTails)) {
        LogTail tail;
        std::optional<qint64> newest;
        walkBack(facts, reading, section, tenantText, [&](TailLine line) {
            newest = newest ? newest : line.time;
            if (line.time && *newest - *line.time > kTailMs) {
                return false;
            }
            line.record = logRecord(line.text);
            if (line.record.severity == Trace
                || (line.record.severity == Error
                    && isAboutRecoveredPod(facts, line.source.node, line.text, line.time))) {
                return true;
            }
            if (line.record.severity != Fatal && isNoise(facts, reading, line.source.firstLine)) {
                line.record.severity = Info;
            }
            tail.prepend(line);
            return true;
        });
        if (!tail.isEmpty()) {
            tails.append(tail);
        }
    }
    std::ranges::stable_sort(tails, std::greater(), newestIn);
    return tails;
}

LogTail pastedServiceLog(const FactStore &facts, const QString &node)
{
    const bool isSingleService = facts.distribution(node).runsAsSingleService();
    LogTail tail;
    // Without the journal's prefix its lines look like those of a runtime.
    for (const ParsedArtifact *reading : facts.parsedArtifacts(node)) {
        const Probe *probe = facts.knowledge().probe(reading->artifact.probe);
        if (!probe || (probe->syntax == u"journal" && facts.runsInKubeletService(node, probe->component))) {
            tail += tailsOf(facts, *reading).value(0);
        }
    }
    tail.removeIf([&](const TailLine &line) {
        return line.record.program.isEmpty()
            ? !isSingleService || line.record.isEvent || line.record.severity == LogRecord::Severity::Bare
            : std::ranges::none_of(facts.knowledge().distributions(),
                                   [&](const Distribution &each) { return isFromOwnService(line, each); });
    });
    return tail;
}

LogTail plainLinesOf(const FactStore &facts, const ParsedArtifact &reading, TenantText tenantText)
{
    LogTail all;
    for (const Section &section : sectionsOrWhole(reading.artifact).mid(0, kMaxTails)) {
        LogTail lines;
        walkBack(facts, reading, section, tenantText, [&](TailLine line) {
            line.record.severity = LogRecord::Severity::Bare;
            line.record.message = QString::fromUtf8(line.text).trimmed();
            lines.prepend(line);
            return true;
        });
        all += lines;
    }
    return all;
}

} // namespace gordian
