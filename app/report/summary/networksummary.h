// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The results of the network tests in words, for the window, the reports and the terminal. Plain values in
// one language; any thread. All text is untrusted.

#include "network/networkresults.h"
#include "report/document/document.h"

#include <QMap>

namespace gordian {

class CaseFormatter;
class Phrases;

struct ReportedHop {
    NetworkHop::Kind kind = NetworkHop::Kind::Pod;
    Health health = Health::Unknown;
    QString node; ///< name; empty between nodes
    QString title;
    QString detail;
    QString status;
};

struct ReportedDrop {
    QString sentence; ///< empty: nothing was dropped
    QString location;
    QString evidence;
    QVector<KeyFigure> counter; ///< before, after and their difference, or empty
    QString idle; ///< what the counter did without test packets
};

struct ReportedTest {
    Health health = Health::Unknown; ///< Blocked: denied by a NetworkPolicy
    QString title; ///< "w1 → w3"
    QString status; ///< fits a cell
    QString result; ///< what was sent, and what happened
    QString pathDetail; ///< "dropped at hop 7 of 10"
    QVector<ReportedHop> hops;
    ReportedDrop drop;
};

struct TestGrid {
    QString title;
    QString detail;
    QString corner;
    QStringList rows;
    QStringList columns;
    /// By row and column: the worst test, with one line of `result` for each of the others. Large clusters
    /// test only some pairs.
    QMap<std::pair<int, int>, ReportedTest> cells;
};

struct NetworkSummary {
    QString totals; ///< empty: the tests were not run
    TestGrid pods;
    TestGrid services;
    QVector<ReportedTest> tests; ///< in the order of the results
    QStringList notChecked; ///< one line per reason
};

NetworkSummary summarizeNetwork(const NetworkResults &results, const CaseFormatter &words);
/// The rule, route or setting; marked as computed unless the node printed it.
QString shownEvidence(const NetworkDrop &drop, const Phrases &phrases);
/// Higher for the test to show first: a failure, and among those one whose drop was located.
int relevanceOf(const ReportedTest &test);

} // namespace gordian
