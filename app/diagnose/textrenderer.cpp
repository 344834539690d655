// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/textrenderer.h"

#include "core/completeness.h"
#include "core/computedoutput.h"
#include "core/lists.h"
#include "core/text/shellquote.h"
#include "core/utc.h"
#include "match/logrecord.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian {

namespace {

constexpr qsizetype kMaxValues = 5;
constexpr qsizetype kMaxShownValueLength = 300;
const auto kObjectWords = QStringLiteral("object.words");
const auto kOther = QStringLiteral("other.");

/// {list.KEY} and {all.KEY} stand for every value of a fact, on one node or on all.
bool isList(const QString &placeholder)
{
    return placeholder.startsWith(u"list.") || placeholder.startsWith(u"all.");
}

bool isSupplied(const QString &placeholder)
{
    return placeholder.startsWith(u"difference.") || placeholder.section(u'.', 0, 0) == u"object"
        || placeholder.startsWith(u"match.") || placeholder.startsWith(u"your.");
}

bool isPlainWord(const QString &value)
{
    static const QRegularExpression plain(QStringLiteral("^[A-Za-z0-9_@%+=:./-]+\\z"));
    return plain.match(value).hasMatch();
}

/// The words of a firewall rule also negate, and list ports.
bool isObjectWord(const QString &word)
{
    return word == u"!" || word == u"!=" || isPlainWord(QString(word).remove(u','));
}

/// A fact without a subject of its own has the name of its section.
QStringList subjectsOf(const EvidenceSet &evidenceSet)
{
    QStringList subjects;
    QString key; // subjects of other facts are other kinds of objects
    for (const Fact *fact : evidenceSet.facts) {
        if (!fact->subject.isEmpty() && (key.isEmpty() || fact->key == key)) {
            key = fact->key;
            subjects.append(fact->subject);
        }
    }
    return subjects;
}

const QRegularExpression &placeholders()
{
    static const QRegularExpression form(QStringLiteral("\\{([A-Za-z0-9._-]+)\\}"));
    return form;
}

QString shortened(QString text)
{
    // Text captured inside a quoted message is still escaped.
    text.replace(QLatin1String("\\\""), QLatin1String("\""))
        .replace(QLatin1String("\\n  "), QLatin1String(" "));
    text.replace(QLatin1Char('\n'), QLatin1Char(' '));
    return text.size() > kMaxShownValueLength ? text.left(kMaxShownValueLength) + QStringLiteral("…") : text;
}

QString listed(QStringList values)
{
    values.removeDuplicates();
    const bool more = values.size() > kMaxValues;
    values = values.mid(0, kMaxValues);
    return values.join(QStringLiteral(", ")) + (more ? QStringLiteral(", …") : QString());
}

const QRegularExpression &manifest()
{
    static const QRegularExpression form(QStringLiteral("\\{path\\.manifests\\}/([a-z-]+)\\.yaml"));
    return form;
}

/// The service replacing the static pod whose manifest the command names; empty if none.
QString serviceForCommand(const QString &command, const Distribution &there)
{
    const auto named = manifest().match(command);
    const QString runs = there.places.value(QLatin1String("runs.") + named.captured(1));
    return runs == QLatin1String("static-pod") ? QString() : runs;
}

/// A wildcard in a path becomes the node name, if that is valid in a file name.
QString withName(QString place, const QString &name)
{
    static const QRegularExpression hostName(QStringLiteral("^[A-Za-z][A-Za-z0-9.-]*\\z"));
    return place.contains(u'*') && hostName.match(name).hasMatch() ? place.replace(u'*', name) : place;
}

/// Says why the step has no `command` in this distribution.
FixStep withoutPrerequisite(FixStep result, const QString &command, const QString &missing,
                            const Distribution &there)
{
    const QString service = serviceForCommand(command, there);
    static const QMap<QString, QString> reasons{
        {QStringLiteral("en"), QStringLiteral(" (%1 has no %2: the procedure is different.)")},
        {QStringLiteral("ru"), QStringLiteral(" (В %1 нет %2: там это делается иначе.)")}};
    static const QMap<QString, QString> services{
        {QStringLiteral("en"), QStringLiteral(" (On %1 this is the %2 service, not a static pod.)")},
        {QStringLiteral("ru"), QStringLiteral(" (В %1 это не статический под, а служба %2.)")}};
    for (auto text = result.text.byLanguage.begin(); text != result.text.byLanguage.end(); ++text) {
        *text += service.isEmpty() ? reasons.value(text.key()).arg(there.name, missing)
                                   : services.value(text.key()).arg(there.name, service);
    }
    const bool isMoveAndRestore = command.startsWith(QLatin1String("mv {path.manifests}/"))
        && command.endsWith(QLatin1String("{path.manifests}/"));
    if (!service.isEmpty() && isMoveAndRestore) {
        result.command = QStringLiteral("systemctl restart ") + service; // this restarts it
    } else {
        result.risk = {}; // the command's risk would make this the next step
    }
    return result;
}

/// An empty node is the cluster.
bool isLive(const FactStore &facts, const QString &node)
{
    return std::ranges::any_of(node.isEmpty() ? facts.nodes() : QStringList{node},
                               [&](const QString &each) { return facts.isQueried(each); });
}

constexpr int kMaxLines = 12;
constexpr qsizetype kMaxLineLength = 2'000;
constexpr qsizetype kMaxEvidence = 12;

/// A value from a node as one word of a command that the user pastes into a shell.
QString shellWord(const QString &text)
{
    QString value = shortened(text);
    static const QRegularExpression plain(QStringLiteral("^[A-Za-z0-9_@%+=:,./-]+$"));
    if (plain.match(value).hasMatch() && !value.startsWith(QLatin1Char('-'))) {
        return value;
    }
    value.removeIf([](QChar c) { return c < u' ' || c == u'\x7f'; });
    return shellQuoted(value);
}

} // namespace

/// "{other.node}", "{other.KEY}": the other side of a comparison.
QString TextRenderer::otherValue(const QString &name, const EvidenceSet &evidenceSet) const
{
    QStringList values;
    for (const Fact *fact : evidenceSet.others) {
        if (name == QLatin1String("node")) {
            values.append(nodeName(fact->source.node));
        } else if (name == u"subject") {
            values.append(fact->subject);
        } else if (fact->key == name) {
            values.append(displayValue(fact->value));
        }
    }
    return listed(values);
}

LocalizedText TextRenderer::withMessage(LocalizedText title, const QString &message)
{
    for (QString &sentence : title.byLanguage) {
        sentence += QLatin1String(": {words}");
    }
    return title.with(QStringLiteral("words"), shortenMessage(message));
}

QString TextRenderer::nodeName(const QString &node) const
{
    const NodeRecord *record = m_facts.record(node);
    return record && !record->node.name.isEmpty() ? record->node.name : node;
}

QStringList TextRenderer::factValues(const QString &key, const QString &node,
                                     const EvidenceSet &evidenceSet) const
{
    QStringList values;
    QStringList subjects;
    for (const Fact *fact : evidenceSet.facts) {
        if (fact->key == key) {
            values.append(displayValue(fact->value));
        } else if (!fact->subject.isEmpty()) {
            subjects.append(fact->subject);
        }
    }
    if (!values.isEmpty()) {
        return values;
    }
    const QStringList nodes = node.isEmpty() ? m_facts.nodes() : QStringList{node};
    QStringList ofSubject;
    for (const QString &each : nodes) {
        for (const Fact *fact : m_facts.facts(each, key)) {
            values.append(displayValue(fact->value));
            if (subjects.contains(fact->subject)) {
                ofSubject.append(values.last());
            }
        }
    }
    return ofSubject.isEmpty() ? values : ofSubject;
}

QStringList TextRenderer::listValues(const QString &placeholder, const QString &node,
                                     const EvidenceSet &evidenceSet) const
{
    const QString key = placeholder.section(u'.', 1);
    QStringList values = key == u"subject" ? subjectsOf(evidenceSet)
        : placeholder.startsWith(u"all.")  ? factValues(key, {}, {})
                                           : factValues(key, node, evidenceSet);
    values.removeDuplicates();
    return values;
}

QString TextRenderer::value(const QString &placeholder, const QString &node, const QString &component,
                            const EvidenceSet &evidenceSet) const
{
    if (placeholder == QLatin1String("node")) {
        return nodeName(node);
    }
    if (m_facts.knowledge().isLocation(placeholder)) {
        // A missing path uses the default; see missingPrerequisite().
        const QString usual = m_facts.knowledge().distribution().places.value(placeholder);
        return withName(m_facts.distribution(node).places.value(placeholder, usual), nodeName(node));
    }
    if (placeholder.startsWith(kOther)) {
        return otherValue(placeholder.mid(kOther.size()), evidenceSet);
    }
    if (isSupplied(placeholder)) {
        return evidenceSet.supplied.value(placeholder);
    }
    if (isList(placeholder)) {
        return listed(listValues(placeholder, node, evidenceSet));
    }
    if (placeholder == QLatin1String("component")) {
        const Component *declared = m_facts.knowledge().component(component);
        return declared ? declared->name.in(QStringLiteral("en")) : component;
    }
    if (placeholder == QLatin1String("file")) {
        return evidenceSet.facts.isEmpty() ? QString() : evidenceSet.facts.first()->source.section;
    }
    if (placeholder == QLatin1String("subject")) {
        return listed(subjectsOf(evidenceSet));
    }
    if (placeholder.startsWith(QLatin1String("seen."))) {
        for (const LogEvidence &seen : evidenceSet.seen) {
            QString captured =
                m_log.captures(seen.signature->id, seen.lines.last()).value(placeholder.mid(5));
            if (!captured.isEmpty()) {
                return captured;
            }
        }
        return {};
    }
    return listed(factValues(placeholder, node, evidenceSet));
}

QStringList TextRenderer::wordsOf(const QString &placeholder, const QString &node, const QString &component,
                                  const EvidenceSet &evidenceSet) const
{
    if (placeholder == kObjectWords) {
        return value(placeholder, node, component, evidenceSet).split(u' ');
    }
    if (placeholder == u"node" && m_facts.isPasted(node) && nodeName(node) == PastedNote) {
        return {};
    }
    if (!isList(placeholder)) {
        return {value(placeholder, node, component, evidenceSet)};
    }
    // Probes that run in parallel print in any order, which must not change the hash of a plan.
    QStringList words = listValues(placeholder, node, evidenceSet);
    words.sort();
    return words;
}

LocalizedText TextRenderer::fill(const LocalizedText &text, const QString &node, const QString &component,
                                 const EvidenceSet &evidenceSet) const
{
    LocalizedText filled = text;
    for (const QString &sentence : text.byLanguage) {
        if (!sentence.contains(QLatin1Char('{'))) {
            continue; // most titles: there are many, and regexes are slow
        }
        for (auto match = placeholders().globalMatch(sentence); match.hasNext();) {
            const QString name = match.next().captured(1);
            if (!filled.values.contains(name) && !name.startsWith(u"option.")) {
                const QString found = shortened(value(name, node, component, evidenceSet));
                filled.values.insert(name, found.isEmpty() ? nothing() : found);
            }
        }
    }
    return filled;
}

bool TextRenderer::hasGaps(const LocalizedText &filled)
{
    return std::ranges::find(filled.values, nothing()) != filled.values.cend();
}

bool TextRenderer::isPlaceholder(const QString &name) const
{
    return m_facts.knowledge().isLocation(name) || name == QLatin1String("node")
        || name == QLatin1String("component") || name == QLatin1String("subject")
        || name == QLatin1String("file") || name.startsWith(QLatin1String("seen.")) || name.startsWith(kOther)
        || isSupplied(name) || isList(name) || m_facts.knowledge().fact(name);
}

QString TextRenderer::substitute(const QString &text,
                                 const std::function<QString(const QString &)> &valueOf) const
{
    QString filled;
    qsizetype at = 0;
    for (const QRegularExpressionMatch &found : placeholders().globalMatch(text)) {
        // The shell has braces of its own: {a,b} and ${name} stay as they are.
        if (isPlaceholder(found.captured(1))) {
            filled += text.mid(at, found.capturedStart() - at) + valueOf(found.captured(1));
            at = found.capturedEnd();
        }
    }
    return filled + text.mid(at);
}

std::optional<QString> TextRenderer::fillPlain(const QString &text, const QString &node,
                                               const QString &component, const EvidenceSet &evidenceSet,
                                               Quoting quoting) const
{
    bool isPlain = true;
    const QString filled = substitute(text, [&](const QString &name) {
        const QStringList words = wordsOf(name, node, component, evidenceSet);
        const QString inside = words.join(u',');
        isPlain = isPlain && !inside.isEmpty()
            && std::ranges::all_of(words, name == kObjectWords ? isObjectWord : isPlainWord);
        return quoting == Quoting::Pattern ? QRegularExpression::escape(inside) : inside;
    });
    return isPlain ? std::optional(filled) : std::nullopt;
}

QString TextRenderer::fillValue(const QString &text, const QString &node, const QString &component,
                                const EvidenceSet &evidenceSet) const
{
    bool isWhole = true;
    const QString filled = substitute(text, [&](const QString &name) {
        QString inside = shortened(value(name, node, component, evidenceSet));
        isWhole = isWhole && !inside.isEmpty();
        return inside;
    });
    return isWhole ? filled : QString();
}

std::optional<FixOption> TextRenderer::fillOption(FixOption option, const QString &node,
                                                  const QString &component,
                                                  const EvidenceSet &evidenceSet) const
{
    constexpr qsizetype kMaxCandidates = 8;
    option.title = fill(option.title, node, component, evidenceSet);
    option.value = fillPlain(option.value, node, component, evidenceSet).value_or(QString());
    for (const QString &each : std::exchange(option.candidates, {})) {
        const QString name = each.mid(1, each.size() - 2);
        option.candidates += isList(name) && !name.contains(u'}')
            ? listValues(name, node, evidenceSet)
            : QStringList{fillPlain(each, node, component, evidenceSet).value_or(QString())};
    }
    option.candidates.removeIf([](const QString &each) { return !isPlainWord(QString(each).remove(u',')); });
    option.candidates.removeDuplicates();
    option.candidates = option.candidates.mid(0, kMaxCandidates);
    for (const Fact *note : m_facts.facts(node, option.notes.take(QString()))) {
        if (option.candidates.contains(note->subject)) {
            option.notes.insert(note->subject, shortened(displayValue(note->value)));
        }
    }
    const bool canBeAsked = !option.title.isEmpty() && !hasGaps(option.title)
        && (!option.candidates.isEmpty() || !option.pattern.isEmpty());
    return !option.value.isEmpty() || canBeAsked ? std::optional(option) : std::nullopt;
}

QString TextRenderer::fillCommand(const QString &command, const QString &node, const QString &component,
                                  const EvidenceSet &evidenceSet) const
{
    return substitute(command, [&](const QString &name) {
        // Unknown values appear in uppercase for the user to fill in.
        const QStringList words = wordsOf(name, node, component, evidenceSet);
        if (name == kObjectWords && std::ranges::all_of(words, isObjectWord)) {
            return words.join(u' ');
        }
        return words.value(0).isEmpty() ? name.section(u'.', -1).toUpper()
                                        : mapped(words, shellWord).join(u' ');
    });
}

QString TextRenderer::missingPrerequisite(const QString &command, const QString &node) const
{
    const KnowledgeBase &knowledge = m_facts.knowledge();
    const Distribution &there = m_facts.distribution(node);
    if (!serviceForCommand(command, there).isEmpty()) {
        return there.filled(manifest().match(command).captured());
    }
    for (const QString &program : there.without) {
        // No binary means no ConfigMap either.
        const QRegularExpression called(
            QStringLiteral("(?<![\\w./-])%1(?:-config)?(?![\\w./-])").arg(program));
        if (called.match(command).hasMatch()) {
            return program;
        }
    }
    for (auto match = placeholders().globalMatch(command); match.hasNext();) {
        const QString name = match.next().captured(1);
        if (knowledge.isLocation(name) && !there.places.contains(name)) {
            return knowledge.distribution().places.value(name, name);
        }
    }
    return {};
}

QString TextRenderer::adaptedCommand(const QString &command, const QString &node) const
{
    const QVector<Probe> &probes = m_facts.knowledge().probes();
    const auto ended = [&](const Probe &probe, ArtifactState state) {
        const ParsedArtifact *reading = m_facts.reading(node, probe.id);
        return reading && reading->artifact.state == state;
    };
    QString adapted = m_facts.distribution(node).adaptedCommand(command);
    for (const Probe &probe : probes) {
        const auto showsItIsMissing = [&](const Probe &other) {
            return other.anyOf.contains(probe.replaces) && ended(other, ArtifactState::CommandMissing);
        };
        if (!probe.replaces.isEmpty() && adapted.contains(probe.replaces)
            && ended(probe, ArtifactState::Collected) && std::ranges::any_of(probes, showsItIsMissing)) {
            // Half of a command for each program would run with neither.
            const QString rewritten = overridden(adapted, probe.commands);
            adapted = rewritten.contains(probe.replaces) ? adapted : rewritten;
        }
    }
    return adapted;
}

QString TextRenderer::commandForNode(const QString &command, const QString &node) const
{
    const Distribution &there = m_facts.distribution(node);
    const QString adapted = adaptedCommand(command, node);
    return missingPrerequisite(adapted, node).isEmpty() ? there.filled(adapted) : QString();
}

QVector<TextRenderer::FilledCommand> TextRenderer::fillCommands(const QVector<FixStep> &steps,
                                                                const QString &node, const QString &component,
                                                                const EvidenceSet &evidenceSet) const
{
    // Whoever pasted a text can fill in what it lacks. For a node, a gap means that the step does not fit.
    const auto hasGap = [&](QString command) {
        // Only its owner knows the image or the password that an application needs.
        static const QRegularExpression own(QStringLiteral(R"(\{your\.\w+\})"));
        const bool isAboutWorkload = m_facts.tenantTextFor(component) == TenantText::Included
            && command.contains(u"{match.namespace}");
        command = isAboutWorkload ? command.remove(own) : command;
        return !command.isEmpty() && isLive(m_facts, node)
            && fillValue(command, node, component, evidenceSet).isEmpty();
    };
    QVector<FilledCommand> commands;
    bool isIncomplete = false;
    for (const FixStep &step : steps) {
        const QString command = adaptedCommand(step.command, node);
        FilledCommand &filled = commands.emplace_back(FilledCommand{{}, missingPrerequisite(command, node)});
        if (hasGap(command)) {
            isIncomplete = isIncomplete || !step.risk.isEmpty();
        } else if (filled.missingPrerequisite.isEmpty()) {
            filled.command = fillCommand(command, node, component, evidenceSet);
        }
    }
    // Half of a procedure is worse than none: it may stop what only the missing command starts again.
    for (qsizetype i = 0; isIncomplete && i < steps.size(); ++i) {
        if (!steps.at(i).risk.isEmpty()) {
            commands[i].command.clear();
        }
    }
    return commands;
}

QVector<FixStep> TextRenderer::fillSteps(const QVector<FixStep> &steps, const QString &rule,
                                         const QString &node, const QString &component,
                                         const EvidenceSet &evidenceSet) const
{
    const Distribution &there = m_facts.distribution(node);
    const bool hasOwnProcedure = there.exemptions.contains(QLatin1String("steps:") + rule);
    QVector<FilledCommand> commands = fillCommands(steps, node, component, evidenceSet);
    QVector<FixStep> result;
    for (const FixStep &step : steps) {
        const auto [command, missing] = commands.takeFirst();
        FixStep filled{fill(step.text, node, component, evidenceSet), command,
                       fill(step.risk, node, component, evidenceSet)};
        if (!missing.isEmpty()) {
            filled = withoutPrerequisite(filled, step.command, missing, there);
        }
        if (missing.isEmpty() || !hasOwnProcedure || !filled.command.isEmpty()) {
            result.append(filled);
        }
    }
    return result;
}

Evidence TextRenderer::evidence(const SourceRef &source) const
{
    Evidence result;
    result.source = source;
    if (const ParsedArtifact *reading = m_facts.reading(source.node, source.probe)) {
        result.command = reading->artifact.command;
        result.basis = m_facts.isLog(source.probe)
            ? Basis::Logged
            : reading->artifact.derivations.value(source.firstLine).basis;
        if (!source.excerpt.isEmpty()) {
            result.lines = {source.excerpt.left(kMaxLineLength)};
            return result;
        }
        const int first = source.firstLine;
        const int last = std::clamp(source.lastLine, first, first + kMaxLines - 1);
        for (const QByteArray &line : first > 0 ? reading->artifact.lines(first, last) : QByteArrayList()) {
            result.lines.append(QString::fromUtf8(line.left(4 * kMaxLineLength)).left(kMaxLineLength));
        }
    }
    return result;
}

QVector<Evidence> TextRenderer::withSources(const QVector<Evidence> &pieces) const
{
    QVector<Evidence> printed;
    QVector<Evidence> computed;
    for (const Evidence &piece : pieces) {
        (isComputed(piece.source.probe) ? computed : printed).append(piece);
        const ParsedArtifact *reading = m_facts.reading(piece.source.node, piece.source.probe);
        for (const SourceRef &source : reading
                 ? reading->artifact.derivations.value(piece.source.firstLine).sources
                 : QVector<SourceRef>()) {
            if (!findBy(pieces, source, &Evidence::source)) {
                printed.append(evidence(source));
            }
        }
    }
    return printed + computed;
}

Evidence TextRenderer::evidence(const Fact &fact) const
{
    Evidence result = evidence(fact.source);
    result.time = fact.time;
    return result;
}

Evidence TextRenderer::evidence(const LogEvidence &seen) const
{
    const LogLine &latest = seen.lines.last();
    const Artifact &artifact = latest.reading->artifact;
    Evidence result;
    result.source = m_log.source(latest);
    result.command = artifact.command;
    result.lines = {QString::fromUtf8(artifact.output.constData() + latest.hit.offset,
                                      std::min(latest.hit.length, 4 * kMaxLineLength))
                        .left(kMaxLineLength)};
    result.occurrences = int(seen.lines.size());
    result.basis = m_facts.isLog(artifact.probe) ? Basis::Logged : Basis::Observed;
    if (latest.time) {
        result.time = QDateTime::fromMSecsSinceEpoch(*latest.time, kUtc);
    }
    return result;
}

QVector<Evidence> TextRenderer::evidence(const EvidenceSet &evidenceSet) const
{
    QVector<Evidence> found;
    // One piece of tenant text always stays: reliesOnTenantText() decides by this list.
    const auto isFromTenant = [this](const Evidence &piece) { return m_facts.isTenantText(piece.source); };
    // Checked first: a line lookup scans the whole output, and a node may yield thousands of facts.
    const auto isWanted = [&](const SourceRef &source) {
        return !source.isNull()
            && (found.size() < kMaxEvidence
                || (m_facts.isTenantText(source) && std::ranges::none_of(found, isFromTenant)))
            && std::none_of(found.cbegin(), found.cend(),
                            [&](const Evidence &other) { return other.source == source; });
    };
    for (const auto &facts : {evidenceSet.facts, evidenceSet.others}) {
        for (const Fact *fact : facts) {
            if (isWanted(fact->source)) {
                found.append(evidence(*fact));
            }
        }
    }
    for (const LogEvidence &seen : evidenceSet.seen) {
        if (isWanted(m_log.source(seen.lines.last()))) {
            found.append(evidence(seen));
        }
    }
    for (const Finding *finding : evidenceSet.findings) {
        for (const Evidence &piece : finding->evidence) {
            if (isWanted(piece.source)) {
                found.append(piece);
            }
        }
    }
    // Evidence without lines is only clutter when other evidence has lines.
    const auto hasLines = [](const Evidence &piece) { return !piece.lines.isEmpty(); };
    if (std::any_of(found.cbegin(), found.cend(), hasLines)) {
        found.removeIf([&](const Evidence &piece) { return !hasLines(piece) && !isFromTenant(piece); });
    }
    return found;
}

} // namespace gordian
