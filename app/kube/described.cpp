// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "kube/described.h"

#include "core/json.h"
#include "kube/fields.h"
#include "kube/kinds.h"

#include <QDateTime>
#include <QRegularExpression>

#include <algorithm>

namespace gordian::kube {

using namespace Qt::StringLiterals;

namespace {

/// The lines of one key, with all that is indented below it.
class Entry {
public:
    explicit Entry(QStringList lines = {}) : m_lines(std::move(lines)) { }

    QString key() const { return m_lines.value(0).section(u':', 0, 0).trimmed(); }
    /// Empty for "<none>".
    QString value() const
    {
        const QString text = m_lines.value(0).section(u':', 1).trimmed();
        return text == u"<none>" || text == u"<unset>" ? QString() : text;
    }
    /// The value, and each line below it.
    QStringList values() const
    {
        QStringList all = QStringList{value()} + m_lines.mid(1);
        std::ranges::transform(all, all.begin(), [](const QString &each) { return each.trimmed(); });
        all.removeAll(QString());
        return all;
    }
    QVector<Entry> children() const
    {
        static const QRegularExpression text(uR"(\S)"_s);
        QVector<Entry> all;
        for (const QString &line : m_lines.mid(1)) {
            if (line.indexOf(text) <= m_lines.at(1).indexOf(text)) {
                all.emplace_back();
            }
            all.last().m_lines.append(line);
        }
        return all;
    }
    Entry operator[](const QString &key) const
    {
        const QVector<Entry> all = children();
        return all.value(std::ranges::find(all, key, &Entry::key) - all.cbegin());
    }
    bool exists() const { return !m_lines.isEmpty(); }

private:
    QStringList m_lines;
};

/// Sets the field, unless the text is empty.
void put(Json &object, const char *pointer, const QString &text)
{
    if (!text.isEmpty()) {
        object[Json::json_pointer(pointer)] = text;
    }
}

Json portOf(const QString &text)
{
    return text.toInt() > 0 ? Json(text.toInt()) : Json(text);
}

/// From "a=b" or "a: b".
Json mapOf(const QStringList &pairs, QChar separator = u'=')
{
    Json map = Json::object();
    for (const QString &pair : pairs.filter(separator)) {
        map[pair.section(separator, 0, 0).toStdString()] = pair.section(separator, 1).trimmed();
    }
    return map;
}

QString timeOf(const Entry &entry)
{
    return QDateTime::fromString(entry.value(), Qt::RFC2822Date).toUTC().toString(Qt::ISODate);
}

Json stateOf(const Entry &state)
{
    Json fields = Json::object();
    put(fields, "/reason", state[u"Reason"_s].value());
    put(fields, "/message", state[u"Message"_s].value());
    put(fields, "/startedAt", timeOf(state[u"Started"_s]));
    if (const Entry code = state[u"Exit Code"_s]; code.exists()) {
        fields["exitCode"] = code.value().toInt();
    }
    return state.exists() ? Json{{state.value().toLower().toStdString(), fields}} : Json::object();
}

Json containerOf(const Entry &entry)
{
    static const QRegularExpression probe(uR"(^(http-get|tcp-socket) \S*?:([\w-]+)(?:/\S*)? )"_s);
    static const QRegularExpression key(
        uR"(<set to the key '([^']+)' (?:in (secret)|of config map) '([^']+)'>)"_s);
    static const QRegularExpression source(uR"(^(\S+)\s+(ConfigMap|Secret)\b)"_s);
    constexpr qsizetype kMaxPorts = 20;
    Json container{{"name", entry.key()}, {"image", entry[u"Image"_s].value()}};
    const auto portsIn = [&](const QString &name) {
        return QString(entry[name].value() + entry[name + u's'].value()).split(u',', Qt::SkipEmptyParts);
    };
    for (qsizetype i = 0; i < portsIn(u"Port"_s).size() && i < kMaxPorts; ++i) {
        const QString host = portsIn(u"Host Port"_s).value(i);
        container["ports"].push_back({{"containerPort", portsIn(u"Port"_s).at(i).section(u'/', 0, 0).toInt()},
                                      {"hostPort", host.section(u'/', 0, 0).toInt()},
                                      {"protocol", host.section(u'/', 1).section(u' ', 0, 0)}});
    }
    container["resources"] = {{"limits", mapOf(entry[u"Limits"_s].values(), u':')},
                              {"requests", mapOf(entry[u"Requests"_s].values(), u':')}};
    for (const QString &name : {u"Liveness"_s, u"Readiness"_s, u"Startup"_s}) {
        if (const auto match = probe.match(entry[name].value()); entry[name].exists()) {
            container[name.toLower().toStdString() + "Probe"] = !match.hasMatch()
                ? Json::object()
                : Json{{match.captured(1) == u"http-get" ? "httpGet" : "tcpSocket",
                        {{"port", portOf(match.captured(2))}}}};
        }
    }
    for (const auto &match : key.globalMatch(entry[u"Environment"_s].values().join(u'\n'))) {
        container["env"].push_back({{"valueFrom",
                                     {{match.captured(2).isEmpty() ? "configMapKeyRef" : "secretKeyRef",
                                       {{"name", match.captured(3)}, {"key", match.captured(1)}}}}}});
    }
    for (const QString &line : entry[u"Environment Variables from"_s].values().filter(source)) {
        const auto match = source.match(line);
        container["envFrom"].push_back(
            {{match.captured(2) == u"Secret" ? "secretRef" : "configMapRef", {{"name", match.captured(1)}}}});
    }
    return container;
}

/// Of a taint or a toleration: "key=value:NoSchedule op=Exists for 300s".
Json taintOf(const QString &text)
{
    const QString first = text.startsWith(u"op=") ? QString() : text.section(u' ', 0, 0);
    Json taint = Json::object();
    put(taint, "/key", first.section(u':', 0, 0).section(u'=', 0, 0));
    put(taint, "/value", first.section(u':', 0, 0).section(u'=', 1));
    put(taint, "/effect", first.section(u':', 1));
    put(taint, "/operator", text.contains(u"op=Exists") ? u"Exists"_s : QString());
    return taint;
}

/// The message of the last event with this reason that begins with `start`.
QString lastMessage(const Json &events, const QString &reason, const QString &start = {})
{
    QString last;
    for (const Json &each : jsonItems(events)) {
        last = textAt(each, "reason") == reason && textAt(each, "message").startsWith(start)
            ? textAt(each, "message")
            : last;
    }
    return last;
}

/// Returns when the last one started.
QString addContainers(Json &pod, const Entry &all, const Json &events)
{
    QString started;
    for (const bool isInit : {true, false}) {
        for (const Entry &each : all[isInit ? u"Init Containers"_s : u"Containers"_s].children()) {
            Json state = stateOf(each[u"State"_s]);
            if (textOf(state, "waiting.reason").endsWith(u"Error")
                && at(state, "waiting.message").is_null()) {
                put(state, "/waiting/message",
                    lastMessage(events, u"Failed"_s, u"Error: "_s).section(u' ', 1));
            }
            started = std::max(started, textOf(state, "running.startedAt"));
            pod["spec"][isInit ? "initContainers" : "containers"].push_back(containerOf(each));
            pod["status"][isInit ? "initContainerStatuses" : "containerStatuses"].push_back(
                {{"name", each.key()},
                 {"ready", each[u"Ready"_s].value() == u"True"},
                 {"restartCount", each[u"Restart Count"_s].value().toInt()},
                 {"state", state},
                 {"lastState", stateOf(each[u"Last State"_s])}});
        }
    }
    return started;
}

/// A description leaves out the messages of conditions and of waiting containers, but its events have them.
Json podOf(const Entry &all, const Json &events)
{
    const QString owner = all[u"Controlled By"_s].value();
    Json pod{{"kind", "Pod"},
             {"spec",
              {{"nodeSelector", mapOf(all[u"Node-Selectors"_s].values())},
               {"tolerations", jsonArray(all[u"Tolerations"_s].values(), taintOf)}}}};
    pod["metadata"]["ownerReferences"].push_back(
        {{"kind", owner.section(u'/', 0, 0)}, {"name", owner.section(u'/', 1)}, {"controller", true}});
    put(pod, "/metadata/deletionTimestamp",
        all[u"Status"_s].value().startsWith(u"Terminating") ? u"unknown"_s : QString());
    put(pod, "/spec/nodeName", all[u"Node"_s].value().section(u'/', 0, 0));
    put(pod, "/spec/restartPolicy", owner.startsWith(u"Job/") ? u"OnFailure"_s : QString());
    put(pod, "/status/phase", all[u"Status"_s].value().section(u' ', 0, 0));
    put(pod, "/status/reason", all[u"Reason"_s].value());
    put(pod, "/status/message", all[u"Message"_s].value());
    put(pod, "/metadata/creationTimestamp", timeOf(all[u"Start Time"_s]));
    const QString started = std::max(timeOf(all[u"Start Time"_s]), addContainers(pod, all, events));
    for (const QString &row : all[u"Conditions"_s].values().mid(1)) {
        Json condition{{"type", row.section(u' ', 0, 0)}, {"status", row.section(u' ', -1)}};
        put(condition, "/lastTransitionTime", started);
        put(condition, "/message",
            row.startsWith(u"PodScheduled ") && row.endsWith(u"False")
                ? lastMessage(events, u"FailedScheduling"_s)
                : QString());
        pod["status"]["conditions"].push_back(condition);
    }
    // An init container that runs or fails after the initialization is a sidecar.
    for (std::size_t i = 0;
         !conditionOf(pod, "Initialized", "True").is_null() && i < listOf(pod, "spec.initContainers").size();
         ++i) {
        pod["spec"]["initContainers"][i]["restartPolicy"] = "Always";
    }
    for (const Entry &each : all[u"Volumes"_s].children()) {
        Json volume{{"name", each.key()}};
        put(volume, "/persistentVolumeClaim/claimName", each[u"ClaimName"_s].value());
        put(volume, "/secret/secretName", each[u"SecretName"_s].value());
        put(volume, "/configMap/name", each[u"Name"_s].value() + each[u"ConfigMapName"_s].value());
        pod["spec"]["volumes"].push_back(volume);
    }
    return pod;
}

Json nodeOf(const Entry &all)
{
    static const QRegularExpression columns(uR"(\s{2,})"_s);
    Json node{{"kind", "Node"},
              {"spec",
               {{"taints", jsonArray(all[u"Taints"_s].values(), taintOf)},
                {"unschedulable", all[u"Unschedulable"_s].value() == u"true"}}},
              {"status", {{"allocatable", mapOf(all[u"Allocatable"_s].values(), u':')}}}};
    for (const QString &row : all[u"Conditions"_s].values().mid(2)) {
        const QStringList cells = row.split(columns);
        node["status"]["conditions"].push_back({{"type", cells.value(0)},
                                                {"status", cells.value(1)},
                                                {"reason", cells.value(4)},
                                                {"message", cells.value(5)}});
    }
    for (const Entry &each : all[u"Addresses"_s].children()) {
        node["status"]["addresses"].push_back({{"type", each.key()}, {"address", each.value()}});
    }
    return node;
}

Json serviceOf(const QString &type, const QString &selector, const QString &address)
{
    Json service{{"kind", "Service"}, {"spec", {{"type", type}, {"selector", mapOf(selector.split(u','))}}}};
    put(service, "/status/loadBalancer/ingress/0/ip", address.startsWith(u'<') ? QString() : address);
    return service;
}

Json claimOf(const QString &phase, const QString &storageClass, const QString &volume)
{
    Json claim{{"kind", "PersistentVolumeClaim"}, {"status", {{"phase", phase}}}};
    put(claim, "/spec/storageClassName", storageClass.startsWith(u'<') ? QString() : storageClass);
    put(claim, "/spec/volumeName", volume);
    return claim;
}

/// Null for another kind, or if the text is cut off before the fields that tell how the object is doing.
Json objectOf(const Entry &all, const Json &events)
{
    if (all[u"Node"_s].exists() && !all[u"Containers"_s].children().isEmpty()
        && (all[u"Conditions"_s].exists() || all[u"Status"_s].value() == u"Failed")) {
        // Only one that has been terminating for minutes may be stuck.
        static const QRegularExpression leaving(uR"(^Terminating \(lasts (<invalid>|\d+s)\))"_s);
        return all[u"Status"_s].value().contains(leaving) ? Json() : podOf(all, events);
    }
    if (all[u"Taints"_s].exists() && !all[u"Allocatable"_s].children().isEmpty()) {
        return nodeOf(all);
    }
    if (all[u"StorageClass"_s].exists() && all[u"Volume"_s].exists()) {
        return claimOf(all[u"Status"_s].value(), all[u"StorageClass"_s].value(), all[u"Volume"_s].value());
    }
    if (!all[u"Session Affinity"_s].exists()) {
        return {};
    }
    // With endpoints, its selector matches pods, even if the text has only others.
    Json service = serviceOf(all[u"Type"_s].value(),
                             all[u"Endpoints"_s].value().isEmpty() ? all[u"Selector"_s].value() : QString(),
                             all[u"LoadBalancer Ingress"_s].value() + all[u"External IPs"_s].value());
    for (const Entry &each : all.children()) {
        // A description by an older kubectl does not name the ports of containers.
        if (const int port = each.value().section(u'/', 0, 0).toInt();
            each.key() == u"TargetPort" && port > 0) {
            service["spec"]["ports"].push_back({{"targetPort", port}});
        }
    }
    return service;
}

Json eventsOf(const Entry &table)
{
    static const QRegularExpression form(
        uR"(^(Normal|Warning)\s+(\S+)\s+\S+(?: \(x(\d+) over \S+\))?\s+(?:\S+(?:, \S+)?\s{2,})?(.+))"_s);
    return jsonArray(table.values().filter(form), [](const QString &row) {
        const QRegularExpressionMatch match = form.match(row);
        return Json{{"kind", "Event"},
                    {"type", match.captured(1)},
                    {"reason", match.captured(2)},
                    {"count", match.captured(3).toInt()},
                    {"message", match.captured(4)}};
    });
}

Json listedPod(const QMap<QString, QString> &row)
{
    // https://pkg.go.dev/k8s.io/apimachinery/pkg/util/rand#String
    static const QRegularExpression replica(
        uR"(^(.+-([b-df-hj-np-tv-z\d]{8,10}))-[b-df-hj-np-tv-z\d]{5}$)"_s);
    const QString status = row[u"STATUS"_s];
    const bool isReady =
        status == u"Running" && row[u"READY"_s].section(u'/', 0, 0) == row[u"READY"_s].section(u'/', 1);
    Json pod{{"kind", "Pod"}, {"metadata", {{"labels", mapOf(row[u"LABELS"_s].split(u','))}}}};
    const bool hasFailed = status == u"Evicted" || status.endsWith(u"Unknown")
        || (status == u"Error" && row[u"RESTARTS"_s] == u"0");
    put(pod, "/status/phase",
        status == u"Completed"     ? u"Succeeded"_s
            : hasFailed            ? u"Failed"_s
            : status == u"Pending" ? status
                                   : u"Running"_s);
    pod["status"]["conditions"].push_back({{"type", "Ready"},
                                           {"status", isReady ? "True" : "False"},
                                           {"reason", QString(kListedReason)},
                                           {"message", status}});
    put(pod, "/status/reason", status);
    put(pod, "/spec/nodeName", row[u"NODE"_s].startsWith(u'<') ? QString() : row[u"NODE"_s]);
    if (const auto match = replica.match(row[u"NAME"_s]); match.hasMatch()) {
        put(pod, "/metadata/labels/pod-template-hash", match.captured(2));
        pod["metadata"]["ownerReferences"].push_back(
            {{"kind", "ReplicaSet"}, {"name", match.captured(1)}, {"controller", true}});
    }
    return pod;
}

/// Null for another kind. A row of a node would lack the labels and resources that scheduling depends on.
Json listedObject(const QMap<QString, QString> &row)
{
    if (row.contains(u"READY"_s) && row.contains(u"RESTARTS"_s)) {
        return row[u"STATUS"_s] == u"Terminating" ? Json() : listedPod(row);
    }
    if (row.contains(u"VOLUME"_s) && row.contains(u"STORAGECLASS"_s)) {
        return claimOf(row[u"STATUS"_s], row[u"STORAGECLASS"_s], row[u"VOLUME"_s]);
    }
    if (row.contains(u"CLUSTER-IP"_s)) {
        return serviceOf(row[u"TYPE"_s], row[u"SELECTOR"_s], row[u"EXTERNAL-IP"_s]);
    }
    if (!row.contains(u"PROVISIONER"_s)) {
        return {};
    }
    Json storageClass{{"kind", "StorageClass"},
                      {"provisioner", row[u"PROVISIONER"_s]},
                      {"volumeBindingMode", row[u"VOLUMEBINDINGMODE"_s]}};
    put(storageClass, "/metadata/annotations/storageclass.kubernetes.io~1is-default-class",
        row[u"NAME"_s].endsWith(u"(default)") ? u"true"_s : QString());
    return storageClass;
}

/// Empty for an object of the cluster's own components, or one whose namespace is not known.
QByteArray lineOf(Json object, const QString &space, const QString &name)
{
    const Kind *kind = kindNamed(textAt(object, "kind"));
    if (!kind || (kind->isNamespaced && (space.isEmpty() || isSystemNamespace(space)))) {
        return {};
    }
    put(object, "/metadata/name", name);
    put(object, "/metadata/namespace", kind->isNamespaced ? space : QString());
    return storedLine(object, *kind);
}

} // namespace

void DescribedObjects::add(QByteArrayView line)
{
    constexpr qsizetype kMaxBytes = 16 * 1024 * 1024;
    const bool beginsObject = line.startsWith("Name: ") || line.startsWith("Name:\t");
    const bool beginsTable = line.startsWith("NAME ") || line.startsWith("NAMESPACE ");
    // Most lines are those of logs.
    const bool isIdle =
        m_description.isEmpty() && m_columns.isEmpty() && m_space.isEmpty() && m_messageEnds.isEmpty();
    if ((isIdle && !beginsObject && !beginsTable && !line.contains(" get "))
        || m_rows.size() + m_objects.size() + m_nodes.size() > kMaxBytes) {
        return;
    }
    static const QRegularExpression command(uR"(\b(?:kubectl|k|oc) (?:[^|]{0,200} )?get [^|]*)"_s);
    static const QRegularExpression space(uR"( (?:-n|--namespace)[= ]?([a-z0-9-]+))"_s);
    const QString text = QString::fromUtf8(line.first(line.size() - line.endsWith('\n'))).remove(u'\r');
    noteMessage(text);
    pass(line);
    if (!m_description.isEmpty() && (m_isInMessage || (!beginsObject && !beginsTable))
        && continuesDescription(text)) {
        return;
    }
    endDescription();
    if (beginsObject) {
        m_description = QStringList{text};
        m_descriptionStart = m_position;
        m_hasExecProbe = m_hasExecProbe && isInOtherMessage(m_position, {});
    } else if (const QString typed = command.match(text).captured(); !typed.isEmpty()) {
        m_space = typed.contains(space) ? space.match(typed).captured(1) : u"default"_s;
        m_columns.clear();
    } else if (beginsTable || text.trimmed().isEmpty()) {
        beginTable(text);
    } else if (!addRow(text)) {
        m_columns.clear();
        m_space.clear();
    }
}

void DescribedObjects::pass(QByteArrayView text)
{
    m_position += m_messageEnds.isEmpty() ? 0 : QString::fromUtf8(text).simplified().size();
}

/// Looks at every line, because an earlier message may have ended the description that it belongs to.
void DescribedObjects::noteMessage(const QString &line)
{
    // The kubelet's limits, with room for the words before the message.
    constexpr qsizetype kMaxTerminationMessage = 4096 + 200;
    constexpr qsizetype kMaxProbeOutput = 10 * 1024 + 200;
    static const QRegularExpression execProbe(uR"(^\s+(?:Liveness|Readiness|Startup):\s+exec )"_s);
    static const QRegularExpression exited(uR"(^\s+Reason:\s+(?:Error|Completed|OOMKilled)\s*$)"_s);
    static const QRegularExpression probeEvent(uR"(^\s+Warning\s+(Unhealthy|ProbeWarning)\s)"_s);
    m_hasExecProbe = m_hasExecProbe || line.contains(execProbe);
    const bool isTermination =
        std::exchange(m_followsExit, line.contains(exited)) && line.trimmed().startsWith(u"Message:");
    const QString event = probeEvent.match(line).captured(1);
    if (!isTermination && event != u"ProbeWarning" && (event.isEmpty() || !m_hasExecProbe)) {
        return;
    }
    const QString space = Entry(QStringList{QString()} + m_description.mid(0, 2))[u"Namespace"_s].value();
    const bool isKnown = !space.isEmpty() && !isInOtherMessage(m_descriptionStart, space);
    if (!isKnown || !isSystemNamespace(space)) {
        qsizetype &end = m_messageEnds[isKnown ? space : u"?"_s];
        end = std::max(end, m_position + (isTermination ? kMaxTerminationMessage : kMaxProbeOutput));
    }
}

bool DescribedObjects::isInOtherMessage(qsizetype position, const QString &space) const
{
    for (const auto &[writer, end] : m_messageEnds.asKeyValueRange()) {
        if (writer != space && position < end) {
            return true;
        }
    }
    return false;
}

bool DescribedObjects::admitsAt(qsizetype position, const QString &kind, const QString &space)
{
    const bool isRefused = isInOtherMessage(position, space);
    if (isRefused) {
        ++m_refused[kind];
    }
    return !isRefused;
}

bool DescribedObjects::continuesDescription(const QString &line)
{
    constexpr qsizetype kMaxLines = 1000;
    constexpr qsizetype kMaxEventLength = 2000;
    static const QRegularExpression field(uR"(^(\s|[A-Z][\w -]{0,30}:(\s|$)))"_s);
    static const QRegularExpression prompt(uR"(^\S*[$#] )"_s);
    if (m_isInMessage && !line.startsWith(u"      Exit Code:")) {
        return true;
    }
    m_isInMessage = line.startsWith(u"      Message:")
        && m_description.mid(m_description.size() - 2).join(u' ').contains(u"Terminated");
    if (line.trimmed().isEmpty()) {
        return !m_isInEvents;
    }
    // The further lines of an event's message are not indented either.
    if (m_isInEvents && !line.startsWith(u' ') && !line.contains(prompt)
        && m_description.last().size() < kMaxEventLength) {
        m_description.last() += u' ' + line;
        return true;
    }
    m_isInEvents = m_isInEvents || line.trimmed() == u"Events:";
    const bool isOwn = line.contains(field) && m_description.size() < kMaxLines;
    m_description += isOwn ? QStringList{line} : QStringList();
    return isOwn;
}

void DescribedObjects::beginTable(const QString &header)
{
    constexpr qsizetype kMaxLength = 500;
    static const QRegularExpression column(uR"(\S+(?: \S+)*)"_s);
    m_columns.clear();
    for (const QRegularExpressionMatch &head : column.globalMatch(header.left(kMaxLength))) {
        m_columns.insert(head.capturedStart(), head.captured());
    }
}

/// False if another text follows the table, or its columns were not kept when it was copied.
bool DescribedObjects::addRow(const QString &line)
{
    QMap<QString, QString> row;
    for (auto each = m_columns.cbegin(); each != m_columns.cend(); ++each) {
        const qsizetype start = each.key();
        if (start > 0 && start < line.size() && line.mid(start - 2, 2) != u"  ") {
            return false;
        }
        row[*each] = line.mid(start, std::next(each) == m_columns.cend() ? -1 : std::next(each).key() - start)
                         .trimmed();
    }
    if (row.value(u"AGE"_s).isEmpty()) {
        return false;
    }
    // `kubectl get all` puts the kind before the name.
    const QString name = row.value(u"NAME"_s).section(u'/', -1).section(u' ', 0, 0);
    const QString space = row.value(u"NAMESPACE"_s, m_space);
    const Json object = listedObject(row);
    if (const QByteArray stored = lineOf(object, space, name); !stored.isEmpty()
        && admits(textAt(object, "kind"), row.contains(u"PROVISIONER"_s) ? QString() : space)) {
        m_rows += stored;
    }
    return true;
}

void DescribedObjects::endDescription()
{
    if (m_description.isEmpty()) {
        return;
    }
    m_isInMessage = m_isInEvents = false;
    const Entry all(QStringList{QString()} + std::exchange(m_description, {}));
    const QString space = all[u"Namespace"_s].value();
    const QString name = all[u"Name"_s].value();
    const Json events = eventsOf(all[u"Events"_s]);
    Json object = objectOf(all, events);
    if (object.is_null() || !admitsAt(m_descriptionStart, textAt(object, "kind"), space)) {
        return;
    }
    object["metadata"]["labels"] = mapOf(all[u"Labels"_s].values());
    (space.isEmpty() ? m_nodes : m_objects) += lineOf(object, space, name);
    for (Json event : jsonItems(events)) {
        event["involvedObject"] = {{"kind", object["kind"]}, {"namespace", space}, {"name", name}};
        m_objects += lineOf(event, space, u"%1.%2"_s.arg(name).arg(++m_events));
    }
}

QByteArray DescribedObjects::finish()
{
    endDescription();
    const QByteArray applications = m_rows + m_objects;
    QByteArray lines =
        applications.contains("\"namespace\":") ? QByteArray(applications + m_nodes) : QByteArray();
    for (const auto &[kind, count] : m_refused.asKeyValueRange()) {
        lines += uncheckedLine(kind, count);
    }
    return lines;
}

} // namespace gordian::kube
