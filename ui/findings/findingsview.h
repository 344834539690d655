// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The value-driven findings view: headline on top, proof below it, then the graph (or pasted text) beside the
// inspector, with timeline and list in a drawer. Evidence and cause details open as full-width overlays and
// close with Escape. Depends on a case and a diagnosis, not an investigation, so an opened case, a test and a
// live run look alike. GUI thread.

#include "findings/componentmenu.h"
#include "findings/findingscontent.h"
#include "findings/inspectorwriter.h"

#include <QPointer>
#include <QWidget>

#include <memory>

class QSplitter;
class QStackedWidget;
class QToolButton;

namespace gordian::ui {

class ChangesBar;
class CycleCard;
class Drawer;
class EvidenceView;
class FindingsPanel;
class GraphPanel;
class Inspector;
class EvidenceStrip;
class VerdictBanner;

class FindingsView : public QWidget {
    Q_OBJECT

public:
    explicit FindingsView(QWidget *parent = nullptr);

    void setContent(const FindingsContent &content, std::shared_ptr<const Phrases> phrases);
    /// Resets selection, filter, open views and scrolling for a new case.
    void resetSelection();
    void openEvidence(const SourceRef &source);
    bool isEvidenceOpen() const;
    QString markdown() const;
    QByteArray saveState() const;
    void restoreState(const QByteArray &state);

    const Narrative &narrative() const { return m_narrative; }
    ChangesBar *changes() const { return m_changes; }
    VerdictBanner *banner() const { return m_banner; }
    GraphPanel *graph() const { return m_graph; }
    Inspector *inspector() const { return m_inspector; }
    Inspector *reasons() const { return m_reasons; } ///< details of one cause
    Inspector *pastedText() const { return m_text; }
    EvidenceView *evidence() const { return m_evidence; }
    Drawer *drawer() const { return m_drawer; }
    FindingsPanel *findings() const { return m_findings; }

public slots:
    void showNode(const QString &node);
    void showVertex(const QString &vertex);
    void showCause(const QString &id);
    void nextFinding();
    void previousFinding();
    void copyAsMarkdown();
    void focusSearch();
    /// Closes the top overlay: evidence, then a cause.
    void goBack();

signals:
    void fixRequested(const QString &causeId, const QString &node);
    void tryAgainRequested(const QStringList &nodes);
    void diagnoseRequested();
    void pasteRequested(); ///< of the output of a suggested command
    void terminalRequested(const QString &node);
    void restartRequested(const QString &node, const QString &component);
    void layoutChanged();

protected:
    void keyPressEvent(QKeyEvent *event) override;
    void changeEvent(QEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void build();
    void connectSignals();
    void connectEvidence();
    void takeStep(NextStep::Kind kind);
    void showMenu(const ComponentMenu::Target &target, const QPoint &where);
    void pushOverlay(QWidget *with);
    void closeOverlay();
    void arrange();
    void layoutSidebar();
    void inspect(Inspector *inspector, const InspectorSubject &subject);
    void rewrite();
    void retranslate();

    FindingsContent m_content;
    Narrative m_narrative;
    std::shared_ptr<const Phrases> m_phrases;
    VerdictBanner *m_banner;
    ChangesBar *m_changes;
    EvidenceStrip *m_proof;
    GraphPanel *m_graph;
    Inspector *m_text;
    Inspector *m_reasons;
    EvidenceView *m_evidence;
    QStackedWidget *m_picture; ///< the graph, or the pasted text
    QStackedWidget *m_layers; ///< the columns, or an overlay
    QWidget *m_side;
    CycleCard *m_cycle;
    Inspector *m_inspector;
    FindingsPanel *m_findings;
    Drawer *m_drawer;
    QToolButton *m_asGraph;
    QToolButton *m_withDetails;
    QSplitter *m_columns;
    QSplitter *m_rows;

    struct Covered {
        QWidget *layer = nullptr;
        QPointer<QWidget> focus;
    };
    QVector<Covered> m_backStack; ///< goBack() history, most recent first
};

} // namespace gordian::ui
