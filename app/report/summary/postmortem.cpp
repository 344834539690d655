// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "report/summary/postmortem.h"

#include "casefile/fixrunrecords.h"
#include "core/freshness.h"
#include "core/json.h"
#include "core/lists.h"
#include "core/text/sentences.h"
#include "report/document/documentparts.h"
#include "report/reportcontext.h"
#include "report/summary/failurechain.h"
#include "report/summary/fixruntranscript.h"
#include "report/summary/headline.h"
#include "report/visibletext.h"

#include <algorithm>

namespace gordian {

namespace {

// In the order of Postmortem::Outcome. Codes never change: scripts read them.
constexpr struct {
    const char *code;
    Health health;
    const char *label;
} kFixOutcomes[] = {
    {"resolved", Health::Healthy, QT_TRANSLATE_NOOP("report", "Resolved")},
    {"other-failures", Health::Degraded, QT_TRANSLATE_NOOP("report", "Fixed, but other failures remain")},
    {"worked-around", Health::Degraded, QT_TRANSLATE_NOOP("report", "Worked around, not repaired")},
    {"unconfirmed", Health::Degraded, QT_TRANSLATE_NOOP("report", "Fix applied, recovery not confirmed")},
    {"not-resolved", Health::Failed, QT_TRANSLATE_NOOP("report", "Fix applied, not resolved")},
    {"rolled-back", Health::Degraded, QT_TRANSLATE_NOOP("report", "Fix rolled back")},
    {"failed", Health::Failed, QT_TRANSLATE_NOOP("report", "Fix failed and was rolled back")},
    {"incomplete", Health::Failed, QT_TRANSLATE_NOOP("report", "Fix or rollback incomplete")}};

bool hasBegunChanges(const FixRunRecord &run)
{
    return std::ranges::contains(run.events, JournalEvent::Begin, &FixRunEvent::what);
}

class PostmortemWriter {
public:
    /// `run` has at least one event.
    PostmortemWriter(const ReportContext &context, const FixRunRecord &run, const Headline &current)
        : m_context(context),
          m_run(run),
          m_current(current),
          m_symptoms(checkPredictions(run.clears, context.diagnosis()))
    {
        // A recheck that did not finish leaves a mix of old and new output.
        const NodeRecord *node = context.investigated().node(run.node);
        if (freshnessOf(node) != Freshness::Current || wasStopped(context.investigated())) {
            return;
        }
        QDateTime changedAt;
        for (const FixRunRecord &each : context.investigated().fixRuns) {
            if (each.node == run.node && hasBegunChanges(each)) {
                changedAt = std::max(changedAt, each.events.last().at);
            }
        }
        for (const Artifact &artifact : context.investigated().artifacts) {
            if (artifact.node == run.node && artifact.answered() && artifact.collectedAt >= changedAt) {
                m_recheckedAt = std::max(m_recheckedAt, artifact.collectedAt);
            }
        }
    }

    Postmortem write() const;

private:
    QString say(const char *marked) const { return m_context.say(marked); }
    bool reached(FixRunState state) const;
    Postmortem::Outcome outcome() const;
    QString duration(Postmortem::Outcome result) const;
    DocumentPart evidence() const;
    DocumentPart graph() const;
    DocumentPart causingChanges() const;
    QVector<Block> changes() const;
    TableBlock timeline() const;
    ListBlock verification() const;

    const ReportContext &m_context;
    const FixRunRecord &m_run;
    const Headline &m_current;
    PredictionResults m_symptoms;
    QDateTime m_recheckedAt; ///< invalid: no data from the node since the last change
};

bool PostmortemWriter::reached(FixRunState state) const
{
    return std::ranges::any_of(m_run.events, [&](const FixRunEvent &event) {
        return event.what == JournalEvent::State && event.detail == nameOf(state);
    });
}

Postmortem::Outcome PostmortemWriter::outcome() const
{
    using Outcome = Postmortem::Outcome;
    if (m_run.state == FixRunState::RolledBack) {
        return hasFailed(m_run) ? Outcome::Failed : Outcome::RolledBack;
    }
    if (m_run.state != FixRunState::Applied) {
        return Outcome::Incomplete;
    }
    if (!m_recheckedAt.isValid()) {
        return Outcome::Unconfirmed;
    }
    const bool causeRemains =
        std::ranges::any_of(m_context.diagnosis().causes, [&](const CauseVerdict &cause) {
            return cause.id == m_run.cause && cause.confidence != Confidence::Possible;
        });
    if (causeRemains || !m_symptoms.left.isEmpty()) {
        return Outcome::NotResolved;
    }
    if (!m_symptoms.unchecked.isEmpty() || m_current.health == Health::Unknown) {
        return Outcome::Unconfirmed;
    }
    const Diagnosis &now = m_context.diagnosis();
    if (m_current.health == Health::Failed || std::ranges::any_of(now.causes, isStatedCause)) {
        return Outcome::OtherFailures;
    }
    return hasRelevantGaps(now.coverage) ? Outcome::Unconfirmed
        : m_run.isWorkaround             ? Outcome::WorkedAround
                                         : Outcome::Resolved;
}

/// A lower bound: the logs may have been rotated since the first error.
QString PostmortemWriter::duration(Postmortem::Outcome result) const
{
    using enum Postmortem::Outcome;
    const Incident &incident = m_run.incident;
    const bool hasError = incident.firstErrorAt.isValid() && incident.firstErrorAt < incident.diagnosedAt;
    const QDateTime start = hasError ? incident.firstErrorAt : incident.diagnosedAt;
    const bool hasEnded = result == Resolved || result == OtherFailures || result == WorkedAround;
    const FixRunEvent *applied = findBy(m_run.events, nameOf(FixRunState::Applied), &FixRunEvent::detail);
    const QDateTime end = (applied ? *applied : m_run.events.first()).at;
    if (end < start) {
        return {};
    }
    const QString length = m_context.phrases.duration(start.secsTo(end) * 1000);
    const QString from = m_context.phrases.timePoint(start);
    return hasEnded ? say(QT_TRANSLATE_NOOP("report", "At least %1, from %2 until the fix was verified"))
                          .arg(length, from)
                    : say(QT_TRANSLATE_NOOP("report", "At least %1, from %2. The end is not confirmed."))
                          .arg(length, from);
}

DocumentPart PostmortemWriter::evidence() const
{
    const Incident &incident = m_run.incident;
    QVector<Quote> quotes;
    for (const IncidentEvidence &each : incident.evidence) {
        quotes.append({m_context.in(each.title), m_context.in(each.location), each.lines, {}, {}});
    }
    const ChainBlock chain{
        mapped(incident.chain, [&](const LocalizedText &step) { return m_context.in(step); })};
    return {QStringLiteral("incident"),
            say(QT_TRANSLATE_NOOP("report", "Evidence before the fix")),
            {quotesOf(quotes), chain, TextBlock{m_context.in(incident.explanation), TextEmphasis::Quiet}},
            DocumentPart::Kind::Text,
            true};
}

DocumentPart PostmortemWriter::graph() const
{
    const IncidentGraph &then = m_run.incident.graph;
    const QString title = then.omittedNodes > 0
        ? say(QT_TRANSLATE_NOOP("report",
                                "Dependencies during the failure (less affected nodes left out: %1)"))
              .arg(then.omittedNodes)
        : say(QT_TRANSLATE_NOOP("report", "Dependencies during the failure"));
    DocumentPart part{QStringLiteral("incident-graph"), title, {}, DocumentPart::Kind::Graph};
    if (!then.vertices.isEmpty()) {
        part.blocks << GraphBlock{title, m_run.incident};
    }
    return part;
}

DocumentPart PostmortemWriter::causingChanges() const
{
    ListBlock list;
    for (const LocalizedText &change : m_run.incident.changes) {
        list.entries.append({{}, m_context.in(change)});
    }
    return {
        QStringLiteral("incident-changes"), say(QT_TRANSLATE_NOOP("report", "The change behind it")), {list}};
}

/// Commands can be long scripts, so they are only in the appendix.
QVector<Block> PostmortemWriter::changes() const
{
    QVector<Block> blocks;
    for (const FixRunStep &step : m_run.steps) {
        if (!step.began.isValid()) {
            continue;
        }
        const QString state = step.isIrreversible && step.state == ActionState::RolledBack
            ? say(QT_TRANSLATE_NOOP("report", "cannot be rolled back"))
            : m_context.phrases.actionState(step.state);
        blocks << TextBlock{m_context.in(step.text), TextEmphasis::Plain, withCapital(state)};
        if (step.isDiff) {
            blocks << DiffBlock{step.change};
        }
    }
    return blocks;
}

TableBlock PostmortemWriter::timeline() const
{
    constexpr qsizetype kMaxEventLength = 300;
    TableBlock table{{say(QT_TRANSLATE_NOOP("report", "Time")), say(QT_TRANSLATE_NOOP("report", "Event"))},
                     {}};
    const auto add = [&](const QDateTime &at, const QString &text) {
        if (at.isValid()) {
            table.rows.append({m_context.phrases.timePoint(at), visibleLine(text, kMaxEventLength)});
        }
    };
    add(m_run.incident.firstErrorAt,
        say(QT_TRANSLATE_NOOP("report", "Earliest related error in the collected logs")));
    add(m_run.incident.diagnosedAt, say(QT_TRANSLATE_NOOP("report", "Cause identified")));
    add(m_run.events.first().at, say(QT_TRANSLATE_NOOP("report", "Fix started by %1")).arg(m_run.by));
    for (const FixRunEvent &event : m_run.events) {
        const bool isMilestone =
            event.what == JournalEvent::State && fixRunStateFromName(event.detail) > FixRunState::Verifying;
        if (isMilestone || event.what == JournalEvent::Failed || event.what == JournalEvent::NotRestored) {
            add(event.at, withCapital(eventText(event, m_context.phrases)));
        }
    }
    add(m_recheckedAt, say(QT_TRANSLATE_NOOP("report", "Node diagnosed again")));
    return table;
}

ListBlock PostmortemWriter::verification() const
{
    const QString check = m_context.in(m_run.verification);
    if (m_run.state != FixRunState::Applied) {
        const QString result = reached(FixRunState::Applied)
            ? say(QT_TRANSLATE_NOOP("report", "Passed before the rollback"))
            : reached(FixRunState::Verifying) ? say(QT_TRANSLATE_NOOP("report", "Did not pass"))
                                              : say(QT_TRANSLATE_NOOP("report", "Not run"));
        return {{{result, check, Health::Unknown}}};
    }
    ListBlock list{{{say(QT_TRANSLATE_NOOP("report", "Passed on the node")), check, Health::Healthy}}};
    if (!m_recheckedAt.isValid() || m_run.clears.isEmpty()) {
        return list;
    }
    list.entries.append({{},
                         say(QT_TRANSLATE_NOOP("report", "%1 of %2 targeted symptoms cleared"))
                             .arg(m_symptoms.cleared.size())
                             .arg(m_run.clears.size()),
                         m_symptoms.cleared == m_run.clears ? Health::Healthy : Health::Degraded});
    const auto add = [&](const QString &label, const QVector<Prediction> &symptoms, Health health) {
        const QStringList texts =
            mapped(symptoms, [&](const Prediction &symptom) { return m_context.in(symptom.says); });
        if (!texts.isEmpty()) {
            list.entries.append({label, m_context.words.list(texts), health});
        }
    };
    add(say(QT_TRANSLATE_NOOP("report", "Still present")), m_symptoms.left, Health::Failed);
    add(say(QT_TRANSLATE_NOOP("report", "Not checked")), m_symptoms.unchecked, Health::Unknown);
    return list;
}

Postmortem PostmortemWriter::write() const
{
    const Incident &incident = m_run.incident;
    Postmortem built{m_run.id, outcome(), {}, {}};
    const auto &result = kFixOutcomes[int(built.outcome)];
    built.lead.tags = {{say(QT_TRANSLATE_NOOP("report", "Postmortem"))},
                       {say(result.label), result.health},
                       {incident.isConfirmed ? say(QT_TRANSLATE_NOOP("report", "Root cause (confirmed)"))
                                             : say(QT_TRANSLATE_NOOP("report", "Most likely"))}};
    built.lead.title = m_context.in(m_run.causeSentence);
    built.lead.caveat = m_current.caveat;
    built.lead.blocks = {
        TextBlock{m_context.in(incident.impact), TextEmphasis::Plain,
                  say(QT_TRANSLATE_NOOP("report", "Impact before the fix"))},
        TextBlock{duration(built.outcome), TextEmphasis::Plain, say(QT_TRANSLATE_NOOP("report", "Duration"))},
        TextBlock{m_recheckedAt.isValid()
                      ? m_current.what
                      : say(QT_TRANSLATE_NOOP(
                          "report", "Unknown. The node has not been diagnosed since the last change.")),
                  TextEmphasis::Plain, say(QT_TRANSLATE_NOOP("report", "Current state"))}};

    built.parts = {
        evidence(),
        causingChanges(),
        graph(),
        {QStringLiteral("fix"),
         say(QT_TRANSLATE_NOOP("report", "Fix on %1: %2"))
             .arg(m_context.nodeName(m_run.node), m_context.in(m_run.title)),
         changes()},
        {QStringLiteral("fix-timeline"), say(QT_TRANSLATE_NOOP("report", "Timeline")), {timeline()}},
        {QStringLiteral("verification"), say(QT_TRANSLATE_NOOP("report", "Verification")), {verification()}}};
    return built;
}

/// The paragraphs of a block, as plain text.
struct PostmortemLines {
    static QString joined(const QString &label, const QString &text)
    {
        return label.isEmpty() ? text : label + QLatin1String(": ") + text;
    }
    void operator()(const TextBlock &block) { lines << joined(block.label, block.text); }
    void operator()(const DiffBlock &block) { lines << block.text; }
    void operator()(const ChainBlock &block) { lines << block.steps; }
    void operator()(const ListBlock &block)
    {
        for (const ListEntry &entry : block.entries) {
            lines << joined(entry.label, entry.text);
        }
    }
    void operator()(const QuotesBlock &block)
    {
        for (const Quote &quote : block.quotes) {
            lines << (QStringList{quote.what, quote.place} + quote.lines).join(u'\n');
        }
    }
    void operator()(const TableBlock &block)
    {
        for (const QStringList &row : block.rows) {
            lines << row.join(u' ');
        }
    }
    void operator()(const auto &) { }

    QStringList lines;
};

Json paragraphsAsJson(const QVector<Block> &blocks)
{
    PostmortemLines text;
    for (const Block &block : blocks) {
        std::visit(text, block);
    }
    return jsonArray(text.lines, [](const QString &line) { return visibleText(line); });
}

} // namespace

std::optional<Postmortem> postmortemOf(const ReportContext &context, const Headline &current)
{
    const auto &runs = context.investigated().fixRuns;
    const auto last = std::find_if(runs.crbegin(), runs.crend(), [](const FixRunRecord &run) {
        return run.incident.diagnosedAt.isValid() && hasBegunChanges(run);
    });
    return last == runs.crend() ? std::nullopt
                                : std::optional(PostmortemWriter(context, *last, current).write());
}

Json postmortemAsJson(const Postmortem &postmortem)
{
    const auto section = [](const DocumentPart &part) {
        return Json{{"id", part.id}, {"title", part.title}, {"paragraphs", paragraphsAsJson(part.blocks)}};
    };
    QVector<DocumentPart> texts = postmortem.parts;
    texts.removeIf([](const DocumentPart &part) { return paragraphsAsJson(part.blocks).empty(); });
    return {{"fixRun", postmortem.fixRun},
            {"outcome", kFixOutcomes[int(postmortem.outcome)].code},
            {"title", postmortem.lead.taggedTitle()},
            {"summary", paragraphsAsJson(postmortem.lead.blocks)},
            {"sections", jsonArray(texts, section)}};
}

} // namespace gordian
