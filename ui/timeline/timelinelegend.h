// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The meaning of the symbols in the timeline chart; wraps if narrow. Owned by the page; GUI thread.

#include "drawing/timelinepicture.h"
#include "report/phrases.h"

#include <QWidget>

namespace gordian::ui {

/// With an outline in the panel color, which separates a mark from the bar under it.
void paintTimelineSymbol(QPainter &painter, QPointF center, TimelineSymbol symbol,
                         const DesignTokens &colors);

class TimelineLegend : public QWidget {
    Q_OBJECT

public:
    using QWidget::QWidget;

    void setSymbols(const QVector<TimelineSymbol> &symbols, const Phrases &phrases);
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *) override { updateGeometry(); }

private:
    QVector<QRect> itemBounds() const;

    QVector<TimelineSymbol> m_symbols;
    QStringList m_names;
};

} // namespace gordian::ui
