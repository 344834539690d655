// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/frame/statusbar.h"

#include "shared/labels.h"
#include "shared/layouts.h"
#include "shared/style/colors.h"
#include "shared/style/healthstyle.h"
#include "shared/style/icons.h"
#include "shared/style/metrics.h"

#include <QPainter>
#include <QPushButton>

namespace gordian::ui {

StatusBar::StatusBar(QWidget *parent)
    : QWidget(parent),
      m_mode(new TextLabel(FontRole::Small, this)),
      m_details(new QWidget(this)),
      m_addresses(new ElidedLabel(m_details)),
      m_collection(makeMutedLabel(FontRole::Small, m_details)),
      m_checkAgain(new QPushButton(this))
{
    setObjectName(QStringLiteral("statusBar"));
    m_mode->setObjectName(QStringLiteral("statusMode"));
    m_mode->setWordWrap(false);
    m_collection->setObjectName(QStringLiteral("statusCollection"));
    m_collection->setWordWrap(false);
    m_addresses->setForegroundRole(QPalette::PlaceholderText);
    useFont(m_addresses, FontRole::Small);
    m_checkAgain->setObjectName(QStringLiteral("statusCheckAgain"));
    makeFlat(m_checkAgain);
    useFont(m_checkAgain, FontRole::Small);
    auto *details = new QHBoxLayout(m_details);
    details->setContentsMargins(kSpaceSm, 0, 0, 0);
    details->addWidget(m_addresses, 1);
    details->addWidget(m_collection);
    auto *row = rowLayout(this, kSpaceSm, {38, 0, kSpaceSm, 0});
    row->addStrut(28);
    row->addWidget(m_mode);
    row->addWidget(m_details, 1);
    row->addWidget(m_checkAgain);
    connect(m_checkAgain, &QPushButton::clicked, this, &StatusBar::checkAgainRequested);
}

void StatusBar::setState(const FrameState &state, const QString &changingNode)
{
    constexpr int kMaxNameWidth = 240;
    m_isChanging = !changingNode.isEmpty();
    if (m_isChanging) {
        m_mode->setText(tr("Changing %1")
                            .arg(fontMetrics().elidedText(safeText(changingNode).simplified(),
                                                          Qt::ElideMiddle, kMaxNameWidth)));
    } else {
        m_mode->setText(state.liveNodes.isEmpty() ? tr("Nothing is sent unless you ask") : tr("Read-only"));
    }
    m_mode->setHealthTone(m_isChanging ? Health::Degraded : Health::Unknown);
    m_addresses->setText(state.addresses);
    m_collection->setText(state.collection);
    setTextAndName(m_checkAgain, tr("Check again"));
    m_checkAgain->setVisible(state.canCheckAgain && !m_isChanging);
    update();
}

void StatusBar::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    const QRect icon(20, height() / 2 - 6, 12, 12);
    if (m_isChanging) {
        paintHealth(painter, icon, Health::Degraded, palette());
    } else {
        painter.drawPixmap(
            icon, iconPixmap(QStringLiteral("lock"), icon.width(), tokens().mutedText, devicePixelRatioF()));
    }
}

} // namespace gordian::ui
