// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The graph with its tools: fit, zoom, and a list of the same components. Syncs the graph and list selection.
// Owned by the page that shows it; GUI thread.

#include "graph/graphcontent.h"

#include "report/phrases.h"

#include <QWidget>

class QLayout;
class QSortFilterProxyModel;
class QStackedWidget;
class QToolButton;
class QTreeView;

namespace gordian::ui {

class GraphListModel;
class GraphView;
class SegmentedControl;
class TextLabel;

class GraphPanel : public QWidget {
    Q_OBJECT

public:
    enum class Mode { Picture, List };

    explicit GraphPanel(QWidget *parent = nullptr);

    void setDiagnosis(const Diagnosis &diagnosis, const GraphNames &names, const Phrases &phrases);
    GraphView *view() const { return m_view; }
    QTreeView *list() const { return m_list; }
    Mode mode() const;

public slots:
    void focusContent();
    void setMode(gordian::ui::GraphPanel::Mode mode);
    void setCurrent(const QString &vertex);
    /// For a new case: resets zoom, pan, selection and list; the next graph is fitted to its cause.
    void startFresh();

signals:
    void currentChanged(const QString &vertex);
    void vertexActivated(const QString &vertex);
    /// By mouse or Menu key, in the graph or list. `vertex` is empty on the background.
    void menuRequested(const QString &vertex, const QPoint &globalPosition);
    void cycleRequested(); ///< the deadlock callout was activated

private:
    QLayout *buildHeader();
    void buildList();
    void connectSignals();
    void retranslate();
    void updateHeader();
    void listCurrentChanged(const QModelIndex &index);
    QToolButton *addTool(const QString &name, const QString &icon);

    GraphView *m_view;
    QTreeView *m_list;
    GraphListModel *m_model;
    QSortFilterProxyModel *m_sorted;
    QStackedWidget *m_stack;
    TextLabel *m_title;
    TextLabel *m_count;
    TextLabel *m_zoom;
    SegmentedControl *m_modes;
    QToolButton *m_fit = nullptr;
    QToolButton *m_in = nullptr;
    QToolButton *m_out = nullptr;
};

} // namespace gordian::ui
