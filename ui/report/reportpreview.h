// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The report preview. Qt lays out a whole document at once, which takes a second for ten nodes, so pieces are
// appended a few at a time to keep the UI responsive. Owned by the report page; GUI thread.

#include "report/document/documentpieces.h"

#include <QTextBrowser>
#include <QTimer>

namespace gordian::ui {

class ReportPreview : public QTextBrowser {
    Q_OBJECT

public:
    explicit ReportPreview(QWidget *parent = nullptr);

    /// Replaces the content and keeps the scroll position.
    void setPieces(const QVector<DocumentPiece> &pieces);
    /// Fully loaded and laid out at the current width.
    bool isSettled() const { return !m_filling && !m_resized.isActive(); }

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void refill();
    void renderSlice();
    void reveal();
    int paperWidth() const;

    QVector<DocumentPiece> m_pieces;
    qsizetype m_next = 0;
    QTimer m_slice;
    QTimer m_resized;
    int m_scrolled = 0; ///< last scroll position
    bool m_filling = false;
    bool m_held = false; ///< keep the old view until the new content reaches as far down
};

} // namespace gordian::ui
