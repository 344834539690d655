// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// How Ansible's inventories assign variables, and what those say of the way to a machine. Pure; any thread.

#include "core/node.h"

#include <QMap>
#include <QStringList>

namespace gordian {

using Variables = QMap<QString, QString>;

/// Set in place of the variables of a file that was not read; its value is the file. Blocks the node.
inline constexpr QLatin1String kUnreadLink("symbolic link: ");

/// "name=value" into `variables`; false: it is none.
bool assign(const QString &assignment, Variables &variables);

struct TemplateWorld;

/// Gives a node whose name is set its address, account, key and way. What Gordian cannot follow or resolve,
/// and what would lead elsewhere without it, ends up in Node::blockedBy. False: it is the machine that
/// Ansible runs on, and no address of it is known.
bool applyConnection(const Variables &variables, const TemplateWorld &world, Node &node);

} // namespace gordian
