// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "remedy/offers.h"

#include "core/fixing/confinement.h"
#include "core/fixing/workaround.h"
#include "core/lists.h"
#include "core/text/glob.h"
#include "knowledge/knowledgebase.h"
#include "remedy/changetext.h"
#include "remedy/editor.h"
#include "remedy/locate.h"
#include "remedy/objectnames.h"
#include "remedy/readers.h"
#include "remedy/resources/resource.h"
#include "state/diff.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

using Changed = QVector<AssessedChange *>;

bool isSettingOrFlag(const Change &change)
{
    return change.object.kind == ObjectKind::Setting || change.object.kind == ObjectKind::Flag;
}

/// "pod ADDRESS …"
bool isInPod(const ObjectRef &object)
{
    return (object.in.isEmpty() ? object.name : object.in).startsWith(u"pod ");
}

/// A message names what a pod refers to without its namespace: serviceaccount "coredns".
ObjectRef inNamespaceOf(const ObjectRef &workload, const ObjectRef &named)
{
    const auto object =
        named.kind == ObjectKind::ApiObject ? apiNameOf(QString(named.name).remove(u'"')) : std::nullopt;
    return object && object->space.isEmpty()
        ? ObjectRef{named.kind,
                    ApiName{object->kind, apiNameOf(workload.name)->space, object->name, {}}.shown(),
                    {}}
        : ObjectRef();
}

/// One that drops packets may be there for security.
bool onlyDiverts(const Change &change)
{
    static const QRegularExpression rule(
        uR"(\A-t (?:raw|mangle|nat) -A (?:PREROUTING|FORWARD|OUTPUT|POSTROUTING) .*(?:-j (?:NOTRACK|[SD]NAT|REDIRECT|MARK)|--notrack))"_s);
    static const QRegularExpression route(uR"(\A[\d.]+(?:/\d+)? via )"_s);
    return change.object.name.contains(change.object.kind == ObjectKind::Rule ? rule : route);
}

QVector<Change> placedChanges(const KnownRepair &repair, const RemedyContext &context)
{
    QVector<Change> placed;
    for (const Change &each : repair.changes) {
        placed += placesOf(each, context);
    }
    return placed;
}

QVector<Fix> fixesOfRepair(const KnownRepair &repair, const RemedyContext &context)
{
    QVector<Fix> parts =
        fixOfChanges(placedChanges(repair, context), Trial::MustHelp, context).value_or(ChangeFix()).parts;
    for (Fix &part : parts) {
        part.affects = {u"*"_s}; // only the pack itself can name a protected setting
        part.revisions += repair.revision.isEmpty() ? QStringList() : QStringList{repair.revision};
        part.pathValues += repair.pathValues;
        part.paths += repair.pathValues;
    }
    return parts;
}

/// Does nothing unless `change` gives a value to the object of `editor`.
void suggestFirst(const Change &change, ChangeEditor &editor)
{
    if (change.operation == Operation::Set && !change.value.isEmpty()
        && change.object == editor.draft.object) {
        editor.candidates.removeIf([&](const Change &each) { return each.value == change.value; });
        editor.candidates.prepend(change);
    }
}

/// If the reference of `difference` lacks the object of `editor`.
void suggestRemoval(const AssessedChange &difference, ChangeEditor &editor)
{
    const Change &draft = editor.draft;
    if (!difference.before.isEmpty() || difference.object != draft.object
        || draft.operation == Operation::Remove || difference.reference == ChangeReference::Timestamp
        || !operationsOn(draft.object.kind).contains(Operation::Remove)) {
        return;
    }
    const ValueSource source = difference.reference == ChangeReference::Defaults ? ValueSource::Default
        : difference.reference == ChangeReference::Peers                         ? ValueSource::Peer
                                                                                 : ValueSource::Baseline;
    editor.candidates.prepend(
        {draft.node, draft.object, Operation::Remove, {}, draft.current, source, difference.referenceName});
}

class OfferChooser {
public:
    OfferChooser(Diagnosis &diagnosis, const RemedyContext &context, const OfferEvidence &evidence)
        : m_diagnosis(diagnosis),
          m_context(context),
          m_evidence(evidence)
    {
    }
    void chooseFor(CauseVerdict &cause) const;

private:
    bool isKnown(const CauseVerdict &cause) const { return m_context.knowledge.cause(cause.id); }
    bool isRestricted(const CauseVerdict &cause) const;
    bool mayChangeUnasked(const Change &change) const;
    Changed differencesOf(const CauseVerdict &cause) const;
    std::optional<Change> draftFor(const CauseVerdict &cause, const Changed &differences) const;
    std::optional<ChangeEditor> editorNear(const CauseVerdict &cause) const;
    std::optional<Change> firstLocated(const QVector<ObjectRef> &objects, const CauseVerdict &cause) const;
    std::optional<Change> replacementOfPod(const ObjectRef &object) const;
    std::optional<Change> knownChange(const CauseVerdict &cause, Change draft) const;
    QVector<Fix> fixesOf(const Change &change) const;
    QVector<Fix> fixesAskingForValue(Change change) const;
    void addRepair(CauseVerdict &cause, const QVector<Change> &repair) const;
    QVector<Fix> fixesForDifference(const AssessedChange &difference) const;
    void addReverts(CauseVerdict &cause, const Changed &differences) const;

    Diagnosis &m_diagnosis;
    const RemedyContext &m_context;
    const OfferEvidence &m_evidence;
};

/// With a repair or a condition, the pack has said when it is safe to fix this cause.
bool OfferChooser::isRestricted(const CauseVerdict &cause) const
{
    const CauseRule *own = m_context.knowledge.cause(cause.id);
    return (own && !own->repairs.isEmpty())
        || anyGlobMatches(m_context.distributionOf(cause.node).exemptions, u"fix:"_s + cause.id)
        || std::ranges::any_of(m_context.knowledge.fixes(), [&](const FixRule &rule) {
               return rule.condition && rule.causes.contains(cause.id);
           });
}

/// The planner would refuse a protected setting, but only after the operator has answered the question.
bool OfferChooser::mayChangeUnasked(const Change &change) const
{
    const bool isOfFile = isSettingOrFlag(change) || change.object.kind == ObjectKind::File;
    // If the lost manifest named another data directory, etcd would start as a new, empty cluster.
    const QString etcd = m_context.distributionOf(change.node).filled(u"{path.manifests}/etcd.yaml"_s);
    return change.object.name != etcd
        && !(isSettingOrFlag(change) && tableProtecting(change.object.name, m_context.knowledge.settings()))
        && (!isOfFile || !readersOf(change.container(), change.node, m_context).isEmpty());
}

Changed OfferChooser::differencesOf(const CauseVerdict &cause) const
{
    Changed found;
    for (const QString &id : cause.changes) {
        const auto each = std::ranges::find(m_diagnosis.stateChanges.all, id, &AssessedChange::id);
        found += each == m_diagnosis.stateChanges.all.end() ? Changed() : Changed{&*each};
    }
    return found;
}

/// The object that the cause names, or else what has changed, the object at the end of a workload's chain, or
/// the manifest of the program that fails.
std::optional<Change> OfferChooser::draftFor(const CauseVerdict &cause, const Changed &differences) const
{
    // A tenant must not choose what the operator is invited to change.
    const ObjectRef own = m_evidence.hasUntrustedObject(cause) ? ObjectRef() : cause.fault.object;
    if (auto replacement = replacementOfPod(own)) {
        return replacement;
    }
    QVector<ObjectRef> objects = QList{own} + mapped(differences, &AssessedChange::object);
    for (const FailureGroup &group :
         m_diagnosis.workloads ? m_diagnosis.workloads->groups : QVector<FailureGroup>()) {
        const AffectedWorkload workload = group.workloads.value(0);
        if (group.hasCause && cause.explains.contains(group.node + u'/' + group.id)) {
            const QString last = workload.chain.value(workload.chain.size() - 1).object;
            objects.append({ObjectKind::ApiObject, last.startsWith(u"Pod ") ? QString() : last, {}});
            objects.append({ObjectKind::ApiObject, workload.subject, {}});
        }
    }
    if (own.kind == ObjectKind::ApiField) {
        objects.append({ObjectKind::ApiObject, own.in, {}});
    }
    const QString manifests = m_context.distributionOf(cause.node).filled(u"{path.manifests}/"_s);
    const ObjectRef manifest{ObjectKind::File, manifests + own.name + u".yaml"_s, {}};
    if (own.kind == ObjectKind::Program && !currentValueOf({cause.node, manifest}, m_context).isEmpty()) {
        objects.append(manifest);
    }
    return firstLocated(objects, cause);
}

/// For an object that cannot be changed as it is named: what it mentions, or the workload of the program that
/// fails. That is enough for an editor, but not for an offer.
std::optional<ChangeEditor> OfferChooser::editorNear(const CauseVerdict &cause) const
{
    const ObjectRef own = m_evidence.hasUntrustedObject(cause) ? ObjectRef() : cause.fault.object;
    const Fault trusted{own, m_evidence.isUntrusted(cause) ? QString() : cause.fault.actual, {}, {}, {}, {}};
    QVector<ObjectRef> objects = own.name.isEmpty() || isInPod(own)
        ? QVector<ObjectRef>()
        : mentionedObjects(trusted, cause.node, m_context);
    const Component *component = m_context.knowledge.component(cause.component);
    for (const ObjectRef &workload : component ? workloadsOf(*component, m_context) : QVector<ObjectRef>()) {
        objects << inNamespaceOf(workload, own) << workload;
    }
    const auto draft = firstLocated(objects, cause);
    return draft && m_evidence.isQueried(draft->node) ? std::optional(editorFor(*draft, m_context))
                                                      : std::nullopt;
}

std::optional<Change> OfferChooser::firstLocated(const QVector<ObjectRef> &objects,
                                                 const CauseVerdict &cause) const
{
    for (const ObjectRef &object : objects) {
        if (auto draft = locatedObject(object, cause.fault.actual, cause.node, m_context)) {
            return draft;
        }
    }
    return std::nullopt;
}

/// The links, routes and rules inside a pod go away with it.
std::optional<Change> OfferChooser::replacementOfPod(const ObjectRef &object) const
{
    const QString place = object.in.isEmpty() ? object.name : object.in;
    const QString pod = isInPod(object) ? m_evidence.replaceablePodAt(place.section(u' ', 1, 1)) : QString();
    return locatedObject({ObjectKind::ApiObject, pod, {}}, {}, {}, m_context).transform([](Change draft) {
        draft.operation = Operation::Restart;
        return draft;
    });
}

/// What the cause itself says that the value should be.
std::optional<Change> OfferChooser::knownChange(const CauseVerdict &cause, Change draft) const
{
    const Fault &fault = cause.fault;
    const ObjectKind kind = draft.object.kind;
    const bool isIt =
        kind == fault.object.kind || (isSettingOrFlag(draft) && fault.object.kind == ObjectKind::Setting);
    if (!isIt || fault.expected == kMissing) {
        return std::nullopt;
    }
    draft.source = ValueSource::Rule;
    if (kind == ObjectKind::File) {
        draft = {draft.node, draft.object, Operation::Regenerate, {}, {}, ValueSource::Default};
        return fault.actual == kMissing ? std::optional(draft) : std::nullopt;
    }
    if (kind == ObjectKind::Rule || kind == ObjectKind::Route) {
        return fault.expected.isEmpty() && onlyDiverts(draft) ? std::optional(draft) : std::nullopt;
    }
    // These describe a value, but are none.
    static const QStringList states{u"valid"_s, u"present"_s, u"reachable"_s};
    const bool isValue = kind == ObjectKind::Module || kind == ObjectKind::Unit || kind == ObjectKind::Sysctl
        || (kind == ObjectKind::Link && fault.expected == u"up")
        || ((isSettingOrFlag(draft)
             || (kind == ObjectKind::ApiField && draft.object.name.startsWith(u"spec.")))
            && !states.contains(fault.expected) && !fault.expected.contains(u' '));
    draft.value = fault.expected;
    draft.sourceName = fault.expectedFrom;
    return isValue && !draft.value.isEmpty() && draft.value != draft.current ? std::optional(draft)
                                                                             : std::nullopt;
}

QVector<Fix> OfferChooser::fixesOf(const Change &change) const
{
    QVector<Fix> parts = mayChangeUnasked(change)
        ? fixOfChanges({change}, Trial::MustHelp, m_context).value_or(ChangeFix()).parts
        : QVector<Fix>();
    for (Fix &part : parts) {
        // A file that is lost enforces nothing, and gets what the cluster's configuration declares.
        part.affects = change.object.kind == ObjectKind::File ? QStringList{u"*"_s} : QStringList();
    }
    return parts;
}

/// The editor as a question, which a terminal can ask too. The value of `change`, if any, is a suggestion.
QVector<Fix> OfferChooser::fixesAskingForValue(Change change) const
{
    FixOption option{.id = u"value"_s,
                     .title =
                         bilingual("Which value should {name} have?", "Какое значение должно быть у {name}?",
                                   {{u"name"_s, change.object.name}}),
                     .isRequired = true,
                     .pattern = uR"(\S+)"_s};
    option.candidates += change.value.isEmpty() ? QStringList() : QStringList{change.value};
    change.value = u'{' + placeholderOf(option) + u'}';
    change.source = ValueSource::Operator;
    QVector<Fix> parts = isSettingOrFlag(change) || change.object.kind == ObjectKind::ApiField
        ? fixesOf(change)
        : QVector<Fix>();
    for (Fix &part : parts) {
        part.options = {option};
    }
    return parts;
}

/// Where no reference has the value of a setting, kubeadm may know it. An invalid file is left to the editor:
/// what the operator has added to it, such as an authorization flag, cannot be read and so would be lost.
QVector<Fix> OfferChooser::fixesForDifference(const AssessedChange &difference) const
{
    const bool isLost = difference.after.isEmpty()
        || (difference.object.kind != ObjectKind::File && difference.reference == ChangeReference::Defaults
            && !difference.before.isEmpty());
    return isLost && difference.obstacle != RevertObstacle::Irreversible && difference.fixRun.isEmpty()
        ? fixesOf({difference.node, difference.object, Operation::Regenerate, {}, {}, ValueSource::Default})
        : QVector<Fix>();
}

/// The fix of a known cause has been tested for it, but knows nothing else that a replaced file has lost.
void OfferChooser::addReverts(CauseVerdict &cause, const Changed &differences) const
{
    // Reverting what a fix wrote would bring back the fault that it repaired.
    if (differences.isEmpty() || !differences.first()->fixRun.isEmpty()
        || !m_evidence.isQueried(differences.first()->node)) {
        return;
    }
    Changed ofOthers = differences;
    ofOthers.removeIf([](const AssessedChange *each) { return !each->fixRun.isEmpty(); });
    const QVector<Fix> reverts = revertFixes(ofOthers, m_context, m_diagnosis.facts, m_evidence.packReverts);
    const bool asks = std::ranges::contains(cause.fixes.value(0).options, QString(), &FixOption::value);
    const bool isUnsure = !isKnown(cause) || cause.confidence != Confidence::Confirmed;
    const bool comesFirst = differences.first()->isSinceWorking()
        && (asks || isUnsure || differences.size() > kMaxEditedSettings);
    cause.fixes = comesFirst ? reverts + cause.fixes : cause.fixes + reverts;
    if (reverts.isEmpty()) {
        cause.fixes += fixesForDifference(*differences.first());
    }
}

void OfferChooser::addRepair(CauseVerdict &cause, const QVector<Change> &repair) const
{
    if (!repair.isEmpty() && !cause.repair.needsDecision) {
        cause.fixes += fixesOfRepair(cause.repair, m_context);
    } else if (!repair.isEmpty() && cause.fixes.isEmpty()) {
        cause.fixes = fixesAskingForValue(repair.first());
    }
}

void OfferChooser::chooseFor(CauseVerdict &cause) const
{
    const QVector<Change> repair = m_evidence.isQueried(cause.repair.changes.value(0).node)
        ? placedChanges(cause.repair, m_context)
        : QVector<Change>();
    addRepair(cause, repair);
    const Changed differences = differencesOf(cause);
    // The fault of such a cause is the difference, whose other side may be a glob or must be kept.
    const bool isOfDifference = !differences.isEmpty()
        && cause.id == directionOf(*differences.first()) + u'.' + differences.first()->item;
    auto draft = draftFor(cause, differences);
    draft = draft && m_evidence.isQueried(draft->node) ? draft : std::nullopt;
    if (!repair.isEmpty() && (!draft || repair.first().object.kind == ObjectKind::ApiField)) {
        const Change &first = repair.first();
        draft = {first.node, first.object, operationsOn(first.object.kind).value(0), {}, first.current};
    }
    const bool isOpen = draft && std::ranges::all_of(cause.fixes, isWorkaround) && !isRestricted(cause)
        && !m_evidence.isUntrusted(cause);
    const auto known =
        draft && !isOfDifference && repair.isEmpty() ? knownChange(cause, *draft) : std::nullopt;
    if (known && isOpen) {
        cause.fixes += fixesOf(*known);
    }
    addReverts(cause, differences);
    if (!draft) {
        cause.editor = editorNear(cause);
        return;
    }
    cause.editor = editorFor(*draft, m_context);
    if (known && !m_evidence.isUntrusted(cause)) {
        suggestFirst(*known, *cause.editor);
    }
    suggestFirst(repair.value(0), *cause.editor);
    const AssessedChange *first = differences.value(0);
    if (first) {
        suggestRemoval(*first, *cause.editor);
    }
    // A question takes one plain word, which is no answer for a unit's setting or a part of a manifest.
    const bool isNamed = isOfDifference
        ? (first->object.kind == ObjectKind::Flag || !first->object.name.contains(u'.'))
            && !first->citation.lines.isEmpty() && !first->after.isEmpty()
            && first->obstacle != RevertObstacle::Irreversible
        : !cause.fault.object.in.isEmpty() && draft->object.name.endsWith(cause.fault.object.name);
    if ((isOpen || isOfDifference) && isNamed && isSettingOrFlag(*draft)
        && std::ranges::all_of(cause.fixes, isWorkaround)) {
        cause.fixes += fixesAskingForValue(*draft);
    }
}

/// So that --fix names one object. The same object on several nodes is one fix.
void numberNamesakes(QVector<CauseVerdict> &causes)
{
    QHash<QString, QVector<ObjectRef>> objects;
    for (CauseVerdict &cause : causes) {
        QHash<QString, QString> renamed; // the parts of a fix have one ID
        for (Fix &part : cause.fixes) {
            if (!part.changes.isEmpty() && !renamed.contains(part.id)) {
                QVector<ObjectRef> &named = objects[part.id];
                const ObjectRef &own = part.changes.first().object;
                named += named.contains(own) ? QVector<ObjectRef>() : QVector{own};
                const qsizetype number = named.indexOf(own) + 1;
                renamed.insert(part.id, number == 1 ? part.id : u"%1-%2"_s.arg(part.id).arg(number));
            }
            part.id = renamed.value(part.id, part.id);
        }
    }
}

} // namespace

void chooseOffers(Diagnosis &diagnosis, const RemedyContext &context, const OfferEvidence &evidence)
{
    const OfferChooser chooser(diagnosis, context, evidence);
    for (CauseVerdict &cause : diagnosis.causes) {
        if (cause.confidence != Confidence::Possible) {
            chooser.chooseFor(cause);
        }
    }
    numberNamesakes(diagnosis.causes);
    offerCombinedFixes(diagnosis.causes, evidence.outagesOf);
    joinFixes(diagnosis.causes, evidence.isControlPlane);
}

std::optional<CauseVerdict> outrankedOffer(const QString &id, const Diagnosis &diagnosis,
                                           const RemedyContext &context)
{
    const auto offering = [](CauseVerdict cause, QVector<Fix> parts) {
        cause.fixes = {parts.takeFirst()};
        cause.laterParts = parts;
        return cause;
    };
    for (const CauseVerdict &cause : diagnosis.causes) {
        const QVector<Fix> parts = fixesOfRepair(cause.repair, context);
        if (parts.value(0).id == id && !cause.repair.needsDecision) {
            return offering(cause, parts);
        }
    }
    QVector<AssessedChange> all = diagnosis.stateChanges.all;
    for (AssessedChange &named : all) {
        if (!named.fixRun.isEmpty() || fixIdOf(changesReverting({named}, context.knowledge).value(0)) != id) {
            continue;
        }
        const QVector<Fix> parts = revertFixes({&named}, context, diagnosis.facts,
                                               [](const AssessedChange &) { return QVector<Fix>(); });
        CauseVerdict cause;
        cause.id = directionOf(named) + u'.' + named.item;
        cause.node = named.node;
        if (!parts.isEmpty()) {
            return offering(cause, parts);
        }
    }
    return std::nullopt;
}

} // namespace gordian
