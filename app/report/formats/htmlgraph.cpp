// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/formats/htmlsections.h"

#include "drawing/graphfigures.h"
#include "drawing/iconoutline.h"
#include "report/summary/graphsummary.h"
#include "report/summary/headline.h"
#include "report/summary/incident.h"

#include <cmath>

namespace gordian {

namespace {

constexpr QSizeF kWideGraphRoom(980, 430);
constexpr QSizeF kPhoneGraphRoom(330, 0);

QString number(double value)
{
    return QString::number(std::round(value * 10) / 10);
}

QString pathOf(const QPainterPath &path)
{
    QString data;
    for (int i = 0; i < path.elementCount(); ++i) {
        const QPainterPath::Element point = path.elementAt(i);
        data += QLatin1Char("MLC "[point.type]) + number(point.x) + u' ' + number(point.y);
    }
    return data;
}

Html textElement(const Figure &figure, const HtmlAttribute &style)
{
    const QRectF &box = figure.box;
    const HtmlAttribute x{"x",
                          number(figure.align == Qt::AlignLeft        ? box.left()
                                     : figure.align == Qt::AlignRight ? box.right()
                                                                      : box.center().x())};
    const HtmlAttribute y{"y", number(figure.baseline())};
    // The viewer's font may be wider than estimated.
    if (const double width = estimatedWidth(figure.text, figure.font); width * 1.2 > box.width()) {
        return element("text",
                       {style,
                        x,
                        y,
                        {"textLength", number(width)},
                        {"lengthAdjust", QStringLiteral("spacingAndGlyphs")}},
                       Html::text(figure.text));
    }
    return element("text", {style, x, y}, Html::text(figure.text));
}

Html figureElement(const Figure &figure, const HtmlAttribute &style)
{
    if (figure.form == Figure::Form::Text) {
        return textElement(figure, style);
    }
    if (figure.form == Figure::Form::Path) {
        return element("path", {style, {"d", pathOf(figure.path)}});
    }
    const QRectF &box = figure.box;
    return element("rect",
                   {style,
                    {"x", number(box.x())},
                    {"y", number(box.y())},
                    {"width", number(box.width())},
                    {"height", number(box.height())},
                    {"rx", number(figure.radius)}});
}

QString colorsCss(const Figure &figure)
{
    const auto name = [](const QColor &color) {
        return color.isValid() ? color.name() : QStringLiteral("none");
    };
    return QStringLiteral("fill:%1;stroke:%2").arg(name(figure.fill), name(figure.stroke.color));
}

QString shapeCss(const Figure &figure)
{
    if (figure.form != Figure::Form::Text) {
        return QStringLiteral(";stroke-width:%1;stroke-dasharray:%2")
            .arg(figure.stroke.width)
            .arg(figure.stroke.isDashed ? kFigureDash : 0);
    }
    const char *anchor = figure.align == Qt::AlignLeft ? "start"
        : figure.align == Qt::AlignRight               ? "end"
                                                       : "middle";
    return QStringLiteral(";font-size:%1px;font-weight:%2;text-anchor:%3")
        .arg(figure.font.size)
        .arg(figure.font.weight)
        .arg(QLatin1String(anchor));
}

/// Draws the picture in both themes. Each distinct pair of styles becomes a CSS class that begins with
/// `prefix` and `variant`.
Html graphSvg(const ReportContext &context, const GraphPicture &picture, const QString &variant,
              const QString &prefix)
{
    Drawing light{lightTokens()};
    Drawing dark{darkTokens()};
    const QSizeF size = drawGraphWithLegend(light, picture);
    drawGraphWithLegend(dark, picture);
    QHash<QString, QString> classes;
    QString lightRules;
    QString darkRules;
    Html shapes;
    for (qsizetype i = 0; i < light.figures.size(); ++i) {
        const Figure &figure = light.figures.at(i);
        const QString lightCss = colorsCss(figure) + shapeCss(figure);
        const QString darkCss = colorsCss(dark.figures.at(i));
        QString &name = classes[lightCss + darkCss];
        if (name.isEmpty()) {
            name = prefix + variant + QString::number(classes.size());
            lightRules += QStringLiteral(".%1{%2}").arg(name, lightCss);
            darkRules += QStringLiteral(".%1{%2}").arg(name, darkCss);
        }
        shapes << figureElement(figure, {"class", name});
    }
    const QString rules =
        QStringLiteral("%1@media screen and (prefers-color-scheme:dark){%2}").arg(lightRules, darkRules);
    Html inner = element(
        "desc", {},
        Html::text(context.say(QT_TRANSLATE_NOOP(
            "report", "The state of each component. Arrows point from a dependency to its dependent."))));
    inner << Html::verbatim("style", {}, rules.toUtf8()) << shapes;
    return element("svg",
                   {{"class", QStringLiteral("graph graph-") + variant},
                    {"role", QStringLiteral("img")},
                    {"viewBox", QStringLiteral("0 0 %1 %2").arg(number(size.width()), number(size.height()))},
                    {"width", number(size.width())},
                    {"height", number(size.height())},
                    {"aria-label", context.say(QT_TRANSLATE_NOOP("report", "Dependency graph"))}},
                   inner);
}

GraphContent contentOf(const ReportContext &context, const Incident *incident)
{
    const Diagnosis drawn = incident         ? diagnosisOf(*incident)
        : wasStopped(context.investigated()) ? withConfirmedCausesOnly(context.diagnosis())
                                             : context.diagnosis();
    QHash<QString, QString> names;
    for (const GraphVertex &vertex : drawn.vertices) {
        if (!names.contains(vertex.node)) {
            names.insert(vertex.node, context.nodeName(vertex.node));
        }
    }
    return graphContent(drawn, names, context.phrases);
}

Html asTable(const ReportContext &context, const GraphContent &content)
{
    QHash<QString, QString> names;
    for (const GraphBox &box : content.boxes) {
        names.insert(box.id, box.name);
    }
    QHash<QString, QStringList> needs;
    for (const GraphLine &line : content.lines) {
        if (isRequirement(line.kind) && !needs.value(line.from).contains(names.value(line.to))) {
            needs[line.from].append(names.value(line.to));
        }
    }
    QVector<QVector<Html>> rows;
    for (const GraphBox &box : content.boxes) {
        rows.append({Html::text(content.nodeNames.value(box.node)),
                     Html::text(box.isReached ? box.name : QString()), Html::text(content.stateText(box)),
                     Html::text(needs.value(box.id).join(QStringLiteral(", ")))});
    }
    return table(context.say(QT_TRANSLATE_NOOP("report", "Dependency table")),
                 {context.say(QT_TRANSLATE_NOOP("report", "Node")),
                  context.say(QT_TRANSLATE_NOOP("report", "Component")),
                  context.say(QT_TRANSLATE_NOOP("report", "Health")),
                  context.say(QT_TRANSLATE_NOOP("report", "Depends on"))},
                 rows);
}

} // namespace

GraphPicture graphPicture(const ReportContext &context, const Incident *incident)
{
    return layOutGraph(planGraph(contentOf(context, incident)), kWideGraphRoom, GraphDensity::Regular);
}

Html lineIcon(const QString &name)
{
    return element("svg",
                   {{"class", QStringLiteral("line-icon")},
                    {"viewBox", QStringLiteral("0 0 16 16")},
                    {"aria-hidden", QStringLiteral("true")}},
                   element("path", {{"d", pathOf(iconOutline(name))}}));
}

Html graphSection(const ReportContext &context, const GraphBlock &block)
{
    const GraphContent content = contentOf(context, block.incident ? &*block.incident : nullptr);
    if (content.boxes.isEmpty()) {
        return {};
    }
    const GraphPlan plan = planGraph(content);
    const QString prefix = block.incident ? QStringLiteral("then-") : QString();
    Html inner = graphSvg(context, layOutGraph(plan, kWideGraphRoom, GraphDensity::Regular),
                          QStringLiteral("wide"), prefix);
    inner << graphSvg(context, layOutGraph(plan, kPhoneGraphRoom, GraphDensity::Stacked),
                      QStringLiteral("phone"), prefix);
    if (context.options.appendix) { // it lists every node, including those that the picture omits
        inner << folded(context.say(QT_TRANSLATE_NOOP("report", "Dependency table")),
                        asTable(context, content));
    }
    return section(block.incident ? "incident-graph" : "graph", block.title, inner);
}

} // namespace gordian
