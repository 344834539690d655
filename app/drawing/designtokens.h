// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The colors of the window, the graph and the HTML report. Plain values; any thread.

#include "core/finding.h"

#include <QColor>

namespace gordian {

struct DesignTokens {
    QColor window; ///< behind the panels
    QColor panel;
    QColor card;
    QColor sunken; ///< lanes, code, table headers
    QColor fill; ///< neutral pills
    QColor divider;
    QColor stroke; ///< input borders, graph edges
    QColor text;
    QColor secondaryText;
    QColor mutedText;
    QColor accent; ///< links, focus, selection
    QColor accentTint;
    QColor green;
    QColor greenTint;
    QColor amber;
    QColor amberTint;
    QColor amberIcon; ///< shapes only: too light for text
    QColor red;
    QColor redTint;
    QColor primary; ///< background of white text
    QColor rootCause; ///< background of white text; confirmed root causes only

    QColor iconOf(Health health) const; ///< contrast of at least 3:1 on any background
    QColor textOf(Health health) const; ///< at least 4.5:1, also on tintOf()
    QColor tintOf(Health health) const;
};

DesignTokens lightTokens();
DesignTokens darkTokens();

} // namespace gordian
