// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// One diagnosis in one language, with what all parts of the page derive from it. Immutable; owned by the
// view; one thread.

#include "findings/detailrow.h"
#include "findings/findingscontent.h"
#include "report/summary/caseformatter.h"
#include "report/summary/componentstate.h"

namespace gordian::ui {

class DiagnosisContext {
public:
    DiagnosisContext(const FindingsContent &source, std::shared_ptr<const Phrases> language);
    ~DiagnosisContext() = default;
    Q_DISABLE_COPY_MOVE(DiagnosisContext)

    const ComponentCard *card(const QString &vertex) const;
    /// The vertices that fail because of `cause`, including its own.
    QSet<QString> affectedBy(const ReportedCause &cause) const;
    /// With a Run link if the node is connected and a probe collects the same output.
    SuggestedCommand command(const QString &node, const QString &text) const;

    const FindingsContent content;
    const std::shared_ptr<const Phrases> phrases;
    const ReportInput input;
    const CaseFormatter words;
    const Narrative narrative;
    const Diagnosis diagnosis; ///< without the causes that the narrative withholds
    const QVector<ComponentCard> cards;
    const QString deepestFailure; ///< the vertex that the workbench opens on; empty: there is no workbench
};

} // namespace gordian::ui
