// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The verdict above the graph or the workbench, with the inspector beside them; or pasted text with its
// hypotheses. Evidence, explanations and the list of all checks open on top and close with Escape. Depends on
// a case and a diagnosis, not an investigation, so an opened case, a test and a live run look alike. Owned by
// the page; GUI thread.

#include "findings/componentmenu.h"
#include "findings/diagnosiscontext.h"

#include <QPointer>
#include <QWidget>

class QPushButton;
class QScrollArea;
class QStackedWidget;

namespace gordian::ui {

class DetailList;
class DiagnosisPane;
class EvidenceView;
class FindingsPanel;
class GraphPanel;
class Inspector;
class Panel;
class PastedTextView;
class VerdictBanner;

class FindingsView : public QWidget {
    Q_OBJECT

public:
    explicit FindingsView(QWidget *parent = nullptr);

    void setContent(const FindingsContent &content, std::shared_ptr<const Phrases> phrases);
    /// Resets selection, filter, open views and scrolling for a new case.
    void resetSelection();
    /// By value: the widget that holds the link may be rebuilt.
    void follow(DetailLink link);
    void showVertex(const QString &vertex) { follow({DetailLink::Kind::Vertex, vertex}); }
    void openEvidence(const SourceRef &source);
    /// For output that is not part of the case.
    void openOutput(const Artifact &artifact, const SourceRef &source);
    bool isEvidenceOpen() const;
    bool isSettled() const;
    /// Selects the next check in the list of all checks, or with -1 the previous one.
    void stepFinding(int by);
    void setNotice(Health tone, const QString &text); ///< about pasted output
    void showOpinion();
    void copyAsMarkdown();
    void focusSearch();
    /// Closes the top layer.
    void goBack();
    void closeLayers();

    const Narrative &narrative() const { return m_context->narrative; }
    VerdictBanner *banner() const { return m_banner; }
    GraphPanel *graph() const { return m_graph; }
    Inspector *inspector() const { return m_inspector; }
    PastedTextView *pastedText() const { return m_text; } ///< null until it is first shown
    EvidenceView *evidence() const { return m_evidence; }
    FindingsPanel *findings() const { return m_findings; }

signals:
    void fixRequested(const QString &causeId, const QString &node);
    void tryAgainRequested(const QStringList &nodes);
    void diagnoseRequested();
    void secondOpinionRequested(const QString &followUp); ///< empty: a new conversation
    void briefRequested();
    void terminalRequested(const QString &node);
    void restartRequested(const QString &node, const QString &component);
    void runRequested(const QString &node, const QString &probe);
    void networkRequested();
    void changeRequested(const QString &id); ///< empty: all
    void runbookRequested(const QString &causeId);
    void textAdded(const QString &text);
    void fileAdded(const QString &path);

protected:
    void keyPressEvent(QKeyEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void build();
    void connectSignals();
    void request(const DetailLink &link);
    void select(const DetailLink &subject);
    void showMenu(const ComponentMenu::Target &target, const QPoint &where);
    void pushLayer(QWidget *layer);
    void updateBaseLayer();
    void updateDetails();
    void arrange();

    std::unique_ptr<const DiagnosisContext> m_context; ///< never null
    std::optional<bool> m_prefersText; ///< the user's choice between pasted text and the graph
    bool m_isDrawerOpen = false;
    QString m_rootCause; ///< "node/id" of the latest one
    QString m_openedOn; ///< the deepest failure, once the inspector has shown it
    DetailLink m_detailsSubject;
    QStackedWidget *m_layers;
    DiagnosisPane *m_main;
    VerdictBanner *m_banner;
    QPushButton *m_asText;
    QPushButton *m_openDrawer;
    GraphPanel *m_graph;
    Panel *m_detailsPanel;
    DetailList *m_details;
    QScrollArea *m_detailsScroller;
    Panel *m_findingsPanel;
    FindingsPanel *m_findings;
    Panel *m_evidencePanel;
    EvidenceView *m_evidence;
    Inspector *m_inspector;
    PastedTextView *m_text = nullptr;
    QVector<QPushButton *> m_backButtons;

    struct Covered {
        QWidget *layer = nullptr;
        QPointer<QWidget> focus;
    };
    QVector<Covered> m_backStack; ///< the base layer first
};

} // namespace gordian::ui
