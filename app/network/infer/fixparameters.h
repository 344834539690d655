// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The values that a fix on one node needs from the others. Private to this module.

#include "network/observe/nodenetwork.h"

namespace gordian::network {

/// "parameter NAME VALUE" lines by node ID. A fix accepts only single words, so "+" separates the items of a
/// list and "=" their fields.
QHash<QString, QStringList> fixParameters(const QVector<NodeNetwork> &nodes, const NetworkResults &results);

} // namespace gordian::network
