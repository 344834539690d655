// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Checks that apply to any screen. Each returns one line per problem among the visible widgets.

#include <QAbstractButton>
#include <QAbstractScrollArea>
#include <QAccessible>
#include <QLabel>
#include <QLayout>

namespace gordian::test {

inline QString describeWidget(const QWidget &widget)
{
    return QStringLiteral("%1 '%2' \"%3\" in %4")
        .arg(QLatin1String(widget.metaObject()->className()), widget.objectName(),
             widget.property("text").toString().left(60),
             QLatin1String(widget.parent()->metaObject()->className()));
}

/// Content may extend below a scroll area, but not beside it or outside any other parent.
inline bool isOutsideParent(const QWidget &widget)
{
    for (const QWidget *parent = widget.parentWidget(); parent && !parent->isWindow();
         parent = parent->parentWidget()) {
        const QRect bounds(widget.mapTo(parent, QPoint()), widget.size());
        if (qobject_cast<const QAbstractScrollArea *>(parent->parentWidget())) {
            return bounds.right() >= parent->width();
        }
        if (!parent->rect().contains(bounds)) {
            return true;
        }
    }
    return false;
}

inline QStringList clippedTexts(const QWidget &window)
{
    QStringList problems;
    for (const QWidget *widget : window.findChildren<QWidget *>()) {
        const bool hasText = !widget->property("text").toString().isEmpty()
            || widget->inherits("gordian::ui::FlowText") || widget->inherits("gordian::ui::Pill");
        if (!hasText || !widget->isVisible() || widget->inherits("QLineEdit")
            || widget->property("textVisible") == QVariant(false)) {
            continue;
        }
        const auto *label = qobject_cast<const QLabel *>(widget);
        const int height = widget->heightForWidth(widget->width());
        const bool wraps = label ? label->wordWrap() : height > 0;
        const bool isTooSmall = wraps ? height > widget->height()
                                      : widget->sizeHint().width() > widget->width()
                || widget->fontMetrics().height() > widget->height();
        if (isTooSmall || isOutsideParent(*widget)) {
            problems << QStringLiteral("clipped: ") + describeWidget(*widget);
        }
    }
    return problems;
}

inline QWidgetList visibleWidgetsOf(const QLayout *layout)
{
    QWidgetList widgets;
    for (int index = 0; layout && index < layout->count(); ++index) {
        if (QWidget *widget = layout->itemAt(index)->widget(); widget && widget->isVisible()) {
            widgets << widget;
        }
        widgets << visibleWidgetsOf(layout->itemAt(index)->layout());
    }
    return widgets;
}

/// Among the widgets of a layout: drawers and toasts are outside of one, and overlap by design.
inline QStringList overlappingSiblings(const QWidget &window)
{
    QStringList problems;
    for (const QWidget *parent : window.findChildren<QWidget *>()) {
        QWidgetList siblings = visibleWidgetsOf(parent->layout());
        while (!siblings.isEmpty()) {
            const QWidget *one = siblings.takeFirst();
            for (const QWidget *other : std::as_const(siblings)) {
                if (one->geometry().intersects(other->geometry())) {
                    problems
                        << QStringLiteral("%1 overlaps %2").arg(describeWidget(*one), describeWidget(*other));
                }
            }
        }
    }
    return problems;
}

inline QStringList unnamedControls(const QWidget &window)
{
    QStringList problems;
    for (QWidget *widget : window.findChildren<QWidget *>()) {
        const bool isTabStop = (widget->focusPolicy() & Qt::TabFocus) != 0 && !widget->focusProxy();
        if (isTabStop && widget->isVisible()
            && QAccessible::queryAccessibleInterface(widget)->text(QAccessible::Name).isEmpty()) {
            problems << QStringLiteral("no accessible name: ") + describeWidget(*widget);
        }
    }
    return problems;
}

} // namespace gordian::test
