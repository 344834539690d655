// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "report/phrases.h"
#include "report/visibletext.h"

#include <algorithm>
#include <iterator>

namespace gordian {

namespace {

/// What happened, and what to do. %1 is the path, %2 the detail.
struct ErrorWords {
    ErrorCode code;
    const char *words;
};
const ErrorWords kErrors[] = {
    {ErrorCode::FileNotFound, QT_TRANSLATE_NOOP("report", "%1 does not exist. Check the path.")},
    {ErrorCode::FileNotReadable,
     QT_TRANSLATE_NOOP("report", "%1 cannot be read: %2. Check its permissions.")},
    {ErrorCode::FileNotWritable,
     QT_TRANSLATE_NOOP("report",
                       "%1 cannot be written: %2. Choose another folder or check its permissions.")},
    {ErrorCode::DiskFull,
     QT_TRANSLATE_NOOP("report",
                       "There is no space left to write %1. Free some, or choose another disk; nothing "
                       "collected is lost while Gordian runs.")},
    {ErrorCode::NotAGordianFile,
     QT_TRANSLATE_NOOP("report",
                       "%1 holds no case: it is neither a case file nor a report with its case embedded.")},
    {ErrorCode::NewerFormat,
     QT_TRANSLATE_NOOP("report", "%1 was written by a later version of Gordian. Update Gordian to open it.")},
    {ErrorCode::Malformed, QT_TRANSLATE_NOOP("report", "%1 is damaged or not what its name says: %2.")},
    {ErrorCode::TooLarge, QT_TRANSLATE_NOOP("report", "%1 is larger than Gordian is ready to open.")},
    {ErrorCode::InUse,
     QT_TRANSLATE_NOOP(
         "report", "%1 is in use: another Gordian writes to it. Close it there, or choose another file.")},
    {ErrorCode::NotOurs,
     QT_TRANSLATE_NOOP("report",
                       "%1 exists and is not Gordian's, or not yours, so it was not replaced. Choose another "
                       "name, or remove "
                       "that file first.")},
    {ErrorCode::PackInvalid,
     QT_TRANSLATE_NOOP("report", "The knowledge pack %1 has mistakes and was left out: %2.")},
    {ErrorCode::PluginNotLoaded, QT_TRANSLATE_NOOP("report", "The plugin %1 could not be loaded: %2.")},
    {ErrorCode::NothingToDo, QT_TRANSLATE_NOOP("report", "There is nothing to do.")},
    {ErrorCode::CannotEdit,
     QT_TRANSLATE_NOOP(
         "report",
         "%1 is written in a way that cannot be changed without touching more: %2. Change it by "
         "hand.")},
    {ErrorCode::Cancelled, QT_TRANSLATE_NOOP("report", "Cancelled.")},
    {ErrorCode::Internal,
     QT_TRANSLATE_NOOP("report", "Something went wrong inside Gordian: %2. Please report it.")},
};

/// Why something was not read or written: Error::context "bound". %2 is "most", a number or a size; where
/// there is none, the word that is wrong.
struct BoundWords {
    const char *bound;
    const char *words;
    bool isSize;
};
const BoundWords kBounds[] = {
    {"bytes", QT_TRANSLATE_NOOP("report", "%1 could not be read, because it is larger than %2."), true},
    {"unpacked", QT_TRANSLATE_NOOP("report", "%1 could not be read, because it unpacks to more than %2."),
     true},
    {"files", QT_TRANSLATE_NOOP("report", "%1 could not be read, because it holds more than %2 files."),
     false},
    {"names", QT_TRANSLATE_NOOP("report", "%1 could not be read, because its file or node names exceed %2."),
     true},
    {"records", QT_TRANSLATE_NOOP("report", "%1 could not be read, because it holds more than %2 records."),
     false},
    {"nodes", QT_TRANSLATE_NOOP("report", "%1 could not be read, because it names more than %2 machines."),
     false},
    {"entries",
     QT_TRANSLATE_NOOP("report", "%1 could not be read, because its aliases unfold to more than %2 entries."),
     false},
    {"levels",
     QT_TRANSLATE_NOOP("report", "%1 could not be read, because it is nested deeper than %2 levels."), false},
    {"itself", QT_TRANSLATE_NOOP("report", "%1 could not be read, because it contains itself."), false},
    {"seconds",
     QT_TRANSLATE_NOOP("report", "%1 could not be read, because reading it took longer than %2 s."), false},
    {"work",
     QT_TRANSLATE_NOOP("report", "%1 could not be read, because reading it would not have come to an end."),
     false},
    {"folder", QT_TRANSLATE_NOOP("report", "%1 could not be read, because it is a folder."), false},
    {"special",
     QT_TRANSLATE_NOOP("report",
                       "%1 could not be read, because it is no file, but a device, a pipe or a socket."),
     false},
    {"unread", QT_TRANSLATE_NOOP("report", "%1 could not be written, because nobody reads from that pipe."),
     false},
    {"record",
     QT_TRANSLATE_NOOP("report", "%1 could not be read, because one of its records is larger than %2."),
     true},
    {"cut",
     QT_TRANSLATE_NOOP("report",
                       "%1 could not be read, because its end is missing. Copy or download it again."),
     false},
    {"caseless",
     QT_TRANSLATE_NOOP("report",
                       "%1 is a report without an embedded case, so Gordian cannot open it. Ask for the case "
                       "file, or for a report exported with the case (--embed-case)."),
     false},
    {"case",
     QT_TRANSLATE_NOOP("report", "%1 is a case, so it was not replaced by a report. Choose another name."),
     false},
    {"address", QT_TRANSLATE_NOOP("report", "\"%2\" is not a valid node address. Write [user@]host[:port]."),
     false},
    {"prose",
     QT_TRANSLATE_NOOP("report",
                       "This reads like words, not like machines. Write [user@]host[:port], one a line, or a "
                       "whole ssh command."),
     false},
    {"command",
     QT_TRANSLATE_NOOP("report", "This ssh command names no machine. Write ssh [options] [user@]host."),
     false},
    {"option",
     QT_TRANSLATE_NOOP(
         "report",
         "Gordian cannot follow the option %2 of this ssh command. Leave it out, or write it into "
         "the SSH configuration."),
     false},
    {"login",
     QT_TRANSLATE_NOOP(
         "report",
         "An address holds no password, since others may see it. Write [user@]%2: the password is "
         "asked for, or read from where --password-fd says."),
     false},
    {"listed",
     QT_TRANSLATE_NOOP("report",
                       "%1 names no machine, so this may be no inventory. Write [user@]host[:port] there, or "
                       "name another file."),
     false},
    {"unsure",
     QT_TRANSLATE_NOOP("report",
                       "%1 may be no list of machines: something in it could as well be a password. If it is "
                       "one, write user@host there."),
     false},
    {"stale",
     QT_TRANSLATE_NOOP(
         "report",
         "Fixes and restarts need current evidence, but the evidence for %1 is out of date or comes from a "
         "file. Examine that node again or remove it from the case, then select the fix again."),
     false},
    {"unplayed",
     QT_TRANSLATE_NOOP(
         "report",
         "On this system the demo is a recorded case, which cannot be mended. Mending real nodes works."),
     false},
    {"elsewhere",
     QT_TRANSLATE_NOOP("report", "--local is for a node itself, and nodes run Linux. Name one: user@host."),
     false},
    {"indirect", QT_TRANSLATE_NOOP("report", "%1 is not read as it is. Give Gordian what this prints: %2"),
     false},
    {"nobody", QT_TRANSLATE_NOOP("report", "%1 names no machines."), false},
    {"encrypted",
     QT_TRANSLATE_NOOP("report", "%1 is encrypted. Decrypt it first: ansible-vault view FILE > hosts.ini"),
     false},
    {"port", QT_TRANSLATE_NOOP("report", "%1: \"%2\" is not a port. Write a number from 1 to 65535."), false},
    {"range", QT_TRANSLATE_NOOP("report", "%1 holds a range that is none. Write it as [1:9] or [a:f]."),
     false},
    {"repacked", QT_TRANSLATE_NOOP("report", "%1 is packed more than once. Unpack it first."), false},
    {"textless",
     QT_TRANSLATE_NOOP(
         "report",
         "%1 holds no text that could be examined. If there are archives inside, unpack them first."),
     false},
    {"silent",
     QT_TRANSLATE_NOOP("report",
                       "There is no input: standard input is closed. Name a file, or pipe text in."),
     false},
};

/// One line, whatever a file's name holds: a second one could pass for Gordian's words.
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
                     [&](const BoundWords &each) { return reached == QLatin1String(each.bound); });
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
        return translate(QT_TRANSLATE_NOOP("report", "Another repair is under way: %1. Let it end first."))
            .arg(place(error));
    }
    if (const QString words = bound(error); !words.isEmpty()) {
        return words;
    }
    const QString detail = visibleLine(error.detail);
    for (const ErrorWords &candidate : kErrors) {
        if (candidate.code == error.code) {
            QString words = translate(candidate.words);
            if (place(error) == detail) {
                words.remove(QLatin1String(": %2")); // nothing is known but the place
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
