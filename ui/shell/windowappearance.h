// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Window appearance as the user left it: theme, language, zoom, size and splitters. GUI thread.

class QWidget;

namespace gordian::ui {

class Language;
class Theme;
class WindowActions;

/// The View menu shows and changes them; both outlive `actions`.
void connectAppearance(WindowActions &actions, Theme &theme, Language &language);
/// Every list and text in it, for a new case.
void scrollToStart(const QWidget &pages);
void restoreWindowGeometry(QWidget &window);
void restoreSplitters(const QWidget &window);
void saveLayout(const QWidget &window);

} // namespace gordian::ui
