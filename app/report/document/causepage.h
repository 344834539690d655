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

/// As the first line of causePage() has it.
QString runbookTitle(const KnowledgeBase &knowledge, const CauseRule &cause, const Phrases &phrases);

/// Markdown links to every page, grouped by component.
QString causeIndex(const KnowledgeBase &knowledge, const Phrases &phrases);

} // namespace gordian
