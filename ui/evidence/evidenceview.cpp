// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "evidence/evidenceview.h"

#include "evidence/evidenceeditor.h"
#include "evidence/evidenceheader.h"
#include "evidence/evidencemenu.h"
#include "evidence/viewoptionsbar.h"
#include "shared/exacttext.h"
#include "shared/layouts.h"
#include "shared/style/metrics.h"
#include "shared/style/theme.h"

#include <QAction>
#include <QClipboard>
#include <QComboBox>
#include <QEvent>
#include <QGuiApplication>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QToolButton>
#include <QtConcurrent>

namespace gordian::ui {

namespace {

constexpr qsizetype kMaxSyncIndexBytes =
    1024 * 1024; // takes 1 ms; larger input is indexed off the GUI thread
constexpr qsizetype kMaxSyncFilterBytes = 64 * 1024;

LineRange linesOfPart(const LineIndex &index, const EvidencePart &part)
{
    if (part.kind != EvidencePart::Kind::Section) {
        return {1, index.count()};
    }
    if (part.length <= 0) {
        return {};
    }
    return {index.lineAt(part.offset), index.lineAt(part.offset + part.length - 1)};
}

/// Picks the active one of a container's two logs.
int partToFollow(const QVector<EvidencePart> &parts, const EvidencePart &shown, const Artifact &artifact)
{
    return startingPart(parts, shown.name.isEmpty() ? QStringLiteral("current") : shown.name, artifact);
}

QToolButton *flatButton(const char *name, QWidget *parent)
{
    auto *button = new QToolButton(parent);
    button->setObjectName(QLatin1String(name));
    makeFlat(button);
    return button;
}

QHBoxLayout *rowIn(QWidget *widget)
{
    auto *row = rowLayout(widget, kSpaceXs);
    return row;
}

void setButtonText(QToolButton *button, const QString &text, const QString &tip)
{
    button->setText(text);
    button->setToolTip(tip);
    button->setAccessibleName(tip);
}

} // namespace

void EvidenceView::open(const EvidenceRequest &request, const Phrases &phrases)
{
    m_reading->resetOptions(request.syntax);
    m_request = request;
    m_limits = {};
    m_parts = evidenceParts(request.artifact);
    setPhrases(phrases);
    selectPart(request.isStderr ? int(m_parts.size()) - 1
                                : startingPart(m_parts, request.source.section, request.artifact));
    setLiveActions({});
    emit opened();
}

void EvidenceView::embedInPage()
{
    m_head->hideCloseButton();
    m_part->setMinimumContentsLength(10); // the page names the section
    m_findBar->hide();
}

void EvidenceView::setHighlight(const QString &text)
{
    m_find->setText(text);
}

void EvidenceView::setLiveActions(const Offer &offer)
{
    m_command = offer.command;
    m_head->setCommand(offer.command);
    m_reading->follow->setVisible(offer.canFollow);
}

void EvidenceView::showNewer(const Artifact &artifact, const Phrases &phrases)
{
    if (!m_reading->follow->isChecked() || isBusy() || m_editor->textCursor().hasSelection()
        || !m_editor->isAtEnd()) {
        return;
    }
    const EvidencePart shown = m_parts.value(m_part->currentIndex());
    m_request.artifact = artifact;
    m_request.source.firstLine = 0; // the line numbers have changed
    m_parts = evidenceParts(artifact);
    setPhrases(phrases);
    selectPart(partToFollow(m_parts, shown, artifact));
}

void EvidenceView::stopFollowing()
{
    m_reading->follow->setChecked(false);
}

void EvidenceView::hideEvent(QHideEvent *event)
{
    QWidget::hideEvent(event);
    stopFollowing();
}

QString EvidenceView::wholeLine(int line) const
{
    return exactText(m_index.line(line, kLongLineBytes));
}

void EvidenceView::setPhrases(const Phrases &phrases)
{
    const Artifact &artifact = m_request.artifact;
    const QString title = m_request.title.isEmpty() ? artifact.probe : m_request.title;
    m_head->setTitle(m_request.nodeName.isEmpty() ? title
                                                  : tr("%1 on %2").arg(title, exactText(m_request.nodeName)));
    m_head->setArtifact(artifact, phrases);
    const int chosen = m_part->currentIndex();
    const QSignalBlocker quiet(m_part);
    m_part->clear();
    for (const EvidencePart &part : std::as_const(m_parts)) {
        m_part->addItem(partTitle(part, phrases));
    }
    m_part->setCurrentIndex(chosen);
    m_part->setVisible(m_parts.size() > 1);
}

void EvidenceView::selectPart(int number)
{
    {
        const QSignalBlocker quiet(m_part);
        m_part->setCurrentIndex(number);
    }
    if (number < 0 || number >= m_parts.size()) {
        return;
    }
    const EvidencePart &chosen = m_parts.at(number);
    const bool isStderr = chosen.kind == EvidencePart::Kind::Errors;
    m_search.stop();
    m_hit = -1;
    m_editor->setPage({}); // or the previous text would be highlighted again
    m_highlighter->setDefinition(isStderr ? QString() : syntaxDefinition(m_request.syntax, chosen.name));
    index(isStderr ? m_request.artifact.errors : m_request.artifact.output);
}

void EvidenceView::index(const QByteArray &bytes)
{
    if (bytes.constData() == m_index.bytes().constData() && bytes.size() == m_index.bytes().size()
        && !m_indexing) {
        indexed(m_index);
        return;
    }
    if (bytes.size() <= kMaxSyncIndexBytes) {
        m_indexing = false;
        indexed(LineIndex(bytes));
        return;
    }
    m_indexing = true;
    m_editor->setPlaceholderText(tr("Loading…"));
    m_indexer.setFuture(QtConcurrent::run([bytes] { return LineIndex(bytes); }));
}

void EvidenceView::indexed(const LineIndex &index)
{
    m_index = index;
    m_partRange = linesOfPart(m_index, m_parts.value(m_part->currentIndex()));
    // The searched text can be in the prefix that the brief format omits.
    const QString marked = wholeLine(m_request.source.firstLine);
    if (m_reading->isBrief() && marked.contains(m_find->text(), Qt::CaseInsensitive)
        && !m_find->text().isEmpty() && !briefLine(marked).contains(m_find->text(), Qt::CaseInsensitive)) {
        const QSignalBlocker quiet(m_reading);
        m_reading->wholeLines->setChecked(true);
    }
    filter();
}

void EvidenceView::filter()
{
    if (m_filtering) {
        *std::exchange(m_filtering, {}) = true;
    }
    if (m_indexing) {
        return;
    }
    const LineFilter wanted = m_reading->filter();
    m_limits.isBrief = m_reading->isBrief();
    m_limits.only.reset();
    if (!wanted.isEmpty() && m_index.bytes().size() > kMaxSyncFilterBytes) {
        m_filtering = std::make_shared<std::atomic_bool>(false);
        m_filterWatcher.setFuture(
            QtConcurrent::run([index = m_index, within = m_partRange, wanted, cancelled = m_filtering] {
                return filteredLines(index, within, wanted, *cancelled);
            }));
        return;
    }
    if (!wanted.isEmpty()) {
        m_limits.only = filteredLines(m_index, m_partRange, wanted, std::atomic_bool(false));
    }
    showLines();
}

void EvidenceView::showLines()
{
    const SourceRef &source = m_request.source;
    const bool isStderr = m_parts.value(m_part->currentIndex()).kind == EvidencePart::Kind::Errors;
    const bool marks = source.firstLine > 0 && isStderr == m_request.isStderr;
    m_editor->setPlaceholderText(m_limits.only ? tr("No lines match the filter.") : QString());
    m_editor->setMarked(marks ? LineRange{source.firstLine, std::max(source.firstLine, source.lastLine)}
                              : LineRange());
    if (m_reading->follow->isChecked()) {
        showPage(pageUpTo(m_index, m_partRange, m_partRange.last, m_limits));
        m_editor->moveCursor(QTextCursor::End);
        m_editor->moveCursor(QTextCursor::StartOfLine);
    } else if (marks) {
        showPage(pageAround(m_index, m_partRange, source.firstLine, m_limits));
        m_editor->goToLine(m_limits.shownFrom(source.firstLine));
    } else {
        showPage(pageFrom(m_index, m_partRange, m_partRange.first, m_limits));
    }
    startSearch();
}

void EvidenceView::showPage(const EvidencePage &page)
{
    m_editor->setPage(page);
    updatePager();
}

void EvidenceView::showEarlier()
{
    const int first = m_editor->page().range.first;
    if (m_limits.shownUpTo(first - 1) >= m_partRange.first) {
        showPage(pageUpTo(m_index, m_partRange, first - 1, m_limits));
        m_editor->goToLine(m_limits.shownUpTo(first - 1));
    }
}

void EvidenceView::showLater()
{
    const int last = m_editor->page().range.last;
    if (m_limits.shownFrom(last + 1) <= m_partRange.last) {
        showPage(pageFrom(m_index, m_partRange, last + 1, m_limits));
    }
}

void EvidenceView::startSearch()
{
    const SearchQuery query{m_find->text(), m_case->isChecked() ? Qt::CaseSensitive : Qt::CaseInsensitive};
    m_hit = -1;
    m_editor->setQuery(query);
    if (query.text.isEmpty() || m_indexing || m_findBar->isHidden()) {
        m_search.stop();
    } else {
        m_search.start(m_index, m_partRange, query, m_limits);
    }
    updateCount();
}

void EvidenceView::goToHit(int number)
{
    const QVector<SearchHit> &hits = m_search.hits();
    if (hits.isEmpty()) {
        return;
    }
    m_hit = int((number + hits.size()) % hits.size());
    const SearchHit &hit = hits[m_hit];
    if (!m_editor->page().range.contains(hit.line)) {
        showPage(pageAround(m_index, m_partRange, hit.line, m_limits));
    }
    m_editor->goToHit(hit);
    updateCount();
}

// The first match at or after the visible lines, so that the search does not jump away from them.
void EvidenceView::findNext()
{
    if (m_hit >= 0) {
        goToHit(m_hit + 1);
        return;
    }
    const QVector<SearchHit> &hits = m_search.hits();
    const int visible = m_editor->firstVisibleLine();
    for (int number = 0; number < hits.size(); ++number) {
        if (hits[number].line >= visible) {
            goToHit(number);
            return;
        }
    }
    goToHit(0);
}

void EvidenceView::findPrevious()
{
    goToHit(m_hit < 0 ? -1 : m_hit - 1);
}

void EvidenceView::focusSearch()
{
    m_find->setFocus(Qt::ShortcutFocusReason);
    m_find->selectAll();
}

QString EvidenceView::markdown() const
{
    Artifact reportedInfo = m_request.artifact;
    reportedInfo.command = m_command.isEmpty() ? reportedInfo.command : m_command;
    return evidenceMarkdown(reportedInfo, m_request.nodeName, m_index, m_editor->selectedLines(), m_limits);
}

void EvidenceView::copyAsMarkdown()
{
    QGuiApplication::clipboard()->setText(markdown());
}

void EvidenceView::keyPressEvent(QKeyEvent *event)
{
    const bool canFind = !m_findBar->isHidden();
    if (event->key() == Qt::Key_Escape && m_find->hasFocus() && !m_find->text().isEmpty()) {
        m_find->clear();
    } else if (event->key() == Qt::Key_Escape) {
        emit closeRequested();
    } else if (canFind && (event->key() == Qt::Key_Slash || event->matches(QKeySequence::Find))) {
        focusSearch();
    } else if (canFind && event->matches(QKeySequence::FindNext)) {
        findNext();
    } else if (canFind && event->matches(QKeySequence::FindPrevious)) {
        findPrevious();
    } else if (event->matches(QKeySequence::ZoomIn) || event->matches(QKeySequence::ZoomOut)) {
        m_editor->zoom(event->matches(QKeySequence::ZoomIn) ? 1 : -1);
    } else {
        QWidget::keyPressEvent(event);
    }
}

void EvidenceView::updatePager()
{
    const LineRange &shown = m_editor->page().range;
    const bool hasEarlier = m_limits.shownUpTo(shown.first - 1) >= m_partRange.first;
    const bool hasLater = m_limits.shownFrom(shown.last + 1) <= m_partRange.last;
    const bool all = !hasEarlier && !hasLater;
    const bool cut = m_editor->page().truncatedLines > 0 && m_limits.lineBytes < kLongLineBytes;
    m_pager->setVisible(!all || cut || m_limits.only);
    m_earlier->setVisible(!all);
    m_later->setVisible(!all);
    m_earlier->setEnabled(hasEarlier);
    m_later->setEnabled(hasLater);
    m_whole->setVisible(cut);
    const QLocale locale;
    if (m_limits.only) {
        m_range->setText(tr("Matching lines: %1 of %2.")
                             .arg(locale.toString(m_limits.only->size()),
                                  locale.toString(m_partRange.last - m_partRange.first + 1)));
        return;
    }
    m_range->setText(all ? tr("Very long lines are truncated.")
                         : tr("Showing lines %1–%2 of %3.")
                               .arg(locale.toString(shown.first), locale.toString(shown.last),
                                    locale.toString(m_partRange.last)));
}

EvidenceView::EvidenceView(QWidget *parent)
    : QWidget(parent),
      m_head(new EvidenceHeader(this)),
      m_part(new QComboBox(m_head)),
      m_copy(flatButton("evidenceCopy", m_head)),
      m_reading(new ViewOptionsBar(this)),
      m_findBar(new QWidget(this)),
      m_find(new QLineEdit(m_findBar)),
      m_count(new QLabel(m_findBar)),
      m_previous(flatButton("evidencePrevious", m_findBar)),
      m_next(flatButton("evidenceNext", m_findBar)),
      m_case(flatButton("evidenceCase", m_findBar)),
      m_editor(new EvidenceEditor(this)),
      m_pager(new QWidget(this)),
      m_earlier(flatButton("evidenceEarlier", m_pager)),
      m_later(flatButton("evidenceLater", m_pager)),
      m_whole(flatButton("evidenceWhole", m_pager)),
      m_range(new QLabel(m_pager)),
      m_highlighter(std::make_unique<SyntaxColors>(m_editor->document()))
{
    buildTools();
    auto *body = new QVBoxLayout;
    body->setContentsMargins(kSpaceLg, 0, kSpaceLg, kSpaceMd);
    body->addWidget(m_reading);
    body->addWidget(m_editor, 1);
    body->addWidget(m_pager);
    body->addWidget(m_findBar);
    auto *column = columnLayout(this, kSpaceSm);
    column->addWidget(m_head);
    column->addLayout(body, 1);
    setFocusProxy(m_editor);
    m_highlighter->setPalette(palette());
    connectSignals();
    retranslate();
    updateCount();
    m_pager->hide();
}

EvidenceView::~EvidenceView()
{
    if (m_filtering) {
        *m_filtering = true;
    }
}

void EvidenceView::buildTools()
{
    auto *row = rowIn(m_findBar);
    m_part->setObjectName(QStringLiteral("evidencePart"));
    m_part->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_part->setMinimumContentsLength(18);
    m_find->setObjectName(QStringLiteral("evidenceFind"));
    m_find->setClearButtonEnabled(true);
    m_find->setMaximumWidth(260);
    m_count->setObjectName(QStringLiteral("evidenceCount"));
    m_case->setCheckable(true);
    useIcon(m_previous, QStringLiteral("chevron-up"));
    useIcon(m_next, QStringLiteral("chevron-down"));
    useIcon(m_copy, QStringLiteral("copy"));
    m_head->addTool(m_part);
    m_head->addTool(m_copy);
    row->addWidget(m_find, 1);
    row->addWidget(m_previous);
    row->addWidget(m_next);
    row->addWidget(m_case);
    row->addWidget(m_count);
    row->addStretch(1);
    auto *pages = rowIn(m_pager);
    useFont(m_range, FontRole::Small);
    m_range->setObjectName(QStringLiteral("evidenceRange"));
    pages->addWidget(m_range);
    pages->addStretch(1);
    pages->addWidget(m_whole);
    pages->addWidget(m_earlier);
    pages->addWidget(m_later);
}

void EvidenceView::connectSignals()
{
    connect(m_head, &EvidenceHeader::closeRequested, this, &EvidenceView::closeRequested);
    connect(m_reading, &ViewOptionsBar::changed, this, &EvidenceView::filter);
    connect(m_reading->wrap, &QAction::toggled, m_editor, [this](bool isWrapped) {
        m_editor->setWrapping(isWrapped ? QPlainTextEdit::WidgetWidth : QPlainTextEdit::NoWrap);
    });
    connect(m_reading->follow, &QAction::toggled, this, [this](bool isFollowing) {
        if (isFollowing) {
            filter(); // to the end
        }
        emit followingChanged(isFollowing);
    });
    m_editor->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(m_editor, &QWidget::customContextMenuRequested, this,
            [this](QPoint at) { popUpEvidenceMenu(*this, *m_reading, at); });
    connect(&m_filterWatcher, &QFutureWatcher<QVector<int>>::finished, this, [this] {
        if (std::exchange(m_filtering, {}) && !m_indexing) {
            m_limits.only = m_filterWatcher.result();
            showLines();
        }
    });
    connect(m_copy, &QToolButton::clicked, this, &EvidenceView::copyAsMarkdown);
    connect(m_part, &QComboBox::currentIndexChanged, this, &EvidenceView::selectPart);
    connect(m_find, &QLineEdit::textChanged, this, &EvidenceView::startSearch);
    connect(m_find, &QLineEdit::returnPressed, this, &EvidenceView::findNext);
    connect(m_case, &QToolButton::toggled, this, &EvidenceView::startSearch);
    connect(m_next, &QToolButton::clicked, this, &EvidenceView::findNext);
    connect(m_previous, &QToolButton::clicked, this, &EvidenceView::findPrevious);
    connect(m_earlier, &QToolButton::clicked, this, &EvidenceView::showEarlier);
    connect(m_later, &QToolButton::clicked, this, &EvidenceView::showLater);
    connect(m_whole, &QToolButton::clicked, this, [this] {
        m_limits.lineBytes = kLongLineBytes;
        showPage(pageFrom(m_index, m_partRange, m_editor->page().range.first, m_limits));
    });
    connect(&m_search, &EvidenceSearch::finished, this, &EvidenceView::updateCount);
    connect(&m_indexer, &QFutureWatcher<LineIndex>::finished, this, [this] {
        if (m_indexing) {
            m_indexing = false;
            indexed(m_indexer.result());
        }
    });
}

void EvidenceView::updateCount()
{
    const qsizetype hits = m_search.hits().size();
    const bool some = hits > 0;
    m_next->setEnabled(some);
    m_previous->setEnabled(some);
    if (m_find->text().isEmpty()) {
        m_count->clear();
    } else if (m_search.isRunning()) {
        m_count->setText(tr("searching…"));
    } else if (!some) {
        m_count->setText(tr("not found"));
    } else {
        const QString total = hits >= kSearchLimit ? tr("more than %1").arg(hits) : QString::number(hits);
        m_count->setText(m_hit < 0 ? tr("found: %1").arg(total)
                                   : tr("%1 of %2").arg(QString::number(m_hit + 1), total));
    }
}

void EvidenceView::retranslate()
{
    setButtonText(m_copy, {}, tr("Copy as Markdown with line numbers"));
    setButtonText(m_previous, {}, tr("Previous match (Shift+F3)"));
    setButtonText(m_next, {}, tr("Next match (F3)"));
    setButtonText(m_case, QStringLiteral("Aa"), tr("Match case"));
    setButtonText(m_earlier, tr("Previous lines"), tr("Show previous lines"));
    setButtonText(m_later, tr("Next lines"), tr("Show next lines"));
    setButtonText(m_whole, tr("Expand long lines"), tr("Show up to 256 KiB per line"));
    m_find->setPlaceholderText(tr("Find (/)"));
    m_find->setAccessibleName(tr("Find in this output"));
    m_part->setAccessibleName(tr("Output section"));
    m_part->setToolTip(tr("Output section"));
    m_editor->setAccessibleName(tr("Evidence text"));
    m_count->setAccessibleName(tr("Matches"));
}

void EvidenceView::changeEvent(QEvent *event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::LanguageChange) {
        retranslate();
        updateCount();
        updatePager();
    } else if (event->type() == QEvent::PaletteChange) {
        m_highlighter->setPalette(palette());
    }
}

} // namespace gordian::ui
