// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Everything around the pages: top bar, view rail and status bar, kept up to date with the investigation.
// Owned by the main window; GUI thread; its arguments outlive it.

#include "shell/page.h"

#include <QTimer>
#include <QWidget>

class QVBoxLayout;

namespace gordian {
class FixRunner;
class Investigation;
} // namespace gordian

namespace gordian::ui {

class Language;
class NodePopup;
class StatusBar;
class TopBar;
class ViewRail;
class WindowActions;

class WindowFrame : public QWidget {
    Q_OBJECT

public:
    WindowFrame(const Investigation &investigation, const FixRunner &fixRunner, const Language &language,
                const WindowActions &actions, QWidget *parent);

    QVBoxLayout &content() const { return *m_content; } ///< for the pages and the bars above them
    QWidget &messageArea() const;
    NodePopup &nodes() const { return *m_nodes; }
    bool isSettled() const { return !m_refresh.isActive(); }
    void setPage(Page page);
    /// The name of a saved cluster; empty: the cluster is named after its first node.
    void setClusterName(const QString &name);

signals:
    void terminalRequested(const QString &node);
    void painted();

protected:
    bool event(QEvent *event) override;

private:
    void buildLayout();
    void refreshSoon();
    void refresh();
    void fitToWidth();
    void chooseTerminal(QPoint menuPosition);

    const Investigation &m_investigation;
    const FixRunner &m_fixRunner;
    const Language &m_language;
    const WindowActions &m_actions;
    QTimer m_refresh;
    QString m_clusterName;
    QStringList m_liveNodes;
    StatusBar *m_status; ///< first, so that Tab reaches it after the pages, which are created later
    TopBar *m_top;
    ViewRail *m_rail;
    NodePopup *m_nodes;
    QVBoxLayout *m_content;
};

} // namespace gordian::ui
