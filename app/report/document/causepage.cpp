// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "report/document/causepage.h"

#include "core/fixing/workaround.h"
#include "core/lists.h"
#include "core/text/placeholderregex.h"
#include "knowledge/expressions.h"
#include "knowledge/objectfixes.h"
#include "knowledge/runbookindex.h"
#include "report/document/distributionpage.h"

#include <QRegularExpression>
#include <QSet>

#include <algorithm>

namespace gordian {

namespace {

QSet<QString> indicatorsOf(const CauseRule &cause)
{
    QSet<QString> signs;
    const auto add = [&signs](const Expression &leaf) {
        if (!leaf.id.isEmpty()) {
            signs.insert(leaf.id);
        }
    };
    forEachLeaf(cause.proof, add);
    for (const WeightedCondition &support : cause.supports) {
        forEachLeaf(support.condition, add);
    }
    return signs;
}

/// Causes that share evidence, most similar first. Evidence shared by more causes has less weight.
QVector<const CauseRule *> similarCauses(const CauseRule &cause, const KnowledgeBase &knowledge)
{
    const QSet<QString> own = indicatorsOf(cause);
    QMap<QString, QVector<const CauseRule *>> byIndicator;
    for (const CauseRule &other : knowledge.causes()) {
        const QSet<QString> shared = other.id == cause.id ? QSet<QString>() : indicatorsOf(other) & own;
        for (const QString &sign : shared) {
            byIndicator[sign].append(&other);
        }
    }
    QMap<const CauseRule *, double> likeness;
    for (const auto &others : std::as_const(byIndicator)) {
        for (const CauseRule *other : others) {
            likeness[other] += 1.0 / double(others.size());
        }
    }
    constexpr double kMinSimilarity = 0.2; // one item shared with 5 others
    constexpr int kMaxSimilar = 4;
    QVector<const CauseRule *> found = likeness.keys();
    found.removeIf([&](const CauseRule *other) { return likeness[other] < kMinSimilarity; });
    std::stable_sort(found.begin(), found.end(),
                     [&](auto *one, auto *other) { return likeness[one] > likeness[other]; });
    return found.mid(0, kMaxSimilar);
}

bool definesPathsIn(const QString &text, const Distribution &distribution, const KnowledgeBase &knowledge)
{
    for (const QRegularExpressionMatch &found : placeholderRegex().globalMatch(text)) {
        if (knowledge.isLocation(found.captured(1)) && !distribution.places.contains(found.captured(1))) {
            return false;
        }
    }
    return true;
}

/// Whose paths a text of the runbook shows. In order of preference: the distribution that the cause is named
/// after, the default, and any other. One text never mixes the paths of two.
const Distribution &distributionFor(const QString &text, const CauseRule &cause,
                                    const KnowledgeBase &knowledge)
{
    QVector<const Distribution *> candidates;
    for (const Distribution &each : knowledge.distributions()) {
        candidates.append(&each);
    }
    candidates.prepend(&knowledge.distribution());
    std::ranges::stable_partition(candidates,
                                  [&](const Distribution *each) { return isNamedAfter(*each, cause.id); });
    const auto found = std::ranges::find_if(
        candidates, [&](const Distribution *each) { return definesPathsIn(text, *each, knowledge); });
    return found == candidates.end() ? *candidates.first() : **found;
}

/// A runbook is about no particular node, so {cni.winner} becomes WINNER, like an unknown value in a
/// diagnosis, and {runtime.name} becomes RUNTIME. Braces of the shell, awk and kubectl stay.
QString withoutPlaceholders(const QString &text, const CauseRule &cause, const KnowledgeBase &knowledge)
{
    static const QRegularExpression value(QStringLiteral(
        R"((?<!\$)\{(?|(node|component|subject|file)|(?!your\.|seen\.|match\.)([a-z][\w-]*)\.name|(?:[a-z][\w-]*\.)+([\w-]+))\})"));
    QString shown = distributionFor(text, cause, knowledge).filled(text);
    for (auto found = value.match(shown); found.hasMatch(); found = value.match(shown)) {
        shown.replace(found.capturedStart(), found.capturedLength(), found.captured(1).toUpper());
    }
    return shown;
}

/// Its own, or else those for the objects that it can point to. A recovery is offered instead of the latter.
QVector<Fix> fixesOf(const CauseRule &cause, const KnowledgeBase &knowledge)
{
    QVector<Fix> found;
    for (const FixRule &rule : knowledge.fixes()) {
        if (rule.causes.contains(cause.id)) {
            found.append(labeled(rule.fix));
        }
    }
    if (!found.isEmpty() || !cause.recoveries.isEmpty()) {
        return found;
    }
    for (const ObjectRule &object : cause.objects) {
        const QString paths = object.fault.object.name + object.fault.object.in;
        const Distribution &there = distributionFor(paths, cause, knowledge);
        const Fault fault =
            filledFault(object.fault, [&](const QString &text) { return there.filled(text); });
        Fault example = fault;
        if (fault.object.kind == ObjectKind::Mount) {
            example.object.name.prepend(u'/'); // its placeholder stands for a path
        }
        for (const FixRule *rule : fixesForObject(knowledge, example, there)) {
            if (!findBy(found, rule->fix.id, &Fix::id)) {
                found.emplace_back(rule->fix).title =
                    rule->fix.title.with(QStringLiteral("object.name"), fault.object.name)
                        .with(QStringLiteral("object.in"), fault.object.in)
                        .with(QStringLiteral("object.expected"), fault.expected);
            }
        }
    }
    return found;
}

/// Those of its repairs, or else those whose right state it names.
QStringList repairedObjectsOf(const CauseRule &cause)
{
    QStringList names;
    for (const RepairRule &repair : cause.repairs) {
        names += mapped(repair.changes, [](const ChangeRule &each) { return each.change.object.name; });
    }
    for (const ObjectRule &each : cause.repairs.isEmpty() ? cause.objects : QVector<ObjectRule>()) {
        const ObjectKind kind = each.fault.object.kind;
        if (!each.fault.expected.isEmpty()
            && (kind == ObjectKind::Unit || kind == ObjectKind::Sysctl || kind == ObjectKind::Module)) {
            names << each.fault.object.name;
        }
    }
    names.removeDuplicates();
    return names;
}

class Page {
public:
    Page(const KnowledgeBase &knowledge, const CauseRule &cause, const Phrases &phrases)
        : m_knowledge(knowledge),
          m_cause(cause),
          m_phrases(phrases)
    {
    }

    QString text() const
    {
        return QStringLiteral("# %1\n\n`%2`\n\n").arg(said(m_cause.title), m_cause.id)
            + section(QT_TRANSLATE_NOOP("report", "Error messages"), messages())
            + section(QT_TRANSLATE_NOOP("report", "Alerts"), alerts())
            + section(QT_TRANSLATE_NOOP("report", "Meaning"), said(m_cause.why))
            + section(QT_TRANSLATE_NOOP("report", "Impact"), said(m_cause.impact))
            + section(QT_TRANSLATE_NOOP("report", "Diagnosis"), said(m_cause.diagnosis) + commands())
            + steps() + fixes() + similarSection() + sources();
    }

private:
    QString filled(const QString &text) const { return withoutPlaceholders(text, m_cause, m_knowledge); }
    QString said(const LocalizedText &text) const { return filled(text.in(m_phrases.language())); }
    QString heading(const char *words) const { return QStringLiteral("## %1\n\n").arg(m_phrases.say(words)); }

    QString section(const char *title, const QString &body) const
    {
        return body.isEmpty() ? body : heading(title) + body + QLatin1String("\n\n");
    }

    QString messages() const
    {
        return m_cause.messages.isEmpty() ? QString()
                                          : QLatin1String("    ") + filled(m_cause.messages.join(u"\n    "));
    }

    QString alerts() const
    {
        QStringList names;
        for (const Alert &alert : m_knowledge.alerts()) {
            names += alert.causes.contains(m_cause.id) ? QStringList{u'`' + alert.id + u'`'} : QStringList();
        }
        return names.join(u", ");
    }

    QString commands() const
    {
        QStringList lines;
        for (const QString &id : m_cause.decidedBy) {
            if (const Probe *probe = m_knowledge.probe(id); probe && !probe->ask.isEmpty()) {
                lines.append(QLatin1String("\n    ") + filled(probe->ask));
            }
        }
        lines.removeDuplicates();
        return lines.isEmpty() ? QString() : u'\n' + lines.join(QString());
    }

    QString similarSection() const
    {
        QString lines;
        for (const CauseRule *other : similarCauses(m_cause, m_knowledge)) {
            lines += QStringLiteral("- [%1](%2.md)\n").arg(said(other->title), other->id);
        }
        return lines.isEmpty()
            ? lines
            : heading(QT_TRANSLATE_NOOP("report", "Similar causes")) + lines + QLatin1Char('\n');
    }

    QString steps() const
    {
        QString text = heading(QT_TRANSLATE_NOOP("report", "Manual fix"));
        int number = 0;
        for (const FixStep &step : m_cause.steps) {
            text += QStringLiteral("%1. %2").arg(++number).arg(said(step.text));
            text +=
                step.risk.isEmpty() ? QStringLiteral("\n") : QStringLiteral(" *%1*\n").arg(said(step.risk));
            if (!step.command.isEmpty()) {
                QString command = filled(step.command);
                text += QStringLiteral("\n       %1\n\n")
                            .arg(command.replace(QLatin1Char('\n'), QLatin1String("\n       ")));
            }
        }
        return text + QLatin1Char('\n');
    }

    QString fixes() const
    {
        QString lines;
        for (const Fix &fix : fixesOf(m_cause, m_knowledge)) {
            lines += QStringLiteral("- %2. %3 *%4*\n\n      gordianctl fix plan NODE --fix %1\n\n")
                         .arg(fix.id, said(fix.title), said(fix.effect), m_phrases.risk(fix.risk));
        }
        const QStringList objects = repairedObjectsOf(m_cause);
        if (!objects.isEmpty() && (lines.isEmpty() || !m_cause.repairs.isEmpty())) {
            const QString text = m_phrases.say(QT_TRANSLATE_NOOP(
                "report", "Gordian offers to repair or restart what the diagnosis shows to need it: %1."));
            lines += QStringLiteral("- %1\n\n      gordianctl fix plan NODE\n\n")
                         .arg(text.arg(u'`' + filled(objects.join(u"`, `")) + u'`'));
        }
        return lines.isEmpty()
            ? lines
            : heading(QT_TRANSLATE_NOOP("report", "Automated fix")) + lines + QLatin1Char('\n');
    }

    QString sources() const
    {
        QString lines;
        for (const QString &source : m_cause.sources) {
            lines += QStringLiteral("- <%1>\n").arg(source);
        }
        return heading(QT_TRANSLATE_NOOP("report", "References")) + lines;
    }

    const KnowledgeBase &m_knowledge;
    const CauseRule &m_cause;
    const Phrases &m_phrases;
};

} // namespace

QString runbookTitle(const KnowledgeBase &knowledge, const CauseRule &cause, const Phrases &phrases)
{
    return withoutPlaceholders(cause.title.in(phrases.language()), cause, knowledge);
}

QString causeIndex(const KnowledgeBase &knowledge, const Phrases &phrases)
{
    QString index =
        QStringLiteral("# %1\n").arg(phrases.say(QT_TRANSLATE_NOOP("report", "Runbooks by component")));
    QVector<Component> components = knowledge.components();
    std::ranges::stable_sort(components, {}, &Component::layer);
    for (const Component &component : std::as_const(components)) {
        QStringList links;
        for (const CauseRule &cause : knowledge.runbooks().all()) {
            if (cause.component == component.id) {
                links +=
                    QStringLiteral("- [%1](%2.md)").arg(runbookTitle(knowledge, cause, phrases), cause.id);
            }
        }
        links.sort(Qt::CaseInsensitive);
        index += links.isEmpty()
            ? QString()
            : QStringLiteral("\n## %1\n\n%2\n").arg(component.name.in(phrases.language()), links.join(u'\n'));
    }
    return index;
}

QString causePage(const KnowledgeBase &knowledge, const CauseRule &cause, const Phrases &phrases)
{
    return Page(knowledge, cause, phrases).text();
}

} // namespace gordian
