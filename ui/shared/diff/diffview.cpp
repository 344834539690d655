// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shared/diff/diffview.h"

#include "shared/diff/diffparts.h"
#include "shared/style/colors.h"
#include "shared/style/healthstyle.h"

#include <QEvent>
#include <QGuiApplication>
#include <QTextBlock>

namespace gordian::ui {

namespace {
constexpr int kTabColumns = 8;
}

DiffView::DiffView(const QString &diff, QWidget *parent, Meaning meaning)
    : FlowText(FontRole::Mono, parent),
      m_colors(document()),
      m_meaning(meaning)
{
    setObjectName(QStringLiteral("diff"));
    setPlainText(diff);
    m_colors.setDefinition(syntaxDefinition(QStringLiteral("diff"), {}));
    applyHangingIndent();
    recolor();
}

// A wrapped continuation must not look like a separate line, especially not like a context line.
void DiffView::applyHangingIndent()
{
    const int column = fontMetrics().horizontalAdvance(u'+');
    setTabStopDistance(kTabColumns * column);
    QTextBlockFormat hung;
    hung.setLeftMargin(2 * column);
    hung.setTextIndent(-2 * column);
    QTextCursor all(document());
    all.select(QTextCursor::Document);
    all.mergeBlockFormat(hung);
}

void DiffView::recolor()
{
    // The view's own palette has a transparent background.
    const QPalette look = QGuiApplication::palette();
    m_colors.setPalette(look);
    QList<QTextEdit::ExtraSelection> marks;
    const QVector<DiffPart> parts = diffParts(toPlainText().split(u'\n'));
    for (const DiffPart &part : parts) {
        const QTextBlock block = document()->findBlockByNumber(part.line);
        const Health health = m_meaning == Meaning::Drift
            ? (part.isAdded ? Health::Degraded : Health::Unknown)
            : (part.isAdded ? Health::Healthy : Health::Failed);
        QTextEdit::ExtraSelection mark;
        mark.cursor = QTextCursor(block);
        mark.cursor.movePosition(QTextCursor::EndOfBlock, QTextCursor::KeepAnchor);
        // A removed line of dashes is not a file header, despite the syntax definition.
        mark.format.setForeground(healthTextColor(health, look));
        marks.append(mark);
        if (part.length > 0) {
            mark.cursor.setPosition(block.position() + int(part.from));
            mark.cursor.setPosition(block.position() + int(part.from + part.length), QTextCursor::KeepAnchor);
            mark.format.setForeground(look.color(QPalette::WindowText));
            mark.format.setBackground(mix(look.color(QPalette::Window), healthColor(health, look), 0.25));
            mark.format.setFontUnderline(true);
            marks.append(mark);
        }
    }
    setExtraSelections(marks);
}

void DiffView::changeEvent(QEvent *event)
{
    FlowText::changeEvent(event);
    if (event->type() == QEvent::PaletteChange || event->type() == QEvent::ApplicationPaletteChange) {
        recolor();
    } else if (event->type() == QEvent::FontChange) {
        applyHangingIndent();
    }
}

} // namespace gordian::ui
