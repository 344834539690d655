// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/fileopener.h"

#include "shared/filedialogs.h"
#include "shared/language.h"
#include "shared/messagebar.h"
#include "shared/onworker.h"
#include "shared/recent.h"
#include "shell/pastedline.h"

#include <QFileInfo>
#include <QMimeData>
#include <QTimer>
#include <QUrl>

namespace gordian::ui {

FileOpener::FileOpener(Investigation &investigation, const Language &language, MessageBar &messages)
    : QObject(&messages),
      m_investigation(investigation),
      m_language(language),
      m_messages(messages)
{
}

void FileOpener::chooseFile()
{
    gordian::ui::chooseFile(m_messages.window(), tr("Open a case, a report, a bundle, an inventory or text"),
                            tr("All files (*)"), [this](const QString &path) { openFiles({path}); });
}

void FileOpener::openFiles(const QStringList &paths)
{
    const QString named = paths.size() == 1 ? QFileInfo(paths.first()).fileName()
                                            : tr("%n file(s)", nullptr, int(paths.size()));
    readAside(named,
              [paths, knowledge = m_investigation.knowledge()] { return readFiles(paths, knowledge); });
}

void FileOpener::openText(const QByteArray &text)
{
    readAside(tr("the text"), [text, knowledge = m_investigation.knowledge()] {
        OpenedFiles found;
        if (auto made = caseFromTexts({text}, knowledge)) {
            found.opened = std::move(*made);
        } else {
            found.problems.append(made.error());
        }
        return found;
    });
}

void FileOpener::openDropped(const QMimeData &dropped)
{
    QStringList paths;
    const auto urls = dropped.urls();
    for (const QUrl &url : urls) {
        if (url.isLocalFile()) {
            paths.append(url.toLocalFile());
        }
    }
    if (!paths.isEmpty()) {
        openFiles(paths);
    } else if (dropped.hasText()) {
        takeText(dropped.text());
    }
}

// Machines, if that is what the lines name; else something to be read. What is blank is let go by mistake.
void FileOpener::takeText(const QString &text)
{
    if (namesMachines(text)) {
        emit machinesNamed(text);
    } else if (!text.trimmed().isEmpty()) {
        openText(text.toUtf8());
    }
}

// Told only when it takes long enough to wonder. What is begun meanwhile takes its place.
void FileOpener::readAside(const QString &what, std::function<OpenedFiles()> work)
{
    constexpr int kWonderMilliseconds = 400;
    const int number = ++m_reading;
    const auto told = std::make_shared<bool>(false);
    QTimer::singleShot(kWonderMilliseconds, this, [this, number, told, what] {
        if (number == m_reading) {
            *told = true;
            m_messages.tell(MessageBar::Kind::Notice, tr("Reading %1…").arg(what), tr("Cancel"), [this] {
                ++m_reading;
                m_messages.hide();
            });
        }
    });
    onWorker(this, std::move(work), [this, number, told](const OpenedFiles &found) {
        if (number != m_reading) {
            return;
        }
        ++m_reading;
        if (*told) {
            m_messages.hide();
        }
        takeOpened(found);
    });
}

void FileOpener::takeOpened(const OpenedFiles &found)
{
    for (const Error &problem : found.problems) {
        m_messages.tell(MessageBar::Kind::Problem, m_language.phrases().error(problem));
    }
    if (!found.nodes.isEmpty()) {
        emit nodesFound(found.nodes);
    }
    if (!found.opened) {
        return;
    }
    if (found.path.isEmpty() && found.opened->artifacts.isEmpty()) {
        m_messages.tell(MessageBar::Kind::Problem,
                        tr("Nothing in this text was recognised. Paste the output of crictl ps -a, "
                           "journalctl -u kubelet, "
                           "or log lines as they are."));
        emit nothingRecognised();
        return;
    }
    m_investigation.resume(*found.opened, found.goesOn ? found.path : QString());
    if (!found.path.isEmpty()) {
        Recent::addFile(found.path);
    }
    emit caseOpened();
}

} // namespace gordian::ui
