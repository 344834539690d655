// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/filesaver.h"

#include "shared/filedialogs.h"
#include "shared/language.h"
#include "shared/messagebar.h"
#include "shared/onworker.h"
#include "shared/recent.h"

#include "collect/transcript.h"
#include "report/report.h"

#include <QDateTime>
#include <QDir>
#include <QFileInfo>
#include <QStandardPaths>

namespace gordian::ui {

namespace {

QString caseFolder()
{
    return QStandardPaths::writableLocation(QStandardPaths::AppDataLocation) + QStringLiteral("/cases");
}

QString freshCasePath()
{
    const QString name = QDateTime::currentDateTime().toString(QStringLiteral("yyyy-MM-dd-HHmmss"));
    const QDir folder(caseFolder());
    QString fresh = name;
    for (int number = 2; folder.exists(fresh + QStringLiteral(".gordian")); ++number) {
        fresh = QStringLiteral("%1-%2").arg(name).arg(number); // of a second window
    }
    return folder.filePath(fresh + QStringLiteral(".gordian"));
}

} // namespace

FileSaver::FileSaver(Investigation &investigation, const Language &language, MessageBar &messages)
    : QObject(&messages),
      m_investigation(investigation),
      m_language(language),
      m_messages(messages)
{
    connect(&investigation, &Investigation::saved, this, &FileSaver::tellSaved);
    connect(&investigation, &Investigation::savingFailed, this, &FileSaver::tellNotSaved);
}

// From the first answer on the case is on disk, so that a killed program loses a second and not an hour.
void FileSaver::keepCase()
{
    if (m_investigation.filePath().isEmpty()) {
        QDir().mkpath(caseFolder());
        m_keptPath = freshCasePath();
        m_investigation.saveLater(m_keptPath);
    }
}

void FileSaver::tellSaved(const QString &path)
{
    Recent::addFile(path);
    if (path != m_keptPath) {
        m_messages.tell(MessageBar::Kind::Done, tr("The case is saved to %1.").arg(path));
    }
}

void FileSaver::tellNotSaved(const Error &error)
{
    m_messages.tell(
        MessageBar::Kind::Problem,
        tr("The case could not be saved and is kept in memory. %1").arg(m_language.phrases().error(error)),
        tr("Save elsewhere…"), [this] { chooseCaseFile(); });
}

void FileSaver::chooseCaseFile()
{
    chooseTarget(m_messages.window(), tr("Save the case as"), freshCasePath(),
                 tr("Gordian cases (*.gordian)"),
                 [this](const QString &path) { m_investigation.saveLater(path); });
}

void FileSaver::chooseScriptFile()
{
    const QString suggestion = QDir::home().filePath(QStringLiteral("gordian-collect.sh"));
    chooseTarget(m_messages.window(), tr("Save the script as"), suggestion, tr("Shell scripts (*.sh)"),
                 [this](const QString &path) { saveScript(path); });
}

void FileSaver::saveScript(const QString &path)
{
    onWorker(
        this,
        [path, knowledge = m_investigation.knowledge()] {
            return writeFile(path, transcriptScript(knowledge.probes(), knowledge.distributions()),
                             Replacing::Anything); // the dialog asked
        },
        [this, path](const Result<void> &written) {
            if (!written) {
                m_messages.tell(MessageBar::Kind::Problem, m_language.phrases().error(written.error()));
                return;
            }
            m_messages.tell(
                MessageBar::Kind::Done,
                tr("Saved to %1. Run it on the node: sudo sh %2 > node.txt, and open node.txt here.")
                    .arg(path, QFileInfo(path).fileName()));
        });
}

void FileSaver::chooseLogFile()
{
    if (m_log == nullptr) {
        return;
    }
    const QString name =
        QDateTime::currentDateTime().toString(QStringLiteral("'gordian'-yyyy-MM-dd-HHmm'.log'"));
    chooseTarget(m_messages.window(), tr("Save the log as"), QDir::home().filePath(name), tr("Logs (*.log)"),
                 [this](const QString &path) { saveLog(path); });
}

void FileSaver::saveLog(const QString &path)
{
    onWorker(
        this,
        [path, log = m_log] { return writeFile(path, log->text(), Replacing::Anything); }, // the dialog asked
        [this, path](const Result<void> &written) {
            if (!written) {
                m_messages.tell(MessageBar::Kind::Problem, m_language.phrases().error(written.error()));
                return;
            }
            m_messages.tell(MessageBar::Kind::Done,
                            tr("The log is saved to %1. Passwords, keys and tokens were taken out; names and "
                               "addresses of machines are in it.")
                                .arg(path));
        });
}

} // namespace gordian::ui
