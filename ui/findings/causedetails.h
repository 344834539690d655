// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The lists that explain a verdict. Pure functions that use the window's translations; GUI thread.

#include "findings/diagnosiscontext.h"
#include "report/summary/relatedrunbooks.h"

#include <QCoreApplication>

namespace gordian::ui {

class CauseDetails {
    Q_DECLARE_TR_FUNCTIONS(CauseDetails)

public:
    /// For a link to a cause, the ruled-out causes, the cycles or the next checks. No groups if the cause is
    /// gone.
    static DetailPage page(const DiagnosisContext &context, const DetailLink &link);
    static int ruledOutCount(const Diagnosis &diagnosis);
    /// Best first.
    static QVector<DetailGroup> hypotheses(const DiagnosisContext &context);
    /// The first step that changes something. Without its command, which must not run before the backup.
    static QVector<DetailRow> fixSummary(const ReportedCause &cause);
    static QVector<DetailRow> causeRows(const QVector<ReportedCause> &causes);
    static QVector<DetailRow> runbookRows(const QVector<RelatedRunbook> &runbooks);
    static QVector<DetailRow> remarkRows(const DiagnosisContext &context, const QVector<Remark> &remarks);

private:
    static DetailPage causePage(const DiagnosisContext &context, const ReportedCause &cause);
    static DetailPage ruledOutPage(const DiagnosisContext &context);
    static DetailPage cyclesPage(const DiagnosisContext &context);
    static DetailPage nextChecksPage(const DiagnosisContext &context);
};

} // namespace gordian::ui
