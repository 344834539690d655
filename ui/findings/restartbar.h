// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The runs and exits of one component over time. Owned by the inspector; GUI thread.

#include "drawing/timelinepicture.h"

#include <QWidget>

namespace gordian::ui {

/// A component's lane of the timeline. A plain value.
struct RunHistory {
    TimeAxis axis;
    QVector<TimelineRun> runs;
    QVector<qint64> exits;

    static RunHistory of(const Diagnosis &diagnosis, const GraphVertex &vertex);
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
