// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Saves files other than reports: the case, the collection script, the log. Prompts for a path, never blocks
// on disk I/O, and reports the result. Owned by the message bar it reports to; GUI thread.

#include "session/investigation.h"
#include "session/sessionlog.h"

namespace gordian::ui {

class Language;
class MessageBar;

class FileSaver : public QObject {
    Q_OBJECT

public:
    FileSaver(Investigation &investigation, const Language &language, MessageBar &messages);

    /// Autosaves the case unless it already has a file.
    void persistCase();
    /// The same, once a node answers: a failed connection is no case.
    void persistOnOutput();
    void chooseCaseFile();
    void chooseScriptFile();
    void setLog(const SessionLog &log) { m_log = &log; }
    /// Does nothing without setLog().
    void chooseLogFile();

private:
    QString freshCasePath() const;
    void showSaved(const QString &path);
    void showKept(const QString &path, const QString &kept);
    void showSaveError(const Error &error);
    void saveScript(const QString &path);
    void saveLog(const QString &path);

    Investigation &m_investigation;
    const Language &m_language;
    MessageBar &m_messages;
    QMetaObject::Connection m_awaitedOutput;
    const SessionLog *m_log = nullptr;
    QStringList m_autosavePaths; ///< autosave files that are being created
    QStringList m_chosenPaths; ///< saves that the user asked for; only these are announced
    QString m_autosaveCase; ///< case id of the latest autosave file
};

} // namespace gordian::ui
