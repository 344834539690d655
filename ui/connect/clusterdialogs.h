// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The dialogs that save, rename, schedule and remove a cluster and show its history. None blocks the event
// loop. Owned by the Connect page; GUI thread; its arguments outlive it.

#include "session/clusters/clustertracker.h"

class QDialog;
class QPushButton;
class QWidget;

namespace gordian::ui {

class Language;

class ClusterDialogs : public QObject {
    Q_OBJECT

public:
    ClusterDialogs(ClusterStore &store, ClusterTracker &tracker, const Language &language,
                   std::function<ShellPrivileges()> privileges, QWidget *page);

    void saveOpenCase();
    void rename(const SavedCluster &cluster);
    void remove(const SavedCluster &cluster);
    void schedule(const SavedCluster &cluster);
    void silence(const SavedCluster &cluster); ///< a finding of its latest check
    Result<void> unsilence(const SavedCluster &cluster, const QString &finding);
    void showHistory(const SavedCluster &cluster);

private:
    struct Request {
        QString title;
        QString explanation;
        QString button;
        std::optional<QString> name; ///< shown in a field; without one, it is a confirmation
    };
    /// The dialog stays open and shows the error if `apply` fails. It takes `field`, if there is one.
    /// Returns its confirming button.
    QPushButton *ask(const Request &request, const std::function<Result<void>(const QString &name)> &apply,
                     QWidget *field = nullptr);
    QDialog *makeDialog(const QString &title) const;

    ClusterStore &m_store;
    ClusterTracker &m_tracker;
    const Language &m_language;
    QWidget *m_page;
    std::function<ShellPrivileges()> m_privileges;
};

} // namespace gordian::ui
