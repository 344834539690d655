// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/frame/searchpopup.h"

#include "shared/labels.h"
#include "shared/layouts.h"
#include "shared/style/colors.h"
#include "shared/style/healthicons.h"
#include "shared/style/icons.h"
#include "shared/style/metrics.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QLineEdit>
#include <QTreeWidget>

namespace gordian::ui {

SearchPopup::SearchPopup(SearchIndex index, QWidget *window)
    : QFrame(window, Qt::Popup),
      m_index(std::move(index)),
      m_query(new QLineEdit(this)),
      m_list(new QTreeWidget(this))
{
    setObjectName(QStringLiteral("searchPopup"));
    setProperty("popup", true);
    setAttribute(Qt::WA_DeleteOnClose);
    m_query->setObjectName(QStringLiteral("searchQuery"));
    m_query->setPlaceholderText(tr("Search nodes, components, checks, known causes, actions and logs"));
    m_query->setAccessibleName(m_query->placeholderText());
    m_list->setObjectName(QStringLiteral("searchResults"));
    m_list->setAccessibleName(tr("Search results"));
    m_list->setProperty("roomy", true);
    m_list->setFrameShape(QFrame::NoFrame);
    m_list->setColumnCount(3);
    m_list->setHeaderHidden(true);
    m_list->setRootIsDecorated(false);
    m_list->setIconSize({14, 14});
    m_list->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_list->header()->setStretchLastSection(false);
    m_list->header()->setSectionResizeMode(0, QHeaderView::ResizeToContents);
    m_list->header()->setSectionResizeMode(1, QHeaderView::Stretch);
    auto *column = columnLayout(this, kSpaceSm, {kSpaceSm, kSpaceSm, kSpaceSm, kSpaceSm});
    column->addWidget(m_query);
    column->addWidget(m_list, 1);
    connect(m_query, &QLineEdit::textChanged, this, &SearchPopup::listResults);
    connect(m_list, &QTreeWidget::clicked, this, &SearchPopup::chooseCurrent);
    move(window->mapToGlobal(QPoint((window->width() - kTextColumn) / 2, kSpaceXs)));
    ensurePolished();
    listResults();
    m_query->setFocus();
}

void SearchPopup::listResults()
{
    m_results = m_index.find(m_query->text());
    m_list->clear();
    HealthIcons icons;
    const QIcon arrow = actionIcon(QStringLiteral("chevron-right"), palette());
    QString previousKind;
    for (const SearchResult &result : std::as_const(m_results)) {
        const QString kind = SearchIndex::nameOf(result.kind);
        auto *row =
            new QTreeWidgetItem(m_list,
                                {std::exchange(previousKind, kind) == kind ? QString() : kind,
                                 safeText(result.title).simplified(), safeText(result.detail).simplified()});
        row->setData(0, Qt::AccessibleTextRole,
                     QStringList{row->text(1), row->text(2), kind}.join(QStringLiteral(", ")));
        row->setIcon(1, result.health ? icons.of(*result.health, palette()) : arrow);
        row->setToolTip(1, safeToolTip(result.title));
        row->setForeground(0, tokens().mutedText);
        row->setForeground(2, tokens().mutedText);
    }
    m_list->setCurrentItem(m_list->topLevelItem(0));
    const int wanted = minimumSizeHint().height() + int(m_results.size()) * m_list->sizeHintForRow(0);
    resize(kTextColumn, std::min(wanted, parentWidget()->height() - kSpaceXl));
}

void SearchPopup::chooseCurrent()
{
    if (const int row = m_list->currentIndex().row(); row >= 0) {
        close();
        emit chosen(m_results.at(row));
    }
}

void SearchPopup::keyPressEvent(QKeyEvent *event)
{
    const int count = int(m_results.size());
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) {
        chooseCurrent();
    } else if (count > 0 && (event->key() == Qt::Key_Down || event->key() == Qt::Key_Up)) {
        const int step = event->key() == Qt::Key_Down ? 1 : count - 1;
        m_list->setCurrentItem(m_list->topLevelItem((m_list->currentIndex().row() + step) % count));
    } else {
        QFrame::keyPressEvent(event);
    }
}

} // namespace gordian::ui
