// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/frame/framebuttons.h"

#include "shared/labels.h"
#include "shared/style/colors.h"
#include "shared/style/healthstyle.h"
#include "shared/style/icons.h"
#include "shared/style/metrics.h"
#include "shell/windowkeys.h"

#include <QPainter>

#include <algorithm>

namespace gordian::ui {

namespace {

constexpr int kIconSlot = 26; ///< a small icon and the space around it

int advanceOf(const QString &text, FontRole role)
{
    return QFontMetrics(fontFor(role)).horizontalAdvance(text) + 1;
}

int lineHeightOf(FontRole role)
{
    return QFontMetrics(fontFor(role)).height();
}

int controlHeight()
{
    return lineHeightOf(FontRole::Body) + kSpaceLg;
}

void paintLine(QPainter &painter, const QRect &bounds, const QString &text, FontRole role,
               const QColor &color, Qt::Alignment alignment = Qt::AlignLeft)
{
    painter.setFont(fontFor(role));
    painter.setPen(color);
    painter.drawText(bounds, int(alignment | Qt::AlignVCenter),
                     painter.fontMetrics().elidedText(text, Qt::ElideRight, bounds.width()));
}

} // namespace

FrameButton::FrameButton(const char *name, const char *icon, QWidget *parent)
    : QAbstractButton(parent),
      m_icon(QLatin1String(icon))
{
    setObjectName(QLatin1String(name));
    setFocusPolicy(Qt::TabFocus);
    setAttribute(Qt::WA_Hover);
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    useFont(this, FontRole::Body);
}

void FrameButton::setTitle(const QString &title, const QString &detail)
{
    m_title = safeText(title).simplified();
    m_detail = safeText(detail).simplified();
    const QString name = m_detail.isEmpty() ? m_title : m_title + QStringLiteral(", ") + m_detail;
    if (name != accessibleName()) {
        setText(QString(m_title).replace(u'&', QStringLiteral("&&")));
        setAccessibleName(name);
        setToolTip(safeToolTip(name));
        updateGeometry();
    }
    update();
}

void FrameButton::setCompact(bool isCompact)
{
    m_isCompact = isCompact;
    updateGeometry();
    update();
}

QSize FrameButton::sizeHint() const
{
    return {m_icon.isEmpty() ? advanceOf(m_title, FontRole::Medium) + kSpaceMd : controlHeight(),
            controlHeight()};
}

void FrameButton::paintEvent(QPaintEvent *)
{
    const DesignTokens colors = tokens();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(hasFocus() && !isUsingMouse(*this) ? QPen(colors.accent, 2)
                       : isRaised()                   ? QPen(colors.divider)
                                                      : QPen(Qt::NoPen));
    if (isRaised()) {
        painter.setBrush(colors.card);
    } else if (isEnabled() && underMouse()) {
        painter.setBrush(colors.divider);
    }
    const qreal inset = painter.pen().widthF() / 2;
    painter.drawRoundedRect(QRectF(rect()).adjusted(inset, inset, -inset, -inset), radius(), radius());
    painter.setOpacity(isEnabled() ? 1 : 0.45);
    paintContent(painter, colors);
}

void FrameButton::paintIcon(QPainter &painter, QPoint center, int side, const QColor &color) const
{
    painter.drawPixmap(center - QPoint(side / 2, side / 2),
                       iconPixmap(m_icon, side, color, devicePixelRatioF()));
}

void FrameButton::paintContent(QPainter &painter, const DesignTokens &colors) const
{
    if (m_icon.isEmpty()) {
        paintLine(painter, rect(), m_title, FontRole::Medium, colors.secondaryText, Qt::AlignHCenter);
    } else {
        paintIcon(painter, {width() / 2, height() / 2}, 16, colors.secondaryText);
    }
}

StepButton::StepButton(const char *name, int number, QWidget *parent)
    : FrameButton(name, "check", parent),
      m_number(number)
{
    setCheckable(true);
}

void StepButton::setStep(const QString &title, const StepState &state)
{
    m_state = state;
    setTitle(title,
             state.detail.isEmpty() && state.progress == StepState::Progress::Done ? tr("done")
                                                                                   : state.detail);
}

// Measured in the heavier font, so that the steps stay in place when another one becomes current.
QSize StepButton::sizeHint() const
{
    return {controlHeight() + advanceOf(title(), FontRole::Strong) + kSpaceSm + 2, controlHeight()};
}

void StepButton::paintContent(QPainter &painter, const DesignTokens &colors) const
{
    const QRect disc = QRect(0, 0, height(), height()).adjusted(7, 7, -7, -7);
    const bool isDone = m_state.progress == StepState::Progress::Done;
    QColor color = isChecked() ? colors.text : isDone ? colors.secondaryText : colors.mutedText;
    if (m_state.progress == StepState::Progress::NeedsInput) {
        color = colors.amber;
        paintHealth(painter, disc, Health::Degraded, palette());
    } else {
        const QColor fill = isChecked() ? colors.primary : colors.divider;
        painter.setPen(isChecked() || isDone ? fill : colors.stroke);
        painter.setBrush(isChecked() || isDone ? QBrush(fill) : QBrush());
        painter.drawEllipse(QRectF(disc).adjusted(0.5, 0.5, -0.5, -0.5));
        if (isDone && !isChecked()) {
            paintIcon(painter, {height() / 2, height() / 2}, 12, colors.text);
        } else {
            paintLine(painter, disc, QString::number(m_number), FontRole::Label,
                      isChecked() ? palette().color(QPalette::HighlightedText) : color, Qt::AlignHCenter);
        }
    }
    paintLine(painter, rect().adjusted(height() - 1, 0, 0, 0), title(),
              isChecked()  ? FontRole::Strong
                  : isDone ? FontRole::Medium
                           : FontRole::Body,
              color);
}

QSize ViewButton::sizeHint() const
{
    return isCompact() ? QSize(36, 36)
                       : QSize(std::max(64, advanceOf(title(), FontRole::Label) + kSpaceSm),
                               38 + lineHeightOf(FontRole::Label));
}

void ViewButton::paintContent(QPainter &painter, const DesignTokens &colors) const
{
    const QColor color = isChecked() ? colors.accent : colors.secondaryText;
    paintIcon(painter, {width() / 2, 18}, 18, color);
    if (!isCompact()) {
        QFont label = fontFor(FontRole::Label);
        label.setWeight(isChecked() ? QFont::DemiBold : QFont::Medium);
        painter.setFont(label);
        painter.setPen(color);
        painter.drawText(rect().adjusted(0, 30, 0, 0), Qt::AlignHCenter, title());
    }
}

ClusterButton::ClusterButton(QWidget *parent) : FrameButton("clusterButton", "chevron-down", parent)
{
    setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
}

void ClusterButton::setHealth(Health health)
{
    m_health = health;
    setAccessibleDescription(healthMeaning(health));
    update();
}

QSize ClusterButton::sizeHint() const
{
    const int detailWidth = isCompact() ? 0 : kSpaceSm + advanceOf(detail(), FontRole::Body);
    return {2 * kIconSlot + advanceOf(title(), FontRole::Strong) + detailWidth, controlHeight()};
}

QSize ClusterButton::minimumSizeHint() const
{
    return sizeHint().boundedTo(
        {isCompact() ? 190 : 250 + (window()->width() - kCompactWidth) / 2, controlHeight()});
}

void ClusterButton::paintContent(QPainter &painter, const DesignTokens &colors) const
{
    paintHealth(painter, QRect(6, height() / 2 - 7, 14, 14), m_health, palette());
    QRect line = rect().adjusted(kIconSlot, 0, -kIconSlot, 0);
    paintLine(painter, line, title(), FontRole::Strong, colors.text);
    line.setLeft(line.left() + advanceOf(title(), FontRole::Strong) + kSpaceSm);
    if (line.isValid()) {
        paintLine(painter, line, detail(), FontRole::Body, colors.mutedText);
    }
    paintIcon(painter, {width() - kIconSlot / 2, height() / 2}, 14, colors.mutedText);
}

QSize SearchButton::sizeHint() const
{
    return {(isCompact() ? 1 : 6) * controlHeight(), controlHeight()};
}

void SearchButton::paintContent(QPainter &painter, const DesignTokens &colors) const
{
    paintIcon(painter, {height() / 2, height() / 2}, 16, colors.secondaryText);
    if (!isCompact()) {
        const QRect line = rect().adjusted(height(), 0, -kSpaceSm, 0);
        paintLine(painter, line, title(), FontRole::Body, colors.mutedText);
        paintLine(painter, line, detail(), FontRole::Small, colors.mutedText, Qt::AlignRight);
    }
}

} // namespace gordian::ui
