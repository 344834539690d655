// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Copyable text that wraps inside long words when needed: paths and commands have few spaces, and a label
// would be clipped or widen the page. Copying yields the original text.

#include "shared/style/theme.h"

#include <QTextEdit>

namespace gordian::ui {

class FlowText : public QTextEdit {
    Q_OBJECT

public:
    explicit FlowText(FontRole role, QWidget *parent = nullptr);

    QString text() const { return toPlainText(); }
    bool hasHeightForWidth() const override { return true; }
    int heightForWidth(int width) const override;
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void changeEvent(QEvent *event) override;
    void wheelEvent(QWheelEvent *event) override;
};

} // namespace gordian::ui
