// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "remedy/offers.h"

#include "core/fixing/confinement.h"
#include "core/fixing/workaround.h"
#include "core/lists.h"
#include "core/text/glob.h"
#include "knowledge/knowledgebase.h"
#include "remedy/editor.h"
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

/// One that drops packets may be there for security.
bool onlyDiverts(const Change &change)
{
    static const QRegularExpression rule(
        uR"(\A-t (?:raw|mangle|nat) -A (?:PREROUTING|FORWARD|OUTPUT|POSTROUTING) .*(?:-j (?:NOTRACK|[SD]NAT|REDIRECT|MARK)|--notrack))"_s);
    static const QRegularExpression route(uR"(\A[\d.]+(?:/\d+)? via )"_s);
    return change.object.name.contains(change.object.kind == ObjectKind::Rule ? rule : route);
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
    std::optional<Change> replacementOfPod(const ObjectRef &object) const;
    std::optional<Change> knownChange(const CauseVerdict &cause, Change draft) const;
    QVector<Fix> fixesOf(const Change &change) const;
    QVector<Fix> fixesAskingForValue(const ChangeEditor &editor) const;
    QVector<Fix> fixesForDifference(const AssessedChange &difference) const;
    void addReverts(CauseVerdict &cause, const Changed &differences) const;

    Diagnosis &m_diagnosis;
    const RemedyContext &m_context;
    const OfferEvidence &m_evidence;
};

/// With a condition, the pack has said when it is safe to fix this cause.
bool OfferChooser::isRestricted(const CauseVerdict &cause) const
{
    return std::ranges::any_of(m_context.knowledge.fixes(), [&](const FixRule &rule) {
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
    for (const ObjectRef &object : std::as_const(objects)) {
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
    const QString address = place.startsWith(u"pod ") ? place.section(u' ', 1, 1) : QString();
    const QString pod = address.isEmpty() ? QString() : m_evidence.replaceablePodAt(address);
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

/// The editor as a question, which a terminal can ask too.
QVector<Fix> OfferChooser::fixesAskingForValue(const ChangeEditor &editor) const
{
    const FixOption option{.id = u"value"_s,
                           .title = bilingual("Which value should {name} have?",
                                              "Какое значение должно быть у {name}?",
                                              {{u"name"_s, editor.draft.object.name}}),
                           .isRequired = true,
                           .pattern = uR"(\S+)"_s};
    Change change = editor.draft;
    change.value = u'{' + placeholderOf(option) + u'}';
    QVector<Fix> parts = isSettingOrFlag(change) ? fixesOf(change) : QVector<Fix>();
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

void OfferChooser::chooseFor(CauseVerdict &cause) const
{
    const Changed differences = differencesOf(cause);
    // The fault of such a cause is the difference, whose other side may be a glob or must be kept.
    const bool isOfDifference = !differences.isEmpty()
        && cause.id == directionOf(*differences.first()) + u'.' + differences.first()->item;
    auto draft = draftFor(cause, differences);
    draft = draft && m_evidence.isQueried(draft->node) ? draft : std::nullopt;
    const bool isOpen = draft && std::ranges::all_of(cause.fixes, isWorkaround) && !isRestricted(cause)
        && !m_evidence.isUntrusted(cause);
    const auto known = draft && !isOfDifference ? knownChange(cause, *draft) : std::nullopt;
    if (known && isOpen) {
        cause.fixes += fixesOf(*known);
    }
    addReverts(cause, differences);
    if (!draft) {
        return;
    }
    cause.editor = editorFor(*draft, m_context);
    QVector<Change> &candidates = cause.editor->candidates;
    if (known && known->operation == Operation::Set && !m_evidence.isUntrusted(cause)) {
        candidates.removeIf([&](const Change &each) { return each.value == known->value; });
        candidates.prepend(*known);
    }
    const AssessedChange *first = differences.value(0);
    if (first && first->before.isEmpty() && first->object == draft->object
        && draft->operation != Operation::Remove && first->reference != ChangeReference::Timestamp
        && operationsOn(draft->object.kind).contains(Operation::Remove)) {
        const bool isDefault = first->reference == ChangeReference::Defaults;
        const ValueSource source = isDefault             ? ValueSource::Default
            : first->reference == ChangeReference::Peers ? ValueSource::Peer
                                                         : ValueSource::Baseline;
        candidates.prepend({draft->node,
                            draft->object,
                            Operation::Remove,
                            {},
                            draft->current,
                            source,
                            first->referenceName});
    }
    // A question takes one plain word, which is no answer for a unit's setting or a part of a manifest.
    const bool isNamed = isOfDifference
        ? (first->object.kind == ObjectKind::Flag || !first->object.name.contains(u'.'))
            && !first->citation.lines.isEmpty() && !first->after.isEmpty()
            && first->obstacle != RevertObstacle::Irreversible
        : !cause.fault.object.in.isEmpty() && draft->object.name.endsWith(cause.fault.object.name);
    if ((isOpen || isOfDifference) && isNamed && std::ranges::all_of(cause.fixes, isWorkaround)) {
        cause.fixes += fixesAskingForValue(*cause.editor);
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
}

} // namespace gordian
