// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "overview/overviewtable.h"

#include "shared/labels.h"
#include "shared/style/metrics.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QPainter>
#include <QStyledItemDelegate>

#include <algorithm>
#include <numeric>

namespace gordian::ui {

class OverviewTable::Model : public QAbstractTableModel {
public:
    using QAbstractTableModel::QAbstractTableModel;

    const TableContent &content() const { return m_content; }
    void setContent(const TableContent &content)
    {
        beginResetModel();
        m_content = content;
        endResetModel();
    }

    int rowCount(const QModelIndex &parent) const override
    {
        return parent.isValid() ? 0 : int(m_content.rows.size());
    }
    int columnCount(const QModelIndex &parent) const override
    {
        return parent.isValid() ? 0 : int(m_content.columns.size());
    }

    QVariant data(const QModelIndex &index, int role) const override
    {
        if (!index.isValid() || (role != Qt::DisplayRole && role != Qt::ToolTipRole)) {
            return {};
        }
        const TableRow &row = m_content.rows.at(index.row());
        if (role == Qt::ToolTipRole) {
            return safeToolTip(row.toolTip);
        }
        QStringList texts{row.heading};
        for (const TableSpan &span : row.cells.at(index.column())) {
            texts.append(span.text);
        }
        return safeText(texts.join(u' ').simplified());
    }

    QVariant headerData(int section, Qt::Orientation orientation, int role) const override
    {
        return orientation == Qt::Horizontal && role == Qt::DisplayRole
            ? m_content.columns.value(section).title
            : QVariant();
    }

private:
    TableContent m_content;
};

class OverviewTable::Delegate : public QStyledItemDelegate {
public:
    explicit Delegate(OverviewTable &table) : QStyledItemDelegate(&table), m_table(table) { }

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        const TableRow &row = m_table.content().rows.at(index.row());
        const TableColumn &column = m_table.content().columns.at(index.column());
        const DesignTokens colors = tokens();
        const bool isCurrent = m_table.hasFocus() && m_table.currentIndex().row() == index.row();
        const QRect &cell = option.rect;
        QRect box = cell - m_table.padding(index.column());
        painter->save();
        painter->setBackground(isCurrent ? colors.accentTint : colors.panel);
        painter->fillRect(cell, painter->background());
        if (!column.axis.isEmpty()) {
            m_table.m_cells.paintGrid(*painter, box, column);
        }
        if (isCurrent) {
            painter->fillRect(cell.left(), cell.top(), cell.width(), 2, colors.accent);
            painter->fillRect(cell.left(), cell.bottom() - 1, cell.width(), 2, colors.accent);
        } else if (index.row() > 0 && m_table.axisColumn() < 0) {
            painter->fillRect(cell.left(), cell.top(), cell.width(), 1, colors.divider);
        }
        if (!row.heading.isEmpty()) {
            box.adjust(0, kSpaceSm, 0, -box.height() / 2);
            m_table.m_cells.paint(*painter, box, {TableSpan{row.heading, TableSpan::Style::Name}},
                                  column.alignment);
            box.translate(0, box.height());
        }
        m_table.m_cells.paint(*painter, box, row.cells.at(index.column()), column.alignment);
        painter->restore();
    }

private:
    const OverviewTable &m_table;
};

class OverviewTable::Header : public QHeaderView {
public:
    explicit Header(OverviewTable &table) : QHeaderView(Qt::Horizontal, &table), m_table(table)
    {
        setSectionResizeMode(Fixed);
    }

protected:
    void paintSection(QPainter *painter, const QRect &box, int column) const override
    {
        painter->fillRect(box, tokens().panel);
        painter->fillRect(box.left(), box.bottom(), box.width(), 1, tokens().divider);
        m_table.m_cells.paintTitle(*painter, box - m_table.padding(column),
                                   m_table.content().columns.value(column));
    }

private:
    const OverviewTable &m_table;
};

OverviewTable::OverviewTable(int visibleRows, QWidget *parent)
    : QTableView(parent),
      m_visibleRows(visibleRows),
      m_model(new Model(this)),
      m_cells(QPalette())
{
    setHorizontalHeader(new Header(*this));
    setItemDelegate(new Delegate(*this));
    setModel(m_model);
    verticalHeader()->hide();
    setFrameShape(NoFrame);
    setProperty("focusRing", true);
    setShowGrid(false);
    setTabKeyNavigation(false);
    setSelectionBehavior(SelectRows);
    setSelectionMode(SingleSelection);
    setHorizontalScrollMode(ScrollPerPixel);
    setVerticalScrollMode(ScrollPerPixel);
    connect(this, &QTableView::clicked, this, &OverviewTable::openRow);
}

const TableContent &OverviewTable::content() const
{
    return m_model->content();
}

void OverviewTable::setContent(const TableContent &content)
{
    const int current = currentIndex().row();
    m_model->setContent(content);
    setCurrentIndex(m_model->index(current, 0));
    setAccessibleName(content.title);
    horizontalHeader()->setVisible(content.columns.size() > 1);
    measure();
}

QSize OverviewTable::sizeHint() const
{
    const int header = horizontalHeader()->isHidden() ? 0 : horizontalHeader()->sizeHint().height();
    const int rows = std::min(m_visibleRows, int(content().rows.size()));
    return {std::accumulate(m_widths.begin(), m_widths.end(), 0),
            header + rows * verticalHeader()->defaultSectionSize()};
}

QMargins OverviewTable::padding(int column) const
{
    return {column == 0 ? kSpaceLg : kSpaceXs, 0,
            column == content().columns.size() - 1 ? kSpaceLg : kSpaceSm, 0};
}

qsizetype OverviewTable::axisColumn() const
{
    const auto &columns = content().columns;
    const auto found =
        std::ranges::find_if(columns, [](const TableColumn &column) { return !column.axis.isEmpty(); });
    return found == columns.end() ? -1 : found - columns.begin();
}

void OverviewTable::openRow(const QModelIndex &index)
{
    emit rowOpened(content().rows.value(index.row()));
}

void OverviewTable::measure()
{
    const int line = fontMetrics().height();
    const bool hasHeadings = !content().rows.value(0).heading.isEmpty();
    verticalHeader()->setDefaultSectionSize(hasHeadings ? 3 * line + kSpaceMd : 2 * line + kSpaceXs);
    m_widths.clear();
    for (int column = 0; column < content().columns.size(); ++column) {
        int widest = m_cells.width({TableSpan{content().columns.at(column).title, TableSpan::Style::Muted}});
        for (const TableRow &row : content().rows) {
            widest = std::max(widest, m_cells.width(row.cells.at(column)));
        }
        m_widths.append(std::min(widest, 16 * line) + padding(column).left() + padding(column).right());
    }
    fitColumns();
    updateGeometry();
}

void OverviewTable::fitColumns()
{
    int spare = std::max(0, viewport()->width() - sizeHint().width());
    const qsizetype axis = axisColumn();
    for (int column = 0; column < m_widths.size(); ++column) {
        const int extra = axis < 0 ? spare / int(m_widths.size() - column) : column == axis ? spare : 0;
        setColumnWidth(column, m_widths.at(column) + extra);
        spare -= extra;
    }
}

void OverviewTable::changeEvent(QEvent *event)
{
    QTableView::changeEvent(event);
    if (event->type() == QEvent::FontChange || event->type() == QEvent::PaletteChange
        || event->type() == QEvent::StyleChange) {
        m_cells = CellPainter(QPalette());
        measure();
    }
}

void OverviewTable::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) {
        openRow(currentIndex());
    } else {
        QTableView::keyPressEvent(event);
    }
}

void OverviewTable::resizeEvent(QResizeEvent *event)
{
    fitColumns();
    QTableView::resizeEvent(event);
}

} // namespace gordian::ui
