// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/summary/caseformatter.h"

#include "core/completeness.h"
#include "core/lists.h"
#include "core/text/join.h"
#include "knowledge/syntaxes.h"
#include "kube/kinds.h"
#include "report/computedtext.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian {

namespace {

constexpr qsizetype kMaxListed = 4;
constexpr qsizetype kMaxValueLength = 80;
const QString kNodePlaceholder = QStringLiteral("node");

/// Strips journal, runtime and klog prefixes: the time and source are shown next to the message.
QStringList messagesOf(const QStringList &lines, bool isLogged)
{
    static const QRegularExpression before(QStringLiteral(
        R"(^(?:\d{4}-\S+ std(?:err|out) [FP] |(?:\d{4}-\S+|\w{3} +\d+ [\d:.]+) \S+ [\w.-]+\[\d+\]: )?)"
        R"((?:[IWEF]\d{4} [\d:.]+ +\d+ \S+\] )?)"));
    QStringList messages = lines;
    messages.replaceInStrings(before, {});
    // Structured logs escape the quotes inside a value. In a configuration file, the escapes may be the
    // fault.
    static const QRegularExpression escapedQuote(QStringLiteral("\\\\+\""));
    // The header of a JSON record, as zap writes it, and its stack trace.
    static const QRegularExpression origin(QStringLiteral(
        R"re((?:"(?:ts|caller|logger)":(?:"[^"]*"|[\d.]+),)+|,"stacktrace":"(?:[^"\\]|\\.)*+"?)re"));
    return isLogged ? messages.replaceInStrings(origin, QStringLiteral(" … "))
                          .replaceInStrings(escapedQuote, QStringLiteral("\""))
                    : messages;
}

/// See Probe::quoted and Probe::composed.
QString quotedPart(const QString &line, const Probe &probe, const Phrases &phrases)
{
    QStringList parts;
    for (auto found = QRegularExpression(probe.quoted).globalMatch(line);
         !probe.quoted.isEmpty() && found.hasNext();) {
        parts += found.next().capturedTexts().mid(1);
    }
    if (const QString quoted = joinedNonEmpty(parts, u" … "); !quoted.isEmpty()) {
        return quoted;
    }
    return !probe.composed.isEmpty() && line.contains(QRegularExpression(probe.composed))
        ? markedAsComputed(line, phrases)
        : line;
}

} // namespace

CaseFormatter::CaseFormatter(const ReportInput &input, const Phrases &phrases)
    : m_input(input),
      m_phrases(phrases)
{
    for (const NodeRecord &record : input.investigated.nodes) {
        m_nodes.insert(record.node.id, &record.node);
    }
}

bool CaseFormatter::isPasted(const QString &node) const
{
    return m_nodes.contains(node) && m_input.investigated.node(node)->isSecondhand();
}

bool CaseFormatter::isNameless(const QString &node) const
{
    return m_nodes.size() == 1 && isPasted(node) && nodeName(node) == PastedNote;
}

QString CaseFormatter::in(const LocalizedText &text) const
{
    return withoutNamelessNode(text).in(m_phrases.language());
}

LocalizedText CaseFormatter::withoutNamelessNode(const LocalizedText &text) const
{
    if (m_nodes.size() != 1 || !isNameless(m_nodes.cbegin().key())) {
        return text;
    }
    LocalizedText plain = text.with(kNodePlaceholder, say(QT_TRANSLATE_NOOP("report", "(the node)")));
    //: Phrases of the packs that place a thing on a node, between bars: left out where no node is named.
    const QStringList placings = say(QT_TRANSLATE_NOOP("report", " on {node}| of {node}")).split(u'|');
    for (QString &sentence : plain.byLanguage) {
        for (const QString &placing : placings) {
            sentence.remove(placing);
        }
    }
    return plain;
}

QString CaseFormatter::nodeName(const QString &node) const
{
    const Node *known = m_nodes.value(node);
    return node.isEmpty()                 ? say(QT_TRANSLATE_NOOP("report", "the cluster"))
        : known && !known->name.isEmpty() ? known->name
                                          : node;
}

QString CaseFormatter::list(const QStringList &names) const
{
    if (names.size() <= kMaxListed + 1) {
        return names.join(QStringLiteral(", "));
    }
    return say(QT_TRANSLATE_NOOP("report", "%1 and %2 more"))
        .arg(names.first(kMaxListed).join(QStringLiteral(", ")), QString::number(names.size() - kMaxListed));
}

QString CaseFormatter::nodeNames(const QStringList &nodes) const
{
    QStringList names;
    for (const QString &node : nodes) {
        if (!node.isEmpty() && !isNameless(node)) {
            names << nodeName(node);
        }
    }
    names.removeDuplicates();
    return list(names);
}

QString CaseFormatter::on(const QString &subject, const QStringList &nodes) const
{
    const QString names = nodeNames(nodes);
    return names.isEmpty() ? subject : say(QT_TRANSLATE_NOOP("report", "%1 on %2")).arg(subject, names);
}

QString CaseFormatter::componentName(const QString &component) const
{
    if (const Component *known = m_input.knowledge.component(component)) {
        return in(known->name);
    }
    const auto &vertices = m_input.diagnosis.vertices;
    const auto found = std::ranges::find(vertices, component, &GraphVertex::component);
    return found == vertices.cend() || found->name.isEmpty() ? component : in(found->name);
}

QString CaseFormatter::componentName(const QString &component, const QString &node) const
{
    const auto &vertices = m_input.diagnosis.vertices;
    const auto found = std::ranges::find(vertices, QString(node + u'/' + component), &GraphVertex::id);
    return found == vertices.cend() || found->name.isEmpty() ? componentName(component) : in(found->name);
}

QString CaseFormatter::probeTitle(const QString &probe) const
{
    const Probe *known = m_input.knowledge.probe(probe);
    const QString title = known && !known->title.isEmpty() ? in(known->title)
        : probe.startsWith(PastedNote)                     ? say(QT_TRANSLATE_NOOP("report", "Pasted text"))
                                                           : probe;
    return isComputed(probe) ? say(QT_TRANSLATE_NOOP("report", "%1, computed by Gordian")).arg(title) : title;
}

QString CaseFormatter::unavailableReason(const CoverageGap &gap) const
{
    const Artifact *asked = m_input.investigated.artifact(gap.node, gap.probe);
    const Probe *probe = m_input.knowledge.probe(gap.probe);
    if (asked && asked->state == ArtifactState::CommandMissing && probe) {
        // The note has the programs that the node looked for, which may be those of the script itself.
        if (const QStringList programs = asked->note.split(u' ', Qt::SkipEmptyParts) + probe->anyOf;
            !programs.isEmpty()) {
            return say(QT_TRANSLATE_NOOP("report", "%1 is not installed")).arg(programs.first());
        }
    }
    const bool hasFailed =
        gap.reason == UnknownReason::Unparsable || gap.reason == UnknownReason::CommandFailed;
    if (asked && hasFailed && asked->output.isEmpty() && !asked->errors.isEmpty()) {
        static const QRegularExpression logged(QStringLiteral(R"re(^time="[^"]*" level=\w+ msg="(.*)"$)re"));
        QString last = QString::fromUtf8(asked->errors).section(u'\n', -1, -1, QString::SectionSkipEmpty);
        return say(QT_TRANSLATE_NOOP("report", "command failed: %1"))
            .arg(last.replace(logged, QStringLiteral("\\1")).left(3 * kMaxValueLength));
    }
    return m_phrases.gap(gap);
}

/// Only if the lines yielded exactly one named fact; several would be ambiguous.
QString CaseFormatter::factAt(const SourceRef &source) const
{
    QStringList reportedInfo;
    for (const Fact &fact : m_input.diagnosis.facts) {
        const bool isThere = fact.source.firstLine == source.firstLine && fact.source == source;
        const FactDeclaration *declared = isThere ? m_input.knowledge.fact(fact.key) : nullptr;
        if (declared && !declared->title.isEmpty() && !std::holds_alternative<bool>(fact.value)) {
            reportedInfo << QStringLiteral("%1: %2").arg(in(declared->title), displayValue(fact.value));
        }
    }
    return reportedInfo.size() == 1 && reportedInfo.first().size() <= 2 * kMaxValueLength
        ? reportedInfo.first()
        : QString();
}

QString CaseFormatter::placeOf(const Evidence &evidence) const
{
    const SourceRef &source = evidence.source;
    const bool isFile = source.section.startsWith(u'/');
    QString where = isFile ? source.section : probeTitle(source.probe);
    int line = source.firstLine;
    // Users need the line number in the file, not in output that spans several files.
    if (const Artifact *artifact = m_input.investigated.artifact(source.node, source.probe);
        artifact && isFile) {
        const auto section = std::ranges::find(artifact->sections, source.section, &Section::name);
        line -= section == artifact->sections.cend() ? 0 : artifact->lineAt(section->offset) - 1;
    }
    if (kube::purposeOf(source.probe) && !source.section.isEmpty()) {
        where = source.section;
    } else if (line > 0) {
        where += QStringLiteral(", ") + say(QT_TRANSLATE_NOOP("report", "line %1")).arg(line);
    }
    QStringList parts{nodeNames({source.node}), where};
    if (evidence.time.isValid()) {
        parts << m_phrases.timePoint(evidence.time);
    }
    if (evidence.occurrences > 1) {
        parts << say(QT_TRANSLATE_NOOP("report", "seen %1 times")).arg(evidence.occurrences);
    }
    return dotSeparated(parts);
}

Quote CaseFormatter::quote(const Evidence &evidence) const
{
    const SourceRef &source = evidence.source;
    const Probe *probe = m_input.knowledge.probe(source.probe);
    const bool isLogged = evidence.time.isValid() || (probe && isLogSyntax(probe->syntax));
    Quote result{factAt(source),
                 placeOf(evidence),
                 messagesOf(shownLines(evidence, m_phrases).mid(0, kQuotedLines), isLogged),
                 {},
                 evidence};
    if (probe && !isPasted(source.node)) {
        result.lines =
            mapped(result.lines, [&](const QString &line) { return quotedPart(line, *probe, m_phrases); });
    }
    if (result.what.isEmpty()) {
        result.what = probeTitle(source.probe);
    }
    const NodeRecord *record = m_input.investigated.node(source.node);
    if (probe && record && !isComputed(source.probe)) {
        const Distribution &there = m_input.knowledge.distribution(record->distribution);
        result.asked = there.filled(there.adaptedCommand(probe->ask));
    }
    return result;
}

QVector<Remark> CaseFormatter::remarks(const QVector<const Finding *> &findings) const
{
    QVector<QVector<const Finding *>> groups;
    QHash<QString, qsizetype> groupOf;
    for (const Finding *finding : findings) {
        const QString key = finding->id + u'\n' + in(finding->says.with(kNodePlaceholder, {}));
        if (!groupOf.contains(key)) {
            groupOf.insert(key, groups.size());
            groups.emplace_back();
        }
        groups[groupOf.value(key)].append(finding);
    }
    QSet<QString> waiting; // as in the graph
    for (const GraphVertex &vertex : m_input.diagnosis.vertices) {
        waiting << (vertex.health == Health::Blocked && !vertex.isDown ? vertex.id : QString());
    }
    QVector<Remark> result;
    for (const auto &group : std::as_const(groups)) {
        const QStringList nodes = mapped(group, &Finding::node);
        const Finding &first = *group.first();
        const LocalizedText says = first.says.isEmpty() ? first.title : first.says;
        result.append({first.health == Health::Failed && waiting.contains(first.node + u'/' + first.component)
                           ? Health::Blocked
                           : first.health,
                       on(componentName(first.component), nodes),
                       in(nodes.size() > 1 ? says.with(kNodePlaceholder, nodeNames(nodes)) : says),
                       first.node, first.component});
    }
    return result;
}

} // namespace gordian
