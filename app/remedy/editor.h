// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Finds the object of a cause in the collected state, under the name that a change needs, and the values that
// it could get. Pure; any thread.

#include "core/diagnosis.h"
#include "remedy/changefix.h"

namespace gordian {

/// A change without a value for `object` on `node`, with its current value if that was
/// collected. Rules abbreviate: they name a setting by its last keys, and a file by its program. nullopt if
/// there is no such object, or several that `actual` does not tell apart.
std::optional<Change> locatedObject(const ObjectRef &object, const QString &actual, const QString &node,
                                    const RemedyContext &context);

/// The value of the object of `change`, or the text of its file. Empty if it is not set or was not collected.
QString currentValueOf(const Change &change, const RemedyContext &context);

/// For the object of `draft`: the values of the baseline, of copies and of peers, and what kubeadm generates.
ChangeEditor editorFor(const Change &draft, const RemedyContext &context);

} // namespace gordian
