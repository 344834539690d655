// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/appearancesettings.h"

#include "shared/style/theme.h"

#include <QSettings>

namespace gordian::ui::AppearanceSettings {

namespace {

const QString kLanguageKey = QStringLiteral("look/language");
const QString kThemeKey = QStringLiteral("look/theme");
const QString kZoomKey = QStringLiteral("look/zoom");

} // namespace

QString language()
{
    return QSettings().value(kLanguageKey).toString();
}

void apply(Theme &theme)
{
    const QSettings settings;
    theme.setChoice(ThemeChoice(settings.value(kThemeKey).toInt()));
    theme.setZoom(settings.value(kZoomKey, 100).toInt());
}

void saveLanguage(const QString &code)
{
    QSettings().setValue(kLanguageKey, code);
}

void saveTheme(ThemeChoice choice)
{
    QSettings().setValue(kThemeKey, int(choice));
}

void saveZoom(int percent)
{
    QSettings().setValue(kZoomKey, percent);
}

} // namespace gordian::ui::AppearanceSettings
