// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The records of a case as JSON: the one place that knows how a node, an artifact (without its bytes) or a
// run is written down. Reading is forgiving about what is missing and strict about what is wrong. Pure; any
// thread.

#include "core/case.h"
#include "core/result.h"

#include <QJsonObject>

namespace gordian {

/// Its detail for a file or a report: a ProxyCommand may hold a password, and may print one.
QString keptDetail(const ConnectFailure &failure);

QJsonObject headToJson(const Case &head); ///< id, title, moment, version; no nodes, no artifacts
QJsonObject nodeToJson(const NodeRecord &record);
QJsonObject artifactToJson(const Artifact &artifact); ///< all but `output` and `errors`
QJsonObject runToJson(const RunEntry &entry);

void headFromJson(const QJsonObject &json, Case &head);
Result<NodeRecord> nodeFromJson(const QJsonObject &json);
/// How long an artifact says its output is; -1: it does not say.
qint64 declaredBytes(const QJsonObject &artifact);
/// `output` must be there already: what is said of it, its length and its sections, is checked against it.
Result<Artifact> artifactFromJson(const QJsonObject &json, const QByteArray &output,
                                  const QByteArray &errors);
/// The same of one whose output is larger than anybody would unpack: as if it had not been collected.
Result<Artifact> artifactWithoutOutput(QJsonObject json);
RunEntry runFromJson(const QJsonObject &json);

QByteArray compactJson(const QJsonObject &json);
Result<QJsonObject> parseJsonObject(const QByteArray &bytes);

} // namespace gordian
