// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "report/summary/workloadsummary.h"

#include "core/json.h"
#include "core/lists.h"
#include "kube/containers.h"
#include "report/summary/caseformatter.h"

#include <algorithm>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

qsizetype podsIn(const FailureGroup &group)
{
    return std::accumulate(
        group.workloads.cbegin(), group.workloads.cend(), qsizetype(0),
        [](qsizetype sum, const AffectedWorkload &each) { return sum + each.pods.size(); });
}

ReportedLink linkOf(const ObjectLink &link, const CaseFormatter &words)
{
    static const QMap<QString, QString> icons{{u"Pod"_s, u"cube"_s},
                                              {u"Node"_s, u"host"_s},
                                              {u"Service"_s, u"proxy"_s},
                                              {u"Secret"_s, u"key"_s},
                                              {u"ConfigMap"_s, u"file"_s},
                                              {u"StorageClass"_s, u"database"_s},
                                              {u"PersistentVolume"_s, u"disk"_s},
                                              {u"PersistentVolumeClaim"_s, u"disk"_s}};
    const kube::Ref ref = kube::Ref::fromText(link.object);
    return {link.object, ref.kind, ref.name,
            link.isMissing ? words.say(QT_TRANSLATE_NOOP("report", "Does not exist")) : link.status,
            icons.value(ref.kind, u"container"_s)};
}

ReportedWorkload workloadOf(const AffectedWorkload &affected, const CaseFormatter &words)
{
    const kube::Ref ref = kube::Ref::fromText(affected.subject);
    const ObjectLink *own = findBy(affected.chain, affected.subject, &ObjectLink::object);
    return {ref.path(),
            ref.kind,
            ref.kind == u"Namespace" ? ref.name : ref.space,
            own ? own->status : QString(),
            affected.pods,
            mapped(affected.chain, [&](const ObjectLink &each) { return linkOf(each, words); })};
}

/// The stated cause that is the group's own, or that explains its finding.
const CauseVerdict *causeOf(const FailureGroup &group, const Diagnosis &diagnosis)
{
    const auto isStated = [](const CauseVerdict &each) { return each.confidence != Confidence::Possible; };
    const CauseVerdict *own = findIf(
        diagnosis.causes, [&](const CauseVerdict &each) { return isStated(each) && each.id == group.id; });
    return own ? own : findIf(diagnosis.causes, [&](const CauseVerdict &each) {
        return isStated(each) && each.explains.contains(group.node + u'/' + group.id);
    });
}

ReportedGroup groupOf(const FailureGroup &group, const CaseFormatter &words,
                      const QVector<ReportedCause> &stated)
{
    ReportedGroup shown;
    shown.node = group.node;
    shown.hasCause = group.hasCause;
    shown.title = words.in(group.title);
    shown.machine = words.isPasted(words.input().diagnosis.workloads->source) ? group.machine : QString();
    shown.evidence = mapped(group.evidence, [&](const Evidence &each) { return words.quote(each); });
    shown.workloads =
        mapped(group.workloads, [&](const AffectedWorkload &each) { return workloadOf(each, words); });
    shown.steps = mapped(group.steps, [&](const FixStep &each) {
        return ReportedStep{words.in(each.text), each.command, words.in(each.risk)};
    });
    const QString names =
        words.list(mapped(shown.workloads, [](const ReportedWorkload &each) { return each.name; }));
    shown.detail = group.status.isEmpty() ? names : QString(group.status + u" · "_s + names);
    if (const qsizetype pods = podsIn(group); pods > 0) {
        shown.podCount = pods == 1
            ? words.say(QT_TRANSLATE_NOOP("report", "1 pod"))
            : words.say(QT_TRANSLATE_NOOP("report", "%1 pods")).arg(words.phrases().number(pods));
    }
    const CauseVerdict *cause = causeOf(group, words.input().diagnosis);
    if (const ReportedCause *reported = cause ? findBy(stated, cause->id, &ReportedCause::id) : nullptr) {
        shown.cause = cause->id;
        shown.node = cause->node;
        shown.hasCause = true;
        shown.isConfirmed = cause->confidence == Confidence::Confirmed;
        shown.hasFix = !cause->advertisedFixes().isEmpty();
        shown.explainedBy = cause->id == group.id ? QString() : reported->sentence;
        shown.steps = cause->id == group.id ? shown.steps : QVector<ReportedStep>();
    }
    return shown;
}

QString headlineOf(const WorkloadCoverage &covered, qsizetype failing, const CaseFormatter &words)
{
    qsizetype shared = 0;
    for (const FailureGroup &group : covered.groups) {
        shared = group.hasCause ? std::max(shared, podsIn(group)) : shared;
    }
    const auto number = [&](qsizetype count) { return words.phrases().number(count); };
    if (!covered.arePodsRead) {
        return words.say(QT_TRANSLATE_NOOP("report", "No pods were read"));
    }
    if (failing == 0) {
        return words.say(!covered.groups.isEmpty()
                             ? QT_TRANSLATE_NOOP("report", "No pod is failing, but other objects are")
                             : covered.unread.isEmpty()
                             ? QT_TRANSLATE_NOOP("report", "No failing pods")
                             : QT_TRANSLATE_NOOP("report", "No failing pods among those that were read"));
    }
    return failing == 1 ? words.say(QT_TRANSLATE_NOOP("report", "1 pod is failing"))
        : shared < 2    ? words.say(QT_TRANSLATE_NOOP("report", "%1 pods are failing")).arg(number(failing))
                        : words.say(QT_TRANSLATE_NOOP("report", "%1 pods are failing; %2 share one cause"))
                           .arg(number(failing), number(shared));
}

/// One reason of each sort, that for the pods first. A refusal names its resource after the first colon.
QString reasonsOf(QVector<ListFailure> failures, const CaseFormatter &words)
{
    constexpr qsizetype kMaxReasons = 3;
    std::ranges::stable_partition(failures, [](const ListFailure &each) { return each.resource == u"pods"; });
    QSet<QString> sorts;
    QStringList reasons;
    for (const ListFailure &each : std::as_const(failures)) {
        const QString unexpected =
            words.say(QT_TRANSLATE_NOOP("report", "the reply was not a list of objects"));
        const QString reason = !each.isUnexpectedReply ? each.message
            : each.message.isEmpty()                   ? unexpected
                                                       : u"%1: %2"_s.arg(unexpected, each.message);
        if (const QString sort = reason.section(u": "_s, 0, 0); !sorts.contains(sort)) {
            sorts.insert(sort);
            reasons.append(reason);
        }
    }
    return reasons.mid(0, kMaxReasons).join(u"; ");
}

QString countsOf(const QMap<QString, int> &kinds, const CaseFormatter &words)
{
    constexpr qsizetype kMaxKinds = 12;
    QStringList counts = mapped(kinds.keys().mid(0, kMaxKinds), [&](const QString &kind) {
        return u"%1 (%2)"_s.arg(kind, words.phrases().number(kinds.value(kind)));
    });
    if (kinds.size() > kMaxKinds) {
        counts.append(words.say(QT_TRANSLATE_NOOP("report", "and %1 more")).arg(kinds.size() - kMaxKinds));
    }
    return counts.join(u", ");
}

ObjectRow podRow(const kube::Object &pod)
{
    const Json json = pod.parsed();
    QStringList words{pod.ref.path(), pod.nodeName, kube::selectorText(pod.labels)};
    for (const Json &container : kube::listOf(json, "spec.containers")) {
        words += textAt(container, "image");
    }
    const Json::array_t &statuses = kube::listOf(json, "status.containerStatuses");
    const QString ready =
        u"%1/%2"_s
            .arg(std::ranges::count_if(statuses, [](const Json &each) { return isTrueAt(each, "ready"); }))
            .arg(kube::listOf(json, "spec.containers").size());
    return {pod.ref.text(),
            pod.ref.space,
            {pod.ref.space, pod.ref.name, ready, kube::statusOf(pod), QString::number(pod.restarts),
             pod.nodeName},
            words.join(u' ').toLower()};
}

ObjectRow eventRow(const kube::Object &event)
{
    const Json json = event.parsed();
    const QStringList cells{kube::timeOfEvent(json).left(19).replace(u'T', u' '), event.ref.space,
                            kube::textOf(json, "involvedObject.kind") + u' '
                                + kube::textOf(json, "involvedObject.name"),
                            textAt(json, "reason"), textAt(json, "message")};
    return {event.ref.text(), event.ref.space, cells, cells.join(u' ').toLower(),
            textAt(json, "type") == u"Warning"};
}

} // namespace

WorkloadSummary summarizeWorkloads(const CaseFormatter &words, const Narrative &narrative)
{
    const std::optional<WorkloadCoverage> &covered = words.input().diagnosis.workloads;
    if (!covered) {
        return {};
    }
    WorkloadSummary summary;
    QVector<FailureGroup> groups = covered->groups;
    std::ranges::stable_sort(groups, std::greater(), podsIn);
    const QVector<ReportedCause> stated = narrative.causes + narrative.otherIssues;
    qsizetype failing = 0;
    for (const FailureGroup &group : std::as_const(groups)) {
        failing += podsIn(group);
        summary.groups.append(groupOf(group, words, stated));
    }
    std::ranges::stable_partition(summary.groups, &ReportedGroup::hasCause);
    const auto number = [&](qsizetype count) { return words.phrases().number(count); };
    summary.headline = headlineOf(*covered, failing, words);
    summary.isComplete = covered->unread.isEmpty();
    summary.coverage = words.say(QT_TRANSLATE_NOOP("report", "Pods checked: %1")).arg(number(covered->pods));
    summary.coverage =
        (QStringList{summary.coverage} + objectGaps(words) + QStringList{notCheckedIn(words)}).join(u". ");
    summary.others =
        words.say(QT_TRANSLATE_NOOP("report", "Starting: %1 · Ready or completed: %2"))
            .arg(number(covered->startingPods), number(covered->pods - covered->startingPods - failing));
    return summary;
}

QStringList objectGaps(const CaseFormatter &words)
{
    const std::optional<WorkloadCoverage> &covered = words.input().diagnosis.workloads;
    QStringList gaps;
    if (covered && !covered->unread.isEmpty()) {
        const QString what = covered->isEmpty
            ? words.say(QT_TRANSLATE_NOOP("report", "Could not read the API objects"))
            : words.say(QT_TRANSLATE_NOOP("report", "Could not read all of: %1"))
                  .arg(words.list(covered->unread));
        const QString why = reasonsOf(covered->listFailures, words);
        gaps.append(why.isEmpty() ? what : u"%1 (%2)"_s.arg(what, why));
    }
    if (covered && !covered->uncheckedKinds.isEmpty()) {
        gaps.append(words.say(QT_TRANSLATE_NOOP("report", "Objects that were not checked: %1"))
                        .arg(countsOf(covered->uncheckedKinds, words)));
    }
    return gaps;
}

QString notCheckedIn(const CaseFormatter &words)
{
    const std::optional<WorkloadCoverage> &covered = words.input().diagnosis.workloads;
    if (!covered || !covered->arePodsRead) {
        return words.say(
            QT_TRANSLATE_NOOP("report",
                              "Not checked: workloads, Services, Ingresses, Gateways, custom resources, most "
                              "other API objects, and the settings and traffic of applications"));
    }
    QStringList sentences{words.say(QT_TRANSLATE_NOOP(
        "report",
        "Not checked: Ingresses, Gateways, custom resources, and the settings and traffic of applications"))};
    if (!covered->idleServices.isEmpty()) {
        sentences << words.say(QT_TRANSLATE_NOOP("report", "No pods were found for these Services: %1"))
                         .arg(words.list(covered->idleServices));
    }
    if (!covered->ownResolvers.isEmpty()) {
        sentences << words.say(QT_TRANSLATE_NOOP("report", "Cluster DNS is bypassed by the dnsPolicy of %1"))
                         .arg(words.list(covered->ownResolvers));
    }
    return sentences.join(u". ");
}

ObjectTables tabulateObjects(const CaseFormatter &words)
{
    const std::optional<WorkloadCoverage> &covered = words.input().diagnosis.workloads;
    const Artifact *artifact =
        covered ? words.input().investigated.artifact(covered->source, kObjectsProbe) : nullptr;
    if (!artifact) {
        return {};
    }
    ObjectTables tables;
    tables.store = std::make_shared<kube::Store>(artifact->output);
    const QString space = words.say(QT_TRANSLATE_NOOP("report", "Namespace"));
    tables.podHeads = QStringList{space,
                                  words.say(QT_TRANSLATE_NOOP("report", "Pod")),
                                  u"Ready"_s,
                                  words.say(QT_TRANSLATE_NOOP("report", "Status")),
                                  words.say(QT_TRANSLATE_NOOP("report", "Restarts")),
                                  words.say(QT_TRANSLATE_NOOP("report", "Node"))};
    tables.eventHeads = QStringList{words.say(QT_TRANSLATE_NOOP("report", "Last seen (UTC)")), space,
                                    words.say(QT_TRANSLATE_NOOP("report", "Object")),
                                    words.say(QT_TRANSLATE_NOOP("report", "Reason")),
                                    words.say(QT_TRANSLATE_NOOP("report", "Message"))};
    QSet<QString> failing;
    for (const FailureGroup &group : covered->groups) {
        for (const AffectedWorkload &each : group.workloads) {
            failing += QSet(each.pods.cbegin(), each.pods.cend());
            tables.namespaces += kube::Ref::fromText(each.subject).space;
        }
    }
    for (const kube::Object *pod : tables.store->all(u"Pod"_s)) {
        tables.pods.emplace_back(podRow(*pod)).isFailing = failing.contains(pod->ref.text());
        tables.namespaces += pod->ref.space;
    }
    std::ranges::stable_partition(tables.pods, &ObjectRow::isFailing);
    tables.events =
        mapped(tables.store->all(u"Event"_s), [](const kube::Object *each) { return eventRow(*each); });
    std::ranges::stable_sort(tables.events, std::greater(),
                             [](const ObjectRow &row) { return row.cells.first(); });
    tables.namespaces.removeDuplicates();
    tables.namespaces.removeAll(QString());
    tables.namespaces.sort();
    for (const kube::Object *node : tables.store->all(u"Node"_s)) {
        if (node->labels.contains(u"node-role.kubernetes.io/control-plane"_s)) {
            tables.controlPlane += kube::addressOf(*node);
        }
    }
    return tables;
}

QString ObjectTables::yamlOf(const QString &object) const
{
    const kube::Object *found = store ? store->find(kube::Ref::fromText(object)) : nullptr;
    return found ? kube::yamlOf(*found) : QString();
}

} // namespace gordian
