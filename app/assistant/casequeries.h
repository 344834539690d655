// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The text of the tool results. Untrusted and not yet redacted or paged. Errors carry a message for the
// caller. Pure; any thread.

#include "assistant/toolcatalog.h"
#include "fix/plan.h"
#include "report/summary/caseformatter.h"

namespace gordian {

/// The ID of the node with this name; empty for an empty name.
Result<QString> nodeIdByName(const Case &investigated, const QString &name);
Result<QStringList> linesMatching(const QStringList &lines, const QString &pattern);

// In these, an empty `node` ID means every node.
Result<QString> describeComponent(const CaseFormatter &words, const QString &component, const QString &node);
QString listEvidence(const CaseFormatter &words, const QString &node);
/// Each source is redacted by itself, before it is searched.
Result<QString> searchEvidence(const Case &investigated, const QString &pattern, const QString &node,
                               const QString &source,
                               const std::function<QString(const QString &)> &redacted);

QString describeArtifact(const Artifact &artifact, const Phrases &phrases);
/// One line for each object, or the object `name` as YAML, with its events. `space` may be empty.
Result<QString> describeObjects(const CaseFormatter &words, const QString &resource, const QString &space,
                                const QString &name);
QString describeChanges(const CaseFormatter &words);
QString describeNetworkTests(const CaseFormatter &words);
Result<QString> describePreflight(const CaseFormatter &words);
QString describePlan(const Plan &plan, const Phrases &phrases);
QString lookUpCause(const KnowledgeBase &knowledge, const QString &query, const Phrases &phrases);

} // namespace gordian
