// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fixes/run/fixrunsidebar.h"

#include "fixes/run/fixrunpresenter.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/layouts.h"
#include "shared/style/metrics.h"

namespace gordian::ui {

FixRunSidebar::FixRunSidebar(FixRunPresenter &presenter, QWidget *parent)
    : QFrame(parent),
      m_presenter(presenter)
{
    setObjectName(QStringLiteral("fixRunAside"));
    auto *column = columnLayout(this, kSpaceXs, {kSpaceLg, kSpaceLg, kSpaceLg, kSpaceLg});
    m_risk = add(*column, "fixRunRisk");
    m_backup = add(*column, "fixRunBackup");
    m_rollback = add(*column, "fixRunUndo");
    m_proof = add(*column, "fixRunProof");
    column->addStretch();
    connect(&presenter, &FixRunPresenter::changed, this, &FixRunSidebar::refresh);
    onLanguageChange(this, [this] { refresh(); });
    refresh();
}

FixRunSidebar::Paragraph FixRunSidebar::add(QVBoxLayout &column, const char *name)
{
    Paragraph result{new TextLabel(FontRole::Strong, this), new TextLabel(FontRole::Small, this)};
    result.text->setObjectName(QLatin1String(name));
    result.text->setMuted(true);
    result.text->setContentsMargins(0, 0, 0, kSpaceMd);
    result.text->setTextInteractionFlags(Qt::TextSelectableByMouse);
    column.addWidget(result.title);
    column.addWidget(result.text);
    return result;
}

void FixRunSidebar::put(const Paragraph &paragraph, const QString &title, const QString &text)
{
    paragraph.title->setText(title);
    paragraph.text->setText(text);
    paragraph.title->setVisible(!text.isEmpty());
    paragraph.text->setVisible(!text.isEmpty());
}

void FixRunSidebar::refresh()
{
    put(m_risk, tr("Risks"), m_presenter.words().risks());
    put(m_backup, tr("Backup location"), m_presenter.words().backupText());
    put(m_rollback, tr("Rollback"), m_presenter.words().rollbackText());
    put(m_proof, tr("Checking the result"), m_presenter.words().checkText());
}

} // namespace gordian::ui
