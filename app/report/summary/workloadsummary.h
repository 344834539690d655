// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// The failing workloads in words, grouped by cause, for the window and the reports. Plain values in one
// language; any thread. All text is untrusted.

#include "report/summary/narrative.h"

#include <memory>

namespace gordian {

class CaseFormatter;
namespace kube {
class Store;
}

struct ReportedLink {
    QString object; ///< "Pod shop/web-1"
    QString kind;
    QString name;
    QString status;
    QString icon; ///< a name in resources/icons
};

struct ReportedWorkload {
    QString name; ///< "shop/web"
    QString kind;
    QString space;
    QString status; ///< "0/4"
    QStringList pods; ///< as in ObjectRow::object
    QVector<ReportedLink> chain; ///< the object at fault last
};

struct ReportedGroup {
    QString cause; ///< its ID, if the diagnosis states it
    QString node; ///< of that cause; else of the finding
    bool hasCause = false;
    bool isConfirmed = false;
    bool hasFix = false;
    QString title;
    QString detail; ///< "Pending · shop/web, shop/api"
    QString podCount; ///< "14 pods"; empty without pods
    QString explainedBy; ///< the cause on a node from which it follows, as a sentence
    QString machine; ///< the address of a node that it leads to, if that has not been diagnosed
    QVector<Quote> evidence;
    QVector<ReportedStep> steps;
    QVector<ReportedWorkload> workloads;
};

struct WorkloadSummary {
    QString headline; ///< empty: the case has no API objects
    QString coverage;
    QString others; ///< the pods that do not fail
    bool isComplete = false;
    QVector<ReportedGroup> groups; ///< those with a cause first, then by the number of pods
};

WorkloadSummary summarizeWorkloads(const CaseFormatter &words, const Narrative &narrative);

/// The lists that failed, with their reasons, and the kinds in the input that no rule reads. Usually empty.
QStringList objectGaps(const CaseFormatter &words);
/// What even a complete diagnosis of this case leaves out.
QString notCheckedIn(const CaseFormatter &words);

struct ObjectRow {
    QString object; ///< "Pod shop/web-1"
    QString space;
    QStringList cells;
    QString searchText; ///< in lowercase: also the labels and images
    bool isFailing = false;
};

/// Every pod and event of a case.
struct ObjectTables {
    QStringList podHeads;
    QVector<ObjectRow> pods;
    QStringList eventHeads;
    QVector<ObjectRow> events; ///< the latest first
    QStringList namespaces;
    QStringList controlPlane; ///< the addresses of its nodes
    std::shared_ptr<const kube::Store> store; ///< null without API objects

    /// The fields that the case keeps of it; empty if it has no such object.
    QString yamlOf(const QString &object) const;
};

/// Takes time in proportion to the number of objects.
ObjectTables tabulateObjects(const CaseFormatter &words);

} // namespace gordian
