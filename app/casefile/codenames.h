// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Code names as stored in files. Names never change, because old cases use them. Pure; any thread.

#include "core/artifact.h"
#include "core/connection.h"

#include <QLatin1String>

#include <optional>

namespace gordian {

QLatin1String codeName(ArtifactState state);
QLatin1String codeName(Omission::Kind kind);
QLatin1String codeName(ConnectState state);
QLatin1String codeName(ConnectLayer layer);
QLatin1String codeName(Privilege privilege);
QLatin1String codeName(NodeRole role);
QLatin1String codeName(NodeOrigin origin);
QLatin1String codeName(Via via);

/// Code by name; nullopt for a name from a later version. Instantiated for the codes above.
template <typename Code> std::optional<Code> codeFromName(const QString &name);

} // namespace gordian
