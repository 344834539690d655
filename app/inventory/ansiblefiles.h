// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What Ansible reads beside an inventory: group_vars, host_vars and ansible.cfg
// (https://docs.ansible.com/ansible/latest/inventory_guide/intro_inventory.html). What is encrypted or
// damaged there is passed over. One thread.

#include "inventory/ansiblevariables.h"

#include <QDir>
#include <QMultiHash>

namespace YAML {
class Node;
}

namespace gordian {

/// Those that are scalars.
Variables variablesIn(const YAML::Node &map);

class AnsibleFiles {
public:
    /// Nothing lies beside an inventory that is no file.
    explicit AnsibleFiles(const QString &inventory);

    Variables ofGroup(const QString &name) const { return read(m_groups, name); }
    Variables ofHost(const QString &name) const { return read(m_hosts, name); }
    /// What holds for every host that says nothing else.
    Variables defaults() const;
    /// Ansible starts from where it is called, which is one of the folders above the inventory.
    QString found(const QString &path) const;

private:
    using Index = QMultiHash<QString, QString>; ///< files and folders, by the name that they are for
    Variables read(const Index &index, const QString &name) const;
    bool isInVariablesDirectory(const QString &path) const;

    QString m_own; ///< folder
    QStringList m_folders; ///< that and the two above, as far as not everybody may write there
    Index m_groups;
    Index m_hosts;
};

} // namespace gordian
