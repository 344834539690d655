// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "findings/outputbox.h"

#include "shared/style/theme.h"

#include <QMimeData>

namespace gordian::ui {

OutputBox::OutputBox(QWidget *parent) : QPlainTextEdit(parent)
{
    setObjectName(QStringLiteral("outputBox"));
    setTabChangesFocus(true);
    useFont(this, FontRole::Mono);
}

void OutputBox::submit()
{
    const QString text = toPlainText();
    clear();
    emit textSubmitted(text);
}

bool OutputBox::canInsertFromMimeData(const QMimeData *source) const
{
    return source->hasUrls() || source->hasText();
}

void OutputBox::insertFromMimeData(const QMimeData *source)
{
    if (const QUrl url = source->urls().value(0); url.isLocalFile()) {
        emit fileDropped(url.toLocalFile());
    } else if (document()->isEmpty()) {
        emit textSubmitted(source->text());
    } else {
        insertPlainText(source->text());
    }
}

void OutputBox::keyPressEvent(QKeyEvent *event)
{
    if ((event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        && event->modifiers().testFlag(Qt::ControlModifier)) {
        submit();
    } else {
        QPlainTextEdit::keyPressEvent(event);
    }
}

} // namespace gordian::ui
