// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// Relations between objects that are no failure by themselves. The packs combine them with what the nodes and
// the network tests show. A pure function; the result points into the Store.

#include "kube/store.h"

namespace gordian::kube {

/// A fact, as the packs declare it.
struct Relation {
    const char *key = nullptr;
    QString subject;
    QString value;
    const Object *object = nullptr; ///< that shows it
};

/// Of the Services in the namespace `space`, or in all if it is empty, and of all nodes and pods.
QVector<Relation> relationsIn(const Store &store, const QString &space);

} // namespace gordian::kube
