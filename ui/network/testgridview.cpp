// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "network/testgridview.h"

#include "core/lists.h"
#include "shared/labels.h"
#include "shared/style/colors.h"
#include "shared/style/healthstyle.h"
#include "shared/style/metrics.h"

#include <QEvent>
#include <QHeaderView>
#include <QPainter>
#include <QScrollBar>

#include <algorithm>

namespace gordian::ui {

namespace {

constexpr int kCellHealthRole = Qt::UserRole;
constexpr int kVisibleGridRows = 10;

class TestCellDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        const DesignTokens colors = tokens();
        const QString text = index.data().toString();
        const auto health = Health(index.data(kCellHealthRole).toInt());
        const bool isProblem = health == Health::Failed || health == Health::Degraded;
        const bool hasFocus = option.state.testFlag(QStyle::State_HasFocus);
        const QRect box = option.rect.adjusted(2, 2, -2, -2);
        painter->save();
        painter->fillRect(option.rect, colors.panel);
        painter->setRenderHint(QPainter::Antialiasing);
        painter->setPen(hasFocus || option.state.testFlag(QStyle::State_Selected)
                            ? QPen(colors.accent, hasFocus ? 3 : 2)
                            : QPen(Qt::NoPen));
        painter->setBrush(isProblem ? colors.tintOf(health) : colors.sunken);
        painter->drawRoundedRect(box, 6, 6);
        if (!text.isEmpty()) {
            const int side = option.fontMetrics.ascent();
            const int inset =
                (box.width() - side - kSpaceXs - option.fontMetrics.horizontalAdvance(text)) / 2;
            paintHealth(*painter, QRect(box.left() + inset, box.center().y() + 1 - side / 2, side, side),
                        health, QPalette());
            painter->setFont(option.font);
            painter->setPen(isProblem ? colors.textOf(health) : colors.secondaryText);
            painter->drawText(box.adjusted(inset + side + kSpaceXs, 0, 0, 0), Qt::AlignVCenter, text);
        }
        painter->restore();
    }
};

/// Marks the row and the column of the selected cell.
class TestGridHeader : public QHeaderView {
public:
    using QHeaderView::QHeaderView;

protected:
    void paintSection(QPainter *painter, const QRect &bounds, int section) const override
    {
        const bool isRow = orientation() == Qt::Vertical;
        const QModelIndex cell = selectionModel()->selectedIndexes().value(0);
        const bool isSelected = section == (isRow ? cell.row() : cell.column());
        const QRect box = bounds.adjusted(kSpaceXs, 0, -kSpaceXs, 0);
        QFont face = fontFor(FontRole::Small);
        face.setWeight(isSelected ? QFont::DemiBold : QFont::Medium);
        painter->fillRect(bounds, tokens().panel);
        painter->setFont(face);
        painter->setPen(isSelected ? tokens().accent : tokens().secondaryText);
        painter->drawText(
            box, isRow ? Qt::AlignVCenter : Qt::AlignCenter,
            painter->fontMetrics().elidedText(model()->headerData(section, orientation()).toString(),
                                              Qt::ElideMiddle, box.width()));
    }
};

} // namespace

TestGridView::TestGridView(const QString &name, QWidget *parent)
    : RowTable(parent),
      m_corner(makeMutedLabel(FontRole::Small, this))
{
    setObjectName(name);
    setProperty("rows", false);
    setProperty("matrix", true);
    setHorizontalHeader(new TestGridHeader(Qt::Horizontal, this));
    setVerticalHeader(new TestGridHeader(Qt::Vertical, this));
    m_corner->setWordWrap(false);
    setItemDelegate(new TestCellDelegate(this));
    setFrameShape(NoFrame);
    setCornerButtonEnabled(false);
    setSelectionBehavior(SelectItems);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    for (QHeaderView *header : {horizontalHeader(), verticalHeader()}) {
        header->setSectionResizeMode(QHeaderView::Fixed);
        connect(selectionModel(), &QItemSelectionModel::selectionChanged, header->viewport(),
                qOverload<>(&QWidget::update));
        useFont(header, FontRole::Small);
    }
    useFont(this, FontRole::Small);
    connect(selectionModel(), &QItemSelectionModel::selectionChanged, this,
            [this](const QItemSelection &selected) {
                if (!selected.isEmpty()) {
                    emit cellSelected(selected.first().top(), selected.first().left());
                }
            });
}

void TestGridView::setGrid(const TestGrid &grid)
{
    const auto describe = [cells = grid.cells](int row, int column, int role) -> QVariant {
        const ReportedTest test = cells.value({row, column});
        const auto description = [&] {
            return test.title.isEmpty() ? tr("Not tested") : QString(test.title + u'\n' + test.result);
        };
        switch (role) {
        case Qt::DisplayRole:
            return test.status;
        case Qt::AccessibleTextRole:
            return safeText(description());
        case Qt::ToolTipRole:
            return safeToolTip(description());
        case kCellHealthRole:
            return int(test.health);
        default:
            return {};
        }
    };
    m_grid = grid;
    resetRows({grid.columns, grid.rows.size(), describe, grid.rows});
    setAccessibleName(grid.title);
    setAccessibleDescription(grid.detail);
    measure();
}

void TestGridView::selectCell(std::pair<int, int> cell)
{
    selectionModel()->setCurrentIndex(model()->index(cell.first, cell.second),
                                      QItemSelectionModel::ClearAndSelect);
    scrollTo(currentIndex());
}

void TestGridView::measure()
{
    const QFontMetrics metrics = fontMetrics();
    const auto widest = [&](const QStringList &texts) {
        int most = 0;
        for (const QString &text : texts) {
            most = std::max(most, metrics.horizontalAdvance(text));
        }
        return std::min(most, 12 * metrics.height()) + kSpaceLg;
    };
    QStringList statuses = mapped(grid().cells, &ReportedTest::status);
    statuses.removeDuplicates();
    const int cellWidth = std::max(widest(statuses) + metrics.ascent() + kSpaceXs, widest(grid().columns));
    const int labelWidth = widest(grid().rows + QStringList{grid().corner}) + kSpaceXs;
    verticalHeader()->setFixedWidth(labelWidth);
    m_corner->setText(grid().corner);
    m_corner->setGeometry(kSpaceXs, 0, labelWidth - kSpaceXs, horizontalHeader()->sizeHint().height());
    verticalHeader()->setDefaultSectionSize(metrics.height() + kSpaceMd + 2);
    updateGeometries(); // the table does not notice the new width of its header
    requestSize(QVector<int>(grid().columns.size(), cellWidth), kVisibleGridRows);
}

QSize TestGridView::sizeHint() const
{
    // The scroll bar takes the place of the margin below the rows.
    return RowTable::sizeHint()
        + QSize(verticalHeader()->minimumWidth(), horizontalScrollBar()->sizeHint().height() - kSpaceSm);
}

void TestGridView::changeEvent(QEvent *event)
{
    RowTable::changeEvent(event);
    if (event->type() == QEvent::FontChange) {
        measure();
    }
}

void TestGridView::resizeEvent(QResizeEvent *event)
{
    RowTable::resizeEvent(event);
    scrollTo(currentIndex());
}

} // namespace gordian::ui
