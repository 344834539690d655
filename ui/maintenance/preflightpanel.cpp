// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "maintenance/preflightpanel.h"

#include "shared/commandbox.h"
#include "shared/healthbadge.h"
#include "shared/labels.h"
#include "shared/layouts.h"
#include "shared/style/metrics.h"

#include <QPushButton>

namespace gordian::ui {

namespace {

constexpr int kMaxShownEntries = 40;

TextLabel *addPreflightText(QBoxLayout *layout, FontRole role, const QString &text)
{
    auto *label = new TextLabel(role);
    label->setText(safeText(text));
    label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    label->setMinimumWidth(1); // a long path must not widen the page
    layout->addWidget(label);
    return label;
}

} // namespace

PreflightPanel::PreflightPanel(QWidget *parent) : Panel(parent)
{
    setObjectName(QStringLiteral("preflightPanel"));
    hide();
}

QLayout *PreflightPanel::entryLayout(const PreflightEntry &entry)
{
    auto *badge = new HealthBadge(18);
    badge->setHealth(entry.health);
    auto *texts = columnLayout(kSpaceXs);
    addPreflightText(texts, FontRole::Strong, entry.title);
    addPreflightText(texts, FontRole::Body, entry.message);
    if (!entry.impact.isEmpty()) {
        addPreflightText(texts, FontRole::Small, entry.impact)->setMuted(true);
    }
    for (const ReportedStep &step : entry.steps) {
        addPreflightText(texts, FontRole::Body, step.text + u' ' + step.risk)->setMuted(true);
        if (!step.command.isEmpty()) {
            auto *command = new CommandBox;
            command->setCommand(step.command);
            texts->addWidget(command);
        }
    }
    auto *row = new QHBoxLayout;
    row->addWidget(badge, 0, Qt::AlignTop);
    row->addLayout(texts, 1);
    if (!entry.quotes.isEmpty()) {
        auto *evidence = new QPushButton(tr("Show evidence"));
        evidence->setObjectName(QStringLiteral("preflightEvidence"));
        evidence->setAccessibleName(evidence->text());
        connect(evidence, &QPushButton::clicked, this,
                [this, source = entry.quotes.first().evidence.source] { emit evidenceRequested(source); });
        row->addWidget(evidence, 0, Qt::AlignTop);
    }
    return row;
}

QWidget *PreflightPanel::passedList(const QStringList &lines)
{
    auto *list = new QWidget;
    auto *column = new QVBoxLayout(list);
    column->setContentsMargins({});
    auto *toggle = new QPushButton(tr("Show passed checks"));
    toggle->setAccessibleName(toggle->text());
    toggle->setCheckable(true);
    column->addWidget(toggle, 0, Qt::AlignLeft);
    TextLabel *text = addPreflightText(column, FontRole::Body, lines.join(u'\n'));
    text->hide();
    connect(toggle, &QPushButton::toggled, text, &QWidget::setVisible);
    return list;
}

void PreflightPanel::setContent(const PreflightSummary &summary, const Phrases &phrases)
{
    delete std::exchange(m_list, nullptr);
    setVisible(!summary.entries.isEmpty());
    if (summary.entries.isEmpty()) {
        return;
    }
    m_list = new QWidget;
    auto *column = columnLayout(m_list, kSpaceMd, {kSpaceXl, kSpaceLg, kSpaceXl, kSpaceLg});
    QStringList passed;
    Health group = Health::Healthy;
    int count = 0;
    for (const PreflightEntry &entry : summary.entries) {
        if (entry.health == Health::Healthy) {
            passed << QStringLiteral("%1: %2").arg(entry.title, entry.message);
        } else if (++count <= kMaxShownEntries) {
            if (std::exchange(group, entry.health) != entry.health) {
                addPreflightText(column, FontRole::Strong, preflightGroupTitle(group, phrases))
                    ->setHealthTone(group);
            }
            column->addLayout(entryLayout(entry));
        }
    }
    if (count > kMaxShownEntries) {
        addPreflightText(column, FontRole::Body, tr("The report lists the remaining items."));
    }
    if (!passed.isEmpty()) {
        column->addWidget(passedList(passed));
    }
    column->addStretch();
    body()->addWidget(m_list);
    m_list->show(); // now, so that the page is laid out with its height
}

} // namespace gordian::ui
