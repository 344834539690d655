// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "report/document/networkblocks.h"

#include "core/lists.h"
#include "report/reportcontext.h"
#include "report/summary/hopicon.h"
#include "report/summary/networksummary.h"

#include <algorithm>

namespace gordian {

namespace {

constexpr qsizetype kMaxGridColumns = 6; ///< more do not fit a printed page

QVector<Block> gridBlocks(const TestGrid &grid)
{
    if (grid.cells.isEmpty()) {
        return {};
    }
    TableBlock matrix{QStringList{grid.corner} + grid.columns, {}};
    matrix.look = TableBlock::Look::Matrix;
    for (int row = 0; grid.columns.size() <= kMaxGridColumns && row < grid.rows.size(); ++row) {
        QStringList texts{grid.rows.at(row)};
        for (int column = 0; column < grid.columns.size(); ++column) {
            const auto cell = grid.cells.constFind({row, column});
            texts << (cell == grid.cells.cend() ? QStringLiteral("–") : cell->status);
            if (cell != grid.cells.cend()) {
                matrix.healths.insert({row, column + 1}, cell->health);
            }
        }
        matrix.rows << texts;
    }
    return {TextBlock{grid.detail, TextEmphasis::Plain, grid.title}, matrix};
}

QVector<Block> pathBlocks(const ReportContext &context, const ReportedTest &test)
{
    TableBlock hops{{context.say(QT_TRANSLATE_NOOP("report", "Hop")),
                     context.say(QT_TRANSLATE_NOOP("report", "Node")),
                     context.say(QT_TRANSLATE_NOOP("report", "Details")),
                     context.say(QT_TRANSLATE_NOOP("report", "Result"))},
                    {},
                    2,
                    TableBlock::Look::Path};
    for (const ReportedHop &hop : test.hops) {
        hops.healths.insert({int(hops.rows.size()), 0}, hop.health);
        hops.icons << hopIcon(hop.kind);
        hops.rows << QStringList{hop.title, hop.node, hop.detail, hop.status};
    }
    ListBlock proof;
    proof.entries.append({{}, test.drop.sentence, test.health});
    if (!test.drop.evidence.isEmpty()) {
        proof.entries.append({test.drop.location, test.drop.evidence});
    }
    const QStringList figures = mapped(test.drop.counter, [](const KeyFigure &figure) {
        return QStringLiteral("%1: %2").arg(figure.label, figure.number);
    });
    if (!figures.isEmpty()) {
        proof.entries.append({{}, QStringLiteral("%1. %2").arg(figures.join(u". "), test.drop.idle)});
    }
    return {
        TextBlock{test.pathDetail.isEmpty() ? test.status : test.pathDetail, TextEmphasis::Plain, test.title},
        hops, proof};
}

QStringList denyingPolicies(const NetworkResults &results)
{
    QStringList policies;
    for (const NetworkTest &test : results.tests) {
        if (test.outcome == NetworkTest::Outcome::Denied) {
            policies += test.detail.split(u' ', Qt::SkipEmptyParts);
        }
    }
    policies.removeDuplicates();
    return policies;
}

} // namespace

QVector<Block> networkBlocks(const ReportContext &context, DetailLevel extent, qsizetype maxEntries)
{
    const NetworkResults results = networkResults(context.investigated());
    const NetworkSummary summary = summarizeNetwork(results, context.words);
    if (summary.tests.isEmpty()) {
        return {};
    }
    QVector<Block> blocks{TextBlock{summary.totals}};
    if (extent == DetailLevel::Ticket) {
        return blocks;
    }
    blocks << gridBlocks(summary.pods) << gridBlocks(summary.services);
    QVector<ReportedTest> failures = summary.tests;
    failures.removeIf([](const ReportedTest &test) { return test.health != Health::Failed; });
    std::ranges::stable_sort(failures, std::greater(), relevanceOf);
    ListBlock list;
    for (const ReportedTest &test : failures.mid(0, maxEntries)) {
        list.entries.append({test.title,
                             QStringLiteral("%1. %2").arg(test.result, test.drop.sentence).trimmed(),
                             test.health});
    }
    if (const qsizetype more = failures.size() - maxEntries; more > 0) {
        list.entries.append({{}, context.say(QT_TRANSLATE_NOOP("report", "and %1 more")).arg(more)});
    }
    if (const QStringList policies = denyingPolicies(results); !policies.isEmpty()) {
        list.entries.append({QStringLiteral("NetworkPolicy"), context.words.list(policies)});
    }
    for (const QString &line : summary.notChecked) {
        list.entries.append({{}, line});
    }
    if (const ReportedTest first = failures.value(0); !first.drop.sentence.isEmpty()) {
        blocks << pathBlocks(context, first);
    }
    return blocks << list;
}

QString healthyAdvice(const CaseFormatter &words)
{
    const NetworkResults results = networkResults(words.input().investigated);
    using enum NetworkTest::Kind;
    using enum NetworkTest::Outcome;
    const auto has = [&](NetworkTest::Kind kind, NetworkTest::Outcome outcome) {
        return std::ranges::any_of(results.tests, [&](const NetworkTest &test) {
            return test.kind == kind && test.outcome == outcome
                && (test.from != test.to || results.nodes.size() == 1);
        });
    };
    if (results.count(Denied) > 0) {
        const QString policies = denyingPolicies(results).join(u", ");
        return words
            .say(QT_TRANSLATE_NOOP(
                "report", "%1 denies %2 of the network tests. No action is needed if that is intended."))
            .arg(QStringLiteral("NetworkPolicy %1").arg(policies).trimmed(),
                 QString::number(results.count(Denied)));
    }
    if (!has(PodToPod, Passed)) {
        return words.say(QT_TRANSLATE_NOOP("report", "No action needed. Pod-to-pod traffic was not tested."));
    }
    if (!has(DnsService, Passed)) {
        return words.say(QT_TRANSLATE_NOOP("report", "No action needed. Cluster DNS was not tested."));
    }
    QStringList untested;
    for (const QString &node : results.nodes) {
        if (std::ranges::none_of(results.tests, [&](const NetworkTest &test) {
                return test.from == node && test.kind == PodToPod && test.outcome == Passed;
            })) {
            untested << words.nodeName(node);
        }
    }
    if (!untested.isEmpty()) {
        return words.say(QT_TRANSLATE_NOOP("report", "No action needed. Pod traffic was not tested on %1."))
            .arg(untested.join(u", "));
    }
    if (results.nodes.size() == 1) {
        return words.say(
            QT_TRANSLATE_NOOP("report", "No action needed. Traffic between nodes was not tested."));
    }
    return words.say(
        has(Service, Passed)
            ? QT_TRANSLATE_NOOP("report",
                                "No action needed. The tested pods reach each other, resolve names and "
                                "connect to a sample of Services.")
            : QT_TRANSLATE_NOOP("report",
                                "No action needed. The tested pods reach each other and resolve names. "
                                "The tests do not cover application Services."));
}

QVector<Block> networkAppendixBlocks(const ReportContext &context)
{
    const NetworkSummary summary = summarizeNetwork(networkResults(context.investigated()), context.words);
    TableBlock all{{context.say(QT_TRANSLATE_NOOP("report", "From / to")),
                    context.say(QT_TRANSLATE_NOOP("report", "Result")),
                    context.say(QT_TRANSLATE_NOOP("report", "Details")),
                    context.say(QT_TRANSLATE_NOOP("report", "Evidence"))},
                   {},
                   3};
    for (const ReportedTest &test : summary.tests) {
        all.rows << QStringList{test.title, test.result, test.drop.sentence, test.drop.evidence};
    }
    return {all};
}

} // namespace gordian
