// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Pack coverage and limitations for each distribution. Pure; any thread.

#include "core/case.h"
#include "knowledge/knowledgebase.h"
#include "report/phrases.h"

namespace gordian {

/// Whether the cause with this ID is specific to the distribution: "k3s-ca-expired".
bool isNamedAfter(const Distribution &distribution, const QString &id);

/// Markdown: an overview table, then each distribution's own causes (links to "ID.md") and its gaps.
QString distributionPage(const KnowledgeBase &knowledge, const Phrases &phrases);

/// Caveats shown before any verdict on these nodes: for each of their distributions, the title of the
/// signature "host.limits.ID", if it exists.
QStringList limitsIn(const Case &investigated, const KnowledgeBase &knowledge, const Phrases &phrases);

} // namespace gordian
