// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

#include <nlohmann/json_fwd.hpp>

namespace gordian {

/// The first setting in a network configuration with which the reference plugins cannot connect a pod,
/// and why. Empty if there is none. Other plugins are not judged. Thread-safe.
QString unusableCniSetting(const nlohmann::json &config);

} // namespace gordian
