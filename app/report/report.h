// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The report in its forms: pure functions of a case and its diagnosis. Everything from a node is escaped. Any
// thread but the PDF, which needs a QGuiApplication.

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
    QByteArray packed = {}; ///< packCase() of the case: give it where several forms are written
};

/// One self-contained page: no network, no script needed.
QByteArray renderHtml(const ReportInput &input, const ReportOptions &options);
QByteArray renderMarkdown(const ReportInput &input, const ReportOptions &options);
/// "Copy for a ticket": Markdown in UTF-8 that fits one screen. It says less than the report, and that whole.
QByteArray renderTicket(const ReportInput &input, const ReportOptions &options);
/// resources/schema/report.schema.json, versioned. Without the case it has only the text that the document
/// shows.
QByteArray renderJson(const ReportInput &input, const ReportOptions &options);
QByteArray renderPdf(const ReportInput &input, const ReportOptions &options);
/// The report as the PDF prints it: headings, tables, the graph as an image. In pieces: documentpieces.h.
std::unique_ptr<QTextDocument> renderDocument(const ReportInput &input, const ReportOptions &options);

enum class NodeNaming { Named, Unnamed };
/// For a file, without its ending; node, day, cause: "cp1-2026-12-19-swap-on".
QString reportName(const ReportInput &input, NodeNaming naming);

/// Writes beside and renames, so that a full disk leaves the old file whole; its owner alone may read the new
/// one. Errors: NotOurs, if something else than a report of Gordian's stands there.
Result<void> writeFile(const QString &path, const QByteArray &bytes,
                       Replacing replacing = Replacing::OwnKind);
/// Whether it would, as far as that can be told without writing: a disk may still fill up.
Result<void> mayWriteFile(const QString &path);

} // namespace gordian
