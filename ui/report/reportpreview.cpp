// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "report/reportpreview.h"

#include "shared/style/metrics.h"

#include <QElapsedTimer>
#include <QScrollBar>
#include <QTextDocument>

namespace gordian::ui {

namespace {

constexpr int kSliceMilliseconds = 8;
constexpr int kResizedMilliseconds = 150;
constexpr int kFinalDelayMs = 15; // the document reports its new height from its own timer

/// A document neither shrinks an image to its width nor scales it smoothly.
DocumentPiece fitted(DocumentPiece piece, int width, qreal pixelRatio)
{
    if (auto *picture = std::get_if<DocumentPicture>(&piece)) {
        picture->size *= std::min(1.0, std::max(1, width) / qreal(picture->size.width()));
        picture->image = picture->image.scaledToWidth(qRound(picture->size.width() * pixelRatio),
                                                      Qt::SmoothTransformation);
    }
    return piece;
}

} // namespace

ReportPreview::ReportPreview(QWidget *parent) : QTextBrowser(parent)
{
    setOpenLinks(false);
    setProperty("paper", true);
    setObjectName(QStringLiteral("reportPreview"));
    setUndoRedoEnabled(false);
    // Wrapping at window width would redo the whole layout on every pixel of a resize.
    setLineWrapMode(QTextEdit::FixedPixelWidth);
    document()->setDocumentMargin(kSpaceXl);
    m_slice.setSingleShot(true);
    m_resized.setSingleShot(true);
    m_resized.setInterval(kResizedMilliseconds);
    connect(&m_slice, &QTimer::timeout, this, &ReportPreview::renderSlice);
    connect(&m_resized, &QTimer::timeout, this, &ReportPreview::refill);
}

void ReportPreview::setPieces(const QVector<DocumentPiece> &pieces)
{
    m_pieces = pieces;
    refill();
}

// Always reserves space for the scroll bar: showing or hiding it must not change the width. The focus
// frame takes some too.
int ReportPreview::paperWidth() const
{
    return std::max(1, contentsRect().width() - verticalScrollBar()->sizeHint().width() - kSpaceXs);
}

void ReportPreview::refill()
{
    m_resized.stop();
    if (!m_held) {
        m_scrolled = verticalScrollBar()->value();
    }
    m_held = m_held || !document()->isEmpty();
    viewport()->setUpdatesEnabled(!m_held);
    document()->clear();
    setLineWrapColumnOrWidth(paperWidth());
    m_next = 0;
    m_filling = true;
    m_slice.start(0);
}

void ReportPreview::renderSlice()
{
    QElapsedTimer spent;
    spent.start();
    if (m_held && verticalScrollBar()->maximum() >= m_scrolled + viewport()->height()) {
        reveal();
    }
    if (m_next == m_pieces.size()) {
        reveal();
        m_filling = false;
        return;
    }
    while (m_next < m_pieces.size() && !spent.hasExpired(kSliceMilliseconds)) {
        appendPiece(*document(),
                    fitted(m_pieces[m_next++], paperWidth() - 2 * kSpaceXl, devicePixelRatioF()));
    }
    m_slice.start(m_next == m_pieces.size() ? kFinalDelayMs : 0);
}

void ReportPreview::reveal()
{
    if (m_held) {
        m_held = false;
        verticalScrollBar()->setValue(m_scrolled);
        viewport()->setUpdatesEnabled(true);
    }
}

void ReportPreview::resizeEvent(QResizeEvent *event)
{
    QTextBrowser::resizeEvent(event);
    if (!m_pieces.isEmpty() && paperWidth() != lineWrapColumnOrWidth()) {
        m_resized.start();
    }
}

} // namespace gordian::ui
