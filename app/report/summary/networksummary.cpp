// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "report/summary/networksummary.h"

#include "core/text/join.h"
#include "report/computedtext.h"
#include "report/networktexts.h"
#include "report/summary/caseformatter.h"

#include <QLocale>

#include <algorithm>
#include <array>

namespace gordian {

namespace {

constexpr qsizetype kResultsPerCell = 4;

// In the order of their enumerations.
constexpr std::array kOutcomeHealths{Health::Unknown, Health::Healthy, Health::Blocked, Health::Failed};
constexpr std::array kHopStatuses{
    QT_TRANSLATE_NOOP("report", "Passed"), QT_TRANSLATE_NOOP("report", "Dropped"),
    QT_TRANSLATE_NOOP("report", "Not reached"), QT_TRANSLATE_NOOP("report", "Not observed")};
constexpr std::array kTestKinds{QT_TRANSLATE_NOOP("report", "Node to node"),
                                QT_TRANSLATE_NOOP("report", "Pod to its node"),
                                QT_TRANSLATE_NOOP("report", "Pod to pod"),
                                QT_TRANSLATE_NOOP("report", "Full-size packet"),
                                QT_TRANSLATE_NOOP("report", "API server"),
                                QT_TRANSLATE_NOOP("report", "Service kubernetes"),
                                QT_TRANSLATE_NOOP("report", "DNS pods"),
                                QT_TRANSLATE_NOOP("report", "DNS Service"),
                                QT_TRANSLATE_NOOP("report", "Upstream DNS, from node"),
                                QT_TRANSLATE_NOOP("report", "Tunnel, from node"),
                                QT_TRANSLATE_NOOP("report", "Webhook, from node"),
                                QT_TRANSLATE_NOOP("report", "Application Services"),
                                QT_TRANSLATE_NOOP("report", "Service names")};

bool isBetweenPods(const NetworkTest &test)
{
    return test.kind == NetworkTest::Kind::PodToPod || test.kind == NetworkTest::Kind::FullSize;
}

class NetworkNarrator {
public:
    NetworkNarrator(const NetworkResults &results, const CaseFormatter &words)
        : m_results(results),
          m_words(words)
    {
    }

    NetworkSummary summary() const;

private:
    QString say(const char *marked) const { return m_words.say(marked); }
    QString number(qint64 count) const { return m_words.phrases().number(count); }
    QString reason(const NetworkTest &test) const;
    QString status(const NetworkTest &test) const;
    ReportedHop hop(const NetworkHop &step, Health whenDropped) const;
    ReportedDrop drop(const NetworkTest &test) const;
    ReportedTest reported(const NetworkTest &test) const;
    ReportedTest cell(QVector<ReportedTest> tests, bool countsFailures) const;
    TestGrid grid(const QVector<ReportedTest> &tests, bool isForPods) const;
    QString totals() const;

    const NetworkResults &m_results;
    const CaseFormatter &m_words;
};

QString NetworkNarrator::reason(const NetworkTest &test) const
{
    const QString text = say(testReasonText(test.reason));
    return test.detail.isEmpty() ? text : QStringLiteral("%1 (%2)").arg(text, test.detail);
}

QString NetworkNarrator::status(const NetworkTest &test) const
{
    switch (test.outcome) {
    case NetworkTest::Outcome::NotChecked:
        return say(QT_TRANSLATE_NOOP("report", "Not checked"));
    case NetworkTest::Outcome::Denied:
        return say(QT_TRANSLATE_NOOP("report", "Denied"));
    case NetworkTest::Outcome::Passed:
        if (test.microseconds && isBetweenPods(test)) {
            const double milliseconds = std::max(0.1, double(*test.microseconds) / 1000);
            return say(QT_TRANSLATE_NOOP("report", "%1 ms"))
                .arg(QLocale(m_words.phrases().language()).toString(milliseconds, 'f', 1));
        }
        return QStringLiteral("OK");
    case NetworkTest::Outcome::Failed:
        break;
    }
    if (!test.drop) {
        return say(testReasonText(test.reason));
    }
    if (test.drop->kind == NetworkDrop::Kind::Mtu) {
        return QStringLiteral("MTU");
    }
    return test.drop->reply ? say(QT_TRANSLATE_NOOP("report", "No reply"))
                            : say(QT_TRANSLATE_NOOP("report", "Dropped"));
}

ReportedHop NetworkNarrator::hop(const NetworkHop &step, Health whenDropped) const
{
    const bool isNamed = !step.name.isEmpty()
        && (step.kind == NetworkHop::Kind::Tunnel || step.kind == NetworkHop::Kind::Interface);
    ReportedHop result;
    result.kind = step.kind;
    if (step.state == NetworkHop::State::Passed) {
        result.health = Health::Healthy;
    } else if (step.state == NetworkHop::State::Dropped) {
        result.health = whenDropped;
    }
    result.node = step.node.isEmpty() ? QString() : m_words.nodeName(step.node);
    result.title = isNamed ? step.name : say(hopKindText(step.kind));
    result.detail = isNamed ? step.detail : joinedNonEmpty({step.name, step.detail}, u" ");
    result.status = say(kHopStatuses.at(size_t(step.state)));
    // Where the test packets did not arrive, the counter shows only other traffic.
    if (step.packets && result.health != Health::Unknown) {
        result.status += QStringLiteral(" +") + number(*step.packets);
    }
    return result;
}

ReportedDrop NetworkNarrator::drop(const NetworkTest &test) const
{
    ReportedDrop result;
    if (!test.drop) {
        return result;
    }
    result.sentence =
        say(!test.drop->isSuspect() ? dropKindText(test.drop->kind)
                                    : QT_TRANSLATE_NOOP("report", "A setting on %1 may stop the packets."))
            .arg(m_words.nodeName(test.drop->node));
    if (test.drop->reply) {
        result.sentence.prepend(
            say(QT_TRANSLATE_NOOP("report", "The request arrived, but the reply was lost.")) + u' ');
    }
    result.location = test.drop->location;
    result.evidence = shownEvidence(*test.drop, m_words.phrases());
    if (const auto &counter = test.drop->counter) {
        result.counter = {
            {number(counter->before), say(QT_TRANSLATE_NOOP("report", "Counter before"))},
            {number(counter->after), say(QT_TRANSLATE_NOOP("report", "Counter after"))},
            {u'+' + number(counter->after - counter->before), say(QT_TRANSLATE_NOOP("report", "Increase"))}};
        result.idle =
            say(QT_TRANSLATE_NOOP(
                    "report",
                    "All failed tests were repeated together, %1 times each. Increase while idle: %2."))
                .arg(number(test.resent), number(counter->idle));
    }
    return result;
}

ReportedTest NetworkNarrator::reported(const NetworkTest &test) const
{
    const QString kind = say(kTestKinds.at(size_t(test.kind)));
    const QString port = test.port > 0 ? QString::number(test.port) : QString();
    ReportedTest built;
    built.health = kOutcomeHealths.at(size_t(test.outcome));
    built.title = QStringLiteral("%1 → %2").arg(m_words.nodeName(test.from),
                                                test.to.isEmpty() ? kind : m_words.nodeName(test.to));
    built.status = status(test);
    built.result =
        joinedNonEmpty({kind, joinedNonEmpty({test.name, test.target, test.protocol.toUpper(), port}, u" "),
                        built.health == Health::Failed ? QString() : built.status,
                        built.health == Health::Healthy ? QString() : reason(test)},
                       u" · ");
    built.drop = drop(test);
    if (built.health == Health::Failed && !test.drop && isBetweenPods(test)) {
        built.pathDetail = say(QT_TRANSLATE_NOOP("report", "the drop was not located"));
    }
    for (const NetworkHop &step : test.path) {
        built.hops << hop(step, built.health);
        if (step.state == NetworkHop::State::Dropped) {
            built.pathDetail = say(test.drop && test.drop->reply
                                       ? QT_TRANSLATE_NOOP("report", "reply dropped at hop %1 of %2")
                                       : QT_TRANSLATE_NOOP("report", "dropped at hop %1 of %2"))
                                   .arg(built.hops.size())
                                   .arg(test.path.size());
        }
    }
    return built;
}

ReportedTest NetworkNarrator::cell(QVector<ReportedTest> tests, bool countsFailures) const
{
    std::ranges::stable_sort(tests, std::greater(), relevanceOf);
    ReportedTest worst = tests.first();
    for (const ReportedTest &other : tests.mid(1, kResultsPerCell - 1)) {
        worst.result += u'\n' + other.result;
    }
    if (tests.size() > kResultsPerCell) {
        worst.result +=
            u'\n' + say(QT_TRANSLATE_NOOP("report", "and %1 more")).arg(tests.size() - kResultsPerCell);
    }
    const auto failed = std::ranges::count(tests, Health::Failed, &ReportedTest::health);
    const auto passed = std::ranges::count(tests, Health::Healthy, &ReportedTest::health);
    if (countsFailures && failed > 0 && passed > 0) {
        worst.health = Health::Degraded;
        worst.status = say(QT_TRANSLATE_NOOP("report", "%1/%2 fail")).arg(failed).arg(failed + passed);
    }
    return worst;
}

TestGrid NetworkNarrator::grid(const QVector<ReportedTest> &tests, bool isForPods) const
{
    TestGrid result;
    QHash<QString, int> positions;
    for (const QString &node : m_results.nodes) {
        positions.insert(node, int(result.columns.size()));
        result.columns << m_words.nodeName(node);
    }
    QMap<int, QMap<int, QVector<ReportedTest>>> groups; // by source and destination, or by kind and source
    for (qsizetype index = 0; index < tests.size(); ++index) {
        const NetworkTest &test = m_results.tests.at(index);
        const int from = positions.value(test.from, -1);
        const int to = isBetweenPods(test) ? positions.value(test.to, -1) : -1;
        if (from >= 0 && isForPods == (to >= 0)) {
            groups[isForPods ? from : int(test.kind)][isForPods ? to : from] << tests.at(index);
        }
    }
    result.rows = isForPods ? result.columns : QStringList();
    for (auto row = groups.cbegin(); row != groups.cend(); ++row) {
        for (auto column = row->cbegin(); column != row->cend(); ++column) {
            result.cells.insert({isForPods ? row.key() : int(result.rows.size()), column.key()},
                                cell(*column, !isForPods));
        }
        if (!isForPods) {
            result.rows << say(kTestKinds.at(size_t(row.key())));
        }
    }
    result.title = isForPods ? say(QT_TRANSLATE_NOOP("report", "Pod to pod"))
                             : say(QT_TRANSLATE_NOOP("report", "Services and DNS"));
    result.corner =
        isForPods ? say(QT_TRANSLATE_NOOP("report", "From / to")) : say(QT_TRANSLATE_NOOP("report", "From"));
    result.detail =
        (isForPods ? say(QT_TRANSLATE_NOOP("report", "%1 of %2 paths OK"))
                   : say(QT_TRANSLATE_NOOP("report", "%1 of %2 checks OK")))
            .arg(std::ranges::count(result.cells.values(), Health::Healthy, &ReportedTest::health))
            .arg(result.cells.size());
    if (const auto count =
            std::ranges::count(result.cells.values(), Health::Unknown, &ReportedTest::health)) {
        result.detail += QStringLiteral(" · ") + say("not checked: %1").arg(count);
    }
    return result;
}

QString NetworkNarrator::totals() const
{
    using enum NetworkTest::Outcome;
    QStringList parts{say(QT_TRANSLATE_NOOP("report", "%1 of %2 tests passed"))
                          .arg(m_results.count(Passed))
                          .arg(m_results.tests.size())};
    const auto add = [&](NetworkTest::Outcome outcome, const char *text) {
        if (const int count = m_results.count(outcome); count > 0) {
            parts << say(text).arg(count);
        }
    };
    add(Failed, QT_TRANSLATE_NOOP("report", "failed: %1"));
    add(Denied, QT_TRANSLATE_NOOP("report", "denied by a NetworkPolicy: %1"));
    add(NotChecked, QT_TRANSLATE_NOOP("report", "not checked: %1"));
    if (m_results.testedAt.isValid()) {
        parts << m_words.phrases().timePoint(m_results.testedAt);
    }
    return parts.join(u" · ");
}

NetworkSummary NetworkNarrator::summary() const
{
    NetworkSummary result;
    QMap<QString, QStringList> skipped;
    for (const NetworkTest &test : m_results.tests) {
        result.tests << reported(test);
        if (test.outcome == NetworkTest::Outcome::NotChecked) {
            skipped[reason(test)] << say(kTestKinds.at(size_t(test.kind)));
        }
    }
    for (auto kinds = skipped.begin(); kinds != skipped.end(); ++kinds) {
        const qsizetype count = kinds->size();
        kinds->removeDuplicates();
        result.notChecked << say(QT_TRANSLATE_NOOP("report", "Not checked (%1): %2. %3."))
                                 .arg(number(count), kinds->join(u"; "), kinds.key());
    }
    result.totals = totals();
    result.pods = grid(result.tests, true);
    result.services = grid(result.tests, false);
    return result;
}

} // namespace

NetworkSummary summarizeNetwork(const NetworkResults &results, const CaseFormatter &words)
{
    return results.tests.isEmpty() ? NetworkSummary() : NetworkNarrator(results, words).summary();
}

QString shownEvidence(const NetworkDrop &drop, const Phrases &phrases)
{
    return drop.isQuotation ? drop.evidence : markedAsComputed(drop.evidence, phrases);
}

int relevanceOf(const ReportedTest &test)
{
    static const QVector<Health> order{Health::Unknown, Health::Healthy, Health::Blocked, Health::Degraded,
                                       Health::Failed};
    const bool showsDrop = std::ranges::contains(test.hops, Health::Failed, &ReportedHop::health);
    return 3 * int(order.indexOf(test.health)) + (test.drop.sentence.isEmpty() ? 0 : 1) + (showsDrop ? 1 : 0);
}

} // namespace gordian
