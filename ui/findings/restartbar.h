// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The runs and exits of one component over time. Owned by the inspector; GUI thread.

#include "core/diagnosis.h"

#include <QWidget>

namespace gordian::ui {

/// A plain value. A run whose end is unknown has no length.
struct RunHistory {
    QDateTime from;
    QDateTime to;
    QVector<std::pair<QDateTime, QDateTime>> runs;
    QVector<QDateTime> exits;

    static RunHistory of(const QVector<TimelineEvent> &timeline, const GraphVertex &vertex);
};

class RestartBar : public QWidget {
    Q_OBJECT

public:
    using QWidget::QWidget;

    /// Hidden if the component never exited.
    void setHistory(const RunHistory &history);
    QSize sizeHint() const override { return {200, fontMetrics().height() + 16}; }

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    RunHistory m_history;
};

} // namespace gordian::ui
