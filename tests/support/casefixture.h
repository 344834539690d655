// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Finds and reads the cases stored next to causes and checks in plugins/ (resources/docs/reference/packs.md,
// "Fixtures"). Free functions.

#include "core/case.h"
#include "core/result.h"
#include "kube/kinds.h"

#include <QString>
#include <QStringList>
#include <QVector>

namespace gordian::test {

/// Files next to causes (plugins/*/causes/*) and checks that match a glob; sorted.
QStringList caseFiles(const QString &pattern);
/// Directory of a cause and its cases; empty if none.
QString causeDirectory(const QString &cause);

/// The lines of a store for a YAML list of manifests, which are all that the cluster has.
QByteArray storedManifests(const QByteArray &yaml, kube::Purpose purpose);

/// The error names the invalid line.
Result<Case> readCaseFixture(const QString &path);
/// The same for the text of a fixture.
Result<Case> parseCaseFixture(const QByteArray &text);

/// One case from a check's file, with the expected result.
struct CheckFixture {
    QString name; ///< a sentence
    QString health; ///< "healthy", "degraded", "failed", "unknown", or "none": it does not apply
    Case inspected;
};

/// All cases in a check's file. Text before the first case is prepended to each.
Result<QVector<CheckFixture>> readCheckFixtures(const QString &path);

} // namespace gordian::test
