// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What a person has to decide before a fix or a recovery can be planned, and the answers. Plain values and
// pure functions, any thread.

#include "core/text/localizedtext.h"

#include <QStringList>
#include <QVector>

namespace gordian {

/// Values by name: the answers to options, and what the inspection of a recovery prints.
using Labels = QMap<QString, QString>;

struct FixOption {
    QString id; ///< the placeholder is {option.ID}
    LocalizedText title; ///< the question
    bool isRequired = false;
    QStringList candidates = {}; ///< untrusted; found by the diagnosis
    Labels notes = {}; ///< untrusted; by candidate, such as its size. In a pack: "" -> the fact that has them
    /// A regular expression for a whole answer. Without it, the answer must be a candidate, if there are any.
    QString pattern = {};
    bool isFile = false; ///< the user names a file on the workstation, and its contents are the answer
    QString value = {}; ///< the diagnosis knows the answer, so nothing is asked
    bool isSecret = false; ///< the answer is never shown or saved; the placeholder becomes kSecretFile

    bool accepts(const QString &answer) const;

    friend bool operator==(const FixOption &, const FixOption &) = default;
};

/// Where a command finds the secret answer. Only root can read it, until the command has ended.
inline constexpr QLatin1String kSecretFile("\"$KEEP/secret\"");

/// "option.ID"
QString placeholderOf(const FixOption &option);

} // namespace gordian
