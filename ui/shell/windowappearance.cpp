// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/windowappearance.h"

#include "shared/language.h"
#include "shared/style/theme.h"
#include "shell/appearancesettings.h"
#include "shell/windowactions.h"

#include <QAbstractScrollArea>
#include <QAction>
#include <QActionGroup>
#include <QScreen>
#include <QScrollBar>
#include <QSettings>
#include <QSplitter>

namespace gordian::ui {

namespace {
constexpr int kZoomStep = 10;
}

void connectAppearance(WindowActions &actions, Theme &theme, Language &language)
{
    actions.themeSystem->setData(int(ThemeChoice::System));
    actions.themeLight->setData(int(ThemeChoice::Light));
    actions.themeDark->setData(int(ThemeChoice::Dark));
    for (QAction *action : {actions.themeSystem, actions.themeLight, actions.themeDark}) {
        const auto choice = ThemeChoice(action->data().toInt());
        action->setChecked(choice == theme.choice());
        QObject::connect(action, &QAction::triggered, &actions, [&theme, choice] {
            theme.setChoice(choice);
            AppearanceSettings::saveTheme(choice);
        });
    }
    const auto languages = actions.languages->actions();
    for (QAction *action : languages) {
        const QString code = action->data().toString();
        action->setChecked(code == language.code());
        QObject::connect(action, &QAction::triggered, &actions, [&language, code] {
            language.setCode(code);
            AppearanceSettings::saveLanguage(code);
        });
    }
    const auto zoomTo = [&theme](int percent) {
        theme.setZoom(percent);
        AppearanceSettings::saveZoom(theme.zoom());
    };
    QObject::connect(actions.zoomIn, &QAction::triggered, &actions,
                     [&theme, zoomTo] { zoomTo(theme.zoom() + kZoomStep); });
    QObject::connect(actions.zoomOut, &QAction::triggered, &actions,
                     [&theme, zoomTo] { zoomTo(theme.zoom() - kZoomStep); });
    QObject::connect(actions.zoomReset, &QAction::triggered, &actions, [zoomTo] { zoomTo(100); });
}

void scrollToStart(const QWidget &pages)
{
    for (const QAbstractScrollArea *area : pages.findChildren<QAbstractScrollArea *>()) {
        area->verticalScrollBar()->triggerAction(QAbstractSlider::SliderToMinimum);
        area->horizontalScrollBar()->triggerAction(QAbstractSlider::SliderToMinimum);
    }
}

void restoreWindowGeometry(QWidget &window)
{
    const QSettings settings;
    if (!window.restoreGeometry(settings.value(QStringLiteral("window/geometry")).toByteArray())) {
        window.resize(QSize(1440, 900).boundedTo(window.screen()->availableSize() * 0.95));
    }
}

void restoreSplitters(const QWidget &window)
{
    const QSettings settings;
    const auto splitters = window.findChildren<QSplitter *>();
    for (QSplitter *splitter : splitters) {
        if (!splitter->objectName().isEmpty()) {
            splitter->restoreState(
                settings.value(QLatin1String("splitters/") + splitter->objectName()).toByteArray());
        }
    }
}

void saveLayout(const QWidget &window)
{
    QSettings settings;
    settings.setValue(QStringLiteral("window/geometry"), window.saveGeometry());
    const auto splitters = window.findChildren<QSplitter *>();
    for (const QSplitter *splitter : splitters) {
        if (!splitter->objectName().isEmpty()) {
            settings.setValue(QLatin1String("splitters/") + splitter->objectName(), splitter->saveState());
        }
    }
}

} // namespace gordian::ui
