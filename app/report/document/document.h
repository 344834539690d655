// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The format-independent report: content, order and level of detail. Built from the narrative; the HTML,
// Markdown, print and terminal renderers only display each kind of block. Plain values in one language, any
// thread. All text is untrusted until escaped.

#include "report/summary/narrative.h"

#include <optional>
#include <variant>

namespace gordian {

class ReportContext;

enum class TextEmphasis { Plain, Strong, Quiet };

struct TextBlock {
    QString text;
    TextEmphasis textEmphasis = TextEmphasis::Plain;
    QString label = {}; ///< the topic of the text; shown before it
};

struct HeadingBlock {
    QString text;
};

/// Starts the section on one cause.
struct CauseBlock {
    QString heading; ///< its sentence, or its title if the headline has the sentence
    ReportedCause cause;
};

struct ListEntry {
    QString label; ///< "kubelet on cp1"; may be empty
    QString text;
    std::optional<Health> health = {};
    QStringList details = {}; ///< raw process output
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
    QVector<ReportedStep> steps;
};

struct QuotesBlock {
    QVector<Quote> quotes;
};

struct TableBlock {
    /// How HTML draws it. The rows of a path are hops: title, node, detail and status.
    enum class Look { Plain, Matrix, Path };

    QStringList heads;
    QVector<QStringList> rows;
    qsizetype codeColumn = -1; ///< contains machine input or output
    Look look = Look::Plain;
    QMap<std::pair<int, int>, Health> healths = {}; ///< by row and column; for a hop, in column 0
    QStringList icons = {}; ///< of the hops
};

struct ChainBlock {
    QStringList steps; ///< numbered from 1 as in the graph: the symptom first, the cause last
};

/// Diagrams of the diagnosis; text-only formats omit them.
struct GraphBlock {
    QString title;
    std::optional<Incident> incident = {}; ///< draws the graph of this one instead
};
struct TimelineBlock { };

using Block =
    std::variant<TextBlock, HeadingBlock, CauseBlock, ListBlock, LinksBlock, CommandBlock, DiffBlock,
                 StepsBlock, QuotesBlock, TableBlock, ChainBlock, GraphBlock, TimelineBlock>;

struct DocumentPart {
    enum class Kind { Text, Graph, Cause, ApparentCycle, RealCycle };

    QString id; ///< unique in the document
    QString title;
    QVector<Block> blocks = {};
    Kind kind = Kind::Text;
    bool isInLead = false; ///< shares a panel with the title
    bool startsPage = false;
};

struct KeyFigure {
    QString number;
    QString label;
};

struct DocumentTag {
    QString text;
    std::optional<Health> health = {};
    bool isRootCause = false; ///< confirmed, and still present
};

/// The top of an exported report. If there is a cause, it is the title.
struct DocumentLead {
    QString caveat;
    QVector<DocumentTag> tags; ///< they qualify the title
    QString title;
    QVector<Block> blocks;
    QString taggedTitle() const;
};

struct ReportDocument {
    DocumentLead lead;
    Headline headline; ///< of the latest diagnosis
    QString nextLabel; ///< "Next step"
    QString alsoLabel;
    QVector<KeyFigure> figures; ///< at a glance; the page repeats them in prose
    QVector<ListEntry> nodes; ///< the same: name, role and health of each
    QVector<DocumentPart> page;
    QString appendixTitle;
    QVector<DocumentPart> appendix;
};

/// Level of detail.
enum class DetailLevel {
    Ticket, ///< one screen
    Terminal, ///< no picture and no appendix, so no list is shortened
    Page, ///< a few pages for any case
    WithAppendix
};

ReportDocument composeDocument(const ReportContext &context, DetailLevel extent);
/// The extent set by the options. The preview and every export format use it, so they agree.
DetailLevel exportDetailLevel(const ReportOptions &options);

/// Caveat, problem and cause in one line, for a title, script or progress line.
QString inOneLine(const Headline &headline);

} // namespace gordian
