// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "changes/changelist.h"

#include "core/text/join.h"
#include "shared/labels.h"
#include "shared/lists/rowpainting.h"
#include "shared/style/colors.h"
#include "shared/style/icons.h"
#include "shared/style/metrics.h"

#include <QPainter>
#include <QStyledItemDelegate>

namespace gordian::ui {

namespace {

enum ChangeRole { ChangeIdRole = Qt::UserRole, ValuesRole, PlaceRole, IconNameRole, IsCauseRole };

class ChangeDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        const int line = option.fontMetrics.height();
        return {1, (index.parent().isValid() ? 3 * (line + 2) : line) + kSpaceLg + kSpaceXs};
    }

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        const bool isSection = !index.parent().isValid();
        painter->save();
        QRect box = paintRowBackground(*painter, option, isSection);
        painter->fillRect(option.rect.adjusted(0, option.rect.height() - 1, 0, 0), tokens().divider);
        if (isSection) {
            paintExpander(*painter, box, option.fontMetrics.height() - kSpaceXs,
                          option.state.testFlag(QStyle::State_Open),
                          QString::number(index.model()->rowCount(index)));
            paintText(*painter, box, index.data(), FontRole::Medium);
        } else {
            paintChange(*painter, box, index);
        }
        painter->restore();
    }

private:
    static void paintChange(QPainter &painter, const QRect &box, const QModelIndex &index)
    {
        const DesignTokens colors = tokens();
        const bool isCause = index.data(IsCauseRole).toBool();
        const int line = box.height() / 3;
        const QRect tile(box.left(), box.top() + kSpaceXs, line + kSpaceMd, line + kSpaceMd);
        painter.setPen(Qt::NoPen);
        painter.setBrush(isCause ? colors.iconOf(Health::Failed) : colors.sunken);
        painter.drawRoundedRect(tile, 8, 8);
        painter.drawPixmap(tile.topLeft() + QPoint(kSpaceSm, kSpaceSm),
                           iconPixmap(index.data(IconNameRole).toString(), tile.width() - 2 * kSpaceSm,
                                      isCause ? colors.panel : colors.mutedText,
                                      painter.device()->devicePixelRatioF()));
        const QRect row(QPoint(tile.right() + kSpaceMd, box.top()), QPoint(box.right(), box.top() + line));
        paintText(painter, row, index.data(), FontRole::Medium);
        paintText(painter, row.translated(0, line), index.data(ValuesRole), FontRole::Mono);
        paintText(painter, row.translated(0, 2 * line), index.data(PlaceRole), FontRole::Small);
    }
};

QTreeWidgetItem *addChangeItem(QTreeWidgetItem *section, const ReportedChange &change)
{
    auto *item = new QTreeWidgetItem(section, {safeText(change.first.label)});
    item->setData(0, ChangeIdRole, change.first.id);
    item->setData(0, ValuesRole, safeText(change.values));
    item->setData(0, PlaceRole, safeText(dotSeparated({change.origin, change.place, change.time})));
    item->setData(0, IconNameRole, change.icon);
    item->setData(0, IsCauseRole, !change.cause.isEmpty());
    item->setData(0, Qt::AccessibleDescriptionRole,
                  safeText(dotSeparated({change.values, change.origin, change.place})));
    item->setToolTip(0, safeToolTip(change.subject + u'\n' + change.values));
    return item;
}

} // namespace

ChangeList::ChangeList(QWidget *parent) : QTreeWidget(parent)
{
    setObjectName(QStringLiteral("changeList"));
    configureGroupedList(*this, new ChangeDelegate(this));
    connect(this, &QTreeWidget::currentItemChanged, this, [this](QTreeWidgetItem *item) {
        if (item && item->parent()) {
            emit selected(indexOfTopLevelItem(item->parent()), item->parent()->indexOfChild(item));
        }
    });
}

void ChangeList::setSections(const QVector<ChangeSection> &sections, const QString &wanted)
{
    const QString kept =
        currentItem() && wanted.isEmpty() ? currentItem()->data(0, ChangeIdRole).toString() : wanted;
    {
        const QSignalBlocker quiet(this); // its indexes refer to the previous sections
        clear();
    }
    QTreeWidgetItem *current = nullptr;
    for (const ChangeSection &section : sections) {
        auto *heading = new QTreeWidgetItem(this, {section.title});
        heading->setFlags(Qt::ItemIsEnabled);
        for (const ReportedChange &change : section.changes) {
            QTreeWidgetItem *item = addChangeItem(heading, change);
            current = (!current && !section.isFolded()) || change.first.id == kept ? item : current;
        }
        heading->setExpanded(!section.isFolded() || (current && current->parent() == heading));
    }
    if (current) {
        setCurrentItem(current);
    } else {
        emit selected(-1, -1);
    }
}

} // namespace gordian::ui
