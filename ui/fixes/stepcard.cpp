// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fixes/stepcard.h"

#include "shared/commandbox.h"
#include "shared/flowtext.h"
#include "shared/labels.h"
#include "shared/style/theme.h"

#include <QPushButton>

namespace gordian::ui {

StepCard::StepCard(int number, const FixStep &step, const QString &language, QWidget *parent)
    : StepRow(number, parent)
{
    auto *what = new FlowText(FontRole::Medium, this);
    what->setPlainText(safeText(step.text.in(language)));
    what->setFocusPolicy(Qt::ClickFocus);
    body()->addWidget(what);
    if (!step.command.isEmpty()) {
        auto *command = new CommandBox(this);
        command->setCommand(step.command);
        body()->addWidget(command);
    }
    if (!step.risk.isEmpty()) {
        auto *risk = new TextLabel(FontRole::Small, this);
        risk->setText(tr("Risk: %1").arg(safeText(step.risk.in(language))));
        risk->setHealthTone(Health::Degraded);
        body()->addWidget(risk);
    }
    setAccessibleName(tr("Step %1: %2").arg(number).arg(what->text()));
}

QPushButton *StepCard::addRunButton()
{
    auto *run = new QPushButton(tr("Run"), this);
    run->setObjectName(QStringLiteral("runStep"));
    run->setToolTip(tr("Run the equivalent read-only probe and show its full output, with secrets redacted"));
    useIcon(run, QStringLiteral("terminal"));
    body()->addWidget(run, 0, Qt::AlignLeft);
    return run;
}

} // namespace gordian::ui
