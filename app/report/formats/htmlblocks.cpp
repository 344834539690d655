// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/formats/htmlsections.h"

namespace gordian {

namespace {

Html labelledText(const QString &label, const QString &text)
{
    Html inner;
    if (!label.isEmpty()) {
        inner << element("strong", {}, Html::text(label + u':')) << Html::markup(" ");
    }
    return inner << Html::text(text);
}

Html quoteFigure(const Quote &quote)
{
    Html caption = element("strong", {}, Html::text(quote.what));
    caption << Html::markup(" ") << element("span", {}, Html::text(quote.place));
    Html figure = element("figcaption", {}, caption);
    if (!quote.lines.isEmpty()) {
        figure << element("pre", {}, Html::lines(quote.lines.join(u'\n')));
    }
    return withClass("figure", "evidence", figure);
}

class HtmlBlockWriter {
public:
    explicit HtmlBlockWriter(const ReportContext &context) : m_context(context) { }

    Html operator()(const HeadingBlock &block) const { return element("h3", {}, Html::text(block.text)); }
    Html operator()(const CommandBlock &block) const { return commandBox(block.text); }
    Html operator()(const GraphBlock &block) const { return graphSection(m_context, block); }
    Html operator()(const TimelineBlock &) const { return timelineDrawing(m_context); }

    Html operator()(const TextBlock &block) const
    {
        static const char *const classes[] = {"text", "text strong", "text muted"};
        return withClass("p", classes[int(block.textEmphasis)], labelledText(block.label, block.text));
    }

    Html operator()(const CauseBlock &block) const
    {
        Html inner = element("h3", {}, Html::text(block.heading));
        inner << element("span",
                         {{"class", QStringLiteral("confidence c%1").arg(int(block.cause.confidence))}},
                         Html::text(block.cause.confidenceText))
              << withClass("span", "muted", block.cause.explains);
        return withClass("div", "meta", inner);
    }

    Html operator()(const ListBlock &block) const
    {
        Html items;
        for (const ListEntry &entry : block.entries) {
            Html item = labelledText(entry.label, entry.text);
            if (!entry.details.isEmpty()) {
                item << commandBox(entry.details.join(u'\n'));
            }
            Html marked;
            if (entry.health) {
                marked << healthIcon(*entry.health)
                       << withClass("span", "hidden", m_context.phrases.health(*entry.health));
            }
            items << element("li", {}, marked << element("div", {}, item));
        }
        return withClass("ul", "plain", items);
    }

    /// Sources come from a pack, which may be untrusted: only web URLs become links.
    Html operator()(const LinksBlock &block) const
    {
        Html items;
        for (const QString &address : block.addresses) {
            items << element("li", {},
                             address.startsWith(QLatin1String("https://")) ? element(
                                 "a", {{"href", address}, {"rel", QStringLiteral("noopener noreferrer")}},
                                 Html::text(address))
                                                                           : Html::text(address));
        }
        return withClass("ul", "sources", items);
    }

    Html operator()(const DiffBlock &block) const
    {
        Html inner;
        for (const QString &line : block.text.split(u'\n', Qt::SkipEmptyParts)) {
            const bool isHead =
                line.startsWith(QLatin1String("+++")) || line.startsWith(QLatin1String("---"));
            const char *kind = isHead   ? "muted"
                : line.startsWith(u'+') ? "added"
                : line.startsWith(u'-') ? "removed"
                                        : "same";
            inner << withClass("span", kind, line) << Html::markup("\n");
        }
        return withClass("pre", "command diff", inner);
    }

    Html operator()(const ChainBlock &block) const
    {
        Html items;
        for (const QString &step : block.steps) {
            const QString link = items.isEmpty() ? m_context.say(QT_TRANSLATE_NOOP("report", "Symptom"))
                                                 : m_context.say(QT_TRANSLATE_NOOP("report", "because"));
            items << element("li", {}, withClass("span", "label", link + u' ') << Html::text(step));
        }
        return element("ol",
                       {{"class", QStringLiteral("chain")},
                        {"aria-label", m_context.say(QT_TRANSLATE_NOOP("report", "Causal chain"))}},
                       items);
    }

    Html operator()(const StepsBlock &block) const
    {
        Html items;
        for (const ReportedStep &step : block.steps) {
            Html words = Html::text(step.text);
            if (!step.risk.isEmpty()) {
                words << Html::markup(" ") << withClass("em", "risk", step.risk);
            }
            items << element("li", {}, element("p", {}, words) << commandBox(step.command));
        }
        return withClass("ol", "steps", items);
    }

    Html operator()(const QuotesBlock &block) const
    {
        Html figures;
        for (const Quote &quote : block.quotes) {
            figures << quoteFigure(quote);
        }
        return withClass("div", "quotes", figures);
    }

    Html operator()(const TableBlock &block) const
    {
        if (block.look != TableBlock::Look::Plain) {
            return block.look == TableBlock::Look::Matrix ? testMatrix(block) : hopPath(block);
        }
        QVector<QVector<Html>> rows;
        for (const QStringList &row : block.rows) {
            QVector<Html> &cells = rows.emplace_back();
            for (const QString &cell : row) {
                cells << (cells.size() == block.codeColumn ? element("code", {}, Html::text(cell))
                                                           : Html::text(cell));
            }
        }
        return table(block.heads.join(QStringLiteral(", ")), block.heads, rows);
    }

private:
    const ReportContext &m_context;
};

} // namespace

Html blocksAsHtml(const ReportContext &context, const QVector<Block> &blocks)
{
    Html all;
    for (const Block &block : blocks) {
        all << std::visit(HtmlBlockWriter(context), block) << Html::markup("\n");
    }
    return all;
}

} // namespace gordian
