// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The terminal that the program was started from, whatever its standard streams are: /dev/tty, or the console
// of Windows. Owned by Terminal; main thread.

#include "cli/textlayout.h"

namespace gordian {

class Console {
public:
    enum class Echo { Shown, Hidden };

    Console();
    ~Console();
    Q_DISABLE_COPY_MOVE(Console)

    /// Once, before anything is opened or printed.
    static void prepareStandardStreams();
    /// Without columns where that stream is no terminal.
    static Screen screenOf(int stream);

    bool isOpen() const { return m_handle != -1; }
    /// One line; empty if the descriptor `interrupt` turns readable before its end.
    QString answerTo(const QString &question, Echo echo, int interrupt) const;

private:
    qintptr m_handle;
};

} // namespace gordian
