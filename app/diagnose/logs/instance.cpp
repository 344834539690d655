// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "diagnose/logs/instance.h"

#include "core/text/glob.h"
#include "state/defaults.h"

#include <QRegularExpression>
#include <algorithm>

namespace gordian {

namespace {

constexpr qsizetype kMaxStateLines = 3;
constexpr qsizetype kMinObjectLength = 4;
constexpr qsizetype kMaxNameScanChars = 300; // characters: a dump of the whole configuration may follow
constexpr qsizetype kExcerptLines = 40;
constexpr qint64 kRecentExitMs = 10 * 60'000; // twice the longest CrashLoopBackOff delay
constexpr qint64 kFirstAttemptsMs = 15'000;

} // namespace

Instance::Instance(const ErrorCatalog &catalog, QString node, const Component &component)
    : m_catalog(catalog),
      m_node(std::move(node)),
      m_component(component)
{
}

bool Instance::owns(const ParsedArtifact &reading) const
{
    const Probe *probe = facts().knowledge().probe(reading.artifact.probe);
    return probe && probe->component == m_component.id;
}

/// For outputs that list every component. Whatever no other component claims is a workload.
bool Instance::isAbout(const TailLine &line) const
{
    // A table has the namespace and the name in separate columns.
    const QString text =
        QString::fromUtf8(line.text) + u' ' + facts().pods().objectIn(line.text).replace(u' ', u'/');
    const auto claims = [&](const Component &each) { return m_catalog.matches(each.namedBy, text); };
    return m_component.tenant
        ? facts().isTenantText(line.source) || std::ranges::none_of(facts().knowledge().components(), claims)
        : line.text.startsWith(m_component.id.toUtf8() + ": ") || claims(m_component);
}

/// One for each run, the latest first.
QVector<LogTail> Instance::logs() const
{
    QVector<LogTail> runs;
    for (const ParsedArtifact *reading : facts().parsedArtifacts(m_node)) {
        // Further logs are extracts of the first. A log that timed out lacks its last lines.
        if (runs.isEmpty() && !m_component.tenant && owns(*reading) && facts().isLog(reading->artifact.probe)
            && reading->artifact.state != ArtifactState::TimedOut) {
            runs = tailsOf(facts(), *reading);
        }
    }
    if (m_component.mainService && facts().isPasted(m_node)) {
        runs.append(pastedServiceLog(facts(), m_node));
    }
    runs.removeIf([](const LogTail &run) { return run.isEmpty(); });
    std::ranges::stable_sort(runs, std::greater(), newestIn);
    return runs;
}

LogTail Instance::events() const
{
    LogTail found;
    for (const ParsedArtifact *reading : m_catalog.artifactsFor(m_node, ErrorPattern::Kind::Malfunction)
             + QList{facts().reading(m_node, unsortedText())}) {
        found += reading ? tailsOf(facts(), *reading, tenantText()).value(0) : LogTail();
    }
    found.removeIf([&](const TailLine &line) { return !line.record.isEvent || !isAbout(line); });
    return found;
}

std::optional<ErrorMatch> Instance::exitError(Liveness known) const
{
    std::optional<ErrorMatch> best;
    const bool isDown = known != Liveness::Unknown;
    for (const LogTail &run : logs()) {
        const bool isOld = newestIn(run) && facts().now(m_node) - *newestIn(run) > kRecentExitMs;
        best = isOld && !isDown ? std::nullopt : findExitError(m_catalog, run, known);
        // Command-line clients log in the same format. Without a journal prefix the writer is unknown.
        if (best && facts().isPasted(m_node) && best->line.text.startsWith("time=")
            && !m_component.mainService) {
            best.reset();
        }
        if (best || !isDown) {
            break;
        }
        known = Liveness::Down;
    }
    for (const ParsedArtifact *reading : m_catalog.artifactsFor(m_node, ErrorPattern::Kind::Reason)) {
        for (const TailLine &line : isDown ? plainLinesOf(facts(), *reading, tenantText()) : LogTail()) {
            if (owns(*reading) || (isAbout(line) && !facts().isPasted(m_node))) {
                keepMoreSpecific(best, m_catalog.classifyLine(line, ErrorPattern::Kind::Reason));
            }
        }
    }
    return best;
}

std::optional<ErrorMatch> Instance::repeatedError(ErrorPattern::Kind kind, Liveness known) const
{
    std::optional<ErrorMatch> best;
    const bool isDuty = kind == ErrorPattern::Kind::Malfunction;
    const LogTail eventLog = isDuty ? events() : LogTail();
    for (const LogTail &log : {logs().value(0), eventLog}) {
        if (log.isEmpty()) {
            continue;
        }
        // Users don't paste a line three times. One is enough if no success follows it.
        const bool isExcerpt = isDuty && facts().isPasted(m_node) && log.size() <= kExcerptLines;
        const int repeats = isDuty ? 3 : 2;
        const qint64 readAt = facts().readAt(m_node, log.last().source.probe);
        const bool hasGivenUp = known == Liveness::Down && !log.last().record.isEvent;
        keepMoreSpecific(best,
                         findRepeatedError(m_catalog, isExcerpt ? sinceLastSuccess(m_catalog, log) : log,
                                           kind, hasGivenUp ? newestIn(log).value_or(readAt) : readAt,
                                           isExcerpt ? 1 : repeats));
    }
    if (isDuty && !best && facts().isQueried(m_node)) {
        // A failed operation is not retried while its cleanup fails too, but then the pod stays unready.
        constexpr qint64 kStartupMs = 10'000;
        LogTail stuck = eventLog;
        const qint64 readAt = stuck.isEmpty() ? 0 : facts().readAt(m_node, stuck.last().source.probe);
        stuck.removeIf([&](const TailLine &line) {
            return readAt - line.time.value_or(readAt) < kStartupMs || !facts().pods().isUnready(line.text);
        });
        best = findRepeatedError(m_catalog, stuck, kind, readAt, 1);
    }
    return best;
}

/// ": " and the end of the pod's log, from whichever node has it. Empty if none has.
QString Instance::lastOutputOf(QByteArrayView pod) const
{
    const QString node = facts().pods().nodeOf(pod);
    const QString section = facts().pods().objectIn(pod).replace(u' ', u'/') + u'/';
    const auto isOwnSection = [&](const Section &each) { return each.name.startsWith(section); };
    for (const ParsedArtifact *reading : facts().parsedArtifacts(node)) {
        const bool hasIt = owns(*reading) && std::ranges::any_of(reading->artifact.sections, isOwnSection);
        for (const LogTail &run : hasIt ? tailsOf(facts(), *reading, tenantText()) : QVector<LogTail>()) {
            if (run.last().source.section.startsWith(section)) {
                return QLatin1String(": ") + run.last().record.message;
            }
        }
    }
    return {};
}

QVector<ErrorMatch> Instance::failingObjects() const
{
    constexpr int kMaxSearches = 50;
    constexpr int kMaxWorkloads = 8;
    const auto detail = QStringLiteral("detail");
    QVector<ErrorMatch> found = m_catalog.classifyFacts(m_node, ErrorPattern::Kind::Stuck);
    found.removeIf([&](const ErrorMatch &each) { return each.errorPattern->component != m_component.id; });
    int searches = 0;
    for (const ParsedArtifact *reading : m_catalog.artifactsFor(m_node, ErrorPattern::Kind::Stuck)) {
        for (const TailLine &line : plainLinesOf(facts(), *reading, tenantText())) {
            const qint64 age = line.time ? facts().readAt(m_node, line.source.probe) - *line.time : 0;
            auto object =
                isAbout(line) ? m_catalog.classifyLine(line, ErrorPattern::Kind::Stuck) : std::nullopt;
            const auto isSame = [&](const ErrorMatch &each) {
                return each.errorPattern == object->errorPattern
                    && workloadIn(each.line.text) == workloadIn(line.text);
            };
            if (!object || age < object->errorPattern->afterSeconds * 1000LL
                || std::ranges::any_of(found, isSame)
                || std::ranges::count(found, object->errorPattern, &ErrorMatch::errorPattern)
                    >= (m_component.tenant ? kMaxWorkloads : 1)) {
                continue;
            }
            if (!object->groups.contains(detail)) {
                // It may just be starting. An event must report an error, later than its first attempts.
                const LogTail reported =
                    ++searches <= kMaxSearches ? search(*object, object->proofPattern()) : LogTail();
                if (reported.isEmpty() || reported.last().time < *line.time + kFirstAttemptsMs) {
                    continue;
                }
                object->groups.insert(detail, logRecord(reported.last().text).message);
                object->line.source = reported.last().source;
            }
            object->line.record.message = object->groups.value(detail);
            object->line.record.message +=
                object->groups.contains(QStringLiteral("exit")) ? lastOutputOf(line.text) : QString();
            found.append(*object);
        }
    }
    return found;
}

LogTail Instance::search(const ErrorMatch &error, const QString &pattern) const
{
    const QStringList &in = error.errorPattern->proof.in;
    // Outputs that errors are read from would only repeat the error.
    const auto carriers = m_catalog.artifactsFor(m_node, ErrorPattern::Kind::Reason);
    LogTail found;
    for (const ParsedArtifact *reading : facts().parsedArtifacts(m_node)) {
        const QString &probe = reading->artifact.probe;
        const bool isOwnState =
            owns(*reading) && !m_component.tenant && !facts().isLog(probe) && !carriers.contains(reading);
        if ((in.isEmpty() ? isOwnState : anyGlobMatches(in, probe)) && probe != error.line.source.probe) {
            found += plainLinesOf(facts(), *reading, tenantText());
        }
    }
    found.removeIf([&](const TailLine &line) { return !m_catalog.matches(pattern, line.record.message); });
    return found;
}

LogTail Instance::relatedState(const ErrorMatch &error) const
{
    // A word in kebab-case, snake_case or camelCase may be the name of a flag or a key.
    static const QRegularExpression name(QStringLiteral(R"(\b[a-z]+(?:(?:[-_][a-z]+)+|[A-Z][A-Za-z]+)\b)"));
    QStringList names;
    for (const QRegularExpressionMatch &match :
         name.globalMatch(error.line.record.message.left(kMaxNameScanChars))) {
        names.append(match.captured());
    }
    LogTail lines = names.isEmpty() || !error.errorPattern->ends
        ? LogTail()
        : search(error, QStringLiteral(R"((?:^|--)(?:%1)(?:=|: | = ))").arg(names.join(u'|')));
    if (const QString object = error.object(); lines.isEmpty() && object.size() >= kMinObjectLength) {
        lines = search(error, QLatin1String("\\Q") + object + QLatin1String("\\E"));
    }
    if (lines.isEmpty()) {
        lines = search(error, error.proofPattern());
        // A flag with its default value shows nothing.
        const QStringList usual =
            lines.isEmpty() ? QStringList() : usualFlags(facts().knowledge(), facts().distribution(m_node));
        lines.removeIf([&](const TailLine &line) {
            return line.record.message.startsWith(u"- --")
                && anyGlobMatches(usual, line.record.message.mid(2));
        });
    }
    return lines.last(std::min(lines.size(), kMaxStateLines));
}

bool Instance::shows(const QString &file) const
{
    return std::ranges::any_of(facts().parsedArtifacts(m_node), [&](const ParsedArtifact *each) {
        return owns(*each)
            && (std::ranges::contains(each->artifact.sections, file, &Section::name)
                || each->artifact.output.contains("# " + file.toUtf8() + '\n'));
    });
}

bool Instance::refersTo(const QString &file) const
{
    const bool isBinary = file.contains(u"bin/"); // found through PATH
    const QByteArray name = (isBinary ? file.section(u'/', -1) : file).toUtf8();
    return std::ranges::any_of(facts().parsedArtifacts(m_node), [&](const ParsedArtifact *each) {
        const QByteArray &output = each->artifact.output;
        return owns(*each) && !facts().isLog(each->artifact.probe)
            && (isBinary ? output.contains("bin/" + name) || output.contains('"' + name + '"')
                         : output.contains(name));
    });
}

} // namespace gordian
