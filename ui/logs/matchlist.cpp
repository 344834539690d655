// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "logs/matchlist.h"

#include "shared/labels.h"
#include "shared/rowtable.h"
#include "shared/style/colors.h"
#include "shared/style/metrics.h"

#include <QHeaderView>
#include <QPainter>

namespace gordian::ui {

class MatchModel : public QAbstractTableModel {
public:
    enum Column { NodeColumn, SourceColumn, TextColumn, ColumnCount };
    struct Row {
        int source = 0;
        LogMatch match;
    };

    using QAbstractTableModel::QAbstractTableModel;

    void setMatches(const QVector<LogSource> &sources, const QVector<SourceMatches> &matches)
    {
        beginResetModel();
        m_sources = sources;
        m_rows.clear();
        for (int source = 0; source < matches.size(); ++source) {
            for (const LogMatch &match : matches.at(source).listed) {
                m_rows.append({source, match});
            }
        }
        endResetModel();
    }
    const QVector<Row> &rows() const { return m_rows; }
    MatchExcerpt excerpt(int row) const
    {
        return excerptOf(m_sources.at(m_rows.at(row).source), m_rows.at(row).match);
    }

    int rowCount(const QModelIndex &parent = {}) const override
    {
        return parent.isValid() ? 0 : int(m_rows.size());
    }
    int columnCount(const QModelIndex &parent) const override { return parent.isValid() ? 0 : ColumnCount; }
    QVariant data(const QModelIndex &index, int role) const override
    {
        if (!index.isValid()) {
            return {};
        }
        switch (role) {
        case Qt::DisplayRole:
            return text(index);
        case Qt::ToolTipRole:
            return safeToolTip(text(index));
        case Qt::FontRole:
            return fontFor(index.column() == TextColumn ? FontRole::Mono : FontRole::Small);
        case Qt::ForegroundRole:
            return index.column() == SourceColumn ? tokens().secondaryText : QVariant();
        default:
            return {};
        }
    }

private:
    QString text(const QModelIndex &index) const
    {
        if (index.column() == TextColumn) {
            const MatchExcerpt parts = excerpt(index.row());
            return parts.before + parts.match + parts.after;
        }
        const Row &row = m_rows.at(index.row());
        const LogSource &source = m_sources.at(row.source);
        return index.column() == NodeColumn ? source.nodeName
                                            : QString(source.title + u':' + QString::number(row.match.line));
    }

    QVector<LogSource> m_sources;
    QVector<Row> m_rows;
};

namespace {

/// Highlights the match and elides the line around it.
class ExcerptDelegate : public RowTableDelegate {
public:
    explicit ExcerptDelegate(MatchModel *model) : RowTableDelegate(model), m_model(model) { }

protected:
    void paintContent(QPainter &painter, const QStyleOptionViewItem &cell) const override
    {
        const MatchExcerpt parts = m_model->excerpt(cell.index.row());
        const QFontMetricsF metrics(cell.font);
        QRectF area = cell.rect.adjusted(0, kSpaceXs + 2, -kSpaceSm, -kSpaceXs - 2);
        const qreal matchWidth = metrics.horizontalAdvance(parts.match);
        const qreal spare = std::max(0.0, area.width() - matchWidth - 1);
        const QString before = metrics.elidedText(
            parts.before, Qt::ElideLeft, std::max(spare / 3, spare - metrics.horizontalAdvance(parts.after)));
        constexpr int kFlags = int(Qt::AlignVCenter) | int(Qt::TextForceLeftToRight);
        painter.drawText(area, kFlags, before);
        area.setLeft(area.left() + metrics.horizontalAdvance(before));
        const DesignTokens colors = tokens();
        painter.fillRect(QRectF(area.topLeft(), QSizeF(matchWidth, area.height())),
                         mix(colors.panel, colors.amberIcon, 0.3));
        painter.drawText(area, kFlags,
                         metrics.elidedText(parts.match + parts.after, Qt::ElideRight, area.width()));
    }

private:
    const MatchModel *m_model;
};

} // namespace

MatchList::MatchList(QWidget *parent)
    : Panel(parent),
      m_model(new MatchModel(this)),
      m_table(new RowTable(this)),
      m_note(makeMutedLabel(FontRole::Small, this))
{
    setObjectName(QStringLiteral("logResults"));
    m_table->setObjectName(QStringLiteral("logMatches"));
    m_table->setModel(m_model);
    m_table->setItemDelegateForColumn(MatchModel::TextColumn, new ExcerptDelegate(m_model));
    m_table->setColumnWidths({10, 24, 0});
    m_table->horizontalHeader()->hide();
    m_note->setObjectName(QStringLiteral("logResultsNote"));
    m_note->setContentsMargins(kSpaceLg, kSpaceSm, kSpaceLg, kSpaceSm);
    body()->addWidget(m_table, 1);
    body()->addWidget(m_note);
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            [this](const QItemSelection &selected) {
                if (!selected.isEmpty()) {
                    const MatchModel::Row row = m_model->rows().at(selected.first().top());
                    emit matchSelected(row.source, row.match.line);
                }
            });
}

void MatchList::setMatches(const QVector<LogSource> &sources, const QVector<SourceMatches> &matches)
{
    m_model->setMatches(sources, matches);
    int lines = 0;
    int matchingSources = 0;
    for (const SourceMatches &found : matches) {
        lines += found.lines;
        matchingSources += found.lines > 0 ? 1 : 0;
    }
    setTitle(lines > 0 ? tr("%Ln matching line(s)", nullptr, lines) : tr("No matches"),
             tr("in %Ln source(s)", nullptr, lines > 0 ? matchingSources : int(sources.size())));
    m_note->setText(
        lines > 0
            ? tr("Only the last %1 matches of each source are listed. Refine the search to see earlier ones.")
                  .arg(kMaxMatchesPerSource)
            : tr("Only collected data is searched. The logs on the nodes can contain more."));
    m_note->setVisible(lines == 0 || lines > m_model->rowCount());
    m_note->setAlignment(lines > 0 ? Qt::AlignLeft : Qt::AlignCenter);
    m_table->setVisible(lines > 0);
    m_table->setColumnHidden(MatchModel::NodeColumn,
                             sources.isEmpty() || sources.first().node == sources.last().node);
    m_table->setAccessibleName(tr("Search results"));
}

bool MatchList::selectSource(int source)
{
    const auto &rows = m_model->rows();
    const auto found = std::ranges::lower_bound(rows, source, {}, &MatchModel::Row::source);
    if (found == rows.cend() || found->source != source) {
        return false;
    }
    select(int(found - rows.cbegin()));
    m_table->scrollTo(m_table->currentIndex(), QAbstractItemView::PositionAtTop);
    return true;
}

void MatchList::step(int rows)
{
    if (const int count = m_model->rowCount(); count > 0) {
        const QModelIndex current = m_table->currentIndex();
        select(current.isValid() ? (current.row() + rows + count) % count : 0);
    }
}

void MatchList::select(int row)
{
    m_table->selectionModel()->setCurrentIndex(m_model->index(row, MatchModel::TextColumn),
                                               QItemSelectionModel::ClearAndSelect
                                                   | QItemSelectionModel::Rows);
}

} // namespace gordian::ui
