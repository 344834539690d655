// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Checks that need all packs loaded: cross-references, cycles, unreachable outcomes, unfilled placeholders,
// probes that would read secrets. Plain functions, any thread.

#include "knowledge/packloader.h"

namespace gordian {

void lintReferences(const KnowledgeBase &knowledge, const PackLintInfo &notes, Problems &problems);
void lintCycles(const KnowledgeBase &knowledge, const PackLintInfo &notes, Problems &problems);
void lintOutcomes(const KnowledgeBase &knowledge, const PackLintInfo &notes, Problems &problems);
void lintPlaceholders(const KnowledgeBase &knowledge, const PackLintInfo &notes, Problems &problems);
void lintTypes(const KnowledgeBase &knowledge, const PackLintInfo &notes, Problems &problems);
void lintProbes(const KnowledgeBase &knowledge, const PackLintInfo &notes, Problems &problems);
void lintCauses(const KnowledgeBase &knowledge, const PackLintInfo &notes, Problems &problems);
void lintFixes(const KnowledgeBase &knowledge, const PackLintInfo &notes, Problems &problems);
void lintPaths(const KnowledgeBase &knowledge, const PackLintInfo &notes, Problems &problems);
/// True if no path placeholder is unresolved. Otherwise it is not run on that distribution.
bool isWhole(const KnowledgeBase &knowledge, const QString &text);
/// Unique errors in `text` as expanded for each distribution. None if `place` is already linted.
QStringList errorsOnAnyDistro(const KnowledgeBase &knowledge, const Place &place, const QString &text,
                              const std::function<QStringList(const QString &text)> &findErrors);

/// Empty if `{name}` is filled, in a text with these conditions.
QString placeholderError(const KnowledgeBase &knowledge, const QString &name, const TextUse &use);

} // namespace gordian
