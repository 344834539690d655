// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/lastwords.h"

#include "core/glob.h"
#include "diagnose/logbook.h"
#include "knowledge/syntaxes.h"
#include "match/signaturepatterns.h"

#include <re2/re2.h>

#include <algorithm>

namespace gordian {

namespace {

// A program that refuses a flag prints all it knows after it.
constexpr int kMostLines = 1'200;
constexpr qsizetype kLongestWord = 4'096;
// What belongs to one end: the reason, then what it led to, then the exit.
constexpr qint64 kOneEndMs = 60'000;
constexpr qint64 kRightBeforeMs = 5'000;
constexpr qint64 kStillMs = 3 * 60'000;
constexpr int kAgainAndAgain = 2;
constexpr qsizetype kMostShown = 3;
constexpr qsizetype kShortestObject = 4;
constexpr int kVague = 40; // complaints of this order and beyond do not say what was missing

const RE2 &harmless()
{
    static const RE2 pattern(
        R"re((?:^|\s)[IW]\d{4} \d\d:\d\d|level=(?:info|debug|trace|warn)|"level":"(?:info|debug|warn)| [IDNW] \| )re",
        lineOptions());
    return pattern;
}

/// Said by whoever ends, or by who saw it end.
const RE2 &endOfRun()
{
    static const RE2 pattern(
        R"re((?:^|\s)F\d{4} \d\d:\d\d|level=(?:fatal|panic)|"level":"(?:fatal|panic)"|panic: |fatal error: |)re"
        R"re((?:^|F )[Ee]rror: | C \| |failed to run Kubelet|command failed|^\s*Process: \d+ Exec|Main process exited|)re"
        R"re(Failed at step|Failed to locate|was not met|unmet condition|Dependency failed|start failed with result|OOM killer|oom-kill)re",
        lineOptions());
    return pattern;
}

/// In none of the forms of a log: what a program prints before it has one, such as a complaint about flags.
const RE2 &logged()
{
    static const RE2 pattern(R"re((?:^|\s)[IWEF]\d{4} \d\d:\d\d|level=\w+|"level":"| [CDEINW] \| )re",
                             lineOptions());
    return pattern;
}

bool isLog(const Probe &probe)
{
    return isLogSyntax(probe.syntax);
}

/// Logs, and what systemd says of a unit.
bool speaksOfRuns(const Probe &probe)
{
    return isLog(probe) || probe.id.endsWith(QLatin1String(".status"));
}

SourceRef sourceOf(const Artifact &artifact, qsizetype offset, int line)
{
    return {artifact.node, artifact.probe, sectionAt(artifact, offset), line, line};
}

re2::StringPiece pieceOf(QByteArrayView bytes)
{
    return {bytes.data(), std::size_t(bytes.size())};
}

} // namespace

struct LastWords::Line {
    const Reading *reading = nullptr;
    const Probe *probe = nullptr;
    int number = 0;
    QByteArrayView text;
    std::optional<qint64> time;
    bool isFinal = false;
};

QString LastWord::object() const
{
    static const QStringList side{QStringLiteral("detail"), QStringLiteral("reason"), QStringLiteral("port"),
                                  QStringLiteral("step"),   QStringLiteral("value"),  QStringLiteral("given"),
                                  QStringLiteral("kind"),   QStringLiteral("setting")};
    if (const QString named = groups.value(QStringLiteral("object")); !named.isEmpty()) {
        return named;
    }
    for (auto group = groups.cbegin(); group != groups.cend(); ++group) {
        if (!side.contains(group.key())) {
            return *group;
        }
    }
    return groups.value(QStringLiteral("detail"));
}

LastWords::LastWords(const FactBook &facts)
    : m_facts(facts),
      m_lines(std::size_t(facts.knowledge().complaints().size()))
{
}

LastWords::~LastWords() = default;

/// The lines of the last minute of each of its logs, but for what is harmless; oldest first.
QVector<LastWords::Line> LastWords::tail(const QString &node, const QString &component) const
{
    QVector<Line> found;
    for (const Reading *reading : m_facts.readings(node)) {
        const Probe *probe = m_facts.knowledge().probe(reading->artifact.probe);
        if (!probe || probe->component != component || !speaksOfRuns(*probe)) {
            continue;
        }
        const QByteArrayView output(reading->artifact.output);
        qsizetype end = output.size();
        int number = int(output.count('\n')) + 1;
        std::optional<qint64> newest;
        for (int taken = 0; end > 0 && taken < kMostLines; ++taken, --number) {
            const qsizetype start = output.first(end).lastIndexOf('\n') + 1;
            const QByteArrayView text = output.sliced(start, std::min(end - start, kLongestWord));
            end = start - 1;
            const auto raw = lineTime(text);
            const auto time = raw ? resolveTime(*raw, m_facts.now(node), m_facts.zone(node)) : std::nullopt;
            newest = newest ? newest : time;
            if (time && newest && *newest - *time > (isLog(*probe) ? kStillMs : kOneEndMs)) {
                break;
            }
            if (!text.isEmpty() && !RE2::PartialMatch(pieceOf(text), harmless())) {
                found.prepend(
                    {reading, probe, number, text, time, RE2::PartialMatch(pieceOf(text), endOfRun())});
            }
        }
    }
    std::stable_sort(found.begin(), found.end(), [](const Line &one, const Line &other) {
        return one.time && other.time && *one.time < *other.time;
    });
    return found;
}

std::optional<LastWord> LastWords::understand(const Line &line, const Probe &probe) const
{
    const auto &complaints = m_facts.knowledge().complaints();
    for (std::size_t i = 0; i < m_lines.size(); ++i) {
        const Complaint &complaint = complaints.at(qsizetype(i));
        if (!isLog(probe) && !anyGlobMatches(complaint.in, probe.id)) {
            continue;
        }
        if (!m_lines[i]) {
            m_lines[i] = std::make_unique<RE2>(complaint.line.toStdString(), lineOptions());
        }
        const RE2 &pattern = *m_lines[i];
        std::vector<re2::StringPiece> groups(std::size_t(pattern.NumberOfCapturingGroups()) + 1);
        const re2::StringPiece text = pieceOf(line.text);
        if (!pattern.Match(text, 0, text.size(), RE2::UNANCHORED, groups.data(), int(groups.size()))) {
            continue;
        }
        const Artifact &artifact = line.reading->artifact;
        LastWord word{&complaint,
                      sourceOf(artifact, line.text.data() - artifact.output.constData(), line.number),
                      1,
                      {}};
        for (const auto &[number, name] : pattern.CapturingGroupNames()) {
            const re2::StringPiece group = groups[std::size_t(number)];
            if (!group.empty()) {
                word.groups.insert(QString::fromStdString(name),
                                   QString::fromUtf8(group.data(), qsizetype(group.size())).trimmed());
            }
        }
        return word;
    }
    return std::nullopt;
}

std::optional<LastWord> LastWords::ending(const QString &node, const QString &component) const
{
    const QVector<Line> lines = tail(node, component);
    std::optional<LastWord> best;
    std::optional<qint64> end;
    const auto consider = [&](const Line &line) {
        auto word = understand(line, *line.probe);
        // Of equal ones the last: programs tell the general first and the particular then.
        if (word && (!best || word->complaint->order <= best->complaint->order)) {
            best = std::move(word);
        }
    };
    for (const Line &line : lines) {
        if (line.isFinal || !RE2::PartialMatch(pieceOf(line.text), logged())) {
            consider(line);
            end = line.isFinal && line.time ? line.time : end;
        }
    }
    // "exiting because of error": the reason stands above.
    const bool isVague = !best || best->object().size() < kShortestObject || best->complaint->order >= kVague;
    for (const Line &line : lines) {
        if (isVague && !line.isFinal && end && line.time && *end - *line.time <= kRightBeforeMs
            && *line.time <= *end) {
            consider(line);
        }
    }
    return best;
}

std::optional<LastWord> LastWords::repeated(const QString &node, const QString &component) const
{
    QMap<QString, LastWord> words; // by what they complain about
    for (const Line &line : tail(node, component)) {
        if (!line.time || m_facts.now(node) - *line.time > kStillMs || !isLog(*line.probe)) {
            continue;
        }
        if (auto word = understand(line, *line.probe); word && !word->complaint->ends) {
            const auto known = words.find(word->complaint->id + word->object());
            const int before = known == words.end() ? 0 : known->occurrences;
            word->occurrences = before + 1;
            words.insert(word->complaint->id + word->object(), *word);
        }
    }
    std::optional<LastWord> best;
    for (const LastWord &word : std::as_const(words)) {
        if (word.occurrences >= kAgainAndAgain
            && (!best || word.complaint->order < best->complaint->order
                || (word.complaint->order == best->complaint->order
                    && word.occurrences > best->occurrences))) {
            best = word;
        }
    }
    return best;
}

QVector<SourceRef> LastWords::shown(const QString &node, const QString &component, const LastWord &word) const
{
    const QString object = word.object();
    QVector<SourceRef> found;
    if (object.size() >= kShortestObject) { // who names the very thing tells more than lines of its kind
        found = search(node, component, word, QString::fromStdString(RE2::QuoteMeta(object.toStdString())));
    }
    QString wanted = word.complaint->proof.line;
    for (auto group = word.groups.cbegin(); group != word.groups.cend(); ++group) {
        wanted.replace(QLatin1Char('{') + group.key() + QLatin1Char('}'),
                       QString::fromStdString(RE2::QuoteMeta(group->toStdString())));
    }
    return found.isEmpty() && !wanted.isEmpty() ? search(node, component, word, wanted) : found;
}

QVector<SourceRef> LastWords::search(const QString &node, const QString &component, const LastWord &word,
                                     const QString &line) const
{
    const RE2 pattern(line.toStdString(), lineOptions());
    QVector<SourceRef> found;
    for (const Reading *reading : m_facts.readings(node)) {
        const Probe *probe = m_facts.knowledge().probe(reading->artifact.probe);
        const QStringList &in = word.complaint->proof.in;
        const bool isAsked = probe && probe->id != word.source.probe && !speaksOfRuns(*probe)
            && (in.isEmpty() ? probe->component == component : anyGlobMatches(in, probe->id));
        if (!isAsked || !pattern.ok()) {
            continue;
        }
        int number = 0;
        qsizetype offset = 0;
        for (const QByteArray &each : reading->artifact.output.split('\n')) {
            ++number;
            if (found.size() < kMostShown && each.size() <= kLongestWord
                && RE2::PartialMatch(pieceOf(each), pattern)) {
                found.append(sourceOf(reading->artifact, offset, number));
            }
            offset += each.size() + 1;
        }
    }
    return found;
}

} // namespace gordian
