// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "diagnose/hypotheses/configchanges.h"

#include "core/lists.h"
#include "core/text/glob.h"
#include "core/text/linetime.h"
#include "diagnose/logs/instance.h"
#include "diagnose/vertices.h"
#include "state/diff.h"

#include <QRegularExpression>
#include <algorithm>

namespace gordian {

namespace {

constexpr qint64 kHourMs = 3'600'000;
constexpr qint64 kDayMs = 24 * kHourMs;
constexpr qsizetype kFewDifferences = 4;
constexpr qsizetype kMaxPeers = 12; // sample size in a large cluster

/// The message quotes the setting's value, or has a word that could be its name or value.
bool mentions(const QString &message, const QString &setting)
{
    static const QRegularExpression value(QStringLiteral(R"([:=] ?(?!true|false)([A-Za-z]\w+)$)"));
    if (const auto match = value.match(setting);
        match.hasMatch() && message.contains(u'"' + match.captured(1) + u'"')) {
        return true;
    }
    static const QRegularExpression word(
        QStringLiteral("[a-z]{5,}|\\d{4,}|\\d+(?:\\.\\d+){3}|(?<=\")[a-z]{3,4}(?=\"$|\": \\d)"));
    static const QRegularExpression common(
        QStringLiteral("^(?:kube|https|container|config|client|server|cluster|service|enable|false|system)"));
    static const QRegularExpression camelCase(QStringLiteral(R"(([a-z]{6,})(?=[A-Z]))"));
    const QString words = QString(setting).replace(camelCase, QStringLiteral("\\1 ")) + u' ' + setting;
    for (const QRegularExpressionMatch &match : word.globalMatch(words.toLower())) {
        if (!match.captured().contains(common) && message.contains(match.captured(), Qt::CaseInsensitive)) {
            return true;
        }
    }
    return false;
}

/// JSON can have many settings on one line.
LogTail settingsIn(const FactStore &facts, const ParsedArtifact &reading)
{
    static const QRegularExpression member(QStringLiteral(R"re("\w+": *(?:"[^"]*"|[\w.-]+))re"));
    const bool isJson = facts.knowledge().probe(reading.artifact.probe)->syntax == u"json";
    LogTail settings;
    for (const TailLine &line : plainLinesOf(facts, reading)) {
        settings += isJson ? LogTail() : LogTail{line};
        for (const QRegularExpressionMatch &each :
             member.globalMatch(isJson ? line.record.message : QString())) {
            settings.append(line);
            settings.last().record.message = each.captured();
        }
    }
    return settings;
}

/// A baseline shows which settings have changed, so the defaults add nothing. It lacks other files, such as
/// an audit policy.
bool hasBaseline(const FactStore &facts, const QString &node)
{
    const NodeSnapshot *earlier = sameNodeIn(facts.investigated().baseline.snapshot, *facts.record(node));
    return earlier && !earlier->groups.isEmpty();
}

QString differingLines(const ConfigChange &change)
{
    QStringList settings;
    for (const ErrorMatch &each : change.differences) {
        // A volume and its mount repeat the path of the flag that needs them.
        const QString value = each.object().section(QStringLiteral(": "), 1);
        const auto hasValue = [&](const QString &known) { return known.mid(known.indexOf(u'/')) == value; };
        if (!value.startsWith(u'/') || std::ranges::none_of(settings, hasValue)) {
            settings.append(each.object());
        }
    }
    return settings.join(u"; ");
}

} // namespace

bool ConfigChange::isNarrow() const
{
    return !differences.isEmpty() && differences.size() <= kFewDifferences;
}

QString settingsOf(const ConfigChange &change)
{
    const QString &file = change.change->subject;
    return change.isNarrow() ? QStringLiteral("%1 [%2]").arg(differingLines(change), file) : file;
}

Fault faultOf(const ConfigChange &change)
{
    static const QRegularExpression setting(
        QStringLiteral(R"(^(without )?["']?(--[\w-]+|[A-Za-z][\w.-]*)(?:["']? ?[=:]|$))"));
    const QString &file = change.change->subject;
    Fault fault;
    fault.object = {ObjectKind::File, file, {}};
    if (!change.isNarrow()) {
        return fault;
    }
    fault.actual = differingLines(change);
    if (const auto match = setting.match(change.differences.first().object()); match.hasMatch()) {
        const QString name = match.captured(2);
        fault.object = {name.startsWith(u'-') ? ObjectKind::Flag : ObjectKind::Setting, name, file};
        fault.actual =
            match.hasCaptured(1) && change.differences.size() == 1 ? QString(kMissing) : fault.actual;
    }
    return fault;
}

QVector<ErrorMatch> differencesBehind(const ConfigChange &change, const QVector<Evidence> &proof)
{
    static const QRegularExpression nameForm(QStringLiteral(R"([A-Za-z][\w.-]*)"));
    QVector<ErrorMatch> shown = change.differences;
    shown.removeIf([&](const ErrorMatch &each) {
        const QString name = QRegularExpression::escape(nameForm.match(each.object()).captured());
        const QRegularExpression word(QStringLiteral(R"((?<!\w)(?<!\w-)%1(?![\w-]))").arg(name));
        return std::ranges::none_of(proof, [&](const Evidence &piece) {
            return piece.source == each.line.source || piece.lines.join(u'\n').contains(word);
        });
    });
    return shown.isEmpty() ? change.differences : shown;
}

qint64 ConfigChanges::ageOf(const Fact &change) const
{
    return facts().now(change.source.node) - parseTimestamp(displayValue(change.value)).value_or(0);
}

/// A node whose copy of the file is unchanged has the same line, so the line is not new.
bool ConfigChanges::isOnPeers(const QString &node, const QString &file, QByteArrayView line) const
{
    const auto hasIt = [&](const ParsedArtifact *reading) {
        return std::ranges::any_of(reading->artifact.sections, [&](const Section &section) {
            return section.name == file
                && reading->artifact.output.mid(section.offset, section.length)
                       .contains(line.toByteArray() + '\n');
        });
    };
    const auto isNew = [&](const Fact *change) { return change->subject == file && ageOf(*change) < kDayMs; };
    return std::ranges::any_of(facts().nodes().mid(0, kMaxPeers), [&](const QString &other) {
        return other != node && std::ranges::none_of(facts().facts(other, FactRole::FileChanged), isNew)
            && std::ranges::any_of(facts().parsedArtifacts(other), hasIt);
    });
}

QVector<ErrorMatch> ConfigChanges::differencesIn(const QString &node, const QString &file) const
{
    const QByteArray heading = "# " + file.toUtf8();
    QVector<ErrorMatch> found;
    for (const ParsedArtifact *reading : m_catalog.artifactsFor(node, ErrorPattern::Kind::Difference)) {
        if (std::ranges::count(reading->artifact.sections, file, &Section::name) == 0
            && !reading->artifact.output.contains(heading)) {
            continue;
        }
        bool isUnderHeading = false; // systemctl cat prints all of a unit's files as one
        for (const TailLine &line : settingsIn(facts(), *reading)) {
            if (line.source.section.isEmpty() && line.text.startsWith("# /")) {
                isUnderHeading = line.text == QByteArrayView(heading);
            }
            const auto setting = isUnderHeading || line.source.section == file
                ? m_catalog.classifyLine(line, ErrorPattern::Kind::Difference)
                : std::nullopt;
            const auto isTimestamp = [&](const Fact *change) { return change->source == line.source; };
            if (setting && std::ranges::none_of(facts().facts(node, FactRole::FileChanged), isTimestamp)
                && std::ranges::count(found, setting->object(), &ErrorMatch::object) == 0
                && !isOnPeers(node, file, line.text)) {
                found.append(*setting);
            }
        }
    }
    return found;
}

QVector<const Component *> ConfigChanges::readersOf(const QString &node, const QString &file) const
{
    QVector<const Component *> showing;
    QVector<const Component *> referring;
    for (const Component &component : facts().knowledge().components()) {
        const Instance instance(m_catalog, node, component);
        if (component.ownsFiles && instance.shows(file)) {
            showing.append(&component);
        } else if (component.ownsFiles && instance.refersTo(file)) {
            referring.append(&component);
        }
    }
    return showing.isEmpty() ? referring : showing;
}

const QVector<ConfigChange> &ConfigChanges::all() const
{
    if (m_all) {
        return *m_all;
    }
    m_all.emplace();
    for (const QString &node : facts().nodes()) {
        for (const Fact *change : facts().facts(node, FactRole::FileChanged)) {
            const bool isRecent = ageOf(*change) < kDayMs;
            for (const Component *reader :
                 isRecent ? readersOf(node, change->subject) : QVector<const Component *>()) {
                m_all->append({node, reader, change, differencesIn(node, change->subject), false});
            }
        }
    }
    std::ranges::stable_sort(*m_all, {}, [&](const ConfigChange &each) { return ageOf(*each.change); });
    return *m_all;
}

/// Nothing on its node changed later, apart from what belongs to the same edit.
bool ConfigChanges::isLatest(const ConfigChange &change) const
{
    constexpr qint64 kSameEditMs = 15'000;
    const qint64 age = ageOf(*change.change);
    return age < kHourMs
        && std::ranges::all_of(facts().facts(change.node, FactRole::FileChanged),
                               [&](const Fact *other) { return age <= ageOf(*other) + kSameEditMs; });
}

void ConfigChanges::matchError(ConfigChange &change, const ErrorMatch &error) const
{
    const QString &message = error.line.record.message;
    const auto inner = m_catalog.innerError(error);
    const auto isAbout = [&](const QString &text) {
        return m_catalog.matches(error.proofPattern(), text)
            || (inner && m_catalog.matches(inner->proofPattern(), text));
    };
    QVector<ErrorMatch> matching = change.differences;
    matching.removeIf([&](const ErrorMatch &each) {
        const QString &setting = each.line.record.message;
        return !mentions(message, setting) && !isAbout(setting);
    });
    change.rejected = matching.size() == 1 ? std::optional(matching.first()) : std::nullopt;
    const QString &file = change.change->subject;
    const QString binary = QStringLiteral(R"([ "]\Q%1\E[ "\\])").arg(file.section(u'/', -1));
    change.matchesError = !matching.isEmpty() || message.contains(file)
        || ((isAbout(file) || m_catalog.matches(binary, message)) && isLatest(change));
    if (!change.differences.isEmpty()
        && (change.differences.first().errorPattern->suspected
            || (!matching.isEmpty() && !change.isNarrow()))) {
        change.differences = matching;
    }
}

std::optional<ConfigChange> ConfigChanges::behind(const Symptom &symptom) const
{
    const auto rank = [&](const ConfigChange &each) {
        return std::tuple(each.matchesError && isLatest(each), each.isNarrow(), each.matchesError,
                          each.isOwn);
    };
    std::optional<ConfigChange> best;
    for (ConfigChange change : all()) {
        const QString vertex = vertexId(change.node, change.component->id);
        const bool isNamedFile = change.differences.isEmpty() && symptom.error
            && symptom.error->line.record.message.contains(change.change->subject);
        change.isOwn = vertex == symptom.vertex();
        if ((!symptom.isClusterWide && !m_impact.of({vertex}).contains(symptom.vertex()))
            || (!isNamedFile && hasBaseline(facts(), change.node))) {
            continue;
        }
        if (symptom.error) {
            matchError(change, *symptom.error);
        }
        change.differences.removeIf(
            [&](const ErrorMatch &each) { return each.errorPattern->suspected && !change.matchesError; });
        // A new flag often comes with a volume for its file.
        const auto isFlag = [](const ErrorMatch &each) { return each.object().startsWith(u"--"); };
        if (!change.isNarrow() && std::ranges::any_of(change.differences, isFlag)) {
            change.differences.removeIf(std::not_fn(isFlag));
        }
        const bool hasOwnError = symptom.error && !symptom.error->isSymptom()
            && symptom.error->errorPattern->ends
            && !Instance(m_catalog, change.node, *change.component).shows(change.change->subject);
        // It is narrow, or the node's last change and in the file of the component that fails.
        const bool isSpecific = change.isNarrow()
            || (change.isOwn && isLatest(change)
                && (hasOwnError
                    || (symptom.isDown() && !change.differences.isEmpty()
                        && !m_impact.isSecondary(symptom))));
        // A workload has reasons of its own, unless its pattern names the configuration that is responsible.
        // And nearly everything on a node is below a network path.
        const bool isRelated = (symptom.finding.health == Health::Failed && (change.isOwn || !symptom.isPath))
            || (symptom.error && change.isNarrow()
                && anyGlobMatches(symptom.error->errorPattern->proof.in,
                                  change.differences.first().line.source.probe));
        const bool isRecent = ageOf(*change.change) < kHourMs || (change.isOwn && change.isNarrow());
        // The age of a file alone supports nothing: it is as likely to be that of a fix.
        if ((change.matchesError || (isRelated && isRecent && isSpecific))
            && (!best || rank(change) > rank(*best))) {
            best = change;
        }
    }
    return best;
}

} // namespace gordian
