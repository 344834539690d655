// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fixes/fixlayout.h"

#include <QLayout>

namespace gordian::ui {

QScrollArea *makeScrollArea(QWidget *content, QWidget *parent)
{
    auto *scroll = new QScrollArea(parent);
    scroll->setWidgetResizable(true);
    scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    scroll->setFrameShape(QFrame::NoFrame);
    scroll->setWidget(content);
    scroll->viewport()->setAutoFillBackground(false);
    content->setAutoFillBackground(false);
    return scroll;
}

void orderTabStops(QWidget *previous, const QWidgetList &areas)
{
    for (QWidget *area : areas) {
        for (QWidget *control : QWidgetList{area} + area->findChildren<QWidget *>()) {
            const bool isInPopup = control->window() != area->window();
            if ((control->focusPolicy() & Qt::TabFocus) != 0 && !control->focusProxy() && !isInPopup) {
                QWidget::setTabOrder(previous, control);
                previous = control;
            }
        }
    }
}

void removeRows(QLayout &layout)
{
    while (QLayoutItem *item = layout.takeAt(0)) {
        if (item->widget()) {
            item->widget()->hide();
            item->widget()->deleteLater();
        }
        delete item;
    }
}

} // namespace gordian::ui
