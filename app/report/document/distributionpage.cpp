// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "report/document/distributionpage.h"

#include "core/text/glob.h"
#include "core/text/placeholderregex.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian {

namespace {

QString limitsOf(const QString &id, const KnowledgeBase &knowledge, const Phrases &phrases)
{
    const Signature *said = knowledge.signature(QLatin1String("host.limits.") + id);
    return said ? said->title.in(phrases.language()) : QString();
}

/// Pack coverage on one distribution.
class Reach {
public:
    Reach(const KnowledgeBase &knowledge, const Distribution &there)
        : m_knowledge(knowledge),
          m_targetDistro(there)
    {
    }

    bool applies(const Check &check) const
    {
        return !anyGlobMatches(m_targetDistro.exemptions, check.id)
            && std::ranges::any_of(check.outcomes,
                                   [this](const Outcome &each) { return mayHold(each.condition); });
    }

    bool applies(const CauseRule &cause) const
    {
        const bool isForOtherDistro = !isOwn(cause.id)
            && std::ranges::any_of(m_knowledge.distributions(), [&cause](const Distribution &each) {
                   return !each.marks.isEmpty() && isNamedAfter(each, cause.id);
               });
        return !isForOtherDistro && !anyGlobMatches(m_targetDistro.exemptions, cause.id)
            && ((cause.proof && mayHold(cause.proof))
                || std::ranges::any_of(cause.supports, [this](const WeightedCondition &each) {
                       return mayHold(each.condition);
                   }));
    }

    bool applies(const FixRule &rule) const
    {
        const auto isNamed = [this](const QString &id) {
            const CauseRule *cause = m_knowledge.cause(id);
            return !cause || applies(*cause); // a derived one
        };
        if (anyGlobMatches(m_targetDistro.exemptions, QLatin1String("fix:") + rule.fix.id)
            || !mayHold(rule.condition) || std::ranges::none_of(rule.causes, isNamed)
            || !hasAllOf(rule.fix.verification.command)) {
            return false;
        }
        bool hasAnyAction = false;
        for (qsizetype i = 0; i < rule.fix.actions.size(); ++i) {
            const Action &action = rule.fix.actions.at(i);
            const QStringList texts{action.check, action.file, action.unit, action.command, action.undo};
            const bool isDoable = hasAllOf((texts + action.touches).join(u'\n'));
            if (!isDoable && !rule.actionConditions.at(i)) {
                return false;
            }
            hasAnyAction = hasAnyAction || isDoable;
        }
        return hasAnyAction;
    }

    bool isOwn(const QString &id) const { return isNamedAfter(m_targetDistro, id); }

    template <typename Rule> qsizetype count(const QVector<Rule> &rules) const
    {
        return std::ranges::count_if(rules, [this](const Rule &each) { return applies(each); });
    }

    /// The packs' own, and the causes that have a repair.
    QString countOfFixes() const
    {
        const auto isRepaired = [this](const CauseRule &cause) {
            return !cause.repairs.isEmpty() && applies(cause)
                && !anyGlobMatches(m_targetDistro.exemptions, QLatin1String("fix:") + cause.id);
        };
        return QString::number(count(m_knowledge.fixes())
                               + std::ranges::count_if(m_knowledge.causes(), isRepaired));
    }

private:
    bool hasPathsOf(const QString &text) const
    {
        for (auto each = placeholderRegex().globalMatch(text); each.hasNext();) {
            const QString name = each.next().captured(1);
            if (m_knowledge.isLocation(name) && !m_targetDistro.places.contains(name)) {
                return false;
            }
        }
        return true;
    }

    bool hasAllOf(const QString &command) const
    {
        return hasPathsOf(command)
            && std::ranges::none_of(m_targetDistro.without, [&command](const QString &program) {
                   return command.contains(
                       QRegularExpression(QStringLiteral("(?<![\\w./-])%1(?![\\w./-])").arg(program)));
               });
    }

    /// A condition on a nonexistent path is never true.
    bool mayHold(const ExpressionPtr &condition) const
    {
        const auto may = [this](const ExpressionPtr &part) { return mayHold(part); };
        switch (condition ? condition->kind : Expression::Kind::Always) {
        case Expression::Kind::Given:
        case Expression::Kind::All:
            return std::ranges::all_of(condition->children, may);
        case Expression::Kind::Any:
            return std::ranges::any_of(condition->children, may);
        case Expression::Kind::Fact:
            return hasPathsOf(condition->subject);
        case Expression::Kind::Finding:
            return !anyGlobMatches(m_targetDistro.exemptions, condition->id);
        default:
            return true;
        }
    }

    const KnowledgeBase &m_knowledge;
    const Distribution &m_targetDistro;
};

QString testStatusText(const Distribution &there, const Phrases &phrases)
{
    if (there.tried == Distribution::Tried::Live) {
        return phrases.say(QT_TRANSLATE_NOOP("report", "on live nodes"));
    }
    if (there.tried == Distribution::Tried::AsPastedText) {
        return phrases.say(
            QT_TRANSLATE_NOOP("report", "pasted text only: nodes cannot be diagnosed directly"));
    }
    return phrases.say(QT_TRANSLATE_NOOP(
        "report", "not tested on live nodes: support is based on source code and issue reports"));
}

QString sectionOf(const Distribution &there, const KnowledgeBase &knowledge, const Phrases &phrases)
{
    const Reach reach(knowledge, there);
    QString own;
    for (const CauseRule &cause : knowledge.causes()) {
        if (!reach.isOwn(cause.id)) {
            continue;
        }
        own += QStringLiteral("- [%1](%2.md)").arg(cause.title.in(phrases.language()), cause.id);
        for (const FixRule &rule : knowledge.fixes()) {
            if (rule.causes.contains(cause.id)) {
                own += QStringLiteral(" · `%1`").arg(rule.fix.id);
            }
        }
        own += u'\n';
    }
    QStringList parts{limitsOf(there.id, knowledge, phrases), own.trimmed()};
    QStringList spared = there.exemptions;
    spared.removeIf(
        [](const QString &each) { return each.startsWith(u"setting:") || each.startsWith(u"steps:"); });
    if (!spared.isEmpty()) {
        parts << phrases.say(QT_TRANSLATE_NOOP("report", "Excluded: %1"))
                     .arg(u'`' + spared.join(QLatin1String("`, `")) + u'`');
    }
    parts.removeAll(QString());
    return parts.isEmpty()
        ? QString()
        : QStringLiteral("\n## %1\n\n%2\n").arg(there.name, parts.join(QLatin1String("\n\n")));
}

} // namespace

bool isNamedAfter(const Distribution &distribution, const QString &id)
{
    return id.startsWith(distribution.name.toLower() + u'-');
}

QString distributionPage(const KnowledgeBase &knowledge, const Phrases &phrases)
{
    QString table =
        QStringLiteral("# %1\n\n%2\n\n%3\n|---|--:|--:|--:|---|\n")
            .arg(phrases.say(QT_TRANSLATE_NOOP("report", "Distribution support")),
                 phrases.say(
                     QT_TRANSLATE_NOOP("report",
                                       "The counts exclude items that need a path or binary the distribution "
                                       "lacks, and items whose name refers to another distribution. They "
                                       "show the most that can apply, not what has been tested.")),
                 phrases.say(
                     QT_TRANSLATE_NOOP("report", "| distribution | checks | causes | fixes | tested |")));
    QString sections;
    QStringList reportedInfo; // a server covers its agents
    for (const Distribution &there : knowledge.distributions()) {
        const Reach reach(knowledge, there);
        table += QStringLiteral("| %1 (`%2`) | %3 | %4 | %5 | %6 |\n")
                     .arg(there.name, there.id, QString::number(reach.count(knowledge.checks())),
                          QString::number(reach.count(knowledge.causes())), reach.countOfFixes(),
                          testStatusText(there, phrases));
        sections += reportedInfo.contains(there.name) ? QString() : sectionOf(there, knowledge, phrases);
        reportedInfo.append(there.name);
    }
    return table + sections;
}

QStringList limitsIn(const Case &investigated, const KnowledgeBase &knowledge, const Phrases &phrases)
{
    QStringList said;
    for (const NodeRecord &record : investigated.nodes) {
        said.append(limitsOf(record.distribution, knowledge, phrases));
    }
    said.removeAll(QString());
    said.removeDuplicates();
    return said;
}

} // namespace gordian
