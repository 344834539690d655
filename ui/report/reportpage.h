// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The fifth page: report preview, language and destination. Rendering runs on a worker so that a large case
// does not block the UI. Owned by the main window; GUI thread; the investigation and the language outlive it.

#include "report/reportjob.h"
#include "shared/livetext.h"

#include <QFutureWatcher>
#include <QTimer>
#include <QWidget>

class QCheckBox;
class QComboBox;
class QPlainTextEdit;
class QPushButton;
class QStackedWidget;

namespace gordian::ui {

class EmptyState;
class ExportStatus;
class Language;
class Panel;
class ReportPreview;
class TextLabel;

class ReportPage : public QWidget {
    Q_OBJECT

public:
    using Form = ExportFormat;

    ReportPage(Investigation &investigation, Language &language, QWidget *parent = nullptr);
    /// Waits for pending writes: a truncated report would look complete.
    ~ReportPage() override;

    /// Writes `path`; reports done() or an error.
    void writeTo(Form form, const QString &path);

    /// The preview is up to date: no rendering is running or pending.
    bool isSettled() const;

public slots:
    void chooseAndExport(gordian::ui::ExportFormat form);
    void exportHtml();
    void refreshSoon();
    void copyAsMarkdown();

signals:
    void connectRequested();
    void writtenWhileHidden(const QString &path); ///< when visible, the page reports this itself
    void problemFound(const gordian::ui::LiveText &text);

protected:
    void changeEvent(QEvent *event) override;
    void showEvent(QShowEvent *event) override;

private:
    void buildUi();
    QWidget *buildSidebar();
    void connectSignals();
    void retranslate();
    void retranslateButtons();
    void refresh();
    void onPreviewReady();
    void showNotes();
    void storeNotes();
    void chooseEarlierCase(bool compares);
    ReportRequest order() const;
    QString suggestedName(Form form) const;
    void follow(const ReportJob &job, const std::function<void(const ReportOutcome &)> &done);

    Investigation &m_investigation;
    Language &m_language;
    QTimer m_refresh;
    QFutureWatcher<Result<ReportOutcome>> m_preview;
    std::optional<ExportedCase> m_previewed;
    QColor m_previewBackground; ///< identifies the theme of the preview
    bool m_stale = true; ///< changed since the preview was made
    QStackedWidget *m_stack;
    EmptyState *m_empty;
    QPushButton *m_emptyAction;
    ReportPreview *m_browser;
    Panel *m_previewPanel;
    Panel *m_exportPanel;
    TextLabel *m_hint;
    TextLabel *m_languageLabel;
    QComboBox *m_reportLanguage;
    QCheckBox *m_embed;
    TextLabel *m_embedWarning;
    QCheckBox *m_appendix;
    QCheckBox *m_anonymize;
    QCheckBox *m_compare;
    QString m_earlierCase;
    QPlainTextEdit *m_notes;
    TextLabel *m_notesWarning;
    QPushButton *m_html;
    QPushButton *m_copy;
    QPushButton *m_pdf;
    QPushButton *m_markdown;
    QPushButton *m_json;
    TextLabel *m_warnings;
    ExportStatus *m_status;
};

} // namespace gordian::ui
