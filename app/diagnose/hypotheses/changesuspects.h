// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// Links each change to the failures that depend on it ("Changes" in
// resources/docs/development/architecture.md). Values that point into the assessment and to the symptoms; the
// RuleEvaluator's thread.

#include "diagnose/grading/impact.h"
#include "diagnose/hypotheses/citation.h"

namespace gordian {

/// So many differences can still be named in one cause.
inline constexpr qsizetype kFewDifferences = 4;

/// The changes of one file or API object, or one other change.
struct Suspect {
    QVector<AssessedChange *> changes; ///< the one that an error names most clearly first
    qsizetype cited = 0; ///< how many of them it names as clearly
    Mention mention = Mention::None;
    const StateItem *item = nullptr;
    QString reader; ///< empty: no component reads it
    QStringList broken; ///< the reader's vertices
    QVector<const Symptom *> explained; ///< the failures that depend on the reader
    QVector<const Symptom *> direct; ///< those of the reader itself
    bool seemsHarmless = false; ///< its changes are minor, or a node on which nothing fails has them too
    bool isOnlyWhereReaderFails = false; ///< of one of its changes; a test of a path does not count
    bool isOnWorkingNode = false; ///< nothing fails there by itself
    /// No earlier state is known to have worked, but the file was just modified and few settings stand out.
    bool isRecentEdit = false;
    bool isMinutesOld = false; ///< its file, whatever the reference

    const AssessedChange &first() const { return *changes.first(); }
    bool isSinceWorking() const { return first().isSinceWorking(); }
    bool isEdit() const { return isSinceWorking() || isRecentEdit; }
    bool isReaderDown() const;
    /// So many settings differ that the file was not edited, but replaced.
    bool isReplacement() const;
};

/// Something fails on the node, and not because of a failure elsewhere.
bool failsByItself(const QString &node, const Impact &impact);

/// Sets the reader, the times, the origin and the citation of each change, and whether it is Related or
/// Pending. Returns those that may be a cause, the most likely first.
QVector<Suspect> findSuspects(RuleEvaluator &eval, const ErrorCatalog &catalog, const Impact &impact,
                              const QVector<Symptom> &symptoms, Diagnosis &diagnosis);

} // namespace gordian
