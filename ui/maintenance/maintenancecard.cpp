// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "maintenance/maintenancecard.h"

#include "core/text/sentences.h"
#include "shared/healthbadge.h"
#include "shared/labels.h"
#include "shared/layouts.h"
#include "shared/style/metrics.h"

#include <QComboBox>
#include <QMenu>
#include <QPushButton>

namespace gordian::ui {

namespace {

constexpr qsizetype kMaxLength = 170; // the whole text is in the tooltip, and behind the arrow

} // namespace

MaintenanceCard::MaintenanceCard(QWidget *parent)
    : Panel(parent),
      m_choice(new QComboBox(this)),
      m_tool(new QPushButton(this))
{
    constexpr int kChoiceLength = 9;
    m_choice->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_choice->setMinimumContentsLength(kChoiceLength);
    addTool(m_choice);
    addTool(m_tool);
    connect(m_tool, &QPushButton::clicked, this,
            [this] { emit activated(m_tools.value(std::max(0, m_choice->currentIndex()))); });
}

void MaintenanceCard::setContent(const MaintenanceSection &section)
{
    setObjectName(QStringLiteral("maintenance-") + section.id);
    setTitle(section.title, section.note);
    setTools(section);
    discardWidgets(*body());
    if (!section.summary.title.isEmpty()) {
        body()->addWidget(makeRow(section.summary, true));
    }
    for (const MaintenanceRow &row : section.rows) {
        if (body()->count() > 0) {
            body()->addWidget(makeSeparator(this));
        }
        body()->addWidget(makeRow(row, false));
    }
    body()->addWidget(new QWidget(this), 1);
}

void MaintenanceCard::setTools(const MaintenanceSection &section)
{
    const QString chosen = m_choice->currentText();
    m_tools = section.tools;
    m_choice->clear();
    for (const MaintenanceAction &tool : section.tools) {
        m_choice->addItem(safeText(tool.text));
    }
    const MaintenanceAction first = m_tools.value(0);
    m_choice->setCurrentIndex(std::max(0, m_choice->findText(chosen)));
    m_choice->setAccessibleName(section.title);
    m_choice->setVisible(m_tools.size() > 1);
    m_choice->setEnabled(first.isEnabled);
    m_tool->setText(m_tools.size() > 1 ? section.toolText : first.text);
    m_tool->setAccessibleName(QStringLiteral("%1: %2").arg(m_tool->text(), section.title));
    m_tool->setVisible(!m_tools.isEmpty());
    m_tool->setEnabled(first.isEnabled);
}

QWidget *MaintenanceCard::makeRow(const MaintenanceRow &row, bool isSummary)
{
    auto *widget = new QWidget(this);
    const int padding = isSummary ? kSpaceMd : kSpaceXs + 2;
    auto *line = rowLayout(widget, isSummary ? kSpaceMd : kSpaceSm, {kSpaceLg, padding, kSpaceLg, padding});
    if (row.health) {
        auto *badge = new HealthBadge(isSummary ? 20 : 14, widget);
        badge->setHealth(*row.health);
        line->addWidget(badge);
    }
    auto *texts = columnLayout(0);
    const auto addText = [&](FontRole role, const QString &text) {
        auto *label = new TextLabel(role, widget);
        label->setText(safeText(cutTo(text, kMaxLength)));
        label->setToolTip(text.size() <= kMaxLength ? QString() : safeToolTip(text));
        label->setMuted(role == FontRole::Small);
        label->setMinimumWidth(1); // a long path must not widen the page
        label->setVisible(!text.isEmpty());
        texts->addWidget(label);
    };
    addText(isSummary ? FontRole::Figure : FontRole::Medium, row.title);
    addText(FontRole::Small, row.detail);
    line->addLayout(texts, 1);
    if (!row.value.isEmpty()) {
        TextLabel *value = makeMutedLabel(FontRole::Small, widget);
        value->setWordWrap(false);
        value->setText(row.value);
        line->addWidget(value);
    }
    if (!row.actions.isEmpty()) {
        line->addWidget(makeButton(row));
    }
    return widget;
}

QPushButton *MaintenanceCard::makeButton(const MaintenanceRow &row)
{
    const MaintenanceAction &first = row.actions.first();
    const bool hasMenu = row.actions.size() > 1;
    auto *button = new QPushButton(hasMenu ? QString() : first.text, this);
    button->setEnabled(first.isEnabled);
    button->setAccessibleName(
        safeText(button->text().isEmpty() ? row.title : QStringLiteral("%1: %2").arg(first.text, row.title)));
    if (button->text().isEmpty()) {
        makeFlat(button);
        useIcon(button, QLatin1String(hasMenu ? "more" : "chevron-right"));
        button->setFixedWidth(2 * kSpaceLg);
    }
    connect(button, &QPushButton::clicked, this, [this, button, actions = row.actions] {
        if (actions.size() == 1) {
            emit activated(actions.first());
            return;
        }
        auto *menu = new QMenu(this);
        menu->setAttribute(Qt::WA_DeleteOnClose);
        for (const MaintenanceAction &action : actions) {
            menu->addAction(action.text, this, [this, action] { emit activated(action); });
        }
        menu->popup(button->mapToGlobal(button->rect().bottomLeft()));
    });
    return button;
}

} // namespace gordian::ui
