// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "remedy/effect.h"

#include "core/lists.h"
#include "core/overallhealth.h"
#include "core/vertexstate.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian {

namespace {

bool hasBlindSpot(const Coverage &coverage, const QString &node)
{
    return std::ranges::any_of(coverage.gaps, [&](const CoverageGap &gap) {
        return gap.probe.isEmpty()
            ? gap.node == node
            : gap.couldChangeVerdict && isCutShort(gap.reason) && (node.isEmpty() || gap.node == node);
    });
}

QVector<const CauseVerdict *> causesBehind(const QVector<Prediction> &symptoms, const Diagnosis &diagnosis)
{
    QVector<const CauseVerdict *> causes;
    for (const CauseVerdict &cause : diagnosis.causes) {
        const auto isExplained = [&](const Prediction &each) {
            return cause.explains.contains(each.finding);
        };
        if (isStatedCause(cause) && std::ranges::any_of(symptoms, isExplained)) {
            causes << &cause;
        }
    }
    return causes;
}

/// A known cause stands for its error. A cause that is only a difference does not, since any revert ends it.
QStringList errorsOf(const QVector<const CauseVerdict *> &causes)
{
    static const QRegularExpression varying(QStringLiteral(R"(\w*\d\w*)"));
    QStringList errors;
    for (const CauseVerdict *cause : causes) {
        const bool isDifference = !cause->changes.isEmpty() && cause->confidence != Confidence::Confirmed;
        const QString error = !cause->fault.error.isEmpty() || isDifference
            ? cause->fault.error
            : QString(cause->id + u' ' + cause->fault.object.name);
        errors += error.isEmpty() ? QStringList() : QStringList{QString(error).remove(varying)};
    }
    return errors;
}

/// A wrong value changes the error too.
bool isBlamed(const Change &change, const Diagnosis &now)
{
    return change.object.kind != ObjectKind::File
        && std::ranges::any_of(now.causes, [&](const CauseVerdict &cause) {
               const bool isHere = cause.editor
                   && (cause.editor->draft.node.isEmpty() || cause.editor->draft.node == change.node);
               return isStatedCause(cause) && isHere && cause.editor->draft.object == change.object;
           });
}

} // namespace

PredictionResults checkPredictions(const QVector<Prediction> &predicted, const Diagnosis &now)
{
    PredictionResults result;
    for (const Prediction &each : predicted) {
        const Finding *finding = findBy(now.findings, each.finding, findingKey);
        if (!finding) {
            // A finding about an error exists only while that is logged, so its absence counts only if the
            // node's output was read.
            (hasBlindSpot(now.coverage, each.finding.section(u'/', 0, -2)) ? result.unchecked
                                                                           : result.cleared)
                .append(each);
        } else if (finding->health == Health::Healthy || finding->reason == UnknownReason::NotApplicable) {
            result.cleared.append(each);
        } else {
            (isFaulty(finding->health) ? result.left : result.unchecked).append(each);
        }
    }
    return result;
}

FixGoal goalOfFix(const Fix &fix, const QString &cause, const QStringList &clears, const Diagnosis &before)
{
    FixGoal goal{cause, {}, {}, {}, {}, fix.changes};
    for (const QString &key : clears) {
        const Finding *finding = findBy(before.findings, key, findingKey);
        goal.awaited.append({key, finding ? finding->says : LocalizedText()});
    }
    const bool awaitsAll = clears.isEmpty() && fix.reverts.isEmpty() && fix.trial != Trial::None;
    // A failing workload is only a warning, and with nothing to await, any change would seem to have helped.
    const bool awaitsWarnings = fix.trial == Trial::MustHelp
        && !findBy(before.causes, cause, &CauseVerdict::id)
        && !findBy(before.findings, Health::Failed, &Finding::health);
    for (const Finding &finding : before.findings) {
        if (finding.health == Health::Failed) {
            goal.failures << findingKey(finding);
        }
        if (awaitsAll && finding.health == (awaitsWarnings ? Health::Degraded : Health::Failed)) {
            goal.awaited.append({findingKey(finding), finding.says});
        }
    }
    goal.errors = errorsOf(causesBehind(goal.awaited, before));
    return goal;
}

FixEffect effectOf(const FixGoal &goal, const Diagnosis &now)
{
    FixEffect effect;
    effect.symptoms = checkPredictions(goal.awaited, now);
    const PredictionResults &symptoms = effect.symptoms;
    bool stillFails = false;
    for (const Finding &finding : now.findings) {
        const QString key = findingKey(finding);
        if (finding.health == Health::Failed && findBy(goal.awaited, key, &Prediction::finding)) {
            stillFails = true;
        } else if (finding.health == Health::Failed && !goal.failures.contains(key)) {
            effect.appeared.append({key, finding.says});
        }
    }
    effect.isCauseGone = std::ranges::none_of(now.causes, [&](const CauseVerdict &cause) {
        return cause.id == goal.cause && !goal.otherNodes.contains(cause.node);
    });
    const QStringList errors = errorsOf(causesBehind(symptoms.left + effect.appeared, now));
    effect.hasNextError = !goal.errors.isEmpty() && !errors.isEmpty()
        && std::ranges::none_of(errors, [&](const QString &each) { return goal.errors.contains(each); });
    const bool hasHelped = (!symptoms.cleared.isEmpty() || effect.hasNextError)
        && std::ranges::none_of(goal.changes, [&](const Change &each) { return isBlamed(each, now); });
    const bool isQuiet =
        effect.isCauseGone && !stillFails && symptoms.unchecked.isEmpty() && effect.appeared.isEmpty();
    effect.outcome = isQuiet && (hasHelped || symptoms.left.isEmpty()) ? FixOutcome::Resolved
        : hasHelped                                                    ? FixOutcome::Progress
        : effect.appeared.isEmpty()                                    ? FixOutcome::NoEffect
                                                                       : FixOutcome::Worse;
    return effect;
}

} // namespace gordian
