// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "logs/sourcetree.h"

#include "shared/language.h"
#include "shared/pill.h"
#include "shared/style/colors.h"
#include "shared/style/icons.h"
#include "shared/style/metrics.h"
#include "shared/style/theme.h"

#include <QPainter>
#include <QScopedValueRollback>
#include <QStyledItemDelegate>

namespace gordian::ui {

namespace {

class SourceRowSize : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &) const override
    {
        return {0, option.fontMetrics.height() + kSpaceMd};
    }
};

} // namespace

SourceTree::SourceTree(const Language &language, QWidget *parent)
    : QTreeView(parent),
      m_language(language),
      m_model(new SourceModel(this))
{
    setObjectName(QStringLiteral("logSources"));
    setProperty("rows", true);
    setModel(m_model);
    setItemDelegate(new SourceRowSize(this));
    setHeaderHidden(true);
    setUniformRowHeights(true);
    setIndentation(0); // drawRow() indents, and the whole row expands
    setExpandsOnDoubleClick(false);
    connect(this, &QTreeView::clicked, this,
            [this](const QModelIndex &index) { setExpanded(index, !isExpanded(index)); });
}

void SourceTree::setSources(const QVector<LogSource> &sources, const QVector<SourceMatches> &matches)
{
    constexpr qsizetype kMaxExpandedItems = 40;
    m_model->setSources(sources, matches);
    if (m_model->itemCount() <= kMaxExpandedItems) {
        expandAll();
    }
}

void SourceTree::setCurrentSource(int source)
{
    const QScopedValueRollback syncing(m_isSyncing, true);
    const QModelIndex index = m_model->indexOfSource(source);
    selectionModel()->setCurrentIndex(index, QItemSelectionModel::ClearAndSelect);
    scrollTo(index);
}

void SourceTree::currentChanged(const QModelIndex &current, const QModelIndex &previous)
{
    QTreeView::currentChanged(current, previous);
    if (const int source = m_model->item(current).source; source >= 0 && !m_isSyncing) {
        emit sourceSelected(source);
    }
}

QString SourceTree::iconName(const QModelIndex &index) const
{
    const SourceModel::Item &item = m_model->item(index);
    if (item.source < 0) {
        return isExpanded(index) ? QStringLiteral("chevron-down") : QStringLiteral("chevron-right");
    }
    if (item.kind == LogSource::Kind::Log) {
        return QStringLiteral("logs");
    }
    return item.kind == LogSource::Kind::File ? QStringLiteral("file") : QStringLiteral("terminal");
}

void SourceTree::drawRow(QPainter *painter, const QStyleOptionViewItem &option,
                         const QModelIndex &index) const
{
    const DesignTokens colors = tokens();
    const SourceModel::Item &item = m_model->item(index);
    const bool isCurrent = index == currentIndex();
    const int depth = int(index.parent().isValid()) + int(index.parent().parent().isValid());
    QRect area(kSpaceSm, option.rect.top(), viewport()->width() - 2 * kSpaceSm, option.rect.height());
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    if (isCurrent) {
        painter->setPen(QPen(hasFocus() ? colors.accent : colors.accentTint, 2));
        painter->setBrush(colors.accentTint);
        painter->drawRoundedRect(area.adjusted(1, 1, -1, -1), 5, 5);
    }
    area.adjust(kSpaceXs + depth * kSpaceMd, 0, -kSpaceSm, 0);
    painter->drawPixmap(area.left(), area.top() + (area.height() - kSpaceLg) / 2,
                        iconPixmap(iconName(index), kSpaceLg, isCurrent ? colors.accent : colors.mutedText,
                                   devicePixelRatioF()));
    QRect detail;
    if (item.matches > 0) {
        const QString count = m_language.phrases().number(item.matches);
        detail =
            QStyle::alignedRect(Qt::LeftToRight, Qt::AlignRight | Qt::AlignVCenter, pillSize(count), area);
        paintPill(*painter, detail, item.source < 0 ? PillTone::Neutral : PillTone::Accent, count);
    } else if (item.source < 0 || width() > 20 * fontMetrics().height()) { // or the title needs the space
        painter->setFont(fontFor(FontRole::Small));
        painter->setPen(colors.mutedText);
        painter->drawText(area, Qt::AlignRight | Qt::AlignVCenter, m_language.phrases().bytes(item.bytes),
                          &detail);
    }
    area.adjust(kSpaceLg + 6, 0, -detail.width() - kSpaceSm, 0);
    const FontRole groupFont = depth == 0 ? FontRole::Strong : FontRole::Medium;
    painter->setFont(fontFor(item.source < 0 ? groupFont : FontRole::Body));
    painter->setPen(isCurrent ? colors.accent : colors.text);
    painter->drawText(area, Qt::AlignVCenter,
                      painter->fontMetrics().elidedText(item.title, Qt::ElideMiddle, area.width()));
    painter->restore();
}

} // namespace gordian::ui
