// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// All collected logs, files and command output, with one search. Does no work while hidden. Owned by the
// window; GUI thread; the investigation and the language outlive it.

#include "logs/logsearch.h"

#include <QFutureWatcher>
#include <QTimer>
#include <QWidget>

class QLineEdit;
class QSplitter;

namespace gordian {
class Investigation;
}

namespace gordian::ui {

class EmptyState;
class EvidenceView;
class Language;
class MatchList;
class Panel;
class SourceTree;

class LogsPage : public QWidget {
    Q_OBJECT

public:
    LogsPage(Investigation &investigation, Language &language, QWidget *parent = nullptr);
    ~LogsPage() override;

    bool isSettled() const;
    EvidenceView *evidence() const { return m_viewer; }

public slots:
    void search(const QString &text);
    /// Ends the search and opens `location`.
    void showSource(const gordian::SourceRef &location);
    void focusSearch();

protected:
    void showEvent(QShowEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    void buildUi();
    void invalidate();
    void reload();
    void startSearch();
    void showMatches(const QVector<SourceMatches> &matches);
    void open(int source, const SourceRef &location);

    Investigation &m_investigation;
    Language &m_language;
    QVector<LogSource> m_sources;
    int m_current = -1; ///< the source in the viewer
    SourceRef m_chosen; ///< null until the user chooses: the most relevant log is shown
    bool m_isStale = true;
    bool m_isSearching = false;
    bool m_isNewQuery = false; ///< its first match opens; a repeated search leaves the viewer alone
    QTimer m_reload;
    QFutureWatcher<SourceMatches> m_search;
    EmptyState *m_empty;
    QSplitter *m_columns;
    Panel *m_sidebar;
    QSplitter *m_rows;
    MatchList *m_results;
    Panel *m_viewerPanel;
    QLineEdit *m_query;
    SourceTree *m_tree;
    EvidenceView *m_viewer;
};

} // namespace gordian::ui
