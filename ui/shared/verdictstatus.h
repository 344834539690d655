// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What the pills and the headline of a verdict say, in every view that has one. GUI thread.

#include "report/summary/narrative.h"
#include "shared/pill.h"

#include <QCoreApplication>

namespace gordian::ui {

constexpr qsizetype kMaxHeadlineLength = 120;

class VerdictStatus {
    Q_DECLARE_TR_FUNCTIONS(Verdict)

public:
    void setStatus(const Narrative &narrative);

    PillTone tone = PillTone::Neutral;
    QString label;
    QString icon;
    bool isConfirmed = false;
    QString headline; ///< untrusted
    friend bool operator==(const VerdictStatus &, const VerdictStatus &) = default;
};

/// The beginning of the sentence. A long one ends with an error or a setting, which the evidence shows as
/// well.
QString statementOf(const ReportedCause &cause);

} // namespace gordian::ui
