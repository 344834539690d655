// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/report.h"

#include "core/lists.h"
#include "core/text/join.h"
#include "report/document/document.h"
#include "report/reportcontext.h"
#include "report/visibletext.h"

#include <algorithm>

namespace gordian {

namespace {

// Truncation could drop the quote that keeps node output from being run.
constexpr qsizetype kMaxShownCommand = 100'000;

/// Literal text: escapes anything that Markdown (CommonMark) would parse as markup.
QString plain(const QString &untrustedInput)
{
    static const QString special = QStringLiteral("\\`*_{}[]<>#|~!&@");
    QString escaped;
    const QString visible = visibleLine(untrustedInput).trimmed();
    for (const QChar character : visible) {
        if (special.contains(character)) {
            escaped += u'\\';
        }
        escaped += character;
    }
    return escaped;
}

QString strong(const QString &untrustedInput)
{
    return QStringLiteral("**%1**").arg(plain(untrustedInput));
}

QString labelled(const QString &label, const QString &text)
{
    return label.isEmpty() ? plain(text) : strong(label + u':') + u' ' + plain(text);
}

/// More backticks than the longest run in `code`.
QString fenceFor(const QString &code, qsizetype fewest)
{
    qsizetype longest = 0;
    qsizetype run = 0;
    for (const QChar character : code) {
        run = character == u'`' ? run + 1 : 0;
        longest = std::max(longest, run);
    }
    return QString(std::max(fewest, longest + 1), u'`');
}

QString fenced(const QString &untrustedInput, const QString &syntax = {})
{
    QString code = visibleText(untrustedInput, kMaxShownCommand);
    code += code.endsWith(u'\n') ? QString() : QStringLiteral("\n");
    const QString fence = fenceFor(code, 3);
    return fence + syntax + u'\n' + code + fence;
}

/// Indents the text under a list item.
QString nested(QString markdown, qsizetype indent)
{
    return markdown.prepend(u'\n').replace(u'\n', u'\n' + QString(indent, u' '));
}

/// Each block as one paragraph, without the blank line after it.
class MarkdownWriter {
public:
    MarkdownWriter(const ReportContext &context, DetailLevel extent)
        : m_context(context),
          m_detailLevel(extent)
    {
    }

    QString write() const
    {
        const ReportDocument document = composeDocument(m_context, m_detailLevel);
        QStringList paragraphs = headline(document) + parts(document.page, 2);
        if (!document.appendix.isEmpty()) {
            paragraphs << heading(document.appendixTitle, 2) << parts(document.appendix, 3);
        }
        // This line marks a Gordian report, which may be overwritten.
        paragraphs << QStringLiteral("%1 · Gordian %2")
                          .arg(m_context.phrases.timePoint(reportTime(m_context.investigated())),
                               plain(m_context.investigated().gordianVersion));
        return joinedNonEmpty(paragraphs, u"\n\n") + u'\n';
    }

    QString operator()(const TextBlock &block) const
    {
        return block.textEmphasis == TextEmphasis::Strong ? strong(block.text)
                                                          : labelled(block.label, block.text);
    }
    QString operator()(const HeadingBlock &block) const { return heading(block.text, 4); }
    QString operator()(const CommandBlock &block) const { return fenced(block.text); }
    QString operator()(const DiffBlock &block) const { return fenced(block.text, QStringLiteral("diff")); }
    QString operator()(const GraphBlock &) const { return {}; }
    QString operator()(const TimelineBlock &) const { return {}; }

    QString operator()(const CauseBlock &block) const
    {
        return dotSeparated(
            {strong(block.heading), plain(block.cause.confidenceText), plain(block.cause.explains)});
    }

    QString operator()(const ChainBlock &block) const
    {
        QStringList steps;
        for (const QString &step : block.steps) {
            steps << QStringLiteral("(%1) ").arg(steps.size() + 1) + step;
        }
        return labelled(m_context.say(QT_TRANSLATE_NOOP("report", "Causal chain")),
                        steps.join(QStringLiteral(" ← ")));
    }

    QString operator()(const LinksBlock &block) const
    {
        const QStringList lines = mapped(
            block.addresses, [&](const QString &address) { return QLatin1String("- ") + plain(address); });
        return lines.join(u'\n');
    }

    QString operator()(const ListBlock &block) const
    {
        QStringList lines;
        for (const ListEntry &entry : block.entries) {
            const bool isStated =
                entry.health && entry.health != Health::Unknown && entry.health != Health::Healthy;
            lines << QLatin1String("- ") + labelled(entry.label, entry.text)
                    + (isStated ? QStringLiteral(" (%1)").arg(m_context.phrases.health(*entry.health))
                                : QString())
                    + (entry.details.isEmpty() ? QString() : nested(fenced(entry.details.join(u'\n')), 2));
        }
        return lines.join(u'\n');
    }

    QString operator()(const StepsBlock &block) const
    {
        QStringList lines;
        for (const ReportedStep &step : block.steps) {
            const QString number = QStringLiteral("%1. ").arg(lines.size() + 1);
            const QString risk =
                step.risk.isEmpty() ? QString() : QStringLiteral(" *%1*").arg(plain(step.risk));
            lines << number + plain(step.text) + risk + command(step.command, number.size());
        }
        return lines.join(u'\n');
    }

    QString operator()(const QuotesBlock &block) const
    {
        QStringList lines;
        for (const Quote &quote : block.quotes) {
            lines << QStringLiteral("- %1 (%2)").arg(strong(quote.what), plain(quote.place))
                    + command(quote.lines.join(u'\n'), 2);
        }
        return lines.join(u'\n');
    }

    QString operator()(const TableBlock &block) const
    {
        const auto line = [](QStringList cells) {
            std::ranges::transform(cells, cells.begin(), plain);
            return QStringLiteral("| %1 |").arg(cells.join(QLatin1String(" | ")));
        };
        QStringList lines{line(block.heads), line(QStringList(block.heads.size(), QStringLiteral("---")))};
        for (const QStringList &row : block.rows) {
            lines << line(row);
        }
        return lines.join(u'\n');
    }

private:
    /// A ticket has its own title and no space for large headings.
    QString heading(const QString &text, int level) const
    {
        return QString(level + (m_detailLevel == DetailLevel::Ticket ? 2 : 0), u'#') + u' ' + plain(text);
    }

    /// In a ticket, use one line instead of three.
    QString command(const QString &untrustedInput, qsizetype indent) const
    {
        if (untrustedInput.trimmed().isEmpty()) {
            return {};
        }
        if (m_detailLevel != DetailLevel::Ticket || untrustedInput.contains(u'\n')) {
            return nested(fenced(untrustedInput), indent);
        }
        const QString code = visibleLine(untrustedInput, kMaxShownCommand);
        const QString fence = fenceFor(code, 1);
        const QString blank(fence.size() > 1 ? 1 : 0, u' ');
        return QLatin1String("  ") + nested(fence + blank + code + blank + fence, indent);
    }

    QStringList headline(const ReportDocument &document) const
    {
        const DocumentLead &lead = document.lead;
        QStringList paragraphs{lead.caveat.isEmpty() ? QString() : QLatin1String("> ") + strong(lead.caveat),
                               heading(lead.taggedTitle(), 1)};
        for (const Block &block : lead.blocks) {
            paragraphs << std::visit(*this, block);
        }
        return paragraphs;
    }

    QStringList parts(const QVector<DocumentPart> &all, int level) const
    {
        QStringList paragraphs;
        for (const DocumentPart &part : all) {
            if (part.kind != DocumentPart::Kind::Graph) {
                paragraphs << heading(part.title, level);
            }
            for (const Block &block : part.blocks) {
                paragraphs << std::visit(*this, block);
            }
        }
        return paragraphs;
    }

    const ReportContext &m_context;
    DetailLevel m_detailLevel;
};

} // namespace

QByteArray renderMarkdown(const ReportInput &input, const ReportOptions &options)
{
    const ReportContext context(input, options);
    return MarkdownWriter(context, exportDetailLevel(options)).write().toUtf8();
}

QByteArray renderTicket(const ReportInput &input, const ReportOptions &options)
{
    const ReportContext context(input, options);
    return MarkdownWriter(context, DetailLevel::Ticket).write().toUtf8();
}

} // namespace gordian
