// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/hypotheses/objectvalues.h"

#include "core/json.h"
#include "core/lists.h"
#include "diagnose/logs/logtail.h"
#include "kube/containers.h"

#include <algorithm>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kMaxQuoteLength = 2000;

Evidence evidenceOf(const Artifact &artifact, const kube::Citation &quote)
{
    const kube::Object &object = *quote.object;
    Evidence evidence{{artifact.node, artifact.probe, QString(object.ref.text() + u", "_s + quote.field),
                       object.line, object.line},
                      artifact.command,
                      {},
                      {}};
    if (quote.field.isEmpty()) {
        const Json &event = object.json();
        evidence.source.section =
            u"Event %1, %2 %3"_s.arg(textAt(event, "reason"), kube::textOf(event, "involvedObject.kind"),
                                     kube::textOf(event, "involvedObject.name"));
        evidence.time = QDateTime::fromString(kube::timeOfEvent(event), Qt::ISODate);
        evidence.occurrences =
            std::max({1, integerAt(event, "count"), integerOr(kube::at(event, "series.count"))});
        evidence.basis = Basis::Logged;
    }
    evidence.lines = QStringList{quote.text.left(kMaxQuoteLength)};
    return evidence;
}

/// "spec.containers.0.image". Empty if a fix cannot change it: an owner reference can name anything, the
/// spec of a pod or a Job is immutable, and a key with a dot would be split.
QString editablePath(const kube::Store &store, const kube::Problem &problem)
{
    const bool isEditable = store.find(problem.culprit) && problem.culprit.kind != u"Pod"
        && problem.culprit.kind != u"Job"
        && !(problem.detail.contains(u'.') && problem.field.endsWith(problem.detail));
    return isEditable ? QString(problem.field).replace(u'[', u'.').remove(u']') : QString();
}

/// `path` is as editablePath() gives it. Null if there is no such field.
const Json *fieldAt(const Json &object, const QString &path)
{
    const Json *field = &object;
    for (const QString &key : path.split(u'.')) {
        bool isIndex = false;
        const std::size_t index = key.toUInt(&isIndex);
        field = isIndex && index < jsonItems(*field).size() ? &jsonItems(*field).at(index)
                                                            : &valueAt(*field, key.toStdString());
    }
    return field->is_null() ? nullptr : field;
}

ObjectLink linkTo(const kube::Store &store, const kube::Ref &ref)
{
    const kube::Object *object = store.find(ref);
    if (!object) {
        return {ref.text(), {}, false};
    }
    const auto count = [&](const char *path) { return integerOr(kube::at(object->json(), path)); };
    const int wanted = count("spec.replicas") + count("status.desiredNumberScheduled");
    return {ref.text(),
            ref.kind == u"Pod"          ? kube::statusOf(*object)
                : object->isTerminating ? u"Terminating"_s
                : ref.kind == u"Node"   ? (object->isReady ? u"Ready"_s : u"NotReady"_s)
                : wanted > 0
                ? u"%1/%2"_s.arg(count("status.readyReplicas") + count("status.numberReady")).arg(wanted)
                : object->phase};
}

} // namespace

QMap<QString, QString> operandsOf(const kube::Store &store, const kube::Failure &failure)
{
    const kube::Problem &problem = failure.problem;
    const auto operand = [](const kube::Ref &ref) {
        return ref.isNull() ? QString() : QString(ref.kind.toLower() + u'/' + ref.name);
    };
    const kube::Object *node = store.find({u"Node"_s, {}, problem.node});
    QMap<QString, QString> values{
        {u"object"_s, problem.culprit.text()},
        {u"kind"_s, store.find(problem.culprit) ? problem.culprit.kind.toLower() : QString()},
        {u"name"_s, problem.culprit.name},
        {u"target"_s, operand(problem.culprit)},
        {u"namespace"_s, problem.culprit.space.isEmpty() ? failure.subject.space : problem.culprit.space},
        {u"field"_s, problem.field},
        {u"path"_s, editablePath(store, problem)},
        {u"actual"_s, problem.actual},
        {u"expected"_s, problem.expected},
        {u"replacement"_s, problem.replacement},
        {u"detail"_s, problem.detail},
        {u"surplus"_s, problem.replacement.isEmpty() ? problem.detail : QString()},
        {u"amount"_s, problem.amount},
        {u"limit"_s, problem.limit},
        {u"related"_s, problem.related.text()},
        {u"related-name"_s, problem.related.name},
        {u"related-target"_s, operand(problem.related)},
        {u"container"_s, problem.container},
        {u"machine"_s, problem.node},
        {u"address"_s, node ? kube::addressOf(*node) : QString()},
        {u"workload"_s, failure.subject.text()},
        {u"pod"_s, failure.pods.isEmpty() ? QString() : failure.pods.first()->ref.name}};
    // Quotes do not keep kubectl from reading a value as an option.
    values.removeIf([](QMap<QString, QString>::iterator each) { return each->startsWith(u'-'); });
    return values;
}

KnownRepair repairOf(const kube::Store &store, const kube::Failure &failure)
{
    const kube::Problem &problem = failure.problem;
    const QString path = editablePath(store, problem);
    if (!path.startsWith(u"spec.")) {
        return {};
    }
    const Json *now = fieldAt(store.find(problem.culprit)->json(), path);
    // The store keeps more of a pod than of its template.
    if (!now && !failure.pods.isEmpty()) {
        now = fieldAt(failure.pods.first()->json(), path.section(u"template."_s, 1));
    }
    const bool isOfKey = now && now->is_object() && !problem.replacement.isEmpty();
    now = isOfKey ? &valueAt(*now, problem.detail.toStdString()) : now;
    if (!now || now->is_null() || now->is_structured()) {
        return {};
    }
    const ObjectRef field{ObjectKind::ApiField,
                          isOfKey ? QString(problem.field + u'.' + problem.detail) : problem.field,
                          problem.culprit.text()};
    const QString current = isOfKey ? jsonText(*now) : problem.actual;
    // Only the operator knows whether a workload was stopped on purpose.
    return {.changes = {{{}, field, Operation::Set, problem.replacement, current, ValueSource::Rule}},
            .pathValues = {},
            .needsDecision = isOfKey || problem.replacement.isEmpty()
                || problem.replacement != problem.expected || problem.field == u"spec.replicas"};
}

QVector<Evidence> proofOf(const FactStore &facts, const kube::Problem &problem)
{
    const Artifact &artifact = *facts.investigated().artifact(facts.objectSource(), kObjectsProbe);
    return mapped(problem.quotes, [&](const kube::Citation &each) { return evidenceOf(artifact, each); });
}

std::optional<Evidence> logOf(const RuleEvaluator &eval, const kube::Failure &failure)
{
    constexpr qsizetype kLines = 4; // as many as a report quotes
    const FactStore &facts = eval.facts();
    for (const QString &node : facts.nodes()) {
        const ParsedArtifact *logs = facts.reading(node, kPodLogsProbe);
        for (const LogTail &tail : logs ? tailsOf(facts, *logs, TenantText::Included) : QVector<LogTail>()) {
            SourceRef source = tail.last().source;
            if (std::ranges::any_of(failure.pods, [&](const kube::Object *pod) {
                    return source.section.startsWith(pod->ref.path() + u'/');
                })) {
                source.firstLine = tail.at(std::max<qsizetype>(0, tail.size() - kLines)).source.firstLine;
                return eval.textRenderer().evidence(source);
            }
        }
    }
    return std::nullopt;
}

AffectedWorkload affectedBy(const kube::Store &store, const kube::Failure &failure)
{
    const kube::Problem &problem = failure.problem;
    QVector<kube::Ref> refs{failure.subject};
    refs += failure.pods.isEmpty() ? kube::Ref() : failure.pods.first()->ref;
    if (const kube::Object *claim =
            problem.related.kind == u"PersistentVolumeClaim" ? store.find(problem.related) : nullptr) {
        refs << claim->ref
             << kube::Ref{u"StorageClass"_s, {}, kube::textOf(claim->json(), "spec.storageClassName")};
    } else if (failure.pods.isEmpty()) {
        refs << problem.related;
    }
    AffectedWorkload affected{failure.subject.text(),
                              mapped(failure.pods, [](const kube::Object *pod) { return pod->ref.text(); }),
                              {}};
    for (const kube::Ref &ref : std::as_const(refs)) {
        if (!ref.isNull() && ref != problem.culprit
            && !findBy(affected.chain, ref.text(), &ObjectLink::object)) {
            affected.chain.append(linkTo(store, ref));
        }
    }
    ObjectLink &last = affected.chain.emplace_back(linkTo(store, problem.culprit));
    using enum kube::ProblemType;
    last.isMissing =
        problem.type == ConfigMissing || problem.type == ClassMissing || problem.type == ClaimMissing;
    if (last.status.isEmpty() && !problem.field.isEmpty() && !problem.actual.isEmpty()) {
        last.status = problem.field.section(u'.', -1) + u": "_s + problem.actual;
    }
    return affected;
}

} // namespace gordian
