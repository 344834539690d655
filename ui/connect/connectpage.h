// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Home: add hosts, log in and respond to their prompts, or open a saved cluster, a file, pasted text or the
// demo. Owned by the main window; GUI thread; its arguments outlive it.

#include "collect/collector.h"
#include "shared/livetext.h"
#include "shared/panel.h"

#include <QTimer>

#include <functional>

class QAbstractItemView;
class QScrollArea;

namespace gordian {
class ClusterChecker;
class ClusterTracker;
class Investigation;
struct SavedCluster;
} // namespace gordian

namespace gordian::ui {

class AddNodesPanel;
class ClustersPanel;
class ClusterDialogs;
class DiscoveredPanel;
class DiscoveredHosts;
class HostKeysPanel;
class Language;
class RecentPanel;
class NodesPanel;
class OtherSourcesPanel;
class PastePanel;
class HowItWorksPanel;
class SecretPanel;

class ConnectPage : public Panel {
    Q_OBJECT

public:
    ConnectPage(Investigation &investigation, ClusterChecker &checker, Language &language,
                QWidget *parent = nullptr);

    /// Called before another cluster replaces the open case.
    void setGuard(std::function<bool()> mayReplace) { m_mayReplace = std::move(mayReplace); }
    ClusterTracker &cluster() const { return *m_tracker; }
    ClusterDialogs &clusterDialogs() const { return *m_dialogs; }

    /// Collects again from nodes with non-root accounts; prompts for the sudo password here.
    void collectWithSudo();
    /// The privileges selected for collection.
    CollectOptions options() const;
    bool isSettled() const { return !m_refresh.isActive(); }
    DiscoveredHosts &found() const { return *m_found; }
    QAbstractItemView *nodeView() const; ///< its rows have NodeModel::IdRole

public slots:
    void focusFirst();
    /// Adds the hosts in `text` as if the user had typed them.
    void addLines(const QString &text);
    void addNodes(const gordian::NodeList &nodes);
    void suggestHosts(const QStringList &addresses); ///< the user may add an account before connecting
    void showPaste();
    void saveCluster(); ///< asks for a name
    void showNode(const QString &node);
    void editNode(const QString &node);
    /// Collects from hosts not yet diagnosed, or from all if there are none.
    void connectNow();

signals:
    void collectRequested(const QStringList &nodes);
    void openRequested(); ///< choose a file
    void scriptRequested(); ///< for an unreachable node
    void logRequested(); ///< save it: a login failed
    void openFileRequested(const QString &path); ///< this one
    void textPasted(const QString &text);
    void contextChosen(const QString &context);
    void demoRequested();
    void maintenanceMenuRequested(const QPoint &position); ///< global
    void maintenanceRequested(); ///< for the saved cluster that is collected next
    void problemFound(const gordian::ui::LiveText &text);
    void noticePosted(const gordian::ui::LiveText &text);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void buildUi();
    QWidget *buildHeader();
    void retranslate();
    void reveal(QWidget *panel);
    bool replaceCase(const QString &title);
    void openCluster(const SavedCluster &saved);
    void connectClusters();
    void connectSignals();
    void connectPanels();
    void refresh();
    void startFresh();

    Investigation &m_investigation;
    Language &m_language;
    QTimer m_refresh;
    std::function<bool()> m_mayReplace;
    DiscoveredHosts *m_found;
    ClusterTracker *m_tracker;
    ClusterDialogs *m_dialogs;
    QScrollArea *m_scroll;
    TextLabel *m_headline;
    TextLabel *m_tagline;
    AddNodesPanel *m_add;
    OtherSourcesPanel *m_other;
    SecretPanel *m_secret;
    HostKeysPanel *m_hostKeys;
    DiscoveredPanel *m_discovered;
    NodesPanel *m_nodes;
    ClustersPanel *m_clusters;
    RecentPanel *m_recent;
    HowItWorksPanel *m_howItWorks;
    PastePanel *m_paste;
    QWidget *m_lists; ///< everything that the paste panel replaces
    QVector<QLayout *> m_centered;
};

} // namespace gordian::ui
