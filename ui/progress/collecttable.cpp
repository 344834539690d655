// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "progress/collecttable.h"

#include "shared/style/colors.h"
#include "shared/style/healthstyle.h"
#include "shared/style/icons.h"
#include "shared/style/metrics.h"
#include "shared/style/theme.h"

#include <QHeaderView>
#include <QPainter>
#include <QPushButton>

#include <algorithm>

namespace gordian::ui {

namespace {

constexpr int kShapeSize = 14;
constexpr int kShapeAdvance = kShapeSize + 6;

QRect shapeBounds(const QRect &area)
{
    return {area.left(), area.center().y() - kShapeSize / 2 + 1, kShapeSize, kShapeSize};
}

/// Returns the width used, including the shape.
int paintTextAfterShape(QPainter &painter, const QRect &area, const QString &text)
{
    const QString shown =
        painter.fontMetrics().elidedText(text, Qt::ElideMiddle, area.width() - kShapeAdvance);
    painter.drawText(area.adjusted(kShapeAdvance, 0, 0, 0), Qt::AlignVCenter, shown);
    return kShapeAdvance + painter.fontMetrics().horizontalAdvance(shown);
}

/// Names as many states as fit, the worst first; the others keep their shape and count.
void paintTallies(QPainter &painter, QRect area, const QVector<ComponentTally> &tallies)
{
    const QFontMetrics metrics = painter.fontMetrics();
    int spare =
        area.width() - int(tallies.size()) * (kShapeAdvance + 2 * metrics.horizontalAdvance(u'0') + kSpaceLg);
    for (const ComponentTally &tally : tallies) {
        const QString name = tally.state + u' ';
        spare -= metrics.horizontalAdvance(name);
        const QString text = (spare >= 0 ? name : QString()) + QString::number(tally.names.size());
        if (tally.isCause) {
            painter.drawPixmap(shapeBounds(area),
                               iconPixmap(QStringLiteral("target"), kShapeSize, tokens().red,
                                          painter.device()->devicePixelRatioF()));
        } else {
            paintHealth(painter, shapeBounds(area), tally.health, QPalette());
        }
        painter.setPen(tokens().textOf(tally.health));
        area.setLeft(area.left() + paintTextAfterShape(painter, area, text) + kSpaceLg);
    }
}

void paintProgress(QPainter &painter, const QRect &area, int percent)
{
    QRectF track(area.left(), area.center().y() - 1, area.width() - kSpaceLg, 4);
    painter.setPen(Qt::NoPen);
    painter.setBrush(tokens().divider);
    painter.drawRoundedRect(track, 2, 2);
    track.setWidth(track.width() * percent / 100);
    painter.setBrush(tokens().accent);
    painter.drawRoundedRect(track, 2, 2);
}

class CollectDelegate : public RowTableDelegate {
public:
    explicit CollectDelegate(CollectModel *model) : RowTableDelegate(model), m_model(model) { }

protected:
    void paintContent(QPainter &painter, const QStyleOptionViewItem &cell) const override
    {
        const CollectRow &row = m_model->rows().at(cell.index.row());
        const int column = cell.index.column();
        if (column == CollectModel::NodeColumn) {
            painter.setFont(fontFor(FontRole::Strong));
            paintHealth(painter, shapeBounds(cell.rect), row.health, QPalette());
            paintTextAfterShape(painter, cell.rect, row.name);
        } else if (column == CollectModel::StatusColumn && (row.isUnreachable || row.waitsForUser)) {
            painter.setPen(row.isUnreachable ? tokens().red : tokens().amber);
            painter.drawText(cell.rect, Qt::AlignVCenter | Qt::TextWordWrap, row.status);
        } else if (column == CollectModel::ComponentsColumn && row.percent >= 0) {
            paintProgress(painter, cell.rect, row.percent);
        } else if (column == CollectModel::ComponentsColumn && !row.components.isEmpty()) {
            paintTallies(painter, cell.rect, row.components);
        } else {
            RowTableDelegate::paintContent(painter, cell);
        }
    }

private:
    const CollectModel *m_model;
};

} // namespace

CollectTable::CollectTable(QWidget *parent) : RowTable(parent), m_model(new CollectModel(this))
{
    setObjectName(QStringLiteral("collectTable"));
    setModel(m_model);
    setItemDelegate(new CollectDelegate(m_model));
    setColumnWidths({20, 17, 0, 9, 8, 11});
}

void CollectTable::setRows(const QVector<CollectRow> &rows)
{
    m_model->setRows(rows);
    fitRows();
}

CollectRow CollectTable::currentRow() const
{
    return m_model->rows().value(std::max(0, currentIndex().row()));
}

QSize CollectTable::sizeHint() const
{
    return {RowTable::sizeHint().width(),
            horizontalHeader()->sizeHint().height() + verticalHeader()->length() + kSpaceSm};
}

void CollectTable::fitRows()
{
    const int usual = verticalHeader()->defaultSectionSize();
    for (int row = 0; row < m_model->rowCount(); ++row) {
        const CollectRow &shown = m_model->rows().at(row);
        if (const int span = shown.isUnreachable ? int(CollectModel::TimeColumn) : 1;
            columnSpan(row, 1) != span) {
            setSpan(row, 1, 1, span);
        }
        offerRetry(row);
        const QRect room(0, 0, visualRect(m_model->index(row, 1)).width() - kSpaceXl, 0);
        const int needed = shown.isUnreachable
            ? fontMetrics().boundingRect(room, Qt::TextWordWrap, shown.status).height()
            : 0;
        setRowHeight(row, std::max(usual, needed + kSpaceSm));
    }
    updateGeometry();
}

void CollectTable::offerRetry(int row)
{
    const CollectRow &shown = m_model->rows().at(row);
    const QModelIndex place = m_model->index(row, CollectModel::BytesColumn);
    auto *button = qobject_cast<QPushButton *>(indexWidget(place));
    if (!shown.isUnreachable) {
        if (button) {
            button->hide();
            setIndexWidget(place, nullptr);
        }
        return;
    }
    if (!button) {
        button = new QPushButton(this);
        button->setObjectName(QStringLiteral("retryRow"));
        makeFlat(button);
        connect(button, &QPushButton::clicked, this, [this, node = shown.id] { emit retryRequested(node); });
        setIndexWidget(place, button);
    }
    button->setText(tr("Retry"));
    button->setAccessibleName(tr("Retry %1").arg(shown.name));
    setColumnWidth(place.column(), std::max(columnWidth(place.column()), button->sizeHint().width()));
}

void CollectTable::resizeEvent(QResizeEvent *event)
{
    RowTable::resizeEvent(event);
    fitRows();
}

} // namespace gordian::ui
