// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/windowkeys.h"

#include "shared/style/basestyle.h"
#include "shared/style/colors.h"
#include "shell/mnemonics.h"

#include <QAbstractButton>
#include <QApplication>
#include <QKeyEvent>
#include <QMenu>
#include <QPainter>

namespace gordian::ui {

namespace {

constexpr char kUsesMouse[] = "gordianUsesMouse";

/// Covers its parent until that loses focus.
class FocusRing : public QWidget {
public:
    explicit FocusRing(QWidget *area) : QWidget(area)
    {
        setAttribute(Qt::WA_TransparentForMouseEvents);
        resize(area->size());
        area->installEventFilter(this);
    }

private:
    bool eventFilter(QObject *, QEvent *event) override
    {
        if (event->type() == QEvent::Resize) {
            resize(parentWidget()->size());
        } else if (event->type() == QEvent::FocusOut) {
            hide();
            deleteLater();
        }
        return false;
    }
    void paintEvent(QPaintEvent *) override
    {
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(QPen(tokens().accent, 2));
        painter.drawRoundedRect(rect().adjusted(1, 1, -1, -1), 8, 8);
    }
};

enum class Underlines { Hidden, Shown };

void setUnderlines(QWidget &window, Underlines wanted)
{
    if (const bool shows = wanted == Underlines::Shown; window.property(kShowsMnemonics).toBool() != shows) {
        window.setProperty(kShowsMnemonics, shows);
        window.update();
    }
}

bool pressesButton(QWidget &widget, const QKeyEvent &key)
{
    auto *button = qobject_cast<QAbstractButton *>(&widget);
    const bool isEnter = key.key() == Qt::Key_Return || key.key() == Qt::Key_Enter;
    if (!button || !isEnter || (key.modifiers() & ~Qt::KeypadModifier) != Qt::NoModifier) {
        return false;
    }
    // A held key must not press the next button to get focus: that could apply a fix.
    if (!key.isAutoRepeat()) {
        button->click();
    }
    return true;
}

} // namespace

bool isUsingMouse(const QWidget &widget)
{
    return widget.window()->property(kUsesMouse).toBool();
}

WindowKeys::WindowKeys(QWidget &window) : QObject(&window)
{
    qApp->installEventFilter(this);
}

QWidget *WindowKeys::ownWidget(QObject *watched) const
{
    const QObject *above = watched;
    while (above && above != parent()) {
        above = above->parent();
    }
    return above ? qobject_cast<QWidget *>(watched) : nullptr;
}

void WindowKeys::trackFocus(QObject *watched, const QEvent &event)
{
    if (event.type() == QEvent::MouseButtonPress || event.type() == QEvent::ShortcutOverride) {
        parent()->setProperty(kUsesMouse, event.type() == QEvent::MouseButtonPress);
    } else if (QWidget *widget = event.type() == QEvent::FocusIn ? ownWidget(watched) : nullptr) {
        const Qt::FocusReason reason = static_cast<const QFocusEvent &>(event).reason();
        const bool needsRing = widget->inherits("QScrollArea") || widget->property("focusRing").toBool();
        if (needsRing && !isUsingMouse(*widget)
            && (reason == Qt::TabFocusReason || reason == Qt::BacktabFocusReason)) {
            (new FocusRing(widget))->show();
        }
    }
}

bool WindowKeys::eventFilter(QObject *watched, QEvent *event)
{
    trackFocus(watched, *event);
    const QEvent::Type type = event->type();
    const bool isKey =
        type == QEvent::KeyPress || type == QEvent::KeyRelease || type == QEvent::ShortcutOverride;
    QWidget *widget =
        isKey || type == QEvent::Show || type == QEvent::WindowDeactivate ? ownWidget(watched) : nullptr;
    if (!widget) {
        return false;
    }
    const auto *key = isKey ? static_cast<const QKeyEvent *>(event) : nullptr;
    if (auto *menu = qobject_cast<QMenu *>(widget); menu && type == QEvent::Show) {
        assignMnemonics(*menu);
    } else if (type == QEvent::WindowDeactivate
               || (type == QEvent::KeyRelease && key->key() == Qt::Key_Alt)) {
        setUnderlines(*widget->window(), Underlines::Hidden);
    } else if (type == QEvent::ShortcutOverride
               && (key->key() == Qt::Key_Alt || key->modifiers() == Qt::AltModifier)) {
        assignMnemonics(*widget->window()); // before shortcuts are matched
        setUnderlines(*widget->window(), Underlines::Shown);
    }
    return type == QEvent::KeyPress && pressesButton(*widget, *key);
}

} // namespace gordian::ui
