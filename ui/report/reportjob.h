// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Renders and writes reports on a worker, using copies of the case and the diagnosis (cheap, they share their
// data), without blocking the UI. The plugins outlive every job.

#include "core/result.h"
#include "report/document/documentpieces.h"
#include "session/exportedcase.h"

#include <QFuture>

namespace gordian {
class Investigation;
}

namespace gordian::ui {

enum class ExportFormat { Html, Pdf, Markdown, Json };

struct ReportRequest {
    ReportOptions options;
    bool anonymize = false;
    std::optional<ExportedCase> previewed =
        {}; ///< used instead of the current case, which may have grown since
    QString earlierCase = {}; ///< a file to compare with; ignored if anonymized, as its names have no aliases
};

/// A job's result; each job fills its own fields.
struct ReportOutcome {
    QVector<DocumentPiece> preview; ///< in chunks small enough not to block the UI
    QString ticket;
    QString map; ///< file mapping pseudonyms to real names
    QMap<QString, QString> kept; ///< the new names of edited files that were in the way, by their old ones
    QStringList warnings;
};
using ReportJob = QFuture<Result<ReportOutcome>>;

ReportJob renderPreview(const Investigation &investigation, const ReportRequest &order,
                        const DesignTokens &colors);
ReportJob renderForTicket(const Investigation &investigation, const ReportRequest &order);
ReportJob renderAndWrite(const Investigation &investigation, const ReportRequest &order, ExportFormat form,
                         const QString &path);

} // namespace gordian::ui
