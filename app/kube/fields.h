// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Reads the fields of API objects by the conventions that all kinds share. A missing or mistyped value reads
// as empty. Pure functions, any thread.

#include <QMap>
#include <QStringList>

#include <nlohmann/json_fwd.hpp>

#include <string_view>
#include <vector>

namespace gordian::kube {

using LabelSet = QMap<QString, QString>;

/// `path` is keys with dots between them.
const nlohmann::json &at(const nlohmann::json &object, std::string_view path);
QString textOf(const nlohmann::json &object, std::string_view path); ///< of a string or a number
const std::vector<nlohmann::json> &listOf(const nlohmann::json &object, std::string_view path);
LabelSet labelsOf(const nlohmann::json &map);
/// "a=b,c=d"
QString selectorText(const LabelSet &labels);

/// The entry of `status.conditions` with this type and status; null if there is none.
const nlohmann::json &conditionOf(const nlohmann::json &object, std::string_view type,
                                  std::string_view status);

/// In base units: cores or bytes. 0 if it is invalid.
/// https://kubernetes.io/docs/reference/kubernetes-api/common-definitions/quantity/
double quantityOf(const nlohmann::json &value);
/// For display: "2" or "1500m" of CPU, "512Mi" of memory or storage, and a plain number otherwise.
QString quantityText(double value, const QString &resource);

/// Where only administrators create pods: the control plane and the usual network add-ons.
const QStringList &systemNamespaces();
inline bool isSystemNamespace(const QString &space)
{
    return systemNamespaces().contains(space);
}

} // namespace gordian::kube
