// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Display strings for fixes: objections, states and outcomes.

#include "report/phrases.h"

#include <cstddef>

namespace gordian {

namespace {

// In enum order. %1 is the detail.
const char *const kRefusalReasons[] = {
    QT_TRANSLATE_NOOP("report", "Required binary not found on the node: %1"),
    QT_TRANSLATE_NOOP("report",
                      "Root privileges are required on the node; log in as a user with sudo access"),
    QT_TRANSLATE_NOOP("report", "Another fix on this node has not finished: %1"),
    QT_TRANSLATE_NOOP("report", "File not found: %1"),
    QT_TRANSLATE_NOOP("report", "Already exists: %1"),
    QT_TRANSLATE_NOOP("report", "File not read because it contains secrets or is too large: %1"),
    QT_TRANSLATE_NOOP("report", "Cannot edit the file without affecting other content; edit it manually: %1"),
    QT_TRANSLATE_NOOP("report", "Precondition not met: %1"),
    QT_TRANSLATE_NOOP("report", "Cannot determine how to roll back: %1"),
    QT_TRANSLATE_NOOP("report", "etcd would lose quorum during the fix; members remaining: %1"),
    QT_TRANSLATE_NOOP("report", "Already in the desired state; nothing to do"),
    QT_TRANSLATE_NOOP("report",
                      "No other API server is known to be up (%1): fix the other control plane nodes first, "
                      "or include them in the diagnosis"),
    QT_TRANSLATE_NOOP(
        "report", "A fix on another node is incomplete: %1. Finish it first; nodes are fixed one at a time"),
    QT_TRANSLATE_NOOP("report",
                      "A non-root user can modify a path that the fix would use as root: %1. Make root its "
                      "owner and remove write access for others, or fix the issue manually"),
    QT_TRANSLATE_NOOP("report",
                      "Cannot confirm that etcd keeps quorum because its members are unknown. Diagnose all "
                      "control plane nodes together, or follow the manual steps"),
    QT_TRANSLATE_NOOP("report", "This fix is not allowed to use the path %1. Follow the manual steps"),
    QT_TRANSLATE_NOOP("report",
                      "This fix is not allowed to change the protected setting %1. Follow the manual steps")};
const char *const kFixErrorTexts[] = {
    QT_TRANSLATE_NOOP("report",
                      "The target of this step was left as is because it changed after the plan was created"),
    QT_TRANSLATE_NOOP("report", "No space left on the node for a backup or file: %1"),
    QT_TRANSLATE_NOOP("report", "Another fix on this node has not finished: %1"),
    QT_TRANSLATE_NOOP("report", "Precondition no longer met: %1"),
    QT_TRANSLATE_NOOP("report", "Command failed: %1"),
    QT_TRANSLATE_NOOP("report", "Verification timed out: %1"),
    QT_TRANSLATE_NOOP("report", "Cannot write the fix log on this computer; no further changes will be made"),
    QT_TRANSLATE_NOOP("report", "The user no longer has root privileges on the node; the fix was stopped"),
    QT_TRANSLATE_NOOP("report", "Required binary not found on the node: %1"),
    QT_TRANSLATE_NOOP("report", "The backup is missing or modified and was not restored: %1"),
    QT_TRANSLATE_NOOP("report", "Command timed out and was terminated: %1"),
    QT_TRANSLATE_NOOP("report", "Command interrupted externally, for example by a node reboot: %1"),
    QT_TRANSLATE_NOOP("report", "Skipped a path that a non-root user can now modify: %1"),
    QT_TRANSLATE_NOOP("report", "Download failed: %1"),
    QT_TRANSLATE_NOOP("report", "The changes were undone, but these services have not come back: %1"),
    QT_TRANSLATE_NOOP("report", "Upload failed: %1")};
const char *const kStates[] = {QT_TRANSLATE_NOOP("report", "not started"),
                               QT_TRANSLATE_NOOP("report", "started; no changes recorded"),
                               QT_TRANSLATE_NOOP("report", "applying"),
                               QT_TRANSLATE_NOOP("report", "verifying"),
                               QT_TRANSLATE_NOOP("report", "applied and verified"),
                               QT_TRANSLATE_NOOP("report", "rolling back"),
                               QT_TRANSLATE_NOOP("report", "rolled back"),
                               QT_TRANSLATE_NOOP("report", "partially rolled back: action required"),
                               QT_TRANSLATE_NOOP("report", "abandoned")};
const char *const kActionStates[] = {
    QT_TRANSLATE_NOOP("report", "pending"),   QT_TRANSLATE_NOOP("report", "running"),
    QT_TRANSLATE_NOOP("report", "done"),      QT_TRANSLATE_NOOP("report", "nothing to do"),
    QT_TRANSLATE_NOOP("report", "failed"),    QT_TRANSLATE_NOOP("report", "rolled back"),
    QT_TRANSLATE_NOOP("report", "left as is")};
const char *const kRisks[] = {QT_TRANSLATE_NOOP("report", "low (no service interruption)"),
                              QT_TRANSLATE_NOOP("report", "moderate (requires a restart)"),
                              QT_TRANSLATE_NOOP("report", "high (downtime or data changes)")};

template <typename Code, std::size_t N> const char *wordsOf(const char *const (&table)[N], Code code)
{
    return table[static_cast<std::size_t>(code)];
}

/// With no detail, drop the colon before it too.
QString with(const QString &sentence, const QString &detail)
{
    if (detail.isEmpty() && sentence.endsWith(QLatin1String(": %1"))) {
        return sentence.chopped(4);
    }
    return sentence.contains(QLatin1String("%1")) ? sentence.arg(detail) : sentence;
}

} // namespace

QString Phrases::refusal(const Refusal &refusal) const
{
    if (!refusal.text.isEmpty()) {
        return refusal.text.in(language());
    }
    return with(translate(wordsOf(kRefusalReasons, refusal.refusalReason)), refusal.detail);
}

QString Phrases::trouble(const FixRunError &trouble) const
{
    if (!trouble.text.isEmpty()) {
        return trouble.text.in(language());
    }
    return with(translate(wordsOf(kFixErrorTexts, trouble.trouble)), trouble.detail);
}

QString Phrases::fixRunState(FixRunState code) const
{
    return translate(wordsOf(kStates, code));
}

QString Phrases::actionState(ActionState code) const
{
    return translate(wordsOf(kActionStates, code));
}

QString Phrases::risk(FixRisk code) const
{
    return translate(wordsOf(kRisks, code));
}

} // namespace gordian
