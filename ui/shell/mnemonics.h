// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Alt mnemonics. Labels request one with '&', but which labels are visible together depends on state and
// language, and duplicates disable each other. So mnemonics are assigned on demand. GUI thread.

#include <QStringList>

class QMenu;
class QWidget;

namespace gordian::ui {

/// The first label to request a letter keeps it; later ones get a free letter of their text, or none.
QStringList withoutClashes(QStringList texts);

/// Covers all visible buttons, labels and tabs.
void assignMnemonics(QWidget &window);
void assignMnemonics(QMenu &menu);

} // namespace gordian::ui
