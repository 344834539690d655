// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/frame/nodepopup.h"

#include "shared/labels.h"
#include "shared/nodedelegate.h"
#include "shared/style/metrics.h"

#include <QAction>
#include <QListView>
#include <QMouseEvent>
#include <QVBoxLayout>

#include <algorithm>

namespace gordian::ui {

NodePopup::NodePopup(QWidget *parent)
    : QFrame(parent, Qt::Popup),
      m_model(new NodeModel(this)),
      m_list(new QListView(this)),
      m_hint(makeMutedLabel(FontRole::Small, this))
{
    setObjectName(QStringLiteral("nodePopup"));
    setProperty("popup", true);
    setAttribute(Qt::WA_NoMouseReplay);
    m_list->setObjectName(QStringLiteral("clusterNodes"));
    m_list->setModel(m_model);
    m_list->setItemDelegate(new NodeDelegate(NodeDelegate::Density::Compact, m_list));
    m_list->setFrameShape(QFrame::NoFrame);
    m_list->setMouseTracking(true);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_list->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_list->viewport()->installEventFilter(this);
    m_hint->setWordWrap(false);
    m_hint->setContentsMargins(kSpaceLg, 0, kSpaceLg, 0);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, kSpaceSm, 0, kSpaceSm);
    column->addWidget(m_list, 1);
    column->addWidget(m_hint);
    connect(m_list, &QListView::clicked, this, &NodePopup::select);
    connect(m_list, &QListView::activated, this, &NodePopup::select);
}

QAbstractItemView *NodePopup::nodeView() const
{
    return m_list;
}

void NodePopup::setRows(const QVector<NodeRow> &rows)
{
    m_list->setAccessibleName(tr("Node health"));
    m_hint->setText(tr("Right-click a node for more actions"));
    m_model->setRows(rows);
    m_list->doItemsLayout(); // failed rows are taller
}

void NodePopup::showBelow(const QWidget &anchor)
{
    constexpr int kMaxVisibleRows = 12;
    ensurePolished();
    int wanted = minimumSizeHint().height();
    for (int row = 0; row < std::min(m_model->rowCount(), kMaxVisibleRows); ++row) {
        wanted += m_list->sizeHintForRow(row);
    }
    for (const QAction *action : m_list->actions()) {
        connect(action, &QAction::triggered, this, &QWidget::hide, Qt::UniqueConnection);
    }
    setGeometry({anchor.mapToGlobal(QPoint(0, anchor.height() + kSpaceXs)),
                 QSize(22 * fontMetrics().height(), std::min(wanted, anchor.window()->height() * 3 / 4))});
    show();
    m_list->setFocus();
}

void NodePopup::select(const QModelIndex &index)
{
    hide();
    emit nodeSelected(index.data(NodeModel::IdRole).toString());
}

bool NodePopup::eventFilter(QObject *watched, QEvent *event)
{
    const auto *mouse =
        event->type() == QEvent::MouseButtonRelease ? static_cast<QMouseEvent *>(event) : nullptr;
    if (mouse && mouse->button() == Qt::LeftButton) {
        const QModelIndex index = m_list->indexAt(mouse->pos());
        if (index.data(NodeModel::RetryRole).toBool()
            && NodeDelegate::retryArea(m_list->visualRect(index)).contains(mouse->pos())) {
            hide();
            emit retryRequested({index.data(NodeModel::IdRole).toString()});
            return true;
        }
    }
    return QFrame::eventFilter(watched, event);
}

} // namespace gordian::ui
