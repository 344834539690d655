// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The account of the last fix that changed a node: what was wrong, what was done, and whether it helped.
// Plain values in one language and pure functions; any thread. All text is untrusted.

#include "report/document/document.h"

#include <nlohmann/json_fwd.hpp>

namespace gordian {

struct Postmortem {
    enum class Outcome {
        Resolved, ///< a later diagnosis shows neither the cause nor its symptoms, nor any other failure
        OtherFailures,
        WorkedAround, ///< the symptoms are gone, but the fault was not repaired
        Unconfirmed, ///< applied, but data from after the fix is missing
        NotResolved,
        RolledBack,
        Failed, ///< and rolled back
        Incomplete,
    };
    QString fixRun; ///< id
    Outcome outcome = Outcome::Incomplete;
    DocumentLead lead;
    QVector<DocumentPart> parts;
};

/// `current` is the headline of the latest diagnosis. Nothing if no fix for a root cause has started.
std::optional<Postmortem> postmortemOf(const ReportContext &context, const Headline &current);

/// "postmortem" of resources/schema/report.schema.json.
nlohmann::json postmortemAsJson(const Postmortem &postmortem);

} // namespace gordian
