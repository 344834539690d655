// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A row of component cards joined by arrows. Each card is a button. Owned by its parent; GUI thread.

#include "report/componentstate.h"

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
    const QVector<ComponentCard> &cards() const { return m_cards; }

signals:
    void componentRequested(const QString &node, const QString &component);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    Size m_size;
    int m_unlinked = 0;
    QVector<ComponentCard> m_cards;
};

} // namespace gordian::ui
