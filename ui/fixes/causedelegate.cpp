// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fixes/causedelegate.h"

#include "fixes/causelistmodel.h"
#include "shared/style/colors.h"
#include "shared/style/metrics.h"
#include "shared/style/theme.h"

#include <QPainter>
#include <QTextLayout>

namespace gordian::ui {

namespace {

QString inTwoLines(const QString &text, const QFont &font, int width)
{
    QTextLayout layout(text, font);
    layout.beginLayout();
    QTextLine first = layout.createLine();
    first.setLineWidth(width);
    const int length = first.textLength();
    layout.endLayout();
    return text.left(length) + u'\n' + QFontMetrics(font).elidedText(text.mid(length), Qt::ElideRight, width);
}

} // namespace

void CauseDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option,
                          const QModelIndex &index) const
{
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    const QRectF box = QRectF(option.rect).adjusted(2, 2, -2, -2);
    const bool selected = option.state.testFlag(QStyle::State_Selected);
    if (selected) {
        painter->setPen(Qt::NoPen);
        painter->setBrush(tokens().accentTint);
        painter->drawRoundedRect(box, 6, 6);
    }
    if (option.state.testFlag(QStyle::State_HasFocus)) {
        painter->setPen(QPen(tokens().accent, 2));
        painter->setBrush(Qt::NoBrush);
        painter->drawRoundedRect(box, 6, 6);
    }
    const QRect area = option.rect.adjusted(kSpaceMd, kSpaceSm, -kSpaceMd, -kSpaceSm);
    painter->setFont(option.font);
    painter->setPen(option.palette.color(QPalette::Text));
    painter->drawText(area.adjusted(0, QFontMetrics(fontFor(FontRole::Small)).height() + kSpaceXs, 0, 0),
                      Qt::AlignTop, inTwoLines(index.data().toString(), option.font, area.width()));
    painter->setFont(fontFor(FontRole::Small));
    painter->setPen(mutedText(option.palette));
    painter->drawText(area, Qt::AlignTop,
                      painter->fontMetrics().elidedText(index.data(CauseListModel::SubtitleRole).toString(),
                                                        Qt::ElideRight, area.width()));
    painter->restore();
}

QSize CauseDelegate::sizeHint(const QStyleOptionViewItem &option, const QModelIndex &) const
{
    return {0,
            2 * QFontMetrics(option.font).lineSpacing() + QFontMetrics(fontFor(FontRole::Small)).height()
                + kSpaceXs + 2 * kSpaceSm};
}

} // namespace gordian::ui
