// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "kube/containers.h"

#include "core/json.h"
#include "kube/volumes.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian::kube {

using namespace Qt::StringLiterals;

namespace {

using enum ProblemType;

constexpr int kLoopRestarts = 3;
constexpr int kLoopSeconds = 10 * 60; // a container that runs longer is not backed off

bool endedBySignal(const Json &exit)
{
    return valueAt(exit, "exitCode") == 137 || valueAt(exit, "exitCode") == 143; // SIGKILL, SIGTERM
}

int occurrencesOf(const Object &event)
{
    return std::max(integerAt(event.json(), "count"), integerOr(at(event.json(), "series.count")));
}

/// A ConfigMap or a Secret that a pod needs.
struct Reference {
    QString kind;
    QString name;
    QString key;
    QString path; ///< in the pod
    const Json *value = nullptr;
};

void findReferences(const Json &value, const QString &path, QVector<Reference> &found)
{
    const Json::array_t &items = jsonItems(value);
    for (std::size_t i = 0; i < items.size(); ++i) {
        findReferences(items[i], u"%1[%2]"_s.arg(path).arg(i), found);
    }
    for (const auto &[key, member] : jsonMembers(value)) {
        const QString below = path + u'.' + QString::fromStdString(key);
        if (member.is_object() && (key.starts_with("configMap") || key.starts_with("secret"))) {
            found.append({key.starts_with("secret") ? u"Secret"_s : u"ConfigMap"_s,
                          textAt(member, "name") + textAt(member, "secretName"), textAt(member, "key"), below,
                          &member});
        } else {
            findReferences(member, below, found);
        }
    }
}

/// Gordian reads neither kind, so the kubelet must have named what is missing.
std::optional<Problem> referenceProblem(const Object &pod, const QString &message)
{
    QVector<Reference> references;
    findReferences(valueAt(pod.json(), "spec"), u"spec"_s, references);
    for (const Reference &each : std::as_const(references)) {
        const Ref ref{each.kind, pod.ref.space, each.name};
        const auto says = [&](const QString &text) {
            return QString(message + u' ').contains(text, Qt::CaseInsensitive);
        };
        const bool lacksKey = says(u"key %1 in %2 "_s.arg(each.key, ref.text()));
        if (lacksKey || says(u"%1 \"%2\" not found"_s.arg(ref.kind, ref.name))
            || says(u"%1s \"%2\" not found"_s.arg(ref.kind, ref.name))) {
            Problem problem{.type = lacksKey ? KeyMissing : ConfigMissing,
                            .culprit = ref,
                            .detail = lacksKey ? each.key : QString()};
            return problem.quote(pod, each.path, *each.value);
        }
    }
    return std::nullopt;
}

/// One container, with its spec and its status.
class Container {
public:
    Container(const Store &store, const Object &pod, bool isInit, const Json &status);
    std::optional<Problem> problem() const;

private:
    Problem problemWith(ProblemType type, std::string_view field = {}) const;
    QString statusPath(const char *field) const;
    const Object *eventAbout(const QString &reason, const QString &text) const;
    Problem pullProblem(const Json &waiting) const;
    std::optional<Problem> probeProblem(ProblemType type, const QString &probe) const;
    bool isKilledByNothingElse(const Json &exit) const;
    const Object *killingEvent(const QString &probe) const;
    bool isBetweenProbeKills() const;
    std::optional<Problem> exitProblem() const;

    const Store &m_store;
    const Object &m_pod;
    bool m_isInit;
    const Json &m_status;
    const Json *m_spec = &m_status;
    QString m_path; ///< "containers[0]"
};

Container::Container(const Store &store, const Object &pod, bool isInit, const Json &status)
    : m_store(store),
      m_pod(pod),
      m_isInit(isInit),
      m_status(status)
{
    const char *list = isInit ? "initContainers" : "containers";
    const Json::array_t &all = itemsAt(valueAt(pod.json(), "spec"), list);
    const auto own =
        std::ranges::find(all, textAt(status, "name"), [](const Json &each) { return textAt(each, "name"); });
    m_spec = own == all.cend() ? m_spec : &*own;
    m_path = u"%1[%2]"_s.arg(QLatin1String(list)).arg(own - all.cbegin());
}

/// Quotes `field` of the container's spec.
Problem Container::problemWith(ProblemType type, std::string_view field) const
{
    const QString path =
        field.empty() ? QString() : QString(m_path + u'.' + QString::fromLatin1(QByteArrayView(field)));
    Problem problem = specProblem(type, m_store, m_pod, path);
    problem.container = textAt(m_status, "name");
    problem.actual = textOf(*m_spec, field);
    return problem.quote(m_pod, QString(u"spec."_s + path), at(*m_spec, field));
}

QString Container::statusPath(const char *field) const
{
    return u"status.%1[%2].%3"_s.arg(m_isInit ? u"initContainerStatuses"_s : u"containerStatuses"_s,
                                     textAt(m_status, "name"), QLatin1String(field));
}

const Object *Container::eventAbout(const QString &reason, const QString &text) const
{
    return m_store.lastEvent(m_pod, [&](const Json &event) {
        const QString part = textOf(event, "involvedObject.fieldPath"); // "spec.containers{app}"
        return textAt(event, "reason") == reason
            && textAt(event, "message").contains(text, Qt::CaseInsensitive)
            && (part.isEmpty() || part.endsWith(u'{' + textAt(m_status, "name") + u'}'));
    });
}

Problem Container::pullProblem(const Json &waiting) const
{
    Problem problem = problemWith(ImagePull, "image");
    static const QRegularExpression registry(uR"(^[\w-]+[.:][\w.:-]+(?=/))"_s);
    problem.detail = registry.match(problem.actual).captured();
    // Of several, any may be meant for this registry.
    if (const Json::array_t &secrets = listOf(m_pod.json(), "spec.imagePullSecrets"); secrets.size() == 1) {
        problem.related = {u"Secret"_s, m_pod.ref.space, textAt(secrets.front(), "name")};
    }
    // Before Kubernetes 1.32, the status of a pull that is backing off does not say why it failed.
    const QString said = textAt(waiting, "message");
    const bool lacksReason =
        said.isEmpty() || (said.startsWith(u"Back-off pulling image") && said.endsWith(u'"'));
    const Object *failed =
        lacksReason ? eventAbout(u"Failed"_s, u"pull image \"%1\""_s.arg(problem.actual)) : nullptr;
    failed ? problem.quoteEvent(failed) : problem.quoteMessage(m_pod, statusPath("state.waiting"), waiting);
    std::ranges::reverse(problem.quotes);
    problem.message.prepend(textAt(waiting, "reason") + u": "_s);
    if (const Object *secret = eventAbout(u"FailedToRetrieveImagePullSecret"_s, {})) {
        problem.quoteEvent(secret).message += u"; "_s + textAt(secret->json(), "message");
    }
    return problem;
}

/// `probe` is "liveness", "readiness" or "startup".
std::optional<Problem> Container::probeProblem(ProblemType type, const QString &probe) const
{
    const std::string field = probe.toStdString() + "Probe";
    const Object *failed = eventAbout(u"Unhealthy"_s, probe + u" probe"_s);
    if (!m_spec->contains(field) || (!failed && type == ReadinessFailing)) {
        return std::nullopt;
    }
    const std::string portField =
        field + (at(*m_spec, field + ".httpGet").is_null() ? ".tcpSocket.port" : ".httpGet.port");
    const QString port = textOf(*m_spec, portField);
    const Json::array_t &ports = itemsAt(*m_spec, "ports");
    const bool isDeclared = std::ranges::any_of(ports, [&](const Json &each) {
        return textOf(each, "containerPort") == port || textAt(each, "name") == port;
    });
    const bool isClosed = failed && !ports.empty() && !isDeclared
        && textAt(failed->json(), "message").contains(u":%1: connect: connection refused"_s.arg(port));
    Problem problem = isClosed ? problemWith(ProbePortClosed, portField) : problemWith(type, field);
    problem.detail = probe;
    problem.expected = isClosed && ports.size() == 1 ? textOf(ports.front(), "containerPort") : QString();
    problem.replacement = problem.expected;
    // The application may be as wrong as its probe.
    problem.basis = Basis::Logged;
    return problem.quoteEvent(failed);
}

/// The runtime can miss the OOM event of a container that ends at once, and then reports only SIGKILL.
bool Container::isKilledByNothingElse(const Json &exit) const
{
    const auto hasIt = [&](const char *field) { return m_spec->contains(field); };
    return valueAt(exit, "exitCode") == 137 && integerAt(m_status, "restartCount") > 1
        && !at(*m_spec, "resources.limits.memory").is_null() && !isSystemNamespace(m_pod.ref.space)
        && std::ranges::none_of(std::array{"livenessProbe", "startupProbe"}, hasIt)
        && !lastEvent(m_store, m_pod, {u"Killing"_s, u"SandboxChanged"_s, u"FailedPostStartHook"_s});
}

/// Events are rate-limited, so the probe's own failure stands in if a signal has ended the container.
const Object *Container::killingEvent(const QString &probe) const
{
    const Object *killed =
        eventAbout(u"Killing"_s, u" %1 failed %2 probe"_s.arg(textAt(m_status, "name"), probe));
    const Object *failed = killed ? nullptr : eventAbout(u"Unhealthy"_s, probe + u" probe failed"_s);
    const Json &exit = at(m_status, "lastState.terminated");
    const int threshold = integerOr(at(*m_spec, probe.toStdString() + "Probe.failureThreshold"), 3);
    return failed && endedBySignal(exit) && occurrencesOf(*failed) >= threshold
            && timeOfEvent(failed->json()) >= textAt(exit, "startedAt")
        ? failed
        : killed;
}

/// A probe has ended more than one run, and the current run has not clearly outlasted the last. In between,
/// the pod can be Ready for as long as the probe takes to fail.
bool Container::isBetweenProbeKills() const
{
    const Json &exit = at(m_status, "lastState.terminated");
    const QString started = textOf(m_status, "state.running.startedAt");
    const qint64 cycle = QDateTime::fromString(textAt(exit, "startedAt"), Qt::ISODate)
                             .secsTo(QDateTime::fromString(started, Qt::ISODate));
    constexpr qint64 kMaxSeconds = 60 * 60; // as long as events are kept
    if (!exit.is_object() || started.isEmpty()
        || !m_store.isWithin(started, int(std::clamp(2 * cycle + kSettleSeconds, qint64(0), kMaxSeconds)))) {
        return false;
    }
    const int restarts = integerAt(m_status, "restartCount");
    const bool isQuick = cycle <= kLoopSeconds;
    for (const QString &probe : {u"liveness"_s, u"startup"_s}) {
        const Object *event = killingEvent(probe);
        // A container that is Ready has passed its startup probe.
        if (event && (probe == u"liveness" || !isTrueAt(m_status, "ready"))
            && ((textAt(event->json(), "reason") == u"Killing" && occurrencesOf(*event) > 1)
                || (restarts > 1 && isQuick))) {
            return true;
        }
    }
    return m_store.listing(u"Event"_s, m_pod.ref.space) == Listing::Unknown
        && m_spec->contains("livenessProbe") && endedBySignal(exit) && restarts >= kLoopRestarts && isQuick;
}

std::optional<Problem> Container::exitProblem() const
{
    const bool isCurrent = at(m_status, "state.terminated").is_object();
    const char *field = isCurrent ? "state.terminated" : "lastState.terminated";
    const Json &exit = at(m_status, field);
    const QString reason = textAt(exit, "reason");
    if (reason == u"OOMKilled" || isKilledByNothingElse(exit)) {
        Problem problem =
            problemWith(at(*m_spec, "resources.limits.memory").is_null() ? OomWithoutLimit : OomKilled,
                        "resources.limits.memory");
        problem.basis = reason == u"OOMKilled" ? Basis::Observed : Basis::Inferred;
        return problem.quote(m_pod, statusPath(field), exit);
    }
    if (reason == u"StartError" || reason == u"ContainerCannotRun") {
        return problemWith(StartFailed).quoteMessage(m_pod, statusPath(field), exit);
    }
    const bool wasKilled = endedBySignal(exit);
    if (const Object *hook = wasKilled ? eventAbout(u"FailedPostStartHook"_s, {}) : nullptr) {
        return problemWith(StartFailed).quoteEvent(hook);
    }
    for (const QString &probe : {u"liveness"_s, u"startup"_s}) {
        const Object *killed = killingEvent(probe);
        // The kubelet limits the events of a pod to one in 5 minutes, so an old one may still be true.
        constexpr int kRepeatSeconds = 15 * 60;
        const QString time = killed ? timeOfEvent(killed->json()) : QString();
        const bool isCurrentReason = killed
            && (wasKilled || m_store.isWithin(time, kRepeatSeconds) || time >= textAt(exit, "startedAt"));
        if (auto problem = isCurrentReason ? probeProblem(ProbeKills, probe) : std::nullopt) {
            return problem->quoteEvent(killed);
        }
    }
    const bool isRestarted = !m_isInit
        && !QStringList{u"Never"_s, u"OnFailure"_s}.contains(textOf(m_pod.json(), "spec.restartPolicy"));
    const bool hasCompleted = valueAt(exit, "exitCode") == 0;
    // A program that is told to stop also exits with 0, as when its sandbox is recreated.
    if (hasCompleted
        && (!isRestarted || integerAt(m_status, "restartCount") < 2 || eventAbout(u"SandboxChanged"_s, {}))) {
        return std::nullopt;
    }
    Problem problem = problemWith(hasCompleted ? CommandCompletes : m_pod.hasEnded() ? RunFailed : Crashing);
    problem.detail = exit.is_null() ? textOf(m_status, "state.waiting.reason")
                                    : u"exit code %1"_s.arg(textOf(exit, "exitCode"));
    problem.message = textAt(exit, "message");
    problem.basis = Basis::Inferred;
    return problem.quote(m_pod, statusPath(field), exit)
        .quote(m_pod, statusPath("restartCount"), valueAt(m_status, "restartCount"));
}

std::optional<Problem> Container::problem() const
{
    // An init container has done its work, and a sidecar is stopped when its pod ends.
    if (m_isInit
        && (at(m_status, "state.terminated.exitCode") == 0
            || (m_pod.hasEnded() && m_spec->contains("restartPolicy")))) {
        return std::nullopt;
    }
    const Json &waiting = at(m_status, "state.waiting");
    const QString reason = textAt(waiting, "reason");
    if (reason.contains(u"Image")) {
        return pullProblem(waiting);
    }
    if (reason.endsWith(u"Error")) {
        return referenceProblem(m_pod, textAt(waiting, "message"))
            .value_or(problemWith(StartFailed))
            .quoteMessage(m_pod, statusPath("state.waiting"), waiting);
    }
    // Between two crashes, a container without a readiness probe is Ready.
    const bool isLooping = integerAt(m_status, "restartCount") >= kLoopRestarts
        && at(m_status, "lastState.terminated").is_object()
        && m_store.isWithin(textOf(m_status, "state.running.startedAt"), kSettleSeconds)
        && m_store.isWithin(textOf(m_status, "lastState.terminated.startedAt"), kLoopSeconds);
    if (reason == u"CrashLoopBackOff" || at(m_status, "state.terminated").is_object() || isLooping
        || isBetweenProbeKills()) {
        return exitProblem();
    }
    const bool isUnready = at(m_status, "state.running").is_object() && !isTrueAt(m_status, "ready")
        && m_store.isOlderThan(textOf(m_status, "state.running.startedAt"), kSettleSeconds);
    if (isUnready && m_isInit && !m_spec->contains("restartPolicy")) {
        Problem problem = problemWith(InitNotFinished);
        problem.basis = Basis::Inferred;
        return problem.quote(m_pod, statusPath("state.running"), at(m_status, "state.running"));
    }
    return isUnready ? probeProblem(ReadinessFailing, u"readiness"_s) : std::nullopt;
}

/// No container has been created, so the sandbox or a volume is in the way. At first, such errors are normal.
std::optional<Problem> setupProblem(const Store &store, const Object &pod)
{
    if (!store.isOlderThan(pod.created, kRetrySeconds)
        || !conditionOf(pod.json(), "PodReadyToStartContainers", "True").is_null()) {
        return std::nullopt;
    }
    // The kubelet mounts the volumes, creates the sandbox, and then pulls.
    const Object *later = lastEvent(
        store, pod, {u"FailedCreatePodSandBox"_s, u"NetworkNotReady"_s, u"SandboxChanged"_s, u"Pulling"_s});
    if (later && textAt(later->json(), "reason") != u"Pulling") {
        Problem problem = specProblem(SandboxFailed, store, pod);
        problem.basis = Basis::Logged;
        return problem.quoteEvent(later);
    }
    // The general timeout follows every specific error.
    const Object *mount = store.lastEvent(pod, [](const Json &event) {
        return textAt(event, "reason") == u"FailedAttachVolume"
            || (textAt(event, "reason") == u"FailedMount"
                && textAt(event, "message").startsWith(u"MountVolume"));
    });
    mount = mount ? mount : lastEvent(store, pod, {u"FailedMount"_s});
    if (later || !mount || pod.phase != u"Pending") {
        return std::nullopt;
    }
    auto missing = referenceProblem(pod, textAt(mount->json(), "message"));
    return missing ? missing->quoteEvent(mount) : mountProblem(store, pod, *mount);
}

} // namespace

std::optional<Problem> containerProblem(const Store &store, const Object &pod)
{
    bool isRunning = false;
    for (const bool isInit : {true, false}) {
        for (const Json &status :
             listOf(pod.json(), isInit ? "status.initContainerStatuses" : "status.containerStatuses")) {
            if (auto problem = Container(store, pod, isInit, status).problem()) {
                problem->basis = pod.isReady ? Basis::Inferred : problem->basis; // it may have recovered
                return problem;
            }
            isRunning = isRunning || at(status, "state.running").is_object();
        }
    }
    return pod.isReady || isRunning ? std::nullopt : setupProblem(store, pod);
}

QString statusOf(const Object &pod)
{
    if (pod.isTerminating) {
        return u"Terminating"_s;
    }
    const Json json = pod.parsed();
    for (const char *list : {"status.initContainerStatuses", "status.containerStatuses"}) {
        for (const Json &status : listOf(json, list)) {
            const QString reason =
                textOf(status, "state.waiting.reason") + textOf(status, "state.terminated.reason");
            if (!reason.isEmpty() && reason != u"Completed") {
                return reason;
            }
        }
    }
    const QString reason = textOf(json, "status.reason");
    return reason.isEmpty() ? pod.phase : reason;
}

} // namespace gordian::kube
