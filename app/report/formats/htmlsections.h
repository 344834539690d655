// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// HTML rendering of the document and its fragments. Pure functions; any thread.

#include "report/document/document.h"
#include "report/formats/html.h"
#include "report/reportcontext.h"

namespace gordian {

Html verdictSection(const ReportContext &context, const ReportDocument &document);
Html partSection(const ReportContext &context, const DocumentPart &part);
/// The nodes and key figures; empty for pasted text.
Html figuresSection(const ReportContext &context, const ReportDocument &document);
Html blocksAsHtml(const ReportContext &context, const QVector<Block> &blocks);
/// Includes heading and legend.
Html graphSection(const ReportContext &context, const GraphBlock &block);
Html timelineDrawing(const ReportContext &context);
Html testMatrix(const TableBlock &block);
Html hopPath(const TableBlock &block);

// Shared fragments.

/// <section id><h2>title</h2>contents</section>
Html section(const char *id, const QString &title, const Html &contents);
/// Colored health icon; hidden from screen readers, which get the adjacent label.
Html healthIcon(Health health);
/// `name` is in resources/icons.
Html lineIcon(const QString &name);
QString healthClass(Health health);
/// Empty if the command is.
Html commandBox(const QString &command);
/// <details><summary>summary</summary>contents</details>
enum class Fold { Closed, Open };
Html folded(const QString &summary, const Html &contents, Fold fold = Fold::Closed);
/// A table that scrolls by itself on narrow screens.
Html table(const QString &caption, const QStringList &heads, const QVector<QVector<Html>> &rows);

} // namespace gordian
