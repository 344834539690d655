// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The base of the page's rows and cards: painted text that wraps, and leads somewhere if it has a link. Much
// cheaper than labels in a layout. Owned by its parent; GUI thread.

#include "findings/detailrow.h"
#include "shared/style/theme.h"

#include <QAbstractButton>

class QPushButton;

namespace gordian::ui {

class PaintedButton : public QAbstractButton {
    Q_OBJECT

public:
    /// `texts` become the accessible name, and what the context menu copies.
    PaintedButton(const DetailLink &link, QStringList texts, QWidget *parent);

    int heightForWidth(int width) const override;
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return {1, 1}; }

signals:
    void activated(const gordian::ui::DetailLink &link);

protected:
    static constexpr int kMaxLines = 40;

    /// Returns the height. With a null `painter` it only measures.
    virtual int draw(QPainter *painter, int width) const = 0;
    /// Wraps untrusted text to the width of `area`, inside a word if necessary. Returns the height.
    static int drawText(QPainter *painter, const QRect &area, const QString &text, FontRole role,
                        const QColor &color, int maxLines = kMaxLines);
    static int textWidth(const QString &text, FontRole role);
    static void drawIcon(QPainter &painter, const QPoint &at, const QString &name, const QColor &color);

    void paintEvent(QPaintEvent *event) override;
    void changeEvent(QEvent *event) override;
    void contextMenuEvent(QContextMenuEvent *event) override;

private:
    mutable QSize m_measured; ///< layouts ask for the same width many times
};

QPushButton *namedButton(const QString &objectName, QWidget *parent);
/// Also sets the accessible name. Empty text hides the button.
void showButton(QAbstractButton *button, const QString &text);

} // namespace gordian::ui
