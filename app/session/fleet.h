// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Builds one case from many transcripts collected from a fleet by Ansible or another tool
// (resources/docs/guide/fleets.md). Any thread; files are read in parallel.

#include "collect/transcript.h"
#include "knowledge/knowledgebase.h"

#include <QStringList>

namespace gordian {

/// A transcript could be mistaken for an inventory.
bool containsTranscript(const QString &path);

/// Expands each directory that contains a transcript to its entries, sorted by name.
QStringList expandFleetPaths(const QStringList &paths);

/// Preserves order. With several files, one without a handshake becomes an unreachable node named after the
/// file, so the verdict reports the gap first. Errors: those of TextSource and readTranscript().
Result<QVector<TranscribedNode>> readTranscripts(const QStringList &paths, const KnowledgeBase &knowledge);

} // namespace gordian
