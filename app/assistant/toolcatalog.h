// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The tools that an AI assistant may call, and their arguments (ADR 31). None changes a cluster. Their texts
// are for a model, and are not translated. Plain values; any thread.

#include "core/probe.h"
#include "core/result.h"

#include <nlohmann/json_fwd.hpp>

namespace gordian {

using ToolArguments = QMap<QString, QString>;

struct Tool {
    enum class Kind {
        Diagnose,
        Component,
        ListEvidence,
        ReadEvidence,
        Search,
        Objects,
        Changes,
        Network,
        Upgrade,
        Reboot,
        PreviewFix,
        Propose,
        NodeProbe,
        Proposals,
        Triage,
        LookUpCause,
        NextPage
    };

    Kind kind = Kind::NodeProbe;
    QString name;
    QString description;
    QStringList required = {};
    QStringList optional = {};
    QString probe = {}; ///< of a NodeProbe

    /// It needs the evidence of the cluster.
    bool readsCluster() const { return kind <= Kind::NodeProbe; }
    /// Its result comes from the cluster, not from the caller or the documentation.
    bool yieldsEvidence() const { return readsCluster() && kind != Kind::Propose; }
    bool needsNodes() const { return kind <= Kind::Proposals; }
    bool needsConnection() const { return kind >= Kind::Network && needsNodes(); }
    nlohmann::json inputSchema() const;
    /// Errors: Malformed, with a message for the caller.
    Result<ToolArguments> validated(const nlohmann::json &arguments) const;
};

/// The built-in tools, and one for each of `probes` in kToolWave.
QVector<Tool> toolCatalog(const QVector<Probe> &probes);
/// A string as it is; a number, boolean or list as JSON; empty for anything else.
QString toolArgumentText(const nlohmann::json &value);
/// The shell variable that holds an argument.
QString toolVariable(const QString &argument);
/// How to use the tools.
QString toolInstructions();

} // namespace gordian
