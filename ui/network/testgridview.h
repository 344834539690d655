// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A matrix of test results. Only the visible cells are painted. Owned by its parent; GUI thread.

#include "report/summary/networksummary.h"
#include "shared/rowtable.h"

namespace gordian::ui {

class TextLabel;

class TestGridView : public RowTable {
    Q_OBJECT

public:
    TestGridView(const QString &name, QWidget *parent);

    void setGrid(const TestGrid &grid);
    const TestGrid &grid() const { return m_grid; }
    void selectCell(std::pair<int, int> cell);
    QSize sizeHint() const override;

signals:
    void cellSelected(int row, int column);

protected:
    void changeEvent(QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void measure();

    TestGrid m_grid;
    TextLabel *m_corner;
};

} // namespace gordian::ui
