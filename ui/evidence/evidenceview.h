// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The evidence viewer: one artifact with its command, exit status, parts, and text with the relevant lines.
// Read-only. Owned by the page it opens in; GUI thread; indexing and searching run on workers.

#include "core/artifact.h"
#include "core/fact.h"
#include "evidence/evidencepage.h"
#include "evidence/evidencesearch.h"
#include "evidence/evidencetexts.h"
#include "shared/style/syntaxcolors.h"

#include <QFutureWatcher>
#include <QWidget>

class QComboBox;
class QLabel;
class QLineEdit;
class QToolButton;

namespace gordian::ui {

class EvidenceEditor;
class EvidenceHeader;
class ViewOptionsBar;

/// Per-line limit when full lines are requested.
inline constexpr qsizetype kLongLineBytes = 256 * 1024;

/// Artifact and location to show.
struct EvidenceRequest {
    Artifact artifact;
    QString nodeName;
    QString title; ///< probe title
    QString syntax; ///< Probe::syntax
    SourceRef source; ///< relevant section and lines
    bool isStderr = false; ///< `source` refers to standard error
};

class EvidenceView : public QWidget {
    Q_OBJECT

public:
    explicit EvidenceView(QWidget *parent = nullptr);
    ~EvidenceView() override;

    void open(const EvidenceRequest &request, const Phrases &phrases);
    /// For a page with its own navigation and search: hides Close and Find, and passes on the search keys.
    void embedInPage();
    /// Highlights the text that such a page searches for.
    void setHighlight(const QString &text);
    /// Changes the language; keeps the position.
    void setPhrases(const Phrases &phrases);
    const EvidenceRequest &request() const { return m_request; }
    EvidenceEditor *editor() const { return m_editor; }
    /// The 1-based lines of the part in view, and those of it on the page.
    const LineRange &partLines() const { return m_partRange; }
    int hitCount() const { return int(m_search.hits().size()); }
    int currentHit() const { return m_hit; }
    bool isBusy() const { return m_indexing || m_filtering || m_search.isRunning(); }
    QString markdown() const;
    /// The raw line; empty if there is no such line.
    QString wholeLine(int line) const;

    /// Case-dependent extras, set after opened().
    struct Offer {
        QString command; ///< equivalent node command
        bool canFollow = false;
    };
    void setLiveActions(const Offer &offer);
    /// Newer output of the probe being followed. Deferred while the user has scrolled up or has a selection.
    void showNewer(const Artifact &artifact, const Phrases &phrases);

public slots:
    void focusSearch();
    void findNext();
    void findPrevious();
    void showEarlier();
    void showLater();
    void copyAsMarkdown();
    void stopFollowing();

signals:
    void closeRequested();
    void opened();
    void followingChanged(bool isFollowing);
    void terminalRequested(const QString &node);

protected:
    void keyPressEvent(QKeyEvent *event) override;
    void changeEvent(QEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void buildTools();
    void connectSignals();
    void retranslate();
    void selectPart(int number);
    void index(const QByteArray &bytes);
    void indexed(const LineIndex &index);
    void filter();
    void showLines();
    void showPage(const EvidencePage &page);
    void startSearch();
    void goToHit(int number);
    void updateCount();
    void updatePager();

    EvidenceRequest m_request;
    QVector<EvidencePart> m_parts;
    LineIndex m_index;
    LineRange m_partRange;
    PageLimits m_limits;
    QFutureWatcher<LineIndex> m_indexer;
    bool m_indexing = false;
    QFutureWatcher<QVector<int>> m_filterWatcher;
    std::shared_ptr<std::atomic_bool> m_filtering; ///< set while filtering; true cancels it
    QString m_command;
    EvidenceSearch m_search;
    int m_hit = -1;

    EvidenceHeader *m_head;
    QComboBox *m_part;
    QToolButton *m_copy;
    ViewOptionsBar *m_reading;
    QWidget *m_findBar;
    QLineEdit *m_find;
    QLabel *m_count;
    QToolButton *m_previous;
    QToolButton *m_next;
    QToolButton *m_case;
    EvidenceEditor *m_editor;
    QWidget *m_pager;
    QToolButton *m_earlier;
    QToolButton *m_later;
    QToolButton *m_whole;
    QLabel *m_range;
    std::unique_ptr<SyntaxColors> m_highlighter;
};

} // namespace gordian::ui
