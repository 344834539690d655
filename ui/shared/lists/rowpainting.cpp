// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shared/lists/rowpainting.h"

#include "shared/pill.h"
#include "shared/style/colors.h"
#include "shared/style/icons.h"
#include "shared/style/metrics.h"

#include <QPainter>
#include <QTreeWidget>

namespace gordian::ui {

void configureGroupedList(QTreeWidget &list, QAbstractItemDelegate *delegate)
{
    list.setHeaderHidden(true);
    list.setIndentation(0);
    list.setFrameShape(QFrame::NoFrame);
    list.setExpandsOnDoubleClick(false);
    list.setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    list.setItemDelegate(delegate);
    QObject::connect(&list, &QTreeWidget::itemClicked, &list,
                     [](QTreeWidgetItem *item) { item->setExpanded(!item->isExpanded()); });
}

QRect paintRowBackground(QPainter &painter, const QStyleOptionViewItem &option, bool isHeading)
{
    const DesignTokens colors = tokens();
    painter.fillRect(option.rect,
                     option.state.testFlag(QStyle::State_Selected) ? colors.accentTint
                         : isHeading                               ? colors.sunken
                                                                   : colors.panel);
    painter.setRenderHint(QPainter::Antialiasing);
    if (option.state.testFlag(QStyle::State_HasFocus)) {
        painter.setPen(QPen(colors.accent, 2));
        painter.drawRoundedRect(option.rect.adjusted(1, 1, -1, -1), 4, 4);
    }
    return option.rect.adjusted(kSpaceLg, kSpaceSm, -kSpaceLg, -kSpaceSm);
}

int paintText(QPainter &painter, const QRect &box, const QVariant &text, FontRole role, int flags)
{
    QRect bounds;
    painter.setFont(fontFor(role));
    painter.setPen(role == FontRole::Small ? tokens().mutedText : tokens().text);
    const int room = (flags & Qt::TextWordWrap) != 0 ? box.width() * 7 / 4 : box.width();
    painter.drawText(box, flags | Qt::AlignVCenter,
                     painter.fontMetrics().elidedText(text.toString(), Qt::ElideRight, room), &bounds);
    return bounds.width();
}

void paintExpander(QPainter &painter, QRect &box, int side, bool isOpen, const QString &count)
{
    painter.drawPixmap(box.right() - side, box.center().y() - side / 2,
                       iconPixmap(isOpen ? QStringLiteral("chevron-up") : QStringLiteral("chevron-down"),
                                  side, tokens().mutedText, painter.device()->devicePixelRatioF()));
    box.adjust(0, 0, -side - kSpaceSm, 0);
    if (!count.isEmpty()) {
        QRect pill(QPoint(), pillSize(count));
        pill.moveCenter(box.center());
        pill.moveRight(box.right());
        paintPill(painter, pill, PillTone::Neutral, count);
        box.setRight(pill.left() - kSpaceSm);
    }
}

} // namespace gordian::ui
