// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// The verdict above the graph or, if no cause is identified, above the workbench, with a switch between the
// two. Owned by the view; GUI thread.

#include "findings/diagnosiscontext.h"

#include <QWidget>

class QFrame;

namespace gordian::ui {

class ChangesBar;
class ComponentStrip;
class GraphPanel;
class Panel;
class SegmentedControl;
class VerdictBanner;
class WorkbenchView;

class DiagnosisPane : public QWidget {
    Q_OBJECT

public:
    explicit DiagnosisPane(QWidget *parent);

    /// `context` must stay valid until the next call.
    void setContext(const DiagnosisContext &context);
    /// Empty: none in the graph, and the deepest failure in the workbench.
    void setCurrent(const QString &vertex);
    void setNotice(Health tone, const QString &text); ///< about pasted output
    /// For a new case.
    void startFresh();
    void showGraph();
    bool showsWorkbench() const;
    bool isSettled() const;
    /// The graph or the workbench.
    QWidget *content() const;
    void focusContent();

    VerdictBanner *banner() const { return m_banner; }
    GraphPanel *graph() const { return m_graph; }

signals:
    void activated(const gordian::ui::DetailLink &link);
    void contentResized();
    void textAdded(const QString &text);
    void fileAdded(const QString &path);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void refresh();
    void createWorkbench();
    void showCurrent();

    const DiagnosisContext *m_context = nullptr;
    QString m_current;
    Panel *m_head;
    VerdictBanner *m_banner;
    SegmentedControl *m_switch;
    ComponentStrip *m_path;
    QFrame *m_separator;
    ChangesBar *m_changes;
    GraphPanel *m_graph;
    WorkbenchView *m_workbench = nullptr; ///< null until it is first shown
};

} // namespace gordian::ui
