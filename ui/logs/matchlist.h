// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The results of a log search, one row per matching line. Owned by the Logs page; GUI thread.

#include "logs/logsearch.h"
#include "shared/panel.h"

namespace gordian::ui {

class RowTable;

class MatchList : public Panel {
    Q_OBJECT

public:
    explicit MatchList(QWidget *parent = nullptr);

    /// `matches` is empty or has one entry per source.
    void setMatches(const QVector<LogSource> &sources, const QVector<SourceMatches> &matches);
    /// Selects the first listed match in `source`. False if it has none.
    bool selectSource(int source);
    /// Moves the selection, wrapping around.
    void step(int rows);

signals:
    void matchSelected(int source, int line);

private:
    struct Row {
        int source = 0;
        LogMatch match;
    };

    static QVariant describe(const LogSource &source, const LogMatch &match, int column, int role);
    void select(int row);

    QVector<Row> m_rows;
    RowTable *m_table;
    TextLabel *m_note;
};

} // namespace gordian::ui
