// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Code names as stored in files. Names never change, because old cases use them. Pure; any thread.

#include "core/artifact.h"
#include "core/connection.h"
#include "core/fixing/fixrun.h"

#include <QLatin1String>

#include <array>
#include <optional>
#include <type_traits>

namespace gordian {

template <typename Code, std::size_t Count> struct CodeTable {
    Code fallback; ///< what a name from a later version reads as, so that the file still loads
    std::array<const char *, Count> names; ///< in the order of the enumeration
};

/// `Last` is the last enumerator.
template <auto Last, typename... Names> constexpr auto codeTable(decltype(Last) fallback, Names... names)
{
    static_assert(sizeof...(Names) == std::size_t(Last) + 1, "each code needs one name");
    return CodeTable<decltype(Last), sizeof...(Names)>{fallback, {names...}};
}

template <typename Code> inline constexpr auto kCodeTable = nullptr;

// clang-format off
template <> inline constexpr auto kCodeTable<ArtifactState> = codeTable<ArtifactState::NotCollected>(
    ArtifactState::NotCollected,
    "collected", "timed-out", "command-missing", "not-applicable", "not-permitted", "not-collected");

template <> inline constexpr auto kCodeTable<Omission::Kind> = codeTable<Omission::Kind::Failure>(
    Omission::Kind::Failure, "limit", "failed");

template <> inline constexpr auto kCodeTable<ConnectState> = codeTable<ConnectState::Failed>(
    ConnectState::Closed,
    "idle", "resolving", "connecting", "key-exchange", "host-key", "authenticating", "opened", "running",
    "closed", "failed");

template <> inline constexpr auto kCodeTable<ConnectLayer> = codeTable<ConnectLayer::Internal>(
    ConnectLayer::Internal,
    "config", "name", "tcp-refused", "tcp-unreachable", "tcp-timed-out", "banner", "key-exchange",
    "host-key-unknown", "host-key-changed", "host-key-revoked", "authentication", "jump", "command", "shell",
    "sudo", "disk-full", "link-lost", "no-answer", "too-much", "cancelled", "internal");

template <> inline constexpr auto kCodeTable<Privilege> = codeTable<Privilege::None>(
    Privilege::None, "root", "sudo", "sudo-password", "none");

template <> inline constexpr auto kCodeTable<NodeRole> = codeTable<NodeRole::Worker>(
    NodeRole::Unknown, "unknown", "control-plane", "worker");

template <> inline constexpr auto kCodeTable<NodeOrigin> = codeTable<NodeOrigin::Recorded>(
    NodeOrigin::Recorded,
    "typed", "ssh-config", "ansible-inventory", "kubeconfig", "line-file", "discovered", "local", "pasted",
    "recorded");

template <> inline constexpr auto kCodeTable<Via> = codeTable<Via::Offline>(
    Via::Offline, "ssh", "local", "offline");

template <> inline constexpr auto kCodeTable<FixRunState> = codeTable<FixRunState::Left>(
    FixRunState::Planned,
    "planned", "claimed", "applying", "verifying", "applied", "undoing", "undone", "stuck", "left");

template <> inline constexpr auto kCodeTable<ActionState> = codeTable<ActionState::NotRestored>(
    ActionState::Waiting, "waiting", "running", "done", "skipped", "failed", "undone", "left-alone");

template <> inline constexpr auto kCodeTable<JournalEvent> = codeTable<JournalEvent::Confirmed>(
    JournalEvent::Unknown,
    "unknown", "opening", "given-up", "begin", "kept", "after", "done", "failed", "undoing", "undone", "left",
    "state", "adopted", "confirmed");
// clang-format on

template <typename T>
concept NamedCode = !std::is_null_pointer_v<decltype(kCodeTable<T>)>;

template <NamedCode Code> QLatin1String codeName(Code code)
{
    return QLatin1String(kCodeTable<Code>.names[std::size_t(code)]);
}

/// nullopt for a name from a later version.
template <NamedCode Code> std::optional<Code> codeFromName(const QString &name)
{
    for (std::size_t i = 0; i < kCodeTable<Code>.names.size(); ++i) {
        if (name == codeName(Code(i))) {
            return Code(i);
        }
    }
    return std::nullopt;
}

} // namespace gordian
