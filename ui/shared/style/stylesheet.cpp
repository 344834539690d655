// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shared/style/stylesheet.h"

#include "shared/style/colors.h"

namespace gordian::ui {

namespace {

const char kStyleSheet[] = R"(
QPushButton, QToolButton[framed="true"] {
    background: @button; color: @buttonText; border: 1px solid @edge; border-radius: 6px; padding: 7px 13px;
    font-weight: 500;
}
QPushButton:hover, QToolButton[framed="true"]:hover { background: @hover; }
QPushButton:pressed { background: @pressed; }
QPushButton:focus { border: 2px solid @focus; padding: 6px 12px; }
QPushButton[dense="true"] { padding: 5px 6px; }
QPushButton[dense="true"]:focus { padding: 4px 5px; }
QPushButton:disabled { color: @disabled; background: transparent; border-color: @hairline; }
QPushButton:checked { background: @hover; border-color: @focus; }
QPushButton[primary="true"] { background: @accent; color: @accentText; border-color: @accent; font-weight: 600; }
QPushButton[primary="true"]:hover { background: @accentHover; }
QPushButton[primary="true"]:focus { border: 2px solid @text; padding: 6px 12px; }
QPushButton[primary="true"]:disabled { background: @hairline; color: @disabled; border-color: @hairline; }
QPushButton[quiet="true"], QToolButton[quiet="true"] {
    background: transparent; border: 1px solid transparent; border-radius: 6px; padding: 4px 8px; color: @link;
}
QPushButton[quiet="true"]:hover, QToolButton[quiet="true"]:hover { background: @hover; }
QPushButton[quiet="true"]:focus, QToolButton[quiet="true"]:focus { border: 2px solid @focus; padding: 3px 7px; }
QToolButton[quiet="true"]:checked { background: @hover; border-color: @focus; }
QToolButton[overlay="true"] { background: @base; }
QToolButton[quiet="true"][saysState="true"]:checked:!hover:!focus { background: transparent; border-color: transparent; }
QPushButton[flush="true"], QToolButton[flush="true"] { border-radius: 0; padding: 4px 8px 4px 0; }
QPushButton[flush="true"]:hover, QToolButton[flush="true"]:hover { background: transparent; text-decoration: underline; }
QPushButton[flush="true"]:focus, QToolButton[flush="true"]:focus {
    border: 1px solid transparent; border-bottom: 2px solid @focus; padding: 4px 8px 3px 0;
}
QPushButton::menu-indicator { subcontrol-origin: padding; subcontrol-position: right center; right: 2px; }
QPushButton[quiet="true"]:disabled { color: @disabled; }
QLineEdit, QPlainTextEdit, QTextEdit, QTextBrowser, QAbstractScrollArea[framed="true"] {
    background: @base; border: 1px solid @edge; border-radius: 6px; padding: 4px;
}
QLineEdit { padding: 6px 8px; }
QLineEdit:focus, QPlainTextEdit:focus, QTextEdit:focus, QTextBrowser:focus, QAbstractScrollArea[framed="true"]:focus {
    border: 2px solid @focus; padding: 3px;
}
QLineEdit:focus { padding: 5px 7px; }
QPlainTextEdit[frameless="true"], QPlainTextEdit[frameless="true"]:focus { border: none; padding: 0; }
QHeaderView[shaded="true"] { background: @sunken; border-top-left-radius: 7px; border-top-right-radius: 7px; }
QHeaderView[shaded="true"]::section { background: transparent; padding: 8px 0 8px 12px; }
QLineEdit:disabled { color: @disabled; background: transparent; }
QTextEdit[plain="true"] { background: transparent; border: 1px solid transparent; border-radius: 4px; padding: 0; }
QTextEdit[plain="true"]:focus { border: 1px solid @focus; padding: 0; }
QTextBrowser[paper="true"] { border: 2px solid transparent; border-radius: 9px; padding: 0; }
QTextBrowser[paper="true"]:focus { border-color: @focus; }
QFrame[panel="true"] { background: @base; border: 1px solid @hairline; border-radius: 10px; }
QFrame[sunken="true"] { background: @sunken; border: 1px solid @hairline; border-radius: 8px; }
QFrame[segments="true"] { background: @window; border: none; border-radius: 7px; }
QToolButton[segment="true"] {
    background: transparent; color: @muted; border: 1px solid transparent; border-radius: 5px; padding: 2px 6px;
}
QToolButton[segment="true"]:checked { background: @button; color: @text; border-color: @edge; }
QToolButton[segment="true"]:focus { border: 2px solid @focus; padding: 1px 5px; }
QFrame[card="true"] { background: @button; border: 1px solid @hairline; border-radius: 8px; }
QFrame[floating="true"] { background: @base; border: 1px solid @focus; border-radius: 8px; }
QFrame[strip="true"] { background: @base; border: none; border-bottom: 1px solid @hairline; }
QFrame[command="true"] { background: @sunken; border: 1px solid @hairline; border-radius: 6px; }
QFrame[rule="true"] { background: @hairline; border: none; }
QAbstractScrollArea::corner { background: transparent; border: none; }
QScrollArea { background: transparent; border: none; }
QSplitter::handle { background: transparent; }
QSplitter::handle:hover { background: @hairline; }
QScrollBar:vertical { background: transparent; width: 12px; margin: 0; }
QScrollBar:horizontal { background: transparent; height: 12px; margin: 0; }
QScrollBar::handle { background: @scroll; border-radius: 4px; margin: 2px; min-height: 28px; min-width: 28px; }
QScrollBar::handle:hover { background: @scrollHover; }
QScrollBar::add-line, QScrollBar::sub-line { width: 0; height: 0; }
QScrollBar::add-page, QScrollBar::sub-page { background: transparent; }
QAbstractItemView { selection-background-color: @selection; selection-color: @text; }
QTreeView[roomy="true"]::item { padding: 4px 6px; }
QTableView[roomy="true"]::item { padding: 4px 0; }
QHeaderView::section {
    background: @base; color: @muted; border: none; border-bottom: 1px solid @hairline; padding: 6px 3px;
}
QAbstractScrollArea[rows="true"] { background: transparent; border: none; margin-bottom: 6px; }
QTableView[rows="true"] QHeaderView::section { padding: 6px 0 6px 16px; }
QTableView[matrix="true"] QHeaderView, QTableView[matrix="true"] QHeaderView::section,
QTableView[matrix="true"] QTableCornerButton::section { background: @base; border: none; }
QPlainTextEdit[evidence="true"] { background: @sunken; border: 1px solid @hairline; border-radius: 8px; }
QPlainTextEdit[evidence="true"]:focus { border: 2px solid @focus; }
QTabWidget::pane { border: none; border-top: 1px solid @hairline; }
QTabBar { background: transparent; qproperty-drawBase: 0; }
QTabBar::tab {
    background: transparent; color: @muted; border: none; border-bottom: 2px solid transparent; padding: 7px 14px 6px 14px;
}
QTabBar::tab:hover { color: @text; background: @hover; }
QTabBar::tab:selected { color: @text; border-bottom-color: @focus; }
QTabBar[closed="true"]::tab:selected { color: @muted; border-bottom-color: transparent; }
QTabBar::tab:focus { color: @link; }
QProgressBar { background: @hairline; border: none; border-radius: 3px; }
QProgressBar::chunk { background: @focus; border-radius: 3px; }
QMenu { background: @button; color: @buttonText; border: 1px solid @edge; padding: 4px; }
QMenu::item { padding: 6px 24px 6px 12px; border-radius: 4px; }
QMenu::item:selected { background: @accent; color: @accentText; }
QMenu::item:disabled { color: @disabled; background: transparent; }
QMenu::separator { height: 1px; background: @hairline; margin: 4px 8px; }
QToolTip { background: @button; color: @buttonText; border: 1px solid @edge; padding: 4px; }
QFrame[popup="true"] { background: @base; border: 1px solid @edge; }
)";

} // namespace

QString styleSheetFor(const QPalette &palette)
{
    const QColor window = palette.color(QPalette::Window);
    const QColor text = palette.color(QPalette::WindowText);
    const QColor accent = palette.color(QPalette::Highlight);
    const QVector<std::pair<QString, QString>> values = {
        // Longer names first: @buttonText must not be taken for @button.
        {QStringLiteral("@buttonText"), palette.color(QPalette::ButtonText).name()},
        {QStringLiteral("@button"), palette.color(QPalette::Button).name()},
        {QStringLiteral("@accentHover"), mix(accent, text, 0.14).name()},
        {QStringLiteral("@accentText"), palette.color(QPalette::HighlightedText).name()},
        {QStringLiteral("@accent"), accent.name()},
        {QStringLiteral("@scrollHover"), mix(window, text, 0.4).name()},
        {QStringLiteral("@scroll"), mix(window, text, 0.24).name()},
        {QStringLiteral("@disabled"), palette.color(QPalette::Disabled, QPalette::WindowText).name()},
        {QStringLiteral("@hairline"), hairline(palette).name()},
        {QStringLiteral("@pressed"), mix(palette.color(QPalette::Button), text, 0.14).name()},
        {QStringLiteral("@hover"), mix(palette.color(QPalette::Button), text, 0.07).name()},
        {QStringLiteral("@window"), window.name()},
        {QStringLiteral("@focus"), tokens(palette).accent.name()},
        {QStringLiteral("@selection"), tokens(palette).accentTint.name()},
        {QStringLiteral("@sunken"), tokens(palette).sunken.name()},
        {QStringLiteral("@muted"), mutedText(palette).name()},
        {QStringLiteral("@edge"), borderColor(palette).name()},
        {QStringLiteral("@base"), palette.color(QPalette::Base).name()},
        {QStringLiteral("@link"), palette.color(QPalette::Link).name()},
        {QStringLiteral("@text"), text.name()},
    };
    QString sheet = QString::fromLatin1(kStyleSheet);
    for (const auto &[name, value] : values) {
        sheet.replace(name, value);
    }
    return sheet;
}

} // namespace gordian::ui
