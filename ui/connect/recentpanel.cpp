// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "connect/recentpanel.h"

#include "connect/choicecard.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/layouts.h"
#include "shared/recent.h"
#include "shared/style/metrics.h"

#include "session/investigation.h"

#include <QAction>
#include <QClipboard>
#include <QGridLayout>
#include <QGuiApplication>
#include <QPushButton>

namespace gordian::ui {

constexpr int kRecentColumns = 3;

RecentPanel::RecentPanel(const Investigation &investigation, QWidget *parent)
    : QWidget(parent),
      m_investigation(investigation),
      m_title(new TextLabel(FontRole::Title, this)),
      m_cards(new QGridLayout),
      m_all(new QPushButton(this))
{
    setObjectName(QStringLiteral("lately"));
    m_all->setObjectName(QStringLiteral("allKeptCases"));
    makeFlush(m_all);
    m_cards->setSpacing(kSpaceMd);
    for (int at = 0; at < kRecentColumns; ++at) {
        m_cards->setColumnStretch(at, 1);
    }
    auto *column = columnLayout(this, kSpaceSm);
    column->addWidget(m_title);
    column->addLayout(m_cards);
    column->addWidget(m_all, 0, Qt::AlignLeft);
    connect(m_all, &QPushButton::clicked, this, [this] {
        m_showsAll = true;
        refresh();
    });
    connect(&investigation, &Investigation::saved, this, &RecentPanel::refresh, Qt::QueuedConnection);
    connect(&investigation, &Investigation::caseReplaced, this, [this] {
        m_showsAll = false;
        refresh();
    });
    onLanguageChange(this, [this] { refresh(); });
    refresh();
}

ChoiceCard *RecentPanel::addCard(const QString &icon, const QString &title, const QString &explanation)
{
    auto *card = new ChoiceCard(icon, this);
    card->setTexts(safeText(title).replace(u'&', QLatin1String("&&")), safeText(explanation));
    m_cards->addWidget(card, m_cards->count() / kRecentColumns, m_cards->count() % kRecentColumns);
    return card;
}

void RecentPanel::addCase(const QString &path)
{
    const Recent::Title title = Recent::titleOf(path);
    ChoiceCard *card = addCard(QStringLiteral("findings"), title.subject, title.verdict);
    card->setObjectName(QStringLiteral("latelyCase"));
    card->setAccessibleName(tr("Reopen %1").arg(title.subject));
    card->setToolTip(safeToolTip(path));
    card->setContextMenuPolicy(Qt::ActionsContextMenu);
    connect(card, &ChoiceCard::clicked, this, [this, path] { emit fileChosen(path); });
    const auto offer = [card](const QString &text, const QKeySequence &key, const auto &act) {
        QAction *action = card->addAction(text, key);
        action->setShortcutContext(Qt::WidgetShortcut);
        connect(action, &QAction::triggered, card, act);
    };
    offer(tr("&Copy path"), Qt::CTRL | Qt::Key_L, [path] { QGuiApplication::clipboard()->setText(path); });
    offer(Recent::isKept(path) ? tr("&Delete case") : tr("&Remove from list"), Qt::SHIFT | Qt::Key_Delete,
          [this, path] {
              Recent::deleteCase(path);
              QMetaObject::invokeMethod(this, &RecentPanel::refresh,
                                        Qt::QueuedConnection); // its menu is open
          });
}

void RecentPanel::addConnection(const QString &lines)
{
    const QString named = Recent::addressesOf(lines);
    ChoiceCard *card = addCard(QStringLiteral("connect"), named, tr("Recent connection"));
    card->setObjectName(QStringLiteral("latelyConnection"));
    card->setAccessibleName(tr("Reconnect to %1").arg(named));
    card->setToolTip(safeToolTip(lines));
    connect(card, &ChoiceCard::clicked, this, [this, lines] { emit connectionSelected(lines); });
}

void RecentPanel::refresh()
{
    while (QLayoutItem *item = m_cards->takeAt(0)) {
        item->widget()->hide();
        item->widget()->deleteLater();
        delete item;
    }
    constexpr qsizetype kCollapsedCount = 3;
    QStringList files = Recent::files();
    files.removeAll(m_investigation.filePath()); // it is open
    for (const QString &path : files.mid(0, m_showsAll ? -1 : kCollapsedCount)) {
        addCase(path);
    }
    for (const QString &lines : Recent::connections().mid(0, kCollapsedCount)) {
        addConnection(lines);
    }
    m_title->setText(tr("Recent"));
    setTextAndName(m_all, tr("Show all %n case(s)", nullptr, int(files.size())));
    m_all->setVisible(!m_showsAll && files.size() > kCollapsedCount);
    setVisible(m_cards->count() > 0);
}

} // namespace gordian::ui
