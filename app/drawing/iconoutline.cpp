// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "drawing/iconoutline.h"

#include <QFile>
#include <QHash>
#include <QRegularExpression>
#include <QXmlStreamReader>

#include <cmath>

namespace gordian {

namespace {

void addCircularArc(QPainterPath &path, double radius, bool isLarge, bool isClockwise, const QPointF &end)
{
    const QLineF chord(path.currentPosition(), end);
    const double half = chord.length() / 2;
    radius = std::max(radius, half);
    const QLineF normal = chord.normalVector().unitVector();
    const double distance = std::sqrt(radius * radius - half * half) * (isLarge == isClockwise ? 1 : -1);
    const QPointF center = chord.center() + QPointF(normal.dx(), normal.dy()) * distance;
    const QLineF first(center, chord.p1());
    const QPointF corner(radius, radius);
    path.arcTo({center - corner, center + corner}, first.angle(),
               first.angleTo({center, end}) - (isClockwise ? 360 : 0));
}

/// `control` is the last control point, which a smooth curve mirrors.
void addPathCommand(QPainterPath &path, QChar command, const QVector<double> &numbers, QPointF &control)
{
    const QPointF here = path.currentPosition();
    const QPointF origin = command.isLower() ? here : QPointF();
    const auto point = [&](int at) { return origin + QPointF(numbers.at(at), numbers.at(at + 1)); };
    switch (command.toLower().toLatin1()) {
    case 'c':
        control = point(2);
        path.cubicTo(point(0), control, point(4));
        return;
    case 's':
        path.cubicTo(2 * here - control, point(0), point(2));
        control = point(0);
        return;
    case 'm':
        path.moveTo(point(0));
        break;
    case 'l':
        path.lineTo(point(0));
        break;
    case 'h':
        path.lineTo(origin.x() + numbers.first(), here.y());
        break;
    case 'v':
        path.lineTo(here.x(), origin.y() + numbers.first());
        break;
    case 'a':
        addCircularArc(path, numbers.first(), numbers.at(3) > 0, numbers.at(4) > 0, point(5));
        break;
    default:
        path.closeSubpath();
    }
    control = path.currentPosition();
}

QPainterPath outlineOfFile(const QString &fileName)
{
    QPainterPath path;
    QFile file(fileName);
    QXmlStreamReader xml(file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray());
    const auto value = [&](const char *name) {
        return xml.attributes().value(QLatin1String(name)).toDouble();
    };
    while (!xml.atEnd()) {
        if (xml.readNext() != QXmlStreamReader::StartElement) {
            continue;
        }
        if (xml.name() == u"path") {
            path.addPath(svgOutline(xml.attributes().value(QLatin1String("d")).toString()));
        } else if (xml.name() == u"rect") {
            path.addRoundedRect(value("x"), value("y"), value("width"), value("height"), value("rx"),
                                value("rx"));
        } else if (xml.name() == u"circle" || xml.name() == u"ellipse") {
            path.addEllipse({value("cx"), value("cy")}, value("r") + value("rx"), value("r") + value("ry"));
        }
    }
    return path;
}

} // namespace

QPainterPath svgOutline(const QString &data)
{
    static const QRegularExpression tokens(QStringLiteral(R"([A-Za-z]|-?\d*\.?\d+)"));
    static const QHash<char, int> arities{{'m', 2}, {'l', 2}, {'h', 1}, {'v', 1},
                                          {'c', 6}, {'s', 4}, {'a', 7}, {'z', 0}};
    QPainterPath path;
    QPointF control;
    QChar command;
    QVector<double> numbers;
    for (auto match = tokens.globalMatch(data); match.hasNext();) {
        const QString token = match.next().captured();
        if (token.front().isLetter()) {
            command = token.front();
        } else {
            numbers.append(token.toDouble());
        }
        const int arity = arities.value(command.toLower().toLatin1(), -1);
        if (arity < 0) {
            break;
        }
        if (numbers.size() == arity) {
            addPathCommand(path, command, std::exchange(numbers, {}), control);
            // Further pairs after a move are lines.
            command = command == u'm' ? QChar(u'l') : command == u'M' ? QChar(u'L') : command;
        }
    }
    return path;
}

QPainterPath iconOutline(const QString &name)
{
    return outlineOfFile(QStringLiteral(":/drawing/icons/%1.svg").arg(name));
}

} // namespace gordian
