// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Helpers that create layouts, and that replace their widgets at run time. GUI thread.

#include <QBoxLayout>

namespace gordian::ui {

/// The layout of `parent`, which owns it.
QHBoxLayout *rowLayout(QWidget *parent, int spacing, const QMargins &margins = {});
QVBoxLayout *columnLayout(QWidget *parent, int spacing, const QMargins &margins = {});
/// To be added to another layout, which then owns it.
QHBoxLayout *rowLayout(int spacing);
QVBoxLayout *columnLayout(int spacing);

/// Safe to call from a signal of one of the widgets.
void discardWidgets(QLayout &layout);
/// Makes Tab follow the layout. By default, widgets that were created later come last in the window.
void orderTabsByLayout(QWidget &root);

} // namespace gordian::ui
