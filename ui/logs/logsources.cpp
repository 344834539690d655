// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "logs/logsources.h"

#include "evidence/lineindex.h"
#include "knowledge/knowledgebase.h"
#include "knowledge/syntaxes.h"
#include "shared/exacttext.h"

#include <QSet>

#include <algorithm>

namespace gordian::ui {

namespace {

bool isFileSection(const Section &section)
{
    return section.name.startsWith(u'/');
}

/// The sections have distinct names and cover the output without gaps.
bool canSplit(const Artifact &artifact)
{
    QSet<QString> names;
    qsizetype end = 0;
    for (const Section &section : artifact.sections) {
        if (section.offset != end || section.length < 0) {
            return false;
        }
        end += section.length;
        names.insert(section.name);
    }
    return end == artifact.output.size() && names.size() == artifact.sections.size();
}

/// `whole` describes all standard output of `artifact`.
void appendParts(QVector<LogSource> &sources, const LogSource &whole, const Artifact &artifact)
{
    const bool isLog = whole.kind == LogSource::Kind::Log;
    const bool isSplit =
        (isLog || std::ranges::any_of(artifact.sections, isFileSection)) && canSplit(artifact);
    const QVector<Section> sections = isSplit ? artifact.sections : QVector<Section>{whole.section};
    for (const Section &section : sections) {
        if (section.length == 0) {
            continue;
        }
        LogSource &part = sources.emplace_back(whole);
        part.section = section;
        if (isFileSection(section)) {
            part.kind = isLog ? LogSource::Kind::Log : LogSource::Kind::File;
            part.title = exactText(section.name);
        } else if (sections.size() > 1 && !section.name.isEmpty()) {
            part.title += QStringLiteral(" · ") + exactText(section.name);
        }
    }
    if (!artifact.errors.isEmpty()) {
        LogSource &errors = sources.emplace_back(whole);
        errors.kind = LogSource::Kind::Stderr;
        errors.title += QStringLiteral(" · stderr");
        errors.output = artifact.errors;
        errors.section.length = artifact.errors.size();
    }
}

/// The fields that are the same on every node.
LogSource describeProbe(const QString &id, const CaseFormatter &formatter)
{
    LogSource source;
    source.probe = id;
    source.title = exactText(formatter.probeTitle(id));
    if (const Probe *probe = formatter.input().knowledge.probe(id)) {
        source.kind = isLogSyntax(probe->syntax) ? LogSource::Kind::Log : LogSource::Kind::Command;
        source.component = probe->component;
        source.componentName = formatter.componentName(probe->component);
    }
    return source;
}

/// On any node if `node` is empty.
SourceRef componentLog(const QVector<LogSource> &sources, const QString &node, const Component *component)
{
    const auto found = std::ranges::find_if(sources, [&](const LogSource &source) {
        return component && source.probe == component->log && (node.isEmpty() || source.node == node);
    });
    return found == sources.cend() ? SourceRef() : found->start();
}

SourceRef causeLog(const QVector<LogSource> &sources, const CauseVerdict &cause,
                   const KnowledgeBase &knowledge)
{
    const QVector<Evidence> all = cause.proof + cause.supports;
    for (const Evidence &evidence : all) {
        if (sources.value(findLogSource(sources, evidence.source)).kind == LogSource::Kind::Log) {
            return evidence.source;
        }
    }
    return componentLog(sources, cause.node, knowledge.component(cause.component));
}

} // namespace

SourceRef LogSource::start() const
{
    return atLine(kind == Kind::Log ? LineIndex(output).lineAt(section.offset + section.length - 1) : 0);
}

QVector<LogSource> logSources(const CaseFormatter &formatter)
{
    const ReportInput &input = formatter.input();
    QHash<QString, LogSource> probes;
    QHash<QString, QMap<std::pair<int, QString>, QVector<LogSource>>> groups; // by node, layer and component
    for (const Artifact &artifact : input.investigated.artifacts) {
        if (!probes.contains(artifact.probe)) {
            probes.insert(artifact.probe, describeProbe(artifact.probe, formatter));
        }
        LogSource whole = probes.value(artifact.probe);
        whole.node = artifact.node;
        whole.output = artifact.output;
        whole.section.length = artifact.output.size();
        const Component *component = input.knowledge.component(whole.component);
        appendParts(groups[artifact.node][{component ? component->layer : -1, whole.component}], whole,
                    artifact);
    }
    QVector<LogSource> sources;
    for (const NodeRecord &record : input.investigated.nodes) {
        const QString name = exactText(formatter.nodeName(record.node.id));
        for (QVector<LogSource> &group : groups[record.node.id]) {
            // Probes finish in a different order on each node.
            std::ranges::stable_sort(group, [](const LogSource &one, const LogSource &other) {
                return one.kind != other.kind ? one.kind < other.kind : one.probe < other.probe;
            });
            for (LogSource &source : group) {
                sources.emplace_back(std::move(source)).nodeName = name;
            }
        }
    }
    return sources;
}

int findLogSource(const QVector<LogSource> &sources, const SourceRef &location)
{
    int first = -1;
    qsizetype offset = -1;
    for (int index = 0; index < sources.size(); ++index) {
        const LogSource &source = sources.at(index);
        if (source.probe != location.probe || source.node != location.node) {
            continue;
        }
        if (first < 0) {
            first = index;
            offset = location.firstLine > 0 ? LineIndex(source.output).offset(location.firstLine) : -1;
        }
        const Section &part = source.section;
        const bool isInside = offset < 0 ? part.name == location.section
                                         : offset >= part.offset && offset < part.offset + part.length;
        if (isInside && source.kind != LogSource::Kind::Stderr) {
            return index;
        }
    }
    return first;
}

SourceRef mostRelevantLog(const QVector<LogSource> &sources, const ReportInput &input)
{
    SourceRef best;
    for (const CauseVerdict &cause : input.diagnosis.causes) {
        if (best.isNull() && !cause.isOtherIssue) {
            best = causeLog(sources, cause, input.knowledge);
        }
    }
    for (const GraphVertex &vertex : input.diagnosis.vertices) {
        if (best.isNull() && vertex.health == Health::Failed) {
            best = componentLog(sources, vertex.node, input.knowledge.component(vertex.component));
        }
    }
    if (best.isNull()) {
        best = componentLog(sources, {}, input.knowledge.mainService());
    }
    return best.isNull() ? sources.value(0).start() : best;
}

} // namespace gordian::ui
