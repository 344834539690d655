// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The timeline chart: a lane per component, runs as bars and events as marks. Arrow keys select events; plus,
// minus and Ctrl+wheel zoom. Only visible lanes are painted. Owned by the page; GUI thread.

#include "timeline/timelinemodel.h"

#include <QAbstractScrollArea>

namespace gordian::ui {

class TimelineView : public QAbstractScrollArea {
    Q_OBJECT

public:
    explicit TimelineView(const TimelineModel &model, QWidget *parent = nullptr);

    void setAxis(const TimeAxis &axis);
    const TimeAxis &axis() const { return m_axis; }
    int current() const { return m_current; }
    /// Center of an event's mark in the viewport.
    QPoint eventPosition(int event) const;

public slots:
    void setCurrent(int event);

signals:
    void currentChanged(int event);
    void activated(int event);

protected:
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseDoubleClickEvent(QMouseEvent *event) override;
    void wheelEvent(QWheelEvent *event) override;
    bool viewportEvent(QEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    int rowHeight() const;
    QRect plot() const;
    QRect rowBounds(int row) const;
    int rowAt(int y) const;
    qint64 timeOf(int event) const;
    int xOf(qint64 time) const;
    int eventAt(const QPoint &at) const;
    void updateRanges();
    void reveal(int event);
    void stepInTime(int from, int step);
    void stepLane(int step);
    void zoom(double factor, int x);
    void paintAxis(QPainter &painter, const DesignTokens &colors) const;
    void paintLabel(QPainter &painter, int row, const DesignTokens &colors) const;
    void paintLane(QPainter &painter, int row, const DesignTokens &colors) const;

    const TimelineModel &m_model;
    TimeAxis m_axis;
    int m_current = -1;
    double m_zoom = 1;
};

} // namespace gordian::ui
