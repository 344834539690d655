// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "drawing/graphfigures.h"

#include <algorithm>

namespace gordian {

namespace {

constexpr double kCardRadius = 8;
constexpr double kStatusHeight = 26;
constexpr GraphFont kCardNameFont{13, 600};
constexpr GraphFont kCaptionFont{11, 600};
constexpr GraphFont kVersionFont{11, 400};

QColor blended(const QColor &ground, const QColor &color, float share)
{
    const auto mix = [share](float from, float to) { return from + (to - from) * share; };
    return QColor::fromRgbF(mix(ground.redF(), color.redF()), mix(ground.greenF(), color.greenF()),
                            mix(ground.blueF(), color.blueF()));
}

/// One line of a card: a symbol and the text after it.
struct CardLine {
    CardLine(const QRectF &card, double y)
        : symbol(card.left() + 18, card.top() + y),
          text(card.left() + 32, card.top() + y - 8, card.width() - 40, 16)
    {
    }

    QPointF symbol;
    QRectF text;
};

void drawCardFrame(Drawing &drawing, const GraphCard &card)
{
    const DesignTokens &colors = drawing.colors;
    const QRectF &box = card.box;
    if (card.state == ComponentState::RootCause) {
        drawing.addBox(box, kCardRadius, colors.rootCause);
        return;
    }
    const Health health = healthOf(card.state);
    drawing.addBox(box, kCardRadius, colors.card);
    if (card.size == CardSize::Full) {
        const QRectF strip = box.adjusted(0, box.height() - kStatusHeight, 0, 0);
        if (card.isTinted) {
            drawing.addBox(strip, kCardRadius, colors.tintOf(health));
        }
        drawing.addBox({strip.topLeft(), QSizeF(box.width(), card.isTinted ? kCardRadius : 1)}, 0,
                       card.isTinted ? colors.tintOf(health) : colors.divider);
    }
    FigureStroke border{blended(colors.divider, colors.stroke, card.size == CardSize::Full ? 0.25F : 0.1F)};
    if (card.state == ComponentState::Suspected) {
        border = {colors.red, 1.4, true};
    } else if (card.isTinted && health != Health::Healthy) {
        border.color = blended(colors.card, colors.iconOf(health), 0.55F);
    }
    drawing.addBox(box, kCardRadius, {}, border);
}

void drawCardName(Drawing &drawing, const GraphCard &card)
{
    static constexpr double offsets[] = {14, 15, 18, 44}; // by CardSize
    const DesignTokens &colors = drawing.colors;
    const auto ink = [&](const QColor &color) {
        return card.state == ComponentState::RootCause ? QColor(Qt::white) : color;
    };
    CardLine line(card.box, offsets[int(card.size)]);
    GraphFont font{card.size == CardSize::Large ? 15 : 13,
                   card.size >= CardSize::Full || card.isTinted ? 600 : 500};
    font.size = drawing.widthOf(card.name, font) > line.text.width() ? 12 : font.size;
    if (card.size == CardSize::Line) {
        drawing.addState(line.symbol, card.state);
    } else {
        drawing.addIcon(line.symbol, card.icon, ink(colors.secondaryText));
    }
    const double versionWidth = drawing.widthOf(card.version, kVersionFont) + 2;
    if (!card.version.isEmpty() && drawing.widthOf(card.name, font) + versionWidth + 6 <= line.text.width()) {
        drawing.addText(line.text.adjusted(0, 0, -2, 0), card.version, kVersionFont, ink(colors.mutedText),
                        Qt::AlignRight);
        line.text.adjust(0, 0, -versionWidth - 4, 0);
    }
    drawing.addText(line.text, card.name, font, ink(colors.text));
}

void drawCardStatus(Drawing &drawing, const GraphCard &card, const QString &heading)
{
    const QRectF &box = card.box;
    const QColor white(Qt::white);
    const bool isSolid = card.state == ComponentState::RootCause;
    CardLine line(box, box.height() - (card.size == CardSize::Large ? 16 : 14));
    if (card.size == CardSize::Large) {
        const CardLine top(box, 19);
        drawing.addState(top.symbol, card.state, white);
        drawing.addText(top.text, heading.toUpper(), kCaptionFont, white);
        line.text.setLeft(box.left() + 11);
        if (const QStringList lines = wrappedTo(line.text.width(), card.status, 2, drawing.widthOf);
            lines.size() == 2) {
            drawing.addText(line.text.translated(0, -12), lines.first(), {}, white);
            drawing.addText(line.text.translated(0, 3), lines.last(), {}, white);
            return;
        }
        drawing.addBox({box.left() + 11, box.top() + 61, box.width() - 22, 1}, 0,
                       blended(drawing.colors.rootCause, white, 0.35F));
    } else {
        drawing.addState(line.symbol, card.state, isSolid ? white : QColor());
    }
    const bool isQuiet = card.state == ComponentState::Healthy && !card.isTinted;
    const auto fits = [&](GraphFont font) { return drawing.widthOf(card.status, font) <= line.text.width(); };
    // A smaller font, or the state without its detail, reads better than half a word.
    const bool isTight = !fits({}) && fits(kVersionFont);
    drawing.addText(line.text,
                    fits(kVersionFont) ? card.status : card.status.section(QStringLiteral(" · "), 0, 0),
                    isTight ? kVersionFont : GraphFont(),
                    isSolid       ? white
                        : isQuiet ? drawing.colors.secondaryText
                                  : drawing.colors.textOf(healthOf(card.state)));
}

/// The step number and the node names, on the top border.
void drawCardBadges(Drawing &drawing, const GraphCard &card)
{
    const DesignTokens &colors = drawing.colors;
    if (card.step > 0) {
        const bool isCause = card.state <= ComponentState::Suspected;
        const QPointF center = card.box.topLeft();
        drawing.addDisc(center, 9.5, isCause ? colors.panel : colors.secondaryText,
                        {isCause ? colors.red : QColor(), 1.5});
        drawing.addText({center - QPointF(9, 9), QSizeF(18, 18)}, QString::number(card.step), kCaptionFont,
                        isCause ? colors.red : colors.panel, Qt::AlignHCenter);
    }
    if (!card.tag.isEmpty()) {
        const QString text =
            elidedTo(card.box.width() / 2 - 24, card.tag, kVersionFont, drawing.widthOf, Qt::ElideMiddle);
        const double width = qRound(drawing.widthOf(text, kVersionFont)) + 12;
        const QRectF box(card.box.right() - width - 6, card.box.top() - 9, width, 16);
        drawing.addBox(box, 8, colors.fill, {colors.divider});
        drawing.addText(box, text, kVersionFont, colors.secondaryText, Qt::AlignHCenter);
    }
}

FigureStroke strokeOfArrow(const GraphArrow &arrow, const DesignTokens &colors)
{
    if (arrow.role == GraphArrow::Role::Cycle) {
        return arrow.kind == EdgeKind::Apparent ? FigureStroke{colors.accent, 1.5, true}
                                                : FigureStroke{colors.amber, 2};
    }
    return arrow.role == GraphArrow::Role::Path
        ? FigureStroke{colors.red, 2.5}
        : FigureStroke{colors.stroke, 1.2, arrow.kind == EdgeKind::Reports};
}

QColor tintOfCycle(const GraphArrow &arrow, const DesignTokens &colors)
{
    return arrow.kind == EdgeKind::Apparent ? colors.accentTint : colors.amberTint;
}

void drawCallout(Drawing &drawing, const GraphCallout &callout, const GraphArrow &arrow)
{
    const QColor color = strokeOfArrow(arrow, drawing.colors).color;
    const QRectF &box = callout.box;
    if (QRectF(box.left() - 32, box.bottom(), 24, 64).contains(arrow.cut)) {
        QPainterPath leader(arrow.cut);
        const QPointF corner(arrow.cut.x(), box.center().y());
        leader.lineTo(corner + QPointF(0, 8));
        leader.quadTo(corner, corner + QPointF(8, 0));
        leader.lineTo(box.left(), corner.y());
        drawing.addPath(leader, {}, {color});
    }
    drawing.addBox(box, kCardRadius, tintOfCycle(arrow, drawing.colors));
    QRectF line(box.left() + 12, box.top() + 10, box.width() - 22, kGraphLineHeight);
    drawing.addText(line.adjusted(0, 0, -16, 0), callout.title, kCardNameFont, color);
    drawing.addIcon({line.right() - 7, line.center().y()}, QStringLiteral("info"), color);
    line.translate(0, 4);
    for (const QString &text :
         wrappedTo(line.width(), callout.text, qsizetype((box.bottom() - line.bottom()) / kGraphLineHeight),
                   drawing.widthOf)) {
        line.translate(0, kGraphLineHeight);
        drawing.addText(line, text, {}, drawing.colors.secondaryText);
    }
}

void drawNodeChip(Drawing &drawing, const NodeChip &chip)
{
    const DesignTokens &colors = drawing.colors;
    const bool hasState = chip.kind == NodeChip::Kind::Group;
    drawing.addBox(chip.box, chip.box.height() / 2, chip.isCurrent ? colors.accentTint : colors.card,
                   {chip.isCurrent ? colors.accent : colors.divider});
    if (hasState) {
        drawing.addState({chip.box.left() + 15, chip.box.center().y()}, chip.group.lead.state);
    }
    drawing.addText(chip.box.adjusted(hasState ? 23 : 5, 0, -5, 0), chip.text, {},
                    chip.isCurrent ? colors.accent : colors.text, Qt::AlignHCenter);
}

struct LegendStyle {
    GraphFont font;
    double stateWidth = 0; ///< of a state's symbol and the space after it
    double arrowWidth = 0; ///< of an arrow and the space after it
    double arrowLength = 0;
    double gap = 0; ///< between entries
};

constexpr double kLegendRowHeight = 22;
constexpr LegendStyle kRegularLegend{{12, 400}, 20, 28, 21, 12};
constexpr LegendStyle kCompactLegend{{11, 400}, 17, 23, 19, 8};

/// Returns the number of rows.
int drawLegendRows(Drawing &drawing, const GraphPlan &plan, double top, double width,
                   const LegendStyle &style)
{
    constexpr double kIndent = 12;
    const GraphLabels &words = plan.content.words;
    QPointF at(kIndent, top + kLegendRowHeight / 2);
    int rows = 1;
    const auto addEntry = [&](double sign, const QString &text) {
        const double textWidth = drawing.widthOf(text, style.font);
        if (at.x() > kIndent && at.x() + sign + textWidth > width) {
            at = {kIndent, at.y() + kLegendRowHeight};
            ++rows;
        }
        drawing.addText({at.x() + sign, at.y() - 8, textWidth + style.gap / 2, 16}, text, style.font,
                        drawing.colors.secondaryText);
        return std::exchange(at, at + QPointF(qRound(sign + textWidth + style.gap), 0));
    };
    for (int state = 0; state < words.states.size(); ++state) {
        if (std::ranges::contains(plan.cards, ComponentState(state), &GraphCard::state)) {
            drawing.addState(addEntry(style.stateWidth, words.states.at(state)) + QPointF(7, 0),
                             ComponentState(state));
        }
    }
    QStringList names;
    QVector<FigureStroke> strokes;
    double needed = kIndent - style.gap;
    for (const GraphArrow &arrow : plan.arrows) {
        const QString name =
            arrow.role == GraphArrow::Role::Path ? words.failurePath : words.edges.value(int(arrow.kind));
        if (arrow.role != GraphArrow::Role::Minor && !names.contains(name)) {
            names.append(name);
            strokes.append(strokeOfArrow(arrow, drawing.colors));
            needed += style.arrowWidth + drawing.widthOf(name, style.font) + style.gap;
        }
    }
    at.setX(std::max(at.x(), width - needed));
    for (qsizetype i = 0; i < names.size(); ++i) {
        const QPointF start = addEntry(style.arrowWidth, names.at(i));
        drawing.addArrow({start, start + QPointF(style.arrowLength, 0)}, strokes.at(i));
    }
    return rows;
}

} // namespace

bool GraphEmphasis::touches(const GraphPlan &plan, const GraphArrow &arrow) const
{
    const qsizetype card = plan.cardOf.value(hovered.isEmpty() ? current : hovered, -1);
    return arrow.source == card || arrow.target == card;
}

bool GraphEmphasis::shows(const GraphPlan &plan, const GraphArrow &arrow) const
{
    // A selection stays for long, so it adds only what the component needs.
    return arrow.role != GraphArrow::Role::Minor
        || (hovered.isEmpty() ? arrow.target == plan.cardOf.value(current, -1) : touches(plan, arrow));
}

void drawCard(Drawing &drawing, const GraphCard &card, const QString &heading)
{
    drawCardFrame(drawing, card);
    drawCardName(drawing, card);
    if (card.size != CardSize::Line) {
        drawCardStatus(drawing, card, heading);
    }
    drawCardBadges(drawing, card);
}

void drawSelection(Drawing &drawing, const QRectF &card)
{
    drawing.addBox(card.adjusted(-4, -4, 4, 4), kCardRadius + 4, {}, {drawing.colors.accent, 2});
}

void drawGraph(Drawing &drawing, const GraphPicture &picture, const GraphEmphasis &emphasis)
{
    const DesignTokens &colors = drawing.colors;
    for (const NodeChip &chip : picture.chips) {
        drawNodeChip(drawing, chip);
    }
    for (const GraphLane &lane : picture.lanes) {
        drawing.addBox(lane.box, kCardRadius, colors.sunken);
        drawing.addText({lane.box.left() + 12, lane.box.top() + 7, lane.box.width() - 12, 16}, lane.title,
                        kCaptionFont, colors.mutedText);
    }
    for (const GraphCard &card : picture.cards) {
        if (card.id == emphasis.current) {
            drawSelection(drawing, card.box);
        } else if (card.state == ComponentState::RootCause) {
            drawing.addBox(card.box.adjusted(-5, -5, 5, 5), kCardRadius + 5,
                           blended(colors.sunken, colors.rootCause, 0.24F));
        }
    }
    for (auto arrow = picture.arrows.crbegin(); arrow != picture.arrows.crend(); ++arrow) {
        const bool isHovered = arrow->role >= GraphArrow::Role::Major && !emphasis.hovered.isEmpty()
            && emphasis.touches(picture, *arrow);
        if (emphasis.shows(picture, *arrow)) {
            drawing.addArrow(arrow->points,
                             isHovered ? FigureStroke{colors.text, 1.6} : strokeOfArrow(*arrow, colors));
        }
    }
    if (picture.callout) {
        drawCallout(drawing, *picture.callout, picture.arrows.at(picture.callout->arrow));
    }
    for (const GraphCard &card : picture.cards) {
        drawCard(drawing, card, picture.content.words.of(card.state));
    }
    for (const GraphArrow &arrow : picture.arrows) {
        if (arrow.role == GraphArrow::Role::Cycle) {
            const QColor color = strokeOfArrow(arrow, colors).color;
            drawing.addDisc(arrow.cut, 12, tintOfCycle(arrow, colors), {color});
            drawing.addIcon(arrow.cut, QStringLiteral("scissors"), color);
        }
    }
}

double drawLegend(Drawing &drawing, const GraphPlan &plan, double top, double width)
{
    const auto rowsIn = [&](const LegendStyle &style) {
        Drawing trial{drawing.colors, drawing.widthOf};
        return drawLegendRows(trial, plan, top, width, style);
    };
    // Each row takes its height from the graph, so smaller text is worth it only if it saves one.
    const bool isCompact = rowsIn(kCompactLegend) < rowsIn(kRegularLegend);
    return kLegendRowHeight
        * drawLegendRows(drawing, plan, top, width, isCompact ? kCompactLegend : kRegularLegend);
}

QSizeF drawGraphWithLegend(Drawing &drawing, const GraphPicture &picture)
{
    drawGraph(drawing, picture);
    const double top = picture.body.bottom() + 6;
    return {picture.body.width(), top + drawLegend(drawing, picture, top, picture.body.width())};
}

} // namespace gordian
