// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Chooses an item of an open menu with the mouse. GUI thread.

#include <QMenu>
#include <QTest>

namespace gordian::test {

/// Moves the pointer onto the item first: Qt 6.8 ignores a click in a menu over which it has not moved.
inline void clickItem(QMenu *menu, QAction *item)
{
    constexpr int kMoves = 8; // QMenu takes up to six for jitter
    const QPoint center = menu->actionGeometry(item).center();
    for (int left = kMoves - 1; left >= 0; --left) {
        const QPoint at = center - QPoint(left, 0);
        QMouseEvent move(QEvent::MouseMove, at, menu->mapToGlobal(at), Qt::NoButton, {}, {});
        QCoreApplication::sendEvent(menu, &move);
    }
    QTest::mouseClick(menu, Qt::LeftButton, {}, center);
}

} // namespace gordian::test
