// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "report/reportjob.h"

#include "session/investigation.h"

#include <QtConcurrent>

namespace gordian::ui {

namespace {

constexpr int kRowsPerChunk = 10;

QByteArray render(const ReportInput &input, const ReportOptions &options, ExportFormat form)
{
    switch (form) {
    case ExportFormat::Pdf:
        return renderPdf(input, options);
    case ExportFormat::Markdown:
        return renderMarkdown(input, options);
    case ExportFormat::Json:
        return renderJson(input, options);
    case ExportFormat::Html:
        break;
    }
    return renderHtml(input, options);
}

/// `work` gets the case as prepared for export and fills the outcome.
template <typename Work>
ReportJob startJob(const Investigation &investigation, const ReportRequest &order, Work work)
{
    return QtConcurrent::run([shown = order.previewed.value_or(
                                  ExportedCase{investigation.currentCase(), investigation.diagnosis()}),
                              &plugins = investigation.plugins(), order, work] {
        const Result<ExportedCase> handed =
            order.anonymize ? anonymized(shown, plugins, Phrases(order.options.language)) : shown;
        return handed.and_then([&](const ExportedCase &ready) {
            ReportOutcome outcome;
            outcome.warnings = ready.warnings;
            const bool compares = !order.earlierCase.isEmpty() && !order.anonymize;
            return (compares ? readDiagnosedCase(order.earlierCase, plugins) : ExportedCase())
                .and_then([&](const ExportedCase &before) {
                    const ReportInput earlier{before.investigated, before.diagnosis, plugins.knowledge()};
                    return work(ReportInput{ready.investigated,
                                            ready.diagnosis,
                                            plugins.knowledge(),
                                            {},
                                            compares ? &earlier : nullptr},
                                ready, outcome);
                })
                .transform([&] { return outcome; });
        });
    });
}

} // namespace

ReportJob renderPreview(const Investigation &investigation, const ReportRequest &order,
                        const DesignTokens &colors)
{
    return startJob(investigation, order,
                    [order, colors](const ReportInput &input, const ExportedCase &, ReportOutcome &outcome) {
                        outcome.preview =
                            withTablesSplit(documentPieces(input, order.options, colors), kRowsPerChunk);
                        return Result<void>();
                    });
}

ReportJob renderForTicket(const Investigation &investigation, const ReportRequest &order)
{
    return startJob(investigation, order,
                    [order](const ReportInput &input, const ExportedCase &, ReportOutcome &outcome) {
                        outcome.ticket = QString::fromUtf8(renderTicket(input, order.options));
                        return Result<void>();
                    });
}

ReportJob renderAndWrite(const Investigation &investigation, const ReportRequest &order, ExportFormat form,
                         const QString &path)
{
    return startJob(
        investigation, order,
        [=](const ReportInput &input, const ExportedCase &handed, ReportOutcome &outcome) {
            const auto write = [&](const QString &file, const QByteArray &bytes, OverwritePolicy replacing) {
                return exportFile(file, bytes, replacing).transform([&](const QString &kept) {
                    if (!kept.isEmpty()) {
                        outcome.kept.insert(file, kept);
                    }
                });
            };
            // The dialog confirmed only the report, not the map.
            const Result<void> written =
                write(path, render(input, order.options, form), OverwritePolicy::Anything);
            if (!written || !handed.map) {
                return written;
            }
            outcome.map = aliasMapPath(path);
            return write(outcome.map, renderAliasMap(*handed.map), OverwritePolicy::GordianFilesOnly);
        });
}

} // namespace gordian::ui
