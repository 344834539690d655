// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "findings/findingsview.h"

#include "core/text/join.h"
#include "evidence/evidenceview.h"
#include "findings/causedetails.h"
#include "findings/detaillist.h"
#include "findings/findingspanel.h"
#include "findings/inspector.h"
#include "findings/opinionpanel.h"
#include "findings/outputbox.h"
#include "findings/paintedbutton.h"
#include "findings/pastedtextview.h"
#include "findings/verdictbanner.h"
#include "findings/workbench/diagnosispane.h"
#include "graph/graphpanel.h"
#include "graph/graphview.h"
#include "report/summary/annotatedtext.h"
#include "shared/labels.h"
#include "shared/layouts.h"
#include "shared/panel.h"
#include "shared/style/metrics.h"

#include <QApplication>
#include <QClipboard>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QStackedWidget>

namespace gordian::ui {

namespace {

constexpr int kInspectorWidth = 336;

/// An unreachable node gets a single row, not one per check.
QVector<Finding> listedChecks(const DiagnosisContext &context)
{
    QVector<Finding> findings = context.diagnosis.findings;
    findings.removeIf([](const Finding &finding) {
        return finding.reason == UnknownReason::NodeNotReached
            || finding.reason == UnknownReason::NotApplicable;
    });
    for (const UnreachableNode &node : context.narrative.unreached) {
        Finding line;
        line.id = QStringLiteral("reached");
        line.node = node.node;
        line.says = {{{QStringLiteral("en"), QStringLiteral("{why}")}},
                     {{QStringLiteral("why"), node.why.title}}};
        findings << line;
    }
    return findings;
}

QStringList unreachableIds(const Narrative &narrative)
{
    QStringList nodes;
    std::ranges::transform(narrative.unreached, std::back_inserter(nodes), &UnreachableNode::node);
    return nodes;
}

} // namespace

FindingsView::FindingsView(QWidget *parent)
    : QWidget(parent),
      m_layers(new QStackedWidget(this)),
      m_main(new DiagnosisPane(m_layers)),
      m_banner(m_main->banner()),
      m_asText(namedButton(QStringLiteral("findingsAsText"), m_banner)),
      m_openDrawer(namedButton(QStringLiteral("findingsDetails"), m_banner)),
      m_graph(m_main->graph()),
      m_detailsPanel(new Panel(m_layers)),
      m_details(new DetailList(m_detailsPanel)),
      m_detailsScroller(verticalScroller(m_details)),
      m_findingsPanel(new Panel(m_layers)),
      m_findings(new FindingsPanel(m_findingsPanel)),
      m_evidencePanel(new Panel(m_layers)),
      m_evidence(new EvidenceView(m_evidencePanel)),
      m_inspector(new Inspector(this))
{
    build();
    setContent({}, std::make_shared<const Phrases>(QString()));
    connectSignals();
}

void FindingsView::build()
{
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
    m_banner->addTool(m_asText);
    m_banner->addTool(m_openDrawer);
    m_layers->addWidget(m_main);
    m_detailsScroller->setObjectName(QStringLiteral("verdictDetails"));
    m_evidencePanel->body()->setContentsMargins(kSpaceXs, kSpaceXs, kSpaceXs, kSpaceXs);
    m_findingsPanel->body()->setContentsMargins(kSpaceXs, 0, kSpaceXs, kSpaceXs);
    for (const auto &[panel, content] : {std::pair<Panel *, QWidget *>{m_detailsPanel, m_detailsScroller},
                                         {m_findingsPanel, m_findings},
                                         {m_evidencePanel, m_evidence}}) {
        panel->body()->addWidget(content);
        panel->setFocusProxy(content);
        m_layers->addWidget(panel);
    }
    for (Panel *panel : {m_detailsPanel, m_findingsPanel}) {
        QPushButton *back = namedButton(
            panel == m_detailsPanel ? QStringLiteral("detailsBack") : QStringLiteral("checksBack"), panel);
        makeFlat(back);
        panel->addTool(back);
        connect(back, &QPushButton::clicked, this, &FindingsView::goBack);
        m_backButtons << back;
    }
}

void FindingsView::connectSignals()
{
    connect(m_main, &DiagnosisPane::activated, this, &FindingsView::follow);
    connect(m_main, &DiagnosisPane::textAdded, this, &FindingsView::textAdded);
    connect(m_main, &DiagnosisPane::fileAdded, this, &FindingsView::fileAdded);
    connect(m_main, &DiagnosisPane::contentResized, this, [this] {
        if (m_isDrawerOpen) {
            QMetaObject::invokeMethod(this, &FindingsView::arrange, Qt::QueuedConnection);
        }
    });
    connect(m_details, &DetailList::activated, this, &FindingsView::follow);
    connect(m_inspector, &Inspector::activated, this, &FindingsView::follow);
    connect(m_inspector, &Inspector::closeRequested, this, [this] {
        select({});
        m_layers->currentWidget() == m_main ? m_main->focusContent() : m_layers->currentWidget()->setFocus();
    });
    connect(m_asText, &QPushButton::clicked, this, [this] { follow({DetailLink::Kind::PastedText}); });
    connect(m_openDrawer, &QPushButton::clicked, this, [this] {
        m_isDrawerOpen = !m_isDrawerOpen;
        arrange();
        if (m_isDrawerOpen) {
            m_inspector->setFocus();
        }
    });
    connect(m_graph, &GraphPanel::currentChanged, this, [this](const QString &vertex) {
        select({DetailLink::Kind::Vertex, vertex});
    });
    connect(m_graph, &GraphPanel::vertexActivated, this, [this](const QString &vertex) {
        showVertex(vertex);
        m_inspector->setFocus();
    });
    connect(m_graph, &GraphPanel::cycleRequested, this, [this] { follow({DetailLink::Kind::Cycles}); });
    connect(m_graph, &GraphPanel::menuRequested, this, [this](const QString &vertex, const QPoint &where) {
        if (const ComponentCard *card = m_context->card(vertex)) {
            showMenu({card->node, card->component, m_context->words.on(card->name, {card->node})}, where);
        }
    });
    connect(m_findings, &FindingsPanel::currentChanged, this, [this] {
        if (const Finding *finding = m_findings->current()) {
            select({DetailLink::Kind::Vertex, finding->node + u'/' + finding->component});
        }
    });
    connect(m_findings, &FindingsPanel::menuRequested, this,
            [this](const Finding &finding, const QPoint &where) {
                showMenu({finding.node, finding.component, m_context->words.in(finding.says)}, where);
            });
    connect(m_findings, &FindingsPanel::activated, this, [this] {
        if (const Finding *finding = m_findings->current()) {
            openEvidence(finding->evidence.value(0).source);
        }
    });
    connect(m_evidence, &EvidenceView::closeRequested, this, &FindingsView::goBack);
}

void FindingsView::setContent(const FindingsContent &content, std::shared_ptr<const Phrases> phrases)
{
    m_context = std::make_unique<const DiagnosisContext>(content, std::move(phrases));
    const DiagnosisContext &context = *m_context;
    m_main->setContext(context);
    // A node or component that was selected for an earlier failure would hide a new root cause.
    if (const CauseVerdict cause = context.diagnosis.causes.value(0);
        content.diagnosisPhase == DiagnosisPhase::Completed && isStatedCause(cause) && !cause.isOtherIssue) {
        const QString key = cause.node + u'/' + cause.id;
        if (const QString earlier = std::exchange(m_rootCause, key); !earlier.isEmpty() && earlier != key) {
            m_graph->startFresh();
            select({});
        }
    }
    m_findings->setFindings(listedChecks(context), content.names, *context.phrases);
    m_findingsPanel->setTitle(tr("All checks"));
    m_inspector->setOtherIssues(InspectorPage::otherIssues(context));
    m_inspector->opinion()->setContext(context);
    DetailLink subject = m_inspector->page().subject;
    if (std::exchange(m_openedOn, context.deepestFailure) != context.deepestFailure && subject.isNull()
        && m_main->showsWorkbench()) {
        subject = {DetailLink::Kind::Vertex, context.deepestFailure};
    }
    m_inspector->setPage(InspectorPage::of(context, subject));
    for (QPushButton *back : std::as_const(m_backButtons)) {
        showButton(back, tr("Back"));
    }
    if (isEvidenceOpen()) {
        m_evidence->setPhrases(*context.phrases);
    }
    updateDetails();
    updateBaseLayer();
}

void FindingsView::resetSelection()
{
    m_backStack.clear();
    m_prefersText.reset();
    m_detailsSubject = {};
    m_layers->setCurrentWidget(m_main);
    delete std::exchange(m_text, nullptr);
    m_findings->startFresh();
    m_openedOn.clear();
    m_rootCause.clear();
    m_main->startFresh();
    select({});
}

void FindingsView::showOpinion()
{
    closeLayers();
    if (m_layers->currentWidget() == m_text) {
        m_text->showOpinion();
    } else {
        m_isDrawerOpen = true;
        arrange();
    }
}

void FindingsView::updateBaseLayer()
{
    const bool showsText =
        narrative().acceptsText && m_prefersText.value_or(isPastedText(m_context->content.shown));
    if (showsText && !m_text) {
        m_text = new PastedTextView(m_layers);
        m_layers->addWidget(m_text);
        connect(m_text, &PastedTextView::activated, this, &FindingsView::follow);
        connect(m_text->output(), &OutputBox::textSubmitted, this, &FindingsView::textAdded);
        connect(m_text->output(), &OutputBox::fileDropped, this, &FindingsView::fileAdded);
    }
    if (showsText) {
        m_text->setContext(*m_context);
    }
    QWidget *base = showsText ? static_cast<QWidget *>(m_text) : m_main;
    if (m_backStack.isEmpty()) {
        m_layers->setCurrentWidget(base);
    } else {
        m_backStack.first().layer = base;
    }
    arrange();
    orderTabsByLayout(*m_main);
}

void FindingsView::updateDetails()
{
    const DetailPage page = CauseDetails::page(*m_context, m_detailsSubject);
    m_detailsPanel->setTitle(page.title);
    m_detailsScroller->setAccessibleName(dotSeparated({tr("Details"), page.title}));
    m_details->setGroups(page.groups);
    orderTabsByLayout(*m_detailsPanel);
    if (page.groups.isEmpty()) {
        m_backStack.removeIf([this](const Covered &covered) { return covered.layer == m_detailsPanel; });
        if (m_layers->currentWidget() == m_detailsPanel) {
            goBack();
        }
    }
}

// Without a layout, because the drawer shares the main panel: below the banner, beside the graph.
void FindingsView::arrange()
{
    constexpr int kCompactHeight =
        760; // below it, the chain and the inspector would leave the graph too small
    const bool isCompact = window()->width() < kCompactWidth || window()->height() < kCompactHeight;
    const QWidget *top = m_layers->currentWidget();
    const bool isDocked = !isCompact && top != m_text && top != m_evidencePanel;
    const int side = std::max(kInspectorWidth, m_inspector->minimumSizeHint().width() - kSpaceSm) + kSpaceSm;
    m_layers->setGeometry(0, 0, width() - (isDocked ? side : 0), height());
    const bool hasDrawer = isCompact && m_isDrawerOpen && top == m_main;
    m_main->content()->setContentsMargins(0, 0, hasDrawer ? side + kSpaceSm : 0, 0);
    const int inset = isCompact ? kSpaceSm : 0;
    const int y = isCompact ? m_main->content()->mapTo(m_main, QPoint()).y() + inset : 0;
    m_inspector->setGeometry(width() - side - inset, y, side, height() - y - inset);
    m_inspector->setDrawer(isCompact);
    m_inspector->setVisible(isDocked || hasDrawer);
    const int margin = std::max(0, (m_layers->width() - kTextColumn) / 2 - 2 * kSpaceXl);
    m_details->layout()->setContentsMargins(margin, kSpaceSm, margin, kSpaceSm);
    m_banner->setCompact(isCompact);
    if (m_text) {
        m_text->setCompact(isCompact);
    }
    const int issues = m_inspector->otherIssueCount();
    const QString drawer = issues > 0 ? tr("Other &issues: %1").arg(issues) : tr("&Summary");
    showButton(m_openDrawer, isCompact ? drawer : QString());
    showButton(m_asText,
               narrative().acceptsText && m_banner->verdict().action.kind != DetailLink::Kind::PastedText
                   ? tr("Text")
                   : QString());
}

void FindingsView::follow(DetailLink link)
{
    using Kind = DetailLink::Kind;
    switch (link.kind) {
    case Kind::Vertex:
    case Kind::Node:
    case Kind::Graph:
    case Kind::PastedText:
        m_backStack.clear();
        m_detailsSubject = {};
        m_prefersText = link.kind == Kind::PastedText;
        if (link.kind == Kind::Node || link.kind == Kind::Graph) {
            m_main->showGraph();
        }
        updateBaseLayer();
        select(link);
        if (m_layers->currentWidget() == m_text) {
            m_text->setFocus();
        }
        break;
    case Kind::Cause:
    case Kind::RuledOut:
    case Kind::Cycles:
    case Kind::NextChecks:
        m_detailsSubject = std::move(link);
        m_details->foldAll();
        m_detailsScroller->verticalScrollBar()->setValue(0);
        pushLayer(m_detailsPanel);
        updateDetails();
        break;
    case Kind::Evidence:
        openEvidence(link.source);
        break;
    case Kind::AllChecks:
        m_findings->showAll();
        focusSearch();
        break;
    default:
        request(link);
    }
}

/// For the links that lead out of this view.
void FindingsView::request(const DetailLink &link)
{
    using Kind = DetailLink::Kind;
    switch (link.kind) {
    case Kind::Fix:
        emit fixRequested(link.id, link.node);
        break;
    case Kind::Retry:
        emit tryAgainRequested(link.node.isEmpty() ? unreachableIds(narrative()) : QStringList{link.node});
        break;
    case Kind::SecondOpinion:
        emit secondOpinionRequested(link.id);
        break;
    case Kind::CopyBrief:
        emit briefRequested();
        break;
    case Kind::Diagnose:
        emit diagnoseRequested();
        break;
    case Kind::Terminal:
        emit terminalRequested(link.node);
        break;
    case Kind::Restart:
        emit restartRequested(link.node, link.id);
        break;
    case Kind::Run:
        emit runRequested(link.node, link.id);
        break;
    case Kind::Change:
        emit changeRequested(link.id);
        break;
    case Kind::Network:
        emit networkRequested();
        break;
    case Kind::Runbook:
        emit runbookRequested(link.id);
        break;
    default:
        break;
    }
}

void FindingsView::select(const DetailLink &subject)
{
    DetailLink resolved = subject;
    if (!subject.id.isEmpty()) {
        resolved.id =
            vertexOf(m_context->diagnosis, subject.id.section(u'/', 0, -2), subject.id.section(u'/', -1));
    }
    m_inspector->setPage(InspectorPage::of(*m_context, resolved));
    m_isDrawerOpen = !m_inspector->page().subject.isNull();
    m_main->setCurrent(m_inspector->page().subject.id);
    if (subject.kind == DetailLink::Kind::Node) {
        const QSignalBlocker blocker(m_graph);
        m_graph->view()->showGroup(subject.node);
    }
    arrange();
}

void FindingsView::openEvidence(const SourceRef &source)
{
    if (const Artifact *artifact = m_context->content.shown.artifact(source.node, source.probe)) {
        openOutput(*artifact, source);
    }
}

void FindingsView::openOutput(const Artifact &artifact, const SourceRef &source)
{
    const FindingsNames &names = m_context->content.names;
    const Phrases &phrases = *m_context->phrases;
    m_evidence->open({artifact, names.node(source.node), names.probe(source.probe, phrases.language()),
                      names.syntaxes.value(source.probe), source},
                     phrases);
    pushLayer(m_evidencePanel);
}

bool FindingsView::isEvidenceOpen() const
{
    return m_layers->currentWidget() == m_evidencePanel;
}

bool FindingsView::isSettled() const
{
    return m_main->isSettled();
}

void FindingsView::pushLayer(QWidget *layer)
{
    m_backStack.append(Covered{m_layers->currentWidget(), QApplication::focusWidget()});
    m_backStack.removeIf(
        [&](const Covered &covered) { return covered.layer == layer || covered.layer == m_evidencePanel; });
    m_layers->setCurrentWidget(layer);
    arrange();
    layer->setFocus();
}

void FindingsView::goBack()
{
    if (m_backStack.isEmpty()) {
        return;
    }
    const Covered below = m_backStack.takeLast();
    m_layers->setCurrentWidget(below.layer);
    arrange();
    if (below.focus && below.focus->isVisible()) {
        below.focus->setFocus();
    } else if (below.layer == m_main) {
        m_main->focusContent();
    } else {
        below.layer->setFocus();
    }
}

void FindingsView::closeLayers()
{
    if (!m_backStack.isEmpty()) {
        m_layers->setCurrentWidget(std::exchange(m_backStack, {}).constFirst().layer);
        arrange();
    }
}

void FindingsView::stepFinding(int by)
{
    m_findings->step(by);
    pushLayer(m_findingsPanel);
}

void FindingsView::setNotice(Health tone, const QString &text)
{
    m_main->setNotice(tone, text);
    if (m_text) {
        m_text->setNotice(tone, text);
    }
}

void FindingsView::copyAsMarkdown()
{
    QGuiApplication::clipboard()->setText(
        isEvidenceOpen()
            ? m_evidence->markdown()
            : QString::fromUtf8(renderTicket(m_context->input, {m_context->phrases->language()})));
}

void FindingsView::focusSearch()
{
    if (isEvidenceOpen()) {
        m_evidence->focusSearch();
        return;
    }
    pushLayer(m_findingsPanel);
    m_findings->focusSearch();
}

void FindingsView::showMenu(const ComponentMenu::Target &target, const QPoint &where)
{
    auto *menu = new ComponentMenu(m_context->content, target, m_context->phrases->language(), this);
    connect(menu, &ComponentMenu::filterRequested, this, [this](const QString &words) {
        focusSearch();
        m_findings->field()->setText(words);
    });
    connect(menu, &ComponentMenu::evidenceRequested, this, &FindingsView::openEvidence);
    connect(menu, &ComponentMenu::terminalRequested, this, &FindingsView::terminalRequested);
    connect(menu, &ComponentMenu::restartRequested, this, &FindingsView::restartRequested);
    menu->popup(where);
}

void FindingsView::keyPressEvent(QKeyEvent *event)
{
    if (event->matches(QKeySequence::Paste) && narrative().acceptsText) {
        follow({DetailLink::Kind::PastedText});
        m_text->focusOutput();
        m_text->output()->paste();
    } else if (event->key() == Qt::Key_Escape && !m_backStack.isEmpty()) {
        goBack();
    } else if (event->key() == Qt::Key_Escape && m_isDrawerOpen) {
        select({});
        m_main->focusContent();
    } else {
        QWidget::keyPressEvent(event);
    }
}

void FindingsView::resizeEvent(QResizeEvent *)
{
    arrange();
}

} // namespace gordian::ui
