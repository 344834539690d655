// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// One cell in detail: its hops, the rule or setting that drops the packets, and its tests. Owned by its
// parent; GUI thread.

#include "report/summary/networksummary.h"
#include "shared/panel.h"

class QPushButton;

namespace gordian::ui {

class HopDiagram;

class PathPanel : public Panel {
    Q_OBJECT

public:
    explicit PathPanel(QWidget *parent);

    /// An empty `test` is a pair that was not tested.
    void setTest(const ReportedTest &test, bool canReverse);

signals:
    void reverseRequested();

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    void addCounter();

    QPushButton *m_reverse;
    HopDiagram *m_hops;
    Health m_health = Health::Unknown;
    QWidget *m_drop;
    TextLabel *m_sentence;
    TextLabel *m_location;
    TextLabel *m_evidence;
    QWidget *m_counter;
    TextLabel *m_idle;
    TextLabel *m_results;
    QVector<std::pair<TextLabel *, TextLabel *>> m_figures; ///< label and number
};

} // namespace gordian::ui
