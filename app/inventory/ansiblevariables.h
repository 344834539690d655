// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Parses Ansible inventory variables and derives connection settings from them. Pure; any thread.

#include "core/node.h"

#include <QMap>
#include <QStringList>

namespace gordian {

using Variables = QMap<QString, QString>;

/// Set in place of the variables of a file that was not read; its value is the file. Blocks the node.
inline constexpr QLatin1String kUnreadLink("symbolic link: ");
inline constexpr QLatin1String kUnreadFile("unread variables: ");
/// Likewise for an encrypted file of secrets, but blocks only the templates that refer to a vault.
inline constexpr QLatin1String kUnreadSecrets("unread secrets: ");

/// Adds "name=value" to `variables`; false: invalid.
bool assign(const QString &assignment, Variables &variables);

struct TemplateContext;

/// Sets the address, user, key and route of a named node. Unsupported or unresolvable settings that affect
/// the destination are recorded in Node::blockedBy. False if the node is the Ansible control machine and has
/// no known address.
bool applyConnection(const Variables &variables, const TemplateContext &templateContext, Node &node);

} // namespace gordian
