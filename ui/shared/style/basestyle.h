// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Draws controls that a stylesheet cannot render in palette colors without images: combo boxes, checkboxes,
// arrows. Based on Fusion. Owned by the QApplication; GUI thread.

#include <QProxyStyle>

namespace gordian::ui {

inline constexpr char kShowsMnemonics[] = "gordianShowsMnemonics";

class BaseStyle : public QProxyStyle {
    Q_OBJECT

public:
    BaseStyle();

    void drawComplexControl(ComplexControl control, const QStyleOptionComplex *option, QPainter *painter,
                            const QWidget *widget) const override;
    void drawControl(ControlElement element, const QStyleOption *option, QPainter *painter,
                     const QWidget *widget) const override;
    void drawPrimitive(PrimitiveElement element, const QStyleOption *option, QPainter *painter,
                       const QWidget *widget) const override;
    /// Outside menus, the Alt mnemonic is underlined only if the window's kShowsMnemonics is set.
    int styleHint(StyleHint hint, const QStyleOption *option, const QWidget *widget,
                  QStyleHintReturn *returned) const override;
    QSize sizeFromContents(ContentsType type, const QStyleOption *option, const QSize &size,
                           const QWidget *widget) const override;
};

} // namespace gordian::ui
