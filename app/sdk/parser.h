// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Turns artifacts into facts where a regular expression cannot (YAML, TOML, JSON, X.509, tables). Owned by
// its plugin. parse() is const, stateless and called from several threads at once.

#include "core/artifact.h"
#include "core/fact.h"

#include <QStringList>
#include <QVector>

namespace gordian {

/// Collects the facts of one artifact. `source` says where each came from; node and probe are filled in by
/// the caller.
class FactSink {
public:
    virtual ~FactSink() = default;
    virtual void add(Fact fact) = 0;
    /// The artifact, or the part at `source`, has an unexpected format: its facts stay unknown
    /// (Unparsable). `detail` is for logging.
    virtual void unparsable(const SourceRef &source, const QString &detail) = 0;
    /// Resolves e.g. "path.pki" for the node's distribution (resources/docs/reference/packs.md,
    /// "Distributions"); empty if undefined.
    virtual QString place(const char *name) const = 0;

protected:
    FactSink() = default;
    FactSink(const FactSink &) = default; // for subclasses only: prevents slicing
    FactSink &operator=(const FactSink &) = default;
};

class Parser {
    Q_DISABLE_COPY_MOVE(Parser)

public:
    Parser() = default;
    virtual ~Parser() = default;
    /// The probes whose artifacts it reads.
    virtual QStringList probes() const = 0;
    /// Only called for artifacts with output (Collected or TimedOut). Input is untrusted: any bytes, any size
    /// up to the probe's cap. Must not throw.
    virtual void parse(const Artifact &artifact, FactSink &sink) const = 0;
};

} // namespace gordian
