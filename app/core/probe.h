// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// One read-only query of a node. Probes are data from the knowledge packs
// (resources/docs/reference/packs.md); collect/ combines them into one script. A plain value, any thread.

#include "core/distribution.h"
#include "core/text/localizedtext.h"

#include <QString>
#include <QStringList>

namespace gordian {

enum class Keep { Head, Tail }; ///< which end of an output over the cap is kept
enum class RequiredPrivilege { Any, Root }; ///< Root: output would otherwise be partial or wrong

/// The least privileged party that can put text into a probe's output.
enum class Provenance { Undeclared, Root, ControlPlane, Tenant };

struct Probe {
    QString id; ///< "kubelet.journal"; [a-z0-9.-]
    QString component; ///< the graph vertex that it probes
    int wave = 1; ///< 1 triage, 2 depth
    QString run; ///< POSIX sh; see "What a probe may call" in resources/docs/reference/packs.md
    int seconds = 5; ///< time limit on the node
    QString lane; ///< probes with the same one run together, and start before the others; may be empty
    qint64 bytes = 256 * 1024; ///< cap applied on the node
    Keep keep = Keep::Head;
    RequiredPrivilege privilege = RequiredPrivilege::Any;
    QStringList anyOf; ///< runs if any of these binaries exists; otherwise CommandMissing
    QString syntax; ///< for the evidence viewer: "journal", "klog", "yaml", "toml", "json", "ini", "crictl"
    LocalizedText title;
    QString ask; ///< the equivalent manual command, for when the node cannot be probed
    bool suggest = true; ///< false: the pasted output of `ask` cannot be interpreted
    /// Globs of the files that hold its output in other tools' bundles: "/etc/hosts".
    QStringList paths;
    QString recognize; ///< regular expression for a line of pasted text that this probe would have printed
    QString quoted; ///< regular expression whose groups are the parts of a line that are worth quoting
    QString
        composed; ///< regular expression for the lines that the probe words itself: no program printed them
    QString replaces; ///< a program; on a node that lacks it but answers this probe, `commands` apply
    QVector<CommandOverride> commands;
    QStringList subjects; ///< the only subjects that its facts can have; empty: any
    Provenance writer = Provenance::Undeclared;
    bool isClusterWide = false; ///< every node would print the same, so only one runs it

    friend bool operator==(const Probe &, const Probe &) = default;
};

} // namespace gordian
