// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/frame/framestate.h"

#include "shared/currentnarrative.h"
#include "shared/language.h"
#include "shared/summary.h"

#include "demo/recordeddemos.h"
#include "overview/overview.h"
#include "report/summary/headline.h"
#include "session/investigation.h"

#include <QCoreApplication>

#include <algorithm>

namespace gordian::ui {

namespace {

bool isPastedText(const Case &shown)
{
    return std::ranges::all_of(shown.nodes, [](const NodeRecord &record) {
        return record.node.origin == NodeOrigin::Pasted && record.distribution.isEmpty();
    });
}

bool hasOutput(const Case &shown)
{
    return std::ranges::any_of(shown.artifacts, &Artifact::answered);
}

StepState::Progress doneIf(bool isDone)
{
    return isDone ? StepState::Progress::Done : StepState::Progress::Pending;
}

StepState connectStep(const Investigation &investigation)
{
    if (!investigation.questions().isEmpty()) {
        return {StepState::Progress::NeedsInput, QCoreApplication::translate("FrameState", "needs input")};
    }
    const auto hasLoggedIn = [](const NodeRecord &record) {
        return record.node.via != Via::Offline && !record.account.isEmpty();
    };
    return {doneIf(std::ranges::any_of(investigation.currentCase().nodes, hasLoggedIn)), {}};
}

StepState collectStep(const Investigation &investigation)
{
    if (investigation.isCollecting()) {
        return {StepState::Progress::Pending, QCoreApplication::translate("FrameState", "in progress")};
    }
    if (wasStopped(investigation.currentCase())) {
        return {StepState::Progress::Pending, QCoreApplication::translate("FrameState", "stopped")};
    }
    return {doneIf(hasOutput(investigation.currentCase())), {}};
}

StepState diagnosisStep(const Narrative &narrative)
{
    const int count = int(narrative.causes.size());
    return {doneIf(narrative.situation == Situation::Cause || narrative.situation == Situation::Healthy),
            count > 0 ? QCoreApplication::translate("FrameState", "%n cause(s)", nullptr, count) : QString()};
}

StepState fixStep(const Case &shown, const QVector<ReportedCause> &causes)
{
    if (causes.isEmpty()) {
        return {doneIf(!shown.fixRuns.isEmpty() && shown.fixRuns.last().state == FixRunState::Applied), {}};
    }
    const bool canFix = std::ranges::any_of(causes, [](const ReportedCause &cause) {
        return !cause.fixes.isEmpty() || !cause.recovery.isEmpty();
    });
    return {StepState::Progress::Pending,
            canFix ? QCoreApplication::translate("FrameState", "available") : QString()};
}

QVector<Page> viewsWithData(const Case &shown, const Diagnosis &diagnosis)
{
    QVector<Page> views;
    if (hasBegun(shown)) {
        views << Page::Findings;
    }
    if (hasOutput(shown) && !isPastedText(shown)) {
        views << Page::Overview << Page::Changes << Page::Network;
    }
    if (hasOutput(shown) && !isPastedText(shown) && !hasOnlyObjects(shown)) {
        views << Page::Maintenance;
    }
    if (diagnosis.workloads) {
        views << Page::Workloads;
    }
    if (!diagnosis.timeline.isEmpty()) {
        views << Page::Timeline;
    }
    if (hasOutput(shown)) {
        views << Page::Logs;
    }
    return views;
}

QString collectionText(const Investigation &investigation)
{
    const Case &shown = investigation.currentCase();
    if (investigation.isCollecting()) {
        return QCoreApplication::translate("FrameState", "Collecting…");
    }
    if (isPastedText(shown) || !hasOutput(shown)) {
        return {};
    }
    const QDateTime last =
        std::ranges::max_element(shown.artifacts, {}, &Artifact::collectedAt)->collectedAt.toLocalTime();
    if (!last.isValid()) {
        return {};
    }
    const QString time =
        last.toString(last.date() == QDate::currentDate() ? QStringLiteral("HH:mm:ss")
                                                          : QStringLiteral("yyyy-MM-dd HH:mm"));
    const auto notRun = std::ranges::count_if(shown.artifacts, wasCancelled);
    return (wasStopped(shown) ? QCoreApplication::translate("FrameState", "Stopped %1")
                              : QCoreApplication::translate("FrameState", "Collected %1"))
               .arg(time)
        + QStringLiteral(" · ")
        + QCoreApplication::translate("FrameState", "%n command(s)", nullptr,
                                      int(shown.artifacts.size() - notRun));
}

QString clusterDetail(const Investigation &investigation)
{
    const Case &shown = investigation.currentCase();
    const QString software = softwareOf(shown, investigation.diagnosis(), investigation.knowledge());
    const auto machines =
        std::ranges::count_if(shown.nodes, [](const NodeRecord &each) { return !each.api; });
    const QString nodes = machines == 0
        ? QCoreApplication::translate("FrameState", "Through a kubeconfig")
        : QCoreApplication::translate("FrameState", "%n node(s)", nullptr, int(machines));
    return software.isEmpty() ? nodes : software + QStringLiteral(" · ") + nodes;
}

} // namespace

FrameState frameStateOf(const Investigation &investigation, const Language &language)
{
    const Case &shown = investigation.currentCase();
    FrameState state;
    if (shown.nodes.isEmpty()) {
        return state;
    }
    const Narrative narrative = currentNarrative(investigation, language);
    if (isPastedText(shown)) {
        state.name = QCoreApplication::translate("FrameState", "Pasted text");
        state.detail = QCoreApplication::translate("FrameState", "not connected");
    } else {
        state.name = nodeName(shown, shown.nodes.first().node.id);
        if (const int others = int(shown.nodes.size()) - 1; others > 0) {
            state.name =
                QCoreApplication::translate("FrameState", "%1 and %n more", nullptr, others).arg(state.name);
        }
        state.detail = clusterDetail(investigation);
        state.health = narrative.headline.health;
    }
    state.steps = {connectStep(investigation), collectStep(investigation), diagnosisStep(narrative),
                   fixStep(shown, narrative.causes), StepState()};
    state.views = viewsWithData(shown, investigation.diagnosis());
    for (const NodeRecord &record : shown.nodes) {
        if (record.node.via != Via::Offline) {
            state.liveNodes << record.node.id;
        }
        if (record.node.via == Via::Ssh && state.addresses.isEmpty()) {
            state.addresses = record.node.endpoint.display();
        }
    }
    if (const int others = int(state.liveNodes.size()) - 1; others > 0 && !state.addresses.isEmpty()) {
        state.addresses =
            QCoreApplication::translate("FrameState", "%1 and %n more", nullptr, others).arg(state.addresses);
    }
    if (isRecordedDemo(shown)) {
        state.name = QCoreApplication::translate("FrameState", "Demo recording");
    }
    state.collection = collectionText(investigation);
    state.canCheckAgain = !state.liveNodes.isEmpty() && hasBegun(shown) && !investigation.isCollecting();
    return state;
}

} // namespace gordian::ui
