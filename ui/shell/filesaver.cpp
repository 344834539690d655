// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/filesaver.h"

#include "shared/filedialogs.h"
#include "shared/keptfile.h"
#include "shared/language.h"
#include "shared/messagebar.h"
#include "shared/onworker.h"
#include "shared/recent.h"
#include "shell/casetitle.h"

#include "collect/transcript.h"
#include "report/report.h"

#include <QDateTime>
#include <QDir>
#include <QFileInfo>

namespace gordian::ui {

FileSaver::FileSaver(Investigation &investigation, const Language &language, MessageBar &messages)
    : QObject(&messages),
      m_investigation(investigation),
      m_language(language),
      m_messages(messages)
{
    connect(&investigation, &Investigation::saved, this, &FileSaver::showSaved);
    connect(&investigation, &Investigation::savingFailed, this, &FileSaver::showSaveError);
    connect(&investigation, &Investigation::fileKept, this, &FileSaver::showKept);
    // A case from a report or a read-only file has no file to take them.
    connect(&investigation, &Investigation::notesChanged, this, &FileSaver::persistCase);
}

QString FileSaver::freshCasePath() const
{
    const QString stem = QDir(Recent::caseDirectory()).filePath(caseFileName(m_investigation, m_language));
    QString path = stem + QStringLiteral(".gordian");
    for (int number = 2; QFileInfo::exists(path) || m_autosavePaths.contains(path); ++number) {
        path = stem + QStringLiteral("-%1.gordian").arg(number);
    }
    return path;
}

// The case is on disk from the first output on, so a killed process loses a second, not an hour.
void FileSaver::persistCase()
{
    if (m_investigation.filePath().isEmpty() && m_autosaveCase != m_investigation.currentCase().id) {
        QDir().mkpath(Recent::caseDirectory());
        m_autosaveCase = m_investigation.currentCase().id;
        m_autosavePaths.append(freshCasePath());
        m_investigation.saveLater(m_autosavePaths.last());
    }
}

void FileSaver::persistOnOutput()
{
    disconnect(m_awaitedOutput);
    m_awaitedOutput = connect(&m_investigation, &Investigation::artifactArrived, this,
                              &FileSaver::persistCase, Qt::SingleShotConnection);
}

void FileSaver::showSaved(const QString &path)
{
    Recent::addFile(path);
    m_autosaveCase.clear();
    m_autosavePaths.removeOne(path);
    if (m_chosenPaths.removeOne(path)) {
        m_messages.showMessage(MessageBar::Kind::Done, [path] { return tr("Case saved to %1.").arg(path); });
    }
}

void FileSaver::showKept(const QString &path, const QString &kept)
{
    m_chosenPaths.removeOne(path); // this message must not give way to "Case saved"
    Recent::addFile(kept);
    m_messages.showMessage(MessageBar::Kind::Notice, [path, kept] { return keptFileText(path, kept); });
}

void FileSaver::showSaveError(const Error &error)
{
    m_autosaveCase.clear();
    m_messages.showMessage(
        MessageBar::Kind::Problem,
        [this, error] {
            return tr("Could not save the case; it is still in memory. %1")
                .arg(m_language.phrases().error(error));
        },
        [] { return tr("Save elsewhere…"); }, [this] { chooseCaseFile(); });
}

void FileSaver::chooseCaseFile()
{
    chooseTarget(m_messages.window(), tr("Save case as"), freshCasePath(),
                 tr("Gordian case files (*.gordian)"), [this](const QString &path) {
                     m_chosenPaths.append(path);
                     m_investigation.saveLater(path);
                 });
}

void FileSaver::chooseScriptFile()
{
    const QString suggestion = QDir::home().filePath(QStringLiteral("gordian-collect.sh"));
    chooseTarget(m_messages.window(), tr("Save script as"), suggestion, tr("Shell scripts (*.sh)"),
                 [this](const QString &path) { saveScript(path); });
}

void FileSaver::saveScript(const QString &path)
{
    onWorker(
        this,
        [path, knowledge = m_investigation.knowledge(), approvals = m_investigation.plugins().approvals()] {
            return writeFile(path,
                             transcriptScript(approvals.runnable(knowledge.probes()),
                                              approvals.runnable(knowledge.distributions())),
                             OverwritePolicy::Anything); // user confirmed
        },
        [this, path](const Result<void> &written) {
            if (!written) {
                m_messages.showMessage(MessageBar::Kind::Problem, m_language.errorText(written.error()));
                return;
            }
            m_messages.showMessage(MessageBar::Kind::Done, [path] {
                return tr("Saved to %1. Run sudo sh %2 > node.txt on the node, then open node.txt here.")
                    .arg(path, QFileInfo(path).fileName());
            });
        });
}

void FileSaver::chooseLogFile()
{
    if (m_log == nullptr) {
        return;
    }
    const QString name =
        QDateTime::currentDateTime().toString(QStringLiteral("'gordian'-yyyy-MM-dd-HHmm'.log'"));
    chooseTarget(m_messages.window(), tr("Save log as"), QDir::home().filePath(name), tr("Logs (*.log)"),
                 [this](const QString &path) { saveLog(path); });
}

void FileSaver::saveLog(const QString &path)
{
    onWorker(
        this,
        [path, log = m_log] {
            return writeFile(path, log->text(), OverwritePolicy::Anything);
        }, // user confirmed
        [this, path](const Result<void> &written) {
            if (!written) {
                m_messages.showMessage(MessageBar::Kind::Problem, m_language.errorText(written.error()));
                return;
            }
            m_messages.showMessage(MessageBar::Kind::Done, [path] {
                return tr("Log saved to %1. Passwords, keys and tokens are redacted; hostnames and "
                          "addresses are not.")
                    .arg(path);
            });
        });
}

} // namespace gordian::ui
