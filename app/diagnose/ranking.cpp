// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/ranking.h"

#include "core/glob.h"
#include "diagnose/answer.h"
#include "diagnose/effects.h"
#include "diagnose/lasting.h"
#include "diagnose/remedies.h"
#include "diagnose/weighing.h"
#include "match/logrecord.h"

#include <algorithm>

namespace gordian {

namespace {

/// A cause that is named on a node, while it is being ranked.
struct Candidate {
    Considered grounds;
    CauseVerdict verdict;
    QSet<QString> effects; ///< "node/check" of what is wrong, and
                           ///< "node/signature" of what is logged
    bool coveredByProved = false;
    int layer = 0;
    qsizetype place = -1; ///< of its node in the case
};

bool speaksFor(const Considered &cause)
{
    return cause.supports.weight > 0 || cause.proof.truth == Truth::True;
}

/// They hold the particulars that a cause's title lacks: which file, which quota.
QStringList errorsAmong(const QVector<Evidence> &evidence)
{
    QStringList messages;
    for (const Evidence &each : evidence) {
        const LogRecord line = logRecord(each.lines.value(0).toUtf8());
        if (!line.message.isEmpty()
            && (line.severity != LogRecord::Severity::Bare || !line.program.isEmpty())) {
            messages.append(line.message);
        }
    }
    messages.removeDuplicates();
    return messages;
}

class Ranking {
public:
    Ranking(Judge &judge, const Diagnosis &diagnosis)
        : m_judge(judge),
          m_needs(diagnosis),
          m_effects(judge, m_needs)
    {
    }

    RankedCauses run();

private:
    void considerOnNodes(const CauseRule &rule);
    bool consider(const CauseRule &rule, const QString &node);
    void dismiss(const Considered &cause, Dismissal why, const QString &by = {});
    void word(Candidate &candidate);
    bool isComplainedOf(const CauseVerdict &verdict) const;
    bool isPast(const Candidate &candidate) const;
    QStringList tell(const CauseRule &rule, const QString &node, const MissingAnswers &missing) const;
    const Candidate *coverOf(const Candidate &lower,
                             const QHash<QString, QVector<const Candidate *>> &proved) const;
    void markCovered();
    void dropSettled();
    bool covers(const Candidate &upper, const Candidate &lower) const;
    static Precedence precedence(const Candidate &one, const Candidate &other);

    Judge &m_judge;
    Needs m_needs;
    Effects m_effects;
    QVector<Candidate> m_candidates;
    QVector<DismissedCause> m_dismissed;
    OpenAnswers m_undecided;
    QSet<QString> m_settled; ///< nodes of which nothing else is to be said
};

QStringList Ranking::tell(const CauseRule &rule, const QString &node, const MissingAnswers &missing) const
{
    QStringList wanted;
    for (const QString &glob : rule.tell) {
        for (const Probe &probe : m_judge.facts().knowledge().probes()) {
            if (globMatches(glob, probe.id)) {
                wanted.append(probe.id);
            }
        }
    }
    wanted += missing.probes();
    wanted.removeDuplicates();
    QStringList open;
    for (const QString &probe : std::as_const(wanted)) {
        if (m_judge.facts().isUnanswered(node, probe)) {
            open.append(probe);
        }
    }
    return open;
}

void Ranking::word(Candidate &candidate)
{
    const CauseRule &rule = *candidate.grounds.rule;
    const QString &node = candidate.grounds.node;
    CauseVerdict &verdict = candidate.verdict;
    const Wording &wording = m_judge.wording();
    const bool proved = verdict.confidence == Confidence::Proved;
    Grounds grounds = proved ? candidate.grounds.proof.grounds : Grounds();
    grounds.add(candidate.grounds.supports.grounds);
    verdict.title = wording.fill(rule.title, node, rule.component, grounds);
    // A sentence states a fact; what is only supposed is named by its title.
    verdict.sentence = proved ? wording.fill(rule.sentence, node, rule.component, grounds) : verdict.title;
    if (Wording::hasGaps(verdict.sentence) && !Wording::hasGaps(verdict.title)) {
        verdict.sentence = verdict.title;
    }
    verdict.why = wording.fill(rule.why, node, rule.component, grounds);
    if (proved) {
        verdict.proof = wording.evidence(candidate.grounds.proof.grounds);
    }
    verdict.supports = wording.evidence(candidate.grounds.supports.grounds);
    if (verdict.confidence == Confidence::Likely) {
        if (const QStringList said = errorsAmong(verdict.supports); said.size() == 1) {
            verdict.sentence = Wording::withWords(verdict.title, said.first());
        }
    }
    verdict.contradicts = wording.evidence(candidate.grounds.contradicts.grounds);
    if (restsOnTenantText(m_judge.facts(), verdict)) {
        grounds = {};
        verdict.explains.removeIf([&](const QString &effect) {
            return m_judge.finding(effect.section(u'/', 0, -2), effect.section(u'/', -1))->component
                != rule.component;
        });
    }
    verdict.steps = wording.fillSteps(rule.steps, node, rule.component, grounds);
    if (verdict.confidence != Confidence::Possible) {
        verdict.remedies = remediesFor(m_judge, verdict, grounds);
    }
}

/// What nothing speaks for is not worth a word.
void Ranking::dismiss(const Considered &cause, Dismissal why, const QString &by)
{
    if (speaksFor(cause)) {
        m_dismissed.append(dismissed(m_judge, cause, why));
        m_dismissed.last().by = by;
    }
}

/// Of a few pasted lines a setting may be all there is: most machines live well with such settings.
bool Ranking::isComplainedOf(const CauseVerdict &verdict) const
{
    const auto idOf = [](const QString &effect) { return effect.section(QLatin1Char('/'), -1); };
    const auto isWarning = [](const Evidence &each) {
        const LogRecord line = logRecord(each.lines.value(0).toUtf8());
        return line.isEvent && line.severity == LogRecord::Severity::Error;
    };
    return !m_judge.facts().isPasted(verdict.node) || std::ranges::any_of(verdict.supports, isWarning)
        || std::any_of(verdict.explains.cbegin(), verdict.explains.cend(),
                       [&](const QString &effect) {
                           const QString node = effect.chopped(idOf(effect).size() + 1);
                           const Finding *finding = m_judge.finding(node, idOf(effect));
                           return finding && finding->health == Health::Failed;
                       })
        || std::any_of(verdict.silences.cbegin(), verdict.silences.cend(), [&](const QString &effect) {
               const Signature *signature = m_judge.facts().knowledge().signature(idOf(effect));
               return signature && signature->health == Health::Failed;
           });
}

/// Of collected text: nothing that speaks for it lasts, and nothing that it would explain fails now.
bool Ranking::isPast(const Candidate &candidate) const
{
    const FactBook &facts = m_judge.facts();
    const Considered &cause = candidate.grounds;
    const Grounds proof = cause.proof.truth == Truth::True ? cause.proof.grounds : Grounds();
    const auto failsNow = [&](const QString &effect) {
        const Finding *finding = m_judge.finding(effect.section(u'/', 0, -2), effect.section(u'/', -1));
        return finding && finding->health == Health::Failed && isOfNow(facts, *finding);
    };
    const bool isProvedByState =
        cause.proof.truth == Truth::True && (proof.seen.isEmpty() || !proof.facts.isEmpty());
    return isCollectedText(facts, cause.node) && !isProvedByState && !holdsLastingLine(facts, proof)
        && !holdsLastingLine(facts, cause.supports.grounds)
        && std::ranges::none_of(candidate.verdict.explains, failsNow);
}

/// False if there is nothing to say.
bool Ranking::consider(const CauseRule &rule, const QString &node)
{
    const auto cause = gordian::consider(m_judge, rule, node);
    if (!cause) {
        return false;
    }
    const auto against = dismissalOf(m_judge, *cause);
    if (cause->proof.truth == Truth::Unknown && against != Dismissal::Excluded) {
        m_undecided.add(cause->proof.grounds.missing);
    }
    if (against) {
        dismiss(*cause, *against);
        return speaksFor(*cause);
    }
    Candidate candidate;
    candidate.grounds = *cause;
    candidate.place = m_judge.facts().placeOf(node);
    candidate.layer = m_judge.facts().knowledge().component(rule.component)->layer;
    candidate.verdict.id = rule.id;
    candidate.verdict.node = node;
    candidate.verdict.component = rule.component;
    candidate.verdict.weight = cause->sum() + rule.prior;
    candidate.verdict.sources = rule.sources;
    candidate.verdict.confidence = cause->confidence();
    candidate.verdict.explains = m_effects.findings(rule, node);
    candidate.verdict.silences = m_effects.logLines(rule, node);
    for (const QString &effect : candidate.verdict.explains + candidate.verdict.silences) {
        candidate.effects.insert(effect);
    }
    if (isPast(candidate)) {
        dismiss(*cause, Dismissal::ExplainsNothing);
        return true;
    }
    if (candidate.verdict.confidence != Confidence::Proved) {
        if (candidate.effects.isEmpty()) {
            dismiss(*cause, Dismissal::ExplainsNothing);
            if (speaksFor(*cause)) {
                m_dismissed.last().tell = tell(rule, node, cause->proof.grounds.missing);
            }
            return true;
        }
        candidate.verdict.supports = m_judge.wording().evidence(cause->supports.grounds);
        if (candidate.verdict.confidence == Confidence::Likely && !isComplainedOf(candidate.verdict)) {
            candidate.verdict.confidence = Confidence::Possible;
        }
        m_undecided.add(cause->excluded.grounds.missing);
        candidate.verdict.tell = tell(rule, node, cause->proof.grounds.missing);
    }
    word(candidate);
    m_candidates.append(candidate);
    return true;
}

/// `upper` is proved and everything that `lower` would explain follows from it.
bool Ranking::covers(const Candidate &upper, const Candidate &lower) const
{
    if (upper.verdict.confidence != Confidence::Proved || !upper.effects.contains(lower.effects)) {
        return false;
    }
    if (lower.verdict.confidence != Confidence::Proved) {
        return true;
    }
    const auto vertex = [](const Candidate &each) {
        return vertexId(each.verdict.node, each.grounds.rule->component);
    };
    return vertex(upper) != vertex(lower) && m_needs.of(vertex(lower)).contains(vertex(upper));
}

/// The first that covers it; null if none does. What covers all effects has the rarest, too.
const Candidate *Ranking::coverOf(const Candidate &lower,
                                  const QHash<QString, QVector<const Candidate *>> &proved) const
{
    const QVector<const Candidate *> *fewest = nullptr;
    for (const QString &effect : lower.effects) {
        const auto found = proved.constFind(effect);
        if (found == proved.cend()) {
            return nullptr;
        }
        fewest = !fewest || found->size() < fewest->size() ? &*found : fewest;
    }
    if (!fewest) {
        return nullptr;
    }
    const auto upper = std::find_if(fewest->cbegin(), fewest->cend(), [&](const Candidate *each) {
        return each != &lower && covers(*each, lower);
    });
    return upper == fewest->cend() ? nullptr : *upper;
}

void Ranking::markCovered()
{
    QHash<QString, QVector<const Candidate *>> proved; // by effect
    for (const Candidate &each : std::as_const(m_candidates)) {
        if (each.verdict.confidence == Confidence::Proved) {
            for (const QString &effect : each.effects) {
                proved[effect].append(&each);
            }
        }
    }
    QVector<Candidate> left;
    for (const Candidate &lower : std::as_const(m_candidates)) {
        const Candidate *upper = coverOf(lower, proved);
        // What is merely possible and needed by nothing that is left to explain would only distract.
        if (upper && lower.verdict.confidence == Confidence::Possible) {
            dismiss(lower.grounds, Dismissal::Covered, upper->verdict.id);
        } else {
            left.append(lower);
            left.last().coveredByProved = upper != nullptr;
        }
    }
    m_candidates = left;
}

/// Where there is no Kubernetes nothing of it can be broken.
void Ranking::dropSettled()
{
    QHash<QString, QString> settledBy;
    for (const Candidate &each : std::as_const(m_candidates)) {
        if (each.grounds.rule->settles && each.verdict.confidence == Confidence::Proved) {
            settledBy.insert(each.verdict.node, each.verdict.id);
            m_settled.insert(each.verdict.node);
        }
    }
    m_candidates.removeIf([&](const Candidate &each) {
        const bool dropped = !each.grounds.rule->settles && settledBy.contains(each.verdict.node);
        if (dropped) {
            dismiss(each.grounds, Dismissal::Settled, settledBy.value(each.verdict.node));
        }
        return dropped;
    });
}

/// By what `one` goes before `other`; None if it does not.
Precedence Ranking::precedence(const Candidate &one, const Candidate &other)
{
    const auto effects = [](const Candidate &each) { return -double(each.effects.size()); };
    const auto weight = [](const Candidate &each) { return -each.verdict.weight; };
    const bool proved = one.verdict.confidence == Confidence::Proved;
    const auto first = [&](const Candidate &each) { return proved ? effects(each) : weight(each); };
    const auto second = [&](const Candidate &each) { return proved ? weight(each) : effects(each); };
    const Precedence byFirst = proved ? Precedence::ExplainsMore : Precedence::MoreEvidence;
    const Precedence bySecond = proved ? Precedence::MoreEvidence : Precedence::ExplainsMore;
    const auto decide = [](auto left, auto right, Precedence by, std::optional<Precedence> &decided) {
        if (!decided && left != right) {
            decided = left < right ? by : Precedence::None;
        }
    };
    std::optional<Precedence> by;
    decide(int(one.verdict.confidence), int(other.verdict.confidence), Precedence::Surer, by);
    decide(one.coveredByProved, other.coveredByProved, Precedence::NotAConsequence, by);
    decide(first(one), first(other), byFirst, by);
    decide(second(one), second(other), bySecond, by);
    decide(one.layer, other.layer, Precedence::Deeper, by);
    decide(one.place, other.place, Precedence::Order, by);
    decide(one.verdict.id, other.verdict.id, Precedence::Order, by);
    return by.value_or(Precedence::None);
}

void Ranking::considerOnNodes(const CauseRule &rule)
{
    QSet<QString> without; // stand-ins of which there is nothing to say: nor is there of those like them
    for (const QString &node : m_judge.facts().nodes()) {
        const QString standIn = m_judge.facts().standIn(node);
        if (!without.contains(standIn) && !consider(rule, node) && m_judge.facts().isSilent(node)) {
            without.insert(standIn);
        }
    }
}

RankedCauses Ranking::run()
{
    for (const CauseRule &rule : m_judge.facts().knowledge().causes()) {
        if (rule.scope == Scope::Cluster) {
            consider(rule, QString());
        } else {
            considerOnNodes(rule);
        }
    }
    markCovered();
    dropSettled();
    std::sort(m_candidates.begin(), m_candidates.end(), [](const Candidate &one, const Candidate &other) {
        return precedence(one, other) != Precedence::None;
    });
    RankedCauses ranked;
    for (qsizetype i = 0; i < m_candidates.size(); ++i) {
        ranked.causes.append(m_candidates.at(i).verdict);
        if (i > 0) {
            ranked.causes.last().outrankedBy = precedence(m_candidates.at(i - 1), m_candidates.at(i));
        }
    }
    ranked.dismissed = m_dismissed;
    ranked.undecided = m_undecided;
    ranked.settled = m_settled;
    return ranked;
}

} // namespace

RankedCauses rankCauses(Judge &judge, const Diagnosis &diagnosis)
{
    return Ranking(judge, diagnosis).run();
}

} // namespace gordian
