// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Anonymizes a case for sharing: host names, domains, addresses, accounts and certificates each get one
// consistent alias. The result is evaluated like any other case and reports are generated from it, so no
// format can leak a name. The same case always gets the same aliases. Pure; any thread.

#include "report/phrases.h"
#include "report/report.h"

namespace gordian {

enum class AliasKind { Host, Domain, Address, Account, Key, Identifier };

struct Alias {
    AliasKind kind = AliasKind::Host;
    QString original;
    QString representative;
};

struct AnonymizedCase {
    Case investigated; ///< its runs hold the summary
    QVector<Alias> map; ///< stays on the workstation
    QStringList left; ///< node names that are common terms, such as "master": not replaced
};

/// Errors: TooLarge, if there are too many names to search for.
Result<AnonymizedCase> anonymize(const ReportInput &input);

class TextAliases;
/// The same aliases, for text that is not part of the case. Errors: as anonymize().
Result<std::shared_ptr<TextAliases>> aliasesFor(const ReportInput &input);

/// Warnings to read before sharing the case, one sentence each; usually none.
QStringList warningsOf(const AnonymizedCase &result, const Diagnosis &before, const Diagnosis &after,
                       const Phrases &phrases);

/// Next to `report`, named so that no glob for the report's files matches it.
QString aliasMapPath(const QString &report);
/// JSON, for writeFile().
QByteArray renderAliasMap(const QVector<Alias> &map);

} // namespace gordian
