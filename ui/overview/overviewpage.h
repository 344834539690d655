// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The Overview view of a diagnosis: verdict, nodes, datastore, certificate expiry and drift. It is computed
// on a worker, and only while it is visible. Owned by the main window; GUI thread; the investigation and the
// language outlive it.

#include "overview/overview.h"

#include <QScrollArea>

class QGridLayout;
class QProgressBar;
class QPushButton;

namespace gordian {
class Investigation;
}

namespace gordian::ui {

class Language;
class OverviewHeader;
class SegmentedControl;
class TablePanel;
class TextLabel;

class OverviewPage : public QScrollArea {
    Q_OBJECT

public:
    OverviewPage(Investigation &investigation, Language &language, QWidget *parent = nullptr);

    /// The earlier check to compare with. The healthy demo has its own.
    void setBaseline(std::optional<ClusterSnapshot> baseline);
    bool isSettled() const { return !m_isComputing; }

signals:
    void componentRequested(const QString &node, const QString &component); ///< no component: the node
    void evidenceRequested(const gordian::SourceRef &source);
    void editRequested(const gordian::ObjectRef &object, const QString &node);
    void exportRequested();
    void maintenanceRequested();

protected:
    void resizeEvent(QResizeEvent *event) override;
    void showEvent(QShowEvent *event) override;

private:
    TablePanel *addPanel(const QString &name, int visibleRows);
    QPushButton *addMaintenanceLink(TablePanel *panel);
    void addQuota();
    void addDriftControls();
    void arrange();
    void invalidate();
    void compute();
    void showTables();
    void showDrift();

    Investigation &m_investigation;
    Language &m_language;
    QWidget *m_content;
    QGridLayout *m_grid;
    OverviewHeader *m_header;
    TablePanel *m_nodes;
    TablePanel *m_datastore;
    TablePanel *m_certificates;
    TablePanel *m_drift;
    QPushButton *m_snapshots = nullptr;
    QPushButton *m_renewal = nullptr;
    QWidget *m_quotaFooter = nullptr;
    TextLabel *m_size = nullptr;
    TextLabel *m_quota = nullptr;
    QProgressBar *m_quotaBar = nullptr;
    SegmentedControl *m_driftMode = nullptr;
    QWidget *m_driftFooter = nullptr;
    QPushButton *m_identical = nullptr;
    TextLabel *m_baselineTime = nullptr;

    ClusterOverview m_overview;
    std::optional<ClusterSnapshot> m_baseline;
    bool m_showsIdentical = false;
    bool m_isStale = true;
    bool m_isComputing = false;
};

} // namespace gordian::ui
