// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// Relations between objects that are no failure by themselves. The packs combine them with what the nodes and
// the network tests show. A pure function; the result points into the Store.

#include "kube/kinds.h"
#include "kube/store.h"

namespace gordian::kube {

/// A fact, as the packs declare it.
struct Relation {
    const char *key = nullptr;
    QString subject;
    QString value;
    const Object *object = nullptr; ///< that shows it
    const char *field = "spec"; ///< of that object
    QString excerpt = {}; ///< of a long field

    /// As it occurs in the store.
    QString quote() const;
};

/// For a diagnosis, only the Services in the namespace `space` count, unless it is empty.
QVector<Relation> relationsIn(const Store &store, Purpose purpose, const QString &space = {});

// The parts of relationsIn(), by purpose.
QVector<Relation> addOnRelations(const Store &store);
QVector<Relation> calicoRelations(const Store &store);

} // namespace gordian::kube
