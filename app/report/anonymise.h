// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A case that can be shared: host names, domains, addresses, accounts and certificates are replaced, each by
// the same stand-in wherever it stands. It is judged like any other case, and reports are written of that, so
// that no form can let a name through. The same case always gets the same stand-ins. Pure; any thread.

#include "report/phrases.h"
#include "report/report.h"

namespace gordian {

enum class AliasKind { Host, Domain, Address, Account, Key, Identifier };

struct Alias {
    AliasKind kind = AliasKind::Host;
    QString original;
    QString standIn;
};

struct AnonymisedCase {
    Case investigated; ///< its runs hold the receipt
    QVector<Alias> map; ///< for the workstation alone
    QStringList left; ///< names of nodes that are words of the trade, such as "master": they stay
};

/// Errors: TooLarge, if it has more names than can be looked for.
Result<AnonymisedCase> anonymise(const ReportInput &input);

/// What was taken out, by kind; empty for a case that is not anonymised.
QString receiptOf(const Case &investigated, const Phrases &phrases);
/// What whoever hands it over should know first, a sentence each; mostly none.
QStringList warningsOf(const AnonymisedCase &made, const Diagnosis &before, const Diagnosis &after,
                       const Phrases &phrases);

/// Beside `report`, under a name that no pattern for the report's files takes along.
QString aliasMapPath(const QString &report);
/// JSON, for writeFile().
QByteArray renderAliasMap(const QVector<Alias> &map);

} // namespace gordian
