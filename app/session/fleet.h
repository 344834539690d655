// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Many transcripts as one case: what Ansible, or any other engine, has brought home from a fleet
// (resources/docs/fleets.md). Any thread; the files are read side by side.

#include "collect/transcript.h"
#include "knowledge/knowledgebase.h"

#include <QStringList>

namespace gordian {

/// Its lines could be taken for those of an inventory.
bool holdsTranscript(const QString &path);

/// Each folder with a transcript in it replaced by what it holds, in the order of the names.
QStringList withFleetsOpened(const QStringList &paths);

/// In their order. Of several files, one that does not even say hello is a node that was not reached, called
/// as the file is: a verdict says first what it has not seen. Errors: those of TextSource and
/// readTranscript().
Result<QVector<TranscribedNode>> readTranscripts(const QStringList &paths, const KnowledgeBase &knowledge);

} // namespace gordian
