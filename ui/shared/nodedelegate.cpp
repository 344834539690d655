// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shared/nodedelegate.h"

#include "shared/nodemodel.h"
#include "shared/style/colors.h"
#include "shared/style/healthstyle.h"
#include "shared/style/metrics.h"
#include "shared/style/theme.h"

#include <QApplication>
#include <QPainter>

namespace gordian::ui {

namespace {

constexpr int kShapeSize = 12;

bool connecting(ConnectState state)
{
    return state != ConnectState::Idle && state != ConnectState::Closed && state != ConnectState::Failed
        && state != ConnectState::Running;
}

QColor stateColor(const QModelIndex &index, const QPalette &palette)
{
    if (index.data(NodeModel::WaitingRole).toBool()) {
        return healthTextColor(Health::Degraded, palette);
    }
    if (ConnectState(index.data(NodeModel::ConnectionRole).toInt()) == ConnectState::Failed) {
        return healthTextColor(Health::Failed, palette);
    }
    return mutedText(palette);
}

// An unreachable host is unknown, not failed: its shape shows that, and its state gives the reason.
void paintShape(QPainter *painter, const QRect &area, const QModelIndex &index, const QPalette &palette)
{
    const QRectF box(area.left(), area.center().y() - kShapeSize / 2.0 + 0.5, kShapeSize, kShapeSize);
    paintHealth(*painter, box, Health(index.data(NodeModel::HealthRole).toInt()), palette);
}

void paintProgress(QPainter *painter, const QRect &line, const QModelIndex &index, const QPalette &palette)
{
    const auto state = ConnectState(index.data(NodeModel::ConnectionRole).toInt());
    const int total = index.data(NodeModel::TotalRole).toInt();
    if (state != ConnectState::Running && !connecting(state)) {
        return;
    }
    const double share = total > 0 ? double(index.data(NodeModel::DoneRole).toInt()) / total : 0.0;
    painter->setPen(Qt::NoPen);
    painter->setBrush(hairline(palette));
    painter->drawRoundedRect(line, 1.5, 1.5);
    painter->setBrush(tokens().accent);
    painter->drawRoundedRect(QRect(line.topLeft(), QSize(int(line.width() * share), line.height())), 1.5,
                             1.5);
}

} // namespace

NodeDelegate::NodeDelegate(Density density, QObject *parent) : QStyledItemDelegate(parent), m_density(density)
{
}

void NodeDelegate::paintBackground(QPainter *painter, const QStyleOptionViewItem &option) const
{
    const QRect box = option.rect.adjusted(2, 1, -2, -1);
    const QColor accent = tokens().accent;
    if (option.state.testFlag(QStyle::State_Selected)) {
        painter->setPen(Qt::NoPen);
        painter->setBrush(tokens().accentTint);
        painter->drawRoundedRect(box, 6, 6);
    } else if (option.state.testFlag(QStyle::State_MouseOver)) {
        painter->setPen(Qt::NoPen);
        painter->setBrush(
            mix(option.palette.color(QPalette::Base), option.palette.color(QPalette::Text), 0.05));
        painter->drawRoundedRect(box, 6, 6);
    }
    if (option.state.testFlag(QStyle::State_HasFocus)) {
        painter->setPen(QPen(readable(accent, option.palette, kShapeContrast), 1.5));
        painter->setBrush(Qt::NoBrush);
        painter->drawRoundedRect(QRectF(box).adjusted(0.75, 0.75, -0.75, -0.75), 6, 6);
    }
}

void NodeDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option,
                         const QModelIndex &index) const
{
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    paintBackground(painter, option);
    if (m_density == Density::Full) {
        paintFull(painter, option, index);
    } else {
        paintCompact(painter, option, index);
    }
    painter->restore();
}

QRect NodeDelegate::retryArea(const QRect &row)
{
    const int width = QFontMetrics(fontFor(FontRole::Small)).horizontalAdvance(tr("Retry")) + 2 * kSpaceSm;
    return {row.right() - width, row.top(), width, row.height() / 2 + kSpaceXs};
}

void NodeDelegate::paintCompact(QPainter *painter, const QStyleOptionViewItem &option,
                                const QModelIndex &index) const
{
    const bool hasFailed = index.data(NodeModel::RetryRole).toBool();
    QRect area = option.rect.adjusted(kSpaceSm + kSpaceMd - 1, 0, -kSpaceSm, 0);
    area.setHeight(hasFailed ? retryArea(option.rect).height() : area.height());
    paintShape(painter, area, index, option.palette);
    const QRect text = area.adjusted(kShapeSize + kSpaceSm, 0, 0, 0);
    const QString state = index.data(NodeModel::StateRole).toString();
    const QString beside = hasFailed                  ? tr("Retry")
        : index.data(NodeModel::WaitingRole).toBool() ? state
                                                      : QString();
    painter->setFont(fontFor(FontRole::Small));
    painter->setPen(hasFailed ? option.palette.color(QPalette::Link) : stateColor(index, option.palette));
    painter->drawText(text, Qt::AlignVCenter | Qt::AlignRight, beside);
    const int room =
        text.width() - (beside.isEmpty() ? 0 : painter->fontMetrics().horizontalAdvance(beside) + kSpaceSm);
    if (hasFailed) {
        painter->setPen(stateColor(index, option.palette));
        painter->drawText(QRect(QPoint(text.left(), text.bottom() - kSpaceXs), option.rect.bottomRight()),
                          Qt::AlignTop | Qt::AlignLeft, state);
    }
    painter->setFont(option.font);
    painter->setPen(option.palette.color(QPalette::Text));
    painter->drawText(text, Qt::AlignVCenter | Qt::AlignLeft,
                      painter->fontMetrics().elidedText(index.data().toString(), Qt::ElideMiddle, room));
}

void NodeDelegate::paintFull(QPainter *painter, const QStyleOptionViewItem &option,
                             const QModelIndex &index) const
{
    const QRect area = option.rect.adjusted(kSpaceMd, kSpaceSm, -kSpaceMd, -kSpaceSm);
    QFont bold = option.font;
    bold.setWeight(QFont::DemiBold);
    const QFontMetrics metrics(bold);
    const int line = metrics.height();
    const QRect first(area.left(), area.top(), area.width(), line);
    paintShape(painter, first, index, option.palette);
    const QRect text = first.adjusted(kShapeSize + kSpaceSm, 0, 0, 0);
    const QString state = index.data(NodeModel::StateRole).toString();
    const int stateWidth = QFontMetrics(option.font).horizontalAdvance(state) + kSpaceLg;
    painter->setFont(bold);
    painter->setPen(option.palette.color(QPalette::Text));
    painter->drawText(
        text, Qt::AlignVCenter | Qt::AlignLeft,
        metrics.elidedText(index.data().toString(), Qt::ElideMiddle, text.width() - stateWidth));
    painter->setFont(option.font);
    painter->setPen(stateColor(index, option.palette));
    painter->drawText(text, Qt::AlignVCenter | Qt::AlignRight, state);
    const QString second = index.data(NodeModel::AddressRole).toString();
    painter->setFont(fontFor(FontRole::Small));
    painter->setPen(mutedText(option.palette));
    const QRect below = text.translated(0, line + 2);
    painter->drawText(below, Qt::AlignVCenter | Qt::AlignLeft,
                      painter->fontMetrics().elidedText(second, Qt::ElideMiddle, below.width()));
    paintProgress(painter, QRect(text.left(), below.bottom() + 3, text.width(), 3), index, option.palette);
}

QSize NodeDelegate::sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    const int line = QFontMetrics(option.font).height();
    if (m_density == Density::Full) {
        return {200, 2 * line + 3 * kSpaceSm};
    }
    return {80,
            index.data(NodeModel::RetryRole).toBool() ? 2 * line + kSpaceMd : std::max(28, line + kSpaceSm)};
}

} // namespace gordian::ui
