// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Text positions: lines, columns, indents. Pure functions, any thread. Offsets are in bytes.

#include "core/result.h"

#include <QByteArray>

namespace gordian {

inline Error cannotEdit(const QString &why)
{
    return {ErrorCode::CannotEdit, why, {}};
}

/// For a mistake in what a person has asked for. Context "ru" has the same in Russian.
inline std::unexpected<Error> cannotChange(const char *english, const char *russian, const QString &subject)
{
    return failure(ErrorCode::CannotEdit, QString::fromUtf8(english).arg(subject),
                   {{QStringLiteral("ru"), QString::fromUtf8(russian).arg(subject)}});
}

/// Offset of a 1-based line and column; columns count UTF-8 characters.
qsizetype offsetOf(const QByteArray &text, int line, int column);
/// Start of the line containing `offset`.
qsizetype lineStart(const QByteArray &text, qsizetype offset);
/// Start of the next line, or the end of the text if none.
qsizetype nextLine(const QByteArray &text, qsizetype offset);
/// Leading whitespace of the line at `offset`.
QByteArray indentAt(const QByteArray &text, qsizetype offset);

} // namespace gordian
