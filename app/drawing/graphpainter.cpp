// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "drawing/graphpainter.h"

#include <QFontMetricsF>
#include <QImage>
#include <QPainter>

namespace gordian {

namespace {

constexpr double kMaxGraphPixels = 4096;

QFont withGraphFont(QFont font, GraphFont style)
{
    font.setPixelSize(style.size);
    font.setWeight(QFont::Weight(style.weight));
    font.setHintingPreference(QFont::PreferVerticalHinting); // widths must scale with the zoom
    return font;
}

QPen penOfStroke(const FigureStroke &stroke)
{
    QPen pen(stroke.color, stroke.width, stroke.color.isValid() ? Qt::SolidLine : Qt::NoPen, Qt::RoundCap,
             Qt::RoundJoin);
    if (stroke.isDashed) {
        pen.setDashPattern({kFigureDash / stroke.width, kFigureDash / stroke.width});
    }
    return pen;
}

} // namespace

TextWidth widthIn(const QFont &font)
{
    return [font, known = std::make_shared<QHash<std::pair<QString, int>, double>>()](const QString &text,
                                                                                      GraphFont style) {
        double &width = (*known)[{text, style.weight + style.size}];
        if (width <= 0) {
            width = QFontMetricsF(withGraphFont(font, style)).horizontalAdvance(text);
        }
        return width;
    };
}

double graphScaleFor(const QFont &bodyFont)
{
    return QFontInfo(bodyFont).pixelSize() / 13.0;
}

void paintFigures(QPainter &painter, const QVector<Figure> &figures)
{
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    for (const Figure &figure : figures) {
        if (figure.form == Figure::Form::Text) {
            painter.setFont(withGraphFont(painter.font(), figure.font));
            painter.setPen(figure.fill);
            const double spare = figure.align == Qt::AlignLeft
                ? 0
                : figure.box.width() - QFontMetricsF(painter.font()).horizontalAdvance(figure.text);
            painter.drawText(QPointF(figure.box.left() + (figure.align == Qt::AlignRight ? spare : spare / 2),
                                     figure.baseline()),
                             figure.text);
            continue;
        }
        painter.setPen(penOfStroke(figure.stroke));
        painter.setBrush(figure.fill.isValid() ? QBrush(figure.fill) : QBrush());
        if (figure.form == Figure::Form::Box) {
            painter.drawRoundedRect(figure.box, figure.radius, figure.radius);
        } else {
            painter.drawPath(figure.path);
        }
    }
    painter.restore();
}

QImage paintGraph(const GraphPicture &picture, double scale, const DesignTokens &colors)
{
    QFont font;
    font.setFamilies({QStringLiteral("Inter"), font.family()});
    font.setStyleStrategy(QFont::NoSubpixelAntialias);
    Drawing drawing{colors, widthIn(font)};
    const QSizeF size = drawGraphWithLegend(drawing, picture);
    scale = std::min(scale, kMaxGraphPixels / std::max(size.width(), size.height()));
    QImage image((size * scale).toSize(), QImage::Format_RGB32);
    image.fill(colors.panel);
    QPainter painter(&image);
    painter.setFont(font);
    painter.scale(scale, scale);
    paintFigures(painter, drawing.figures);
    return image;
}

} // namespace gordian
