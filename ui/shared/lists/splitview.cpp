// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shared/lists/splitview.h"

#include "shared/layouts.h"
#include "shared/style/metrics.h"

#include <QAbstractItemView>
#include <QPushButton>
#include <QScrollArea>

namespace gordian::ui {

SplitView::SplitView(QWidget *list, QAbstractItemView *rows, QWidget *details, QPushButton *back,
                     QWidget *parent)
    : QWidget(parent),
      m_list(list),
      m_details(details),
      m_back(back)
{
    auto *row = rowLayout(this, kSpaceSm);
    row->addWidget(list);
    row->addWidget(details, 1);
    const auto open = [this](const QModelIndex &index) {
        m_isOpen = index.flags().testFlag(Qt::ItemIsSelectable);
        arrange();
    };
    connect(rows, &QAbstractItemView::activated, this, open);
    connect(rows, &QAbstractItemView::clicked, this, open);
    connect(back, &QPushButton::clicked, this, [open, rows] {
        open({});
        rows->setFocus();
    });
}

void SplitView::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    arrange();
}

void SplitView::arrange()
{
    constexpr int kListWidth = 456;
    constexpr int kSideBySideWidth = 1050;
    const bool isWide = width() >= kSideBySideWidth;
    m_list->setMinimumWidth(isWide ? kListWidth : 0);
    m_list->setMaximumWidth(isWide ? kListWidth : QWIDGETSIZE_MAX);
    m_list->setVisible(isWide || !m_isOpen);
    m_details->setVisible(isWide || m_isOpen);
    m_back->setVisible(!isWide);
}

QVBoxLayout *addScrollingColumn(QVBoxLayout &body)
{
    auto *scroll = new QScrollArea;
    body.addWidget(scroll, 1);
    scroll->setFrameShape(QFrame::NoFrame);
    scroll->setWidgetResizable(true);
    scroll->setFocusPolicy(Qt::NoFocus);
    auto *page = new QWidget;
    auto *column = columnLayout(page, 0, {kSpaceXl, kSpaceSm, kSpaceXl, kSpaceLg});
    QVBoxLayout *content = columnLayout(kSpaceMd);
    column->addLayout(content);
    column->addStretch(1);
    scroll->setWidget(page);
    page->setAutoFillBackground(false);
    scroll->viewport()->setAutoFillBackground(false);
    return content;
}

} // namespace gordian::ui
