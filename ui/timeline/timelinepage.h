// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What ran, exited and changed, as a chart above a table of the same events. Does no work while hidden. Owned
// by the window; GUI thread; the investigation and the language outlive it.

#include "core/fact.h"

#include <QWidget>

class QComboBox;
class QPushButton;
class QSplitter;

namespace gordian {
class Investigation;
}

namespace gordian::ui {

class EmptyState;
class Language;
class Panel;
class RowTable;
class SegmentedControl;
class TimelineLegend;
class TimelineModel;
class TimelineView;

class TimelinePage : public QWidget {
    Q_OBJECT

public:
    TimelinePage(Investigation &investigation, Language &language, QWidget *parent = nullptr);

    bool isSettled() const { return !m_isStale || !isVisible(); }

signals:
    void componentRequested(const QString &node, const QString &component); ///< empty component: the node
    void evidenceRequested(const gordian::SourceRef &source);

protected:
    void showEvent(QShowEvent *event) override;

private:
    void buildUi();
    void connectSignals();
    void retranslate();
    void reload();
    void listNodes();
    void applySpan();
    void showSelection(int row);
    void openEvidence(int row);

    Investigation &m_investigation;
    Language &m_language;
    bool m_isStale = true;
    bool m_isSpanChosen = false; ///< otherwise it follows the events
    TimelineModel *m_model;
    EmptyState *m_empty;
    QSplitter *m_splitter;
    Panel *m_chartPanel;
    Panel *m_eventsPanel;
    QComboBox *m_node;
    SegmentedControl *m_span;
    TimelineView *m_view;
    TimelineLegend *m_legend;
    QPushButton *m_showComponent;
    QPushButton *m_open;
    RowTable *m_table;
};

} // namespace gordian::ui
