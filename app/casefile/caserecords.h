// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Case records as JSON: the only code that serializes a node, an artifact (without its bytes) or a run.
// Reading tolerates missing fields and rejects invalid ones. Pure; any thread.

#include "core/case.h"
#include "core/result.h"

#include <nlohmann/json_fwd.hpp>

namespace gordian {

/// Failure detail safe for a file or report: a ProxyCommand may contain or print a password.
QString storedDetail(const ConnectFailure &failure);

nlohmann::json headerToJson(const Case &head); ///< id, title, time, version, baseline; no nodes, no artifacts
nlohmann::json nodeToJson(const NodeRecord &record);
nlohmann::json artifactToJson(const Artifact &artifact); ///< all but `output` and `errors`
nlohmann::json runToJson(const RunEntry &entry);

void headerFromJson(const nlohmann::json &json, Case &head);
Result<NodeRecord> nodeFromJson(const nlohmann::json &json);
/// Declared output length of an artifact; -1: not declared.
qint64 declaredBytes(const nlohmann::json &artifact);
/// `output` must already be loaded: its declared length and sections are checked against it.
Result<Artifact> artifactFromJson(const nlohmann::json &json, const QByteArray &output,
                                  const QByteArray &errors);
/// Same, for an artifact whose output is too large to unpack: treated as not collected.
Result<Artifact> artifactWithoutOutput(nlohmann::json json);
RunEntry runFromJson(const nlohmann::json &json);

} // namespace gordian
