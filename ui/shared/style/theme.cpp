// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shared/style/theme.h"

#include "shared/style/basestyle.h"
#include "shared/style/colors.h"
#include "shared/style/icons.h"
#include "shared/style/stylesheet.h"

#include <QAbstractButton>
#include <QApplication>
#include <QFontDatabase>
#include <QStyle>
#include <QWidget>

#include <algorithm>

namespace gordian::ui {

namespace {

constexpr char kFontRoleProperty[] = "gordianFontRole";
constexpr char kIconProperty[] = "gordianIcon";
constexpr qreal kBodyPixels = 13;
constexpr qreal kBodyPoints = 9.75; // 13 pixels at 96 dpi

/// Size in pixels at 100% zoom, and weight.
std::pair<qreal, QFont::Weight> typeOf(FontRole role)
{
    switch (role) {
    case FontRole::Label:
        return {11, QFont::DemiBold};
    case FontRole::Small:
    case FontRole::Mono:
        return {12, QFont::Normal};
    case FontRole::Medium:
        return {kBodyPixels, QFont::Medium};
    case FontRole::Strong:
        return {kBodyPixels, QFont::DemiBold};
    case FontRole::Title:
        return {15, QFont::DemiBold};
    case FontRole::Figure:
        return {18, QFont::DemiBold};
    case FontRole::Display:
        return {22, QFont::DemiBold};
    case FontRole::Body:
        break;
    }
    return {kBodyPixels, QFont::Normal};
}

QPalette paletteOf(const DesignTokens &colors)
{
    QPalette palette;
    const auto set = [&palette](QPalette::ColorRole role, const QColor &color) {
        palette.setColor(role, color);
    };
    set(QPalette::Window, colors.window);
    set(QPalette::WindowText, colors.text);
    set(QPalette::Base, colors.panel);
    set(QPalette::AlternateBase, colors.sunken);
    set(QPalette::Text, colors.text);
    set(QPalette::Button, colors.card);
    set(QPalette::ButtonText, colors.text);
    set(QPalette::BrightText, Qt::white);
    set(QPalette::ToolTipBase, colors.card);
    set(QPalette::ToolTipText, colors.text);
    set(QPalette::PlaceholderText, colors.mutedText);
    set(QPalette::Highlight, colors.primary);
    set(QPalette::HighlightedText, Qt::white);
    set(QPalette::Link, colors.accent);
    set(QPalette::LinkVisited, colors.accent);
    const QColor window(colors.window);
    const QColor text(colors.text);
    palette.setColor(QPalette::Light, mix(window, Qt::white, 0.5));
    palette.setColor(QPalette::Midlight, mix(window, text, 0.06));
    palette.setColor(QPalette::Mid, mix(window, text, 0.28));
    palette.setColor(QPalette::Dark, mix(window, text, 0.42));
    palette.setColor(QPalette::Shadow, mix(window, Qt::black, 0.7));
    for (const auto role :
         {QPalette::WindowText, QPalette::Text, QPalette::ButtonText, QPalette::HighlightedText}) {
        palette.setColor(QPalette::Disabled, role, mix(window, text, 0.48));
    }
    palette.setColor(QPalette::Disabled, QPalette::Highlight, mix(window, text, 0.2));
    return palette;
}

// Without a desktop platform theme Qt returns the style's default palette, not a user choice.
bool isDesktopPalette(const QApplication &application, const QPalette &palette)
{
    const QPalette standard = application.style()->standardPalette();
    return palette.color(QPalette::Window) != standard.color(QPalette::Window)
        || palette.color(QPalette::WindowText) != standard.color(QPalette::WindowText);
}

} // namespace

QPalette lightPalette()
{
    return paletteOf(lightTokens());
}

QPalette darkPalette()
{
    return paletteOf(darkTokens());
}

Theme::Theme(QApplication &application, Sheet sheet, QObject *parent)
    : QObject(parent),
      m_application(application),
      m_platformPalette(application.palette()),
      m_platformFont(application.font()),
      m_hasDesktopPalette(isDesktopPalette(application, application.palette())),
      m_sheet(sheet)
{
    application.setStyle(new BaseStyle);
    apply();
}

void Theme::setChoice(ThemeChoice choice)
{
    if (choice != m_choice) {
        m_choice = choice;
        apply();
    }
}

void Theme::setZoom(int percent)
{
    const int wanted = std::clamp(percent, 70, 250);
    if (wanted != m_zoom) {
        m_zoom = wanted;
        apply();
    }
}

void Theme::applyStyleSheet()
{
    m_sheet = Sheet::Immediate;
    m_application.setStyleSheet(styleSheetFor(effectivePalette()));
}

QPalette Theme::effectivePalette() const
{
    switch (m_choice) {
    case ThemeChoice::Light:
        return lightPalette();
    case ThemeChoice::Dark:
        return darkPalette();
    case ThemeChoice::System:
        break;
    }
    if (m_hasDesktopPalette) {
        return m_platformPalette;
    }
    return isDark(m_platformPalette) ? darkPalette() : lightPalette();
}

void Theme::apply()
{
    QFont font = m_platformFont;
    font.setFamilies({QStringLiteral("Inter"), m_platformFont.family()});
    font.setHintingPreference(QFont::PreferVerticalHinting);
    // Desktops default to at most 11 points; a larger font is the user's accessibility setting.
    const qreal platformSize = font.pointSizeF();
    font.setPointSizeF((platformSize > 11 ? platformSize : kBodyPoints) * m_zoom / 100.0);
    m_application.setFont(font);
    const QPalette palette = effectivePalette();
    m_application.setPalette(palette);
    if (m_sheet == Sheet::Immediate) {
        applyStyleSheet();
    }
    const auto widgets = QApplication::allWidgets();
    for (QWidget *widget : widgets) {
        if (const QVariant icon = widget->property(kIconProperty); icon.isValid()) {
            useIcon(qobject_cast<QAbstractButton *>(widget), icon.toString());
        }
        const QVariant role = widget->property(kFontRoleProperty);
        if (role.isValid()) {
            widget->setFont(fontFor(static_cast<FontRole>(role.toInt())));
        }
    }
    emit changed();
}

QFont fontFor(FontRole role)
{
    QFont font = QApplication::font();
    if (role == FontRole::Mono) {
        // Without ligatures, which would disguise the characters of a command.
        font.setFamilies(
            {QStringLiteral("JetBrains Mono"), QFontDatabase::systemFont(QFontDatabase::FixedFont).family()});
        font.setStyleHint(QFont::Monospace, QFont::PreferNoShaping);
    }
    const auto [pixels, weight] = typeOf(role);
    font.setPointSizeF(font.pointSizeF() * pixels / kBodyPixels);
    font.setWeight(weight);
    return font;
}

void useFont(QWidget *widget, FontRole role)
{
    widget->setProperty(kFontRoleProperty, static_cast<int>(role));
    widget->setFont(fontFor(role));
}

void useIcon(QAbstractButton *button, const QString &name)
{
    QPalette palette;
    if (button->property("primary").toBool()) {
        palette.setColor(QPalette::Active, QPalette::ButtonText, palette.color(QPalette::HighlightedText));
    }
    button->setProperty(kIconProperty, name);
    if (button->inherits("QPushButton")) {
        button->setIconSize({22, 16}); // Qt has no setting for the gap between icon and text
    }
    button->setIcon(actionIcon(name, palette));
}

void makeSunken(QWidget *frame)
{
    frame->setProperty("sunken", true);
}

void makePrimary(QWidget *button)
{
    button->setProperty("primary", true);
}

void makeFlat(QWidget *button)
{
    button->setProperty("quiet", true);
}

void makeFlush(QWidget *button)
{
    makeFlat(button);
    button->setProperty("flush", true);
}

void makeStrip(QWidget *frame)
{
    frame->setProperty("strip", true);
}

void makeCard(QWidget *frame)
{
    frame->setProperty("card", true);
}

} // namespace gordian::ui
