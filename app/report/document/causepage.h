// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Renders the pack knowledge about one cause as a page for the terminal, the window and the documentation.
// Pure; any thread.

#include "knowledge/knowledgebase.h"
#include "report/phrases.h"

namespace gordian {

/// Markdown: description, identifying lines, how it is confirmed, similar causes (links to "ID.md"), manual
/// steps, automated fixes, sources.
QString causePage(const KnowledgeBase &knowledge, const CauseRule &cause, const Phrases &phrases);

/// Causes with all words of `search` in their id, title, reason or log lines; exact phrase matches first.
/// Empty: all.
QVector<const CauseRule *> causesFoundBy(const QString &search, const KnowledgeBase &knowledge,
                                         const Phrases &phrases);

/// Causes whose patterns or messages fit one log message, the closest first.
QVector<const CauseRule *> causesWithMessage(const QString &message, const KnowledgeBase &knowledge);

/// As the first line of causePage() has it.
QString runbookTitle(const KnowledgeBase &knowledge, const CauseRule &cause, const Phrases &phrases);

/// Markdown links to every page, grouped by component.
QString causeIndex(const KnowledgeBase &knowledge, const Phrases &phrases);

} // namespace gordian
