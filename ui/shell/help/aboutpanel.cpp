// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/help/aboutpanel.h"

#include "shared/labels.h"
#include "shared/layouts.h"
#include "shared/style/metrics.h"

#include "core/productversion.h"
#include "session/libraries.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QHeaderView>
#include <QPushButton>
#include <QSysInfo>
#include <QTreeWidget>

namespace gordian::ui {

namespace {

QVector<Library> guiLibraries()
{
    QVector<Library> all = librariesInUse();
    const auto highlighting = QStringLiteral(GORDIAN_HIGHLIGHTING_VERSION);
    if (!highlighting.isEmpty()) {
        all.append({QStringLiteral("KSyntaxHighlighting"), highlighting});
    }
    return all;
}

} // namespace

AboutPanel::AboutPanel(QWidget *parent) : QDialog(parent)
{
    setAttribute(Qt::WA_DeleteOnClose);
    setObjectName(QStringLiteral("aboutPanel"));
    setWindowTitle(tr("About Gordian"));
    auto *title = new TextLabel(FontRole::Strong, this);
    title->setText(QStringLiteral("Gordian ") + productVersion());
    auto *purpose = new TextLabel(FontRole::Body, this);
    purpose->setText(tr("Finds the root cause when a Kubernetes cluster does not come up. Free software "
                        "under the Apache License 2.0."));
    auto *list = new QTreeWidget(this);
    list->setObjectName(QStringLiteral("libraries"));
    list->setAccessibleName(tr("Libraries in use"));
    list->setRootIsDecorated(false);
    list->setAlternatingRowColors(true);
    list->setHeaderLabels({tr("Library"), tr("Version")});
    QString facts = title->text() + QLatin1Char('\n') + QSysInfo::prettyProductName() + QLatin1Char('\n');
    for (const Library &library : guiLibraries()) {
        new QTreeWidgetItem(list, {library.name, library.version});
        facts += library.name + QLatin1Char(' ') + library.version + QLatin1Char('\n');
    }
    list->header()->setSectionResizeMode(0, QHeaderView::ResizeToContents);
    auto *column = columnLayout(this, kSpaceMd, {kSpaceXl, kSpaceLg, kSpaceXl, kSpaceLg});
    column->addWidget(title);
    column->addWidget(purpose);
    column->addWidget(list, 1);
    column->addLayout(makeButtons(facts));
    resize(560, 480);
}

QHBoxLayout *AboutPanel::makeButtons(const QString &facts)
{
    auto *copy = new QPushButton(tr("&Copy"), this);
    copy->setAccessibleName(tr("Copy version info"));
    connect(copy, &QPushButton::clicked, this, [facts] { QGuiApplication::clipboard()->setText(facts); });
    auto *log = new QPushButton(tr("&Save session log…"), this);
    log->setObjectName(QStringLiteral("saveLog"));
    log->setToolTip(tr("A log of Gordian's actions, without passwords, keys or tokens. Attach it when "
                       "reporting a bug in Gordian."));
    connect(log, &QPushButton::clicked, this, &AboutPanel::logRequested);
    auto *row = rowLayout(kSpaceSm);
    row->addWidget(copy);
    row->addWidget(log);
    row->addStretch();
    return row;
}

} // namespace gordian::ui
