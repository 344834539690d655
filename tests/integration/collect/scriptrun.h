// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Runs the node script in a local shell, as the collector would on a node. Functions ending in OfRow fetch
// the test's data row, created by addShells().

#include "collect/collector.h"
#include "shelltransport.h"

namespace gordian {

struct Run {
    QHash<QString, Artifact> artifacts;
    QStringList order; ///< arrival order
    NodeRecord record;
    bool ended = false;

    const Artifact operator[](const char *id) const { return artifacts.value(QLatin1String(id)); }
};

Probe probe(const QString &id, const QString &run, int seconds = 10);

/// Two rows per shell: one guard per probe, and all eligible probes in lanes.
void addShells();
ScriptLimits limitsOfRow();
ShellSetup shellOfRow();
/// The local sh, for shell-independent behavior.
ShellSetup plainShell();

Run collect(const ShellSetup &setup, const QVector<QVector<Probe>> &waves, const ScriptLimits &limits,
            const QVector<Distribution> &distributions = {});
inline Run collect(const ShellSetup &setup, const QVector<QVector<Probe>> &waves)
{
    return collect(setup, waves, limitsOfRow());
}

} // namespace gordian
