// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "network/pathpanel.h"

#include "network/hopdiagram.h"
#include "report/visibletext.h"
#include "shared/labels.h"
#include "shared/layouts.h"
#include "shared/style/colors.h"
#include "shared/style/metrics.h"

#include <QGridLayout>
#include <QPainter>
#include <QPushButton>

namespace gordian::ui {

PathPanel::PathPanel(QWidget *parent)
    : Panel(parent),
      m_reverse(new QPushButton(this)),
      m_hops(new HopDiagram(this)),
      m_drop(new QWidget(this)),
      m_sentence(new TextLabel(FontRole::Strong, m_drop)),
      m_location(new TextLabel(FontRole::Small, m_drop)),
      m_evidence(new TextLabel(FontRole::Mono, m_drop)),
      m_counter(new QWidget(m_drop)),
      m_idle(new TextLabel(FontRole::Small, m_counter)),
      m_results(new TextLabel(FontRole::Small, this))
{
    setObjectName(QStringLiteral("networkPath"));
    m_reverse->setObjectName(QStringLiteral("networkReverse"));
    useIcon(m_reverse, QStringLiteral("proxy"));
    addTool(m_reverse);
    m_evidence->setObjectName(QStringLiteral("networkEvidence"));
    m_evidence->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_evidence->setMinimumWidth(1); // a long word must not widen the page
    for (TextLabel *label : {m_location, m_idle, m_results}) {
        label->setMuted(true);
    }
    addCounter();
    removeSeparator();
    auto *texts = columnLayout(kSpaceXs);
    for (TextLabel *label : {m_sentence, m_location, m_evidence}) {
        texts->addWidget(label);
    }
    auto *row = rowLayout(m_drop, 2 * kSpaceLg, {kSpaceLg, kSpaceMd, kSpaceLg, kSpaceMd});
    row->addLayout(texts, 3);
    row->addWidget(m_counter, 2);
    body()->setContentsMargins(kSpaceLg, 0, kSpaceLg, kSpaceMd);
    body()->setSpacing(kSpaceMd);
    body()->addWidget(m_hops);
    body()->addWidget(m_drop);
    body()->addWidget(m_results);
    body()->addStretch(1);
    connect(m_reverse, &QPushButton::clicked, this, &PathPanel::reverseRequested);
}

void PathPanel::addCounter()
{
    constexpr int kFigures = 3;
    auto *grid = new QGridLayout(m_counter);
    grid->setContentsMargins({});
    grid->setVerticalSpacing(kSpaceXs);
    for (int column = 0; column < kFigures; ++column) {
        auto *label = new TextLabel(FontRole::Small, m_counter);
        auto *number = new TextLabel(FontRole::Figure, m_counter);
        label->setMuted(true);
        grid->addWidget(label, 0, column);
        grid->addWidget(number, 1, column);
        m_figures.emplace_back(label, number);
    }
    grid->addWidget(m_idle, 2, 0, 1, kFigures);
}

void PathPanel::setTest(const ReportedTest &test, bool canReverse)
{
    const auto display = [](TextLabel *label, const QString &text) {
        label->setText(visibleText(text));
        label->setVisible(!text.isEmpty());
    };
    setTitle(test.title.isEmpty() ? tr("Not tested") : test.title, test.pathDetail);
    setTextAndName(m_reverse, tr("Reverse path"));
    m_reverse->setVisible(canReverse);
    m_hops->setHops(test.hops);
    m_drop->setVisible(!test.drop.sentence.isEmpty());
    m_counter->setVisible(!test.drop.counter.isEmpty());
    display(m_sentence, test.drop.sentence);
    display(m_location, test.drop.location);
    display(m_evidence, test.drop.evidence);
    display(m_idle, test.drop.idle);
    display(m_results, test.result);
    for (qsizetype index = 0; index < m_figures.size(); ++index) {
        display(m_figures.at(index).first, test.drop.counter.value(index).label);
        display(m_figures.at(index).second, test.drop.counter.value(index).number);
    }
    m_sentence->setHealthTone(test.health);
    m_figures.constLast().second->setHealthTone(test.health);
    m_health = test.health;
    update();
}

// The frame of the drop is painted here because its pointer reaches toward the hop.
void PathPanel::paintEvent(QPaintEvent *event)
{
    Panel::paintEvent(event);
    if (m_drop->isHidden()) {
        return;
    }
    const QRectF box = QRectF(m_drop->geometry()).adjusted(0.5, 0.5, -0.5, -0.5);
    const QColor color = tokens().iconOf(m_health);
    QPainter painter(this);
    if (!m_counter->isHidden()) {
        painter.fillRect(m_drop->x() + m_counter->x() - kSpaceLg, m_drop->y(), 1, m_drop->height(),
                         tokens().divider);
    }
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(color);
    painter.drawRoundedRect(box, 8, 8);
    if (const auto position = m_hops->dropPosition()) {
        const QPointF base(m_hops->x() + *position, box.top());
        painter.fillRect(QRectF(base.x() - kSpaceSm, base.y() - 0.5, 2 * kSpaceSm, 1), tokens().panel);
        painter.drawPolyline(
            QPolygonF{base - QPointF(kSpaceSm, 0), base - QPointF(0, kSpaceSm), base + QPointF(kSpaceSm, 0)});
    }
}

} // namespace gordian::ui
