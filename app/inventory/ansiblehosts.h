// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A parsed Ansible inventory, and its hosts with inherited variables applied. Throws Refused on oversized
// input or a group cycle. Any thread.

#include "inventory/ansiblefiles.h"
#include "inventory/hostranges.h"
#include "inventory/inventory.h"

#include <QHash>
#include <QSet>

namespace gordian {

inline constexpr qsizetype kMaxNames = 100 * kMaxNodes; // a machine may be in many groups
inline constexpr qint64 kMaxSteps = 3'000'000; // for joining hosts, groups and variables: about a second

struct Inventory {
    QMap<QString, Variables> hosts; ///< sorted by name, so results are deterministic
    QStringList order; ///< in file order
    QHash<QString, QSet<QString>> groups; ///< host -> groups that list it
    QHash<QString, QSet<QString>> parents; ///< group -> parent groups
    QHash<QString, int> childLines; ///< last line listing a group as a child
    QMap<QString, Variables> groupVariables;
    qsizetype names = 0; ///< including duplicates
    qsizetype values = 0; ///< of hosts, likewise

    void addChild(const QString &group, const QString &parent, int line)
    {
        parents[group].insert(parent);
        childLines.insert(group, line);
    }
    void addHost(const QString &name, const QString &group, const Variables &variables, int line)
    {
        if (!hosts.contains(name)) {
            order.append(name);
        }
        if (order.size() > kMaxNodes || ++names > kMaxNames) {
            refuse("nodes", kMaxNodes, line);
        }
        if ((values += variables.size()) > kMaxSteps) {
            refuse("work", kMaxSteps, line);
        }
        Variables &known = hosts[name];
        for (auto it = variables.cbegin(); it != variables.cend(); ++it) {
            known.insert(it.key(), it.value());
        }
        groups[name].insert(group);
    }
};

NodeList nodesOf(const Inventory &inventory, AnsibleFiles files);

} // namespace gordian
