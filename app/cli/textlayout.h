// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Lays out output: unchanged for a pipe, wrapped and colored for a terminal. Pure; any thread. Text must
// already be sanitized: this adds colors and removes nothing.

#include <QString>
#include <QVector>

namespace gordian {

enum class Tone { Plain, Failed, Degraded, Healthy, Heading, Evidence, Command };

struct TextLine {
    Tone tone = Tone::Plain;
    int indent = 0; ///< leading spaces; continuation lines are indented by `hang` more
    QString text;
    int hang = 0;
};

struct Screen {
    int columns = 0; ///< 0: a pipe; lines are not wrapped
    int rows = 0;
    bool colored = false;
};

/// The lines up to the first empty one are the headline. It is repeated at the end if it would scroll off the
/// screen.
QString laidOut(const QVector<TextLine> &lines, const Screen &screen);

/// How many rows of the screen the lines take.
qsizetype rowsOf(const QVector<TextLine> &lines, const Screen &screen);

} // namespace gordian
