// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "overview/tablepanel.h"

#include "core/lists.h"
#include "shared/labels.h"
#include "shared/layouts.h"
#include "shared/style/metrics.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QPainter>

#include <algorithm>

namespace gordian::ui {

class TablePanel::Delegate : public RowTableDelegate {
public:
    explicit Delegate(TablePanel &panel) : RowTableDelegate(&panel), m_panel(panel) { }

protected:
    QMargins padding(int column) const override { return m_panel.padding(column); }

    void paintContent(QPainter &painter, const QStyleOptionViewItem &cell) const override
    {
        const TableRow &row = m_panel.m_content.rows.at(cell.index.row());
        const TableColumn &column = m_panel.m_content.columns.at(cell.index.column());
        const CellPainter &cells = m_panel.m_cells;
        QRect box = cell.rect;
        if (!column.axis.isEmpty()) {
            cells.paintGrid(painter, box, column);
        }
        if (!row.heading.isEmpty() && !column.isAction) {
            box.adjust(0, kSpaceSm, 0, -box.height() / 2);
            cells.paint(painter, box, {TableSpan{row.heading, TableSpan::Style::Name}}, column.alignment);
            box.translate(0, box.height());
        }
        cells.paint(painter, box, row.cells.at(cell.index.column()), column.alignment);
    }

private:
    const TablePanel &m_panel;
};

class TablePanel::Header : public QHeaderView {
public:
    explicit Header(TablePanel &panel) : QHeaderView(Qt::Horizontal, panel.m_table), m_panel(panel)
    {
        setSectionResizeMode(Fixed);
    }

protected:
    void paintSection(QPainter *painter, const QRect &box, int column) const override
    {
        painter->fillRect(box, tokens().panel);
        painter->fillRect(box.left(), box.bottom(), box.width(), 1, tokens().divider);
        m_panel.m_cells.paintTitle(*painter, box - m_panel.padding(column),
                                   m_panel.m_content.columns.value(column));
    }

private:
    const TablePanel &m_panel;
};

TablePanel::TablePanel(const QString &name, int visibleRows, QWidget *parent)
    : Panel(parent),
      m_visibleRows(visibleRows),
      m_cells(QPalette()),
      m_table(new RowTable(this)),
      m_placeholder(makeMutedLabel(FontRole::Body, this))
{
    setObjectName(name + QStringLiteral("Panel"));
    m_table->setObjectName(name);
    m_table->setHorizontalHeader(new Header(*this));
    m_table->setItemDelegate(new Delegate(*this));
    m_table->setHorizontalScrollMode(QAbstractItemView::ScrollPerPixel);
    m_table->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    m_table->installEventFilter(this);
    m_placeholder->setObjectName(name + QStringLiteral("Placeholder"));
    m_placeholder->setAlignment(Qt::AlignCenter);
    m_placeholder->setMargin(kSpaceXl);
    body()->addWidget(m_table, 1);
    body()->addWidget(m_placeholder, 1);
    connect(m_table, &QTableView::clicked, this, &TablePanel::openRow);
    measure();
}

void TablePanel::setContent(const TableContent &content)
{
    setTitle(content.title, content.detail);
    const auto describe = [rows = content.rows](int row, int column, int role) -> QVariant {
        if (role != Qt::DisplayRole) {
            return role == Qt::ToolTipRole ? safeToolTip(rows.at(row).toolTip) : QVariant();
        }
        const QStringList texts = mapped(rows.at(row).cells.at(column), &TableSpan::text);
        return safeText(QString(rows.at(row).heading + u' ' + texts.join(u' ')).simplified());
    };
    const int current = m_table->currentIndex().row();
    m_content = content;
    m_table->resetRows({mapped(content.columns, &TableColumn::title), content.rows.size(), describe});
    // After any call of setCurrentIndex(), Tab no longer goes to the first row.
    if (const QModelIndex kept = m_table->model()->index(current, 0); kept.isValid()) {
        m_table->setCurrentIndex(kept);
    }
    m_table->setAccessibleName(content.title);
    m_table->horizontalHeader()->setVisible(std::ranges::count(content.columns, false, &TableColumn::isAction)
                                            > 1);
    measure();
    m_table->setVisible(!content.rows.isEmpty());
    m_placeholder->setText(content.placeholder);
    m_placeholder->setVisible(content.rows.isEmpty());
}

QWidget *TablePanel::addFooter(QLayout *content)
{
    auto *footer = new QWidget(this);
    auto *column = columnLayout(footer, kSpaceSm);
    column->setContentsMargins(0, 0, 0, kSpaceSm);
    column->addWidget(makeSeparator(footer));
    column->addLayout(content);
    body()->addWidget(footer);
    return footer;
}

QMargins TablePanel::padding(int column) const
{
    return {column == 0 ? kSpaceLg : kSpaceXs, 0,
            column == m_content.columns.size() - 1 ? kSpaceLg : kSpaceSm, 0};
}

void TablePanel::openRow(const QModelIndex &index)
{
    const TableRow row = m_content.rows.value(index.row());
    if (m_content.columns.value(index.column()).isAction && !row.cells.value(index.column()).isEmpty()) {
        emit actionChosen(row);
    } else {
        emit rowOpened(row);
    }
}

void TablePanel::measure()
{
    const int line = m_table->fontMetrics().height();
    const bool hasHeadings = !m_content.rows.value(0).heading.isEmpty();
    m_table->verticalHeader()->setDefaultSectionSize(hasHeadings ? 3 * line + kSpaceMd : 2 * line + kSpaceXs);
    QVector<int> widths;
    for (int column = 0; column < m_content.columns.size(); ++column) {
        int widest = m_cells.width({TableSpan{m_content.columns.at(column).title, TableSpan::Style::Muted}});
        for (const TableRow &row : std::as_const(m_content.rows)) {
            widest = std::max(widest, m_cells.width(row.cells.at(column)));
        }
        widths.append(std::min(widest, 16 * line) + padding(column).left() + padding(column).right());
    }
    const auto hasAxis = [](const TableColumn &column) { return !column.axis.isEmpty(); };
    const bool hasActions = std::ranges::any_of(m_content.columns, &TableColumn::isAction);
    m_table->requestSize(widths, m_visibleRows, hasActions ? 0 : indexWhere(m_content.columns, hasAxis));
}

bool TablePanel::eventFilter(QObject *watched, QEvent *event)
{
    const QEvent::Type type = event->type();
    if (type == QEvent::FontChange || type == QEvent::PaletteChange || type == QEvent::StyleChange) {
        m_cells = CellPainter(QPalette());
        measure();
    } else if (type == QEvent::KeyPress) {
        // Not activated(), which a click may emit too.
        const int key = static_cast<QKeyEvent *>(event)->key();
        if (key == Qt::Key_Return || key == Qt::Key_Enter) {
            openRow(m_table->currentIndex());
            return true;
        }
    }
    return Panel::eventFilter(watched, event);
}

} // namespace gordian::ui
