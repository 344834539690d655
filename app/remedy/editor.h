// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The values that an object could get. Pure; any thread.

#include "remedy/changefix.h"

namespace gordian {

/// For the object of `draft`: the values of the baseline, of copies and of peers, and what kubeadm generates.
ChangeEditor editorFor(const Change &draft, const RemedyContext &context);

} // namespace gordian
