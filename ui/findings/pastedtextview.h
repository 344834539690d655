// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The diagnosis of pasted text: the annotated lines beside the hypotheses, the command that decides between
// them, and a box for its output. Owned by the view; GUI thread.

#include "findings/diagnosiscontext.h"

#include <QWidget>

class QPushButton;
class QScrollArea;

namespace gordian::ui {

class AnnotatedLines;
class CommandCard;
class ComponentStrip;
class DetailList;
class OpinionPanel;
class OutputBox;
class Panel;
class SectionHeading;
class SegmentedControl;
class TextLabel;
class VerdictBanner;

class PastedTextView : public QWidget {
    Q_OBJECT

public:
    explicit PastedTextView(QWidget *parent);

    void setContext(const DiagnosisContext &context);
    /// The text becomes a second tab.
    void setCompact(bool isCompact);
    /// What became of the last output; empty: no notice.
    void setNotice(Health tone, const QString &text);
    void focusOutput();
    VerdictBanner *banner() const { return m_banner; }
    OutputBox *output() const { return m_output; }
    void showOpinion();

signals:
    void activated(const gordian::ui::DetailLink &link);

private:
    void build();
    void connectSignals();
    void setQuestion(const DiagnosisContext &context);
    QString submitText() const;
    void showVerdictTab();

    bool m_isCompact = false;
    SegmentedControl *m_tabs;
    Panel *m_textPanel;
    QPushButton *m_add;
    AnnotatedLines *m_lines;
    QScrollArea *m_linesScroller;
    SectionHeading *m_stripHeading;
    ComponentStrip *m_strip;
    Panel *m_verdictPanel;
    QWidget *m_column;
    QScrollArea *m_scroller;
    VerdictBanner *m_banner;
    DetailList *m_hypotheses;
    SectionHeading *m_commandHeading;
    CommandCard *m_command;
    SectionHeading *m_outputHeading;
    TextLabel *m_notice;
    OutputBox *m_output;
    SectionHeading *m_fixHeading;
    DetailList *m_fix;
    DetailList *m_issues;
    OpinionPanel *m_opinion;
};

} // namespace gordian::ui
