// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Finds names in a text by their position, as namepositions.txt describes them. Pure; any thread.

#include <QString>

#include <functional>

namespace gordian {

enum class NamePosition { Node, Login, Hosts, Account, Identifier, NodeField };

/// `text` has one character per byte; `found` receives each distinct name per position, decoded as UTF-8.
void findNames(const QString &text, const std::function<void(NamePosition, const QString &)> &found);

} // namespace gordian
