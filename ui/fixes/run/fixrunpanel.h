// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The current fix, from preview to completion: planned actions, progress, output, and buttons for the next
// step. Displays the presenter's state. Owned by the Fix page; GUI thread.

#include "fixes/run/fixrunpresenter.h"

#include <QWidget>

class QBoxLayout;
class QProgressBar;
class QPushButton;
class QScrollArea;
class QVBoxLayout;

namespace gordian::ui {

class ConfirmationBar;
class HealthBadge;
class FixRunCard;
class Panel;
class Pill;
class TranscriptPanel;
class TextLabel;

class FixRunPanel : public QWidget {
    Q_OBJECT

public:
    explicit FixRunPanel(FixRunPresenter &presenter, QWidget *parent = nullptr);

signals:
    void connectRequested();
    void reportRequested();
    void graphRequested(const QString &node);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void buildUi();
    QWidget *buildHeader();
    QWidget *buildButtons();
    void connectSignals();
    void retranslate();
    void refresh();
    void rebuild();
    void showStates();
    void showProgress();
    void follow(int action);
    void showButtons();
    TextLabel *addText(const QString &text, bool isHeading);
    void addVerification(const FixRunPreview &sheet);

    FixRunPresenter &m_presenter;
    TextLabel *m_title;
    TextLabel *m_effect;
    Pill *m_progress;
    HealthBadge *m_badge;
    TextLabel *m_headline;
    TextLabel *m_detail;
    QProgressBar *m_busy;
    QScrollArea *m_scroll = nullptr;
    QWidget *m_sheet = nullptr;
    QVBoxLayout *m_rows = nullptr;
    QVector<FixRunCard *> m_cards;
    FixRunCard *m_verification = nullptr;
    Panel *m_steps;
    TranscriptPanel *m_transcript;
    QScrollArea *m_details = nullptr;
    QBoxLayout *m_split = nullptr; ///< the steps and the transcript
    QPushButton *m_apply;
    QPushButton *m_resume;
    QPushButton *m_rerun;
    QPushButton *m_takeOver;
    QPushButton *m_rollback;
    QPushButton *m_stop;
    QPushButton *m_ask;
    QPushButton *m_graph;
    QPushButton *m_report;
    QPushButton *m_confirm;
    QPushButton *m_close;
    ConfirmationBar *m_confirmation = nullptr;
    QString m_shown; ///< the plan shown by the cards
    QVector<FixRunAction> m_shownActions;
    FixRunPresenter::Phase m_shownPhase = FixRunPresenter::Phase::None;
};

} // namespace gordian::ui
