// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Report renderers: pure functions of a case and its diagnosis. All node data is escaped. Any thread, except
// for the PDF, which needs a QGuiApplication.

#include "core/case.h"
#include "core/diagnosis.h"
#include "core/privatefile.h"
#include "core/result.h"
#include "knowledge/knowledgebase.h"

#include <QByteArray>
#include <QString>

#include <memory>

class QTextDocument;

namespace gordian {

struct ReportOptions {
    QString language = QStringLiteral("en");
    bool embedCase = false; ///< HTML and JSON carry all collected data, so that Gordian can open them
    bool appendix = false;
};

struct ReportInput {
    const Case &investigated;
    const Diagnosis &diagnosis;
    const KnowledgeBase &knowledge; ///< titles of probes, components, checks
    QByteArray packed = {}; ///< the packCase() result: pass it when writing several formats
    const ReportInput *earlier = nullptr; ///< if set, the report starts with what changed since then
};

/// One self-contained page: no network, no script needed.
QByteArray renderHtml(const ReportInput &input, const ReportOptions &options);
QByteArray renderMarkdown(const ReportInput &input, const ReportOptions &options);
/// "Copy for a ticket": UTF-8 Markdown that fits one screen. A subset of the report, with nothing truncated.
QByteArray renderTicket(const ReportInput &input, const ReportOptions &options);
/// resources/schema/report.schema.json, versioned. Without the case it has only the text that the document
/// shows.
QByteArray renderJson(const ReportInput &input, const ReportOptions &options);
QByteArray renderPdf(const ReportInput &input, const ReportOptions &options);
/// The report as the PDF prints it: headings, tables, the graph as an image. In pieces: documentpieces.h.
std::unique_ptr<QTextDocument> renderDocument(const ReportInput &input, const ReportOptions &options);

enum class NodeNaming { Named, Unnamed };
/// File name without extension; node, date, cause: "cp1-2026-12-19-swap-on".
QString reportName(const ReportInput &input, NodeNaming naming);

/// Writes a temporary file and renames it, so a full disk leaves the old file intact; only the owner can read
/// the new one. Errors: UnrelatedFile if the existing file is not a Gordian report.
Result<void> writeFile(const QString &path, const QByteArray &bytes,
                       OverwritePolicy replacing = OverwritePolicy::GordianFilesOnly);
/// writeFile() for a file that the user may edit. Unless the existing file is exactly as Gordian exported it,
/// it is kept beside the new one. Returns its new name, for the user, or an empty string.
Result<QString> exportFile(const QString &path, const QByteArray &bytes,
                           OverwritePolicy replacing = OverwritePolicy::GordianFilesOnly);
/// Checks, without writing, whether the write would succeed; the disk may still fill up.
Result<void> mayWriteFile(const QString &path);

} // namespace gordian
