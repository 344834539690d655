// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shared/style/colors.h"

#include <algorithm>
#include <cmath>

namespace gordian::ui {

namespace {

double linear(double channel)
{
    return channel <= 0.03928 ? channel / 12.92 : std::pow((channel + 0.055) / 1.055, 2.4);
}

double worstContrast(const QColor &color, const QPalette &palette)
{
    return std::min(contrast(color, palette.color(QPalette::Base)),
                    contrast(color, palette.color(QPalette::Window)));
}

} // namespace

double luminance(const QColor &color)
{
    return 0.2126 * linear(color.redF()) + 0.7152 * linear(color.greenF()) + 0.0722 * linear(color.blueF());
}

double contrast(const QColor &one, const QColor &other)
{
    const double a = luminance(one);
    const double b = luminance(other);
    return (std::max(a, b) + 0.05) / (std::min(a, b) + 0.05);
}

bool isDark(const QPalette &palette)
{
    return luminance(palette.color(QPalette::Window)) < luminance(palette.color(QPalette::WindowText));
}

QColor mix(const QColor &one, const QColor &other, double share)
{
    const auto between = [share](float a, float b) {
        return static_cast<float>(a * (1 - share) + b * share);
    };
    return QColor::fromRgbF(between(one.redF(), other.redF()), between(one.greenF(), other.greenF()),
                            between(one.blueF(), other.blueF()));
}

QColor readable(const QColor &wanted, const QPalette &palette, double ratio)
{
    const QColor end = isDark(palette) ? QColor(Qt::white) : QColor(Qt::black);
    QColor best = wanted;
    constexpr int kSteps = 40;
    for (int step = 0; step <= kSteps; ++step) {
        const QColor tried = mix(wanted, end, double(step) / kSteps);
        if (worstContrast(tried, palette) >= ratio) {
            return tried;
        }
        if (worstContrast(tried, palette) > worstContrast(best, palette)) {
            best = tried;
        }
    }
    return best;
}

DesignTokens tokens(const QPalette &palette)
{
    const QColor window = palette.color(QPalette::Window);
    const QColor text = palette.color(QPalette::WindowText);
    DesignTokens colors = isDark(palette) ? darkTokens() : lightTokens();
    if (window == colors.window || window == colors.panel) {
        return colors;
    }
    colors.window = window;
    colors.panel = colors.card = palette.color(QPalette::Base);
    colors.sunken = colors.fill = mix(colors.panel, window, 0.6);
    colors.text = text;
    colors.primary = palette.color(QPalette::Highlight);
    colors.accent = palette.color(QPalette::Link);
    for (QColor *color : {&colors.secondaryText, &colors.mutedText, &colors.accent, &colors.green,
                          &colors.amber, &colors.red}) {
        *color = readable(*color, palette, kTextContrast);
    }
    for (QColor *color : {&colors.stroke, &colors.amberIcon}) {
        *color = readable(*color, palette, kShapeContrast);
    }
    constexpr double kHighContrast = 20; // black on white, or the reverse: the user needs visible lines
    colors.divider = contrast(window, text) > kHighContrast ? colors.stroke : mix(window, text, 0.16);
    return colors;
}

QColor mutedText(const QPalette &palette)
{
    return tokens(palette).mutedText;
}

QColor hairline(const QPalette &palette)
{
    return tokens(palette).divider;
}

QColor borderColor(const QPalette &palette)
{
    return readable(mix(palette.color(QPalette::Window), palette.color(QPalette::WindowText), 0.28), palette,
                    1.6);
}

} // namespace gordian::ui
