// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Checks the dependency that a symptom is about against the current state. What can be unmet is data in the
// packs ("Dependencies" in resources/docs/reference/packs.md). Made for one diagnosis; the catalog and the
// Impact must outlive it; one thread.

#include "diagnose/grading/impact.h"

namespace gordian {

class Dependencies {
public:
    Dependencies(const ErrorCatalog &catalog, const Impact &impact) : m_catalog(catalog), m_impact(impact) { }

    /// The file, limit or API object whose `error` pattern, filled with that object's names, matches the
    /// symptom.
    std::optional<ErrorMatch> unmetBy(const Symptom &symptom) const;
    /// A route or firewall rule, on the client or the server, for the address or port that the error failed
    /// to reach.
    std::optional<ErrorMatch> blockingEndpoint(const Symptom &symptom) const;
    /// The component that a line from one of these belongs to.
    QString ownerOf(const ErrorMatch &dependency, const Symptom &symptom) const;

private:
    const FactStore &facts() const { return m_catalog.facts(); }
    const QVector<ErrorMatch> &linesOn(const QString &node, ErrorPattern::Kind kind) const;
    std::optional<ErrorMatch> blocking(const Symptom &symptom, const QString &endpoint) const;
    QStringList addressesOf(const QString &node) const;

    const ErrorCatalog &m_catalog;
    const Impact &m_impact;
    mutable std::map<std::pair<QString, ErrorPattern::Kind>, QVector<ErrorMatch>> m_lines;
};

} // namespace gordian
