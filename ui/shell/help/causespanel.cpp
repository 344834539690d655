// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/help/causespanel.h"

#include "shared/style/metrics.h"

#include "knowledge/runbookindex.h"

#include <QDesktopServices>
#include <QGridLayout>
#include <QLineEdit>
#include <QListWidget>
#include <QTextBlock>
#include <QTextBrowser>

namespace gordian::ui {

namespace {

/// Qt renders Markdown without spacing and lets commands overflow the page.
void applySpacing(QTextDocument &page)
{
    page.setDocumentMargin(kSpaceLg);
    page.setIndentWidth(kSpaceXl);
    for (QTextBlock block = page.begin(); block.isValid(); block = block.next()) {
        QTextBlockFormat format = block.blockFormat();
        format.setNonBreakableLines(false);
        format.setTopMargin(format.headingLevel() > 1 ? kSpaceLg : kSpaceXs);
        format.setBottomMargin(kSpaceXs);
        QTextCursor(block).setBlockFormat(format);
    }
}

} // namespace

CausesPanel::CausesPanel(const KnowledgeBase &knowledge, const QString &language, QWidget *parent)
    : QDialog(parent),
      m_knowledge(knowledge),
      m_phrases(language),
      m_search(new QLineEdit(this)),
      m_list(new QListWidget(this)),
      m_page(new QTextBrowser(this))
{
    buildUi();
    connect(m_search, &QLineEdit::textChanged, this, &CausesPanel::listCauses);
    connect(m_search, &QLineEdit::returnPressed, m_list, qOverload<>(&QWidget::setFocus));
    connect(m_list, &QListWidget::currentRowChanged, this, &CausesPanel::showCurrent);
    connect(m_page, &QTextBrowser::anchorClicked, this, &CausesPanel::follow);
    listCauses({});
}

void CausesPanel::search(const QString &text)
{
    m_search->setText(text);
}

void CausesPanel::buildUi()
{
    setAttribute(Qt::WA_DeleteOnClose);
    setObjectName(QStringLiteral("causesPanel"));
    setWindowTitle(tr("Known causes"));
    m_search->setPlaceholderText(tr("Search by error message"));
    m_search->setAccessibleName(m_search->placeholderText());
    m_search->setClearButtonEnabled(true);
    m_list->setAccessibleName(windowTitle());
    m_list->setWordWrap(true);
    m_list->setSpacing(kSpaceXs / 2);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_page->setAccessibleName(tr("Cause description"));
    m_page->setOpenLinks(false);
    auto *grid = new QGridLayout(this);
    grid->setContentsMargins(kSpaceLg, kSpaceLg, kSpaceLg, kSpaceLg);
    grid->setSpacing(kSpaceMd);
    grid->addWidget(m_search, 0, 0);
    grid->addWidget(m_list, 1, 0);
    grid->addWidget(m_page, 0, 1, 2, 1);
    grid->setColumnStretch(0, 1);
    grid->setColumnStretch(1, 2);
    resize(1000, 660);
}

void CausesPanel::listCauses(const QString &search)
{
    m_list->clear();
    for (const CauseRule *cause : m_knowledge.runbooks().search(search)) {
        auto *row = new QListWidgetItem(runbookTitle(m_knowledge, *cause, m_phrases), m_list);
        row->setData(Qt::UserRole, cause->id);
    }
    m_list->setCurrentRow(0);
    showCurrent();
}

void CausesPanel::showCurrent()
{
    const CauseRule *cause =
        m_knowledge.runbooks().find(m_list->currentIndex().data(Qt::UserRole).toString());
    m_page->document()->setMarkdown(cause != nullptr
                                        ? causePage(m_knowledge, *cause, m_phrases)
                                        : tr("No cause matches all of these words. Try fewer words, or paste "
                                             "the full text on the Connect page."),
                                    QTextDocument::MarkdownNoHTML);
    applySpacing(*m_page->document());
    m_page->moveCursor(QTextCursor::Start);
}

void CausesPanel::follow(const QUrl &link)
{
    if (link.scheme() == QLatin1String("https")) {
        QDesktopServices::openUrl(link);
    } else if (link.isRelative()) {
        m_search->setText(link.path().section(QLatin1Char('.'), 0, 0));
    }
}

} // namespace gordian::ui
