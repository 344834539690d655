// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// An inventory of Ansible's as it is written, and its hosts once they have all that they inherit. Too much,
// or groups in a circle, are thrown as Refused. Any thread.

#include "inventory/ansiblefiles.h"
#include "inventory/hostranges.h"
#include "inventory/inventory.h"

#include <QHash>
#include <QSet>

namespace gordian {

inline constexpr qsizetype kMostNames = 100 * kMostNodes; // the same machine may stand in many groups
inline constexpr qint64 kMostSteps = 3'000'000; // of joining machines, groups and variables: about a second

struct Inventory {
    QMap<QString, Variables> hosts; ///< in the order of names: the same file gives the same nodes
    QStringList order; ///< in the order of the file
    QHash<QString, QSet<QString>> groups; ///< host -> groups that list it
    QHash<QString, QSet<QString>> parents; ///< group -> groups whose child it is
    QHash<QString, int> childLines; ///< where a group last became one's child
    QMap<QString, Variables> groupVariables;
    qsizetype names = 0; ///< however often each came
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
        if (order.size() > kMostNodes || ++names > kMostNames) {
            refuse("nodes", kMostNodes, line);
        }
        if ((values += variables.size()) > kMostSteps) {
            refuse("work", kMostSteps, line);
        }
        Variables &known = hosts[name];
        for (auto it = variables.cbegin(); it != variables.cend(); ++it) {
            known.insert(it.key(), it.value());
        }
        groups[name].insert(group);
    }
};

NodeList nodesOf(const Inventory &inventory, const AnsibleFiles &files);

} // namespace gordian
