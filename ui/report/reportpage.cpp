// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "report/reportpage.h"

#include "report/exportstatus.h"
#include "report/reportpreview.h"
#include "shared/emptystate.h"
#include "shared/filedialogs.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/layouts.h"
#include "shared/style/metrics.h"

#include "casefile/casestore.h"
#include "session/investigation.h"
#include "shared/panel.h"
#include "shared/style/colors.h"

#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QDir>
#include <QEvent>
#include <QGuiApplication>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QStackedWidget>
#include <QStandardPaths>

namespace gordian::ui {

namespace {

constexpr int kRefreshMilliseconds = 300;
constexpr int kSidebarWidth = 336;

QString ending(ReportPage::Form form)
{
    switch (form) {
    case ReportPage::Form::Pdf:
        return QStringLiteral("pdf");
    case ReportPage::Form::Markdown:
        return QStringLiteral("md");
    case ReportPage::Form::Json:
        return QStringLiteral("json");
    case ReportPage::Form::Html:
        break;
    }
    return QStringLiteral("html");
}

} // namespace

ReportPage::ReportPage(Investigation &investigation, Language &language, QWidget *parent)
    : QWidget(parent),
      m_investigation(investigation),
      m_language(language),
      m_stack(new QStackedWidget(this)),
      m_empty(new EmptyState(QStringLiteral("report"), this)),
      m_emptyAction(m_empty->addButton()),
      m_browser(new ReportPreview(this)),
      m_previewPanel(new Panel(this)),
      m_exportPanel(new Panel(this)),
      m_hint(makeMutedLabel(FontRole::Small, this)),
      m_languageLabel(new TextLabel(FontRole::Strong, this)),
      m_reportLanguage(new QComboBox(this)),
      m_embed(new QCheckBox(this)),
      m_embedWarning(new TextLabel(FontRole::Small, this)),
      m_appendix(new QCheckBox(this)),
      m_anonymize(new QCheckBox(this)),
      m_compare(new QCheckBox(this)),
      m_notes(new QPlainTextEdit(this)),
      m_notesWarning(new TextLabel(FontRole::Small, this)),
      m_html(new QPushButton(this)),
      m_copy(new QPushButton(this)),
      m_pdf(new QPushButton(this)),
      m_markdown(new QPushButton(this)),
      m_json(new QPushButton(this)),
      m_warnings(new TextLabel(FontRole::Small, this)),
      m_status(new ExportStatus(this))
{
    setObjectName(QStringLiteral("reportPage"));
    buildUi();
    showNotes();
    connectSignals();
    retranslate();
}

ReportPage::~ReportPage()
{
    m_preview.waitForFinished();
    const auto jobs = findChildren<QFutureWatcherBase *>();
    for (QFutureWatcherBase *job : jobs) {
        job->waitForFinished();
    }
}

void ReportPage::buildUi()
{
    auto *work = new QWidget(m_stack);
    auto *row = rowLayout(work, kSpaceSm);
    m_previewPanel->body()->addWidget(m_browser);
    constexpr int kNotesHeight = 64;
    m_notes->setObjectName(QStringLiteral("reportNotes"));
    m_notes->setTabChangesFocus(true);
    m_notes->setFixedHeight(kNotesHeight);
    auto *document = columnLayout(kSpaceSm);
    document->addWidget(m_previewPanel, 1);
    document->addWidget(m_notes);
    m_notesWarning->setHealthTone(Health::Degraded);
    document->addWidget(m_notesWarning);
    row->addLayout(document, 1);
    row->addWidget(buildSidebar());
    orderTabsByLayout(*work);
    m_stack->addWidget(m_empty);
    m_stack->addWidget(work);
    auto *outer = new QVBoxLayout(this);
    outer->setContentsMargins(0, 0, 0, 0);
    outer->addWidget(m_stack);
}

QWidget *ReportPage::buildSidebar()
{
    m_exportPanel->setFixedWidth(kSidebarWidth);
    makePrimary(m_html);
    useIcon(m_html, QStringLiteral("export"));
    useIcon(m_copy, QStringLiteral("copy"));
    m_reportLanguage->setObjectName(QStringLiteral("reportLanguage"));
    m_appendix->setObjectName(QStringLiteral("withAppendix"));
    m_anonymize->setObjectName(QStringLiteral("anonymize"));
    m_html->setObjectName(QStringLiteral("exportHtml"));
    m_pdf->setObjectName(QStringLiteral("exportPdf"));
    m_markdown->setObjectName(QStringLiteral("exportMarkdown"));
    m_json->setObjectName(QStringLiteral("exportJson"));
    m_copy->setObjectName(QStringLiteral("copyMarkdown"));
    m_warnings->setHealthTone(Health::Degraded);
    m_warnings->hide();
    m_embed->setObjectName(QStringLiteral("embedCase"));
    m_embedWarning->setHealthTone(Health::Degraded);
    m_embedWarning->hide();
    m_reportLanguage->addItem(QStringLiteral("English"), QStringLiteral("en"));
    m_reportLanguage->addItem(QStringLiteral("Русский"), QStringLiteral("ru"));
    m_reportLanguage->setCurrentIndex(m_reportLanguage->findData(m_language.code()));
    m_languageLabel->setBuddy(m_reportLanguage);
    QVBoxLayout *column = m_exportPanel->body();
    column->setContentsMargins(kSpaceLg, kSpaceLg, kSpaceLg, kSpaceLg);
    column->setSpacing(kSpaceSm);
    column->addWidget(m_hint);
    column->addSpacing(kSpaceXs);
    column->addWidget(m_languageLabel);
    column->addWidget(m_reportLanguage);
    for (QWidget *choice : QWidgetList{m_embed, m_embedWarning, m_appendix, m_anonymize, m_compare}) {
        column->addWidget(choice);
    }
    column->addSpacing(kSpaceXs);
    column->addWidget(makeSeparator(m_exportPanel));
    column->addSpacing(kSpaceXs);
    column->addWidget(m_html);
    column->addWidget(m_copy);
    auto *otherFormats = new QHBoxLayout;
    for (QPushButton *button : {m_pdf, m_markdown, m_json}) {
        otherFormats->addWidget(button);
    }
    column->addLayout(otherFormats);
    column->addSpacing(kSpaceXs);
    column->addWidget(m_warnings);
    column->addWidget(m_status);
    column->addStretch();
    return m_exportPanel;
}

void ReportPage::connectSignals()
{
    connect(m_emptyAction, &QPushButton::clicked, this, &ReportPage::connectRequested);
    connect(m_html, &QPushButton::clicked, this, [this] { chooseAndExport(Form::Html); });
    connect(m_pdf, &QPushButton::clicked, this, [this] { chooseAndExport(Form::Pdf); });
    connect(m_markdown, &QPushButton::clicked, this, [this] { chooseAndExport(Form::Markdown); });
    connect(m_json, &QPushButton::clicked, this, [this] { chooseAndExport(Form::Json); });
    connect(m_copy, &QPushButton::clicked, this, &ReportPage::copyAsMarkdown);
    connect(m_embed, &QCheckBox::toggled, m_embedWarning, &QWidget::setVisible);
    connect(m_appendix, &QCheckBox::toggled, this, &ReportPage::refreshSoon);
    connect(m_anonymize, &QCheckBox::toggled, this, &ReportPage::refreshSoon);
    connect(m_reportLanguage, &QComboBox::currentIndexChanged, this, &ReportPage::refreshSoon);
    connect(m_anonymize, &QCheckBox::toggled, m_compare, &QWidget::setDisabled);
    connect(m_compare, &QCheckBox::clicked, this, &ReportPage::chooseEarlierCase);
    m_refresh.setSingleShot(true);
    m_refresh.setInterval(kRefreshMilliseconds);
    connect(&m_refresh, &QTimer::timeout, this, &ReportPage::refresh);
    connect(&m_investigation, &Investigation::diagnosisChanged, this, &ReportPage::refreshSoon);
    connect(&m_investigation, &Investigation::caseReplaced, this, &ReportPage::refreshSoon);
    connect(&m_investigation, &Investigation::nodesChanged, this, &ReportPage::refreshSoon);
    connect(&m_investigation, &Investigation::collectingChanged, this, &ReportPage::refreshSoon);
    connect(&m_investigation, &Investigation::caseReplaced, m_browser, [this] {
        m_previewed.reset();
        m_compare->setChecked(false);
        m_browser->setPieces({});
    });
    connect(&m_investigation, &Investigation::caseReplaced, m_status, &ExportStatus::clearStatus);
    connect(&m_investigation, &Investigation::caseReplaced, this, &ReportPage::showNotes);
    connect(m_notes, &QPlainTextEdit::textChanged, this, &ReportPage::storeNotes);
    connect(&m_preview, &QFutureWatcherBase::finished, this, &ReportPage::onPreviewReady);
}

void ReportPage::showNotes()
{
    const QSignalBlocker unchanged(m_notes);
    m_notes->setPlainText(m_investigation.currentCase().notes);
    m_notesWarning->hide();
}

void ReportPage::storeNotes()
{
    const QString typed = m_notes->toPlainText().trimmed();
    m_investigation.setNotes(typed);
    m_notesWarning->setVisible(exportedNotes(m_investigation.currentCase()) != typed);
    if (m_previewed) { // an export may come before the next preview
        m_previewed->investigated.notes = m_investigation.currentCase().notes;
    }
    refreshSoon();
}

void ReportPage::chooseEarlierCase(bool compares)
{
    m_compare->setChecked(false); // until a file is chosen
    if (!compares) {
        refreshSoon();
        return;
    }
    chooseFile(this, m_compare->text(), {}, [this](const QString &path) {
        m_earlierCase = path;
        m_compare->setChecked(true);
        refreshSoon();
    });
}

void ReportPage::onPreviewReady()
{
    const Result<ReportOutcome> built = m_preview.result();
    const QString warnings = built ? built->warnings.join(u' ') : m_language.phrases().error(built.error());
    m_browser->setPieces(built ? built->preview : QVector<DocumentPiece>());
    m_warnings->setText(safeText(warnings));
    m_warnings->setVisible(!warnings.isEmpty());
}

void ReportPage::refreshSoon()
{
    m_status->clearCopied();
    m_stale = true;
    m_stack->setCurrentIndex(m_investigation.currentCase().nodes.isEmpty() ? 0 : 1);
    if (isVisible()) {
        m_refresh.start();
    }
}

void ReportPage::refresh()
{
    m_stack->setCurrentIndex(m_investigation.currentCase().nodes.isEmpty() ? 0 : 1);
    if (!m_stale || m_investigation.currentCase().nodes.isEmpty()) {
        return;
    }
    if (m_investigation.isCollecting() && !m_browser->document()->isEmpty()) {
        return; // a report made mid-diagnosis would show it as stopped
    }
    m_stale = false;
    m_previewed = ExportedCase{m_investigation.currentCase(), m_investigation.diagnosis()};
    m_previewBackground = tokens().panel;
    m_preview.setFuture(renderPreview(m_investigation, order(), tokens()));
}

bool ReportPage::isSettled() const
{
    const bool nothingToShow = m_investigation.currentCase().nodes.isEmpty();
    return !m_refresh.isActive() && !m_preview.isRunning() && m_browser->isSettled()
        && (nothingToShow || !m_stale);
}

void ReportPage::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    refresh();
}

ReportRequest ReportPage::order() const
{
    return {{m_reportLanguage->currentData().toString(), m_embed->isChecked(), m_appendix->isChecked()},
            m_anonymize->isChecked(),
            isVisible() ? m_previewed : std::nullopt,
            m_compare->isChecked() ? m_earlierCase : QString()};
}

QString ReportPage::suggestedName(Form form) const
{
    const QString name =
        reportName({m_investigation.currentCase(), m_investigation.diagnosis(), m_investigation.knowledge()},
                   m_anonymize->isChecked() ? NodeNaming::Unnamed : NodeNaming::Named);
    const QDir directory(QStandardPaths::writableLocation(QStandardPaths::DocumentsLocation));
    return directory.filePath(name + QLatin1Char('.') + ending(form));
}

void ReportPage::chooseAndExport(Form form)
{
    if (m_investigation.currentCase().nodes.isEmpty()) {
        emit problemFound(
            [] { return tr("Nothing to report yet. Connect to a node or open a file first."); });
        return;
    }
    chooseTarget(this, tr("Save report as"), suggestedName(form), tr("Report (*.%1)").arg(ending(form)),
                 [this, form](const QString &path) { writeTo(form, path); });
}

void ReportPage::exportHtml()
{
    chooseAndExport(Form::Html);
}

void ReportPage::follow(const ReportJob &job, const std::function<void(const ReportOutcome &)> &done)
{
    auto *watcher = new QFutureWatcher<Result<ReportOutcome>>(this);
    connect(watcher, &QFutureWatcherBase::finished, this, [this, watcher, done] {
        watcher->deleteLater();
        if (const Result<ReportOutcome> built = watcher->result()) {
            done(*built);
        } else {
            m_status->clearStatus();
            emit problemFound(m_language.errorText(built.error()));
        }
    });
    watcher->setFuture(job);
}

void ReportPage::writeTo(Form form, const QString &path)
{
    m_status->showWriting(path);
    follow(renderAndWrite(m_investigation, order(), form, path), [this, path](const ReportOutcome &result) {
        m_status->showWritten(path, result.map, result.kept);
        if (!isVisible()) {
            emit writtenWhileHidden(path);
        }
    });
}

void ReportPage::copyAsMarkdown()
{
    follow(renderForTicket(m_investigation, order()), [this](const ReportOutcome &result) {
        QGuiApplication::clipboard()->setText(result.ticket);
        m_status->showCopied();
    });
}

void ReportPage::retranslate()
{
    m_notes->setAccessibleName(tr("Notes"));
    m_notes->setPlaceholderText(tr("Your notes: who was affected, and what happens next"));
    m_notesWarning->setText(tr("Part of your notes looks like a secret, and is exported as “withheld”. "
                               "The case file keeps it as typed."));
    m_empty->setTexts(
        tr("No report yet"),
        tr("The report is generated as data is collected. It contains the diagnosis, the evidence, and the "
           "commands run or skipped. Connect to a node or open a file first."));
    m_emptyAction->setText(tr("Go to &Connect"));
    m_emptyAction->setAccessibleName(tr("Go to Connect"));
    m_previewPanel->setTitle(tr("Report preview"));
    m_exportPanel->setTitle(tr("Export"));
    m_hint->setText(tr("A single file that opens offline in any browser. Detected secrets are removed. "
                       "Review the report before you share it."));
    m_languageLabel->setText(tr("Report language"));
    m_reportLanguage->setAccessibleName(tr("Report language"));
    m_embed->setText(tr("Include &raw data"));
    m_embed->setAccessibleName(tr("Include raw data in the report"));
    m_embed->setToolTip(tr("Recipients can open the report in Gordian to investigate further."));
    m_embedWarning->setText(tr(
        "HTML and JSON will contain all collected logs and configuration. The preview does not show them."));
    m_appendix->setText(tr("Include &appendix"));
    m_appendix->setAccessibleName(tr("Include appendix"));
    m_appendix->setToolTip(tr("All findings, the timeline and the commands run."));
    m_anonymize->setText(tr("A&nonymize"));
    m_anonymize->setAccessibleName(tr("Anonymize names and addresses"));
    m_anonymize->setToolTip(tr("Replaces hostnames, domains, addresses and usernames, including in the raw "
                               "data. The anonymization map stays on this computer."));
    setTextAndName(m_compare, tr("Compare with an earlier case"));
    m_browser->setAccessibleName(tr("Report preview"));
    retranslateButtons();
}

void ReportPage::retranslateButtons()
{
    const QString exporting = tr("Export as %1");
    m_html->setText(tr("Export H&TML…"));
    m_html->setAccessibleName(exporting.arg(QStringLiteral("HTML")));
    m_pdf->setText(tr("&PDF…"));
    m_pdf->setAccessibleName(exporting.arg(QStringLiteral("PDF")));
    m_markdown->setText(tr("&Markdown…"));
    m_markdown->setAccessibleName(exporting.arg(QStringLiteral("Markdown")));
    m_json->setText(tr("&JSON…"));
    m_json->setAccessibleName(exporting.arg(QStringLiteral("JSON")));
    m_json->setToolTip(tr("Also lists the ID and state of every node, cause and finding."));
    m_copy->setText(tr("&Copy for a ticket"));
    m_copy->setAccessibleName(tr("Copy the report as Markdown for a ticket"));
}

void ReportPage::changeEvent(QEvent *event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::LanguageChange) {
        m_reportLanguage->setCurrentIndex(m_reportLanguage->findData(m_language.code()));
        retranslate();
    } else if ((event->type() == QEvent::PaletteChange || event->type() == QEvent::StyleChange) && !m_stale
               && m_previewBackground != tokens().panel) {
        refreshSoon();
    }
}

} // namespace gordian::ui
