// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/savedlook.h"

#include "shared/theme.h"

#include <QSettings>

namespace gordian::ui::SavedLook {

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

void keepLanguage(const QString &code)
{
    QSettings().setValue(kLanguageKey, code);
}

void keepTheme(ThemeChoice choice)
{
    QSettings().setValue(kThemeKey, int(choice));
}

void keepZoom(int percent)
{
    QSettings().setValue(kZoomKey, percent);
}

} // namespace gordian::ui::SavedLook
