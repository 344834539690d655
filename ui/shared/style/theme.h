// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The look of the whole application: palette, fonts and stylesheet. Applied to the
// QApplication; owned by main(); GUI thread. Under System a palette that the desktop chose (high contrast
// too) is kept as it is.

#include <QFont>
#include <QObject>
#include <QPalette>

class QAbstractButton;
class QApplication;
class QWidget;

namespace gordian::ui {

enum class ThemeChoice { System, Light, Dark };

enum class FontRole { Label, Small, Body, Medium, Strong, Title, Figure, Display, Mono };

class Theme : public QObject {
    Q_OBJECT

public:
    /// With a stylesheet set, Qt restyles a widget and its children whenever it is added to a layout:
    /// building the window first is much faster.
    enum class Sheet { Immediate, Later };

    explicit Theme(QApplication &application, Sheet sheet = Sheet::Immediate, QObject *parent = nullptr);
    void applyStyleSheet(); ///< ends Sheet::Later

    ThemeChoice choice() const { return m_choice; }
    void setChoice(ThemeChoice choice);
    int zoom() const { return m_zoom; }
    void setZoom(int percent); ///< 70 to 250

signals:
    void changed();

private:
    void apply();
    QPalette effectivePalette() const;

    QApplication &m_application;
    const QPalette m_platformPalette;
    const QFont m_platformFont;
    const bool m_hasDesktopPalette; ///< the palette is a desktop's choice, not a toolkit's default
    ThemeChoice m_choice = ThemeChoice::System;
    Sheet m_sheet;
    int m_zoom = 100;
};

QFont fontFor(FontRole role);
/// Gives `widget` the role's font and keeps it so when zoom or the platform's font changes.
void useFont(QWidget *widget, FontRole role);

/// Gives `button` an icon that follows the theme. Call it after makePrimary().
void useIcon(QAbstractButton *button, const QString &name);

/// Tags for the stylesheet.
void makePrimary(QWidget *button); ///< the main action on this page
void makeFlat(QWidget *button); ///< no frame until hovered
void makeFlush(QWidget *button); ///< quiet, its text in line with the text above it
void makeCard(QWidget *frame); ///< a raised area
void makeSunken(QWidget *frame); ///< code and quoted evidence
void makeStrip(QWidget *frame); ///< full width, above the related content

QPalette lightPalette();
QPalette darkPalette();

} // namespace gordian::ui
