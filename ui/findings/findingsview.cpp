// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "findings/findingsview.h"

#include "evidence/evidenceview.h"
#include "findings/changesbar.h"
#include "findings/cyclecard.h"
#include "findings/drawer.h"
#include "findings/evidencestrip.h"
#include "findings/findingspanel.h"
#include "findings/inspector.h"
#include "findings/verdictbanner.h"
#include "graph/graphpanel.h"
#include "graph/graphview.h"
#include "report/annotatedtext.h"
#include "shared/metrics.h"

#include <QApplication>
#include <QClipboard>
#include <QDataStream>
#include <QEvent>
#include <QKeyEvent>
#include <QLineEdit>
#include <QSplitter>
#include <QStackedWidget>
#include <QToolButton>
#include <QVBoxLayout>

namespace gordian::ui {

namespace {

constexpr int kFullLayoutHeight = 800; ///< minimum height to show proof, graph and timeline together

/// An unreachable node gets a single row, not one per check.
QVector<Finding> listed(const Diagnosis &diagnosis, const Narrative &reportedInfo)
{
    QVector<Finding> findings = diagnosis.findings;
    findings.removeIf([](const Finding &finding) { return finding.reason == UnknownReason::NodeNotReached; });
    for (const UnreachableNode &node : reportedInfo.unreached) {
        Finding line;
        line.id = QStringLiteral("reached");
        line.node = node.node;
        line.says = {{{QStringLiteral("en"), QStringLiteral("{why}")}},
                     {{QStringLiteral("why"), node.why.title}}};
        findings << line;
    }
    return findings;
}

} // namespace

void FindingsView::setContent(const FindingsContent &content, std::shared_ptr<const Phrases> phrases)
{
    m_content = content;
    m_phrases = std::move(phrases);
    const Diagnosis &diagnosis = m_content.diagnosis;
    m_narrative = narrate(m_content.input(), *m_phrases, m_content.diagnosisPhase);
    m_banner->setNarrative(m_narrative);
    m_proof->setQuotes(m_narrative.causes.value(0).proof);
    m_changes->setChanges(m_content.changes, m_content.names, *m_phrases);
    m_graph->setDiagnosis(diagnosis, {m_content.names.nodes}, *m_phrases);
    m_cycle->setDiagnosis(diagnosis, m_content.names, *m_phrases);
    m_findings->setFindings(listed(diagnosis, m_narrative), m_content.names, *m_phrases);
    arrange();
    rewrite();
    if (isEvidenceOpen()) {
        m_evidence->setPhrases(*m_phrases);
    }
}

void FindingsView::resetSelection()
{
    closeOverlay();
    m_findings->startFresh();
    m_graph->startFresh();
    m_asGraph->setChecked(false);
    for (Inspector *each : {m_inspector, m_reasons, m_text}) {
        each->setPage({}, {});
    }
}

void FindingsView::arrange()
{
    const bool isText = isPastedText(m_content.shown);
    const bool showsText = isText && !m_asGraph->isChecked();
    m_asGraph->setVisible(isText);
    m_picture->setCurrentWidget(showsText ? static_cast<QWidget *>(m_text) : m_graph);
    // Pasted text has its proof marked inline; an overlay shows it in more detail.
    const bool isCrowded = m_drawer->isOpen() && height() < kFullLayoutHeight;
    m_proof->setVisible(!m_proof->isEmpty() && !showsText && m_backStack.isEmpty() && !isCrowded);
    m_side->setVisible(m_withDetails->isChecked());
    layoutSidebar();
    retranslate();
}

/// The card yields space to the item the user selected.
void FindingsView::layoutSidebar()
{
    m_cycle->setAvailableHeight(
        m_inspector->subject().kind == InspectorSubject::Kind::Vertex ? 0 : m_side->height() * 3 / 5);
}

void FindingsView::inspect(Inspector *inspector, const InspectorSubject &subject)
{
    if (m_phrases) {
        inspector->setPage(subject,
                           InspectorWriter(m_content, m_narrative, *m_phrases, palette()).write(subject));
    }
    layoutSidebar();
}

void FindingsView::rewrite()
{
    inspect(m_inspector, m_inspector->subject());
    if (m_reasons->subject().kind == InspectorSubject::Kind::Cause) {
        inspect(m_reasons, m_reasons->subject());
    }
    if (isPastedText(m_content.shown)) {
        inspect(m_text, {InspectorSubject::Kind::PastedText, {}});
    }
}

void FindingsView::showVertex(const QString &vertex)
{
    closeOverlay();
    if (m_graph->view()->current() != vertex) {
        m_graph->setCurrent(vertex);
    }
    if (vertex.isEmpty()) {
        inspect(m_inspector, {});
        return;
    }
    m_withDetails->setChecked(true);
    inspect(m_inspector, {InspectorSubject::Kind::Vertex, vertex});
}

void FindingsView::showCause(const QString &id)
{
    inspect(m_reasons, {InspectorSubject::Kind::Cause, id});
    pushOverlay(m_reasons);
}

void FindingsView::showNode(const QString &node)
{
    closeOverlay();
    m_graph->view()->showGroup(node);
    m_findings->setNode(node);
    // Users want the node's worst component first.
    for (const QString &vertex : m_graph->view()->picture().content.byWeight()) {
        const GraphBox *box = m_graph->view()->picture().content.box(vertex);
        if (box && box->node == node) {
            inspect(m_inspector, {InspectorSubject::Kind::Vertex, vertex});
            return;
        }
    }
}

void FindingsView::openEvidence(const SourceRef &source)
{
    const Artifact *artifact = m_content.shown.artifact(source.node, source.probe);
    if (!artifact || !m_phrases) {
        return;
    }
    const FindingsNames &names = m_content.names;
    m_evidence->open({*artifact, names.node(source.node), names.probe(source.probe, m_phrases->language()),
                      names.syntaxes.value(source.probe), source},
                     *m_phrases);
    pushOverlay(m_evidence);
}

bool FindingsView::isEvidenceOpen() const
{
    return m_layers->currentWidget() == m_evidence;
}

void FindingsView::pushOverlay(QWidget *with)
{
    if (m_layers->currentWidget() != with) {
        if (isEvidenceOpen()) {
            goBack();
        }
        if (m_layers->currentWidget() != with) {
            m_backStack.append(Covered{m_layers->currentWidget(), QApplication::focusWidget()});
        }
    }
    m_layers->setCurrentWidget(with);
    arrange();
    with->setFocus();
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
    } else {
        m_graph->focusContent();
    }
}

void FindingsView::closeOverlay()
{
    while (!m_backStack.isEmpty()) {
        goBack();
    }
}

void FindingsView::takeStep(NextStep::Kind kind)
{
    if (kind == NextStep::Kind::TryAgain) {
        QStringList nodes;
        for (const UnreachableNode &node : std::as_const(m_narrative.unreached)) {
            nodes << node.node;
        }
        emit tryAgainRequested(nodes);
    } else if (kind == NextStep::Kind::RunDiagnosis) {
        emit diagnoseRequested();
    } else if (kind == NextStep::Kind::Ask) {
        emit pasteRequested();
    } else if (!m_narrative.causes.isEmpty()) {
        emit fixRequested(m_narrative.causes.first().id, m_narrative.causes.first().nodes.first());
    }
}

void FindingsView::nextFinding()
{
    m_drawer->open(m_findings);
    m_findings->step(1);
}

void FindingsView::previousFinding()
{
    m_drawer->open(m_findings);
    m_findings->step(-1);
}

QString FindingsView::markdown() const
{
    if (isEvidenceOpen()) {
        return m_evidence->markdown();
    }
    return m_phrases ? QString::fromUtf8(renderTicket(m_content.input(), {m_phrases->language()}))
                     : QString();
}

void FindingsView::copyAsMarkdown()
{
    QGuiApplication::clipboard()->setText(markdown());
}

void FindingsView::focusSearch()
{
    if (isEvidenceOpen()) {
        m_evidence->focusSearch();
        return;
    }
    closeOverlay();
    m_drawer->open(m_findings);
    m_findings->focusSearch();
}

void FindingsView::keyPressEvent(QKeyEvent *event)
{
    if (event->matches(QKeySequence::Paste) && m_narrative.acceptsText) {
        emit pasteRequested();
        return;
    }
    if (event->key() == Qt::Key_Escape && !m_backStack.isEmpty()) {
        goBack();
        return;
    }
    QWidget::keyPressEvent(event);
}

QByteArray FindingsView::saveState() const
{
    QByteArray state;
    QDataStream stream(&state, QIODevice::WriteOnly);
    stream << m_columns->saveState() << m_rows->saveState() << qint32(m_drawer->currentIndex())
           << m_drawer->isOpen() << m_withDetails->isChecked();
    return state;
}

void FindingsView::restoreState(const QByteArray &state)
{
    QDataStream stream(state);
    QByteArray columns;
    QByteArray rows;
    qint32 tab = 0;
    bool isOpen = false;
    bool hasDetails = true;
    stream >> columns >> rows >> tab >> isOpen >> hasDetails;
    if (stream.status() == QDataStream::Ok) {
        m_drawer->setCurrentIndex(tab);
        m_drawer->setOpen(isOpen);
        m_withDetails->setChecked(hasDetails);
        m_columns->restoreState(columns);
        m_rows->restoreState(rows);
    }
}

FindingsView::FindingsView(QWidget *parent)
    : QWidget(parent),
      m_banner(new VerdictBanner),
      m_changes(new ChangesBar),
      m_proof(new EvidenceStrip),
      m_graph(new GraphPanel),
      m_text(new Inspector),
      m_reasons(new Inspector),
      m_evidence(new EvidenceView),
      m_picture(new QStackedWidget),
      m_layers(new QStackedWidget),
      m_side(new QWidget),
      m_cycle(new CycleCard),
      m_inspector(new Inspector),
      m_findings(new FindingsPanel),
      m_drawer(new Drawer),
      m_asGraph(m_drawer->addSwitch(QStringLiteral("findingsAsGraph"))),
      m_withDetails(m_drawer->addSwitch(QStringLiteral("findingsDetails"))),
      m_columns(new QSplitter(Qt::Horizontal)),
      m_rows(new QSplitter(Qt::Vertical))
{
    build();
    connectSignals();
    connectEvidence();
    arrange();
}

void FindingsView::build()
{
    for (Inspector *wide : {m_text, m_reasons}) {
        wide->fillPage();
    }
    m_picture->addWidget(m_graph);
    m_picture->addWidget(m_text);
    m_withDetails->setChecked(true);
    m_drawer->setObjectName(QStringLiteral("findingsTabs"));
    m_drawer->addTab(m_findings, {});
    m_rows->setObjectName(QStringLiteral("findingsRows"));
    m_rows->addWidget(m_picture);
    m_rows->addWidget(m_drawer);
    m_rows->setChildrenCollapsible(false);
    auto *side = new QVBoxLayout(m_side);
    side->setContentsMargins(0, kSpaceSm, kSpaceSm, kSpaceSm);
    side->setSpacing(kSpaceSm);
    side->addWidget(m_cycle);
    side->addWidget(m_inspector, 1);
    m_columns->setObjectName(QStringLiteral("findingsColumns"));
    m_columns->addWidget(m_rows);
    m_columns->addWidget(m_side);
    m_columns->setSizes({8600, 3600}); // ratios: the splitter scales them
    m_columns->setChildrenCollapsible(false);
    m_side->setMinimumWidth(280);
    m_side->installEventFilter(this);
    for (QWidget *layer : QWidgetList{m_columns, m_reasons, m_evidence}) {
        m_layers->addWidget(layer);
    }
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    for (QWidget *strip : QWidgetList{m_banner, m_changes, m_proof}) {
        column->addWidget(strip);
    }
    column->addWidget(m_layers, 1);
}

void FindingsView::connectSignals()
{
    const auto showComponent = [this](const QString &node, const QString &component) {
        showVertex(component.isEmpty() ? QString() : vertexOf(m_content.diagnosis, node, component));
    };
    connect(m_banner, &VerdictBanner::whyRequested, this,
            [this] { showCause(m_narrative.causes.value(0).id); });
    connect(m_banner, &VerdictBanner::stepRequested, this, &FindingsView::takeStep);
    connect(m_graph, &GraphPanel::currentChanged, this, &FindingsView::showVertex);
    connect(m_graph, &GraphPanel::vertexActivated, this, [this](const QString &vertex) {
        showVertex(vertex);
        m_inspector->setFocus();
    });
    connect(m_graph, &GraphPanel::menuRequested, this, [this](const QString &id, const QPoint &where) {
        if (const GraphVertex *vertex = findVertex(m_content.diagnosis, id)) {
            const QString place =
                m_content.names.place(vertex->component, vertex->node, m_phrases->language());
            showMenu({vertex->node, vertex->component, place}, where);
        }
    });
    for (const Inspector *each : {m_inspector, m_reasons}) {
        connect(each, &Inspector::vertexRequested, this, &FindingsView::showVertex);
        connect(each, &Inspector::causeRequested, this, &FindingsView::showCause);
        connect(each, &Inspector::tryAgainRequested, this,
                [this](const QString &node) { emit tryAgainRequested({node}); });
    }
    connect(m_inspector, &Inspector::backRequested, this, [this] { showVertex({}); });
    connect(m_reasons, &Inspector::backRequested, this, &FindingsView::goBack);
    connect(m_cycle, &CycleCard::vertexRequested, this, &FindingsView::showVertex);
    connect(m_findings, &FindingsPanel::currentChanged, this, [this, showComponent] {
        if (const Finding *finding = m_findings->current()) {
            showComponent(finding->node, finding->component);
        }
    });
    connect(m_findings, &FindingsPanel::menuRequested, this,
            [this](const Finding &finding, const QPoint &where) {
                showMenu({finding.node, finding.component, finding.says.in(m_phrases->language())}, where);
            });
    for (const QToolButton *each : {m_asGraph, m_withDetails}) {
        connect(each, &QToolButton::toggled, this, &FindingsView::arrange);
    }
    for (const QSplitter *splitter : {m_columns, m_rows}) {
        connect(splitter, &QSplitter::splitterMoved, this, &FindingsView::layoutChanged);
    }
    connect(m_drawer, &Drawer::currentChanged, this, &FindingsView::layoutChanged);
    connect(m_drawer, &Drawer::toggled, this, &FindingsView::arrange);
    connect(m_drawer, &Drawer::toggled, this, &FindingsView::layoutChanged);
    connect(m_withDetails, &QToolButton::toggled, this, &FindingsView::layoutChanged);
}

void FindingsView::connectEvidence()
{
    connect(m_evidence, &EvidenceView::closeRequested, this, &FindingsView::goBack);
    connect(m_proof, &EvidenceStrip::evidenceRequested, this, &FindingsView::openEvidence);
    for (const Inspector *each : {m_inspector, m_reasons, m_text}) {
        connect(each, &Inspector::evidenceRequested, this, &FindingsView::openEvidence);
    }
    connect(m_findings, &FindingsPanel::activated, this, [this] {
        const Finding *finding = m_findings->current();
        if (finding && !finding->evidence.isEmpty()) {
            openEvidence(finding->evidence.first().source);
        }
    });
}

void FindingsView::showMenu(const ComponentMenu::Target &target, const QPoint &where)
{
    auto *menu = new ComponentMenu(m_content, target, m_phrases->language(), this);
    connect(menu, &ComponentMenu::filterRequested, this, [this](const QString &words) {
        focusSearch();
        m_findings->field()->setText(words);
    });
    connect(menu, &ComponentMenu::evidenceRequested, this, &FindingsView::openEvidence);
    connect(menu, &ComponentMenu::terminalRequested, this, &FindingsView::terminalRequested);
    connect(menu, &ComponentMenu::restartRequested, this, &FindingsView::restartRequested);
    menu->popup(where);
}

void FindingsView::changeEvent(QEvent *event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::LanguageChange) {
        retranslate();
    } else if (event->type() == QEvent::PaletteChange) {
        rewrite();
    }
}

bool FindingsView::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == m_side && event->type() == QEvent::Resize) {
        layoutSidebar();
    }
    return QWidget::eventFilter(watched, event);
}

void FindingsView::retranslate()
{
    m_drawer->setTabText(0, tr("Findings"));
    m_drawer->setAccessibleName(tr("Timeline and findings"));
    m_asGraph->setText(m_asGraph->isChecked() ? tr("Show text") : tr("Show graph"));
    m_withDetails->setText(m_withDetails->isChecked() ? tr("Hide details") : tr("Show details"));
    for (QToolButton *button : {m_asGraph, m_withDetails}) {
        button->setAccessibleName(button->text());
    }
}

} // namespace gordian::ui
