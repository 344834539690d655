// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "kube/store.h"

#include "core/json.h"
#include "kube/kinds.h"

#include <QMutex>
#include <QRegularExpression>

#include <yaml-cpp/yaml.h>

#include <algorithm>
#include <climits>

namespace gordian::kube {

using namespace Qt::StringLiterals;

namespace {

const Kind *storedKind(const QString &name)
{
    for (const Collection &each : collections()) {
        if (const Kind *kind = kindNamed(name, each.purpose)) {
            return kind;
        }
    }
    return nullptr;
}

Ref refOf(const QString &kind, const Json &names)
{
    return {kind, textAt(names, "namespace"), textAt(names, "name")};
}

/// An owner is named in commands, so it must be as valid as a stored object.
Ref controllerOf(const Json &metadata)
{
    for (const Json &each : itemsAt(metadata, "ownerReferences")) {
        const Ref owner{textAt(each, "kind"), textAt(metadata, "namespace"), textAt(each, "name")};
        if (isTrueAt(each, "controller") && isObjectName(owner.kind) && isObjectName(owner.name)) {
            return owner;
        }
    }
    return {};
}

int restartsOf(const Json &pod)
{
    int most = 0;
    // A sidecar is an init container.
    for (const char *list : {"status.initContainerStatuses", "status.containerStatuses"}) {
        for (const Json &status : listOf(pod, list)) {
            most = std::max(most, integerAt(status, "restartCount"));
        }
    }
    return most;
}

void emitYaml(YAML::Emitter &out, const Json &value)
{
    if (!value.is_structured()) {
        out << (value.is_string() ? value.get<std::string>() : value.dump());
        return;
    }
    out << (value.empty() ? YAML::Flow : YAML::Block)
        << (value.is_object() ? YAML::BeginMap : YAML::BeginSeq);
    for (auto each = value.begin(); each != value.end(); ++each) {
        if (value.is_object()) {
            out << each.key();
        }
        emitYaml(out, *each);
    }
    out << (value.is_object() ? YAML::EndMap : YAML::EndSeq);
}

QString labelKey(const QString &space, const QString &key, const QString &value)
{
    return space + u' ' + key + u'=' + value;
}

} // namespace

Ref Ref::fromText(const QString &text)
{
    const QString path = text.section(u' ', 1);
    return {text.section(u' ', 0, 0), path.section(u'/', -2, -2), path.section(u'/', -1)};
}

const Json &Object::json() const
{
    static QBasicMutex mutex;
    const QMutexLocker locker(&mutex);
    m_json = m_json ? m_json : std::make_shared<const Json>(parsed());
    return *m_json;
}

Json Object::parsed() const
{
    return parseJson(m_text.toByteArray()).value_or(Json());
}

Store::Store(QByteArray lines, const QDateTime &readAt, bool isLive) : m_lines(std::move(lines))
{
    int line = 0;
    for (qsizetype begin = 0, end = 0; begin < m_lines.size(); begin = end + 1) {
        end = m_lines.indexOf('\n', begin);
        end = end < 0 ? m_lines.size() : end;
        read(QByteArrayView(m_lines).sliced(begin, end - begin), ++line);
    }
    for (const Object &object : m_objects) {
        if (find(object.ref) == &object) {
            index(object);
        }
    }
    for (const QString &kind : std::as_const(m_damaged)) {
        m_lists.removeIf([&](decltype(m_lists)::iterator each) { return each.key().first == kind; });
        m_lists.insert({kind, QString()}, false);
    }
    m_earliestNow =
        isLive ? readAt : QDateTime::fromString(std::max(m_lastReport, m_lastChange), Qt::ISODate);
    m_latestNow = m_lastReport.isEmpty() ? readAt : m_earliestNow;
}

void Store::read(QByteArrayView text, int line)
{
    Object object;
    object.m_text = text;
    object.line = line;
    const Json json = object.parsed();
    const Json &metadata = valueAt(json, "metadata");
    object.ref = refOf(textAt(json, "kind"), metadata);
    if (const QString &kind = object.ref.kind; kind.endsWith(u"List") && storedKind(kind.chopped(4))) {
        m_lists.insert({kind.chopped(4), textAt(json, "namespace")}, isTrueAt(json, "complete"));
        Object &end = m_listEnds[kind.chopped(4)] = object;
        end.ref = {u"List"_s, {}, QLatin1String(storedKind(kind.chopped(4))->resource)};
        if (const Json &error = valueAt(json, "error"); error.is_object()) {
            m_listErrors.insert(end.ref.name, {textAt(error, "message"), isTrueAt(error, "unexpectedReply")});
        }
    }
    if (object.ref.kind == kUncheckedKind && isObjectName(textAt(json, "of"))) {
        int &count = m_uncheckedKinds[textAt(json, "of")];
        count = int(std::clamp<qint64>(qint64(count) + integerAt(json, "count"), 1, INT_MAX));
    }
    if (const Kind *kind = json.is_null()
            ? storedKind(
                QString::fromLatin1(text.first(std::min<qsizetype>(text.size(), 64))).section(u'"', 3, 3))
            : nullptr) {
        m_damaged.insert(QLatin1String(kind->name));
    }
    // A saved case can come from anyone.
    if (!storedKind(object.ref.kind) || !hasValidNames(json)) {
        return;
    }
    object.labels = labelsOf(valueAt(metadata, "labels"));
    object.owner = controllerOf(metadata);
    object.created = textAt(metadata, "creationTimestamp");
    object.nodeName = textOf(json, "spec.nodeName");
    object.address = at(json, "spec.hostNetwork") == true ? QString() : textOf(json, "status.podIP");
    object.phase = textOf(json, "status.phase");
    object.isReady = !conditionOf(json, "Ready", "True").is_null();
    object.isTerminating = valueAt(metadata, "deletionTimestamp").is_string();
    object.restarts = restartsOf(json);
    const Object &stored = m_objects.emplace_back(std::move(object));
    m_byRef.insert(stored.ref.text(), &stored);
    if (const Json &about = valueAt(json, "involvedObject"); about.is_object()) {
        // Whoever creates an event chooses what it is about, but not outside its own namespace.
        if (const Ref ref = refOf(textAt(about, "kind"), about); ref.space == stored.ref.space) {
            m_events[ref.text()].append(&stored);
        }
    }
    noteTimes(json);
}

void Store::noteTimes(const Json &object)
{
    m_lastReport = std::max(m_lastReport, timeOfEvent(object));
    m_lastChange = std::max(m_lastChange, textOf(object, "metadata.creationTimestamp"));
    for (const Json &condition : listOf(object, "status.conditions")) {
        m_lastReport = std::max(m_lastReport, textAt(condition, "lastHeartbeatTime"));
        m_lastChange = std::max(m_lastChange, textAt(condition, "lastTransitionTime"));
    }
}

void Store::index(const Object &object)
{
    const Ref &ref = object.ref;
    m_byKind[{ref.kind, QString()}].append(&object);
    if (!ref.space.isEmpty()) {
        m_byKind[{ref.kind, ref.space}].append(&object);
    }
    if (ref.kind == u"Pod") {
        m_podsByNode[object.nodeName].append(&object);
        for (const auto &[key, value] : object.labels.asKeyValueRange()) {
            m_podsByLabel[labelKey(ref.space, key, value)].append(&object);
        }
    }
}

Objects Store::all(const QString &kind, const QString &space) const
{
    return m_byKind.value({kind, space});
}

Objects Store::podsMatching(const QString &space, const Selector &selector) const
{
    Objects pods = all(u"Pod"_s, space);
    for (const Requirement &each : selector.requirements) {
        if (each.comparison == u"In" && each.values.size() == 1) {
            const Objects labeled = m_podsByLabel.value(labelKey(space, each.key, each.values.first()));
            pods = labeled.size() < pods.size() ? labeled : pods;
        }
    }
    pods.removeIf([&](const Object *pod) { return !selector.matches(pod->labels); });
    return pods;
}

Listing Store::listing(const QString &kind, const QString &space) const
{
    if (m_lists.value({kind, space}) || m_lists.value({kind, QString()})) {
        return Listing::Complete;
    }
    const bool isUnfinished = m_lists.contains({kind, space}) || m_lists.contains({kind, QString()});
    return isUnfinished || all(kind, space).isEmpty() ? Listing::Unknown : Listing::Partial;
}

bool Store::arePodsRead() const
{
    return !all(u"Pod"_s).isEmpty() || listing(u"Pod"_s) == Listing::Complete;
}

const Object *Store::completeList(const QString &kind) const
{
    return listing(kind) == Listing::Complete ? &m_listEnds.at(kind) : nullptr;
}

QStringList Store::unfinishedLists() const
{
    QStringList resources;
    for (const auto &[list, isComplete] : m_lists.asKeyValueRange()) {
        if (!isComplete) {
            resources.append(QLatin1String(storedKind(list.first)->resource));
        }
    }
    resources.removeDuplicates();
    return resources;
}

Objects Store::eventsOf(const Object &about) const
{
    Objects events = m_events.value(about.ref.text());
    events.removeIf([&](const Object *event) {
        // A pod of a StatefulSet has the name of the one that it replaced.
        const QString uid = textOf(event->json(), "involvedObject.uid");
        return !uid.isEmpty() && uid != textOf(about.json(), "metadata.uid");
    });
    std::ranges::stable_sort(events, {}, [](const Object *event) { return timeOfEvent(event->json()); });
    return events;
}

const Object *Store::lastEvent(const Object &about, const std::function<bool(const Json &)> &accepts) const
{
    const Objects events = eventsOf(about);
    const auto last = std::find_if(events.crbegin(), events.crend(),
                                   [&](const Object *each) { return accepts(each->json()); });
    return last == events.crend() ? nullptr : *last;
}

Ref Store::workloadOf(const Object &object) const
{
    const Ref &owner = object.owner;
    // Many sources have no ReplicaSets. Their names say enough.
    const QString hash = u'-' + object.labels.value(u"pod-template-hash"_s);
    if (owner.kind == u"ReplicaSet" && owner.name.endsWith(hash)) {
        return {u"Deployment"_s, owner.space, owner.name.chopped(hash.size())};
    }
    if (const Object *job = owner.kind == u"Job" ? find(owner) : nullptr;
        job && job->owner.kind == u"CronJob") {
        return job->owner;
    }
    return owner.isNull() || owner.kind == u"Node" ? object.ref : owner;
}

bool Store::isOlderThan(const QString &time, int seconds) const
{
    const QDateTime then = QDateTime::fromString(time, Qt::ISODate);
    return !then.isValid() || !m_latestNow.isValid() || then.secsTo(m_latestNow) >= seconds;
}

bool Store::isWithin(const QString &time, int seconds) const
{
    return QDateTime::fromString(time, Qt::ISODate).secsTo(m_earliestNow)
        <= seconds; // 0 if either is invalid
}

QString addressOf(const Object &node)
{
    static const QRegularExpression address(uR"(\A[0-9a-fA-F:][0-9a-fA-F:.]+\z)"_s);
    for (const Json &each : listOf(node.json(), "status.addresses")) {
        if (textAt(each, "type") == u"InternalIP" && textAt(each, "address").contains(address)) {
            return textAt(each, "address");
        }
    }
    return node.ref.name;
}

QString yamlOf(const Object &object)
{
    YAML::Emitter out;
    emitYaml(out, object.json());
    return QString::fromUtf8(out.c_str());
}

QString timeOfEvent(const Json &event)
{
    return std::max({textOf(event, "series.lastObservedTime"), textAt(event, "lastTimestamp"),
                     textAt(event, "eventTime")});
}

} // namespace gordian::kube
