// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/hypotheses/changesuspects.h"

#include "core/fixing/confinement.h"
#include "core/lists.h"
#include "core/text/linetime.h"
#include "core/utc.h"
#include "diagnose/logs/instance.h"
#include "diagnose/vertices.h"
#include "state/diff.h"
#include "state/messages.h"
#include "state/ownedits.h"
#include "state/references.h"

#include <algorithm>

namespace gordian {

namespace {

constexpr qint64 kHourSeconds = 3600;
constexpr qint64 kDaySeconds = 24 * kHourSeconds;
constexpr qsizetype kMaxErrors = 30; // of one log
constexpr qsizetype kMaxCited = 300; // changes of one file that are looked for in errors

struct Message {
    QString text;
    SourceRef source;
    QStringList about = {}; ///< RE2 for the settings that can cause such an error
    bool isFatal = false;
};

bool isAbout(const FailureGroup &group, const QString &object)
{
    return std::ranges::any_of(group.workloads, [&](const AffectedWorkload &each) {
        return each.subject == object || findBy(each.chain, object, &ObjectLink::object);
    });
}

/// The pattern of a stuck API object names the outputs that can show why.
bool isKnownToDependOn(const Symptom &symptom, const QString &component, const KnowledgeBase &knowledge)
{
    return symptom.isClusterWide && symptom.error
        && std::ranges::any_of(symptom.error->errorPattern->proof.in, [&](const QString &id) {
               return knowledge.probe(id) && knowledge.probe(id)->component == component;
           });
}

auto rankOf(const Suspect &suspect)
{
    return std::tuple(suspect.isSinceWorking(), suspect.mention == Mention::Strong, !suspect.seemsHarmless,
                      !suspect.isOnWorkingNode, suspect.isRecentEdit, suspect.isReaderDown(),
                      suspect.isOnlyWhereReaderFails, !suspect.direct.isEmpty(), suspect.mention,
                      suspect.first().modified);
}

class SuspectFinder {
public:
    SuspectFinder(RuleEvaluator &eval, const ErrorCatalog &catalog, const Impact &impact,
                  const QVector<Symptom> &symptoms, Diagnosis &diagnosis);
    QVector<Suspect> run();

private:
    const FactStore &facts() const { return m_eval.facts(); }
    QDateTime timeOf(const Fact *fact) const;
    qint64 ageOf(const AssessedChange &change) const;
    void addTimes(AssessedChange &change, const StateItem &item) const;
    void addOrigin(AssessedChange &change, const StateItem &item) const;
    bool isLastWrittenByGordian(const AssessedChange &change) const;
    bool isNamedByFailure(const AssessedChange &change, const Suspect &suspect) const;
    Suspect linked(const AssessedChange &change, const StateItem &item, const QString &reader) const;
    QStringList readersOf(const AssessedChange &change, const StateItem &item) const;
    std::optional<Suspect> assess(AssessedChange &change) const;
    Message messageOf(const Symptom &symptom) const;
    Mention mentionIn(const Message &message, const AssessedChange &change) const;
    bool isRecentEdit(const Suspect &suspect) const;
    const QVector<Message> &newErrorsOf(const QString &node, const QString &component);
    void addCitations(Suspect &suspect);

    RuleEvaluator &m_eval;
    const ErrorCatalog &m_catalog;
    const Impact &m_impact;
    Diagnosis &m_diagnosis;
    QVector<OwnEdit> m_ownEdits;
    QVector<const Symptom *> m_failures;
    QHash<QString, QVector<Message>> m_errors; ///< by vertex
};

SuspectFinder::SuspectFinder(RuleEvaluator &eval, const ErrorCatalog &catalog, const Impact &impact,
                             const QVector<Symptom> &symptoms, Diagnosis &diagnosis)
    : m_eval(eval),
      m_catalog(catalog),
      m_impact(impact),
      m_diagnosis(diagnosis),
      m_ownEdits(ownEditsOf(eval.facts().investigated()))
{
    // What already failed at the baseline does not follow from a later change.
    const QStringList &earlier = facts().investigated().baseline.snapshot.failures;
    for (const Symptom &each : symptoms) {
        if (each.isFailure() && !earlier.contains(each.id())) {
            m_failures.append(&each);
        }
    }
}

/// On the workstation's clock, like the time of the baseline.
QDateTime SuspectFinder::timeOf(const Fact *fact) const
{
    const auto time = fact ? parseTimestamp(displayValue(fact->value)) : std::nullopt;
    return time ? QDateTime::fromMSecsSinceEpoch(*time - facts().clockOffset(fact->source.node), kUtc)
                : QDateTime();
}

/// Of its file, in seconds.
qint64 SuspectFinder::ageOf(const AssessedChange &change) const
{
    const QString &node = change.source.node;
    return (facts().now(node) - facts().clockOffset(node) - change.modified.toMSecsSinceEpoch()) / 1000;
}

void SuspectFinder::addTimes(AssessedChange &change, const StateItem &item) const
{
    for (const Fact *each : facts().facts(change.source.node, FactRole::FileChanged)) {
        change.modified = each->subject == change.file() ? timeOf(each) : change.modified;
    }
    for (const Component &reader : facts().knowledge().components()) {
        if (!describesChange(item.readBy.value(reader.id), change)) {
            continue;
        }
        if (item.isReadAtStart && !reader.startedFact.isEmpty()) {
            change.tookEffect = timeOf(facts().facts(change.node, reader.startedFact).value(0));
        } else if (!item.isReadAtStart && change.modified.isValid() && !reader.namedBy.isEmpty()) {
            // The kubelet loads a manifest by itself, and the pod that it then starts shows that it has.
            for (const Fact *each : facts().facts(change.node, QStringLiteral("container.started"))) {
                if (timeOf(each) >= change.modified && m_catalog.matches(reader.namedBy, each->subject)) {
                    change.tookEffect = std::max(change.tookEffect, timeOf(each));
                }
            }
        }
    }
}

/// Who made it, and whether a healthy check has tested it. Needs its times.
void SuspectFinder::addOrigin(AssessedChange &change, const StateItem &item) const
{
    const Baseline &baseline = facts().investigated().baseline;
    const QDateTime &checked = baseline.snapshot.time;
    const bool isSinceBaseline = change.reference == ChangeReference::Baseline;
    const bool wasLoaded = change.modified.isValid()
        && (item.isReadAtStart ? change.tookEffect.isValid() && change.modified <= change.tookEffect
                    && change.tookEffect < checked
                               : !isSettling(change.modified, checked));
    change.hasPassedCheck = isSinceBaseline
        && (baseline.snapshot.passedChanges.contains(change.id) || (baseline.isLastHealthy && wasLoaded));
    const OwnEdit *edit = findIf(m_ownEdits, [&](const OwnEdit &each) {
        const bool isInBaseline =
            isSinceBaseline && !change.modified.isValid() && !isSettling(each.ended, checked);
        return !isInBaseline && change.reference != ChangeReference::NextBoot && isMadeBy(change, each);
    });
    if (edit) {
        change.fixRun = edit->fixRun;
        change.fix = edit->fix;
        change.obstacle = RevertObstacle::OwnFix;
    }
}

/// The time of its file is then that of a fix, and says nothing about the other settings in it.
bool SuspectFinder::isLastWrittenByGordian(const AssessedChange &change) const
{
    AssessedChange file = change;
    file.object = {ObjectKind::File, change.file(), {}};
    return !change.node.isEmpty()
        && std::ranges::any_of(m_ownEdits, [&](const OwnEdit &each) { return isMadeBy(file, each); });
}

/// In so many words, and by an error that is still being logged.
bool SuspectFinder::isNamedByFailure(const AssessedChange &change, const Suspect &suspect) const
{
    return std::ranges::any_of(suspect.explained, [&](const Symptom *each) {
        return each->error && mentionOf(change, each->error->line.record.message) == Mention::Strong
            && (change.node.isEmpty() || !facts().isTenantText(each->error->line.source));
    });
}

Suspect SuspectFinder::linked(const AssessedChange &change, const StateItem &item,
                              const QString &reader) const
{
    Suspect suspect;
    suspect.item = &item;
    suspect.reader = reader;
    for (const QString &node : change.node.isEmpty() ? facts().nodes() : QStringList{change.node}) {
        suspect.broken << vertexId(node, reader);
    }
    if (m_failures.isEmpty()) {
        return suspect;
    }
    const Impact::Reach &reach = m_impact.of(suspect.broken);
    const QVector<const Symptom *> reached = m_impact.symptomsIn(reach);
    const bool isOneWorkload = facts().knowledge().component(reader)->tenant;
    for (const Symptom *each : m_failures) {
        const Finding &finding = each->finding;
        const FailureGroup *group = isOneWorkload && m_diagnosis.workloads
            ? findBy(m_diagnosis.workloads->groups, finding.id, &FailureGroup::id)
            : nullptr;
        // Either end of a path can break it.
        const bool isOnPath = each->isPath && reach.contains(vertexId(change.node, finding.component));
        if (isOneWorkload ? !group || !isAbout(*group, change.file())
                          : !isOnPath && !reached.contains(each)
                    && !isKnownToDependOn(*each, reader, facts().knowledge())) {
            continue;
        }
        suspect.explained.append(each);
        const bool isHere = each->isPath || change.node.isEmpty() || finding.node == change.node;
        const bool isOwnFailure = each->check || !each->error || !each->error->isSymptom() || isOneWorkload;
        if (isHere && isOwnFailure
            && (finding.component == reader || (each->isPath && each->check->observes.contains(reader)))
            && (isOneWorkload || !m_impact.isSecondary(*each))) {
            suspect.direct.append(each);
        }
    }
    return suspect;
}

/// The packs cannot list every file, so any other is read by the components whose output has or names it.
QStringList SuspectFinder::readersOf(const AssessedChange &change, const StateItem &item) const
{
    QStringList readers = item.readBy.keys();
    readers.removeIf([&](const QString &each) { return !describesChange(item.readBy.value(each), change); });
    if (!item.hasTimes || change.node.isEmpty() || m_failures.isEmpty() || ageOf(change) > kDaySeconds) {
        return readers;
    }
    QStringList referring;
    for (const Component &component : facts().knowledge().components()) {
        const Instance instance(m_catalog, change.node, component);
        if (component.ownsFiles && instance.shows(change.file())) {
            readers << component.id;
        } else if (component.ownsFiles && instance.refersTo(change.file())) {
            referring << component.id;
        }
    }
    return readers.isEmpty() ? referring : readers;
}

std::optional<Suspect> SuspectFinder::assess(AssessedChange &change) const
{
    const StateItem &item = *findBy(facts().knowledge().state(), change.item, &StateItem::id);
    addTimes(change, item);
    addOrigin(change, item);
    Suspect best;
    best.item = &item;
    const auto closeness = [](const Suspect &each) {
        return std::tuple(each.isReaderDown(), !each.direct.isEmpty(), !each.reader.isEmpty(),
                          each.explained.size());
    };
    for (const QString &reader : readersOf(change, item)) {
        best = std::max(best, linked(change, item, reader), [&](const Suspect &one, const Suspect &other) {
            return closeness(one) < closeness(other);
        });
    }
    change.reader = best.reader;
    if (change.relevance != Relevance::Unrelated) {
        return std::nullopt;
    }
    // A file that was modified after the start may also have been modified before it.
    const bool isRunning = change.tookEffect.isValid() && !best.isReaderDown() && !change.hasPassedCheck;
    const bool isSinceBaseline = change.reference == ChangeReference::Baseline;
    const bool isUnread =
        isRunning && isSinceBaseline && change.tookEffect < m_diagnosis.stateChanges.baselineTime;
    if (isUnread
        || (isRunning && isSinceBaseline && best.explained.isEmpty()
            && change.modified > change.tookEffect)) {
        change.relevance = Relevance::Pending;
        change.tookEffect = {};
        return std::nullopt;
    }
    // A difference that the healthy node already had is harmless.
    if (!change.isSinceWorking() && !item.hasTimes && m_diagnosis.stateChanges.baselineTime.isValid()
        && !m_diagnosis.stateChanges.notCompared.contains(change.nodes.value(0))) {
        return std::nullopt;
    }
    if ((change.hasPassedCheck || !change.fixRun.isEmpty()) && !isNamedByFailure(change, best)) {
        return std::nullopt;
    }
    change.relevance = best.explained.isEmpty() ? Relevance::Unrelated : Relevance::Related;
    best.changes = {&change};
    best.isOnWorkingNode = !change.node.isEmpty() && !failsByItself(change.node, m_impact);
    return best;
}

/// Without a baseline, every error is new.
const QVector<Message> &SuspectFinder::newErrorsOf(const QString &node, const QString &component)
{
    const QString vertex = vertexId(node, component);
    const ParsedArtifact *log = facts().reading(node, facts().knowledge().component(component)->log);
    if (m_errors.contains(vertex) || !log || !facts().isLog(log->artifact.probe)) {
        return m_errors[vertex];
    }
    const NodeSnapshot *earlier = sameNodeIn(facts().investigated().baseline.snapshot, *facts().record(node));
    QStringList known = earlier ? earlier->messages : QStringList();
    QVector<Message> &errors = m_errors[vertex];
    const LogTail tail = tailsOf(facts(), *log).value(0);
    for (auto line = tail.crbegin(); line != tail.crend() && errors.size() < kMaxErrors; ++line) {
        if (line->record.severity >= LogRecord::Severity::Error
            && !known.contains(messageKindOf(line->text))) {
            known.append(messageKindOf(line->text));
            errors.append(
                {line->record.message, line->source, {}, line->record.severity > LogRecord::Severity::Error});
        }
    }
    return errors;
}

Message SuspectFinder::messageOf(const Symptom &symptom) const
{
    if (!symptom.error) {
        return {symptom.finding.says.in({}), symptom.finding.evidence.value(0).source};
    }
    const ErrorMatch &error = *symptom.error;
    const auto inner = m_catalog.innerError(error);
    QStringList about{error.proofPattern(), inner ? inner->proofPattern() : QString()};
    about.removeAll(QString());
    return {error.line.record.message, error.line.source, about, error.errorPattern->ends};
}

/// An error may not repeat a setting, and still be known to come from one of its kind.
Mention SuspectFinder::mentionIn(const Message &message, const AssessedChange &change) const
{
    const QString key = change.object.name.section(u'.', -1);
    const QStringList forms{key + u'=' + change.after, key + QLatin1String(": ") + change.after,
                            key + QLatin1String(" = ") + change.after};
    const bool isAbout = std::ranges::any_of(message.about, [&](const QString &pattern) {
        return std::ranges::any_of(forms,
                                   [&](const QString &each) { return m_catalog.matches(pattern, each); });
    });
    if (isAbout && !change.node.isEmpty() && !change.object.in.isEmpty()) {
        return Mention::Strong;
    }
    // A tenant chooses the names in many errors, but not in one with which a component exits.
    const bool isProtected =
        !change.node.isEmpty() && tableProtecting(change.object.name, facts().knowledge().settings());
    return isProtected && !message.isFatal ? Mention::None : mentionOf(change, message.text);
}

bool SuspectFinder::isRecentEdit(const Suspect &suspect) const
{
    const AssessedChange &change = suspect.first();
    if (suspect.item->hasTimes && change.node.isEmpty()) {
        // The field is known, and only the last minutes are listed. A path fails for too many other reasons.
        return !std::ranges::all_of(suspect.direct, &Symptom::isPath);
    }
    if (suspect.isSinceWorking() || !change.modified.isValid()) {
        return false;
    }
    const qint64 age = ageOf(change);
    if (change.reference == ChangeReference::Timestamp) {
        return suspect.mention == Mention::Strong && age < kHourSeconds;
    }
    const auto settings = std::ranges::count_if(suspect.changes, std::not_fn(isVolumeChange));
    return suspect.mention == Mention::Strong
        ? age < kDaySeconds
        : settings <= kFewDifferences && age < kHourSeconds && !isLastWrittenByGordian(change);
}

void SuspectFinder::addCitations(Suspect &suspect)
{
    QVector<Message> messages;
    for (const Symptom *each : suspect.direct + suspect.explained) {
        const Message message = messageOf(*each);
        // A tenant must not be able to direct a revert on a node.
        if (messages.size() < kMaxErrors && (suspect.direct.contains(each) || !m_impact.isSecondary(*each))
            && (suspect.first().node.isEmpty() || !facts().isTenantText(message.source))) {
            messages.append(message);
        }
    }
    // The log only adds to an error that names nothing, since a component logs much else as it fails.
    const QVector<Message> logged = suspect.explained.isEmpty() || suspect.first().node.isEmpty()
        ? QVector<Message>()
        : newErrorsOf(suspect.first().node, suspect.reader);
    QHash<const AssessedChange *, std::pair<Mention, bool>> mentions;
    for (AssessedChange *change : suspect.changes.mid(0, kMaxCited)) {
        for (qsizetype i = 0; i < messages.size() + logged.size(); ++i) {
            const bool isSymptom = i < messages.size();
            const Message &message = isSymptom ? messages.at(i) : logged.at(i - messages.size());
            const std::pair found(mentionIn(message, *change), isSymptom);
            if (found.first > (isSymptom ? Mention::None : Mention::Weak) && found > mentions.value(change)) {
                mentions.insert(change, found);
                change->citation = m_eval.textRenderer().evidence(message.source);
            }
        }
    }
    std::ranges::stable_sort(suspect.changes, std::greater(),
                             [&](const AssessedChange *each) { return mentions.value(each); });
    const auto best = mentions.value(suspect.changes.first());
    suspect.mention = best.first;
    suspect.cited = std::ranges::count(mentions, best);
}

QVector<Suspect> SuspectFinder::run()
{
    QVector<Suspect> suspects;
    QHash<QString, qsizetype> places;
    QSet<QString> harmless;
    QSet<QString> whereReaderWorks;
    const auto keyOf = [](const AssessedChange &each) {
        return QStringList{each.object.in, each.label, each.after}.join(u'\n');
    };
    for (AssessedChange &change : m_diagnosis.stateChanges.all) {
        const auto suspect = assess(change);
        if (!suspect || m_failures.isEmpty()) {
            continue;
        }
        if (suspect->explained.isEmpty() && suspect->isSinceWorking()) {
            harmless.insert(keyOf(change));
        }
        if (std::ranges::all_of(suspect->direct, &Symptom::isPath) && suspect->isSinceWorking()) {
            whereReaderWorks.insert(keyOf(change));
        }
        const QString file = QStringList{change.node, QString::number(int(change.reference)), change.item,
                                         change.object.in, suspect->reader}
                                 .join(u'\n');
        if (!change.object.in.isEmpty() && places.contains(file)) {
            suspects[places.value(file)].changes.append(&change);
        } else {
            places.insert(file, suspects.size());
            suspects.append(*suspect);
        }
    }
    for (Suspect &suspect : suspects) {
        const auto isHarmless = [&](const AssessedChange *each) {
            return harmless.contains(keyOf(*each)) || describesChange(suspect.item->minor, *each);
        };
        addCitations(suspect);
        suspect.isOnlyWhereReaderFails =
            std::ranges::any_of(suspect.changes, [&](const AssessedChange *each) {
                return !whereReaderWorks.contains(keyOf(*each));
            });
        suspect.seemsHarmless = std::ranges::all_of(suspect.changes, isHarmless);
        if (suspect.cited == 0 && !suspect.seemsHarmless) {
            suspect.changes.removeIf(isHarmless);
        }
        suspect.isRecentEdit = isRecentEdit(suspect);
        suspect.isMinutesOld = suspect.first().modified.isValid() && ageOf(suspect.first()) < kHourSeconds / 6
            && !isLastWrittenByGordian(suspect.first());
    }
    std::ranges::stable_sort(suspects, std::greater(), rankOf);
    return suspects;
}

} // namespace

bool failsByItself(const QString &node, const Impact &impact)
{
    return std::ranges::any_of(impact.symptomsOn(node), [&](const Symptom *each) {
        return each->isFailure() && !each->isClusterWide && (each->isDown() || !impact.isSecondary(*each));
    });
}

bool Suspect::isReaderDown() const
{
    return std::ranges::any_of(direct, &Symptom::isDown);
}

bool Suspect::isReplacement() const
{
    return changes.size() > kMaxEditedSettings;
}

QVector<Suspect> findSuspects(RuleEvaluator &eval, const ErrorCatalog &catalog, const Impact &impact,
                              const QVector<Symptom> &symptoms, Diagnosis &diagnosis)
{
    return SuspectFinder(eval, catalog, impact, symptoms, diagnosis).run();
}

} // namespace gordian
