// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Policy for untrusted sources (an inventory, a pasted command, a saved case, or an SSH configuration that
// one of them names). They may set which machine to reach and how, but nothing about the workstation. Plain
// functions, any thread.

#include "transport/config/hopplan.h"

namespace gordian {

/// Starts with two slashes. On Windows that is a remote host, and any access to the file logs in to it.
bool isNetworkPath(const QString &path);

bool hasUntrustedSettings(const Node &node);

/// The only environment variables that an untrusted source may read: they reveal just the account name.
bool isPublicVariable(const QString &name);

enum class UntrustedSetting { Applied, Ignored, Refused };
/// `keyword`: of ssh_config(5), in lower case.
UntrustedSetting untrustedSettingPolicy(const QString &keyword, const QStringList &values);

/// Copies what only the user's `own` configuration decides, so that -F and -o cannot turn it off.
void applyWorkstationSettings(const SshHostConfig &own, SshHostConfig &config);

/// Why this hop must not be connected to; empty if it may be.
QString distrust(const Node &node, const HopPlan &plan);

} // namespace gordian
