// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "logs/logspage.h"

#include "evidence/evidenceview.h"
#include "logs/matchlist.h"
#include "logs/sourcetree.h"
#include "session/investigation.h"
#include "shared/emptystate.h"
#include "shared/language.h"
#include "shared/style/metrics.h"

#include <QKeyEvent>
#include <QLineEdit>
#include <QSplitter>

namespace gordian::ui {

LogsPage::LogsPage(Investigation &investigation, Language &language, QWidget *parent)
    : QWidget(parent),
      m_investigation(investigation),
      m_language(language),
      m_empty(new EmptyState(QStringLiteral("logs"), this)),
      m_columns(new QSplitter(this)),
      m_sidebar(new Panel(m_columns)),
      m_rows(new QSplitter(Qt::Vertical, m_columns)),
      m_results(new MatchList(m_rows)),
      m_viewerPanel(new Panel(m_rows)),
      m_query(new QLineEdit(m_sidebar)),
      m_tree(new SourceTree(language, m_sidebar)),
      m_viewer(new EvidenceView(m_viewerPanel))
{
    constexpr int kReloadMilliseconds = 300; // output arrives many times per second
    setObjectName(QStringLiteral("logsPage"));
    buildUi();
    m_reload.setSingleShot(true);
    m_reload.setInterval(kReloadMilliseconds);
    connect(&m_reload, &QTimer::timeout, this, &LogsPage::reload);
    connect(&investigation, &Investigation::diagnosisChanged, this, &LogsPage::invalidate);
    connect(&investigation, &Investigation::nodesChanged, this, &LogsPage::invalidate);
    connect(&investigation, &Investigation::caseReplaced, this, [this] { showSource({}); });
    connect(&language, &Language::changed, this, &LogsPage::reload);
    connect(m_query, &QLineEdit::textChanged, this, [this] {
        m_isNewQuery = true;
        startSearch();
    });
    connect(m_query, &QLineEdit::returnPressed, this, [this] { m_results->step(1); });
    connect(&m_search, &QFutureWatcherBase::finished, this, [this] {
        if (m_isSearching) {
            showMatches(m_search.future().results());
        }
    });
    connect(m_tree, &SourceTree::sourceSelected, this, [this](int source) {
        if (!m_results->selectSource(source)) {
            m_chosen = m_sources.at(source).start();
            open(source, m_chosen);
        }
    });
    connect(m_results, &MatchList::matchSelected, this, [this](int source, int line) {
        m_chosen = m_sources.at(source).atLine(line);
        open(source, m_chosen);
    });
    connect(m_viewer, &EvidenceView::closeRequested, m_query, &QLineEdit::clear);
}

LogsPage::~LogsPage()
{
    m_search.cancel();
}

void LogsPage::buildUi()
{
    m_query->setObjectName(QStringLiteral("logSearch"));
    m_query->setClearButtonEnabled(true);
    m_query->setMaxLength(kMaxQueryLength);
    auto *field = new QHBoxLayout;
    field->setContentsMargins(kSpaceMd, kSpaceMd, kSpaceMd, kSpaceSm);
    field->addWidget(m_query);
    m_sidebar->body()->addLayout(field);
    m_sidebar->body()->addWidget(m_tree, 1);
    m_viewer->embedInPage();
    m_viewer->setFocusProxy(nullptr); // Tab would skip its toolbar
    m_viewerPanel->body()->addWidget(m_viewer);
    for (QSplitter *splitter : {m_columns, m_rows}) {
        splitter->setHandleWidth(kSpaceSm);
        splitter->setChildrenCollapsible(false);
    }
    m_sidebar->setMinimumWidth(288);
    m_columns->setSizes({2700, 7300});
    m_rows->setSizes({3300, 6700});
    m_results->hide();
    m_empty->hide();
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->addWidget(m_empty);
    column->addWidget(m_columns);
    setTabOrder(m_query, m_tree);
    setTabOrder(m_tree, m_results->findChild<QAbstractItemView *>());
    setFocusProxy(m_query);
}

bool LogsPage::isSettled() const
{
    return !m_reload.isActive() && !m_isSearching && !m_viewer->isBusy();
}

void LogsPage::search(const QString &text)
{
    m_query->setText(text);
    m_query->setFocus();
}

void LogsPage::focusSearch()
{
    m_query->setFocus(Qt::ShortcutFocusReason);
    m_query->selectAll();
}

void LogsPage::showSource(const SourceRef &location)
{
    m_query->clear();
    m_chosen = location;
    m_current = -1;
    reload();
}

void LogsPage::invalidate()
{
    m_isStale = true;
    if (isVisible() && !m_reload.isActive()) {
        m_reload.start();
    }
}

void LogsPage::reload()
{
    m_reload.stop();
    m_isStale = !isVisible();
    if (m_isStale) {
        return;
    }
    const ReportInput input{m_investigation.currentCase(), m_investigation.diagnosis(),
                            m_investigation.knowledge()};
    const LogSource before = m_sources.value(m_current);
    m_sources = logSources(CaseFormatter(input, m_language.phrases()));
    // Both views hold indexes into the previous list.
    m_results->setMatches({}, {});
    m_tree->setSources(m_sources, {});
    m_sidebar->setTitle(tr("Logs and files"), tr("%Ln source(s)", nullptr, int(m_sources.size())));
    m_query->setPlaceholderText(tr("Search all logs and files"));
    m_query->setAccessibleName(m_query->placeholderText());
    m_tree->setAccessibleName(tr("Logs and files by node and component"));
    m_empty->setTexts(tr("No logs collected"),
                      tr("Logs, files and command output appear here after collection."));
    m_empty->setVisible(m_sources.isEmpty());
    m_columns->setVisible(!m_sources.isEmpty());

    const Artifact *chosen = input.investigated.artifact(m_chosen.node, m_chosen.probe);
    SourceRef location = chosen ? m_chosen : mostRelevantLog(m_sources, input);
    if (chosen && m_current >= 0 && !before.output.isSharedWith(chosen->output)) {
        // Line numbers do not carry over to newly collected output.
        location = m_chosen = m_sources.value(findLogSource(m_sources, before.atLine(0)), before).start();
    }
    m_current = findLogSource(m_sources, location);
    const LogSource after = m_sources.value(m_current);
    if (m_current < 0 || location != m_viewer->request().source || !after.output.isSharedWith(before.output)
        || after.title != before.title) {
        open(m_current, location);
    } else {
        m_viewer->setPhrases(m_language.phrases());
        m_tree->setCurrentSource(m_current);
    }
    if (!m_query->text().isEmpty() || !m_results->isHidden()) {
        startSearch();
    }
}

void LogsPage::startSearch()
{
    m_search.cancel();
    m_isSearching = false;
    if (!isVisible()) {
        m_isStale = true;
    } else if (m_query->text().isEmpty()) {
        showMatches({});
    } else {
        m_isSearching = true;
        m_results->setTitle(tr("Searching…"), tr("Press Esc to cancel"));
        m_results->show();
        m_search.setFuture(searchLogs(m_sources, m_query->text()));
    }
}

void LogsPage::showMatches(const QVector<SourceMatches> &matches)
{
    m_isSearching = false;
    m_results->setMatches(m_sources, matches);
    m_results->setVisible(!matches.isEmpty());
    m_tree->setSources(m_sources, matches);
    m_tree->setCurrentSource(m_current);
    m_viewer->setHighlight(m_query->text());
    if (std::exchange(m_isNewQuery, false) && !m_results->selectSource(m_current)) {
        m_results->step(1);
    }
}

void LogsPage::open(int source, const SourceRef &location)
{
    m_current = source;
    m_tree->setCurrentSource(source);
    const ReportInput input{m_investigation.currentCase(), m_investigation.diagnosis(),
                            m_investigation.knowledge()};
    const CaseFormatter formatter(input, m_language.phrases());
    const Artifact *artifact = input.investigated.artifact(location.node, location.probe);
    const Probe *probe = input.knowledge.probe(location.probe);
    m_viewer->open({artifact ? *artifact : Artifact(), formatter.nodeNames({location.node}),
                    formatter.probeTitle(location.probe), probe ? probe->syntax : QString(), location,
                    m_sources.value(source).kind == LogSource::Kind::Stderr},
                   m_language.phrases());
}

void LogsPage::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    if (m_isStale) {
        reload();
    }
}

void LogsPage::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape && !m_query->text().isEmpty()) {
        m_query->clear();
    } else if (event->key() == Qt::Key_Slash || event->matches(QKeySequence::Find)) {
        focusSearch();
    } else if (event->matches(QKeySequence::FindNext) || event->matches(QKeySequence::FindPrevious)) {
        m_results->step(event->matches(QKeySequence::FindNext) ? 1 : -1);
    } else {
        QWidget::keyPressEvent(event);
    }
}

} // namespace gordian::ui
