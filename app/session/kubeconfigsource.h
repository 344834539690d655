// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Reads a cluster's API objects with the operator's own kubectl, so that every login method works. Sends only
// GET requests, and never lists Secrets or ConfigMaps. Blocks until it is done; any thread.

#include "core/case.h"
#include "core/result.h"

#include <functional>

namespace gordian {

struct KubeconfigRequest {
    QString kubeconfig; ///< empty: the user's own, as kubectl finds it
    QString context; ///< empty: the current one
    QString space; ///< the namespace to diagnose, or that of `object`; empty: all, or that of the context
    QString object; ///< "pod/web-1"; may be empty
    /// Another kubeconfig than the user's own may run a credential plugin, or read a token file, only if it
    /// is listed here.
    QStringList approvedCommands;
    /// Receives what a credential plugin prints while it waits for the user. May be empty.
    std::function<void(const QString &)> onPrompt = {};
};

struct KubeconfigContext {
    QString name;
    QString server; ///< its host name or address
};

/// Those of the user's own kubeconfig, the current one first; none without kubectl. Contacts no server.
QVector<KubeconfigContext> ownContexts();

/// Whether the word names an API object, like "deploy/web", rather than a machine.
bool namesApiObject(const QString &word);

/// A case with one record, named after the context. A list that is forbidden or fails is marked as
/// unfinished, with the reason. Errors: KubectlMissing, NoContext, CredentialNotApproved, LoginFailed,
/// ApiUnreachable, ObjectNotFound.
Result<Case> caseFromKubeconfig(const KubeconfigRequest &request);

} // namespace gordian
