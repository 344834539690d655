// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// The part of the loader for Kubernetes distributions, which are read first, and the lint for their paths.

#include "core/text/placeholderregex.h"
#include "knowledge/expressions.h"
#include "knowledge/lint/packlint.h"
#include "knowledge/packloader.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian {

namespace {

QMap<QString, QString> readLocations(const Cursor &at)
{
    static const QRegularExpression name(QStringLiteral("^[a-z]+\\.[a-z]+(-[a-z]+)*$"));
    static const QRegularExpression plain(QStringLiteral("^[A-Za-z0-9/_.*:-]+$")); // a single shell word
    QMap<QString, QString> places;
    if (!at.json().is_object()) {
        at.error(QStringLiteral("must be an object keyed by path name"));
        return places;
    }
    for (const auto &place : at.json().items()) {
        const QString key = QString::fromStdString(place.key());
        const QString value = at.text(place.key().c_str(), Presence::Required);
        if (!name.match(key).hasMatch() || !plain.match(value).hasMatch()) {
            at.child(place.key().c_str())
                .error(QStringLiteral("a path must be one word, as in \"path.pki: /a/b\""));
        }
        places.insert(key, value);
    }
    return places;
}

Distribution::Tried readTestedLevel(const Cursor &at)
{
    using enum Distribution::Tried;
    static const QMap<QString, Distribution::Tried> words{{QStringLiteral("never"), Never},
                                                          {QStringLiteral("text"), AsPastedText},
                                                          {QStringLiteral("live"), Live}};
    return words.value(at.oneOf("tried", words.keys(), QStringLiteral("never")));
}

} // namespace

QVector<CommandOverride> readOverrides(const Cursor &owner)
{
    QVector<CommandOverride> commands;
    for (const Cursor &at : owner.items("commands")) {
        if (!at.object({"match", "replacement"})) {
            continue;
        }
        commands.append({at.text("match", Presence::Required), at.text("replacement", Presence::Required)});
        if (const QRegularExpression usual(commands.last().usual); !usual.isValid()) {
            at.child("match").error(usual.errorString());
        }
    }
    return commands;
}

void PackLoader::readDistribution(const Cursor &at)
{
    if (!at.object({"id", "name", "like", "marks", "words", "without", "exemptions", "places", "commands",
                    "tried"})) {
        return;
    }
    Distribution result;
    result.id = id(at, "id", QStringLiteral("distribution"), kKebab);
    result.name = at.text("name", Presence::Required);
    result.marks = at.texts("marks");
    result.words = at.texts("words");
    result.without = at.texts("without");
    result.exemptions = at.texts("exemptions");
    result.commands = readOverrides(at);
    result.tried = readTestedLevel(at);
    if (at.require("places")) {
        result.places = readLocations(at.child("places"));
    }
    if (at.has("like")) {
        m_baseDistros.insert(result.id, {at.text("like"), at.child("like").place()});
    }
    m_knowledge.m_distributions.append(result);
}

/// Unset fields are inherited from the base distribution.
void PackLoader::completeDistributions()
{
    QVector<Distribution> &all = m_knowledge.m_distributions;
    std::stable_sort(all.begin(), all.end(),
                     [](const Distribution &one, const Distribution &other) { return one.id < other.id; });
    const QVector<Distribution> read = all;
    for (Distribution &each : all) {
        const auto like = m_baseDistros.constFind(each.id);
        if (like == m_baseDistros.cend()) {
            continue;
        }
        const auto model = std::find_if(read.cbegin(), read.cend(),
                                        [&](const Distribution &other) { return other.id == like->first; });
        if (model == read.cend() || m_baseDistros.contains(model->id)) {
            m_problems.error(like->second, QStringLiteral("must name a base distribution"));
            continue;
        }
        QMap<QString, QString> places = model->places;
        places.insert(each.places);
        each.places = places;
        each.exemptions += model->exemptions;
        each.commands += model->commands;
    }
    QMap<QString, QStringList> patterns; // default first: users read these too
    for (const Distribution &each : QVector<Distribution>{m_knowledge.distribution()} + all) {
        for (auto place = each.places.cbegin(); place != each.places.cend(); ++place) {
            const QString pattern = each.expandedPattern(QLatin1Char('{') + place.key() + QLatin1Char('}'));
            if (!patterns[place.key()].contains(pattern)) {
                patterns[place.key()].append(pattern);
            }
        }
    }
    for (auto place = patterns.cbegin(); place != patterns.cend(); ++place) {
        m_anyDistro.places.insert(place.key(),
                                  place->size() == 1
                                      ? place->first()
                                      : QStringLiteral("(?:%1)").arg(place->join(QLatin1Char('|'))));
    }
}

/// One pattern, or a list of alternatives. The distribution is not known yet, so it matches the paths of all.
QString PackLoader::pattern(const Cursor &at, const char *key, Presence presence) const
{
    constexpr qsizetype kMaxPatternLength = 300;
    const bool isList = at.has(key) && at.child(key).json().is_array();
    const QStringList parts = isList ? at.texts(key) : QStringList{at.text(key, presence)};
    if (parts.isEmpty()) {
        at.child(key).error(QStringLiteral("must not be empty"));
    }
    if (std::ranges::any_of(parts, [](const QString &each) { return each.size() > kMaxPatternLength; })) {
        at.child(key).error(
            QStringLiteral("is longer than %1 characters; write a list, with one pattern for each message")
                .arg(kMaxPatternLength));
    }
    const QString whole = m_anyDistro.filled(
        parts.size() > 1 ? QStringLiteral("(?:%1)").arg(parts.join(u")|(?:")) : parts.value(0));
    if (const qsizetype unknown = whole.indexOf(u"{term."); unknown >= 0) {
        at.child(key).error(
            QStringLiteral("no pack declares %1}").arg(whole.mid(unknown).section(u'}', 0, 0)));
    }
    return whole;
}

QStringList PackLoader::paths(const Cursor &at, const char *key) const
{
    const QStringList written = at.texts(key);
    QStringList found;
    for (const QString &path : written) {
        found.append(path);
        for (const Distribution &each : m_knowledge.distributions()) {
            found.append(each.filled(path));
        }
        found.removeAll(path.contains(QLatin1Char('{')) ? path : QString());
    }
    found.removeDuplicates();
    return found;
}

bool isWhole(const KnowledgeBase &knowledge, const QString &text)
{
    for (auto each = placeholderRegex().globalMatch(text); each.hasNext();) {
        if (knowledge.isLocation(each.next().captured(1))) {
            return false;
        }
    }
    return true;
}

QStringList errorsOnAnyDistro(const KnowledgeBase &knowledge, const Place &place, const QString &text,
                              const std::function<QStringList(const QString &text)> &findErrors)
{
    if (place.isLinted) {
        return {};
    }
    QStringList spellings{knowledge.distribution().filled(text)};
    for (const Distribution &each : knowledge.distributions()) {
        const QString there = each.filled(text);
        spellings += isWhole(knowledge, there) ? QStringList{there} : QStringList();
    }
    spellings.removeDuplicates();
    QStringList lintErrors;
    for (const QString &spelling : std::as_const(spellings)) {
        lintErrors += findErrors(spelling);
    }
    lintErrors.removeAll(QString());
    lintErrors.removeDuplicates();
    return lintErrors;
}

void lintPaths(const KnowledgeBase &knowledge, const PackLintInfo &notes, Problems &problems)
{
    const auto look = [&](const QString &text, const QString &owner) {
        for (auto each = placeholderRegex().globalMatch(text); each.hasNext();) {
            const QString name = each.next().captured(1);
            if (!knowledge.isLocation(name)) {
                problems.error(notes.places.value(owner),
                               QStringLiteral("no distribution has a path \"%1\"").arg(name));
            }
        }
    };
    const auto lookAt = [&](const ExpressionPtr &condition, const QString &owner) {
        forEachLeaf(condition, [&](const Expression &leaf) {
            look(leaf.subject, owner);
            for (const FactValue &value : leaf.values) {
                look(displayValue(value), owner);
            }
        });
    };
    for (const Probe &probe : knowledge.probes()) {
        look(probe.run, QStringLiteral("probe ") + probe.id);
    }
    for (const Check &check : knowledge.checks()) {
        for (const Outcome &outcome : check.outcomes) {
            lookAt(outcome.condition, QStringLiteral("check ") + check.id);
        }
    }
    for (const CauseRule &cause : knowledge.causes()) {
        for (const ExpressionPtr &condition : conditionsOf(cause)) {
            lookAt(condition, QStringLiteral("cause ") + cause.id);
        }
    }
}

} // namespace gordian
