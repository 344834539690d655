// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "report/document/preflightreport.h"
#include "overview/overview.h"
#include "report/document/documentparts.h"
#include "report/formats/jsonvalues.h"

using namespace Qt::StringLiterals;

namespace gordian {

namespace {

QVector<CertificateExpiry> listedCertificates(const Preflight &preflight, const ReportContext &context)
{
    return preflight.change.kind == kExpiry
        ? overviewOf(context.investigated(), context.diagnosis(), context.input.knowledge).allCertificates
        : QVector<CertificateExpiry>();
}

QVector<Block> certificateBlocks(const QVector<CertificateExpiry> &certificates, const ReportContext &context)
{
    QVector<Block> blocks;
    QHash<QString, qsizetype> lists;
    for (const CertificateExpiry &each : certificates) {
        if (!lists.contains(each.groupId)) {
            blocks << TextBlock{context.in(each.group), TextEmphasis::Strong}
                   << TextBlock{context.in(each.renewal), TextEmphasis::Plain,
                                context.say(QT_TRANSLATE_NOOP("report", "Renewed by"))}
                   << ListBlock();
            lists.insert(each.groupId, blocks.size() - 1);
        }
        std::get<ListBlock>(blocks[lists.value(each.groupId)])
            .entries.append({each.time.date().toString(Qt::ISODate),
                             u"%1 · %2"_s.arg(each.nodeName, each.name), each.health});
    }
    return blocks;
}

Json preflightEntryAsJson(const PreflightEntry &entry)
{
    static const QMap<Health, QString> results{
        {Health::Healthy, u"passed"_s}, {Health::Degraded, u"warning"_s}, {Health::Failed, u"blocker"_s}};
    const auto quote = [](const Quote &each) { return Json{{"source", each.place}, {"lines", each.lines}}; };
    const auto step = [](const ReportedStep &each) {
        return Json{{"text", each.text}, {"command", each.command}, {"risk", each.risk}};
    };
    return {{"id", entry.id},
            {"result", results.value(entry.health, u"not-checked"_s)},
            {"nodes", entry.nodes},
            {"title", entry.title},
            {"message", entry.message},
            {"evidence", jsonArray(quotesOf(entry.quotes).quotes, quote)},
            {"steps", jsonArray(entry.steps, step)}};
}

} // namespace

void showPreflight(ReportDocument &document, const Preflight &preflight, const ReportContext &context,
                   DetailLevel extent)
{
    const PreflightSummary summary = summarizePreflight(preflight, context.words);
    const Headline &headline = document.headline = summary.headline;
    document.lead = {
        {},
        {},
        headline.what,
        {TextBlock{headline.why}, TextBlock{headline.next.text, TextEmphasis::Plain, document.nextLabel}}};
    document.alsoLabel.clear();
    document.figures.clear();
    document.nodes.clear();
    document.page.clear();
    for (const Health health : {Health::Failed, Health::Unknown, Health::Degraded, Health::Healthy}) {
        DocumentPart part{u"preflight-%1"_s.arg(int(health)), preflightGroupTitle(health, context.phrases)};
        ListBlock list;
        for (const PreflightEntry &entry : summary.entries) {
            if (entry.health != health || (health == Health::Healthy && extent == DetailLevel::Ticket)) {
                continue;
            }
            list.entries.append({entry.title, entry.message, health});
            if (health != Health::Healthy && extent != DetailLevel::Ticket) {
                part.blocks << std::exchange(list, {}) << TextBlock{entry.impact, TextEmphasis::Quiet}
                            << quotesOf(entry.quotes) << StepsBlock{entry.steps} << LinksBlock{entry.sources};
            }
        }
        part.blocks << list;
        document.page << part;
    }
    document.page.append({u"certificates"_s, context.say(QT_TRANSLATE_NOOP("report", "Certificate expiry")),
                          certificateBlocks(listedCertificates(preflight, context), context)});
}

Json preflightAsJson(const Preflight &preflight, const PreflightSummary &summary,
                     const ReportContext &context)
{
    const auto certificate = [&](const CertificateExpiry &each) {
        return Json{{"node", each.nodeName},
                    {"name", each.name},
                    {"expires", timePoint(each.time)},
                    {"daysLeft", each.daysLeft},
                    {"renewedBy", context.in(each.renewal)}};
    };
    return {{"change", preflight.change.kind},
            {"version", preflight.change.version},
            {"nodes", preflight.nodes},
            {"verdict",
             preflight.verdict == Health::Failed        ? u"no-go"_s
                 : preflight.verdict == Health::Unknown ? u"could-not-check"_s
                                                        : u"go"_s},
            {"items", jsonArray(summary.entries, preflightEntryAsJson)},
            {"certificates", jsonArray(listedCertificates(preflight, context), certificate)}};
}

} // namespace gordian
