// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shared/messagebar.h"

#include "shared/flowtext.h"
#include "shared/healthbadge.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/layouts.h"
#include "shared/style/colors.h"
#include "shared/style/metrics.h"

#include <QAccessible>
#include <QEvent>
#include <QPainter>
#include <QPushButton>

#include <algorithm>

namespace gordian::ui {

namespace {

Health healthOf(MessageBar::Kind kind)
{
    switch (kind) {
    case MessageBar::Kind::Done:
        return Health::Healthy;
    case MessageBar::Kind::Notice:
        return Health::Degraded;
    case MessageBar::Kind::Problem:
        break;
    }
    return Health::Failed;
}

} // namespace

MessageBar::MessageBar(QWidget &area)
    : QFrame(area.window()),
      m_area(area),
      m_badge(new HealthBadge(14, this)),
      m_text(new FlowText(FontRole::Body, this)),
      m_action(new QPushButton(this)),
      m_close(new QPushButton(this))
{
    setObjectName(QStringLiteral("messages"));
    QSizePolicy policy = area.sizePolicy();
    policy.setRetainSizeWhenHidden(true);
    area.setSizePolicy(policy);
    area.parentWidget()->installEventFilter(this);
    makeFlat(m_action);
    makeFlat(m_close);
    m_text->setFocusPolicy(Qt::ClickFocus);
    m_text->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored); // place() gives it its size
    auto *row = rowLayout(this, kSpaceSm, {kSpaceMd, 0, kSpaceXs, 0});
    row->addWidget(m_badge);
    row->addWidget(m_text, 1);
    row->addWidget(m_action);
    row->addWidget(m_close);
    connect(m_close, &QPushButton::clicked, this, &QWidget::hide);
    connect(m_action, &QPushButton::clicked, this, [this] {
        if (m_act) {
            m_act();
        }
    });
    m_action->hide();
    onLanguageChange(this, [this] {
        retranslate();
        place();
    });
    retranslate();
    hide();
}

void MessageBar::showMessage(Kind kind, const LiveText &text)
{
    showMessage(kind, text, {}, {});
}

void MessageBar::showMessage(Kind kind, const LiveText &text, const LiveText &action,
                             std::function<void()> act)
{
    m_kind = kind;
    setProperty("transient", kind != Kind::Problem && !action);
    m_badge->setHealth(healthOf(kind));
    m_message = text;
    m_actionText = action;
    m_action->setVisible(bool(action));
    m_act = std::move(act);
    retranslate();
    show();
    place();
    QAccessibleEvent alert(this, QAccessible::Alert);
    QAccessible::updateAccessibility(&alert);
}

void MessageBar::withdraw(const QString &text)
{
    if (safeText(text) == m_text->text()) {
        hide();
    }
}

void MessageBar::dismissSuccess()
{
    if (m_kind == Kind::Done) {
        hide();
    }
}

void MessageBar::setVisible(bool isVisible)
{
    QFrame::setVisible(isVisible);
    m_area.setVisible(!isVisible);
}

void MessageBar::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(tokens().iconOf(healthOf(m_kind)));
    painter.setBrush(tokens().tintOf(healthOf(m_kind)));
    painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), kSpaceSm, kSpaceSm);
}

// The status bar and the padding of the panel above it hold two lines without covering a control.
void MessageBar::place()
{
    const QRect area(m_area.mapTo(window(), QPoint()), m_area.size());
    const auto widthOf = [](const QWidget *part) {
        return part->isHidden() ? 0 : part->sizeHint().width() + kSpaceSm;
    };
    const int beside =
        kSpaceMd + m_badge->width() + kSpaceSm + widthOf(m_action) + widthOf(m_close) + kSpaceXs;
    const int width =
        std::min(area.width(), beside + m_text->fontMetrics().horizontalAdvance(text()) + kSpaceSm);
    const int textHeight = m_text->heightForWidth(width - beside);
    m_text->setFixedHeight(textHeight);
    const int height = std::max(textHeight, m_close->sizeHint().height()) + kSpaceXs;
    setGeometry(area.left() + (area.width() - width) / 2, area.bottom() - height - 2, width, height);
    raise();
    update();
}

bool MessageBar::eventFilter(QObject *watched, QEvent *event)
{
    if (!isHidden()
        && (event->type() == QEvent::Resize || event->type() == QEvent::Move
            || event->type() == QEvent::LayoutRequest)) {
        place();
    }
    return QFrame::eventFilter(watched, event);
}

QString MessageBar::text() const
{
    return m_text->text();
}

void MessageBar::retranslate()
{
    m_badge->setAccessibleName(m_kind == Kind::Done         ? tr("Done")
                                   : m_kind == Kind::Notice ? tr("Notice")
                                                            : tr("Error"));
    m_text->setPlainText(m_message ? safeText(m_message()) : QString());
    setTextAndName(m_action, m_actionText ? m_actionText() : QString());
    setAccessibleName(text());
    m_text->setAccessibleName(text().isEmpty() ? tr("Notice") : text());
    m_close->setText(tr("Close"));
    m_close->setAccessibleName(tr("Close this message"));
}

} // namespace gordian::ui
