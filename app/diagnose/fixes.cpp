// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/fixes.h"

#include "core/fixing/confinement.h"
#include "core/fixing/revision.h"
#include "core/fixing/workaround.h"
#include "core/lists.h"
#include "core/text/glob.h"
#include "diagnose/rejectedsetting.h"
#include "diagnose/repeatedlines.h"
#include "knowledge/objectfixes.h"
#include "remedy/objectnames.h"
#include "state/diff.h"

#include <QRegularExpression>

#include <algorithm>
#include <optional>

namespace gordian {

namespace {

/// Anything with a slash counts, except a CIDR or an image, which begin with an address or a registry.
bool couldBePath(const QString &value)
{
    static const QRegularExpression host(QStringLiteral(R"(^(?:\w[\w-]*[.:]|localhost/))"));
    return value.startsWith(u'.') || value.contains(u"..") || (value.contains(u'/') && !value.contains(host));
}

/// Fills in one fix; tracks whether any value was missing.
class TemplateFiller {
public:
    TemplateFiller(const TextRenderer &textRenderer, QString node, QString component,
                   const EvidenceSet &evidenceSet)
        : m_textRenderer(textRenderer),
          m_node(std::move(node)),
          m_component(std::move(component)),
          m_evidenceSet(evidenceSet)
    {
    }

    bool isWhole() const { return m_whole; }
    const QStringList &pathValues() const { return m_pathValues; }

    LocalizedText text(const LocalizedText &sentence)
    {
        LocalizedText filled = m_textRenderer.fill(sentence, m_node, m_component, m_evidenceSet);
        m_whole = m_whole && !TextRenderer::hasGaps(filled);
        // A list is named in full, and as the commands have it.
        for (auto [name, value] : filled.values.asKeyValueRange()) {
            const bool isList = name.startsWith(u"list.") || name.startsWith(u"all.");
            if (auto all = isList
                    ? m_textRenderer.fillPlain(u'{' + name + u'}', m_node, m_component, m_evidenceSet)
                    : std::nullopt) {
                value = all->split(u',').join(u", ");
            }
        }
        return filled;
    }

    QString command(const QString &pattern)
    {
        check(pattern);
        for (const QString &value : takeEvidence(pattern)) {
            // Quotes do not stop a binary from parsing it as an option.
            m_whole = m_whole && !value.startsWith(u'-');
        }
        return m_textRenderer.fillCommand(pattern, m_node, m_component, m_evidenceSet);
    }

    /// Verbatim, unquoted: for file names and values in files.
    QString plain(const QString &pattern, TextRenderer::Quoting quoting = TextRenderer::Quoting::None)
    {
        check(pattern);
        return m_textRenderer.fillPlain(pattern, m_node, m_component, m_evidenceSet, quoting)
            .value_or(QString());
    }

    FixOption option(const FixOption &from)
    {
        const auto result = m_textRenderer.fillOption(from, m_node, m_component, m_evidenceSet);
        m_whole = m_whole && result;
        return result.value_or(from);
    }

    Action action(const Action &from)
    {
        Action result = from;
        result.text = text(from.text);
        result.risk = text(from.risk);
        result.check = command(from.check);
        result.file = plain(from.file);
        result.replacedBy = plain(from.replacedBy);
        takeEvidence(from.unit);
        result.unit = plain(from.unit);
        takeEvidence(from.apiObject);
        result.apiObject = plain(from.apiObject);
        result.content = plain(QString::fromUtf8(from.content)).toUtf8();
        result.command = command(from.command);
        result.undo = command(from.undo);
        result.was = command(from.was);
        result.targets = command(from.targets);
        for (QString &touched : result.touches) {
            touched = plain(touched);
        }
        for (TextChange &change : result.changes) {
            for (const QString &key : std::exchange(change.path, {})) {
                change.path += key == u"{object.name}" || key == u"{match.path}" ? plain(key).split(u'.')
                                                                                 : QStringList{plain(key)};
            }
            takeEvidence(QString::fromUtf8(change.to));
            change.to = plain(QString::fromUtf8(change.to)).toUtf8();
            change.flag = plain(change.flag);
            change.pattern = plain(change.pattern, TextRenderer::Quoting::Pattern);
        }
        return result;
    }

private:
    /// The values in `pattern` that come from the node rather than from a pack. Records the paths among them.
    QStringList takeEvidence(const QString &pattern)
    {
        static const QRegularExpression placeholder(
            QStringLiteral(R"(\{(?!path\.|option\.|object\.words)[a-z][\w.-]*\})"));
        QStringList values;
        for (auto match = placeholder.globalMatch(pattern); match.hasNext();) {
            values += plain(match.next().captured()).split(u',');
        }
        std::ranges::copy_if(values, std::back_inserter(m_pathValues), couldBePath);
        return values;
    }

    void check(const QString &pattern)
    {
        m_whole = m_whole && m_textRenderer.missingPrerequisite(pattern, m_node).isEmpty()
            && m_textRenderer.fillPlain(pattern, m_node, m_component, m_evidenceSet).has_value();
    }

    const TextRenderer &m_textRenderer;
    QString m_node;
    QString m_component;
    EvidenceSet m_evidenceSet;
    QStringList m_pathValues;
    bool m_whole = true;
};

/// A null condition is true; no evidence.
EvalResult answerTo(RuleEvaluator &eval, const ExpressionPtr &condition, const QString &node)
{
    return condition ? eval.evaluator().evaluate(condition, node) : EvalResult{Truth::True, {}};
}

/// Evidence from the fix's own condition overrides its cause's.
EvidenceSet before(EvidenceSet own, const EvidenceSet &others)
{
    own.addOtherKeys(others);
    return own;
}

/// A path that an action spells out declares itself. Placeholders for evidence stay unfilled and match
/// nothing.
QStringList declaredPaths(const Fix &fix, const Distribution &there)
{
    QStringList paths = fix.paths;
    for (const Action &action : fix.actions) {
        paths += pathsNamedBy(action);
    }
    for (QString &path : paths) {
        path = there.filled(path);
    }
    return paths;
}

/// The name of an API object may be a list: node/{list.subject}
QVector<Action> forEachApiObject(const Action &action)
{
    const QString kind = action.apiObject.left(action.apiObject.lastIndexOf(u'/') + 1);
    QVector<Action> actions;
    for (const QString &name : action.apiObject.mid(kind.size()).split(u',')) {
        actions.emplace_back(action).apiObject = kind + name;
    }
    return actions;
}

/// One set for each fact `key` of the evidence, with what its line says about the same subject.
QVector<EvidenceSet> splitByFact(const QString &key, const EvidenceSet &whole, const FactStore &facts)
{
    if (key.isEmpty()) {
        return {whole};
    }
    QVector<EvidenceSet> sets;
    for (const Fact *fact : whole.facts) {
        const ParsedArtifact *reading = facts.reading(fact->source.node, fact->source.probe);
        if (fact->key != key || !reading) {
            continue;
        }
        EvidenceSet own;
        own.facts = {fact};
        for (const Fact &other : reading->facts) {
            if (other.key != key && other.source.firstLine == fact->source.firstLine
                && other.subject == fact->subject) {
                own.facts.append(&other);
            }
        }
        sets.append(before(own, whole));
    }
    return sets;
}

TemplateFiller fillerFor(RuleEvaluator &eval, const FixRule &rule, const QString &node,
                         const QString &component, EvidenceSet evidenceSet)
{
    if (!rule.rejected.isEmpty() && !evidenceSet.seen.isEmpty()) {
        const auto name = eval.textRenderer().fillPlain(rule.rejected, node, component, evidenceSet);
        const QString probe = evidenceSet.seen.first().lines.last().reading->artifact.probe;
        evidenceSet.supply(
            "difference",
            classifyRejected(eval.facts().knowledge().settings(), probe, name.value_or(QString())));
    }
    return {eval.textRenderer(), node, component, evidenceSet};
}

/// Fills in the fixes of one cause.
class FixFinder {
public:
    FixFinder(RuleEvaluator &eval, const CauseVerdict &cause, const EvidenceSet &evidenceSet)
        : m_eval(eval),
          m_cause(cause),
          m_node(nodeOfFix(cause, evidenceSet)),
          m_evidenceSet(withObjectOf(cause, evidenceSet))
    {
    }

    QVector<Fix> find() const;

private:
    const FactStore &facts() const { return m_eval.facts(); }
    std::optional<Fix> filled(const FixRule &rule, const QString &node, const EvidenceSet &evidenceSet) const;
    QString controlPlaneFor(const QString &node) const;
    QVector<Fix> split(const Fix &whole) const;
    QVector<Fix> partsOn(const QString &node, const FixRule &rule, const EvidenceSet &evidenceSet) const;
    QVector<Fix> partsOf(const FixRule &rule) const;

    RuleEvaluator &m_eval;
    const CauseVerdict &m_cause;
    QString m_node;
    EvidenceSet m_evidenceSet;
};

std::optional<Fix> FixFinder::filled(const FixRule &rule, const QString &node,
                                     const EvidenceSet &evidenceSet) const
{
    TemplateFiller filling = fillerFor(m_eval, rule, node, m_cause.component, evidenceSet);
    Fix result = rule.fix;
    result.node = node;
    result.revisions = {revisionOf(rule.fix)};
    result.distribution = facts().distribution(node);
    result.title = filling.text(result.title);
    result.effect = filling.text(result.effect);
    result.workaround = filling.text(result.workaround);
    result.verification.command = filling.command(result.verification.command);
    result.verification.says = filling.text(result.verification.says);
    result.settings = facts().knowledge().settings();
    result.paths = declaredPaths(result, result.distribution);
    result.pathValues = filling.pathValues();
    for (QString &setting : result.affects) {
        setting = filling.plain(setting);
    }
    for (FixOption &option : result.options) {
        option = filling.option(option);
    }
    bool isWhole = filling.isWhole();
    result.actions.clear();
    for (qsizetype i = 0; i < rule.fix.actions.size(); ++i) {
        const EvalResult answered = answerTo(m_eval, rule.actionConditions.at(i), node);
        if (answered.truth == Truth::Unknown) {
            return std::nullopt;
        }
        if (answered.truth == Truth::False) {
            continue;
        }
        const auto repeated = withRepeatedLines(rule.fix.actions.at(i), facts(), node);
        if (!repeated) {
            return std::nullopt;
        }
        const Action &pattern = *repeated;
        const qsizetype first = result.actions.size();
        for (const EvidenceSet &each :
             splitByFact(pattern.eachFact, before(answered.evidenceSet, evidenceSet), facts())) {
            TemplateFiller own = fillerFor(m_eval, rule, node, m_cause.component, each);
            Action action = own.action(pattern);
            action.unit = effectiveUnit(action.unit, result.distribution);
            if (!result.actions.mid(first).contains(action)) {
                result.actions += forEachApiObject(action);
            }
            result.pathValues += own.pathValues();
            isWhole = isWhole && own.isWhole();
        }
    }
    return isWhole && !result.actions.isEmpty() && !undeclaredPath(result) ? std::optional(labeled(result))
                                                                           : std::nullopt;
}

/// The same one for every node, so that what runs there runs once. Empty if none was diagnosed.
QString FixFinder::controlPlaneFor(const QString &node) const
{
    const QString *found = findIf(facts().nodes(), [&](const QString &each) {
        return facts().inspected(each) && facts().isPasted(each) == facts().isPasted(node)
            && servesApi(m_eval, each);
    });
    return found ? *found : QString();
}

/// A new part begins wherever the place changes. The last one has the verification.
QVector<Fix> FixFinder::split(const Fix &whole) const
{
    QVector<Fix> parts;
    for (const Action &action : whole.actions) {
        if (parts.isEmpty() || action.isOnControlPlane != parts.last().actions.last().isOnControlPlane) {
            Fix &part = parts.emplace_back(whole);
            part.stage = int(parts.size()) - 1;
            part.actions.clear();
            part.verification.command.clear();
            // One snapshot is enough: that of the node's own part, if the fix has one.
            part.snapshotsEtcd = whole.snapshotsEtcd
                && (!action.isOnControlPlane
                    || std::ranges::all_of(whole.actions, &Action::isOnControlPlane));
            if (action.isOnControlPlane) {
                part.node = controlPlaneFor(whole.node);
                part.distribution = facts().distribution(part.node);
                part.interrupts.clear();
            }
        }
        parts.last().actions.append(action);
    }
    parts.last().verification = whole.verification;
    return std::ranges::contains(parts, QString(), &Fix::node) ? QVector<Fix>() : parts;
}

QVector<Fix> FixFinder::partsOn(const QString &node, const FixRule &rule,
                                const EvidenceSet &evidenceSet) const
{
    if (anyGlobMatches(facts().distribution(node).exemptions, QLatin1String("fix:") + rule.fix.id)) {
        return {};
    }
    const EvalResult answered = answerTo(m_eval, rule.condition, node);
    const auto whole = answered.truth == Truth::True
        ? filled(rule, node, before(answered.evidenceSet, evidenceSet))
        : std::nullopt;
    return whole ? split(*whole) : QVector<Fix>();
}

QVector<Fix> FixFinder::partsOf(const FixRule &rule) const
{
    QVector<Fix> parts = partsOn(m_node, rule, m_evidenceSet);
    for (const QString &node : rule.alsoOn && !parts.isEmpty() ? facts().nodes() : QStringList()) {
        if (EvalResult answered = answerTo(m_eval, rule.alsoOn, node);
            node != m_node && answered.truth == Truth::True) {
            answered.evidenceSet.supplied = m_evidenceSet.supplied;
            parts += partsOn(node, rule, answered.evidenceSet);
        }
    }
    return parts;
}

QVector<Fix> FixFinder::find() const
{
    if (m_node.isEmpty()) {
        return {};
    }
    QVector<Fix> found;
    // With a condition, the pack has said when it is safe to fix this cause.
    bool isRestricted = false;
    for (const FixRule &rule : facts().knowledge().fixes()) {
        if (rule.causes.contains(m_cause.id)) {
            found += partsOf(rule);
            isRestricted = isRestricted || rule.condition;
        }
    }
    if (std::ranges::all_of(found, isWorkaround) && !isRestricted) {
        for (const FixRule *rule :
             fixesForObject(facts().knowledge(), m_cause.fault, facts().distribution(m_node))) {
            found += partsOf(*rule);
        }
    }
    return found;
}

} // namespace

QString nodeOfFix(const CauseVerdict &cause, const EvidenceSet &evidenceSet)
{
    return cause.node.isEmpty() && !evidenceSet.facts.isEmpty() ? evidenceSet.facts.first()->source.node
                                                                : cause.node;
}

EvidenceSet withObjectOf(const CauseVerdict &cause, EvidenceSet evidenceSet)
{
    const Fault &fault = cause.fault;
    const QString owner = fault.object.in.section(u' ', 1); // of "Deployment kube-system/coredns"
    evidenceSet.supply(
        "object",
        {{QStringLiteral("name"), fault.object.name},
         {QStringLiteral("in"), fault.object.in},
         {QStringLiteral("file"), fault.object.in.isEmpty() ? fault.object.name : fault.object.in},
         {QStringLiteral("actual"), fault.actual},
         {QStringLiteral("expected"), fault.expected},
         {QStringLiteral("kind"), fault.object.in.section(u' ', 0, 0).toLower()},
         {QStringLiteral("namespace"), owner.section(u'/', 0, 0)},
         {QStringLiteral("owner"), owner.section(u'/', 1)},
         {QStringLiteral("words"), fault.object.name}});
    return evidenceSet;
}

bool servesApi(RuleEvaluator &eval, const QString &node)
{
    const Component *server = findBy(eval.facts().knowledge().components(), u"kubectl", &Component::client);
    return server && eval.isPresent(node, *server) == Truth::True;
}

QVector<Fix> fixesFor(RuleEvaluator &eval, const CauseVerdict &cause, const EvidenceSet &evidenceSet)
{
    return reliesOnTenantText(eval.facts(), cause) ? QVector<Fix>()
                                                   : FixFinder(eval, cause, evidenceSet).find();
}

QVector<Fix> fixesForProblem(RuleEvaluator &eval, const CauseVerdict &cause,
                             const QMap<QString, QString> &operands)
{
    // Without its fault, whose values may come from a message.
    CauseVerdict named;
    named.id = cause.id;
    named.node = eval.facts().objectSource();
    named.component = cause.component;
    EvidenceSet values;
    values.supply("match", operands);
    return eval.facts().isQueried(named.node) ? FixFinder(eval, named, values).find() : QVector<Fix>();
}

QVector<Fix> fixesForChange(RuleEvaluator &eval, const AssessedChange &change)
{
    CauseVerdict cause;
    cause.id = directionOf(change) + u'.' + change.item;
    cause.node = change.node.isEmpty() ? eval.facts().objectSource() : change.node;
    cause.component =
        change.reader.isEmpty() ? eval.facts().knowledge().components().first().id : change.reader;
    cause.fault = {change.object,
                   change.after.isEmpty() ? QString(kMissing) : change.after,
                   change.before,
                   change.referenceName,
                   {},
                   {}};
    QVector<Fix> found = FixFinder(eval, cause, {}).find();
    found.removeIf([&](const Fix &each) {
        return !findBy(eval.facts().knowledge().fixes(), each.id, [](const FixRule &rule) {
                    return rule.fix.id;
                })->causes.contains(cause.id);
    });
    return found;
}

void recommendRecovery(RuleEvaluator &eval, const CauseRule &rule, const EvidenceSet &evidenceSet,
                       CauseVerdict &cause)
{
    for (const RecoveryChoice &choice : rule.recoveries) {
        const EvalResult answered = answerTo(eval, choice.condition, cause.node);
        if (answered.truth != Truth::True) {
            continue;
        }
        cause.recovery = choice.id;
        cause.isRecoveryNext = !anyGlobMatches(eval.facts().distribution(cause.node).exemptions,
                                               QLatin1String("recovery:") + choice.id);
        for (const FixOption &option : choice.options) {
            const auto filled = eval.textRenderer().fillOption(option, cause.node, cause.component,
                                                               before(answered.evidenceSet, evidenceSet));
            cause.recoveryOptions += filled ? QList{*filled} : QVector<FixOption>();
        }
        for (const FixOption &option :
             findBy(eval.facts().knowledge().recoveries(), choice.id, &RecoveryRule::id)->options) {
            if (option.isRequired && !findBy(cause.recoveryOptions, option.id, &FixOption::id)) {
                cause.recoveryOptions.append(option);
            }
        }
        return;
    }
}

} // namespace gordian
