// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Files Ansible reads next to an inventory: group_vars, host_vars and ansible.cfg
// (https://docs.ansible.com/ansible/latest/inventory_guide/intro_inventory.html). A file that cannot be
// read is listed, and leaves a mark among the variables. One thread.

#include "inventory/ansiblevariables.h"

#include <QDir>
#include <QSet>

namespace YAML {
class Node;
}

namespace gordian {

/// Scalar values only.
Variables variablesIn(const YAML::Node &map);

class AnsibleFiles {
public:
    /// Finds nothing if the inventory is not a file.
    explicit AnsibleFiles(const QString &inventory);

    Variables ofGroup(const QString &name) { return read(QStringLiteral("group_vars"), name); }
    Variables ofHost(const QString &name) { return read(QStringLiteral("host_vars"), name); }
    /// Defaults for hosts that do not override them.
    Variables defaults();
    /// The files that these functions had to skip so far.
    const QVector<SkippedHost> &skipped() const { return m_skipped; }
    /// Ansible resolves paths from its working directory, one of the inventory's parents.
    QString found(const QString &path) const;

private:
    Variables read(const QString &directory, const QString &name);
    Variables readDirectory(const QString &path, QSet<QString> &seen);
    Variables readFile(const QString &path);
    /// Returns the mark.
    Variables skip(const QString &path, SkippedHost::Why why);
    bool isInVariablesDirectory(const QString &path) const;

    QString m_own; ///< directory
    QStringList m_directories; ///< that directory and two parents, unless world-writable
    QVector<SkippedHost> m_skipped;
};

} // namespace gordian
