// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fixes/steprow.h"

#include "shared/layouts.h"
#include "shared/style/colors.h"
#include "shared/style/healthstyle.h"
#include "shared/style/icons.h"
#include "shared/style/metrics.h"
#include "shared/style/theme.h"

#include <QPainter>

namespace gordian::ui {

namespace {

constexpr QRect kStepMarker(kSpaceSm, kSpaceSm - 1, 20, 20);

bool isFollowedByStep(const QWidget *row)
{
    const QLayout *rows = row->parentWidget() ? row->parentWidget()->layout() : nullptr;
    const QLayoutItem *next = rows ? rows->itemAt(rows->indexOf(row) + 1) : nullptr;
    return next && qobject_cast<StepRow *>(next->widget());
}

} // namespace

StepRow::StepRow(int number, QWidget *parent)
    : QWidget(parent),
      m_number(number),
      m_body(columnLayout(this, kSpaceXs, {kStepMarker.right() + kSpaceMd, kSpaceSm, kSpaceSm, kSpaceSm}))
{
}

void StepRow::setMarker(ActionState state)
{
    m_marker = state;
    update();
}

void StepRow::paintEvent(QPaintEvent *)
{
    const DesignTokens colors = tokens();
    const bool isRunning = m_marker == ActionState::Running;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    if (isRunning) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(colors.accentTint);
        painter.drawRoundedRect(rect(), kSpaceSm, kSpaceSm);
    }
    if (isFollowedByStep(this)) {
        painter.fillRect(kStepMarker.center().x(), kStepMarker.bottom() + kSpaceXs, 1, height(),
                         colors.divider);
    }
    switch (m_marker) {
    case ActionState::Done:
        paintHealth(painter, kStepMarker, Health::Healthy, {});
        break;
    case ActionState::Failed:
        paintHealth(painter, kStepMarker, Health::Failed, {});
        break;
    case ActionState::NotRestored:
        paintHealth(painter, kStepMarker, Health::Degraded, {});
        break;
    case ActionState::RolledBack:
        painter.drawPixmap(kStepMarker,
                           iconPixmap(QStringLiteral("rollback"), kStepMarker.width(), colors.secondaryText,
                                      devicePixelRatioF()));
        break;
    case ActionState::Waiting:
    case ActionState::Running:
    case ActionState::Skipped:
        painter.setPen(isRunning ? QPen(colors.accent, 2) : QPen(colors.stroke));
        painter.drawEllipse(QRectF(kStepMarker).adjusted(0.5, 0.5, -0.5, -0.5));
        painter.setPen(isRunning ? colors.accent : colors.secondaryText);
        painter.setFont(fontFor(FontRole::Label));
        painter.drawText(kStepMarker, Qt::AlignCenter, m_number > 0 ? QString::number(m_number) : QString());
    }
}

} // namespace gordian::ui
