// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fixes/stepssidebar.h"

#include "shared/labels.h"
#include "shared/layouts.h"
#include "shared/style/metrics.h"

#include <QPushButton>
#include <QStyle>

namespace gordian::ui {

StepsSidebar::StepsSidebar(QWidget *parent)
    : QFrame(parent),
      m_noticeTitle(new TextLabel(FontRole::Strong, this)),
      m_notice(new TextLabel(FontRole::Body, this)),
      m_verifyTitle(new TextLabel(FontRole::Strong, this)),
      m_verify(new TextLabel(FontRole::Body, this)),
      m_rerun(new QPushButton(this)),
      m_proof(new QPushButton(this))
{
    makeFlush(m_proof);
    m_proof->setObjectName(QStringLiteral("showCauseEvidence"));
    m_rerun->setObjectName(QStringLiteral("collectToVerify"));
    auto *column = columnLayout(this, kSpaceXs, {kSpaceLg, kSpaceLg, kSpaceLg, kSpaceLg});
    for (const auto &[title, text] :
         {std::pair{m_noticeTitle, m_notice}, std::pair{m_verifyTitle, m_verify}}) {
        text->setMuted(true);
        column->addWidget(title);
        column->addWidget(text);
        column->addSpacing(kSpaceMd);
    }
    column->addWidget(m_rerun);
    column->addWidget(m_proof, 0, Qt::AlignLeft);
    column->addStretch();
    connect(m_rerun, &QPushButton::clicked, this, &StepsSidebar::collectAgainRequested);
    connect(m_proof, &QPushButton::clicked, this, &StepsSidebar::showEvidenceRequested);
}

void StepsSidebar::setCause(const CauseVerdict &cause, bool canCollect)
{
    m_verify->setText(
        cause.explains.isEmpty()
            ? tr("After these steps, collect data again: the cause should no longer be reported.")
            : tr("Collect again afterward: the cause and %n symptom(s) should be resolved.", nullptr,
                 int(cause.explains.size())));
    if (!canCollect) {
        m_verify->setText(tr("This data is from text or a file. After these steps, paste new output or add a "
                             "node to collect from."));
    }
    m_verifyTitle->setText(tr("Checking the result"));
    m_rerun->setText(canCollect ? tr("Collect &again") : tr("&Add a node"));
    m_rerun->setAccessibleName(canCollect ? tr("Collect data again to verify the fix")
                                          : tr("Add a node to verify the fix"));
    m_proof->setText(tr("Show evi&dence"));
    m_proof->setAccessibleName(tr("Show evidence for this cause"));
    m_verifyTitle->setVisible(!cause.id.isEmpty());
    m_verify->setVisible(!cause.id.isEmpty());
    showNotice(cause);
}

void StepsSidebar::showNotice(const CauseVerdict &cause)
{
    const bool isManual = cause.fixes.isEmpty() && !cause.isRecoveryNext && !cause.editor;
    // Only one primary action: the preview, if there is one.
    m_rerun->setProperty("primary", isManual);
    m_rerun->style()->unpolish(m_rerun);
    m_rerun->style()->polish(m_rerun);
    m_noticeTitle->setText(isManual ? tr("Manual steps only") : tr("Changes require your confirmation"));
    m_notice->setText(isManual
                          ? tr("Gordian only shows these steps. Run them on the node yourself, in order.")
                          : tr("The preview is read-only and shows every command and change. A backup is "
                               "taken first. The preview marks any step that cannot be rolled back."));
}

} // namespace gordian::ui
