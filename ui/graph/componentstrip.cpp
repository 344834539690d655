// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "graph/componentstrip.h"

#include "core/lists.h"
#include "drawing/graphpainter.h"
#include "shared/labels.h"
#include "shared/style/colors.h"

#include <QAbstractButton>
#include <QEvent>
#include <QPainter>
#include <QtMath>

#include <algorithm>
#include <numeric>

namespace gordian::ui {

namespace {

constexpr int kFocusMargin = 4;

/// Fits the name and the status in the smallest fonts of a card. Only a cause needs the detail of its status:
/// "Running" alone would contradict its color.
int stripCardWidth(const ComponentCard &card, const QFont &font)
{
    constexpr double kMaxTextWidth = 190;
    constexpr double kIconAndPadding = 40;
    const QString status = card.state <= ComponentState::Suspected
        ? card.status
        : card.status.section(QStringLiteral(" · "), 0, 0);
    const TextWidth measure = widthIn(font);
    const double text = std::max(measure(card.name, GraphFont{12, 600}), measure(status, GraphFont{11, 400}));
    return qCeil((std::min(text, kMaxTextWidth) + kIconAndPadding + 2 * kFocusMargin) * graphScaleFor(font));
}

/// Places the cards in as few lines of similar length as fit. Later lines are indented for
/// their first arrow.
QVector<QRect> stripCells(const QVector<int> &widths, const QSize &line, int gap)
{
    const int count = int(widths.size());
    QVector<QRect> cells;
    bool fits = false;
    for (int lines = 1; lines <= count && !fits; ++lines) {
        const int perLine = (count + lines - 1) / lines;
        cells.clear();
        fits = true;
        for (int first = 0; first < count; first += perLine) {
            const QVector<int> needed = widths.mid(first, perLine);
            const int columns = int(needed.size());
            int left = first == 0 ? 0 : gap + 2 * kFocusMargin;
            const int room = line.width() - left - gap * (columns - 1);
            const int spare = room - std::accumulate(needed.cbegin(), needed.cend(), 0);
            const bool isUniform = *std::max_element(needed.cbegin(), needed.cend()) <= room / columns;
            fits = fits && spare >= 0;
            for (const int each : needed) {
                const int given = isUniform ? room / columns : each + spare / columns;
                cells.append(QRect(left, first / perLine * line.height(), given, line.height()));
                left += given + gap;
            }
        }
    }
    return cells;
}

class CardButton : public QAbstractButton {
public:
    CardButton(const ComponentCard &card, CardSize size, QWidget *parent)
        : QAbstractButton(parent),
          m_card{{card}}
    {
        m_card.size = size;
        m_card.step = 0;
        m_card.isTinted = size == CardSize::Full;
        m_card.version = size == CardSize::Full ? card.version : QString();
        setObjectName(QStringLiteral("componentCard-") + card.component);
        setAccessibleName(QStringLiteral("%1: %2").arg(card.name, card.status));
        setToolTip(safeToolTip(accessibleName()));
        setCursor(Qt::PointingHandCursor);
        setFocusPolicy(Qt::TabFocus);
    }

protected:
    void nextCheckState() override { } // only the owner of the strip selects

    void paintEvent(QPaintEvent *) override
    {
        const qreal scale = graphScaleFor(font());
        m_card.box = QRectF({}, QSizeF(size()) / scale)
                         .adjusted(kFocusMargin, kFocusMargin, -kFocusMargin, -kFocusMargin);
        Drawing drawing{tokens(), widthIn(font())};
        drawCard(drawing, m_card);
        if (hasFocus() || isChecked()) {
            drawSelection(drawing, m_card.box);
        }
        QPainter painter(this);
        painter.scale(scale, scale);
        paintFigures(painter, drawing.figures);
    }

private:
    GraphCard m_card;
};

} // namespace

ComponentStrip::ComponentStrip(Size size, QWidget *parent) : QWidget(parent), m_size(size)
{
    setObjectName(QStringLiteral("componentStrip"));
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    setMinimumWidth(320); // long names must not widen the window
}

void ComponentStrip::setCards(const QVector<ComponentCard> &cards, int unlinked)
{
    if (cards == m_cards && unlinked == m_unlinked) {
        return;
    }
    m_cards = cards;
    m_unlinked = unlinked;
    qDeleteAll(findChildren<QAbstractButton *>());
    for (const ComponentCard &card : cards) {
        auto *button = new CardButton(card, m_size == Size::Full ? CardSize::Full : CardSize::Small, this);
        connect(button, &QAbstractButton::clicked, this,
                [this, card] { emit componentRequested(card.node, card.component); });
        button->show();
    }
    placeCards();
}

void ComponentStrip::setCurrent(const QString &vertex)
{
    const auto buttons = findChildren<QAbstractButton *>();
    for (qsizetype i = 0; i < buttons.size(); ++i) {
        buttons.at(i)->setCheckable(true);
        buttons.at(i)->setChecked(m_cards.at(i).id == vertex);
    }
}

void ComponentStrip::placeCards()
{
    const QVector<int> widths =
        mapped(m_cards, [&](const ComponentCard &card) { return stripCardWidth(card, font()); });
    const double cardHeight = heightOfCard(m_size == Size::Full ? CardSize::Full : CardSize::Small);
    const int lineHeight = qRound((cardHeight + 2 * kFocusMargin) * graphScaleFor(font()));
    // A hidden strip has no real width yet, and extra lines would raise the minimum height of the window.
    constexpr int kUnwrappedWidth = 4096;
    m_cells = stripCells(widths, QSize(isVisible() ? width() : kUnwrappedWidth, lineHeight), gap());
    const auto buttons = findChildren<QAbstractButton *>();
    for (qsizetype i = 0; i < buttons.size(); ++i) {
        buttons.at(i)->setGeometry(m_cells.value(i));
    }
    setFixedHeight(m_cells.isEmpty() ? 0 : m_cells.constLast().bottom() + 1);
    update();
}

bool ComponentStrip::event(QEvent *event)
{
    if (event->type() == QEvent::Resize || event->type() == QEvent::FontChange
        || event->type() == QEvent::Show) {
        placeCards();
    }
    return QWidget::event(event);
}

void ComponentStrip::paintEvent(QPaintEvent *)
{
    Drawing drawing{tokens()};
    for (qsizetype i = m_unlinked + 1; i < m_cells.size(); ++i) {
        const QRectF to = m_cells.at(i);
        drawing.addArrow({{to.left() - gap() - kFocusMargin, to.center().y()},
                          {to.left() + kFocusMargin, to.center().y()}},
                         {drawing.colors.stroke, 1.2});
    }
    QPainter painter(this);
    paintFigures(painter, drawing.figures);
}

} // namespace gordian::ui
