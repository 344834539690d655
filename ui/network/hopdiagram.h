// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The hops of one path, grouped by node. If they do not fit one row, each node gets its own. Owned by its
// parent; GUI thread.

#include "report/summary/networksummary.h"

#include <QWidget>

namespace gordian::ui {

class HopDiagram : public QWidget {
    Q_OBJECT

public:
    explicit HopDiagram(QWidget *parent);

    void setHops(const QVector<ReportedHop> &hops);
    bool hasHeightForWidth() const override { return true; }
    int heightForWidth(int available) const override;

    /// The center of the hop with the drop, if no other row is below it.
    std::optional<int> dropPosition() const;

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    QVector<QRect> boxes(int available) const;

    QVector<ReportedHop> m_hops;
};

} // namespace gordian::ui
