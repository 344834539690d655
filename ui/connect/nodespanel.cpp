// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "connect/nodespanel.h"

#include "connect/nodedetail.h"
#include "connect/nodeeditor.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/layouts.h"
#include "shared/nodedelegate.h"
#include "shared/noderows.h"
#include "shared/style/metrics.h"

#include "session/investigation.h"

#include <QListView>
#include <QPushButton>

#include <algorithm>

namespace gordian::ui {

NodesPanel::NodesPanel(Investigation &investigation, Language &language, QWidget *parent)
    : QFrame(parent),
      m_investigation(investigation),
      m_language(language),
      m_model(new NodeModel(this)),
      m_title(new TextLabel(FontRole::Title, this)),
      m_view(new QListView(this)),
      m_detail(new NodeDetail(investigation, language, this)),
      m_editor(new NodeEditor(this)),
      m_connect(new QPushButton(this)),
      m_cancel(new QPushButton(this))
{
    setObjectName(QStringLiteral("nodes"));
    buildUi();
    connectSignals();
    onLanguageChange(this, [this] { refresh(); });
    refresh();
}

void NodesPanel::buildUi()
{
    makeCard(this);
    m_title->setWordWrap(false);
    m_connect->setObjectName(QStringLiteral("connectNow"));
    m_view->setObjectName(QStringLiteral("connectNodes"));
    m_view->setModel(m_model);
    m_view->setItemDelegate(new NodeDelegate(NodeDelegate::Density::Full, m_view));
    m_view->setFrameShape(QFrame::NoFrame);
    m_view->setMouseTracking(true);
    m_view->setUniformItemSizes(true);
    m_view->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    m_view->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    m_view->viewport()->setAutoFillBackground(false);
    auto *buttons = rowLayout(kSpaceSm);
    buttons->addWidget(m_title, 1);
    buttons->addWidget(m_connect);
    buttons->addWidget(m_cancel);
    auto *selected = new QVBoxLayout;
    selected->addWidget(m_detail);
    selected->addWidget(m_editor);
    selected->addStretch();
    auto *body = rowLayout(kSpaceLg);
    body->addWidget(m_view, 2, Qt::AlignTop);
    body->addWidget(makeSeparator(this, Qt::Vertical));
    body->addLayout(selected, 3);
    auto *column = columnLayout(this, kSpaceSm, {kSpaceLg, kSpaceMd, kSpaceLg, kSpaceMd});
    column->addLayout(buttons);
    column->addLayout(body);
}

void NodesPanel::connectSignals()
{
    connect(m_connect, &QPushButton::clicked, this, &NodesPanel::connectRequested);
    connect(m_cancel, &QPushButton::clicked, &m_investigation, &Investigation::cancel);
    connect(m_view->selectionModel(), &QItemSelectionModel::currentChanged, this, &NodesPanel::closeEditor);
    connect(m_detail, &NodeDetail::editRequested, this, [this] { edit(chosen()); });
    connect(m_editor, &NodeEditor::cancelled, this, &NodesPanel::closeEditor);
    connect(m_editor, &NodeEditor::changed, this, [this](const Node &node) {
        closeEditor();
        m_investigation.changeConnection(node);
        emit retryRequested(node.id);
    });
    connect(&m_investigation, &Investigation::caseReplaced, this, &NodesPanel::closeEditor);
    connect(m_detail, &NodeDetail::retryRequested, this, [this] { emit retryRequested(chosen()); });
    connect(m_detail, &NodeDetail::commandApproved, this, [this](const QString &command) {
        for (const QString &node : m_investigation.approveCommand(command)) {
            emit retryRequested(node);
        }
    });
    connect(m_detail, &NodeDetail::sudoRequested, this, &NodesPanel::sudoRequested);
    connect(m_detail, &NodeDetail::logRequested, this, &NodesPanel::logRequested);
    connect(m_detail, &NodeDetail::removeRequested, this, [this] { m_investigation.removeNode(chosen()); });
    connect(&m_investigation, &Investigation::collectingChanged, this, &NodesPanel::updateButtons);
}

QAbstractItemView *NodesPanel::view() const
{
    return m_view;
}

void NodesPanel::choose(const QString &node)
{
    if (const int row = m_model->rowOf(node); row >= 0) {
        m_view->setFocus();
        m_view->setCurrentIndex(m_model->index(row));
    }
}

void NodesPanel::edit(const QString &node)
{
    if (const NodeRecord *record = m_investigation.currentCase().node(node)) {
        choose(node);
        m_editor->edit(record->node);
        showDetail();
        updateButtons();
    }
}

void NodesPanel::closeEditor()
{
    if (m_editor->isAncestorOf(window()->focusWidget())) {
        m_view->setFocus();
    }
    m_editor->hide();
    showDetail();
    updateButtons();
}

QString NodesPanel::chosen() const
{
    return m_view->currentIndex().data(NodeModel::IdRole).toString();
}

QStringList NodesPanel::waitingNodes() const
{
    QStringList fresh;
    QStringList all;
    for (const NodeRow &row : m_model->rows()) {
        const NodeRecord *record = m_investigation.currentCase().node(row.id);
        if (!record || record->node.via == Via::Offline) {
            continue;
        }
        all.append(row.id);
        if (row.connection == ConnectState::Idle || row.connection == ConnectState::Failed) {
            fresh.append(row.id);
        }
    }
    return fresh.isEmpty() ? all : fresh;
}

void NodesPanel::refresh()
{
    m_model->setRows(nodeRows(m_investigation, m_language));
    constexpr int kMaxVisibleRows = 5;
    m_view->setFixedHeight(std::min(m_model->rowCount(), kMaxVisibleRows) * m_view->sizeHintForRow(0));
    if (!m_view->currentIndex().isValid() && m_model->rowCount() > 0) {
        m_view->setCurrentIndex(m_model->index(0));
    }
    selectFailedNode();
    retranslate();
    showDetail();
}

// Only if no failed node is selected: never override the user's selection.
void NodesPanel::selectFailedNode()
{
    const auto &rows = m_model->rows();
    const int now = m_view->currentIndex().row();
    if (m_view->hasFocus() || !m_editor->isHidden()
        || (now >= 0 && rows.at(now).connection == ConnectState::Failed)) {
        return;
    }
    for (int row = 0; row < rows.size(); ++row) {
        if (rows.at(row).connection == ConnectState::Failed) {
            m_view->setCurrentIndex(m_model->index(row));
            return;
        }
    }
}

void NodesPanel::showDetail()
{
    m_detail->showNode(m_editor->isHidden() ? chosen() : QString());
}

void NodesPanel::retranslate()
{
    m_title->setText(tr("%n node(s)", nullptr, m_model->rowCount()));
    m_view->setAccessibleName(tr("Node status"));
    m_cancel->setText(tr("&Stop"));
    m_cancel->setAccessibleName(tr("Stop and keep collected data"));
    updateButtons();
}

// While others are busy: a node not yet tried, or whose login failed.
bool NodesPanel::anyIdle() const
{
    const auto &rows = m_model->rows();
    return std::any_of(rows.cbegin(), rows.cend(), [](const NodeRow &row) {
        return !row.waitsForUser
            && (row.connection == ConnectState::Idle || row.connection == ConnectState::Failed);
    });
}

void NodesPanel::updateButtons()
{
    const bool busy = m_investigation.isCollecting();
    const QStringList waiting = waitingNodes();
    const int count = int(waiting.size());
    bool again = false;
    for (const QString &id : waiting) {
        again = again || m_model->rows().at(m_model->rowOf(id)).connection == ConnectState::Closed;
    }
    m_connect->setText(again ? tr("&Collect again from %n node(s)", nullptr, count)
                             : tr("&Connect to %n node(s) and collect", nullptr, count));
    m_connect->setAccessibleName(QString(m_connect->text()).remove(QLatin1Char('&')));
    m_connect->setVisible(count > 0 && m_editor->isHidden() && (!busy || anyIdle()));
    m_cancel->setVisible(busy);
}

} // namespace gordian::ui
