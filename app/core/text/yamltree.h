// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Untrusted YAML: its size with all aliases expanded is checked before the tree is built. Pure; any thread.

#include "core/result.h"

#include <QByteArray>

#include <yaml-cpp/yaml.h>

namespace gordian {

/// The first document. Errors, with context "line": Malformed; TooLarge if it expands too much, is nested too
/// deeply or contains itself.
Result<YAML::Node> yamlTree(const QByteArray &text);
/// The same for a format with one document, such as Ansible's: a second one is Malformed.
Result<YAML::Node> soleYamlTree(const QByteArray &text);

/// Same, for a yaml-cpp exception while reading the tree.
Error yamlError(const YAML::Exception &problem);

} // namespace gordian
