// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The report before it has a form: what is said, in which order, and how much of it. Made from the narrative;
// HTML, Markdown, paper and the terminal only know how to show each kind of block. Plain values in one
// language, any thread. All texts are hostile until escaped.

#include "report/narrative.h"

#include <optional>
#include <variant>

namespace gordian {

class ReportContext;

enum class Stress { Plain, Strong, Quiet };

struct TextBlock {
    QString text;
    Stress stress = Stress::Plain;
    QString label = {}; ///< what the text is an answer to; stands before it
};

struct HeadingBlock {
    QString text;
};

/// Opens what is said of one cause.
struct CauseBlock {
    QString heading; ///< its sentence; its title where the headline has said the sentence
    ToldCause cause;
};

struct ListEntry {
    QString label; ///< "kubelet on cp1"; may be empty
    QString text;
    std::optional<Health> health = {};
    QStringList details = {}; ///< a program's own lines
};

struct ListBlock {
    QVector<ListEntry> entries;
};

struct LinksBlock {
    QStringList addresses;
};

struct CommandBlock {
    QString text;
};

struct DiffBlock {
    QString text;
};

struct StepsBlock {
    QVector<ToldStep> steps;
};

struct QuotesBlock {
    QVector<Quote> quotes;
};

struct TableBlock {
    QStringList heads;
    QVector<QStringList> rows;
    qsizetype codeColumn = -1; ///< holds what a machine reads or wrote
};

/// Pictures of the diagnosis; a form that cannot draw leaves them out.
struct GraphBlock { };
struct TimelineBlock { };

using Block = std::variant<TextBlock, HeadingBlock, CauseBlock, ListBlock, LinksBlock, CommandBlock,
                           DiffBlock, StepsBlock, QuotesBlock, TableBlock, GraphBlock, TimelineBlock>;

struct DocumentPart {
    enum class Kind { Text, Graph, Cause, ApparentCycle, RealCycle };

    QString id; ///< unique in the document
    QString title;
    QVector<Block> blocks = {};
    Kind kind = Kind::Text;
};

struct KeyFigure {
    QString number;
    QString label;
};

struct ReportDocument {
    Headline headline;
    QString nextLabel; ///< "Next step"
    QString alsoLabel;
    QVector<KeyFigure> figures; ///< for a first look; the page says the same in words
    QVector<ListEntry> nodes; ///< the same: name, role and health of each
    QVector<DocumentPart> page;
    QString appendixTitle;
    QVector<DocumentPart> appendix;
};

/// How much is said.
enum class Extent {
    Ticket, ///< one screen
    Terminal, ///< no picture and no appendix, so no list is shortened
    Page, ///< a few sheets, whatever the case
    WithAppendix
};

ReportDocument composeDocument(const ReportContext &context, Extent extent);
/// What the options ask for. The preview and every export format use it, so that they agree.
Extent exportExtent(const ReportOptions &options);

/// Caveat, what and why in one line: for a title, a script, a line of progress.
QString inOneLine(const Headline &headline);

} // namespace gordian
