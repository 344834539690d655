// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The content of the page's lists: groups of rows, and where a click leads. Plain values in one language; any
// thread. All text is untrusted.

#include "core/finding.h"

#include <optional>

namespace gordian::ui {

struct DetailLink {
    enum class Kind {
        None,
        Vertex, ///< `id`; empty: the summary
        Node,
        Evidence, ///< `source`
        Cause, ///< `id`
        RuledOut,
        Cycles,
        NextChecks,
        AllChecks,
        Graph,
        PastedText,
        Fix, ///< for the cause `id`
        Retry, ///< empty `node`: all unreachable nodes
        Diagnose,
        SecondOpinion, ///< `id`: a follow-up question, if any
        CopyBrief,
        Terminal,
        Restart, ///< the component `id`
        Run, ///< the probe `id`
        Change, ///< `id`; empty: all
        Network,
        Runbook, ///< of the cause `id`
    };
    Kind kind = Kind::None;
    QString id = {};
    QString node = {};
    SourceRef source = {};

    bool isNull() const { return kind == Kind::None; }
    static DetailLink to(const SourceRef &lines)
    {
        return {lines.isNull() ? Kind::None : Kind::Evidence, {}, {}, lines};
    }
    friend bool operator==(const DetailLink &, const DetailLink &) = default;
};

struct SuggestedCommand {
    QString text = {}; ///< only displayed and copied, never executed
    DetailLink run = {}; ///< null: Gordian cannot run it
    QString meaning = {}; ///< how to read its output
    friend bool operator==(const SuggestedCommand &, const SuggestedCommand &) = default;
};

struct DetailRow {
    std::optional<Health> health = {};
    int number = 0; ///< in a numbered list
    QString title = {};
    QString detail = {};
    QStringList code = {}; ///< quoted lines
    bool isDiff = false; ///< `code` has "+" and "-" lines
    bool isBrief = false; ///< a long title is elided, because the link leads to all of it
    bool isTabular = false; ///< `detail` is a second column if it fits
    QString tag = {}; ///< at the right edge
    std::optional<Health> tagHealth = {};
    int strength = 0; ///< of a hypothesis, 1 to 3
    DetailLink link = {};
    SuggestedCommand command = {};
    friend bool operator==(const DetailRow &, const DetailRow &) = default;
};

/// Not displayed if it has no rows.
struct DetailGroup {
    QString name; ///< its object name
    QString title; ///< empty: no header
    QVector<DetailRow> rows = {};
    QString note = {};
    bool isFolded = false; ///< until the user expands it
    std::optional<Health> health = {};
    friend bool operator==(const DetailGroup &, const DetailGroup &) = default;
};

struct DetailPage {
    QString title;
    QVector<DetailGroup> groups;
};

} // namespace gordian::ui
