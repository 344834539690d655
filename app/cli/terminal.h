// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Terminal I/O: single-line progress, prompts with echo off, and sanitizing of all text. Owned by the
// command, lives on the main thread. Prompts block: there is nothing else to do until the user replies.

#include "cli/console.h"
#include "cli/textlayout.h"
#include "core/connection.h"
#include "core/error.h"

#include <QString>
#include <QTextStream>

#include <optional>

namespace gordian {

class Terminal {
    Q_DISABLE_COPY_MOVE(Terminal)

public:
    Terminal() = default;
    ~Terminal();

    /// Standard error is a terminal: progress may be drawn there.
    bool showsProgress() const;
    /// Prompting is possible.
    bool canAsk() const;
    /// For when the terminal belongs to another process.
    void disablePrompts() { m_mayPrompt = false; }

    /// The screen for standard output; colored unless NO_COLOR (https://no-color.org) or TERM disables it.
    Screen screen() const;

    // All text passes through harmless() here, from any source: node, file name or error.
    void progress(const QString &line); ///< replaces the last progress line
    void say(const QString &line); ///< to standard error, below any progress line
    void print(const QVector<TextLine> &lines); ///< to standard output, laid out for it
    /// To standard output: lines are unchanged for a pipe, for other tools to read.
    void print(const QString &text);
    /// The print error, e.g. a full disk. A reader that closes early is not an error.
    const std::optional<Error> &printError() const { return m_printError; }

    /// Prompts are aborted once this descriptor is readable.
    void setInterruptFd(int descriptor) { m_interrupt = descriptor; }
    bool confirm(const QString &question);
    /// Empty if prompting is not possible.
    QString ask(const QString &question);
    std::optional<Secret> askSecret(const QString &prompt, bool echo);

    /// Replaces ANSI sequences and control, invisible and bidi characters with visible symbols.
    static QString harmless(const QString &text);

private:
    QString answerTo(const QString &question, Console::Echo echo);
    void write(const QString &text);
    void clearProgress();
    Console m_console;
    int m_interrupt = -1;
    std::optional<Error> m_printError;
    bool m_progressDrawn = false;
    bool m_mayPrompt = true;
};

/// Reads one line from an open file descriptor: --password-fd. No input: std::nullopt.
std::optional<Secret> readSecret(int descriptor);

} // namespace gordian
