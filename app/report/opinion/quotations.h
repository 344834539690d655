// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Checks what a model quotes against the evidence that it was given. Pure; any thread.

#include <QStringList>

namespace gordian {

/// The text of a line that starts with ">". Empty for any other line.
QString blockQuotation(const QString &line);
/// Block quotations, and three or more words in double quotes outside of code.
QStringList quotationsIn(const QString &answer);
/// `evidence` has simplified white space. Only the ends may be elided: a gap could hide a "not".
bool isQuotedFrom(const QString &quotation, const QString &evidence);

} // namespace gordian
