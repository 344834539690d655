// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// Splits an API object into named fields, and plans the edits that restore some of them. The objects are
// untrusted, and have only the fields that a case keeps (kube/kinds.h). Pure; any thread.

#include "core/fixing/fix.h"

#include <nlohmann/json_fwd.hpp>

#include <optional>

namespace gordian {

/// "Deployment shop/web", "Node w1"
QString nameOfObject(const nlohmann::json &object);

/// The same for "/api/v1/namespaces/shop/configmaps/web", which is the path of a ConfigMap that is read as a
/// file. Any other path is returned as it is.
QString nameOfObjectAt(const QString &path);

/// The object with only these fields, such as "spec" or "metadata.labels".
nlohmann::json fieldsOfObject(const nlohmann::json &object, const QStringList &paths);

/// By names such as "spec.template.spec.containers[web].image". An item with a `key`, such as a taint, and a
/// list of plain values are one value.
QMap<QString, QString> valuesOfFields(const nlohmann::json &fields);

/// One change for each ApiEdit that gives the named fields their values in `reference`. Both texts are
/// ObjectGroup::text. nullopt if that would add a part of which only some fields were kept, or a secret.
std::optional<QVector<TextChange>> fieldReverts(const QString &current, const QString &reference,
                                                const QStringList &names);

} // namespace gordian
