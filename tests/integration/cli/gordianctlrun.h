// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Runs the real gordianctl without a terminal, like a script, or with one, like a user. Uses a fresh home
// directory, so no files of the account running the test are read.

#include <QByteArrayList>
#include <QProcess>
#include <QStringList>
#include <QTemporaryDir>

#include <memory>

struct RunResult {
    int code = -1; ///< -1: did not exit normally
    QByteArray out;
    QByteArray err;
    qint64 milliseconds = 0;
    /// True if it exited with 1 and one line on stderr that names the problem.
    bool reportsError(const QByteArray &what) const
    {
        return code == 1 && err.contains(what) && err.count('\n') == 1;
    }
    /// Stderr without the progress lines of a diagnosis, which appear whenever the machine is busy.
    QByteArray complaints() const
    {
        QByteArrayList lines = err.split('\n');
        lines.removeIf([](const QByteArray &line) {
            return line.endsWith(" is slow or overloaded. Still waiting; press Ctrl+C to stop.")
                || line.startsWith("Still waiting for ") || line.startsWith("Symptom: ")
                || line.startsWith("Preliminary result: ");
        });
        return lines.join('\n');
    }
    /// What `report` prints for this run of the demo: a saved case has no connection options.
    /// Nothing else may differ, and the run must have printed the command exactly once.
    QByteArray outWhenReopened() const
    {
        const QByteArray live = "\n  $ gordianctl fix apply --demo --fix ";
        return out.count(live) == 1 ? QByteArray(out).replace(live, "\n  $ gordianctl fix apply NODE --fix ")
                                    : "no fix command in: " + out;
    }
    /// For failure messages.
    QByteArray all() const { return "exit " + QByteArray::number(code) + '\n' + out + "\n--\n" + err; }
};

class Gordianctl {
public:
    Gordianctl();

    QString directory() const { return m_directory.path(); }
    QString path(const QString &name) const { return m_directory.filePath(name); }
    QByteArray contents(const QString &name) const;
    void write(const QString &name, const QByteArray &bytes) const;

    /// Runs until exit in a new session: no /dev/tty.
    RunResult run(const QStringList &arguments, const QByteArray &input = {}, int seconds = 60) const;
    /// The same under a wrapper binary; gordianctl's `arguments` follow the wrapper's.
    RunResult runUnder(const QStringList &program, const QStringList &arguments, const QByteArray &input = {},
                       int seconds = 60) const;
    std::unique_ptr<QProcess> start(const QStringList &program, const QStringList &arguments) const;

    /// The hash of the unapproved pack in `directory`; empty if there is none.
    QString pendingHash(const QString &directory) const;

    static QString program();

private:
    QTemporaryDir m_directory;
};

/// gordianctl with its own terminal.
class TerminalRun {
public:
    TerminalRun(const Gordianctl &home, const QStringList &arguments);
    ~TerminalRun();
    Q_DISABLE_COPY_MOVE(TerminalRun)

    /// Reads until the terminal shows `text` after the previous match.
    bool waitFor(const QByteArray &text, int seconds = 60);
    void type(const QByteArray &text) const;
    /// Waits for the exit code, or -1.
    int finish(int seconds = 40);
    const QByteArray &shown() const { return m_shown; }

private:
    bool read(int milliseconds);
    int m_terminal = -1;
    int m_pid = -1;
    QByteArray m_shown;
    qsizetype m_seen = 0;
};
