// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The case behind a report: unchanged, or anonymized and re-evaluated. Takes as long as a diagnosis. Plain
// values; any thread.

#include "anonymize/anonymize.h"
#include "pluginhost/pluginhost.h"

namespace gordian {

struct ExportedCase {
    Case investigated;
    Diagnosis diagnosis;
    std::optional<QVector<Alias>> map = {}; ///< set if anonymized
    QStringList warnings = {}; ///< for the sender; untrusted
};

Result<ExportedCase> anonymized(const ExportedCase &original, const PluginHost &plugins,
                                const Phrases &phrases);

/// Errors: those of CaseStore::read().
Result<ExportedCase> readDiagnosedCase(const QString &path, const PluginHost &plugins);

} // namespace gordian
