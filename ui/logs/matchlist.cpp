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

namespace {

enum MatchColumn { MatchNode, MatchSource, MatchText, MatchColumnCount };
constexpr int kExcerptRole = Qt::UserRole;

/// Highlights the match and elides the line around it.
class ExcerptDelegate : public RowTableDelegate {
public:
    using RowTableDelegate::RowTableDelegate;

protected:
    void paintContent(QPainter &painter, const QStyleOptionViewItem &cell) const override
    {
        const auto parts = cell.index.data(kExcerptRole).value<MatchExcerpt>();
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
};

} // namespace

MatchList::MatchList(QWidget *parent)
    : Panel(parent),
      m_table(new RowTable(this)),
      m_note(makeMutedLabel(FontRole::Small, this))
{
    setObjectName(QStringLiteral("logResults"));
    m_table->setObjectName(QStringLiteral("logMatches"));
    m_table->setItemDelegateForColumn(MatchText, new ExcerptDelegate(this));
    m_table->setColumnWidths({10, 24, 0});
    m_table->horizontalHeader()->hide();
    m_note->setObjectName(QStringLiteral("logResultsNote"));
    m_note->setContentsMargins(kSpaceLg, kSpaceSm, kSpaceLg, kSpaceSm);
    body()->addWidget(m_table, 1);
    body()->addWidget(m_note);
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            [this](const QItemSelection &selected) {
                if (!selected.isEmpty()) {
                    const Row row = m_rows.at(selected.first().top());
                    emit matchSelected(row.source, row.match.line);
                }
            });
}

QVariant MatchList::describe(const LogSource &source, const LogMatch &match, int column, int role)
{
    switch (role) {
    case Qt::DisplayRole:
        if (column == MatchText) {
            const MatchExcerpt parts = excerptOf(source, match);
            return QString(parts.before + parts.match + parts.after);
        }
        return column == MatchNode ? source.nodeName
                                   : QString(source.title + u':' + QString::number(match.line));
    case kExcerptRole:
        return QVariant::fromValue(excerptOf(source, match));
    case Qt::FontRole:
        return fontFor(column == MatchText ? FontRole::Mono : FontRole::Small);
    case Qt::ForegroundRole:
        return column == MatchSource ? tokens().secondaryText : QVariant();
    default:
        return {};
    }
}

void MatchList::setMatches(const QVector<LogSource> &sources, const QVector<SourceMatches> &matches)
{
    m_rows.clear();
    for (int source = 0; source < matches.size(); ++source) {
        for (const LogMatch &match : matches.at(source).listed) {
            m_rows.append({source, match});
        }
    }
    const auto cell = [sources, rows = m_rows](int row, int column, int role) {
        return describe(sources.at(rows.at(row).source), rows.at(row).match, column, role);
    };
    m_table->resetRows({QStringList(qsizetype(MatchColumnCount)), m_rows.size(), cell});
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
    m_note->setVisible(lines == 0 || lines > m_rows.size());
    m_note->setAlignment(lines > 0 ? Qt::AlignLeft : Qt::AlignCenter);
    m_table->setVisible(lines > 0);
    m_table->setColumnHidden(MatchNode, sources.isEmpty() || sources.first().node == sources.last().node);
    m_table->setAccessibleName(tr("Search results"));
}

bool MatchList::selectSource(int source)
{
    const QVector<Row> &rows = m_rows;
    const auto found = std::ranges::lower_bound(rows, source, {}, &Row::source);
    if (found == rows.cend() || found->source != source) {
        return false;
    }
    select(int(found - rows.cbegin()));
    m_table->scrollTo(m_table->currentIndex(), QAbstractItemView::PositionAtTop);
    return true;
}

void MatchList::step(int rows)
{
    if (const int count = int(m_rows.size()); count > 0) {
        const QModelIndex current = m_table->currentIndex();
        select(current.isValid() ? (current.row() + rows + count) % count : 0);
    }
}

void MatchList::select(int row)
{
    m_table->selectionModel()->setCurrentIndex(m_table->model()->index(row, MatchText),
                                               QItemSelectionModel::ClearAndSelect
                                                   | QItemSelectionModel::Rows);
}

} // namespace gordian::ui
