// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "workloads/grouplist.h"

#include "shared/labels.h"
#include "shared/lists/rowpainting.h"
#include "shared/style/colors.h"
#include "shared/style/healthstyle.h"
#include "shared/style/metrics.h"

#include <QPainter>
#include <QStyledItemDelegate>

namespace gordian::ui {

namespace {

/// A heading has no group.
enum GroupRole { GroupIndexRole = Qt::UserRole, DetailRole, CountRole, HasCauseRole };

class GroupDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        const bool isGroup = !index.parent().isValid() && index.data(GroupIndexRole).isValid();
        return {1, (isGroup ? 3 : 1) * option.fontMetrics.height() + kSpaceLg + (isGroup ? kSpaceXs : 0)};
    }

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        const DesignTokens colors = tokens();
        const bool isHeading = !index.data(GroupIndexRole).isValid();
        painter->save();
        QRect box = paintRowBackground(*painter, option, isHeading);
        if (index.parent().isValid()) {
            box.adjust(kSpaceXl, 0, 0, 0);
            const int used =
                paintText(*painter, box, index.data(DetailRole), FontRole::Small, Qt::AlignRight);
            paintText(*painter, box.adjusted(0, 0, -used - kSpaceMd, 0), index.data(), FontRole::Body);
        } else if (isHeading) {
            paintText(*painter, box, index.data(), FontRole::Small);
        } else {
            painter->fillRect(option.rect.adjusted(0, 0, 0, 1 - option.rect.height()), colors.divider);
            paintGroup(*painter, box, index, option.state.testFlag(QStyle::State_Open));
        }
        painter->restore();
    }

private:
    static void paintGroup(QPainter &painter, QRect box, const QModelIndex &index, bool isOpen)
    {
        const int line = box.height() / 3;
        const int side = line - kSpaceXs;
        paintHealth(painter, QRect(box.left(), box.center().y() - side / 2, side, side),
                    index.data(HasCauseRole).toBool() ? Health::Failed : Health::Degraded, QPalette());
        paintExpander(painter, box, side, isOpen, index.data(CountRole).toString());
        box.adjust(kSpaceXl, 0, 0, 0);
        paintText(painter, box.adjusted(0, 0, 0, -line), index.data(), FontRole::Medium, Qt::TextWordWrap);
        paintText(painter, box.adjusted(0, 2 * line, 0, 0), index.data(DetailRole), FontRole::Small);
    }
};

QTreeWidgetItem *makeGroupItem(int group, const QString &title, const QString &detail)
{
    auto *item = new QTreeWidgetItem(QStringList{safeText(title)});
    item->setData(0, GroupIndexRole, group);
    item->setData(0, DetailRole, safeText(detail));
    item->setData(0, Qt::AccessibleDescriptionRole, safeText(detail));
    item->setToolTip(0, safeToolTip(title));
    return item;
}

} // namespace

GroupList::GroupList(QWidget *parent) : QTreeWidget(parent)
{
    setObjectName(QStringLiteral("workloadGroups"));
    configureGroupedList(*this, new GroupDelegate(this));
    connect(this, &QTreeWidget::currentItemChanged, this, [this](QTreeWidgetItem *item) {
        if (item) {
            emit selected(item->data(0, GroupIndexRole).toInt(),
                          item->parent() ? item->parent()->indexOfChild(item) : 0);
        }
    });
}

void GroupList::setGroups(const QVector<ReportedGroup> &groups)
{
    const QTreeWidgetItem *before = currentItem();
    const QString kept = before ? (before->parent() ? before->parent() : before)->text(0) : QString();
    {
        const QSignalBlocker quiet(this); // its indexes refer to the previous groups
        clear();
    }
    QTreeWidgetItem *current = nullptr;
    for (int index = 0; index < groups.size(); ++index) {
        const ReportedGroup &group = groups.at(index);
        if (!group.hasCause && (index == 0 || groups.at(index - 1).hasCause)) {
            (new QTreeWidgetItem(this, {tr("Cause not identified")}))->setFlags(Qt::NoItemFlags);
        }
        QTreeWidgetItem *item = makeGroupItem(index, group.title, group.detail);
        item->setData(0, CountRole, group.podCount);
        item->setData(0, HasCauseRole, group.hasCause);
        for (const ReportedWorkload &each : group.workloads) {
            item->addChild(makeGroupItem(index, each.name,
                                         QStringLiteral("%1   %2").arg(each.kind, each.status).trimmed()));
        }
        addTopLevelItem(item);
        current = !current || item->text(0) == kept ? item : current;
    }
    if (current) {
        current->setExpanded(true);
        setCurrentItem(current);
    }
}

} // namespace gordian::ui
