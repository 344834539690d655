// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// Parts of the rows that the delegates of lists draw. GUI thread.

#include "shared/style/theme.h"

class QAbstractItemDelegate;
class QPainter;
class QStyleOptionViewItem;
class QTreeWidget;

namespace gordian::ui {

/// One column without a frame or an indent, whose groups open with a click.
void configureGroupedList(QTreeWidget &list, QAbstractItemDelegate *delegate);

/// With the selection and the focus. Returns the rectangle for the content.
QRect paintRowBackground(QPainter &painter, const QStyleOptionViewItem &option, bool isHeading);

/// Elides it, and returns its width. Small text is muted.
int paintText(QPainter &painter, const QRect &box, const QVariant &text, FontRole role, int flags = 0);

/// At the right end of `box`: whether the row is open, and `count` unless it is empty. Shortens `box` by
/// them.
void paintExpander(QPainter &painter, QRect &box, int side, bool isOpen, const QString &count);

} // namespace gordian::ui
