// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/help/shortcutspanel.h"

#include "shared/labels.h"
#include "shared/style/metrics.h"

#include <QAction>
#include <QFormLayout>
#include <QMainWindow>
#include <QMenu>
#include <QScrollArea>
#include <QVBoxLayout>

namespace gordian::ui {

ShortcutsPanel::ShortcutsPanel(const QMenu &mainMenu, QMainWindow &window) : QDialog(&window)
{
    setObjectName(QStringLiteral("shortcutsPanel"));
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Keyboard shortcuts"));
    auto *content = new QWidget;
    auto *form = new QFormLayout(content);
    form->setContentsMargins(kSpaceXl, kSpaceLg, kSpaceXl, kSpaceLg);
    form->setHorizontalSpacing(kSpaceXl);
    form->setVerticalSpacing(kSpaceXs);
    const auto menus = mainMenu.actions();
    for (const QAction *entry : menus) {
        addTitle(form, entry->text());
        addActions(form, entry->menu()->actions());
    }
    addTitle(form, tr("Focused item"));
    addActions(form, window.findChildren<QAction *>());
    addUnlisted(form);
    auto *scroll = new QScrollArea(this);
    scroll->setWidgetResizable(true);
    scroll->setWidget(content);
    scroll->setAccessibleName(windowTitle());
    auto *outer = new QVBoxLayout(this);
    outer->setContentsMargins(0, 0, 0, 0);
    outer->addWidget(scroll);
    resize(520, 600);
}

void ShortcutsPanel::addBuiltInKey(QFormLayout *form, const QString &keys, const QString &what)
{
    auto *key = new TextLabel(FontRole::Mono, this);
    key->setText(keys);
    key->setMinimumWidth(120);
    auto *text = new TextLabel(FontRole::Body, this);
    text->setText(what);
    form->addRow(key, text);
}

void ShortcutsPanel::addTitle(QFormLayout *form, const QString &text)
{
    auto *title = new TextLabel(FontRole::Strong, this);
    title->setText(QString(text).remove(QLatin1Char('&')));
    title->setContentsMargins(0, kSpaceSm, 0, 0);
    form->addRow(title);
}

void ShortcutsPanel::addActions(QFormLayout *form, const QList<QAction *> &actions)
{
    for (const QAction *action : actions) {
        const QString keys = action->shortcut().toString(QKeySequence::NativeText);
        const QString what = action->text().remove(QLatin1Char('&'));
        if (action->menu()) {
            addActions(form, action->menu()->actions());
        } else if (!keys.isEmpty() && action->isVisible() && !m_listed.contains(keys + what)) {
            m_listed.insert(keys + what);
            const auto *menu = qobject_cast<const QMenu *>(action->parent());
            const bool isNested = menu && action->actionGroup();
            addBuiltInKey(form, keys,
                          isNested ? menu->title().remove(u'&') + QStringLiteral(": ") + what : what);
        }
    }
}

// Keys that widgets handle without an action.
void ShortcutsPanel::addUnlisted(QFormLayout *form)
{
    addBuiltInKey(form, QStringLiteral("Enter"),
                  tr("Press the focused button, open a node, or show evidence for a finding"));
    addBuiltInKey(form, QStringLiteral("Alt"), tr("Show access keys"));
    addBuiltInKey(form, QStringLiteral("Menu"), tr("Context menu"));
    addTitle(form, tr("Nodes field"));
    addBuiltInKey(form, QStringLiteral("Enter"), tr("Connect"));
    addBuiltInKey(form, QStringLiteral("Shift+Enter"), tr("New line"));
    addBuiltInKey(form, QStringLiteral("Ctrl+Enter"), tr("Add the entered nodes"));
    addTitle(form, tr("Graph and timeline"));
    addBuiltInKey(form, QStringLiteral("← ↑ → ↓"), tr("Navigate"));
    addBuiltInKey(form, QStringLiteral("+ − 0"), tr("Zoom in, zoom out, zoom to fit"));
    addBuiltInKey(form, QStringLiteral("Esc"), tr("Clear the selection or close the evidence panel"));
}

} // namespace gordian::ui
