// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/logs/errorcatalog.h"

#include "core/text/glob.h"
#include "match/signaturepatterns.h"

#include <re2/re2.h>

namespace gordian {

QString ErrorMatch::object() const
{
    static const QStringList side{QStringLiteral("detail"), QStringLiteral("reason"), QStringLiteral("port"),
                                  QStringLiteral("step"),   QStringLiteral("value"),  QStringLiteral("given"),
                                  QStringLiteral("kind"),   QStringLiteral("setting")};
    if (const QString named = groups.value(QStringLiteral("object")); !named.isEmpty()) {
        return named;
    }
    for (auto group = groups.cbegin(); group != groups.cend(); ++group) {
        if (!side.contains(group.key())) {
            return *group;
        }
    }
    return groups.value(QStringLiteral("detail"));
}

bool ErrorMatch::isClassified() const
{
    constexpr int kGenericOrder = 90;
    return errorPattern->order < kGenericOrder;
}

QString ErrorMatch::filled(const QString &pattern) const
{
    QMap<QString, QString> quoted = groups;
    for (QString &value : quoted) {
        value = QString::fromStdString(RE2::QuoteMeta(value.toStdString()));
    }
    return LocalizedText{{{QString(), pattern}}, quoted}.in({});
}

const RE2 &ErrorCatalog::compiled(const QString &pattern) const
{
    auto &kept = m_patterns[pattern];
    if (!kept) {
        kept = std::make_shared<RE2>(pattern.toStdString(), lineOptions());
    }
    return *kept;
}

bool ErrorCatalog::matches(const QString &pattern, const QString &text) const
{
    return !pattern.isEmpty() && compiled(pattern).ok()
        && RE2::PartialMatch(text.toStdString(), compiled(pattern));
}

QVector<const ParsedArtifact *> ErrorCatalog::artifactsFor(const QString &node, ErrorPattern::Kind kind) const
{
    QStringList globs;
    for (const ErrorPattern &errorPattern : m_facts.knowledge().errorPatterns()) {
        globs += errorPattern.kind == kind ? errorPattern.in : QStringList();
    }
    globs.removeDuplicates();
    QVector<const ParsedArtifact *> found = m_facts.parsedArtifacts(node);
    found.removeIf([&](const ParsedArtifact *each) { return !anyGlobMatches(globs, each->artifact.probe); });
    return found;
}

std::optional<ErrorMatch> ErrorCatalog::innerError(const ErrorMatch &outerError) const
{
    TailLine line = outerError.line;
    line.record.isEvent = true; // every pattern applies to an event, whatever its probe
    const auto inner = classifyLine(line, ErrorPattern::Kind::Reason);
    return inner && inner->isClassified() ? inner : std::nullopt;
}

/// `chain` is that of `line`.
std::optional<ErrorMatch> ErrorCatalog::match(const ErrorPattern &errorPattern, const TailLine &line,
                                              const ErrorChain &chain) const
{
    const auto index = int(&errorPattern - m_facts.knowledge().errorPatterns().constData());
    const auto matched = errorPattern.pattern.isEmpty()
        ? ChainMatch()
        : chain.match(m_facts.reader().errorPatterns().compiled(index));
    if (!matched || matches(errorPattern.unless, line.record.message)) {
        return std::nullopt;
    }
    ErrorMatch found{&errorPattern, line, line.record.repeats, {}};
    for (const auto &[name, group] : matched->groups.asKeyValueRange()) {
        if (!group.isEmpty()) {
            found.groups.insert(name, group.trimmed());
        }
    }
    return found;
}

std::optional<ErrorMatch> ErrorCatalog::classifyProblem(const QString &problem, const TailLine &line) const
{
    const ErrorChain text(line.record.message.toUtf8());
    for (const ErrorPattern &errorPattern : m_facts.knowledge().errorPatterns()) {
        if (auto found = errorPattern.problem == problem ? match(errorPattern, line, text) : std::nullopt) {
            return found;
        }
    }
    return std::nullopt;
}

QVector<ErrorMatch> ErrorCatalog::classifyFacts(const QString &node, ErrorPattern::Kind kind) const
{
    QVector<ErrorMatch> all;
    for (const ErrorPattern &pattern : m_facts.knowledge().errorPatterns()) {
        const bool applies = pattern.kind == kind && !pattern.fact.isEmpty();
        for (const Fact *fact : applies ? m_facts.facts(node, pattern.fact) : QVector<const Fact *>()) {
            TailLine line{fact->source, {}, {}, {}};
            line.record.message = displayValue(fact->value);
            if (auto found = match(pattern, line, ErrorChain(fact->subject.toUtf8()))) {
                found->groups = {{QStringLiteral("object"), fact->subject},
                                 {QStringLiteral("detail"), line.record.message}};
                all.append(*found);
            }
        }
    }
    return all;
}

std::optional<ErrorMatch> ErrorCatalog::classifyLine(const TailLine &line, ErrorPattern::Kind kind) const
{
    using enum ErrorPattern::Kind;
    const bool isLogged = line.record.isEvent || m_facts.isLog(line.source.probe);
    // Output that is no log is taken line by line, but it can quote one.
    const QByteArray message = line.record.message.toUtf8();
    ErrorChain text(message);
    if (message == line.text.trimmed() && mayHaveChain(message)) {
        // Without its level, a warning would read like an error.
        const LogRecord record = logRecord(line.text);
        text.add(ErrorChain(record.severity > LogRecord::Severity::Warning ? record.message.toUtf8()
                                                                           : QByteArray()));
    }
    for (const int index : m_facts.reader().errorPatterns().candidates(text.forms().join('\n'))) {
        const ErrorPattern &errorPattern = m_facts.knowledge().errorPatterns().at(index);
        if ((errorPattern.kind == Symptom ? Reason : errorPattern.kind) != kind
            || !errorPattern.fact.isEmpty() || !errorPattern.clears.isEmpty()
            || !(isLogged || anyGlobMatches(errorPattern.in, line.source.probe))) {
            continue;
        }
        const Component *only =
            kind == Reason ? m_facts.knowledge().component(errorPattern.component) : nullptr;
        if (auto word =
                only && only->log != line.source.probe ? std::nullopt : match(errorPattern, line, text)) {
            return word;
        }
    }
    return std::nullopt;
}

} // namespace gordian
