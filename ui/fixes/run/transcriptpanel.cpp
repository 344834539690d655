// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fixes/run/transcriptpanel.h"

#include "shared/style/colors.h"
#include "shared/style/theme.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollBar>

namespace gordian::ui {

TranscriptPanel::TranscriptPanel(const FixRunLog &log, QWidget *parent)
    : Panel(parent),
      m_text(new QPlainTextEdit(this)),
      m_copy(new QPushButton(this))
{
    const DesignTokens dark = darkTokens();
    setObjectName(QStringLiteral("transcript"));
    setStyleSheet(QStringLiteral("#transcript { background: %1; border-color: %2; }"
                                 "QFrame[rule=\"true\"], QPushButton:hover { background: %2; }"
                                 "QLabel, QPushButton { color: %3; }"
                                 "QPlainTextEdit { background: %1; border: 2px solid %1; border-radius: 9px; "
                                 "padding: 4px 4px 4px 10px; }"
                                 "QPlainTextEdit:focus, QPushButton:focus { border-color: %4; }")
                      .arg(dark.sunken.name(), dark.divider.name(), dark.text.name(), dark.accent.name()));
    m_text->setObjectName(QStringLiteral("fixRunLog"));
    m_text->setReadOnly(true);
    m_text->setUndoRedoEnabled(false);
    m_text->setTabChangesFocus(true);
    m_text->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    useFont(m_text, FontRole::Mono);
    body()->addWidget(m_text);
    m_copy->setObjectName(QStringLiteral("copyTranscript"));
    makeFlat(m_copy);
    addTool(m_copy);
    connect(m_copy, &QPushButton::clicked, this,
            [this] { QGuiApplication::clipboard()->setText(m_text->toPlainText()); });
    // The end stays in view as text arrives or the panel shrinks, unless the user has scrolled up.
    QScrollBar *bar = m_text->verticalScrollBar();
    connect(
        bar, &QScrollBar::rangeChanged, this,
        [bar, end = 0]() mutable {
            if (bar->value() >= std::exchange(end, bar->maximum())) {
                bar->setValue(end);
            }
        },
        Qt::QueuedConnection);
    connect(&log, &FixRunLog::cleared, m_text, &QPlainTextEdit::clear);
    // A language switch writes the whole text again, which looks like scrolling up.
    connect(
        &log, &FixRunLog::cleared, bar, [bar] { bar->setValue(bar->maximum()); }, Qt::QueuedConnection);
    connect(&log, &FixRunLog::appended, this, &TranscriptPanel::append);
}

void TranscriptPanel::retranslate()
{
    setTitle(tr("Transcript"));
    m_text->setAccessibleName(tr("Node output"));
    m_copy->setText(tr("Copy"));
    m_copy->setAccessibleName(tr("Copy the transcript"));
}

void TranscriptPanel::append(const QString &text, FixRunLog::Kind kind)
{
    const DesignTokens dark = darkTokens();
    const QColor byKind[] = {dark.mutedText, dark.text, dark.amber, dark.secondaryText, dark.green, dark.red};
    QTextCharFormat format;
    format.setForeground(byKind[int(kind)]);
    QTextCursor end(m_text->document());
    end.movePosition(QTextCursor::End);
    end.insertText(text, format);
}

} // namespace gordian::ui
