// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Layout helpers that both views of the Fix page use. GUI thread.

#include <QScrollArea>

namespace gordian::ui {

inline constexpr int kFixSidebarWidth = 288;

/// Scrolls `content` vertically on the background of `parent`.
QScrollArea *makeScrollArea(QWidget *content, QWidget *parent);
/// Widgets are deleted later, because one of them may be emitting a signal.
void removeRows(QLayout &layout);
/// Tab visits the controls in `areas` in turn, after `previous`. Qt would put rows created later at the end.
void orderTabStops(QWidget *previous, const QWidgetList &areas);

} // namespace gordian::ui
