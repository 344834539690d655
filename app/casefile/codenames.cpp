// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "casefile/codenames.h"

#include "casefile/codetable.h"

#include <QString>

#include <iterator>

namespace gordian {

namespace {

// Each table is in the order of its enumeration; the assertions below keep them of equal length.
constexpr const char *kArtifactStates[] = {"collected",      "timed-out",     "command-missing",
                                           "not-applicable", "not-permitted", "not-collected"};
constexpr const char *kOmissionKinds[] = {"limit", "failed"};
constexpr const char *kConnectStates[] = {"idle",     "resolving",      "connecting", "key-exchange",
                                          "host-key", "authenticating", "opened",     "running",
                                          "closed",   "failed"};
constexpr const char *kConnectLayers[] = {"config",
                                          "name",
                                          "tcp-refused",
                                          "tcp-unreachable",
                                          "tcp-timed-out",
                                          "banner",
                                          "key-exchange",
                                          "host-key-unknown",
                                          "host-key-changed",
                                          "host-key-revoked",
                                          "authentication",
                                          "jump",
                                          "command",
                                          "shell",
                                          "sudo",
                                          "disk-full",
                                          "link-lost",
                                          "no-answer",
                                          "too-much",
                                          "cancelled",
                                          "internal"};
constexpr const char *kPrivileges[] = {"root", "sudo", "sudo-password", "none"};
constexpr const char *kNodeRoles[] = {"unknown", "control-plane", "worker"};
constexpr const char *kNodeOrigins[] = {"typed",      "ssh-config", "ansible-inventory",
                                        "kubeconfig", "line-file",  "discovered",
                                        "local",      "pasted",     "recorded"};
constexpr const char *kViaNames[] = {"ssh", "local", "offline"};

static_assert(std::size(kArtifactStates) == static_cast<size_t>(ArtifactState::NotCollected) + 1);
static_assert(std::size(kOmissionKinds) == static_cast<size_t>(Omission::Kind::Failure) + 1);
static_assert(std::size(kConnectStates) == static_cast<size_t>(ConnectState::Failed) + 1);
static_assert(std::size(kConnectLayers) == static_cast<size_t>(ConnectLayer::Internal) + 1);
static_assert(std::size(kPrivileges) == static_cast<size_t>(Privilege::None) + 1);
static_assert(std::size(kNodeRoles) == static_cast<size_t>(NodeRole::Worker) + 1);
static_assert(std::size(kNodeOrigins) == static_cast<size_t>(NodeOrigin::Recorded) + 1);
static_assert(std::size(kViaNames) == static_cast<size_t>(Via::Offline) + 1);

} // namespace

QLatin1String codeName(ArtifactState state)
{
    return QLatin1String(kArtifactStates[static_cast<int>(state)]);
}
QLatin1String codeName(Omission::Kind kind)
{
    return QLatin1String(kOmissionKinds[static_cast<int>(kind)]);
}
QLatin1String codeName(ConnectState state)
{
    return QLatin1String(kConnectStates[static_cast<int>(state)]);
}
QLatin1String codeName(ConnectLayer layer)
{
    return QLatin1String(kConnectLayers[static_cast<int>(layer)]);
}
QLatin1String codeName(Privilege privilege)
{
    return QLatin1String(kPrivileges[static_cast<int>(privilege)]);
}
QLatin1String codeName(NodeRole role)
{
    return QLatin1String(kNodeRoles[static_cast<int>(role)]);
}
QLatin1String codeName(NodeOrigin origin)
{
    return QLatin1String(kNodeOrigins[static_cast<int>(origin)]);
}
QLatin1String codeName(Via via)
{
    return QLatin1String(kViaNames[static_cast<int>(via)]);
}

template <> std::optional<ArtifactState> codeFromName(const QString &name)
{
    return codeIn<ArtifactState>(kArtifactStates, name);
}
template <> std::optional<Omission::Kind> codeFromName(const QString &name)
{
    return codeIn<Omission::Kind>(kOmissionKinds, name);
}
template <> std::optional<ConnectState> codeFromName(const QString &name)
{
    return codeIn<ConnectState>(kConnectStates, name);
}
template <> std::optional<ConnectLayer> codeFromName(const QString &name)
{
    return codeIn<ConnectLayer>(kConnectLayers, name);
}
template <> std::optional<Privilege> codeFromName(const QString &name)
{
    return codeIn<Privilege>(kPrivileges, name);
}
template <> std::optional<NodeRole> codeFromName(const QString &name)
{
    return codeIn<NodeRole>(kNodeRoles, name);
}
template <> std::optional<NodeOrigin> codeFromName(const QString &name)
{
    return codeIn<NodeOrigin>(kNodeOrigins, name);
}
template <> std::optional<Via> codeFromName(const QString &name)
{
    return codeIn<Via>(kViaNames, name);
}

} // namespace gordian
