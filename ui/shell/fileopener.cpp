// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/fileopener.h"

#include "shared/filedialogs.h"
#include "shared/language.h"
#include "shared/messagebar.h"
#include "shared/onworker.h"
#include "shared/recent.h"
#include "shell/pastedline.h"

#include "demo/recordeddemos.h"
#include "session/kubeconfigsource.h"

#include <QFileInfo>
#include <QMimeData>
#include <QMimeDatabase>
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
    gordian::ui::chooseFile(m_messages.window(),
                            tr("Open a case, report, support bundle, inventory or text file"),
                            tr("All files (*)"), [this](const QString &path) { openFiles({path}); });
}

void FileOpener::openFiles(const QStringList &paths)
{
    readInBackground(
        paths, [paths, knowledge = m_investigation.knowledge()] { return readFiles(paths, knowledge); });
}

void FileOpener::openContext(const QString &context)
{
    readInBackground({QString(context).replace(u'/', u' ')}, [context] {
        OpenedFiles found;
        if (auto read = caseFromKubeconfig({{}, context, {}, {}, {}})) {
            found.opened = std::move(*read);
        } else {
            found.problems.append(read.error());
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
        handleText(dropped.text());
    }
}

// Ignore blank input as accidental.
void FileOpener::handleText(const QString &text)
{
    if (containsHosts(text)) {
        emit hostsEntered(text);
    } else if (!text.trimmed().isEmpty()) {
        readInBackground({}, [text, knowledge = m_investigation.knowledge()] {
            return readPasted(text.toUtf8(), knowledge);
        });
    }
}

// Shows progress only if the read is slow. A newer read supersedes this one.
void FileOpener::readInBackground(const QStringList &paths, std::function<OpenedFiles()> work)
{
    const auto what = [paths] {
        return paths.isEmpty()  ? tr("the text")
            : paths.size() == 1 ? QFileInfo(paths.first()).fileName()
                                : tr("%n file(s)", nullptr, int(paths.size()));
    };
    constexpr int kBusyNoticeDelayMs = 400;
    const int number = ++m_reading;
    const auto reportedInfo = std::make_shared<bool>(false);
    QTimer::singleShot(kBusyNoticeDelayMs, this, [this, number, reportedInfo, what] {
        if (number == m_reading) {
            *reportedInfo = true;
            m_messages.showMessage(
                MessageBar::Kind::Notice, [what] { return tr("Reading %1…").arg(what()); },
                [] { return tr("Cancel"); },
                [this] {
                    ++m_reading;
                    m_messages.hide();
                });
        }
    });
    onWorker(this, std::move(work), [this, number, reportedInfo, paths](const OpenedFiles &found) {
        if (number != m_reading) {
            return;
        }
        ++m_reading;
        if (*reportedInfo) {
            m_messages.hide();
        }
        onFilesOpened(found, paths);
    });
}

QString FileOpener::unrecognized(const QStringList &paths) const
{
    if (paths.size() != 1) {
        return tr("No Kubernetes data found in this text. Paste the output of crictl ps -a or journalctl -u "
                  "kubelet, or raw log lines.");
    }
    const QString name = QFileInfo(paths.first()).fileName();
    if (QMimeDatabase()
            .mimeTypeForFile(name, QMimeDatabase::MatchExtension)
            .name()
            .startsWith(QLatin1String("image/"))) {
        return tr("%1 is an image; Gordian reads only text. Copy and paste the text instead.").arg(name);
    }
    return tr("No Kubernetes data found in %1. Open a case, support bundle, inventory, or a log such as "
              "journalctl -u kubelet output.")
        .arg(name);
}

void FileOpener::reportProblem(const LiveText &text)
{
    m_lastProblem = text;
    m_messages.showMessage(MessageBar::Kind::Problem, text);
}

// Problems come last: a new case clears away the messages before it.
void FileOpener::onFilesOpened(const OpenedFiles &found, const QStringList &paths)
{
    if (m_lastProblem) {
        m_messages.withdraw(m_lastProblem());
    }
    if (found.opened && m_mayReplace && !m_mayReplace()) {
        return;
    }
    if (found.opened) {
        m_investigation.resume(*found.opened, found.isContinuing ? found.path : QString());
        if (!found.path.isEmpty() && !isRecordedDemo(*found.opened)) {
            Recent::addFile(found.path);
        }
    }
    const bool containsHosts = !found.listed.nodes.isEmpty() || !found.listed.leftOut.isEmpty();
    if (containsHosts) {
        emit nodesFound(found.listed);
    }
    if (found.opened) {
        emit caseOpened(found.path);
    }
    if (const Error last = found.problems.value(0);
        !found.problems.isEmpty() && last.code == ErrorCode::ApiUnreachable) {
        emit sshSuggested({last.context.value(QStringLiteral("path"))});
        reportProblem([last] {
            return tr("Cannot reach the API server: %1. Connect to a control plane node over SSH.")
                .arg(last.detail);
        });
    } else if (!found.problems.isEmpty()) {
        reportProblem(m_language.errorText(found.problems.last()));
    } else if ((found.isUnrelatedText || !found.opened) && !containsHosts) {
        reportProblem([this, paths] { return unrecognized(paths); });
    }
    if (!found.opened && !containsHosts) {
        emit nothingOpened();
    }
}

} // namespace gordian::ui
