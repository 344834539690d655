// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/pagestack.h"

#include "shell/windowkeys.h"

#include <QVBoxLayout>

namespace gordian::ui {

namespace {

/// The page's last focused widget, else its preferred one, else the first focusable one.
QWidget *focusFor(QWidget &page)
{
    const auto takesFocus = [](const QWidget *widget) {
        return widget->isVisible() && widget->isEnabled() && (widget->focusPolicy() & Qt::TabFocus) != 0;
    };
    if (QWidget *before = page.focusWidget(); before && takesFocus(before)) {
        return before;
    }
    // No focus proxy: Tab would stop at the page itself and skip the widgets before the proxy.
    for (QWidget *wanted : page.findChildren<QWidget *>()) {
        if (wanted->property("firstFocus").toBool() && wanted->isVisible()) {
            return wanted;
        }
    }
    QWidget *next = page.nextInFocusChain();
    while (next != &page && !(page.isAncestorOf(next) && takesFocus(next))) {
        next = next->nextInFocusChain();
    }
    return next;
}

} // namespace

PageStack::PageStack(QWidget *parent) : QWidget(parent)
{
    (new QVBoxLayout(this))->setContentsMargins(0, 0, 0, 0);
}

void PageStack::setCurrent(QWidget *page)
{
    QWidget *left = std::exchange(m_current, page);
    if (left == page) {
        return;
    }
    if (layout()->indexOf(page) < 0) {
        layout()->addWidget(page);
    }
    const bool hadFocus = left && left->isVisible() && isAncestorOf(window()->focusWidget());
    if (hadFocus) {
        setFocus(); // else hiding moves focus and the page loses its focus widget
    }
    if (left) {
        left->hide();
    }
    page->show();
    if (isVisible()) {
        layout()->activate();
    }
    if (hadFocus) {
        QWidget *target = focusFor(*page);
        const bool showsRing = target->inherits("QAbstractButton") || target->inherits("QAbstractItemView");
        if (!showsRing || !isUsingMouse(*this)) {
            target->setFocus();
        }
    }
}

} // namespace gordian::ui
