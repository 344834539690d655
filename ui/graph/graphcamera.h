// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The graph camera: scale and offset between scene and screen, with constraints that keep the graph in view.
// A plain value without painting, so that every rule can be tested. Any thread.

#include <QPointF>
#include <QRectF>
#include <QSizeF>
#include <QTransform>

namespace gordian::ui {

class GraphCamera {
public:
    static constexpr qreal kMinScale = 0.1;
    static constexpr qreal kMaxScale = 4.0;

    qreal scale() const { return m_scale; }
    QPointF offset() const { return m_offset; }
    QPointF toScreen(const QPointF &scene) const { return scene * m_scale + m_offset; }
    QPointF toScene(const QPointF &screen) const { return (screen - m_offset) / m_scale; }
    QRectF toScreen(const QRectF &scene) const { return {toScreen(scene.topLeft()), scene.size() * m_scale}; }
    QTransform transform() const;

    /// Keeps the scene point under `screen` fixed.
    void zoomAt(const QPointF &screen, qreal factor);
    void panBy(const QPointF &delta) { m_offset += delta; }
    /// Fits `scene` into `room`, a part of the view, at a scale of at most `largest`.
    void fit(const QRectF &scene, const QRectF &room, qreal largest);
    /// Pans so that `scene` maps to `screen`, scale unchanged.
    void anchor(const QPointF &scene, const QPointF &screen) { m_offset = screen - scene * m_scale; }
    /// Moves as little as needed to have `box` in view with `margin` around it.
    void reveal(const QRectF &box, const QSizeF &view, qreal margin);
    /// Some of `scene` always stays in view.
    void clampToView(const QRectF &scene, const QSizeF &view);

private:
    qreal m_scale = 1;
    QPointF m_offset;
};

} // namespace gordian::ui
