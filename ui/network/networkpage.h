// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The Network view of a diagnosis: the verdict above the results of the network tests, or what the tests
// would send. It is computed on a worker, and only while it is visible. Owned by the main window; GUI thread;
// the investigation and the language outlive it.

#include "report/summary/networksummary.h"

#include <QScrollArea>

class QPushButton;

namespace gordian {
class Investigation;
}

namespace gordian::ui {

class EmptyState;
class Language;
class NetworkBoard;
class Panel;
class Pill;
class TextLabel;

class NetworkPage : public QScrollArea {
    Q_OBJECT

public:
    NetworkPage(Investigation &investigation, Language &language, QWidget *parent = nullptr);

    bool isSettled() const { return !m_isComputing; }

signals:
    void testsRequested();
    void fixRequested();

protected:
    void showEvent(QShowEvent *event) override;

private:
    void buildHeader();
    void invalidate();
    void compute();
    void showContent(const Narrative &narrative, const NetworkSummary &summary);
    void showEmptyState(bool isLive);

    Investigation &m_investigation;
    Language &m_language;
    QWidget *m_content;
    EmptyState *m_empty;
    QPushButton *m_run;
    ui::Panel *m_header; ///< qualified, because QFrame::Panel hides the name
    Pill *m_status;
    Pill *m_confirmed;
    TextLabel *m_headline;
    TextLabel *m_impact;
    TextLabel *m_totals;
    TextLabel *m_notChecked;
    QPushButton *m_runAgain;
    QPushButton *m_fix;
    NetworkBoard *m_board;
    bool m_isStale = true;
    bool m_isComputing = false;
};

} // namespace gordian::ui
