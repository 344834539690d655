// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "report/summary/relatedrunbooks.h"

#include "core/lists.h"
#include "core/overallhealth.h"
#include "knowledge/runbookindex.h"
#include "match/logrecord.h"
#include "report/document/causepage.h"
#include "report/summary/annotatedtext.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian {

namespace {

constexpr qsizetype kMaxRelated = 3;
constexpr qsizetype kMaxSearchedBytes = 8'192; // from the end of each output

/// The lines of failures first, because a query is cut at its end. The rest says what the operator was doing.
QString queryFor(const Case &investigated, const Diagnosis &diagnosis)
{
    QByteArrayList lines;
    for (const Finding &finding : diagnosis.findings) {
        for (const Evidence &each : isFaulty(finding.health) ? finding.evidence : QVector<Evidence>()) {
            lines += mapped(each.lines, [](const QString &line) { return line.toUtf8(); });
        }
    }
    const bool hasFailures = !lines.isEmpty();
    for (const Artifact &artifact : investigated.artifacts) {
        for (const QByteArray &line : artifact.output.right(kMaxSearchedBytes).split('\n')) {
            if (!hasFailures || logRecord(line).severity >= LogRecord::Severity::Bare) {
                lines += line;
            }
        }
    }
    return mapped(lines,
                  [](const QByteArray &line) {
                      const LogRecord record = logRecord(line);
                      return record.severity == LogRecord::Severity::Trace ? QString::fromUtf8(line)
                                                                           : record.message;
                  })
        .join(u'\n');
}

/// Any long text shares some rare words with some runbook.
bool isAboutKubernetes(const QString &text, const RunbookIndex &runbooks)
{
    static const QRegularExpression word(
        QStringLiteral(R"((?i)kube|etcd|container|\b(?:k[038]s|rke2|cni|helm|pods?|nodes?|cluster)\b)"));
    return text.contains(word) || !runbooks.ofAlertsIn(text).isEmpty();
}

} // namespace

QVector<RelatedRunbook> runbooksForText(const Narrative &narrative, const CaseFormatter &words)
{
    const ReportInput &input = words.input();
    if (!isPastedText(input.investigated) || narrative.situation == Situation::Cause
        || narrative.situation == Situation::Harmless) {
        return {};
    }
    const auto isRuledOut = [&](const CauseRule *runbook) {
        return std::ranges::any_of(input.diagnosis.dismissed, [&](const DismissedCause &each) {
            return each.id == runbook->id && each.why == DismissalReason::Excluded;
        });
    };
    const RunbookIndex &runbooks = input.knowledge.runbooks();
    const QString query = queryFor(input.investigated, input.diagnosis);
    if (narrative.situation == Situation::NotRecognized && !isAboutKubernetes(query, runbooks)) {
        return {};
    }
    auto closest = runbooks.closestTo(query, 2 * kMaxRelated);
    closest.removeIf(isRuledOut);
    return mapped(closest.mid(0, kMaxRelated), [&](const CauseRule *each) {
        return RelatedRunbook{each->id, runbookTitle(input.knowledge, *each, words.phrases())};
    });
}

} // namespace gordian
