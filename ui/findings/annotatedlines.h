// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Pasted text with a note under each significant passage. A click opens the passage in the evidence viewer.
// Owned by its parent; GUI thread.

#include "findings/diagnosiscontext.h"

#include <QWidget>

namespace gordian::ui {

class AnnotatedLines : public QWidget {
    Q_OBJECT

public:
    explicit AnnotatedLines(QWidget *parent);

    void setContext(const DiagnosisContext &context);
    int lineCount() const { return m_lineCount; }

signals:
    void activated(const gordian::ui::DetailLink &link);

private:
    int m_lineCount = 0;
};

} // namespace gordian::ui
