// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Renders and writes reports on a worker: takes copies of the case and the diagnosis (cheap, they share their
// data) and leaves the window free. The plugins outlive every job.

#include "core/result.h"
#include "report/documentpieces.h"
#include "session/handover.h"

#include <QFuture>

namespace gordian {
class Investigation;
}

namespace gordian::ui {

enum class ReportForm { Html, Pdf, Markdown, Json };

struct ReportOrder {
    ReportOptions options;
    bool anonymise = false;
    std::optional<Handover> previewed = {}; ///< used instead of the current case, which may have grown since
};

/// What a job has made; each fills what is its own.
struct ReportOutcome {
    QVector<DocumentPiece> preview; ///< in pieces none of which holds the window for long
    QString ticket;
    QString map; ///< the file that tells which stand-in is who
    QStringList warnings;
};
using ReportJob = QFuture<Result<ReportOutcome>>;

ReportJob renderPreview(const Investigation &investigation, const ReportOrder &order);
ReportJob renderForTicket(const Investigation &investigation, const ReportOrder &order);
ReportJob renderAndWrite(const Investigation &investigation, const ReportOrder &order, ReportForm form,
                         const QString &path);

} // namespace gordian::ui
