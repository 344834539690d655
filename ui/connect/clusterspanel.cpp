// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "connect/clusterspanel.h"

#include "connect/clusterdialogs.h"
#include "connect/clustertable.h"
#include "core/lists.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/layouts.h"
#include "shared/preferences.h"
#include "shared/style/metrics.h"

#include <QAction>
#include <QEvent>
#include <QPushButton>
#include <QTimer>

namespace gordian::ui {

ClustersPanel::ClustersPanel(ClusterChecker &checker, ClusterDialogs &dialogs, const Language &language,
                             QWidget *parent)
    : QWidget(parent),
      m_checker(checker),
      m_dialogs(dialogs),
      m_language(language),
      m_title(new TextLabel(FontRole::Title, this)),
      m_tally(makeMutedLabel(FontRole::Body, this)),
      m_checkAll(new QPushButton(this)),
      m_unreadable(new TextLabel(FontRole::Body, this)),
      m_table(new ClusterTable(this)),
      m_empty(new QFrame(this)),
      m_emptyTitle(new TextLabel(FontRole::Strong, m_empty)),
      m_emptyHint(makeMutedLabel(FontRole::Body, m_empty))
{
    buildUi();
    addRowAction(Qt::Key_Return, [this](const SavedCluster &cluster) { emit openRequested(cluster); });
    addRowAction(Qt::Key_Space, [this](const SavedCluster &cluster) {
        m_checker.check({cluster.id}, networkTestsEnabled());
    });
    addRowAction(Qt::SHIFT | Qt::Key_Return,
                 [this](const SavedCluster &cluster) { emit maintenanceRequested(cluster); });
    addRowAction(Qt::CTRL | Qt::Key_H,
                 [this](const SavedCluster &cluster) { m_dialogs.showHistory(cluster); });
    addRowAction(Qt::CTRL | Qt::Key_J, [this](const SavedCluster &cluster) { m_dialogs.schedule(cluster); });
    addRowAction(Qt::CTRL | Qt::SHIFT | Qt::Key_J,
                 [this](const SavedCluster &cluster) { m_dialogs.silence(cluster); });
    addRowAction(Qt::Key_F2, [this](const SavedCluster &cluster) { m_dialogs.rename(cluster); });
    addRowAction(Qt::Key_Delete, [this](const SavedCluster &cluster) { m_dialogs.remove(cluster); });
    connect(m_table, &ClusterTable::rowFocused, this,
            [this](const QPoint &center) { emit rowFocused(m_table->viewport()->mapTo(this, center)); });
    connect(m_checkAll, &QPushButton::clicked, this, &ClustersPanel::checkAllOrStop);
    connect(&checker.store(), &ClusterStore::changed, this, &ClustersPanel::reload);
    connect(&checker, &ClusterChecker::stateChanged, this, &ClustersPanel::refresh);
    connect(&checker, &ClusterChecker::failed, this,
            [this](const Error &error) { emit problemFound(m_language.errorText(error)); });
    // Ages advance, and gordianctl may record a check.
    auto *clock = new QTimer(this);
    connect(clock, &QTimer::timeout, this, &ClustersPanel::reload);
    clock->start(std::chrono::minutes(1));
    refresh();
}

void ClustersPanel::buildUi()
{
    m_checkAll->setObjectName(QStringLiteral("checkAll"));
    m_tally->setObjectName(QStringLiteral("clusterTally"));
    m_empty->setObjectName(QStringLiteral("noClusters"));
    m_unreadable->setObjectName(QStringLiteral("unreadableClusters"));
    m_unreadable->setHealthTone(Health::Failed);
    m_unreadable->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_title->setWordWrap(false);
    makeSunken(m_empty);
    auto *empty = new QVBoxLayout(m_empty);
    empty->setContentsMargins(kSpaceXl, kSpaceXl, kSpaceXl, kSpaceXl);
    for (TextLabel *label : {m_emptyTitle, m_emptyHint}) {
        label->setAlignment(Qt::AlignCenter);
        empty->addWidget(label);
    }
    auto *header = new QHBoxLayout;
    header->addStrut(2 * kSpaceLg);
    header->addWidget(m_title);
    header->addWidget(m_tally, 1);
    header->addWidget(m_checkAll);
    auto *column = columnLayout(this, kSpaceMd);
    column->addLayout(header);
    column->addWidget(m_unreadable);
    column->addWidget(m_table);
    column->addWidget(m_empty);
}

void ClustersPanel::addRowAction(const QKeySequence &key,
                                 const std::function<void(const SavedCluster &)> &act)
{
    QAction *action = m_table->addAction(QString(), key);
    action->setShortcutContext(Qt::WidgetShortcut);
    action->setAutoRepeat(false);
    connect(action, &QAction::triggered, this, [this, act] {
        if (const auto cluster = m_checker.store().read(m_table->currentId())) {
            act(*cluster);
        } else {
            emit problemFound(m_language.errorText(cluster.error()));
            reload();
        }
    });
}

void ClustersPanel::checkAllOrStop()
{
    if (m_checker.isBusy()) {
        m_checker.stop();
        return;
    }
    QStringList ids;
    std::ranges::transform(m_list.clusters, std::back_inserter(ids), &SavedCluster::id);
    m_checker.check(ids, networkTestsEnabled());
}

void ClustersPanel::reload()
{
    if (isVisible()) {
        m_list = m_checker.store().list();
        refresh();
        emit reloaded();
    }
}

void ClustersPanel::refresh()
{
    QVector<ClusterRow> rows;
    for (const SavedCluster &cluster : std::as_const(m_list.clusters)) {
        rows << ClusterRows::rowOf(cluster, m_language.phrases(), QDateTime::currentDateTimeUtc());
        if (m_checker.isRunning(cluster.id) || m_checker.isQueued(cluster.id)) {
            rows.last().cells[ClusterRow::LastCheck].text =
                m_checker.isRunning(cluster.id) ? tr("Checking…") : tr("Queued");
        }
    }
    const QSignalBlocker keepScrollPosition(m_table);
    m_table->setRows(rows);
    m_table->setVisible(!isEmpty());
    const QStringList commands{
        tr("&Diagnose"),  tr("&Check in the background"), tr("&Maintenance"), tr("&History"),
        tr("&Schedule…"), tr("S&ilence a finding…"),      tr("Re&name…"),     tr("&Remove…")};
    for (qsizetype at = 0; at < commands.size(); ++at) {
        m_table->actions().at(at)->setText(commands.at(at));
    }
    const QStringList errors = mapped(mapped(m_list.unreadable, &UnreadableCluster::error) + m_list.warnings,
                                      [&](const Error &error) { return m_language.phrases().error(error); });
    m_unreadable->setText(errors.join(u'\n'));
    m_unreadable->setVisible(!errors.isEmpty());
    m_title->setText(tr("Clusters"));
    m_tally->setText(ClusterRows::tally(m_list.clusters));
    setTextAndName(m_checkAll, m_checker.isBusy() ? tr("Stop checking") : tr("Check all"));
    m_checkAll->setVisible(!isEmpty() || m_checker.isBusy());
    useIcon(m_checkAll, m_checker.isBusy() ? QStringLiteral("close") : QStringLiteral("retry"));
    m_empty->setVisible(isEmpty() && errors.isEmpty());
    m_emptyTitle->setText(tr("No saved clusters yet"));
    m_emptyHint->setText(tr("Connect to a node, then select Save cluster. Its health, changes and next "
                            "certificate expiry appear here."));
}

void ClustersPanel::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    reload();
}

void ClustersPanel::changeEvent(QEvent *event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::LanguageChange) {
        refresh();
    } else if (event->type() == QEvent::ActivationChange && isActiveWindow()) {
        reload();
    }
}

} // namespace gordian::ui
