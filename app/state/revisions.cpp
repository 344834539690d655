// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "state/revisions.h"

#include "core/json.h"
#include "kube/fields.h"
#include "state/apifields.h"

#include <QSet>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

/// "Deployment shop/web"; a name that no object has if there is no controller.
QString controllerOf(const Json &revision)
{
    for (const Json &owner : kube::listOf(revision, "metadata.ownerReferences")) {
        if (isTrueAt(owner, "controller")) {
            return u"%1 %2/%3"_s.arg(textAt(owner, "kind"), kube::textOf(revision, "metadata.namespace"),
                                     textAt(owner, "name"));
        }
    }
    return u"-"_s;
}

/// The fields of the workload as they were at this revision. Null if the objects have another form.
Json fieldsAt(const Json &revision, const ObjectGroup &workload)
{
    Json fields = parseJson(workload.text.toUtf8()).value_or(Json());
    Json earlier = kube::at(revision, "spec.template");
    if (!valueAt(fields, "spec").is_object() || !kube::at(earlier, "metadata.labels").is_object()) {
        return {};
    }
    earlier["metadata"]["labels"].erase("pod-template-hash"); // the controller adds it
    fields["spec"]["template"] = earlier;
    return fields;
}

} // namespace

QVector<EarlierState> workingRevisions(const kube::StoredList &revisions, const ObjectGroups &current,
                                       const QString &item)
{
    QMap<std::pair<QString, QString>, EarlierState> byAge;
    QSet<QString> working;
    for (const auto &[number, line] : revisions.lines) {
        const Json revision = parseJson(line).value_or(Json());
        const QString owner = controllerOf(revision);
        ObjectGroup group = current.value(groupKey(item, owner));
        const Json fields = fieldsAt(revision, group);
        if (fields.is_null() || integerAt(valueAt(revision, "status"), "readyReplicas") <= 0) {
            continue;
        }
        const QString text = QString::fromUtf8(compactJson(fields));
        if (text == std::exchange(group.text, text)) {
            working.insert(owner);
        }
        group.in = nameOfObject(revision);
        group.values = valuesOfFields(fields);
        byAge.insert({kube::textOf(revision, "metadata.creationTimestamp"), group.in}, {owner, group});
    }
    // The part of the list that was cut off may have the current revision.
    QVector<EarlierState> found = revisions.isCut ? QVector<EarlierState>() : byAge.values();
    found.removeIf([&](const EarlierState &each) { return working.contains(each.original); });
    return found;
}

} // namespace gordian
