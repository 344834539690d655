// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shared/commandtext.h"

#include "shared/exacttext.h"

#include <QClipboard>
#include <QEvent>
#include <QGuiApplication>

namespace gordian::ui {

CommandText::CommandText(QWidget *parent) : FlowText(FontRole::Mono, parent)
{
    setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    setFocusPolicy(Qt::ClickFocus); // keyboard focus should go to the Copy button
}

void CommandText::setCommand(const QString &command)
{
    // A final line break cannot be seen, and would run the command as soon as it is pasted.
    setPlainText(visibleLines(command.trimmed()));
    reserveHeight();
}

void CommandText::copyAll() const
{
    QGuiApplication::clipboard()->setText(text());
}

void CommandText::resizeEvent(QResizeEvent *event)
{
    FlowText::resizeEvent(event);
    reserveHeight();
}

void CommandText::changeEvent(QEvent *event)
{
    FlowText::changeEvent(event);
    if (event->type() == QEvent::FontChange) {
        reserveHeight();
    }
}

// A layout that is short of space ignores heightForWidth(), but not the minimum height.
void CommandText::reserveHeight()
{
    setMinimumHeight(testAttribute(Qt::WA_Resized) ? heightForWidth(width()) : 0);
}

} // namespace gordian::ui
