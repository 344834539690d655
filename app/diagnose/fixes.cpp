// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/fixes.h"

#include "core/fixing/confinement.h"
#include "core/text/glob.h"
#include "diagnose/rejectedsetting.h"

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
        result.command = command(from.command);
        result.undo = command(from.undo);
        result.was = command(from.was);
        for (QString &touched : result.touches) {
            touched = plain(touched);
        }
        for (TextChange &change : result.changes) {
            for (QString &key : change.path) {
                key = plain(key);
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
            QStringLiteral(R"(\{(?!path\.|difference\.usual)[\w.-]+\})"));
        QStringList values;
        for (auto match = placeholder.globalMatch(pattern); match.hasNext();) {
            values.append(plain(match.next().captured()));
            if (couldBePath(values.last())) {
                m_pathValues.append(values.last());
            }
        }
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

QString nodeOf(const QString &node, const EvidenceSet &evidenceSet)
{
    return node.isEmpty() && !evidenceSet.facts.isEmpty() ? evidenceSet.facts.first()->source.node : node;
}

/// A null condition is true; no evidence.
EvalResult answerTo(RuleEvaluator &eval, const ExpressionPtr &condition, const QString &node)
{
    return condition ? eval.evaluator().evaluate(condition, node) : EvalResult{Truth::True, {}};
}

/// Evidence from the fix's own condition overrides its cause's.
EvidenceSet before(EvidenceSet own, const EvidenceSet &others)
{
    const QVector<const Fact *> facts = own.facts;
    for (const Fact *fact : others.facts) {
        if (std::ranges::count(facts, fact->key, &Fact::key) == 0) {
            own.facts.append(fact);
        }
    }
    own.others += others.others;
    own.seen += others.seen;
    own.difference = others.difference;
    own.findings += others.findings;
    return own;
}

/// A static pod may be a separate service in this distribution.
QString effectiveUnit(const QString &unit, const Distribution &there)
{
    const QString part = unit.section(QLatin1String("static-pod:"), 1);
    return there.places.value(QLatin1String("runs.") + part) == part + QLatin1String(".service") ? part
                                                                                                 : unit;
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

TemplateFiller fillerFor(RuleEvaluator &eval, const FixRule &rule, const QString &node,
                         const QString &component, EvidenceSet evidenceSet)
{
    if (!rule.rejected.isEmpty() && !evidenceSet.seen.isEmpty()) {
        const auto name = eval.textRenderer().fillPlain(rule.rejected, node, component, evidenceSet);
        const QString probe = evidenceSet.seen.first().lines.last().reading->artifact.probe;
        evidenceSet.difference.insert(
            classifyRejected(eval.facts().knowledge().settings(), probe, name.value_or(QString())));
    }
    return {eval.textRenderer(), node, component, evidenceSet};
}

std::optional<Fix> filled(RuleEvaluator &eval, const FixRule &rule, const QString &node,
                          const QString &component, const EvidenceSet &evidenceSet)
{
    TemplateFiller filling = fillerFor(eval, rule, node, component, evidenceSet);
    Fix result = rule.fix;
    result.node = node;
    result.distribution = eval.facts().distribution(node);
    result.title = filling.text(result.title);
    result.effect = filling.text(result.effect);
    result.verification.command = filling.command(result.verification.command);
    result.verification.says = filling.text(result.verification.says);
    result.settings = eval.facts().knowledge().settings();
    result.paths = declaredPaths(result, result.distribution);
    result.pathValues = filling.pathValues();
    for (QString &setting : result.affects) {
        setting = filling.plain(setting);
    }
    bool isWhole = filling.isWhole();
    result.actions.clear();
    for (qsizetype i = 0; i < rule.fix.actions.size(); ++i) {
        const EvalResult answered = answerTo(eval, rule.actionConditions.at(i), node);
        if (answered.truth == Truth::Unknown) {
            return std::nullopt;
        }
        if (answered.truth == Truth::True) {
            TemplateFiller own =
                fillerFor(eval, rule, node, component, before(answered.evidenceSet, evidenceSet));
            result.actions.append(own.action(rule.fix.actions.at(i)));
            result.actions.last().unit = effectiveUnit(result.actions.last().unit, result.distribution);
            result.pathValues += own.pathValues();
            isWhole = isWhole && own.isWhole();
        }
    }
    return isWhole && !result.actions.isEmpty() && !undeclaredPath(result) ? std::optional<Fix>(result)
                                                                           : std::nullopt;
}

} // namespace

QVector<Fix> fixesFor(RuleEvaluator &eval, const CauseVerdict &cause, const EvidenceSet &evidenceSet)
{
    QVector<Fix> found;
    const QString where = nodeOf(cause.node, evidenceSet);
    if (where.isEmpty() || reliesOnTenantText(eval.facts(), cause)) {
        return found;
    }
    for (const FixRule &fix : eval.facts().knowledge().fixes()) {
        if (!fix.causes.contains(cause.id)
            || anyGlobMatches(eval.facts().distribution(where).exemptions,
                              QLatin1String("fix:") + fix.fix.id)) {
            continue;
        }
        const EvalResult answered = answerTo(eval, fix.condition, where);
        if (answered.truth == Truth::True) {
            if (const auto result =
                    filled(eval, fix, where, cause.component, before(answered.evidenceSet, evidenceSet))) {
                found.append(*result);
            }
        }
    }
    return found;
}

} // namespace gordian
