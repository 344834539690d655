// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The text at the top of the page. A plain value built with the window's translations; GUI thread. All text
// is untrusted.

#include "findings/diagnosiscontext.h"
#include "shared/verdictstatus.h"

#include <QCoreApplication>

namespace gordian::ui {

struct EvidenceExcerpt {
    QString component;
    QString place;
    QString meaning;
    QStringList lines;
    SourceRef source;
    bool isAtFault = false; ///< from the component that has the cause
    friend bool operator==(const EvidenceExcerpt &, const EvidenceExcerpt &) = default;
};

class Verdict : public VerdictStatus {
    Q_DECLARE_TR_FUNCTIONS(Verdict)

public:
    static Verdict of(const DiagnosisContext &context);
    /// Beside pasted text, which shows the evidence, the chain and the next command separately.
    static Verdict ofText(const DiagnosisContext &context);
    /// Above the workbench, which has the next check.
    static Verdict ofWorkbench(const DiagnosisContext &context);

    QString scope;
    QString caveat;
    QString impact;
    QString fault; ///< the object, with its actual and expected value
    QVector<EvidenceExcerpt> evidence;
    bool isMismatch = false; ///< the two excerpts are different values of the same setting
    QVector<ChainStep> chain;
    QVector<DetailRow> otherCauses;
    QString advice;
    SuggestedCommand command;
    int ruledOut = 0;
    bool hasPacketPath = false; ///< the cause rests on a network test
    DetailLink why;
    QString actionText; ///< of the primary button; empty: none
    DetailLink action;
    friend bool operator==(const Verdict &, const Verdict &) = default;

private:
    void setCause(const DiagnosisContext &context);
    void setAction(const DiagnosisContext &context);
};

} // namespace gordian::ui
