// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The dependency graph, identical to the one in reports, with a fixed legend. It shows the cluster or one
// node. Until the user zooms or pans, it is laid out again on each resize. Owned by its panel; GUI thread.

#include "drawing/graphfigures.h"
#include "graph/graphcamera.h"
#include "graph/graphcontent.h"
#include "graph/graphnavigation.h"

#include <QWidget>

namespace gordian::ui {

class GraphView : public QWidget {
    Q_OBJECT

public:
    explicit GraphView(QWidget *parent = nullptr);

    void setContent(const GraphContent &content);
    const GraphPicture &picture() const { return m_picture; }
    const GraphCamera &camera() const { return m_camera; }
    QString current() const { return m_current; }
    int zoomPercent() const;
    /// The card that stands for it, or else the chip of its node.
    QRectF screenBox(const QString &vertex) const;

public slots:
    /// Empty: none. Brings it into view, and opens its node.
    void setCurrent(const QString &vertex);
    /// Fits the whole graph, now and after every resize.
    void fit();
    void zoomIn();
    void zoomOut();
    /// The components of `node` fill the view. Empty: all nodes.
    void showGroup(const QString &node);
    /// Resets to the initial state.
    void startFresh();

signals:
    void currentChanged(const QString &vertex);
    void vertexActivated(const QString &vertex);
    /// `vertex` is empty on blank space.
    void menuRequested(const QString &vertex, const QPoint &globalPosition);
    void cycleRequested(); ///< the callout was activated
    void listRequested(); ///< for the nodes that have no chip
    void viewChanged(); ///< the zoom or the cards

protected:
    bool event(QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void wheelEvent(QWheelEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
    void contextMenuEvent(QContextMenuEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    bool focusNextPrevChild(bool next) override;

private:
    void compose();
    void followSize();
    void click(const QPointF &at);
    void zoom(const QPointF &at, qreal factor);
    void pan(const QPointF &delta);
    void hover(const QPointF &at);
    void showToolTip(const QPoint &at, const QPoint &global);
    bool moveByKey(int key);
    void switchNode(int by);
    QRectF room() const; ///< above the legend

    GraphPlan m_plan;
    GraphPicture m_picture;
    GraphCamera m_camera;
    TextWidth m_widths = estimatedWidth; ///< caches measurements
    qreal m_legendHeight = 0;
    QString m_current;
    QString m_hovered;
    QPointF m_pressed;
    QPointF m_last;
    bool m_dragging = false;
    bool m_isDoubleClick = false; ///< the button is down for the second half of a double click
    bool m_fitted = true; ///< not panned or zoomed: follows the view size
    bool m_showsWhole = false; ///< on request, even if the text gets too small to read
    bool m_overflows = false; ///< at the smallest readable scale
};

} // namespace gordian::ui
