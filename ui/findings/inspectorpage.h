// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What the inspector shows for a component, a node or the whole diagnosis. A plain value built with the
// window's translations; GUI thread. All text is untrusted.

#include "findings/diagnosiscontext.h"
#include "findings/restartbar.h"

#include <QCoreApplication>

namespace gordian::ui {

class InspectorPage {
    Q_DECLARE_TR_FUNCTIONS(InspectorPage)

public:
    /// The summary, unless `subject` is an existing vertex or node.
    static InspectorPage of(const DiagnosisContext &context, const DetailLink &subject);
    /// Problems that the verdict does not cover.
    static QVector<DetailRow> otherIssues(const DiagnosisContext &context);

    DetailLink subject; ///< null: the summary
    QString icon;
    QString title;
    QString subtitle;
    Health health = Health::Unknown;
    QString status;
    RunHistory history;
    DetailLink logs; ///< null if unavailable, as are the next two
    DetailLink terminal;
    DetailLink restart;
    QVector<DetailGroup> groups;

private:
    void describeSummary(const DiagnosisContext &context);
    void describeNode(const DiagnosisContext &context, const NodeRecord &record);
    void describeComponent(const DiagnosisContext &context, const ComponentCard &card);
    void addDependencies(const DiagnosisContext &context, const ComponentCard &card);
    void addChecks(const DiagnosisContext &context, const ComponentCard &card);
    void addUnreachable(const DiagnosisContext &context);
};

} // namespace gordian::ui
