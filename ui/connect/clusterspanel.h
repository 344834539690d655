// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Saved clusters on Home: the table, Check all, and what to do while there are none. Owned by the Connect
// page; GUI thread; its arguments outlive it.

#include "session/clusters/clusterchecker.h"
#include "shared/livetext.h"

#include <QWidget>

class QPushButton;

namespace gordian::ui {

class ClusterDialogs;
class ClusterTable;
class Language;
class TextLabel;

class ClustersPanel : public QWidget {
    Q_OBJECT

public:
    ClustersPanel(ClusterChecker &checker, ClusterDialogs &dialogs, const Language &language,
                  QWidget *parent = nullptr);

    bool isEmpty() const { return m_list.clusters.isEmpty(); }

signals:
    void openRequested(const gordian::SavedCluster &cluster);
    void maintenanceRequested(const gordian::SavedCluster &cluster);
    void rowFocused(const QPoint &center);
    void reloaded();
    void problemFound(const gordian::ui::LiveText &text);

protected:
    void changeEvent(QEvent *event) override;
    void showEvent(QShowEvent *event) override;

private:
    void buildUi();
    void addRowAction(const QKeySequence &key, const std::function<void(const SavedCluster &)> &act);
    void checkAllOrStop();
    void reload();
    void refresh();

    ClusterChecker &m_checker;
    ClusterDialogs &m_dialogs;
    const Language &m_language;
    ClusterList m_list;
    TextLabel *m_title;
    TextLabel *m_tally;
    QPushButton *m_checkAll;
    TextLabel *m_unreadable;
    ClusterTable *m_table;
    QWidget *m_empty;
    TextLabel *m_emptyTitle;
    TextLabel *m_emptyHint;
};

} // namespace gordian::ui
