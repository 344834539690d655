// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Finds the programs that read a file or a ConfigMap: those that the packs declare under `readers`, and those
// whose own configuration names it. Pure; any thread.

#include "remedy/changefix.h"

namespace gordian {

/// For each, what follows a change: its restart as follow-up actions, and its verification. Filled in for the
/// distribution of `node`.
QVector<Fix> readersOf(const QString &container, const QString &node, const RemedyContext &context);

/// The same for starting or restarting the unit of `change`: the reader whose first action restarts it,
/// without that action.
QVector<Fix> readersOfUnit(const Change &change, const RemedyContext &context);

/// `container`, with the key of a ConfigMap if it names none and a reader does.
QString withReadKey(const QString &container, const KnowledgeBase &knowledge);

} // namespace gordian
