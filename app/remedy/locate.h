// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Finds the objects that a rule names in the collected state, under the names that a change needs. Pure; any
// thread.

#include "remedy/changefix.h"

namespace gordian {

struct Component;

/// A change without a value for `object` on `node`, with its current value if that was
/// collected. Rules abbreviate: they name a setting by its last keys, and a file by its program. nullopt if
/// there is no such object, or several that `actual` does not tell apart.
std::optional<Change> locatedObject(const ObjectRef &object, const QString &actual, const QString &node,
                                    const RemedyContext &context);

/// The value of the object of `change`, or the text of its file. Empty if it is not set or was not collected.
QString currentValueOf(const Change &change, const RemedyContext &context);

/// The collected rules, routes, sysctls, links and API objects that a fault names among other words, as in
/// "10.96.0.1 → prohibit 10.96.0.0/24". The most specific comes first.
QVector<ObjectRef> mentionedObjects(const Fault &fault, const QString &node, const RemedyContext &context);

/// The collected Deployments and DaemonSets that run it.
QVector<ObjectRef> workloadsOf(const Component &component, const RemedyContext &context);

/// What it takes for a change of a KnownRepair to last: one change for each file that sets its setting, or
/// the flag for it. A setting that has a `*` in its name, or a program for its file, is changed only where it
/// is set, and with `current` only where it has that value.
QVector<Change> placesOf(const Change &wanted, const RemedyContext &context);

/// The one of `groups` that has the object of `change`. May be null.
const ObjectGroup *groupOf(const Change &change, const ObjectGroups &groups);
/// Null if it is not known; a long value is abridged in the state.
QString valueIn(const ObjectGroup *group, const Change &change);

} // namespace gordian
