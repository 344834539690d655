// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/facts/peervalues.h"

#include "core/text/glob.h"
#include "diagnose/facts/comparison.h"

#include <algorithm>

namespace gordian {

namespace {

constexpr qsizetype kMaxPerSubject = 200; // per subject and node

/// Ranks comparison results when any one of them is sufficient.
int weight(std::optional<bool> holds)
{
    return !holds ? 1 : *holds ? 2 : 0;
}

QString keyOf(const FactValue &value)
{
    return QString::number(value.index()) + QLatin1Char(' ') + displayValue(value);
}

} // namespace

PeerValues::PeerValues(const FactStore &facts, const Expression &condition, const QStringList &nodes)
    : m_condition(condition)
{
    for (const QString &node : nodes) {
        const qsizetype place = m_places.size();
        m_places.insert(node, place);
        const auto &found = facts.facts(node, condition.otherKey);
        const QStringList probes = facts.reader().probesOfFact(condition.otherKey);
        if (found.isEmpty() ? !facts.hasCompleteOutput(node, condition.otherKey)
                            : !facts.incompleteAmong(node, probes).isEmpty()) {
            m_silent.add(node, unknownWithout(facts, node, probes));
        }
        QHash<QString, qsizetype> similar;
        for (const Fact *each : found) {
            const Entry entry{each, place};
            if (each == found.first()) {
                m_first.append(entry);
            }
            const bool isChosen = !condition.ofSubject.isEmpty();
            if ((!isChosen || globMatches(condition.ofSubject, each->subject))
                && ++similar[isChosen ? QString() : each->subject] <= kMaxPerSubject) {
                (isChosen ? m_chosen : m_bySubject[each->subject]).append(entry);
            }
        }
    }
    m_silent.finish();
}

EvalResult PeerValues::silence(const QString &node) const
{
    return m_condition.of == Expression::Where::OtherNode ? m_silent.without(node) : m_silent.all();
}

QVector<PeerValues::Entry> PeerValues::entriesFor(const QString &subject) const
{
    if (!m_condition.ofSubject.isEmpty()) {
        return m_chosen;
    }
    const QVector<Entry> named = m_bySubject.value(subject);
    if (m_condition.otherKey == m_condition.id) {
        return named; // same key: another subject is a different object
    }
    // Another key may use other subjects: a node without this one uses its first.
    QVector<Entry> found;
    auto next = named.cbegin();
    for (const Entry &first : m_first) {
        if (next == named.cend() || next->place != first.place) {
            found.append(first);
        }
        for (; next != named.cend() && next->place == first.place; ++next) {
            found.append(*next);
        }
    }
    return found;
}

/// An entry with the value shared by more than half of the nodes; empty if there is none.
QVector<PeerValues::Entry> PeerValues::majorityOf(const QVector<Entry> &entries)
{
    QHash<QString, qsizetype> nodes;
    QHash<QString, Entry> first;
    qsizetype place = -1;
    qsizetype all = 0;
    for (const Entry &entry : entries) {
        if (entry.place != place) { // only a node's first entry counts
            place = entry.place;
            const QString value = displayValue(entry.fact->value);
            ++nodes[value];
            ++all;
            first.insert(value, first.value(value, entry));
        }
    }
    for (auto each = nodes.cbegin(); each != nodes.cend(); ++each) {
        if (2 * each.value() > all) {
            return {first.value(each.key())};
        }
    }
    return {};
}

PeerValues::Row &PeerValues::rowOf(const QString &subject)
{
    // Unique subjects are common, and all are compared with the same row.
    const QString key = m_bySubject.contains(subject) ? subject : QString(QChar::Null);
    const auto known = m_rows.find(key);
    if (known != m_rows.end()) {
        return *known;
    }
    Row row;
    row.entries = entriesFor(subject);
    if (m_condition.of == Expression::Where::MostNodes) {
        row.entries = majorityOf(row.entries);
    }
    for (qsizetype i = 0; i < row.entries.size(); ++i) {
        const auto *text = std::get_if<QString>(&row.entries.at(i).fact->value);
        (text ? row.byText[*text] : row.others).append(i);
    }
    return *m_rows.insert(key, row);
}

bool PeerValues::counts(const Entry &entry, const Entry &asking) const
{
    switch (m_condition.of) {
    case Expression::Where::MostNodes:
        return true;
    case Expression::Where::OtherNode:
        return entry.place != asking.place;
    default:
        return entry.fact != asking.fact; // no self-comparison
    }
}

PeerValues::Verdict PeerValues::bestFor(const Row &row, const FactValue &value, const Entry &asking,
                                        Entry *by) const
{
    Verdict best;
    const auto considerEntry = [&](const Entry &entry) {
        if (counts(entry, asking)) {
            const auto holds = Comparison::holdsBetween(value, m_condition, entry.fact->value);
            if (!best.with || weight(holds) > weight(best.holds)) {
                best = {entry.fact, holds};
                *by = entry;
            }
        }
        return best.with && weight(best.holds) == weight(true);
    };
    // Machine names and IDs differ on every node, so only equal strings need checking.
    const auto *text = std::get_if<QString>(&value);
    const bool isRare = text && m_condition.test == Expression::Test::SameAs;
    if (isRare) {
        QVector<qsizetype> places = row.byText.value(*text) + row.others;
        std::sort(places.begin(), places.end());
        if (std::any_of(places.cbegin(), places.cend(),
                        [&](qsizetype place) { return considerEntry(row.entries.at(place)); })) {
            return best;
        }
        best = {};
    }
    for (const Entry &entry : row.entries) {
        if (considerEntry(entry) || (isRare && best.with)) {
            break;
        }
    }
    return best;
}

PeerValues::Verdict PeerValues::compare(const Fact &fact, const QString &node)
{
    const Entry asking{&fact, m_places.value(node, -1)};
    Row &row = rowOf(fact.subject);
    const QString key = keyOf(fact.value);
    auto known = row.known.find(key);
    if (known == row.known.end()) {
        Verdicts result;
        Entry none;
        result.best = bestFor(row, fact.value, Entry(), &result.by);
        result.next = result.best.with ? bestFor(row, fact.value, result.by, &none) : Verdict();
        known = row.known.insert(key, result);
    }
    return !known->best.with || counts(known->by, asking) ? known->best : known->next;
}

} // namespace gordian
