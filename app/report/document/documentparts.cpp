// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/document/documentparts.h"

#include "core/text/join.h"
#include "report/changes/changesummary.h"
#include "report/changes/workbench.h"
#include "report/visibletext.h"

#include "report/summary/fixruntranscript.h"

#include <algorithm>

namespace gordian {

namespace {

constexpr qsizetype kMaxQuotedLength = 400;

qsizetype indentOf(const QString &line)
{
    return std::ranges::find_if_not(line, [](QChar letter) { return letter.isSpace(); }) - line.cbegin();
}

/// A log line has its source first and the reason last.
QString elideMiddle(const QString &line)
{
    return line.size() <= kMaxQuotedLength
        ? line
        : line.left(kMaxQuotedLength / 2) + QStringLiteral(" […] ") + line.right(kMaxQuotedLength / 2);
}

TableBlock pairsTable(const QStringList &heads, const QVector<std::pair<QString, QString>> &pairs)
{
    TableBlock table{heads, {}};
    for (const auto &[name, value] : pairs) {
        table.rows.append({name, value});
    }
    return table;
}

QVector<Block> titledList(const QString &title, const QStringList &items)
{
    ListBlock list;
    for (const QString &item : items) {
        list.entries.append({{}, item});
    }
    return items.isEmpty() ? QVector<Block>() : QVector<Block>{TextBlock{title, TextEmphasis::Strong}, list};
}

QVector<Block> stepBlocks(const ReportContext &context, const TranscriptStep &step)
{
    QVector<Block> blocks{TextBlock{step.title, TextEmphasis::Strong}};
    if (!step.when.isEmpty()) {
        blocks << TextBlock{step.when, TextEmphasis::Quiet};
    }
    if (!step.change.isEmpty()) {
        blocks << (step.isDiff ? Block(DiffBlock{step.change}) : Block(CommandBlock{step.change}));
    }
    if (!step.undo.isEmpty()) {
        blocks << TextBlock{context.say(QT_TRANSLATE_NOOP("report", "To roll back: %1")).arg(step.undo),
                            TextEmphasis::Quiet};
    }
    for (const QString &note : step.notes) {
        blocks << TextBlock{note, TextEmphasis::Quiet};
    }
    TableBlock places{{context.say(QT_TRANSLATE_NOOP("report", "Path")),
                       context.say(QT_TRANSLATE_NOOP("report", "Before")),
                       context.say(QT_TRANSLATE_NOOP("report", "After"))},
                      {},
                      0};
    for (const ChangedPath &place : step.places) {
        places.rows.append(
            {place.path, place.before, place.after.isEmpty() ? QStringLiteral("?") : place.after});
    }
    if (!places.rows.isEmpty()) {
        blocks << places;
    }
    return blocks;
}

} // namespace

QuotesBlock quotesOf(QVector<Quote> quotes)
{
    for (Quote &quote : quotes) {
        // If the lines yielded no fact, both name the probe.
        quote.place.remove(quote.what + QLatin1String(", "));
        qsizetype shared = kMaxQuotedLength;
        for (const QString &line : std::as_const(quote.lines)) {
            shared = std::min(shared, indentOf(line));
        }
        for (QString &line : quote.lines) {
            line = elideMiddle(line.mid(shared));
        }
    }
    return {quotes};
}

ListBlock listOf(const QVector<Remark> &remarks)
{
    ListBlock list;
    for (const Remark &remark : remarks) {
        list.entries.append({remark.place, remark.says, remark.health});
    }
    return list;
}

ListBlock listOf(const QVector<FaultRow> &rows)
{
    ListBlock list;
    for (const FaultRow &row : rows) {
        list.entries.append({row.label, row.value});
    }
    return list;
}

QVector<Block> causeBlocks(const ReportedCause &cause)
{
    return {CauseBlock{cause.sentence, cause},
            listOf(cause.faultRows),
            quotesOf(cause.proof),
            TextBlock{cause.why},
            listOf(cause.chain),
            StepsBlock{cause.steps}};
}

QVector<const CycleExplanation *> distinctCycles(const Diagnosis &diagnosis)
{
    QVector<const CycleExplanation *> distinct;
    for (const CycleExplanation &cycle : diagnosis.cycles) {
        if (std::ranges::find(distinct, cycle.id, &CycleExplanation::id) == distinct.end()) {
            distinct << &cycle;
        }
    }
    return distinct;
}

QVector<Block> transcriptBlocks(const ReportContext &context, const FixRunRecord &record)
{
    const Transcript transcript = transcriptText(record, context.diagnosis(), context.phrases);
    const QString what = context.say(QT_TRANSLATE_NOOP("report", "Item"));
    QVector<Block> blocks{
        HeadingBlock{transcript.title},
        pairsTable({what, context.say(QT_TRANSLATE_NOOP("report", "Value"))}, transcript.facts),
        TextBlock{transcript.outcome}};
    blocks << titledList(context.say(QT_TRANSLATE_NOOP("report", "Cleared as expected")), transcript.cleared)
           << titledList(transcript.outcome.isEmpty()
                             ? context.say(QT_TRANSLATE_NOOP("report", "Expected to clear"))
                             : context.say(QT_TRANSLATE_NOOP("report", "Expected to clear, still present")),
                         transcript.notCleared)
           << titledList(context.say(QT_TRANSLATE_NOOP("report", "Not linked to the cause")),
                         transcript.stays);
    for (const TranscriptStep &step : transcript.steps) {
        blocks << stepBlocks(context, step);
    }
    return blocks << TextBlock{transcript.verification, TextEmphasis::Plain,
                               context.say(QT_TRANSLATE_NOOP("report", "Verification"))}
                  << CommandBlock{transcript.verificationCommand}
                  << TextBlock{context.say(QT_TRANSLATE_NOOP("report", "Event log")), TextEmphasis::Strong}
                  << pairsTable({context.say(QT_TRANSLATE_NOOP("report", "Time")), what}, transcript.events);
}

QVector<DocumentPart> workbenchParts(const ReportContext &context, const Narrative &narrative)
{
    const Workbench bench = workbenchOf(workbenchSubject(narrative, context.words), context.words);
    const ListBlock log{mapped(bench.notableRows().mid(0, kLogRowsInReport), [&](const DigestRow &row) {
        return ListEntry{dotSeparated({row.time, remarkOn(row, context.phrases)}), visibleLine(row.message)};
    })};
    const ListBlock runbooks{
        mapped(bench.runbooks + runbooksForText(narrative, context.words), [](const RelatedRunbook &each) {
            return ListEntry{each.cause, each.title};
        })};
    return {{QStringLiteral("log"),
             context.say(QT_TRANSLATE_NOOP("report", "Log of %1")).arg(bench.logNote),
             {log}},
            {QStringLiteral("runbooks"),
             context.say(QT_TRANSLATE_NOOP("report", "Related runbooks, not a verdict")),
             {runbooks}}};
}

DocumentPart changesPart(const ReportContext &context, qsizetype limit)
{
    constexpr qsizetype kMaxValuesLength = 300;
    const ChangeSummary summary = reportedChanges(context.words);
    DocumentPart part{QStringLiteral("changes"), summary.headline};
    QStringList counted;
    for (const ChangeSection &section : summary.sections) {
        ListBlock list;
        for (const ReportedChange &each : section.changes.mid(0, section.isFolded() ? 0 : limit)) {
            list.entries.append({each.subject, visibleLine(each.values, kMaxValuesLength)});
        }
        limit -= list.entries.size();
        if (!list.entries.isEmpty()) {
            part.blocks << TextBlock{section.title, TextEmphasis::Strong} << list;
        }
        if (const qsizetype more = section.changes.size() - list.entries.size(); more > 0) {
            counted << (list.entries.isEmpty() ? QStringLiteral("%1: %2")
                                               : context.say(QT_TRANSLATE_NOOP("report", "%1: %2 more")))
                           .arg(section.title, context.phrases.number(more));
        }
    }
    part.blocks << TextBlock{dotSeparated(counted), TextEmphasis::Quiet}
                << TextBlock{summary.detail, TextEmphasis::Quiet} << TextBlock{summary.notCompared};
    return part;
}

} // namespace gordian
