// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shared/layouts.h"

#include <QScrollArea>

#include <memory>

namespace gordian::ui {

namespace {

void collectTabStops(const QLayout *layout, QWidgetList &stops)
{
    for (int index = 0; layout && index < layout->count(); ++index) {
        QWidget *widget = layout->itemAt(index)->widget();
        if (widget && (widget->focusPolicy() & Qt::TabFocus) && !widget->focusProxy()) {
            stops << widget;
        }
        if (const auto *area = qobject_cast<QScrollArea *>(widget)) {
            widget = area->widget();
        }
        collectTabStops(widget ? widget->layout() : layout->itemAt(index)->layout(), stops);
    }
}

} // namespace

QHBoxLayout *rowLayout(QWidget *parent, int spacing, const QMargins &margins)
{
    auto *layout = new QHBoxLayout(parent);
    layout->setContentsMargins(margins);
    layout->setSpacing(spacing);
    return layout;
}

QHBoxLayout *rowLayout(int spacing)
{
    auto *layout = new QHBoxLayout;
    layout->setSpacing(spacing);
    return layout;
}

QVBoxLayout *columnLayout(QWidget *parent, int spacing, const QMargins &margins)
{
    auto *layout = new QVBoxLayout(parent);
    layout->setContentsMargins(margins);
    layout->setSpacing(spacing);
    return layout;
}

QVBoxLayout *columnLayout(int spacing)
{
    auto *layout = new QVBoxLayout;
    layout->setSpacing(spacing);
    return layout;
}

void discardWidgets(QLayout &layout)
{
    while (const std::unique_ptr<QLayoutItem> item{layout.takeAt(0)}) {
        if (QWidget *widget = item->widget()) {
            widget->hide();
            widget->deleteLater();
        }
    }
}

void orderTabsByLayout(QWidget &root)
{
    QWidgetList stops;
    collectTabStops(root.layout(), stops);
    for (qsizetype index = 1; index < stops.size(); ++index) {
        QWidget::setTabOrder(stops.at(index - 1), stops.at(index));
    }
}

} // namespace gordian::ui
