// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "drawing/designtokens.h"

namespace gordian {

DesignTokens lightTokens()
{
    return {.window = QColor(0xf1f2f5),
            .panel = QColor(0xffffff),
            .card = QColor(0xffffff),
            .sunken = QColor(0xf7f8fa),
            .fill = QColor(0xf1f2f5),
            .divider = QColor(0xe1e4ea),
            .stroke = QColor(0x848c9a),
            .text = QColor(0x161a22),
            .secondaryText = QColor(0x485060),
            .mutedText = QColor(0x626a79),
            .accent = QColor(0x3549cf),
            .accentTint = QColor(0xeceffe),
            .green = QColor(0x11733f),
            .greenTint = QColor(0xe7f6ed),
            .amber = QColor(0x8f5400),
            .amberTint = QColor(0xfff4db),
            .amberIcon = QColor(0xc27400),
            .red = QColor(0xbe2230),
            .redTint = QColor(0xfdeeef),
            .primary = QColor(0x3549cf),
            .rootCause = QColor(0xbe2230)};
}

DesignTokens darkTokens()
{
    return {.window = QColor(0x0d0f13),
            .panel = QColor(0x16191f),
            .card = QColor(0x1d2129),
            .sunken = QColor(0x111318),
            .fill = QColor(0x262b35),
            .divider = QColor(0x2e333e),
            .stroke = QColor(0x6f7888),
            .text = QColor(0xeceef2),
            .secondaryText = QColor(0xb4bbc8),
            .mutedText = QColor(0x98a0af),
            .accent = QColor(0x9dacff),
            .accentTint = QColor(0x212748),
            .green = QColor(0x56cf8e),
            .greenTint = QColor(0x14291f),
            .amber = QColor(0xf0b64e),
            .amberTint = QColor(0x2b2415),
            .amberIcon = QColor(0xf0b64e),
            .red = QColor(0xff8c8c),
            .redTint = QColor(0x321b20),
            .primary = QColor(0x4c5fe0),
            .rootCause = QColor(0xc92f3c)};
}

QColor DesignTokens::iconOf(Health health) const
{
    return health == Health::Degraded ? amberIcon : textOf(health);
}

QColor DesignTokens::textOf(Health health) const
{
    switch (health) {
    case Health::Healthy:
        return green;
    case Health::Degraded:
        return amber;
    case Health::Failed:
        return red;
    case Health::Blocked:
        return secondaryText;
    case Health::Unknown:
        break;
    }
    return mutedText;
}

QColor DesignTokens::tintOf(Health health) const
{
    switch (health) {
    case Health::Healthy:
        return greenTint;
    case Health::Degraded:
        return amberTint;
    case Health::Failed:
        return redTint;
    case Health::Blocked:
    case Health::Unknown:
        break;
    }
    return fill;
}

} // namespace gordian
