// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "shared/pill.h"

#include "shared/labels.h"
#include "shared/style/colors.h"
#include "shared/style/icons.h"
#include "shared/style/metrics.h"

#include <QPainter>

namespace gordian::ui {

namespace {

constexpr int kPillIcon = 12;

QFont pillFont()
{
    QFont font = fontFor(FontRole::Small);
    font.setWeight(QFont::DemiBold);
    return font;
}

/// Foreground and background.
std::pair<QColor, QColor> pillColors(PillTone tone)
{
    const DesignTokens colors = tokens();
    switch (tone) {
    case PillTone::Outline:
        return {colors.text, colors.panel};
    case PillTone::Accent:
        return {colors.accent, colors.accentTint};
    case PillTone::Green:
        return {colors.green, colors.greenTint};
    case PillTone::Amber:
        return {colors.amber, colors.amberTint};
    case PillTone::Red:
        return {colors.red, colors.redTint};
    case PillTone::RootCause:
        return {Qt::white, colors.rootCause};
    case PillTone::Neutral:
        break;
    }
    return {colors.secondaryText, colors.fill};
}

} // namespace

QSize pillSize(const QString &text, const QString &icon)
{
    const QFontMetrics metrics(pillFont());
    return {metrics.horizontalAdvance(text) + 2 * kSpaceSm + (icon.isEmpty() ? 0 : kPillIcon + kSpaceXs),
            metrics.height() + kSpaceSm - 1};
}

void paintPill(QPainter &painter, const QRect &bounds, PillTone tone, const QString &text,
               const QString &icon)
{
    const auto [foreground, background] = pillColors(tone);
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(tone == PillTone::Outline ? tokens().stroke : background);
    painter.setBrush(background);
    const QRectF shape = QRectF(bounds).adjusted(0.5, 0.5, -0.5, -0.5);
    painter.drawRoundedRect(shape, shape.height() / 2, shape.height() / 2);
    QRect content = bounds.adjusted(kSpaceSm, 0, 0, 0);
    if (!icon.isEmpty()) {
        painter.drawPixmap(content.left(), bounds.top() + (bounds.height() - kPillIcon) / 2,
                           iconPixmap(icon, kPillIcon, foreground, painter.device()->devicePixelRatioF()));
        content.setLeft(content.left() + kPillIcon + kSpaceXs);
    }
    painter.setFont(pillFont());
    painter.setPen(foreground);
    painter.drawText(content, Qt::AlignVCenter, text);
    painter.restore();
}

Pill::Pill(QWidget *parent) : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
}

void Pill::setContent(PillTone tone, const QString &text, const QString &icon)
{
    m_tone = tone;
    m_text = safeText(text);
    m_icon = icon;
    setAccessibleName(m_text);
    updateGeometry();
    update();
}

void Pill::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    paintPill(painter, rect(), m_tone, m_text, m_icon);
}

} // namespace gordian::ui
