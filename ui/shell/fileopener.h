// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Opens any input given to the window: cases, reports, bundles, inventories, text. Reads on a worker. Owned
// by the message bar it reports to; GUI thread.

#include "session/filereading.h"
#include "session/investigation.h"
#include "shared/livetext.h"

#include <functional>

class QMimeData;

namespace gordian::ui {

class Language;
class MessageBar;

class FileOpener : public QObject {
    Q_OBJECT

public:
    FileOpener(Investigation &investigation, const Language &language, MessageBar &messages);

    /// Called before a loaded case replaces the open one.
    void setGuard(std::function<bool()> mayReplace) { m_mayReplace = std::move(mayReplace); }

    void chooseFile();
    void openFiles(const QStringList &paths);
    /// Pasted or dropped text: added as hosts if it lists any, else parsed as content.
    void handleText(const QString &text);
    /// Reads the cluster of a context in the user's own kubeconfig.
    void openContext(const QString &context);
    void openDropped(const QMimeData &dropped);

signals:
    void caseOpened(const QString &path); ///< empty: created from text and not yet saved
    void nothingOpened();
    void sshSuggested(const QStringList &addresses);
    void nodesFound(const gordian::NodeList &nodes);
    void hostsEntered(const QString &lines);

private:
    void readInBackground(const QStringList &paths, std::function<OpenedFiles()> work);
    void onFilesOpened(const OpenedFiles &found, const QStringList &paths);
    void reportProblem(const LiveText &text);
    QString unrecognized(const QStringList &paths) const;

    Investigation &m_investigation;
    const Language &m_language;
    MessageBar &m_messages;
    std::function<bool()> m_mayReplace;
    LiveText m_lastProblem; ///< error from the last open
    int m_reading = 0; ///< id of the current read
};

} // namespace gordian::ui
