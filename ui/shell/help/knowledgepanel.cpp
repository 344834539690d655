// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/help/knowledgepanel.h"

#include "core/productversion.h"
#include "shared/exacttext.h"
#include "shared/labels.h"
#include "shared/layouts.h"
#include "shared/style/metrics.h"

#include <QDesktopServices>
#include <QDir>
#include <QHeaderView>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTabWidget>
#include <QTreeWidget>
#include <QUrl>

namespace gordian::ui {

namespace {

QWidget *reviewPage(const PackCommands &pack, const PackApprovals &approvals, const QString &language)
{
    auto *page = new QWidget;
    auto *status = new TextLabel(FontRole::Strong, page);
    status->setText(
        KnowledgePanel::tr(
            "The knowledge pack in %1 needs approval to run these commands as root on your nodes:")
            .arg(exactText(pack.directory)));
    auto *commands =
        new QPlainTextEdit(visibleLines(pack.text) + QStringLiteral("\nSHA-256: ") + pack.hash, page);
    commands->setObjectName(QStringLiteral("packCommands"));
    commands->setAccessibleName(status->text());
    commands->setReadOnly(true);
    auto *approve = new QPushButton(KnowledgePanel::tr("Approve these commands"), page);
    approve->setObjectName(QStringLiteral("approvePack"));
    approve->setAutoDefault(false); // Enter must not approve anything
    QObject::connect(approve, &QPushButton::clicked, page, [=, &approvals] {
        const auto approved = approvals.approve(pack.hash);
        approve->setEnabled(!approved);
        status->setText(
            approved ? KnowledgePanel::tr("Approved. The commands will run starting with the next diagnosis.")
                     : Phrases(language).error(approved.error()));
    });
    auto *column = new QVBoxLayout(page);
    column->addWidget(status);
    column->addWidget(commands, 1);
    column->addWidget(approve, 0, Qt::AlignLeft);
    return page;
}

} // namespace

KnowledgePanel::KnowledgePanel(const PluginHost &plugins, const Phrases &phrases, QWidget *parent)
    : QDialog(parent)
{
    setAttribute(Qt::WA_DeleteOnClose);
    setObjectName(QStringLiteral("knowledgePanel"));
    setWindowTitle(tr("Knowledge base"));
    auto *column = columnLayout(this, kSpaceMd, {kSpaceXl, kSpaceLg, kSpaceXl, kSpaceLg});
    addPacks(column, plugins);
    addFailures(column, plugins, phrases);
    addReview(column, plugins.approvals(), phrases);
    addDirectory(column);
    resize(760, 560);
}

void KnowledgePanel::addPacks(QVBoxLayout *column, const PluginHost &plugins)
{
    auto *list = new QTreeWidget(this);
    list->setObjectName(QStringLiteral("packs"));
    list->setAccessibleName(tr("Knowledge packs"));
    list->setRootIsDecorated(false);
    list->setAlternatingRowColors(true);
    list->setHeaderLabels({tr("Pack"), tr("Causes"), tr("Checks"), tr("Signatures"), tr("Source")});
    const QVector<LoadedPack> packs = plugins.packs();
    for (const LoadedPack &pack : packs) {
        const QString place =
            pack.directory.isEmpty() ? tr("built-in, %1").arg(productVersion()) : pack.directory;
        auto *row = new QTreeWidgetItem(list,
                                        {exactText(pack.id), QString::number(pack.causes),
                                         QString::number(pack.checks), QString::number(pack.signatures),
                                         exactText(place)});
        for (const int number : {1, 2, 3}) {
            row->setTextAlignment(number, Qt::AlignRight | Qt::AlignVCenter);
        }
        row->setToolTip(4, exactText(place));
    }
    for (const int number : {0, 1, 2, 3}) {
        list->resizeColumnToContents(number);
    }
    column->addWidget(list, 2);
}

void KnowledgePanel::addFailures(QVBoxLayout *column, const PluginHost &plugins, const Phrases &phrases)
{
    QStringList lines;
    for (const PluginFailure &failed : plugins.failures()) {
        lines += failed.problems.isEmpty()
            ? QStringList{failed.file + QStringLiteral(": ") + phrases.error(failed.error)}
            : failed.problems;
    }
    if (lines.isEmpty()) {
        return;
    }
    auto *title = new TextLabel(FontRole::Strong, this);
    title->setText(tr("Not loaded due to errors"));
    column->addWidget(title);
    auto *text = new QPlainTextEdit(this);
    text->setObjectName(QStringLiteral("packProblems"));
    text->setAccessibleName(title->text());
    text->setReadOnly(true);
    text->setPlainText(exactText(lines.join(QLatin1Char('\n'))));
    column->addWidget(text, 1);
}

void KnowledgePanel::addReview(QVBoxLayout *column, const PackApprovals &approvals, const Phrases &phrases)
{
    const QVector<PackCommands> pending = approvals.pending();
    if (pending.isEmpty()) {
        return;
    }
    auto *tabs = new QTabWidget(this);
    tabs->setTabBarAutoHide(true);
    for (const PackCommands &pack : pending) {
        tabs->addTab(reviewPage(pack, approvals, phrases.language()),
                     exactText(QDir(pack.directory).dirName()));
    }
    column->addWidget(tabs, 4);
}

void KnowledgePanel::addDirectory(QVBoxLayout *column)
{
    const QString directory = PluginHost::userPackDirectory();
    auto *hint = new TextLabel(FontRole::Small, this);
    hint->setText(tr("Put custom packs in %1. They are loaded at the next start.").arg(directory));
    auto *show = new QPushButton(tr("Open directory"), this);
    connect(show, &QPushButton::clicked, this, [directory] {
        QDir().mkpath(directory);
        QDesktopServices::openUrl(QUrl::fromLocalFile(directory));
    });
    column->addWidget(hint);
    column->addWidget(show, 0, Qt::AlignLeft);
}

} // namespace gordian::ui
