// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The API objects of one cluster, whatever their source (ADR 35). Read from the lines that kinds.h writes,
// and immutable afterward. An object is parsed in full only when it is examined. Thread-safe.
// Everything in it is untrusted, and a tenant can write most of it.

#include "kube/kinds.h"
#include "kube/selector.h"

#include <QDateTime>
#include <QHash>
#include <QSet>

#include <deque>
#include <functional>
#include <map>
#include <memory>

namespace gordian::kube {

/// The object need not exist.
struct Ref {
    QString kind;
    QString space; ///< the namespace; empty for a cluster-scoped kind
    QString name;

    bool isNull() const { return name.isEmpty(); }
    QString path() const { return space.isEmpty() ? name : QString(space + u'/' + name); } ///< "shop/web"
    QString text() const { return isNull() ? QString() : QString(kind + u' ' + path()); } ///< "Pod shop/web"
    static Ref fromText(const QString &text);
    friend bool operator==(const Ref &, const Ref &) = default;
};

class Object {
public:
    Ref ref;
    int line = 0; ///< 1-based, in the store's text
    LabelSet labels;
    Ref owner; ///< its controller; may be null
    QString created; ///< RFC 3339, in UTC, so that times compare as text
    QString nodeName; ///< of a pod
    QString address; ///< of a pod on the pod network
    QString phase;
    bool isReady = false; ///< by the condition Ready
    bool isTerminating = false;
    int restarts = 0; ///< of a pod: the most of any container

    /// Stays in memory as long as the store.
    const nlohmann::json &json() const;
    QByteArrayView text() const { return m_text; }
    /// For a pass over many objects.
    nlohmann::json parsed() const;
    /// A pod that has ended holds no resources, and is no endpoint.
    bool hasEnded() const { return phase == u"Succeeded" || phase == u"Failed"; }

private:
    friend class Store;
    QByteArrayView m_text;
    mutable std::shared_ptr<const nlohmann::json> m_json;
};

using Objects = QVector<const Object *>;

/// What the absence of an object from the store means.
enum class Listing {
    Unknown, ///< nothing: the list was not read, or not to its end
    Partial, ///< it probably does not exist: a text has others like it, but may be a selection
    Complete,
};

class Store {
    Q_DISABLE_COPY_MOVE(Store)

public:
    /// Of two lines for one object, the later counts. `readAt` is when Gordian got the objects. Unless they
    /// are `isLive`, they may be much older, and the newest heartbeat or event stands in for the present.
    explicit Store(QByteArray lines, const QDateTime &readAt = {}, bool isLive = false);

    bool isEmpty() const { return m_byKind.isEmpty(); }
    const Object *find(const Ref &ref) const { return m_byRef.value(ref.text()); }
    /// In all namespaces if `space` is empty. In the order of the text.
    Objects all(const QString &kind, const QString &space = {}) const;
    Objects podsMatching(const QString &space, const Selector &selector) const;
    Objects podsOn(const QString &node) const { return m_podsByNode.value(node); }
    Listing listing(const QString &kind, const QString &space = {}) const;
    /// There is a pod, or a list that shows that the cluster has none.
    bool arePodsRead() const;
    /// The line that ends the list, as evidence of an absence. Null unless the list is complete.
    const Object *completeList(const QString &kind) const;
    /// The resources ("pods") whose lists were begun and not finished.
    QStringList unfinishedLists() const;
    /// Why each of them failed, by resource, where that was recorded.
    const QMap<QString, ListError> &listErrors() const { return m_listErrors; }
    /// How many objects of other kinds the source had, by kind.
    const QMap<QString, int> &uncheckedKinds() const { return m_uncheckedKinds; }

    /// Those of this very object, oldest first.
    Objects eventsOf(const Object &about) const;
    /// The latest of them that `accepts`; null if there is none.
    const Object *lastEvent(const Object &about,
                            const std::function<bool(const nlohmann::json &)> &accepts) const;
    /// The Deployment, CronJob or other top-level controller of a pod or a Job; else the object itself.
    Ref workloadOf(const Object &object) const;

    /// Both are true if that cannot be ruled out, as for a single pasted object.
    bool isOlderThan(const QString &time, int seconds) const;
    bool isWithin(const QString &time, int seconds) const;

private:
    void read(QByteArrayView text, int line);
    void index(const Object &object);
    void noteTimes(const nlohmann::json &object);

    QByteArray m_lines;
    QString m_lastReport; ///< of a heartbeat or an event
    QString m_lastChange; ///< of any object
    QDateTime m_earliestNow;
    QDateTime m_latestNow;
    QSet<QString> m_damaged; ///< kinds with a line that cannot be read
    std::deque<Object> m_objects;
    QHash<QString, const Object *> m_byRef;
    QHash<std::pair<QString, QString>, Objects> m_byKind; ///< and namespace
    QHash<QString, Objects> m_podsByLabel; ///< "NAMESPACE KEY=VALUE"
    QHash<QString, Objects> m_podsByNode;
    QHash<QString, Objects> m_events; ///< by the object that they are about
    QMap<std::pair<QString, QString>, bool> m_lists; ///< whether it is complete, by kind and namespace
    std::map<QString, Object> m_listEnds; ///< by kind
    QMap<QString, ListError> m_listErrors;
    QMap<QString, int> m_uncheckedKinds;
};

/// Where SSH reaches the node: its address, or else its name.
QString addressOf(const Object &node);
QString yamlOf(const Object &object);

/// When an event was last seen. RFC 3339.
QString timeOfEvent(const nlohmann::json &event);

} // namespace gordian::kube
