// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The second page: activity per node, the verdict so far, and coverage gaps. Owned by the main window; GUI
// thread; the investigation and the language outlive it.

#include "progress/collectclock.h"

#include <QDateTime>
#include <QElapsedTimer>
#include <QTimer>
#include <QWidget>

class QAbstractItemView;
class QProgressBar;
class QPushButton;
class QStackedWidget;

namespace gordian {
class Investigation;
}

namespace gordian::ui {

class CollectTable;
class CommandsPanel;
class EmptyState;
class GapsPanel;
class Language;
class Panel;
class TextLabel;
class InterimVerdict;

class CollectPage : public QWidget {
    Q_OBJECT

public:
    CollectPage(Investigation &investigation, Language &language, QWidget *parent = nullptr);

    QAbstractItemView *nodeView() const; ///< its rows have NodeModel::IdRole
    bool isSettled() const { return !m_refresh.isActive(); }
    /// Duration of the last collection in milliseconds, without time at prompts; -1 for an opened case.
    qint64 elapsed() const { return m_clock.total(m_uptime.elapsed()); }

signals:
    void connectRequested();
    void findingsRequested();
    void rerunRequested();
    void retryRequested(const QStringList &nodes);
    void sudoRequested(); ///< see GapsPanel
    void nodeSelected(const QString &node);

protected:
    void showEvent(QShowEvent *event) override;

private:
    void buildUi();
    QLayout *buildHeader();
    void connectSignals();
    void retranslate();
    void refresh();
    void refreshSoon();
    void refreshHeader();
    void updateNodeTimer(const QString &node);
    QString titleText() const;
    QString stateText() const;
    QString remaining() const;

    Investigation &m_investigation;
    Language &m_language;
    QTimer m_refresh;
    QTimer m_tick;
    QElapsedTimer m_uptime;
    CollectClock m_clock;
    QDateTime m_runStart;
    int m_commands = 0;
    int m_done = 0;
    int m_total = 0;
    QStackedWidget *m_stack;
    EmptyState *m_empty;
    QPushButton *m_goConnect;
    TextLabel *m_title;
    TextLabel *m_state;
    QProgressBar *m_bar;
    QPushButton *m_cancel;
    QPushButton *m_rerun;
    InterimVerdict *m_banner;
    Panel *m_nodes;
    CollectTable *m_table;
    GapsPanel *m_gaps;
    CommandsPanel *m_commandList;
};

} // namespace gordian::ui
