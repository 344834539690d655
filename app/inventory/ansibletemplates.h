// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The Jinja that inventories use to say the way to a machine: variables, those of other hosts, default(), the
// environment. No template engine for C++ speaks Jinja's own language or knows Ansible's lookups, and nothing
// of an inventory is to be run. Any thread.

#include "inventory/ansiblevariables.h"

#include <functional>
#include <optional>

namespace gordian {

struct TemplateWorld {
    std::function<Variables(const QString &host)> variablesOf;
    std::function<QStringList(const QString &group)> hostsOf;
};

/// Nothing: only Ansible could tell. The result reaches servers and reports, so it contains no variable that
/// is named like a secret. Private environment variables count as undefined and are appended to `unread`.
std::optional<QString> resolved(const QString &text, const Variables &variables, const TemplateWorld &world,
                                QStringList &unread);

} // namespace gordian
