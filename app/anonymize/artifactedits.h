// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Edits the output of an artifact before it is shared, and keeps its sections valid. Pure; any thread.

#include "core/artifact.h"
#include "core/probe.h"

#include <functional>

namespace gordian {

class TextAliases;

/// Replaces each part of the output with what `rewrite` returns for it and the name of its section.
void rewriteSections(Artifact &artifact,
                     const std::function<QByteArray(const QString &name, const QByteArray &text)> &rewrite);
/// Applies TextAliases::withoutComments() to the files in the output. `probe` may be null.
void withholdComments(Artifact &artifact, const Probe *probe, const TextAliases &aliases);

} // namespace gordian
