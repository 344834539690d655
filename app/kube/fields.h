// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Reads the fields of API objects by the conventions that all kinds share. A missing or mistyped value reads
// as empty. Pure functions, any thread.

#include "core/json.h"

#include <QMap>

namespace gordian::kube {

using LabelSet = QMap<QString, QString>;

/// `path` is keys with dots between them.
const Json &at(const Json &object, std::string_view path);
QString textOf(const Json &object, std::string_view path); ///< of a string or a number
const Json::array_t &listOf(const Json &object, std::string_view path);
LabelSet labelsOf(const Json &map);
/// "a=b,c=d"
QString selectorText(const LabelSet &labels);

/// The entry of `status.conditions` with this type and status; null if there is none.
const Json &conditionOf(const Json &object, std::string_view type, std::string_view status);

/// In base units: cores or bytes. 0 if it is invalid.
/// https://kubernetes.io/docs/reference/kubernetes-api/common-definitions/quantity/
double quantityOf(const Json &value);
/// For display: "2" or "1500m" of CPU, "512Mi" of memory or storage, and a plain number otherwise.
QString quantityText(double value, const QString &resource);

/// Where only administrators create pods: the control plane and the usual network add-ons.
bool isSystemNamespace(const QString &space);

} // namespace gordian::kube
