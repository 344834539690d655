// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shared/flowtext.h"

#include <QEvent>
#include <QTextDocument>
#include <QWheelEvent>

#include <cmath>
#include <memory>

namespace gordian::ui {

FlowText::FlowText(FontRole role, QWidget *parent) : QTextEdit(parent)
{
    setProperty("plain", true);
    setReadOnly(true);
    setAcceptRichText(false);
    setTabChangesFocus(true);
    setFrameShape(QFrame::NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setWordWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    setTextInteractionFlags(Qt::TextSelectableByMouse);
    document()->setDocumentMargin(0);
    viewport()->setAutoFillBackground(false);
    QSizePolicy policy(QSizePolicy::Expanding, QSizePolicy::Preferred);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
    useFont(this, role);
    // It has no label, so its text is its accessible name.
    connect(this, &QTextEdit::textChanged, this, [this] { setAccessibleName(toPlainText()); });
    // Layouts cache the height of the previous text.
    connect(document(), &QTextDocument::contentsChanged, this, &QWidget::updateGeometry);
}

int FlowText::heightForWidth(int width) const
{
    const int rim = 2; // the stylesheet border, which indicates focus
    const std::unique_ptr<QTextDocument> measured(document()->clone());
    measured->setDefaultFont(font());
    measured->setDocumentMargin(0);
    measured->setTextWidth(std::max(1, width - rim));
    return int(std::ceil(measured->size().height())) + rim;
}

QSize FlowText::sizeHint() const
{
    constexpr int kLetters = 40;
    const int width = fontMetrics().averageCharWidth() * kLetters;
    return {width, heightForWidth(width)};
}

QSize FlowText::minimumSizeHint() const
{
    constexpr int kLetters = 12;
    return {fontMetrics().averageCharWidth() * kLetters, fontMetrics().height()};
}

void FlowText::changeEvent(QEvent *event)
{
    QTextEdit::changeEvent(event);
    if (event->type() == QEvent::FontChange) {
        updateGeometry();
    }
}

// All text is visible: let the wheel scroll the page.
void FlowText::wheelEvent(QWheelEvent *event)
{
    event->ignore();
}

} // namespace gordian::ui
