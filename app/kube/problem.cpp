// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "kube/problem.h"

#include "core/json.h"

namespace gordian::kube {

using namespace Qt::StringLiterals;

Problem &Problem::quote(const Object &object, const QString &path, const Json &value)
{
    if (!value.is_null()) {
        // A message speaks for itself, and any other value reads better with its key.
        const QByteArray json = compactJson(value);
        const QByteArray member = '"' + path.section(u'.', -1).toUtf8() + "\":" + json;
        const bool isMessage = value.is_string() && (path.isEmpty() || path.endsWith(u".message"));
        quotes.append({&object, path,
                       QString::fromUtf8(isMessage                            ? json.mid(1).chopped(1)
                                             : object.text().contains(member) ? member
                                                                              : json)});
    }
    return *this;
}

Problem &Problem::quote(const Object &object, std::string_view path)
{
    return quote(object, QString::fromLatin1(QByteArrayView(path)), at(object.json(), path));
}

Problem &Problem::quoteMessage(const Object &object, const QString &path, const Json &status)
{
    message = message.isEmpty() ? textAt(status, "message") : message;
    return textAt(status, "message").isEmpty()
        ? quote(object, path, status)
        : quote(object, QString(path + u".message"_s), valueAt(status, "message"));
}

Problem &Problem::quoteEvent(const Object *event)
{
    if (event) {
        quote(*event, {}, valueAt(event->json(), "message"));
        message = message.isEmpty() ? textAt(event->json(), "message") : message;
    }
    return *this;
}

Problem &Problem::restOn(Listing listing)
{
    basis = listing == Listing::Complete ? basis : Basis::Inferred;
    return *this;
}

Problem specProblem(ProblemType type, const Store &store, const Object &pod, const QString &path)
{
    const Ref workload = store.workloadOf(pod);
    const QString spec = workload == pod.ref ? u"spec."_s
        : workload.kind == u"CronJob"        ? u"spec.jobTemplate.spec.template.spec."_s
                                             : u"spec.template.spec."_s;
    return {.type = type,
            .culprit = workload,
            .field = path.isEmpty() ? QString() : QString(spec + path),
            .node = pod.nodeName};
}

std::optional<Problem> nodeProblem(const Object &node)
{
    for (const char *status : {"False", "Unknown"}) {
        if (const Json &ready = node.isReady ? Json() : conditionOf(node.json(), "Ready", status);
            !ready.is_null()) {
            Problem problem{.type = ProblemType::NodeNotReady, .culprit = node.ref, .node = node.ref.name};
            return problem.quoteMessage(node, u"status.conditions[Ready]"_s, ready);
        }
    }
    return std::nullopt;
}

const Object *lastEvent(const Store &store, const Object &about, const QStringList &reasons)
{
    return store.lastEvent(about, [&](const Json &event) {
        return reasons.isEmpty() ? textAt(event, "type") == u"Warning"
                                 : reasons.contains(textAt(event, "reason"));
    });
}

} // namespace gordian::kube
