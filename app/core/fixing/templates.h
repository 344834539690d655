// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Reaches every part of an action that can have placeholders. Any thread.

#include "core/fixing/fix.h"

#include <algorithm>

namespace gordian {

/// Calls `rewrite` with a QString& for each of them, except the translated texts.
template <typename Rewrite> void rewriteTemplates(Action &action, const Rewrite &rewrite)
{
    const auto rewriteBytes = [&](QByteArray &bytes) {
        QString text = QString::fromUtf8(bytes);
        rewrite(text);
        bytes = text.toUtf8();
    };
    for (QString *text : {&action.check, &action.file, &action.replacedBy, &action.unit, &action.command,
                          &action.undo, &action.was, &action.apiObject}) {
        rewrite(*text);
    }
    // Only if it is set, so that it is not part of the revision of other actions.
    if (!action.targets.isEmpty()) {
        rewrite(action.targets);
    }
    rewriteBytes(action.content);
    std::ranges::for_each(action.touches, rewrite);
    std::ranges::for_each(action.field, rewrite);
    for (TextChange &change : action.changes) {
        std::ranges::for_each(change.path, rewrite);
        rewriteBytes(change.to);
        rewrite(change.flag);
        rewrite(change.pattern);
    }
}

} // namespace gordian
