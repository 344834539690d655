// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// One component on one node: its logs, the files that it reads and its current error. A cheap view; the
// ErrorCatalog must outlive it; one thread.

#include "diagnose/logs/errorcatalog.h"
#include "diagnose/logs/errormatches.h"

namespace gordian {

class Instance {
public:
    Instance(const ErrorCatalog &catalog, QString node, const Component &component);

    /// Why it exited, given what the checks know about it.
    std::optional<ErrorMatch> exitError(Liveness known) const;
    /// The error of this kind that it keeps logging. If it is down, the last one counts even if it has given
    /// up.
    std::optional<ErrorMatch> repeatedError(ErrorPattern::Kind kind, Liveness known) const;
    /// Its objects that are failing in the API: one for each pattern and workload.
    QVector<ErrorMatch> failingObjects() const;
    /// The lines of its current state that show what the error is about. At most three.
    LogTail relatedState(const ErrorMatch &error) const;

    /// One of its probes prints this file.
    bool shows(const QString &file) const;
    /// Its configuration refers to this file.
    bool refersTo(const QString &file) const;

private:
    const FactStore &facts() const { return m_catalog.facts(); }
    TenantText tenantText() const { return facts().tenantTextFor(m_component.id); }
    bool owns(const ParsedArtifact &reading) const;
    bool isAbout(const TailLine &line) const;
    QVector<LogTail> logs() const;
    LogTail events() const;
    QString lastOutputOf(QByteArrayView pod) const;
    LogTail search(const ErrorMatch &error, const QString &pattern) const;

    const ErrorCatalog &m_catalog;
    QString m_node;
    const Component &m_component;
};

} // namespace gordian
