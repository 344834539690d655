// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/hypotheses/changecauses.h"

#include "core/fixing/confinement.h"
#include "core/lists.h"
#include "core/vertexstate.h"
#include "diagnose/fixes.h"
#include "diagnose/grading/causalchain.h"
#include "diagnose/hypotheses/changesuspects.h"
#include "state/references.h"

#include <algorithm>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kMaxListed = 2000;

using Changed = QVector<AssessedChange *>;

/// A node that only suffers from another's failure can still stand for a healthy one.
ClusterState stateOfCluster(RuleEvaluator &eval, const Impact &impact, const QVector<Fact> &facts)
{
    const FactStore &store = eval.facts();
    ClusterState state = readClusterState(store.investigated(), facts, store.knowledge());
    for (NodeState &node : state.nodes) {
        const QString &id = node.snapshot.id;
        node.snapshot.health = failsByItself(id, impact) ? Health::Failed
            : store.isQueried(id)                        ? Health::Healthy
                                                         : Health::Unknown;
        if (node.role == NodeRole::Unknown && !node.snapshot.groups.isEmpty()) {
            node.role = servesApi(eval, id) ? NodeRole::ControlPlane : NodeRole::Worker;
        }
    }
    return state;
}

/// Rules name a setting by its last key, and a rule of the firewall without its table.
bool pointsTo(const CauseVerdict &cause, const AssessedChange &change)
{
    const ObjectRef &object = cause.fault.object;
    const QString &name = change.object.name;
    const bool isSameName =
        name == object.name || name.endsWith(u'.' + object.name) || name.endsWith(u' ' + object.name);
    const bool isSameFile = object.in == change.object.in || !object.in.startsWith(u'/');
    const auto isItsLine = [&](const Evidence &each) {
        if (change.node.isEmpty()) { // the pods of "Deployment kube-system/coredns"
            return change.reference == ChangeReference::Timestamp
                && !change.object.in.startsWith(u"ConfigMap")
                && each.lines.join(u'\n').contains(change.object.in.section(u' ', 1) + u'-');
        }
        return change.reference == ChangeReference::Baseline && !change.after.isEmpty()
            && each.source == change.source;
    };
    return (!object.name.isEmpty() && isSameName && isSameFile
            && (!change.node.isEmpty() || object.in == change.object.in))
        || (change.object.kind == ObjectKind::File && object.in == name)
        || std::ranges::any_of(cause.proof, isItsLine);
}

bool sharesSymptom(const CauseVerdict &cause, const QVector<const Symptom *> &symptoms)
{
    return std::ranges::any_of(symptoms,
                               [&](const Symptom *each) { return cause.explains.contains(each->id()); });
}

/// Without a clear citation, any change of the file may be the one.
Changed likelyAmong(const Suspect &suspect)
{
    return suspect.cited == 0 || suspect.isReplacement() ? suspect.changes
                                                         : suspect.changes.first(suspect.cited);
}

/// What a cause says about its object.
QString wordsOf(const CauseVerdict &cause, const Suspect &suspect, const FactStore &facts)
{
    // A tenant must not be able to direct a revert on a node.
    const auto isOfTenant = [&](const Evidence &each) { return facts.isTenantText(each.source); };
    if (!suspect.first().node.isEmpty() && std::ranges::any_of(cause.proof, isOfTenant)) {
        return {};
    }
    const Fault &fault = cause.fault;
    QStringList words{fault.object.name, fault.actual, fault.error, fault.related};
    words += fault.object.in.startsWith(u'/') ? QStringList() : QStringList{fault.object.in};
    if (facts.knowledge().cause(cause.id)) {
        QMap<QString, QString> values = cause.sentence.values;
        values.remove(u"node"_s); // where it is, and not what
        words << values.values() << cause.sentence.byLanguage.value(u"en"_s);
    }
    return words.join(u' ');
}

/// Whether the words of a cause with the same symptoms name the change.
bool isNamedIn(const QString &words, const AssessedChange &change, const Suspect &suspect,
               const FactStore &facts)
{
    // The log of a running component has the names of pods.
    if (!suspect.isReaderDown() && tableProtecting(change.object.name, facts.knowledge().settings())) {
        return false;
    }
    // An ordinary word will do for an edit that is suspected anyway.
    const bool isSuspicious = suspect.isEdit() && !suspect.seemsHarmless;
    const Mention enough = isSuspicious && !suspect.isReplacement() ? Mention::Weak : Mention::Strong;
    return mentionOf(change, words) >= enough || (isSuspicious && namesContentOf(change, words));
}

bool isAboutItsFile(const CauseVerdict &cause, const Suspect &suspect)
{
    const QString file = suspect.first().file();
    const bool anySettingCounts =
        suspect.first().node.isEmpty() || (suspect.isRecentEdit && !suspect.seemsHarmless);
    return !file.isEmpty()
        && (cause.fault.object.name == file || (anySettingCounts && cause.fault.object.in == file));
}

/// The cause may only have read the error of a component that went down after an edit of its configuration.
bool followsFromEdit(const CauseVerdict &cause, const Suspect &suspect, bool isKnown)
{
    return !suspect.seemsHarmless && suspect.isReaderDown()
        && (cause.confidence == Confidence::Likely
                ? suspect.isOnlyWhereReaderFails || !suspect.isSinceWorking()
                : suspect.mention == Mention::Strong || (suspect.isRecentEdit && !isKnown));
}

/// The changes that `cause` itself is about; empty if there are none.
Changed changesBehind(const CauseVerdict &cause, const Suspect &suspect, const FactStore &facts)
{
    const AssessedChange &first = suspect.first();
    if (!first.node.isEmpty() && !cause.node.isEmpty() && cause.node != first.node) {
        return {};
    }
    const bool isKnown = facts.knowledge().cause(cause.id);
    // A change that the error names says more than a guess from the same error, and takes its place.
    const bool isGuess = !isKnown && cause.confidence != Confidence::Confirmed && suspect.isEdit()
        && first.reference != ChangeReference::Timestamp;
    const bool isLinked = !isGuess && sharesSymptom(cause, suspect.explained);
    const QString words = wordsOf(cause, suspect, facts);
    Changed found = suspect.changes;
    found.removeIf([&](const AssessedChange *each) {
        return !pointsTo(cause, *each) && !(isLinked && isNamedIn(words, *each, suspect, facts));
    });
    const bool isWholeEdit = found.isEmpty()
        ? isAboutItsFile(cause, suspect) || (isLinked && followsFromEdit(cause, suspect, isKnown))
        : suspect.isReplacement();
    for (AssessedChange *each : suspect.isEdit() && isWholeEdit ? likelyAmong(suspect) : Changed()) {
        found += found.contains(each) ? Changed() : Changed{each};
    }
    return found;
}

/// "NAME = VALUE; NAME missing [FILE]"
QString settingsIn(Changed changes)
{
    if (!std::ranges::all_of(changes, isVolumeChange)) {
        changes.removeIf(isVolumeChange);
    }
    const QStringList settings = mapped(changes.mid(0, kFewDifferences), [](const AssessedChange *each) {
        return each->after.isEmpty() ? QString(each->object.name + u' ' + kMissing)
            : each->after == kPresent || each->after == kModified
            ? each->object.name
            : u"%1 = %2"_s.arg(each->object.name, each->after);
    });
    const QString &file = changes.first()->object.in;
    return settings.join(u"; ") + (file.isEmpty() ? QString() : u" [%1]"_s.arg(file));
}

/// The ID of the error pattern that has the words.
QString formOf(const Suspect &suspect, const AssessedChange &change)
{
    if (!change.fixRun.isEmpty()) {
        return u"change-by-fix"_s;
    }
    if (change.after == kInvalid) {
        return u"change-broke-syntax"_s;
    }
    if (!suspect.isSinceWorking()) {
        return (change.before.isEmpty()      ? u"change-extra"_s
                    : change.after.isEmpty() ? u"change-lacking"_s
                                             : u"change-differs"_s)
            + (change.reference == ChangeReference::Defaults  ? u"-default"_s
                   : change.before + change.after == kPresent ? u"-object"_s
                                                              : QString());
    }
    if (suspect.isReplacement()) {
        return u"change-replaced"_s;
    }
    if (change.before.isEmpty() || change.after.isEmpty()) {
        const bool hasValue = change.before != kPresent && change.after != kPresent;
        return (change.before.isEmpty() ? u"change-added"_s : u"change-removed"_s)
            + (hasValue ? u"-value"_s : QString());
    }
    return u"change-of-value"_s;
}

class ChangeCauses {
public:
    ChangeCauses(RuleEvaluator &eval, const Impact &impact, Diagnosis &diagnosis)
        : m_eval(eval),
          m_impact(impact),
          m_causes(diagnosis.causes)
    {
    }
    void run(const QVector<Suspect> &suspects);

private:
    bool isKnown(const CauseVerdict &cause) const { return m_eval.facts().knowledge().cause(cause.id); }
    CauseVerdict verdictOf(const Suspect &suspect, const Changed &changes) const;
    void attach(CauseVerdict &cause, const Suspect &suspect, const Changed &changes) const;
    void attachBest(CauseVerdict &cause, const QVector<Suspect> &suspects) const;
    bool outweighs(const Suspect &suspect, const CauseVerdict &cause) const;
    bool isCredible(const Suspect &suspect) const;
    bool accountsFor(const Suspect &suspect, const Symptom &symptom, bool isOnlyAnswer) const;
    bool deservesCause(const Suspect &suspect) const;
    void state(const Suspect &suspect);

    RuleEvaluator &m_eval;
    const Impact &m_impact;
    QVector<CauseVerdict> &m_causes;
};

CauseVerdict ChangeCauses::verdictOf(const Suspect &suspect, const Changed &changes) const
{
    const AssessedChange &change = *changes.first();
    const KnowledgeBase &knowledge = m_eval.facts().knowledge();
    CauseVerdict verdict;
    verdict.id = directionOf(change) + u'.' + change.item;
    verdict.node = change.node;
    verdict.component = suspect.reader.isEmpty() ? knowledge.components().first().id : suspect.reader;
    verdict.confidence = Confidence::Likely;
    verdict.fault = {change.object,
                     change.after.isEmpty() ? QString(kMissing) : change.after,
                     change.before,
                     change.referenceName,
                     {},
                     {}};
    if (Changed others = suspect.changes;
        others.removeOne(&change) && !others.isEmpty() && suspect.isRecentEdit) {
        verdict.fault.related = settingsIn(others);
    }
    const auto fill = [&](LocalizedText text) {
        for (const auto &[language, sentence] : text.byLanguage.asKeyValueRange()) {
            sentence.replace(u"{component}"_s, knowledge.component(verdict.component)->name.in(language));
            sentence = change.node.isEmpty() ? sentence.remove(u" ({node})"_s) : sentence;
        }
        text.values = {{u"object"_s, change.label},
                       {u"name"_s, change.file()},
                       {u"actual"_s, change.after},
                       {u"expected"_s, change.before},
                       {u"related"_s, change.referenceName},
                       {u"fix"_s, change.fix},
                       {u"run"_s, change.fixRun},
                       {u"count"_s, QString::number(changes.size())},
                       {u"node"_s, m_eval.textRenderer().nodeName(change.node)}};
        return text;
    };
    if (const ErrorPattern *words =
            findBy(knowledge.errorPatterns(), formOf(suspect, change), &ErrorPattern::id)) {
        verdict.title = verdict.sentence = fill(words->title);
        verdict.why = fill(words->why);
        verdict.steps = mapped(words->steps, [&](const FixStep &each) {
            return FixStep{fill(each.text), {}, {}};
        });
        verdict.sources = words->sources;
    }
    for (AssessedChange *each : changes) {
        each->relevance = Relevance::Cause;
        verdict.changes << each->id;
        if (!each->source.isNull() && verdict.proof.size() < kFewDifferences && !each->after.isEmpty()) {
            verdict.proof << m_eval.textRenderer().evidence(each->source);
            if (!suspect.item->object.isEmpty()) {
                verdict.proof.last().lines = {each->object.name + u": "_s + each->after};
            }
        }
    }
    return verdict;
}

void ChangeCauses::attach(CauseVerdict &cause, const Suspect &suspect, const Changed &changes) const
{
    const CauseVerdict revert = verdictOf(suspect, changes);
    cause.changes = revert.changes;
    // A change since the baseline is shown with its cause in any case.
    if (!suspect.isSinceWorking() && std::ranges::none_of(changes, [&](const AssessedChange *each) {
            return pointsTo(cause, *each) && each->object.name.endsWith(cause.fault.object.name);
        })) {
        cause.fault.related = settingsIn(changes);
        cause.supports +=
            suspect.first().reference == ChangeReference::Timestamp ? QVector<Evidence>() : revert.proof;
    }
}

/// Of two similar rules, or a new path and the files that it hides, the one that the cause repeats most of.
void ChangeCauses::attachBest(CauseVerdict &cause, const QVector<Suspect> &suspects) const
{
    const Suspect *best = nullptr;
    std::pair<bool, qsizetype> bestFit;
    for (const Suspect &suspect : suspects) {
        const Changed changes = changesBehind(cause, suspect, m_eval.facts());
        if (changes.isEmpty()) {
            continue;
        }
        const QString words = wordsOf(cause, suspect, m_eval.facts());
        const QStringList own = QString(changes.first()->object.name + u' ' + changes.first()->after)
                                    .split(u' ', Qt::SkipEmptyParts);
        const std::pair fit(
            suspect.isSinceWorking(),
            qsizetype(std::ranges::count_if(own, [&](const QString &each) { return words.contains(each); })));
        if (!best || fit > bestFit) {
            best = &suspect;
            bestFit = fit;
        }
    }
    if (best) {
        attach(cause, *best, changesBehind(cause, *best, m_eval.facts()));
    }
}

/// A rule that has found its fault knows more than a change that no error names.
bool ChangeCauses::outweighs(const Suspect &suspect, const CauseVerdict &cause) const
{
    const bool isCited = suspect.mention == Mention::Strong;
    return cause.confidence != Confidence::Confirmed && cause.changes.isEmpty() && suspect.isEdit()
        && (isCited || (!isKnown(cause) && !suspect.direct.isEmpty()));
}

/// Whether its reference and its citation are enough to blame it at all.
bool ChangeCauses::isCredible(const Suspect &suspect) const
{
    const ChangeReference reference = suspect.first().reference;
    // That something was modified is no evidence: it is as likely to have been repaired.
    if (reference == ChangeReference::Timestamp
        || (reference == ChangeReference::Defaults && !suspect.isRecentEdit)) {
        return false;
    }
    // Nodes differ from each other, and from old copies, for many harmless reasons.
    const bool isOddOne = reference == ChangeReference::Peers && suspect.isReaderDown()
        && suspect.changes.size() <= kFewDifferences;
    return suspect.mention == Mention::Strong || (!suspect.seemsHarmless && (suspect.isEdit() || isOddOne));
}

/// `isOnlyAnswer`: no other cause would remain beside it.
bool ChangeCauses::accountsFor(const Suspect &suspect, const Symptom &symptom, bool isOnlyAnswer) const
{
    const bool isCited = suspect.mention == Mention::Strong;
    const bool isOfTenant = m_eval.facts().knowledge().component(symptom.finding.component)->tenant;
    // A baseline must not make an edit less suspicious than it is without one.
    const bool isFresh = isOnlyAnswer && suspect.isSinceWorking() && suspect.isMinutesOld
        && symptom.finding.health == Health::Failed
        && !m_eval.facts().isLog(symptom.finding.evidence.value(0).source.probe);
    const bool followsEdit = (suspect.isRecentEdit || isFresh) && !symptom.isPath;
    if (suspect.direct.contains(&symptom)) {
        return isOnlyAnswer || followsEdit || isCited || symptom.check || isOfTenant;
    }
    // While the reader works and no error names the change, a line in another log is too little. So is a
    // network path that fails, or a component that gives a reason of its own.
    const auto givesReason = [&](const Symptom *each) {
        return each->vertex() == symptom.vertex() && each->error && !each->error->isSymptom();
    };
    const bool isOutage = !isOfTenant && symptom.check && !symptom.isPath
        && !m_eval.facts().isLog(symptom.finding.evidence.value(0).source.probe)
        && std::ranges::none_of(suspect.explained, givesReason);
    return !m_impact.isSecondary(symptom) && (followsEdit || (isOnlyAnswer && (isCited || isOutage)));
}

bool ChangeCauses::deservesCause(const Suspect &suspect) const
{
    if (!isCredible(suspect)) {
        return false;
    }
    const bool isCited = suspect.mention == Mention::Strong;
    const bool isOwn = suspect.isReaderDown();
    const auto stands = [&](const CauseVerdict &each) {
        return isStatedCause(each) && !outweighs(suspect, each);
    };
    // The same change on another node is a cause of its own, so that one revert has both.
    const auto isTwin = [&](const CauseVerdict &each) {
        return each.fault.object == suspect.first().object && each.node != suspect.first().node
            && !each.changes.isEmpty();
    };
    // Two faults with the same symptom are rarer than a symptom that a rule has not claimed.
    if (!isCited && std::ranges::any_of(m_causes, [&](const CauseVerdict &each) {
            return stands(each) && !isTwin(each)
                && sharesSymptom(
                       each, isOwn && each.node != suspect.first().node ? suspect.direct : suspect.explained);
        })) {
        return false;
    }
    const bool isOnlyAnswer = std::ranges::none_of(m_causes, stands);
    return std::ranges::any_of(suspect.explained, [&](const Symptom *symptom) {
        const bool isDirect = suspect.direct.contains(symptom);
        const auto explainsIt = [&](const CauseVerdict &each) {
            return stands(each) && !(isTwin(each) && isDirect) && each.explains.contains(symptom->id());
        };
        return accountsFor(suspect, *symptom, isOnlyAnswer) && std::ranges::none_of(m_causes, explainsIt);
    });
}

void ChangeCauses::state(const Suspect &suspect)
{
    Hypothesis result;
    result.broken = suspect.broken;
    result.verdict = verdictOf(suspect, likelyAmong(suspect));
    CauseVerdict &verdict = result.verdict;
    const auto *withError =
        findIf(suspect.direct, [](const Symptom *each) { return each->error.has_value(); });
    result.symptom = withError ? *withError : suspect.direct.value(0, suspect.explained.first());
    if (result.symptom->error) {
        verdict.fault.error = shortenMessage(result.symptom->error->line.record.message);
    }
    verdict.proof += !suspect.first().citation.lines.isEmpty() ? QVector{suspect.first().citation}
        : result.symptom->error && !result.symptom->isOfObjects()
        ? QVector{m_eval.textRenderer().evidence(result.symptom->error->line.source)}
        : result.symptom->finding.evidence.mid(0, 1);
    verdict.chain = causalChain(result, suspect.explained, m_impact);
    for (const EvaluatedCheck *each : m_eval.all()) {
        if (findBy(suspect.explained, findingKey(each->finding), &Symptom::id)) {
            verdict.explains << findingKey(each->finding);
        }
    }
    const auto yields = [&](const CauseVerdict &each) {
        return !isStatedCause(each) || (outweighs(suspect, each) && sharesSymptom(each, suspect.explained));
    };
    const auto place = std::ranges::find_if(m_causes, yields) - m_causes.begin();
    // One fault never gives two causes: what was only traced from the same failure becomes a guess.
    for (CauseVerdict &each : m_causes) {
        if (isStatedCause(each) && yields(each)) {
            each.confidence = Confidence::Possible;
            each.supports = std::exchange(each.proof, {}) + each.supports;
            each.fixes.clear();
            each.chain.clear();
            each.isRecoveryNext = false;
        }
    }
    m_causes.insert(place, verdict);
    std::ranges::stable_partition(
        m_causes, [](const CauseVerdict &each) { return each.confidence != Confidence::Possible; });
    m_causes.first().outrankedBy = Precedence::None;
}

void ChangeCauses::run(const QVector<Suspect> &suspects)
{
    for (CauseVerdict &cause : m_causes) {
        if (isStatedCause(cause)) {
            attachBest(cause, suspects);
        }
    }
    for (const Suspect &suspect : suspects) {
        if (!findBy(suspect.changes, Relevance::Cause, &AssessedChange::relevance)
            && deservesCause(suspect)) {
            state(suspect);
        }
    }
}

} // namespace

ClusterState addChangeCauses(RuleEvaluator &eval, const ErrorCatalog &catalog, const Impact &impact,
                             const QVector<Symptom> &symptoms, Diagnosis &diagnosis)
{
    ClusterState state = stateOfCluster(eval, impact, diagnosis.facts);
    ChangeAssessment &changes = diagnosis.stateChanges;
    changes =
        differencesFromReferences(state, eval.facts().investigated().baseline, eval.facts().knowledge());
    const QVector<Suspect> suspects = findSuspects(eval, catalog, impact, symptoms, diagnosis);
    ChangeCauses(eval, impact, diagnosis).run(suspects);
    QHash<QString, qsizetype> ranks;
    for (const Suspect &suspect : suspects) {
        for (const AssessedChange *each : suspect.changes) {
            ranks.insert(each->id, ranks.value(each->id, ranks.size()));
        }
    }
    QSet<QString> failing;
    for (const QString &node : eval.facts().nodes()) {
        failing += failsByItself(node, impact) ? QSet{node} : QSet<QString>();
    }
    std::ranges::stable_sort(changes.all, {}, [&](const AssessedChange &each) {
        const bool isExplained = each.hasPassedCheck || !each.fixRun.isEmpty();
        const bool isElsewhere = each.relevance != Relevance::Cause && !failing.contains(each.node);
        return std::tuple(each.relevance, isExplained, isElsewhere, ranks.value(each.id, ranks.size()));
    });
    changes.omitted += int(std::max<qsizetype>(0, changes.all.size() - kMaxListed));
    changes.all = changes.all.mid(0, kMaxListed);
    return state;
}

} // namespace gordian
