// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Words for the object that a cause points to, and for its headline. Pure functions, any thread.

#include "core/fault.h"
#include "core/text/localizedtext.h"
#include "report/phrases.h"

namespace gordian {

inline constexpr qsizetype kHeadlineLimit = 120; ///< characters

struct FaultRow {
    QString label; ///< "Setting", "Actual"
    QString value; ///< untrusted

    QString text() const { return label + QLatin1String(": ") + value; }
};

/// The object, then those of its values that are known. Empty without an object or an error.
QVector<FaultRow> faultRows(const Fault &fault, const Phrases &phrases);

/// `text` within `limit` characters. Its longest values lose their ends first, since the rows repeat them;
/// nullopt if that is not enough.
std::optional<QString> fitted(LocalizedText text, qsizetype limit, const QString &language);

} // namespace gordian
