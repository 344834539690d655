// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The nodes of a collection. A node that could not be diagnosed gets one line: the reason and a Retry button.
// Owned by the Collect page; GUI thread.

#include "progress/collectmodel.h"
#include "shared/rowtable.h"

namespace gordian::ui {

class CollectTable : public RowTable {
    Q_OBJECT

public:
    explicit CollectTable(QWidget *parent = nullptr);

    void setRows(const QVector<CollectRow> &rows);
    CollectRow currentRow() const; ///< the first one if none is selected
    QSize sizeHint() const override; ///< fits all rows
    QSize minimumSizeHint() const override { return sizeHint().boundedTo(RowTable::minimumSizeHint()); }

signals:
    void retryRequested(const QString &node);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void fitRows();
    void offerRetry(int row);

    CollectModel *m_model;
};

} // namespace gordian::ui
