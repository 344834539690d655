// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "session/exportedcase.h"

#include "casefile/casestore.h"
#include "diagnose/diagnose.h"

namespace gordian {

Result<ExportedCase> anonymized(const ExportedCase &original, const PluginHost &plugins,
                                const Phrases &phrases)
{
    return anonymize({original.investigated, original.diagnosis, plugins.knowledge()})
        .transform([&](const AnonymizedCase &result) {
            const Diagnosis judged =
                DiagnosisEngine(plugins.knowledge(), plugins.parsers()).diagnose(result.investigated);
            return ExportedCase{result.investigated, judged, result.map,
                                warningsOf(result, original.diagnosis, judged, phrases)};
        });
}

Result<ExportedCase> readDiagnosedCase(const QString &path, const PluginHost &plugins)
{
    return CaseStore::read(path).transform([&](const Case &saved) {
        return ExportedCase{saved, DiagnosisEngine(plugins.knowledge(), plugins.parsers()).diagnose(saved)};
    });
}

} // namespace gordian
