// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "connect/choicecard.h"

#include "shared/style/colors.h"
#include "shared/style/icons.h"
#include "shared/style/metrics.h"
#include "shared/style/theme.h"

#include <QPainter>
#include <QStyle>

namespace gordian::ui {

namespace {
constexpr int kIconSize = 32;
constexpr int kTextLeft = kSpaceLg + kIconSize + kSpaceMd;
constexpr int kCardPadding = 12;
} // namespace

ChoiceCard::ChoiceCard(const QString &icon, QWidget *parent) : QAbstractButton(parent), m_icon(icon)
{
    setFocusPolicy(Qt::StrongFocus);
    setAttribute(Qt::WA_Hover);
    QSizePolicy policy(QSizePolicy::Expanding, QSizePolicy::Preferred);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
}

void ChoiceCard::setTexts(const QString &title, const QString &explanation)
{
    setText(title);
    m_explanation = explanation;
    setAccessibleName(QString(title).remove(QLatin1Char('&')));
    setAccessibleDescription(explanation);
    updateGeometry();
    update();
}

void ChoiceCard::setKeyHint(const QKeySequence &keys)
{
    m_keyHint = keys.toString(QKeySequence::NativeText).replace(u'+', u' ');
}

int ChoiceCard::keyHintWidth() const
{
    return m_keyHint.isEmpty()
        ? 0
        : QFontMetrics(fontFor(FontRole::Label)).horizontalAdvance(m_keyHint) + kSpaceMd;
}

int ChoiceCard::heightForWidth(int width) const
{
    const QRect room(0, 0, width - kTextLeft - kSpaceLg - keyHintWidth(), 0);
    const QFontMetrics small(fontFor(FontRole::Small));
    const int below =
        m_explanation.isEmpty() ? 0 : small.boundingRect(room, Qt::TextWordWrap, m_explanation).height();
    return fontMetrics().height() + std::max(below, small.height()) + 2 * kCardPadding + kSpaceXs;
}

QSize ChoiceCard::sizeHint() const
{
    constexpr int kPreferredWidth = 400;
    return {kPreferredWidth, heightForWidth(kPreferredWidth)};
}

QSize ChoiceCard::minimumSizeHint() const
{
    return {220, fontMetrics().height() + 2 * kCardPadding};
}

void ChoiceCard::paintEvent(QPaintEvent *)
{
    const DesignTokens colors = tokens();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const qreal inset = hasFocus() ? 1 : 0.5;
    painter.setBrush(isDown() ? colors.accentTint : colors.card);
    painter.setPen(QPen(hasFocus() || underMouse() ? colors.accent : colors.divider, 2 * inset));
    painter.drawRoundedRect(QRectF(rect()).adjusted(inset, inset, -inset, -inset), 8, 8);

    if (!m_keyHint.isEmpty()) {
        painter.setFont(fontFor(FontRole::Label));
        QRectF cap(0, 0, keyHintWidth(), painter.fontMetrics().height() + kSpaceXs);
        cap.moveTopRight({width() - kSpaceMd - 0.5, qRound((height() - cap.height()) / 2) - 0.5});
        painter.setPen(colors.divider);
        painter.drawRoundedRect(cap, 4, 4);
        painter.setPen(colors.mutedText);
        painter.drawText(cap, Qt::AlignCenter, m_keyHint);
    }
    const QRect tile(kSpaceLg, (height() - kIconSize) / 2, kIconSize, kIconSize);
    painter.setPen(Qt::NoPen);
    painter.setBrush(colors.accentTint);
    painter.drawRoundedRect(tile, 6, 6);
    painter.drawPixmap(tile.topLeft() + QPoint(kSpaceSm, kSpaceSm),
                       iconPixmap(m_icon, 16, colors.accent, devicePixelRatioF()));

    const int padding = kCardPadding + 1 + (height() - heightForWidth(width())) / 2;
    const QRect area = rect().adjusted(kTextLeft, padding, -kSpaceLg - keyHintWidth(), -padding);
    painter.setFont(fontFor(FontRole::Medium));
    painter.setPen(colors.text);
    const bool underlines = style()->styleHint(QStyle::SH_UnderlineShortcut, nullptr, this) != 0;
    painter.drawText(
        area, Qt::AlignLeft | Qt::AlignTop | (underlines ? Qt::TextShowMnemonic : Qt::TextHideMnemonic),
        painter.fontMetrics().elidedText(text(), Qt::ElideMiddle, area.width(), Qt::TextShowMnemonic));
    painter.setFont(fontFor(FontRole::Small));
    painter.setPen(colors.mutedText);
    painter.drawText(area, Qt::AlignLeft | Qt::AlignBottom | Qt::TextWordWrap, m_explanation);
}

} // namespace gordian::ui
