// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "connect/clustertable.h"

#include "shared/labels.h"
#include "shared/layouts.h"
#include "shared/style/colors.h"
#include "shared/style/healthstyle.h"
#include "shared/style/metrics.h"

#include <QEvent>
#include <QHeaderView>
#include <QMenu>
#include <QPainter>
#include <QPushButton>
#include <QTextLayout>
#include <QToolButton>
#include <QtMath>

namespace gordian::ui {

namespace {

constexpr int kClusterIconSize = 16;

/// Breaks inside a word if it must, as in a path. Returns the height; without a painter, it only measures.
int drawWrapped(QPainter *painter, const QRect &bounds, const QString &text, FontRole role,
                const QColor &color)
{
    QTextLayout layout(safeText(text).simplified(), fontFor(role));
    QTextOption option;
    option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    layout.setTextOption(option);
    int height = 0;
    layout.beginLayout();
    for (QTextLine line = layout.createLine(); line.isValid(); line = layout.createLine()) {
        line.setLineWidth(bounds.width());
        line.setPosition(QPoint(0, height));
        height += qCeil(line.height());
    }
    layout.endLayout();
    if (painter) {
        painter->setPen(color);
        layout.draw(painter, bounds.topLeft());
    }
    return height;
}

void paintNodeHealths(QPainter &painter, QRect bounds, const QVector<Health> &nodes)
{
    const qsizetype room = bounds.width() / kClusterIconSize;
    // The number of the remaining nodes takes the place of two icons.
    const qsizetype drawn = nodes.size() <= room ? nodes.size() : std::max<qsizetype>(room - 2, 1);
    for (const Health health : nodes.mid(0, drawn)) {
        paintHealth(painter,
                    QRect(bounds.left(), bounds.top() + 2, kClusterIconSize - 3, kClusterIconSize - 3),
                    health, {});
        bounds.adjust(kClusterIconSize, 0, 0, 0);
    }
    if (drawn < nodes.size()) {
        drawWrapped(&painter, bounds, QStringLiteral("+%1").arg(nodes.size() - drawn), FontRole::Small,
                    tokens().mutedText);
    }
}

class ClusterCellDelegate : public RowTableDelegate {
public:
    explicit ClusterCellDelegate(ClusterTable &table) : RowTableDelegate(&table), m_table(table) { }

    QSize sizeHint(const QStyleOptionViewItem &, const QModelIndex &index) const override
    {
        const QRect bounds(0, 0, m_table.columnWidth(index.column()), 1);
        return {bounds.width(), drawCell(nullptr, bounds - padding(index.column()), index) + 2 * kSpaceSm};
    }

protected:
    QMargins padding(int /*column*/) const override { return {kSpaceMd, 0, 0, 0}; }

    void paintContent(QPainter &painter, const QStyleOptionViewItem &cell) const override
    {
        if (cell.index.column() != ClusterRow::Action) {
            const int spare = cell.rect.height() - drawCell(nullptr, cell.rect, cell.index);
            drawCell(&painter, cell.rect.translated(0, spare / 2), cell.index);
        }
    }

private:
    /// Returns the height; without a painter, it only measures.
    int drawCell(QPainter *painter, QRect bounds, const QModelIndex &index) const
    {
        const DesignTokens colors = tokens();
        const ClusterCell cell = m_table.cellAt(index);
        int height = m_table.fontMetrics().height();
        if (cell.health) {
            if (painter) {
                paintHealth(*painter,
                            QRect(bounds.left(), bounds.top() + (height - kClusterIconSize) / 2,
                                  kClusterIconSize, kClusterIconSize),
                            *cell.health, {});
            }
            bounds.adjust(kClusterIconSize + kSpaceSm, 0, 0, 0);
            height = drawWrapped(painter, bounds, cell.text, FontRole::Medium, colors.textOf(*cell.health));
        } else if (cell.nodes.isEmpty()) {
            height = drawWrapped(painter, bounds, cell.text,
                                 index.column() == ClusterRow::Name ? FontRole::Title : FontRole::Body,
                                 cell.detail.isEmpty() ? colors.secondaryText : colors.text);
        } else if (painter) {
            paintNodeHealths(*painter, bounds, cell.nodes);
        }
        if (!cell.detail.isEmpty()) {
            height += kSpaceXs;
            height += drawWrapped(painter, bounds.translated(0, height), cell.detail, FontRole::Small,
                                  colors.mutedText);
        }
        return height;
    }

    const ClusterTable &m_table;
};

} // namespace

ClusterTable::ClusterTable(QWidget *parent) : RowTable(parent)
{
    setObjectName(QStringLiteral("clusterTable"));
    setProperty("rows", false);
    makeCard(this);
    viewport()->setAutoFillBackground(false);
    setItemDelegate(new ClusterCellDelegate(*this));
    setSelectionMode(NoSelection); // the current row is marked only while the table has focus
    setContextMenuPolicy(Qt::ActionsContextMenu);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    horizontalHeader()->setProperty("shaded", true);
    horizontalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    connect(this, &QTableView::doubleClicked, this, [this] { actions().constFirst()->trigger(); });
    connect(selectionModel(), &QItemSelectionModel::currentChanged, this, [this](const QModelIndex &current) {
        if (current.isValid() && hasFocus()) {
            emit rowFocused(visualRect(current).center());
        }
    });
}

ClusterCell ClusterTable::cellAt(const QModelIndex &index) const
{
    const QVector<ClusterCell> cells = m_rows.value(index.row()).cells;
    ClusterCell cell = cells.value(index.column());
    if (index.column() == ClusterRow::Name && isColumnHidden(ClusterRow::Version)) {
        cell.detail = QStringLiteral("%1 · %2").arg(cells.value(ClusterRow::LastCheck).text,
                                                    cells.value(ClusterRow::Version).text);
    }
    return cell;
}

// They are not tab stops: the keyboard reaches the same actions through the row.
QWidget *ClusterTable::makeButtons(int row)
{
    auto *cell = new QWidget;
    auto *open = new QPushButton(cell);
    auto *more = new QToolButton(cell);
    open->setObjectName(QStringLiteral("openCluster"));
    more->setObjectName(QStringLiteral("clusterMenu"));
    open->setFocusPolicy(Qt::NoFocus);
    more->setFocusPolicy(Qt::NoFocus);
    useFont(open, FontRole::Small);
    makeFlat(more);
    useIcon(more, QStringLiteral("more"));
    auto *buttons = rowLayout(cell, 2, {kSpaceMd, 0, kSpaceXs, 0});
    buttons->addWidget(open, 1);
    buttons->addWidget(more);
    connect(open, &QPushButton::clicked, this, [this, row] {
        makeCurrent(row);
        actions().constFirst()->trigger();
    });
    connect(more, &QToolButton::clicked, this, [this, row, more] {
        makeCurrent(row);
        auto *menu = new QMenu(this);
        menu->setAttribute(Qt::WA_DeleteOnClose);
        menu->addActions(actions());
        menu->popup(more->mapToGlobal(more->rect().bottomLeft()));
    });
    return cell;
}

void ClusterTable::setRows(const QVector<ClusterRow> &rows)
{
    const QString current = currentId();
    m_rows = rows;
    setAccessibleName(tr("Saved clusters"));
    const auto describe = [rows](int row, int column, int role) -> QVariant {
        if (role != Qt::DisplayRole || column == ClusterRow::Action) {
            return {};
        }
        const ClusterCell &cell = rows.at(row).cells.at(column);
        return safeText(cell.text + u'\n' + cell.detail).trimmed();
    };
    const QStringList titles{tr("Name"),
                             tr("Health"),
                             tr("Version"),
                             tr("Nodes"),
                             tr("Changed since last check"),
                             tr("Next certificate expiry"),
                             tr("Last check"),
                             QString()};
    updateRows({titles, rows.size(), describe});
    for (int row = 0; row < rows.size(); ++row) {
        const QVector<ClusterCell> &cells = rows.at(row).cells;
        const QModelIndex place = model()->index(row, ClusterRow::Action);
        if (!indexWidget(place)) {
            setIndexWidget(place, makeButtons(row));
        }
        const auto buttons = indexWidget(place)->findChildren<QAbstractButton *>();
        buttons.first()->setText(cells.last().text);
        buttons.first()->setAccessibleName(cells.last().text + u' ' + cells.first().text);
        buttons.last()->setAccessibleName(tr("More actions for %1").arg(cells.first().text));
        if (row == 0 || rows.at(row).id == current) {
            makeCurrent(row);
        }
    }
    fitToContents();
}

void ClusterTable::fitToContents()
{
    const int line = fontMetrics().height();
    const bool isCompact = width() < 72 * line;
    // Minimum widths, in line heights so that they follow the zoom.
    const std::pair<int, int> widths[] = {
        {ClusterRow::Name, isCompact ? 9 : 8},  {ClusterRow::Version, 5},
        {ClusterRow::Nodes, isCompact ? 5 : 7}, {ClusterRow::Changes, isCompact ? 11 : 12},
        {ClusterRow::Certificate, 8},           {ClusterRow::LastCheck, 6}};
    for (const auto &[column, lines] : widths) {
        const QString title = model()->headerData(column, Qt::Horizontal).toString();
        setColumnWidth(column, std::max(lines * line, fontMetrics().horizontalAdvance(title) + kSpaceLg));
    }
    setColumnHidden(ClusterRow::Version, isCompact);
    setColumnHidden(ClusterRow::LastCheck, isCompact);
    int actionWidth = 0;
    int nameWidth = 0;
    const QFontMetrics nameMetrics(fontFor(FontRole::Title));
    for (int row = 0; row < model()->rowCount(); ++row) {
        const QString name = cellAt(model()->index(row, ClusterRow::Name)).text;
        nameWidth = std::max(nameWidth, nameMetrics.horizontalAdvance(name) + kSpaceLg);
        const QWidget *buttons = indexWidget(model()->index(row, ClusterRow::Action));
        actionWidth = std::max(actionWidth, buttons ? buttons->sizeHint().width() : 0);
    }
    setColumnWidth(ClusterRow::Action, actionWidth);
    // Not a stretched section, which gets its width only after the rows are measured.
    const int others = horizontalHeader()->length() - columnWidth(ClusterRow::Status);
    const int room = std::max(6 * line, width() - 2 * frameWidth() - others);
    // Long names may take up to a third of it.
    const int extra = std::clamp(nameWidth - columnWidth(ClusterRow::Name), 0, room / 3);
    setColumnWidth(ClusterRow::Name, columnWidth(ClusterRow::Name) + extra);
    setColumnWidth(ClusterRow::Status, room - extra);
    for (int row = 0; row < model()->rowCount(); ++row) {
        int needed = 2 * line + (isCompact ? kSpaceXl : 2 * kSpaceLg);
        for (int column = 0; column < ClusterRow::Action; ++column) {
            if (!isColumnHidden(column)) {
                needed = std::max(needed, sizeHintForIndex(model()->index(row, column)).height());
            }
        }
        setRowHeight(row, needed);
    }
    setFixedHeight(horizontalHeader()->sizeHint().height() + verticalHeader()->length() + 2 * frameWidth());
}

void ClusterTable::resizeEvent(QResizeEvent *event)
{
    RowTable::resizeEvent(event);
    fitToContents();
}

void ClusterTable::changeEvent(QEvent *event)
{
    RowTable::changeEvent(event);
    if (event->type() == QEvent::FontChange) {
        // Queued: the header and the buttons get their fonts afterward.
        QMetaObject::invokeMethod(this, &ClusterTable::fitToContents, Qt::QueuedConnection);
    }
}

} // namespace gordian::ui
