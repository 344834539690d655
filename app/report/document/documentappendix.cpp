// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/document/documentparts.h"

#include "core/lists.h"
#include "drawing/timelinepicture.h"
#include "report/computedtext.h"
#include "report/document/explanation.h"
#include "report/document/networkblocks.h"

#include <QSet>

#include <algorithm>

namespace gordian {

namespace {

class AppendixComposer {
public:
    AppendixComposer(const ReportContext &context, const Narrative &reportedInfo)
        : m_context(context),
          m_narrative(reportedInfo)
    {
        for (const UnreachableNode &node : reportedInfo.unreached) {
            m_silent << node.node;
        }
        for (const Artifact &artifact : context.investigated().artifacts) {
            if (artifact.answered()) {
                m_silent.remove(artifact.node);
            }
        }
    }

    QVector<DocumentPart> compose() const;

private:
    using FindingGroup = QVector<const Finding *>;

    QString say(const char *marked) const { return m_context.say(marked); }
    QuotesBlock quoted(const QVector<Evidence> &evidence) const;
    QVector<FindingGroup> findingsWithHealth(Health health) const;
    QString placeOf(const FindingGroup &similar) const;

    QVector<Block> causes() const;
    QVector<Block> fixRuns() const;
    QVector<Block> symptoms() const;
    TableBlock answers(Health health) const;
    QVector<Block> considered() const;
    QVector<Block> timeline() const;
    TableBlock gaps() const;
    QString outcomeOf(const Artifact &artifact) const;
    QVector<Block> runs() const;
    QVector<Block> nodes() const;

    const ReportContext &m_context;
    const Narrative &m_narrative;
    QSet<QString> m_silent; ///< nodes with no output: each gets one line on the page
};

QuotesBlock AppendixComposer::quoted(const QVector<Evidence> &evidence) const
{
    QVector<Quote> quotes;
    for (const Evidence &piece : evidence) {
        quotes << m_context.words.quote(piece);
        quotes.last().lines = shownLines(piece, m_context.phrases);
    }
    return quotesOf(quotes);
}

/// Groups identical findings from several nodes.
QVector<AppendixComposer::FindingGroup> AppendixComposer::findingsWithHealth(Health health) const
{
    QVector<FindingGroup> groups;
    QHash<QString, qsizetype> groupOf;
    for (const Finding &finding : m_context.diagnosis().findings) {
        if (finding.health != health || m_silent.contains(finding.node)) {
            continue;
        }
        const QString key = finding.id + QString::number(int(finding.reason)) + m_context.in(finding.says);
        if (!groupOf.contains(key)) {
            groupOf.insert(key, groups.size());
            groups.emplace_back();
        }
        groups[groupOf.value(key)] << &finding;
    }
    return groups;
}

QString AppendixComposer::placeOf(const FindingGroup &similar) const
{
    const QStringList nodes = mapped(similar, &Finding::node);
    return m_context.words.on(m_context.words.componentName(similar.first()->component), nodes);
}

QVector<Block> AppendixComposer::causes() const
{
    QVector<Block> blocks;
    for (qsizetype at = 0; at < m_narrative.causes.size(); ++at) {
        const ReportedCause &cause = m_narrative.causes.at(at);
        blocks << (at < causesOnPage(m_context.investigated()) ? QVector<Block>{HeadingBlock{cause.title}}
                                                               : causeBlocks(cause));
        // The page has the other topics.
        const QList topics{CauseTopic::Conflicts, CauseTopic::Symptoms, CauseTopic::MoreEvidence};
        for (const CauseSection &section : explanationOf(cause, m_context.phrases)) {
            if (topics.contains(section.topic)) {
                blocks << TextBlock{section.title, TextEmphasis::Strong} << section.blocks;
            }
        }
        blocks << LinksBlock{cause.sources};
    }
    for (const CycleExplanation *cycle : distinctCycles(m_context.diagnosis())) {
        blocks << HeadingBlock{m_context.in(cycle->title)};
        if (!cycle->evidence.isEmpty()) {
            blocks << TextBlock{say(QT_TRANSLATE_NOOP("report", "Log lines showing the dependency cycle")),
                                TextEmphasis::Strong}
                   << quoted(cycle->evidence);
        }
    }
    return blocks;
}

QVector<Block> AppendixComposer::fixRuns() const
{
    QVector<Block> blocks;
    for (const FixRunRecord &record : m_context.investigated().fixRuns) {
        blocks << transcriptBlocks(m_context, record);
    }
    return blocks;
}

QVector<Block> AppendixComposer::symptoms() const
{
    QVector<Block> blocks;
    for (const Health health : {Health::Failed, Health::Degraded, Health::Blocked}) {
        for (const FindingGroup &similar : findingsWithHealth(health)) {
            blocks << ListBlock{{{placeOf(similar), m_context.in(similar.first()->says), health}}}
                   << quoted(similar.first()->evidence);
        }
    }
    return blocks;
}

/// Includes each check's title: a healthy result may be just "It is".
TableBlock AppendixComposer::answers(Health health) const
{
    TableBlock table{{say(QT_TRANSLATE_NOOP("report", "Component")),
                      say(QT_TRANSLATE_NOOP("report", "Check")), say(QT_TRANSLATE_NOOP("report", "Finding"))},
                     {}};
    for (const FindingGroup &similar : findingsWithHealth(health)) {
        const Finding &first = *similar.first();
        QStringList answer{m_context.in(first.says), m_context.phrases.reason(first.reason)};
        answer.removeAll(QString());
        table.rows.append(
            {placeOf(similar), m_context.in(first.title),
             answer.isEmpty() ? m_context.phrases.health(health) : answer.join(QStringLiteral(": "))});
    }
    return table;
}

QVector<Block> AppendixComposer::considered() const
{
    QVector<Block> blocks;
    for (const ReportedCause &guess : m_narrative.possibleCauses) {
        blocks << causeBlocks(guess);
    }
    QVector<std::pair<ListEntry, QStringList>> dismissed; // and the nodes of each
    for (const DismissedCause &cause : m_context.diagnosis().dismissed) {
        const ListEntry entry{m_context.in(cause.title), m_context.phrases.dismissal(cause)};
        const auto same = std::ranges::find_if(dismissed, [&](const auto &other) {
            return other.first.label == entry.label && other.first.text == entry.text;
        });
        (same == dismissed.end() ? dismissed.emplace_back(entry, QStringList()) : *same).second << cause.node;
    }
    ListBlock list;
    for (const auto &[entry, nodes] : std::as_const(dismissed)) {
        const QString names = m_context.words.nodeNames(nodes);
        list.entries.append(
            {names.isEmpty() ? entry.label : QStringLiteral("%1 (%2)").arg(entry.label, names), entry.text});
    }
    return blocks << list;
}

QVector<Block> AppendixComposer::timeline() const
{
    const auto &events = m_context.diagnosis().timeline;
    if (events.isEmpty()) {
        return {};
    }
    const qsizetype earlier = std::max<qsizetype>(0, events.size() - kMaxEventsListed);
    TableBlock table{{say(QT_TRANSLATE_NOOP("report", "Time")), say(QT_TRANSLATE_NOOP("report", "Object")),
                      say(QT_TRANSLATE_NOOP("report", "Event")),
                      say(QT_TRANSLATE_NOOP("report", "Evidence"))},
                     {},
                     3};
    for (const TimelineEvent &event : events.sliced(earlier)) {
        QString what = m_context.phrases.timelineKind(event.kind);
        if (event.attempt >= 0) {
            what += QStringLiteral(" · ") + say(QT_TRANSLATE_NOOP("report", "attempt %1")).arg(event.attempt);
        }
        const QString thing =
            event.subject.isEmpty() ? m_context.words.componentName(event.component) : event.subject;
        table.rows.append({m_context.phrases.timePoint(event.time), m_context.words.on(thing, {event.node}),
                           what, event.line});
    }
    return {TimelineBlock(),
            TextBlock{say(QT_TRANSLATE_NOOP(
                          "report", "All times are UTC, adjusted for each node's measured clock offset.")),
                      TextEmphasis::Quiet},
            TextBlock{earlier > 0
                          ? say(QT_TRANSLATE_NOOP("report", "Earlier events omitted: %1.")).arg(earlier)
                          : QString()},
            table};
}

TableBlock AppendixComposer::gaps() const
{
    TableBlock table{{say(QT_TRANSLATE_NOOP("report", "Node")), say(QT_TRANSLATE_NOOP("report", "Check")),
                      say(QT_TRANSLATE_NOOP("report", "Reason not checked")),
                      say(QT_TRANSLATE_NOOP("report", "May affect diagnosis"))},
                     {}};
    for (const CoverageGap &gap : m_context.diagnosis().coverage.gaps) {
        if (!m_silent.contains(gap.node)) {
            table.rows.append({m_context.nodeName(gap.node), m_context.words.probeTitle(gap.probe),
                               m_context.words.unavailableReason(gap),
                               gap.couldChangeVerdict ? say(QT_TRANSLATE_NOOP("report", "yes"))
                                                      : say(QT_TRANSLATE_NOOP("report", "no"))});
        }
    }
    return table;
}

QString AppendixComposer::outcomeOf(const Artifact &artifact) const
{
    const Phrases &phrases = m_context.phrases;
    if (artifact.state != ArtifactState::Collected) {
        const QString state = phrases.artifactState(artifact.state);
        return artifact.note.isEmpty() ? state : QStringLiteral("%1 (%2)").arg(state, artifact.note);
    }
    QString size = phrases.bytes(artifact.output.size());
    if (artifact.truncated && artifact.outputBytes != artifact.output.size()) {
        size = artifact.outputBytes < 0
            ? say(QT_TRANSLATE_NOOP("report", "%1, truncated")).arg(size)
            : say(QT_TRANSLATE_NOOP("report", "%1 of %2")).arg(size, phrases.bytes(artifact.outputBytes));
    }
    return QStringList{say(QT_TRANSLATE_NOOP("report", "exit code %1")).arg(artifact.exitCode),
                       phrases.duration(artifact.milliseconds), size}
        .join(QStringLiteral(" · "));
}

QVector<Block> AppendixComposer::runs() const
{
    const Case &investigated = m_context.investigated();
    TableBlock commands{{say(QT_TRANSLATE_NOOP("report", "Node")),
                         say(QT_TRANSLATE_NOOP("report", "Command")),
                         say(QT_TRANSLATE_NOOP("report", "Result"))},
                        {},
                        1};
    for (const Artifact &artifact : investigated.artifacts) {
        if (!m_silent.contains(artifact.node) && !m_context.words.isPasted(artifact.node)
            && !isComputed(artifact.probe)) {
            commands.rows.append({m_context.nodeName(artifact.node),
                                  m_context.asked(artifact.probe, artifact.command), outcomeOf(artifact)});
        }
    }
    TableBlock sessions{{say(QT_TRANSLATE_NOOP("report", "Time")), say(QT_TRANSLATE_NOOP("report", "Node")),
                         say(QT_TRANSLATE_NOOP("report", "Item")),
                         say(QT_TRANSLATE_NOOP("report", "Result"))},
                        {}};
    for (const RunEntry &entry : investigated.runs) {
        sessions.rows.append({m_context.phrases.timePoint(entry.at), m_context.nodeName(entry.node),
                              entry.what, entry.outcome});
    }
    return {TextBlock{
                investigated.fixRuns.isEmpty()
                    ? say(QT_TRANSLATE_NOOP(
                        "report",
                        "All commands were read-only. Nothing was written, installed or left on any node."))
                    : say(QT_TRANSLATE_NOOP(
                        "report",
                        "All diagnostic commands were read-only. Changes made by fixes are listed above."))},
            TextBlock{say(QT_TRANSLATE_NOOP("report",
                                            "Scripts are listed by title; the case file has the full text.")),
                      TextEmphasis::Quiet},
            commands, sessions};
}

QVector<Block> AppendixComposer::nodes() const
{
    QHash<QString, QStringList> versions;
    for (const Fact &fact : m_context.diagnosis().facts) {
        if (fact.key.endsWith(QLatin1String("version"))) {
            versions[fact.source.node] << fact.key.section(u'.', 0, 0) + u' ' + displayValue(fact.value);
        }
    }
    TableBlock table{{say(QT_TRANSLATE_NOOP("report", "Node")), say(QT_TRANSLATE_NOOP("report", "Address")),
                      say(QT_TRANSLATE_NOOP("report", "User")),
                      say(QT_TRANSLATE_NOOP("report", "Clock offset")),
                      say(QT_TRANSLATE_NOOP("report", "Versions"))},
                     {}};
    for (const NodeRecord &record : m_context.investigated().nodes) {
        QStringList &known = versions[record.node.id];
        known.removeDuplicates();
        table.rows.append(
            {m_context.nodeName(record.node.id), record.node.endpoint.display(),
             record.account.isEmpty() ? QString()
                                      : QStringLiteral("%1 (%2)").arg(
                                          record.account, m_context.phrases.privilege(record.privilege)),
             record.clockOffsetMs
                 ? QStringLiteral("%1 ± %2 ms").arg(*record.clockOffsetMs).arg(record.clockUncertaintyMs)
                 : QString(),
             known.join(QStringLiteral(", "))});
    }
    ListBlock unreached;
    for (const UnreachableNode &node : m_narrative.unreached) {
        unreached.entries.append({node.why.title, node.why.advice, Health::Unknown,
                                  node.why.detail.split(u'\n', Qt::SkipEmptyParts)});
    }
    return {table, unreached,
            TextBlock{QStringLiteral("Gordian %1 · %2 %3")
                          .arg(m_context.investigated().gordianVersion,
                               say(QT_TRANSLATE_NOOP("report", "case")), m_context.investigated().id),
                      TextEmphasis::Quiet}};
}

QVector<DocumentPart> AppendixComposer::compose() const
{
    const auto part = [&](const char *id, const char *title, const QVector<Block> &blocks) {
        return DocumentPart{QLatin1String(id), say(title), blocks};
    };
    return {part("evidence", QT_TRANSLATE_NOOP("report", "All evidence and symptoms"), causes()),
            part("transcripts", QT_TRANSLATE_NOOP("report", "Fix logs"), fixRuns()),
            part("findings", QT_TRANSLATE_NOOP("report", "Findings"), symptoms()),
            part("considered", QT_TRANSLATE_NOOP("report", "Causes considered"), considered()),
            part("timeline", QT_TRANSLATE_NOOP("report", "Timeline"), timeline()),
            part("network-tests", QT_TRANSLATE_NOOP("report", "All network tests"),
                 networkAppendixBlocks(m_context)),
            part("healthy", QT_TRANSLATE_NOOP("report", "Passed checks"), {answers(Health::Healthy)}),
            part("unknown", QT_TRANSLATE_NOOP("report", "Missing data"), {gaps(), answers(Health::Unknown)}),
            part("runs", QT_TRANSLATE_NOOP("report", "Commands run"), runs()),
            part("versions", QT_TRANSLATE_NOOP("report", "Nodes and versions"), nodes())};
}

} // namespace

QVector<DocumentPart> appendixOf(const ReportContext &context, const Narrative &reportedInfo)
{
    return AppendixComposer(context, reportedInfo).compose();
}

} // namespace gordian
