// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The changes that the options of `gordianctl change` describe. Any thread.

#include "core/fixing/change.h"
#include "core/fixing/options.h"
#include "report/phrases.h"

#include <expected>

namespace gordian {

/// From Arguments::changes; reads the files of --to-file. The error is a sentence.
std::expected<QVector<Change>, QString> typedChanges(const QVector<Labels> &options, const Phrases &phrases);

} // namespace gordian
