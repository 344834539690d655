// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The message for a file that was kept under another name instead of being overwritten.

#include <QCoreApplication>

namespace gordian::ui {

inline QString keptFileText(const QString &path, const QString &kept)
{
    return QCoreApplication::translate("KeptFile", "The previous %1 is kept as %2.").arg(path, kept);
}

} // namespace gordian::ui
