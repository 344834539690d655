// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The Maintenance view of a diagnosis: preflight checks, certificates, snapshots, scheduled checks and
// recoveries. It keeps the latest result of each kind of check until the case is replaced, and is computed on
// a worker. Owned by the main window; GUI thread; its arguments outlive it.

#include "maintenance/maintenancecontent.h"
#include "maintenance/maintenancestate.h"

#include <QScrollArea>

class QGridLayout;
class QPushButton;

namespace gordian {
class ClusterTracker;
class Investigation;
} // namespace gordian

namespace gordian::ui {

class HealthBadge;
class Language;
class MaintenanceCard;
class PreflightPanel;
class TextLabel;

class MaintenancePage : public QScrollArea {
    Q_OBJECT

public:
    MaintenancePage(Investigation &investigation, const ClusterTracker &tracker, const Language &language,
                    QWidget *parent = nullptr);

    bool isSettled() const { return !m_isComputing; }
    /// These emit activated() with what the page knows, once it is up to date.
    void requestCheck(const QString &kind);
    void requestRecovery(const QString &id);

signals:
    /// Never for ShowCheck, which the page handles itself.
    void activated(const gordian::ui::MaintenanceAction &action);
    void exportRequested();

protected:
    void hideEvent(QHideEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void showEvent(QShowEvent *event) override;

private:
    QWidget *buildHeader();
    void forgetCase();
    void invalidate();
    void compute();
    void showState();
    void showLead(const MaintenanceRow &lead);
    void showCheck(const QString &kind); ///< empty: the cards
    void arrange();
    void activate(const MaintenanceAction &action);

    Investigation &m_investigation;
    const ClusterTracker &m_tracker;
    const Language &m_language;
    QWidget *m_content;
    HealthBadge *m_badge;
    TextLabel *m_headline;
    TextLabel *m_summary;
    QPushButton *m_back;
    QPushButton *m_export;
    QPushButton *m_primary;
    PreflightPanel *m_details;
    QWidget *m_board;
    QGridLayout *m_grid;
    QVector<MaintenanceCard *> m_cards;

    QMap<QString, ExportedCase> m_checked; ///< by kind
    MaintenanceState m_state;
    MaintenanceAction m_leadAction;
    QString m_shownCheck;
    std::function<void()> m_request; ///< waits for the state
    int m_caseNumber = 0; ///< a worker may have begun with an earlier case
    bool m_isStale = true;
    bool m_isComputing = false;
};

} // namespace gordian::ui
