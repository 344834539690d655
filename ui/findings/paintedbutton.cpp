// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "findings/paintedbutton.h"

#include "shared/exacttext.h"
#include "shared/style/colors.h"
#include "shared/style/icons.h"

#include <QClipboard>
#include <QContextMenuEvent>
#include <QGuiApplication>
#include <QLayout>
#include <QMenu>
#include <QPainter>
#include <QPushButton>
#include <QTextLayout>

namespace gordian::ui {

PaintedButton::PaintedButton(const DetailLink &link, QStringList texts, QWidget *parent)
    : QAbstractButton(parent)
{
    QSizePolicy policy(QSizePolicy::Preferred, QSizePolicy::Preferred);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
    texts.removeAll(QString());
    setAccessibleName(visibleLines(texts.join(u'\n')));
    setFocusPolicy(link.isNull() ? Qt::NoFocus : Qt::TabFocus);
    if (!link.isNull()) {
        setCursor(Qt::PointingHandCursor);
        setAttribute(Qt::WA_Hover);
        connect(this, &QAbstractButton::clicked, this, [this, link] { emit activated(link); });
    }
}

int PaintedButton::heightForWidth(int width) const
{
    if (m_measured.width() != width) {
        m_measured = {width, draw(nullptr, width)};
    }
    return m_measured.height();
}

QSize PaintedButton::sizeHint() const
{
    return {200, fontMetrics().height()};
}

int PaintedButton::drawText(QPainter *painter, const QRect &area, const QString &text, FontRole role,
                            const QColor &color, int maxLines)
{
    if (text.isEmpty()) {
        return 0;
    }
    const QFont font = fontFor(role);
    const QFontMetrics metrics(font);
    const int lineHeight = metrics.height() + 2;
    QTextLayout layout(exactText(text).replace(u'\t', u' '), font);
    QTextOption option;
    option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    layout.setTextOption(option);
    layout.beginLayout();
    int count = 0;
    for (QTextLine line = layout.createLine(); line.isValid() && count < maxLines;
         line = layout.createLine(), ++count) {
        line.setLineWidth(std::max(1, area.width()));
        if (painter) {
            const QString rest = layout.text().mid(line.textStart());
            painter->setFont(font);
            painter->setPen(color);
            painter->drawText(area.left(), area.top() + count * lineHeight + 1 + metrics.ascent(),
                              count + 1 == maxLines ? metrics.elidedText(
                                  rest,
                                  role == FontRole::Mono || maxLines == 1 ? Qt::ElideMiddle : Qt::ElideRight,
                                  area.width())
                                                    : rest.left(line.textLength()));
        }
    }
    layout.endLayout();
    return count * lineHeight;
}

int PaintedButton::textWidth(const QString &text, FontRole role)
{
    return text.isEmpty() ? 0 : QFontMetrics(fontFor(role)).horizontalAdvance(exactText(text)) + 2;
}

void PaintedButton::drawIcon(QPainter &painter, const QPoint &at, const QString &name, const QColor &color)
{
    painter.drawPixmap(at, iconPixmap(name, 14, color, painter.device()->devicePixelRatioF()));
}

void PaintedButton::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    draw(&painter, width());
    if (hasFocus() || (underMouse() && testAttribute(Qt::WA_Hover))) {
        QColor wash = tokens().accent;
        wash.setAlpha(14);
        painter.setBrush(wash);
        painter.setPen(hasFocus() ? QPen(tokens().accent, 2) : QPen(Qt::NoPen));
        painter.drawRoundedRect(rect().adjusted(1, 1, -1, -1), 6, 6);
    }
}

void PaintedButton::changeEvent(QEvent *event)
{
    m_measured = {};
    QAbstractButton::changeEvent(event);
}

void PaintedButton::contextMenuEvent(QContextMenuEvent *event)
{
    auto *menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->addAction(tr("Copy"), this, [this] { QGuiApplication::clipboard()->setText(accessibleName()); });
    menu->popup(event->globalPos());
}

QPushButton *namedButton(const QString &objectName, QWidget *parent)
{
    auto *button = new QPushButton(parent);
    button->setObjectName(objectName);
    return button;
}

void showButton(QAbstractButton *button, const QString &text)
{
    button->setText(text);
    button->setAccessibleName(QString(text).remove(u'&'));
    button->setFocusPolicy(text.isEmpty() ? Qt::NoFocus : Qt::StrongFocus);
    button->setVisible(!text.isEmpty());
}

} // namespace gordian::ui
