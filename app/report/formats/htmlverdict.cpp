// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/formats/htmlsections.h"

namespace gordian {

namespace {

Html nodeChips(const ReportContext &context, const QVector<ListEntry> &nodes)
{
    Html chips;
    for (const ListEntry &node : nodes) {
        Html chip;
        if (node.health) {
            chip << healthIcon(*node.health)
                 << withClass("span", "hidden", context.phrases.health(*node.health));
        }
        chip << element("strong", {}, Html::text(node.label)) << withClass("span", "muted", node.text);
        chips << withClass("li", "chip", chip);
    }
    return chips.isEmpty() ? Html()
                           : element("ul",
                                     {{"class", QStringLiteral("chips")},
                                      {"aria-label", context.say(QT_TRANSLATE_NOOP("report", "Nodes"))}},
                                     chips);
}

Html figureTiles(const QVector<KeyFigure> &figures)
{
    Html all;
    for (const KeyFigure &figure : figures) {
        all << withClass("div", "tile",
                         withClass("dt", "label", figure.label) << withClass("dd", "number", figure.number));
    }
    return all.isEmpty() ? Html() : withClass("dl", "tiles", all);
}

Html tagPill(const DocumentTag &tag)
{
    const QString tone = tag.isRootCause ? QStringLiteral("root-cause")
        : tag.health                     ? healthClass(*tag.health)
                                         : QString();
    Html inner = tag.health && !tag.isRootCause ? healthIcon(*tag.health) : Html();
    return element("span", {{"class", QStringLiteral("pill ") + tone}}, inner << Html::text(tag.text))
        << Html::markup(" ");
}

} // namespace

Html verdictSection(const ReportContext &context, const ReportDocument &document)
{
    const DocumentLead &lead = document.lead;
    const Health health = document.headline.health;
    Html tags = lead.tags.isEmpty() ? tagPill({context.phrases.health(health), health}) : Html();
    for (const DocumentTag &tag : lead.tags) {
        tags << tagPill(tag);
    }
    Html inner = lead.caveat.isEmpty() ? Html() : withClass("p", "caveat", lead.caveat);
    inner << withClass("p", "tags", tags)
          << element("h1", {{"id", QStringLiteral("verdict-title")}}, Html::text(lead.title))
          << blocksAsHtml(context, lead.blocks);
    for (const DocumentPart &part : document.page) {
        inner << (part.isInLead ? partSection(context, part) : Html());
    }
    return element("section",
                   {{"id", QStringLiteral("verdict")}, {"aria-labelledby", QStringLiteral("verdict-title")}},
                   inner);
}

Html partSection(const ReportContext &context, const DocumentPart &part)
{
    static const char *const classes[] = {"", "", "cause", "cycle", "cycle real"};
    Html blocks = blocksAsHtml(context, part.blocks);
    if (part.kind == DocumentPart::Kind::Graph) {
        return blocks;
    }
    return element(
        "section",
        {{"id", part.id}, {"class", QLatin1String(part.startsPage ? "new-page" : classes[int(part.kind)])}},
        element("h2", {}, Html::text(part.title)) << blocks);
}

Html figuresSection(const ReportContext &context, const ReportDocument &document)
{
    const Html inner = figureTiles(document.figures) << nodeChips(context, document.nodes);
    return inner.isEmpty() ? Html() : withClass("section", "figures", inner);
}

} // namespace gordian
