// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "report/phrases.h"
#include "report/visibletext.h"

#include <algorithm>
#include <iterator>

namespace gordian {

namespace {

/// What happened, and what to do. %1 is the path, %2 the detail.
struct ErrorPhrase {
    ErrorCode code;
    const char *words;
};
const ErrorPhrase kErrors[] = {
    {ErrorCode::FileNotFound, QT_TRANSLATE_NOOP("report", "%1 does not exist. Check the path.")},
    {ErrorCode::FileNotReadable, QT_TRANSLATE_NOOP("report", "Cannot read %1: %2. Check its permissions.")},
    {ErrorCode::FileNotWritable,
     QT_TRANSLATE_NOOP("report", "Cannot write %1: %2. Check permissions or choose another directory.")},
    {ErrorCode::DiskFull,
     QT_TRANSLATE_NOOP("report",
                       "No space left to write %1. Free up space or choose another disk; collected data is "
                       "kept while Gordian is running.")},
    {ErrorCode::NotAGordianFile,
     QT_TRANSLATE_NOOP("report", "%1 is not a case file or a report with an embedded case.")},
    {ErrorCode::NewerFormat,
     QT_TRANSLATE_NOOP("report", "%1 was created by a newer version of Gordian. Update Gordian to open it.")},
    {ErrorCode::Malformed, QT_TRANSLATE_NOOP("report", "%1 is corrupted or in the wrong format: %2.")},
    {ErrorCode::TooLarge, QT_TRANSLATE_NOOP("report", "%1 is too large to open.")},
    {ErrorCode::InUse,
     QT_TRANSLATE_NOOP("report",
                       "%1 is in use by another Gordian instance. Close it there or choose another file.")},
    {ErrorCode::UnrelatedFile,
     QT_TRANSLATE_NOOP("report",
                       "%1 was not overwritten: it is not a Gordian file or you do not own it. Choose "
                       "another name or remove the file.")},
    {ErrorCode::PackInvalid, QT_TRANSLATE_NOOP("report", "Skipped invalid knowledge pack %1: %2.")},
    {ErrorCode::PluginNotLoaded, QT_TRANSLATE_NOOP("report", "Cannot load plugin %1: %2.")},
    {ErrorCode::KubectlMissing,
     QT_TRANSLATE_NOOP("report",
                       "kubectl is not installed. Install it, or specify the nodes to diagnose over SSH.")},
    {ErrorCode::NoContext,
     QT_TRANSLATE_NOOP("report",
                       "kubectl has no context to use: %2. Choose one with --context, or specify the nodes "
                       "to diagnose over SSH.")},
    {ErrorCode::CredentialNotApproved,
     QT_TRANSLATE_NOOP("report",
                       "To log in, %1 runs or reads this on your computer: %2. If you trust it, pass that "
                       "text to --allow-command.")},
    {ErrorCode::LoginFailed,
     QT_TRANSLATE_NOOP("report",
                       "Cannot log in to %1: %2. Log in again, or diagnose a control plane node over SSH.")},
    {ErrorCode::ApiUnreachable,
     QT_TRANSLATE_NOOP(
         "report",
         "Cannot reach the API server: %2. Diagnose a control plane node over SSH: gordianctl diagnose %1")},
    {ErrorCode::ObjectNotFound,
     QT_TRANSLATE_NOOP("report", "%1 does not exist. Check its name and --namespace.")},
    {ErrorCode::NothingToDo, QT_TRANSLATE_NOOP("report", "There is nothing to do.")},
    {ErrorCode::CannotEdit,
     QT_TRANSLATE_NOOP("report", "Cannot edit %1 without affecting other content: %2. Edit it manually.")},
    {ErrorCode::InvalidAnswer,
     QT_TRANSLATE_NOOP("report", "“%1” is not a valid answer for %2. No changes were made.")},
    {ErrorCode::Cancelled, QT_TRANSLATE_NOOP("report", "Canceled.")},
    {ErrorCode::Internal, QT_TRANSLATE_NOOP("report", "Internal Gordian error: %2. Please report it.")},
};

/// Why a read or write was refused: Error::context "bound". %2 is "most", a number or size, or the offending
/// word if there is no limit.
struct LimitPhrase {
    const char *bound;
    const char *words;
    bool isSize;
};
const LimitPhrase kBounds[] = {
    {"bytes", QT_TRANSLATE_NOOP("report", "Cannot read %1: size exceeds %2."), true},
    {"unpacked", QT_TRANSLATE_NOOP("report", "Cannot read %1: uncompressed size exceeds %2."), true},
    {"files", QT_TRANSLATE_NOOP("report", "Cannot read %1: more than %2 files."), false},
    {"names", QT_TRANSLATE_NOOP("report", "Cannot read %1: file or node names exceed %2."), true},
    {"records", QT_TRANSLATE_NOOP("report", "Cannot read %1: more than %2 records."), false},
    {"nodes", QT_TRANSLATE_NOOP("report", "Cannot read %1: more than %2 nodes."), false},
    {"entries", QT_TRANSLATE_NOOP("report", "Cannot read %1: aliases expand to more than %2 entries."),
     false},
    {"levels", QT_TRANSLATE_NOOP("report", "Cannot read %1: nesting exceeds %2 levels."), false},
    {"itself", QT_TRANSLATE_NOOP("report", "Cannot read %1: circular reference."), false},
    {"seconds", QT_TRANSLATE_NOOP("report", "Cannot read %1: timed out after %2 s."), false},
    {"work", QT_TRANSLATE_NOOP("report", "Cannot read %1: processing limit exceeded."), false},
    {"cluster-name",
     QT_TRANSLATE_NOOP("report",
                       "A cluster name must have 1 to 63 letters, digits, dots, hyphens or underscores, and "
                       "start with a letter or digit."),
     false},
    {"cluster-exists", QT_TRANSLATE_NOOP("report", "A cluster named %2 already exists."), false},
    {"cluster-missing", QT_TRANSLATE_NOOP("report", "There is no saved cluster named %2."), false},
    {"cluster-damaged",
     QT_TRANSLATE_NOOP(
         "report",
         "The file of cluster %2 is damaged. Its nodes, schedule and intact checks are used, and the "
         "file is kept under another name before it is changed."),
     false},
    {"baseline-unusable",
     QT_TRANSLATE_NOOP("report",
                       "%2 is damaged or belongs to another cluster, and is ignored. The next healthy check "
                       "becomes the baseline."),
     false},
    {"webhook-url",
     QT_TRANSLATE_NOOP("report", "The webhook must be one URL that starts with https:// or http://."), false},
    {"webhook-failed",
     QT_TRANSLATE_NOOP("report", "The webhook was not delivered (%2). New findings are sent once it works."),
     false},
    {"cluster-nodes",
     QT_TRANSLATE_NOOP("report", "Only nodes that are reached over SSH can be saved as a cluster."), false},
    {"directory", QT_TRANSLATE_NOOP("report", "Cannot read %1: it is a directory."), false},
    {"special",
     QT_TRANSLATE_NOOP("report", "Cannot read %1: it is a device, pipe or socket, not a regular file."),
     false},
    {"unread", QT_TRANSLATE_NOOP("report", "Cannot write %1: no process is reading from the pipe."), false},
    {"record", QT_TRANSLATE_NOOP("report", "Cannot read %1: a record exceeds %2."), true},
    {"cut", QT_TRANSLATE_NOOP("report", "Cannot read %1: the file is truncated. Copy or download it again."),
     false},
    {"caseless",
     QT_TRANSLATE_NOOP("report",
                       "Cannot open %1: the report has no embedded case. Ask for the case file, or for a "
                       "report that includes raw data (--embed-case)."),
     false},
    {"case", QT_TRANSLATE_NOOP("report", "Cannot overwrite case file %1 with a report. Choose another name."),
     false},
    {"second-case",
     QT_TRANSLATE_NOOP("report",
                       "%1 is a second case. Open one at a time, or use gordianctl compare to see how they "
                       "differ."),
     false},
    {"address", QT_TRANSLATE_NOOP("report", "\"%2\" is not a valid node address. Use [user@]host[:port]."),
     false},
    {"prose",
     QT_TRANSLATE_NOOP("report",
                       "This does not look like a node list. Enter one [user@]host[:port] per line, or a "
                       "full ssh command."),
     false},
    {"command", QT_TRANSLATE_NOOP("report", "The ssh command has no host. Use ssh [options] [user@]host."),
     false},
    {"option",
     QT_TRANSLATE_NOOP("report", "Unsupported ssh option %2. Remove it or move it to the SSH config."),
     false},
    {"login",
     QT_TRANSLATE_NOOP("report",
                       "Do not put a password in the address, where others may see it. Use [user@]%2 and "
                       "provide the password at the prompt or with --password-fd."),
     false},
    {"listed",
     QT_TRANSLATE_NOOP("report",
                       "%1 lists no nodes and may not be an inventory. Add [user@]host[:port] entries or "
                       "specify another file."),
     false},
    {"unsure",
     QT_TRANSLATE_NOOP("report",
                       "%1 may not be a node list: an entry could be a password. If it is a node list, use "
                       "the user@host format."),
     false},
    {"stale",
     QT_TRANSLATE_NOOP(
         "report",
         "Fixes and restarts require current data, but the data for %1 is stale or comes from a file. "
         "Diagnose that node again or remove it from the case, then select the fix again."),
     false},
    {"unplayed",
     QT_TRANSLATE_NOOP("report",
                       "On this system the demo is a recording, so fixes cannot be applied to it. Fixes work "
                       "on real nodes."),
     false},
    {"elsewhere",
     QT_TRANSLATE_NOOP("report", "--local works only on a Linux node. Specify a node as user@host."), false},
    {"indirect", QT_TRANSLATE_NOOP("report", "Cannot read %1 directly. Use the output of: %2"), false},
    {"nobody", QT_TRANSLATE_NOOP("report", "No nodes found in %1."), false},
    {"encrypted",
     QT_TRANSLATE_NOOP("report", "%1 is encrypted. Use the output of ansible-inventory --list instead."),
     false},
    {"port", QT_TRANSLATE_NOOP("report", "%1: invalid port \"%2\". Use a number from 1 to 65535."), false},
    {"range", QT_TRANSLATE_NOOP("report", "Invalid range in %1. Use the format [1:9] or [a:f]."), false},
    {"repacked", QT_TRANSLATE_NOOP("report", "%1 is a nested archive. Extract it first."), false},
    {"textless",
     QT_TRANSLATE_NOOP("report", "%1 contains no text to analyze. Extract any nested archives first."),
     false},
    {"silent", QT_TRANSLATE_NOOP("report", "No input: stdin is closed. Specify a file or pipe in text."),
     false},
};

/// Always one line: a newline in a file name could spoof a message from Gordian.
QString place(const Error &error)
{
    const QString line = error.context.value(QStringLiteral("line"));
    const QString path = visibleLine(error.context.value(QStringLiteral("path"), error.detail));
    return line.isEmpty() ? path : QStringLiteral("%1:%2").arg(path, line);
}

} // namespace

QString Phrases::bound(const Error &error) const
{
    const QString reached = error.context.value(QStringLiteral("bound"));
    const auto *const found =
        std::find_if(std::begin(kBounds), std::end(kBounds),
                     [&](const LimitPhrase &each) { return reached == QLatin1String(each.bound); });
    if (found == std::end(kBounds)) {
        return {};
    }
    const QString words = translate(found->words);
    const QString most = error.context.value(QStringLiteral("most"));
    const QString second = most.isEmpty() ? visibleLine(error.detail)
        : found->isSize                   ? bytes(most.toLongLong())
                                          : number(most.toLongLong());
    if (!words.contains(QLatin1String("%1"))) {
        return QString(words).replace(QLatin1String("%2"), second);
    }
    return words.contains(QLatin1String("%2")) ? words.arg(place(error), second) : words.arg(place(error));
}

QString Phrases::error(const Error &error) const
{
    if (error.context.contains(QStringLiteral("inUse"))) {
        return translate(
                   QT_TRANSLATE_NOOP("report", "Another fix is in progress: %1. Wait for it to finish."))
            .arg(place(error));
    }
    if (const QString words = bound(error); !words.isEmpty()) {
        return words;
    }
    const QString detail = visibleLine(error.detail);
    for (const ErrorPhrase &candidate : kErrors) {
        if (candidate.code == error.code) {
            QString words = translate(candidate.words);
            if (place(error) == detail) {
                words.remove(QLatin1String(": %2")); // only the path is known
            }
            const bool wantsDetail = words.contains(QLatin1String("%2"));
            // One call, so that a '%2' inside a path is not taken for a placeholder.
            return wantsDetail && words.contains(QLatin1String("%1")) ? words.arg(place(error), detail)
                : wantsDetail                         ? words.replace(QLatin1String("%2"), detail)
                : words.contains(QLatin1String("%1")) ? words.arg(place(error))
                                                      : words;
        }
    }
    return detail;
}

} // namespace gordian
