// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The two matrices above the details of the selected cell. The matrices become tabs if they do not fit side
// by side. Owned by its parent; GUI thread.

#include "report/summary/networksummary.h"

#include <QWidget>

namespace gordian::ui {

class Panel;
class PathPanel;
class SegmentedControl;
class TestGridView;

class NetworkBoard : public QWidget {
    Q_OBJECT

public:
    explicit NetworkBoard(QWidget *parent);

    /// Selects the most relevant cell.
    void setSummary(const NetworkSummary &summary);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void arrange();
    void showCell(TestGridView *view, int row, int column);

    SegmentedControl *m_tabs;
    Panel *m_podsPanel;
    TestGridView *m_pods;
    Panel *m_servicesPanel;
    TestGridView *m_services;
    PathPanel *m_path;
    std::pair<int, int> m_reverseCell;
};

} // namespace gordian::ui
