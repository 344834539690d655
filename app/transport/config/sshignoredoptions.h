// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// ssh_config(5) keywords for features Gordian lacks or already handles more strictly. Values are still
// validated: a config that OpenSSH rejects may be only part of what its author intended.

#include <span>

namespace gordian {

struct IgnoredOption {
    const char *keyword; ///< lower case
    const char *words; ///< allowed values; empty: any
};

std::span<const IgnoredOption> ignoredOptions();

} // namespace gordian
