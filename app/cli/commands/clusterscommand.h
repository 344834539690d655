// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// `gordianctl clusters`, and what --cluster adds to other commands. Main thread.

#include "cli/options/arguments.h"
#include "cli/terminal.h"
#include "session/clusters/clusterstore.h"

namespace gordian {

ExitCode runClusters(const Arguments &arguments, Terminal &terminal, const Phrases &phrases);

/// Uses the saved privileges unless the command line sets them.
Arguments withClusterDefaults(Arguments arguments, const SavedCluster &cluster);
void printClusterChanges(const ClusterCheck &check, const Arguments &arguments, Terminal &terminal,
                         const Phrases &phrases);

} // namespace gordian
