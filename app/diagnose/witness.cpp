// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/witness.h"

#include "core/glob.h"
#include "diagnose/answer.h"
#include "knowledge/syntaxes.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian {

namespace {

constexpr qsizetype kMostShown = 3;
constexpr qsizetype kShortestObject = 4;
constexpr qsizetype kExcerptLines = 40;
constexpr int kAgainAndAgain = 3;
constexpr int kLayerOfFirewall = 10;
constexpr qint64 kLatelyMs = 10 * 60'000; // twice the kubelet's longest back-off
constexpr qint64 kLeftWaitingMs = 20'000; // a controller acts at once; a new leader is there after 15 s
constexpr qint64 kWaitedTooLongMs = 40'000;
constexpr qint64 kFirstAttemptsMs = 15'000;

/// Words that could be the name or the value of a setting.
QStringList tellingWordsOf(const QString &text)
{
    static const QRegularExpression word(QStringLiteral("[a-z]{5,}|\\d{4,}"));
    static const QRegularExpression common(
        QStringLiteral("^(?:kube|https|container|config|client|server|cluster|service|enable|false|system)"));
    QStringList found;
    for (const QRegularExpressionMatch &match : word.globalMatch(text.toLower())) {
        if (!match.captured().contains(common)) {
            found.append(match.captured());
        }
    }
    return found;
}

} // namespace

Witness::Witness(const ComplaintBook &book, QString node, const Component &component)
    : m_book(book),
      m_node(std::move(node)),
      m_component(component)
{
}

bool Witness::isPasted() const
{
    return facts().isPasted(m_node);
}

bool Witness::owns(const Reading &reading) const
{
    const Probe *probe = facts().knowledge().probe(reading.artifact.probe);
    return probe && probe->component == m_component.id;
}

bool Witness::isLog(const Reading &reading) const
{
    const Probe *probe = facts().knowledge().probe(reading.artifact.probe);
    return !probe || isLogSyntax(probe->syntax);
}

/// A line of the API names a pod of the cluster itself by its component, one of the host begins with it; all
/// others are workloads'.
bool Witness::isAbout(const TailLine &line) const
{
    return m_component.id == QLatin1String("workloads")
        || line.text.startsWith(m_component.id.toUtf8() + ": ")
        || line.text.contains("kube-system/" + m_component.name.in({}).toUtf8());
}

/// On a busy node a minute lies between the first answer and the last: a log cannot go on after it was read.
qint64 Witness::askedAt(const LogTail &tail) const
{
    const Reading *reading = tail.isEmpty() ? nullptr : facts().reading(m_node, tail.last().source.probe);
    return reading && !isPasted() && reading->artifact.collectedAt.isValid()
        ? reading->artifact.collectedAt.toMSecsSinceEpoch() + facts().clockOffset(m_node)
        : facts().now(m_node);
}

bool Witness::hasExited() const
{
    const QString container = QLatin1Char('/') + m_component.name.in({});
    QStringList states;
    for (const Fact *fact : facts().facts(m_node, QStringLiteral("container.state"))) {
        if (fact->subject.endsWith(container)
            && (isPasted() || fact->subject.startsWith(QLatin1String("kube-system/")))) {
            states.append(displayValue(fact->value));
        }
    }
    return states.contains(QLatin1String("exited")) && !states.contains(QLatin1String("running"));
}

QVector<LogTail> Witness::logs() const
{
    QVector<LogTail> found;
    for (const Reading *reading : facts().readings(m_node)) {
        // Further ones are extracts of the first. Of a log that broke off the last line is not the last.
        if (found.isEmpty() && owns(*reading) && isLog(*reading)
            && reading->artifact.state != ArtifactState::TimedOut) {
            found = tailsOf(facts(), *reading, tenantText());
        }
    }
    const bool mayBeUnsorted = m_component.id == QLatin1String("kubelet") && isPasted();
    if (const LogTail unsorted = mayBeUnsorted ? pastedServiceLog(facts(), m_node) : LogTail();
        !unsorted.isEmpty()) {
        found.append(unsorted);
    }
    std::ranges::stable_sort(found, std::greater(), newestIn);
    return found;
}

LogTail Witness::events() const
{
    LogTail found;
    const auto readings =
        m_book.readingsFor(m_node, Complaint::Kind::Duty) + QVector{facts().reading(m_node, unsortedText())};
    for (const Reading *reading : readings) {
        found += reading ? tailsOf(facts(), *reading, tenantText()).value(0) : LogTail();
    }
    found.removeIf([&](const TailLine &line) { return !line.record.isEvent || !isAbout(line); });
    return found;
}

std::optional<LastWord> Witness::ending(Liveness known) const
{
    std::optional<LastWord> best;
    Liveness liveness = hasExited() ? Liveness::Exited : known;
    for (const LogTail &tail : logs()) {
        const bool isOld = newestIn(tail) && facts().now(m_node) - *newestIn(tail) > kLatelyMs;
        best = isOld && known == Liveness::Unknown ? std::nullopt : whyItEnded(m_book, tail, liveness);
        // crictl and its kin end in the same form as a runtime: without the journal nobody knows who spoke.
        if (best && isPasted() && best->line.text.startsWith("time=")
            && m_component.id == QLatin1String("runtime")) {
            best.reset();
        }
        if (best || known == Liveness::Unknown) {
            break;
        }
        liveness = known; // an earlier run
    }
    for (const Reading *reading : m_book.readingsFor(m_node, Complaint::Kind::Reason)) {
        for (const TailLine &line :
             known == Liveness::Down ? plainLinesOf(facts(), *reading, tenantText()) : LogTail()) {
            if (owns(*reading)
                || (isAbout(line) && m_component.id != QLatin1String("workloads") && !isPasted())) {
                keepMoreTelling(best, m_book.understand(line, Complaint::Kind::Reason));
            }
        }
    }
    return best;
}

std::optional<LastWord> Witness::endingAgain() const
{
    const auto stuck = stuckWork();
    if (!stuck || !stuck->line.text.contains(" Container ")) {
        return std::nullopt;
    }
    const auto word = whyItEnded(m_book, logs().value(1), Liveness::Down);
    return word && !word->isSymptom() ? word : std::nullopt;
}

std::optional<LastWord> Witness::repeated() const
{
    const LogTail log = logs().value(0);
    return whatItKeepsSaying(m_book, log, Complaint::Kind::Reason, askedAt(log), 2);
}

std::optional<LastWord> Witness::failedDuty() const
{
    const auto wentWell = [&](const TailLine &line) {
        static const auto success = QStringLiteral(
            "(?i)success|synced|started|acquired|populated|became ready|ready to|returns sandbox");
        return line.record.severity == LogRecord::Severity::Info
            && m_book.matches(success, QString::fromUtf8(line.text));
    };
    std::optional<LastWord> best;
    for (const LogTail &log :
         {m_component.id == QLatin1String("workloads") ? LogTail() : logs().value(0), events()}) {
        // Nobody pastes the same line thrice; but then nothing must have gone well after it.
        const bool isExcerpt = isPasted() && log.size() <= kExcerptLines;
        const LogTail open(
            isExcerpt ? std::find_if(log.crbegin(), log.crend(), wentWell).base() : log.cbegin(), log.cend());
        keepMoreTelling(best,
                        whatItKeepsSaying(m_book, open, Complaint::Kind::Duty, askedAt(log),
                                          isExcerpt ? 1 : kAgainAndAgain));
    }
    return best && gotItsSandboxSince(facts(), *best) ? std::nullopt : best;
}

std::optional<LastWord> Witness::stuckWork() const
{
    constexpr int kMostTried = 50;
    std::optional<LastWord> best;
    int tried = 0;
    for (const Reading *reading : m_book.readingsFor(m_node, Complaint::Kind::Stuck)) {
        for (const TailLine &line : plainLinesOf(facts(), *reading, tenantText())) {
            const qint64 waited = line.time ? askedAt({line}) - *line.time : 0;
            const bool waits = waited >= kLeftWaitingMs && isAbout(line);
            auto word =
                waits && tried < kMostTried ? m_book.understand(line, Complaint::Kind::Stuck) : std::nullopt;
            if (word && !word->groups.contains(QStringLiteral("detail"))) {
                // That it waits is no answer: an event must say why, and later than its first attempts.
                ++tried;
                const LogTail told = search(*word, word->proofPattern());
                if (waited < kWaitedTooLongMs || told.isEmpty()
                    || told.last().time < *line.time + kFirstAttemptsMs) {
                    continue;
                }
                word->groups.insert(QStringLiteral("detail"), logRecord(told.last().text).message);
            }
            if (word) {
                word->line.record.message = word->groups.value(QStringLiteral("detail"));
                keepMoreTelling(best, std::move(word));
            }
        }
    }
    return best;
}

bool Witness::isReasonInALog(const Evidence &evidence) const
{
    const Reading *reading = facts().reading(m_node, evidence.source.probe);
    const QByteArray text = evidence.lines.value(0).toUtf8();
    const auto word =
        m_book.understand({evidence.source, text, {}, logRecord(text)}, Complaint::Kind::Reason);
    const bool mayBeOfAClient = text.startsWith("time=") && !facts().distribution(m_node).isOneService();
    const bool isOfALog = reading && isLog(*reading)
        && (evidence.source.probe != unsortedText() || m_component.id != QLatin1String("workloads"));
    return isOfALog && word && !word->isSymptom() && !mayBeOfAClient;
}

bool Witness::isTurnedAway(const LastWord &word) const
{
    const auto reason = m_book.understand(word.line, Complaint::Kind::Reason);
    static const QStringList refusals{QStringLiteral("unauthorized"), QStringLiteral("forbidden"),
                                      QStringLiteral("not-trusted")};
    return (reason && refusals.contains(reason->complaint->id))
        || word.complaint->id == QLatin1String("client-refused");
}

/// A flag just as the installer writes it.
bool Witness::isUsualSetting(const TailLine &line) const
{
    return line.source.probe.endsWith(QLatin1String(".manifest"))
        && line.record.message.startsWith(QLatin1String("- --"))
        && !m_book.understand(line, Complaint::Kind::Difference);
}

QVector<LastWord> Witness::differences() const
{
    QVector<LastWord> found;
    for (const Reading *reading : m_book.readingsFor(m_node, Complaint::Kind::Difference)) {
        for (const TailLine &line :
             owns(*reading) ? plainLinesOf(facts(), *reading, tenantText()) : LogTail()) {
            if (const auto word = m_book.understand(line, Complaint::Kind::Difference)) {
                found.append(*word);
            }
        }
    }
    return found;
}

bool Witness::touches(const LastWord &difference, const LastWord &word) const
{
    const auto isSaid = [&](const QString &each) {
        return word.line.record.message.contains(each, Qt::CaseInsensitive);
    };
    const QString &setting = difference.line.record.message;
    const auto reason = m_book.understand(word.line, Complaint::Kind::Reason);
    return m_book.matches(word.proofPattern(), setting)
        || (reason && m_book.matches(reason->proofPattern(), setting))
        || std::ranges::any_of(tellingWordsOf(setting), isSaid);
}

QVector<SourceRef> Witness::differencesTouching(const LastWord &word) const
{
    QVector<SourceRef> found;
    // The host's and the network's are everybody's: Suspects knows which of them count.
    for (const LastWord &difference :
         m_component.layer > kLayerOfFirewall ? differences() : QVector<LastWord>()) {
        if (found.size() < kMostShown && touches(difference, word)) {
            found.append(difference.line.source);
        }
    }
    return found;
}

LogTail Witness::search(const LastWord &word, const QString &pattern) const
{
    const QStringList &in = word.complaint->proof.in;
    LogTail found;
    for (const Reading *reading : facts().readings(m_node)) {
        const QString &probe = reading->artifact.probe;
        const bool isAsked = in.isEmpty()
            ? owns(*reading) && !isLog(*reading) && !probe.endsWith(QLatin1String(".status"))
            : anyGlobMatches(in, probe);
        if (isAsked && probe != word.line.source.probe) {
            found += plainLinesOf(facts(), *reading, tenantText());
        }
    }
    found.removeIf([&](const TailLine &line) { return !m_book.matches(pattern, line.record.message); });
    return found;
}

/// What the node has at the paths that the line names: kind, rights and owner, or nothing.
QVector<SourceRef> Witness::placesNamedIn(const LastWord &word) const
{
    static const QRegularExpression path(QStringLiteral(R"([ '](/[^\s':]+))"));
    const Reading *reading = facts().reading(m_node, QStringLiteral("host.places"));
    QVector<SourceRef> found;
    for (const TailLine &line : reading ? plainLinesOf(facts(), *reading, tenantText()) : LogTail()) {
        const QString place = path.match(line.record.message).captured(1);
        if (!place.isEmpty() && word.line.record.message.contains(place)) {
            found.append(line.source);
        }
    }
    return found.mid(0, kMostShown);
}

QVector<SourceRef> Witness::shown(const LastWord &word) const
{
    QVector<SourceRef> found = differencesTouching(word);
    LogTail lines;
    // Who names the very thing tells more than lines of its kind.
    if (const QString object = word.object();
        object.size() >= kShortestObject && word.complaint->kind != Complaint::Kind::Stuck) {
        lines = search(word, QLatin1String("\\Q") + object + QLatin1String("\\E"));
    }
    if (lines.isEmpty() && (found.isEmpty() || word.complaint->kind == Complaint::Kind::Stuck)) {
        lines = search(word, word.proofPattern());
        // Where somebody listens is worth knowing as it is; otherwise a flag that everybody has proves
        // nothing.
        lines.removeIf([&](const TailLine &line) { return !word.isSymptom() && isUsualSetting(line); });
    }
    for (const TailLine &line : lines.last(std::min(lines.size(), kMostShown))) {
        if (!found.contains(line.source)) {
            found.append(line.source);
        }
    }
    found.removeAll(word.line.source);
    return found.mid(0, kMostShown) + placesNamedIn(word);
}

bool Witness::shows(const QString &file) const
{
    return std::ranges::any_of(facts().readings(m_node), [&](const Reading *each) {
        return owns(*each)
            && (std::ranges::count(each->artifact.sections, file, &Section::name) > 0
                || each->artifact.output.contains("# " + file.toUtf8() + '\n'));
    });
}

bool Witness::names(const QString &file) const
{
    // Programs are found by PATH.
    const bool isProgram = file.contains(QLatin1String("bin/"));
    const QByteArray name = (isProgram ? file.section(QLatin1Char('/'), -1) : file).toUtf8();
    return shows(file) || std::ranges::any_of(facts().readings(m_node), [&](const Reading *each) {
               const QByteArray &output = each->artifact.output;
               return owns(*each) && !isLog(*each)
                   && (isProgram ? output.contains("bin/" + name) || output.contains('"' + name + '"')
                                 : output.contains(name));
           });
}

} // namespace gordian
