// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Fixes recorded on a node, each as a plan and the journal next to its backups. Used when the workstation
// that started a fix, or a part of its journal, is lost. Pure functions; any thread.

#include "fix/journal.h"

namespace gordian {

/// Parses gr_hand_over output (untrusted), newest first. Each fix is attributed to the queried `node`,
/// whichever node its plan names. Plans failing their hash check are skipped.
QVector<FixRun> fixRunsOnNode(const QByteArray &printed, const Node &node);
/// Why other fixes in the output were skipped: an unreported fix would stay half applied forever.
QVector<Error> invalidFixRunsOnNode(const QByteArray &printed);

/// `local` with the records that it lacks: those that later ones imply, and those in `notes`, the output of
/// gr_notes on each of Plan::nodes() (untrusted). A node speaks only for its own actions.
FixRun completedFixRun(FixRun local, const QByteArrayList &notes);

} // namespace gordian
