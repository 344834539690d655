// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Display strings for codes: health, reasons, connection failures, privileges. Shared by the GUI, reports and
// CLI for consistent wording. One object per language, independent of the GUI's; immutable; any thread.

#include "core/artifact.h"
#include "core/connection.h"
#include "core/diagnosis.h"
#include "core/error.h"
#include "core/fixing/fixrun.h"

#include <QString>

#include <memory>

namespace gordian {

class Phrases {
public:
    /// "en" or "ru"; anything else is English.
    explicit Phrases(const QString &language);
    ~Phrases();
    Q_DISABLE_COPY_MOVE(Phrases)

    QString language() const;
    QString health(Health code) const;
    QString confidence(Confidence code) const;
    QString precedence(Precedence code) const; ///< why a cause ranks below the previous one
    QString cycleKind(CycleKind code) const;
    QString dismissal(const DismissedCause &cause) const; ///< why it is dismissed
    QString reason(UnknownReason code) const;
    QString gap(const CoverageGap &gap) const; ///< why output is missing; any path is untrusted
    QString error(const Error &error) const; ///< what happened and what to do
    QString connectState(ConnectState code) const;
    QString privilege(Privilege code) const;
    QString timelineKind(TimelineKind code) const;
    QString artifactState(ArtifactState code) const;
    QString role(NodeRole code) const;
    /// The headline when no cause was found: the failures, if any.
    QString overall(const Diagnosis &diagnosis) const;
    QString reason(const NextProbe &question) const; ///< why to run it

    QString unfinished() const; ///< for a case saved during collection

    struct Explanation {
        QString title; ///< what happened: "cp-1 refused the connection on port 22"
        QString detail; ///< lists, server message; may be empty; untrusted
        QString advice; ///< what to do
    };
    Explanation failure(const ConnectFailure &failure) const;
    QStringList way(const NodeRoute &way) const; ///< target host first; untrusted
    QString leftOut(const SkippedHost &left) const; ///< hostile
    QString refusal(const Refusal &refusal) const; ///< hostile
    QString trouble(const FixRunError &trouble) const; ///< hostile
    QString fixRunState(FixRunState code) const;
    QString actionState(ActionState code) const;
    QString risk(FixRisk code) const;
    /// The sudoers lines to ask the node's administrator for, for `account`.
    QString sudoersLines(const QString &account) const;
    /// Localized decimal and binary sizes, durations and timestamps.
    QString number(qint64 count) const;
    QString bytes(qint64 count) const;
    QString duration(qint64 milliseconds) const;
    QString timePoint(const QDateTime &timePoint) const; ///< to the second, in UTC

    QString translate(const char *source) const; ///< in context "report"
    /// Same for literals: lupdate would mistake the name above for Qt's and miss the marker inside.
    QString say(const char *marked) const { return translate(marked); }

private:
    QString bound(const Error &error) const; ///< the limit reached; empty: none

    struct Private;
    std::unique_ptr<Private> d;
};

} // namespace gordian
