// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "diagnose/hypotheses/dependencies.h"

#include "diagnose/vertices.h"
#include "match/networkrule.h"

#include <QRegularExpression>
#include <algorithm>

namespace gordian {

namespace {

/// A controller that cannot update an object cannot report that in the object either. Its log has the error.
QString lastErrorsAbout(const FactStore &facts, const TailLine &object)
{
    const QByteArray name = object.text.toByteArray().split(' ').value(2); // after the time and the kind
    const auto isAboutObject = [&](const TailLine &line) {
        return line.record.severity == LogRecord::Severity::Error && line.time >= object.time
            && line.text.contains(name);
    };
    QString errors;
    for (const ParsedArtifact *reading : facts.parsedArtifacts(object.source.node)) {
        const bool mentionsIt =
            facts.isLog(reading->artifact.probe) && reading->artifact.output.contains(name);
        const LogTail log = mentionsIt ? tailsOf(facts, *reading, TenantText::Included).value(0) : LogTail();
        if (const auto last = std::find_if(log.crbegin(), log.crend(), isAboutObject); last != log.crend()) {
            errors += u' ' + last->record.message;
        }
    }
    return errors;
}

/// What the `error` pattern of a dependency is matched against.
QString errorTextOf(const FactStore &facts, const Symptom &symptom)
{
    const Component &component = *facts.knowledge().component(symptom.finding.component);
    QStringList parts{symptom.finding.id, symptom.workload, component.namedBy,
                      symptom.finding.says.in(QStringLiteral("en"))};
    if (const auto &error = symptom.error) {
        parts << QString::fromUtf8(error->line.text) << error->line.record.message;
        parts << (component.tenant && error->errorPattern->kind == ErrorPattern::Kind::Stuck
                      ? lastErrorsAbout(facts, error->line)
                      : QString());
    }
    return parts.join(u' ') + u' ';
}

} // namespace

const QVector<ErrorMatch> &Dependencies::linesOn(const QString &node, ErrorPattern::Kind kind) const
{
    constexpr qsizetype kMaxLines = 300; // each compiles a pattern
    const auto [entry, isNew] = m_lines.try_emplace({node, kind});
    entry->second += isNew ? m_catalog.classifyFacts(node, kind) : QVector<ErrorMatch>();
    for (const ParsedArtifact *reading :
         isNew ? m_catalog.artifactsFor(node, kind) : QVector<const ParsedArtifact *>()) {
        QVector<ErrorMatch> found;
        for (const TailLine &line : plainLinesOf(facts(), *reading, TenantText::Included)) {
            if (const auto dependency =
                    found.size() < kMaxLines ? m_catalog.classifyLine(line, kind) : std::nullopt) {
                found.append(*dependency);
                found.last().groups.insert(QStringLiteral("workload"), workloadIn(line.text));
            }
        }
        entry->second += found;
    }
    return entry->second;
}

QString Dependencies::ownerOf(const ErrorMatch &dependency, const Symptom &symptom) const
{
    if (!dependency.errorPattern->component.isEmpty()) {
        return dependency.errorPattern->component;
    }
    const KnowledgeBase &knowledge = facts().knowledge();
    const Probe *probe = knowledge.probe(dependency.line.source.probe);
    return probe && knowledge.component(probe->component)->ownsFiles ? probe->component
                                                                     : symptom.finding.component;
}

std::optional<ErrorMatch> Dependencies::unmetBy(const Symptom &symptom) const
{
    const QString text = errorTextOf(facts(), symptom);
    const bool isTenantError = symptom.error && facts().isTenantText(symptom.error->line.source);
    std::optional<ErrorMatch> best;
    for (const QString &node : facts().nodes()) {
        for (const ErrorMatch &each : linesOn(node, ErrorPattern::Kind::Dependency)) {
            if (node != symptom.finding.node && each.errorPattern->scope == Scope::Node) {
                continue;
            }
            const QString owner = ownerOf(each, symptom);
            const bool isTrusted = (!isTenantError && !facts().isTenantText(each.line.source))
                || facts().knowledge().component(owner)->tenant;
            // An object that cannot be reached is not at fault itself.
            const auto leadsToIt = [name = each.groups.value(QStringLiteral("name"))](const Symptom *path) {
                return path->isPath && path->isFailure()
                    && path->finding.says.in({}).contains(u'(' + name + u' ');
            };
            if (isTrusted && std::ranges::none_of(m_impact.symptomsOn(node), leadsToIt)
                && (!best || each.errorPattern->order < best->errorPattern->order)
                && m_impact.of({vertexId(symptom.finding.node, owner)}).contains(symptom.vertex())
                && m_catalog.matches(each.filled(each.errorPattern->error), text)) {
                best = each;
            }
        }
    }
    return best;
}

QStringList Dependencies::addressesOf(const QString &node) const
{
    QStringList addresses;
    for (const Fact *address : facts().facts(node, FactRole::Address)) {
        addresses.append(displayValue(address->value).section(u'/', 0, 0));
    }
    addresses.removeIf([](const QString &each) { return each.startsWith(u"127."); });
    return addresses;
}

std::optional<ErrorMatch> Dependencies::blocking(const Symptom &symptom, const QString &endpoint) const
{
    const QString &client = symptom.finding.node;
    const int port = endpoint.section(u':', 1).toInt();
    const QString server = endpoint.section(u':', 0, 0);
    for (const QString &node : QStringList{client} + facts().nodes()) {
        if (node != client && !addressesOf(node).contains(server)) {
            continue;
        }
        const RuleTraffic traffic{node == client ? QStringList{server} : addressesOf(client), port,
                                  node == client};
        for (const ErrorMatch &rule : linesOn(node, ErrorPattern::Kind::Endpoint)) {
            const QByteArray &ruleset = facts().reading(node, rule.line.source.probe)->artifact.output;
            if (ruleSelects(rule.object(), traffic)
                || (!m_impact.isSecondary(symptom)
                    && allowlistOmits(rule.object(), QString::fromUtf8(ruleset), traffic))) {
                return rule;
            }
        }
    }
    return std::nullopt;
}

std::optional<ErrorMatch> Dependencies::blockingEndpoint(const Symptom &symptom) const
{
    static const QRegularExpression called(
        QStringLiteral(R"((?:dial tcp |https?://|->)([\w.-]+:\d{2,5})\b)"));
    static const QRegularExpression tested(QStringLiteral(R"([\d.]{7,}:\d{2,5}\b)")); // by a connection check
    QStringList endpoints;
    if (const auto &error = symptom.error) {
        // A response means that the connection works.
        if (const auto inner = m_catalog.innerError(*error);
            facts().isTenantText(error->line.source) || (inner && !inner->isSymptom())) {
            return std::nullopt;
        }
        endpoints = called.match(error->line.record.message).capturedTexts().mid(1);
    } else if (symptom.isDown() && !symptom.check->observes.isEmpty()) {
        endpoints = tested.match(symptom.finding.says.in({})).capturedTexts();
    }
    if (symptom.isDown() && (!symptom.error || symptom.error->isSymptom())
        && !m_impact.isSecondary(symptom)) {
        endpoints += facts().knowledge().component(symptom.finding.component)->listens;
    }
    for (const QString &endpoint : std::as_const(endpoints)) {
        if (auto rule = blocking(symptom, endpoint)) {
            return rule;
        }
    }
    return std::nullopt;
}

} // namespace gordian
