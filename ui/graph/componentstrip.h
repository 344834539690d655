// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A row of component cards joined by arrows, which wraps if it does not fit. Each card is a button. Owned by
// its parent; GUI thread.

#include "report/summary/componentstate.h"

#include <QWidget>

namespace gordian::ui {

class ComponentStrip : public QWidget {
    Q_OBJECT

public:
    /// Full: with the version and a tinted status strip. Small: the name and the status only.
    enum class Size { Full, Small };

    explicit ComponentStrip(Size size = Size::Full, QWidget *parent = nullptr);

    /// From left to right: see summaryCards() and failurePathCards(). Call it again when the language
    /// changes. The first `unlinked` cards have no arrow.
    void setCards(const QVector<ComponentCard> &cards, int unlinked = 0);
    /// Marks the card of this vertex, if there is one.
    void setCurrent(const QString &vertex);
    const QVector<ComponentCard> &cards() const { return m_cards; }

signals:
    void componentRequested(const QString &node, const QString &component);

protected:
    bool event(QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    int gap() const { return m_size == Size::Full ? 20 : 4; }
    void placeCards();

    Size m_size;
    int m_unlinked = 0;
    QVector<ComponentCard> m_cards;
    QVector<QRect> m_cells; ///< by card
};

} // namespace gordian::ui
