// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "connect/howitworkspanel.h"

#include "shared/labels.h"
#include "shared/language.h"
#include "shared/layouts.h"
#include "shared/pill.h"
#include "shared/style/metrics.h"

namespace gordian::ui {

HowItWorksPanel::HowItWorksPanel(QWidget *parent)
    : QWidget(parent),
      m_title(new TextLabel(FontRole::Title, this))
{
    auto *steps = rowLayout(kSpaceXl);
    for (int number = 1; number <= 4; ++number) {
        steps->addWidget(makeStep(number), 1);
    }
    auto *column = columnLayout(this, kSpaceMd, {0, kSpaceSm, 0, 0});
    column->addWidget(m_title);
    column->addLayout(steps);
    onLanguageChange(this, [this] { retranslate(); });
    retranslate();
}

QWidget *HowItWorksPanel::makeStep(int number)
{
    auto *step = new QWidget(this);
    auto *count = new Pill(step);
    count->setContent(PillTone::Accent, QString::number(number));
    m_headings.append(new TextLabel(FontRole::Medium, step));
    m_bodies.append(new TextLabel(FontRole::Small, step));
    m_bodies.last()->setMuted(true);
    m_bodies.last()->setAlignment(Qt::AlignTop);
    auto *heading = new QHBoxLayout;
    heading->addWidget(count);
    heading->addWidget(m_headings.last(), 1);
    auto *column = columnLayout(step, kSpaceSm);
    column->addLayout(heading);
    column->addWidget(m_bodies.last(), 1);
    return step;
}

void HowItWorksPanel::retranslate()
{
    m_title->setText(tr("How it works"));
    m_headings.at(0)->setText(tr("Connect over SSH"));
    m_bodies.at(0)->setText(tr("Uses your SSH agent, keys or password. Works when the Kubernetes API is "
                               "down. Host keys are always verified."));
    m_headings.at(1)->setText(tr("Collect data"));
    m_bodies.at(1)->setText(tr("One read-only script runs on each node, with a timeout on every command. "
                               "Nothing is installed or written there. Keys and Secrets stay on the node."));
    m_headings.at(2)->setText(tr("Identify the root cause"));
    m_bodies.at(2)->setText(tr("Shows the evidence and which components are blocked or healthy. If the data "
                               "is inconclusive, Gordian says so and suggests the next check."));
    m_headings.at(3)->setText(tr("Review and fix"));
    m_bodies.at(3)->setText(tr("Preview every step of a fix first. Gordian changes a node only after you "
                               "confirm, and can roll back."));
}

} // namespace gordian::ui
