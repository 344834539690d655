// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Why an operation failed: a code that callers branch on, and a detail for the log. No user-facing text here;
// report/phrases.h turns codes into messages. A plain value, any thread.

#include <QMap>
#include <QString>

namespace gordian {

enum class ErrorCode {
    // Files and formats
    FileNotFound,
    FileNotReadable,
    FileNotWritable,
    DiskFull,
    NotAGordianFile,
    NewerFormat, ///< written by a later Gordian; context "version"
    Malformed, ///< context "line", "column" where known
    TooLarge, ///< context "bound", "most": the file read limit that was exceeded
    InUse, ///< another process is writing it; context "holder" if known
    UnrelatedFile, ///< a non-Gordian file exists, and overwriting was not requested
    // Knowledge
    PackInvalid,
    PluginNotLoaded,
    // Access through a kubeconfig; detail: what kubectl printed
    KubectlMissing,
    NoContext,
    CredentialNotApproved, ///< context "path": the kubeconfig; detail: the command or file that it would use
    LoginFailed, ///< context "path": the name of the context
    ApiUnreachable, ///< context "path": the host of the API server
    ObjectNotFound, ///< context "path": the object
    // Work
    NothingToDo,
    CannotEdit, ///< the file's formatting does not allow an edit without unrelated changes
    InvalidAnswer, ///< to an option of a fix; context "path": the answer; detail: the option
    Cancelled,
    Internal,
};

struct Error {
    ErrorCode code = ErrorCode::Internal;
    QString detail; ///< a path or a library's message; never our own text
    QMap<QString, QString> context; ///< named values for the message: "path", "line", "column", ...

    friend bool operator==(const Error &, const Error &) = default;
};

} // namespace gordian
