// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fixes/run/fixrunadvice.h"

#include <QCoreApplication>

namespace gordian::ui {

namespace {

struct Advice {
    Q_DECLARE_TR_FUNCTIONS(FixRunAdvice)
};

QString installAdvice()
{
    return Advice::tr("Install the missing binary on the node, then refresh the preview.");
}

QString rootAdvice()
{
    return Advice::tr("Check the user's privileges with “sudo -l” on the node. On the Connect page, remove "
                      "the node and add it again as root or a user with sudo access.");
}

QString otherRunAdvice()
{
    return Advice::tr(
        "Resume or roll back the unfinished fix on the computer that started it. There, Gordian "
        "lists it at the top of the window.");
}

QString byHand()
{
    return Advice::tr("Follow the manual steps listed for this cause.");
}

QString diagnoseAgain()
{
    return Advice::tr("Refresh the preview to see the node's current state.");
}

} // namespace

QString adviceFor(const Refusal &refusal)
{
    switch (refusal.refusalReason) {
    case RefusalReason::MissingProgram:
        return installAdvice();
    case RefusalReason::NotRoot:
        return rootAdvice();
    case RefusalReason::Busy:
        return otherRunAdvice();
    case RefusalReason::NoSuchFile:
    case RefusalReason::FileAlreadyExists:
    case RefusalReason::CheckFailed:
        return Advice::tr("The node may have changed since the diagnosis. Collect data again.");
    case RefusalReason::ReadNotAllowed:
    case RefusalReason::CannotEdit:
    case RefusalReason::StateQueryFailed:
        return byHand();
    case RefusalReason::QuorumAtRisk:
        return Advice::tr("Fix the other etcd members first, then refresh the preview.");
    case RefusalReason::NothingToDo:
        return Advice::tr("The findings are out of date. Collect data again.");
    case RefusalReason::LastControlPlane:
    case RefusalReason::OtherNode:
    case RefusalReason::Exposed:
    case RefusalReason::QuorumUnknown:
    case RefusalReason::UndeclaredPath:
    case RefusalReason::ProtectedSetting:
        break;
    }
    return {};
}

QString adviceFor(const FixRunError &trouble)
{
    switch (trouble.trouble) {
    case FixErrorCode::ChangedSincePlan:
    case FixErrorCode::CheckFailed:
        return diagnoseAgain();
    case FixErrorCode::NoDiskSpace:
        return Advice::tr("Free up disk space on the node (df -h, df -i), then refresh the preview.");
    case FixErrorCode::Busy:
        return otherRunAdvice();
    case FixErrorCode::CommandFailed:
    case FixErrorCode::CommandTimedOut:
        return Advice::tr("See the output below. Resolve the error and refresh the preview, or follow the "
                          "manual steps for this cause.");
    case FixErrorCode::VerificationFailed:
        return Advice::tr("There may be another problem. Review the findings after data is collected again.");
    case FixErrorCode::NotRunningAgain:
        return Advice::tr("Diagnose the node. When they run again, roll back once more to finish.");
    case FixErrorCode::JournalFailed:
    case FixErrorCode::DownloadFailed:
        return Advice::tr("Free up disk space on this computer, then resume or roll back.");
    case FixErrorCode::UploadFailed:
        return Advice::tr(
            "Check the file on this computer and the free space on the node, then resume or roll back.");
    case FixErrorCode::NotRoot:
        return rootAdvice();
    case FixErrorCode::MissingProgram:
        return installAdvice();
    case FixErrorCode::BackupInvalid:
        return Advice::tr(
            "Manually compare the files on the node with the backup before restoring anything.");
    case FixErrorCode::CommandKilled:
        return Advice::tr("Make sure the node stays up, then refresh the preview.");
    case FixErrorCode::Exposed:
        return Advice::tr("Find out who changed the path and why. Make root its owner, remove write access "
                          "for others, then refresh the preview.");
    }
    return {};
}

} // namespace gordian::ui
