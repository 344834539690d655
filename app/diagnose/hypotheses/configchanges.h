// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Configuration files that changed within the last day, and their settings that differ from the defaults and
// from other nodes. Made for one diagnosis; the catalog and the Impact must outlive it; one thread.

#include "core/fault.h"
#include "diagnose/grading/impact.h"

namespace gordian {

struct ConfigChange {
    QString node;
    const Component *component = nullptr; ///< that reads the file
    const Fact *change = nullptr; ///< its subject is the file, its value the time
    QVector<ErrorMatch> differences;
    bool matchesError = false; ///< the error mentions the file or one of the differences
    bool isOwn = false; ///< the failing component itself reads the file
    std::optional<ErrorMatch> rejected = {}; ///< the only difference that the error mentions

    /// There are few enough differences to name them as a cause.
    bool isNarrow() const;
};

/// "SETTING; SETTING [FILE]", or only the file if too many settings differ.
QString settingsOf(const ConfigChange &change);
/// The first setting that differs, with all differing lines as its value; or else the file.
Fault faultOf(const ConfigChange &change);

/// The differences that the proof of a cause shows. If it shows none, any of them may be the reason: then
/// all.
QVector<ErrorMatch> differencesBehind(const ConfigChange &change, const QVector<Evidence> &proof);

class ConfigChanges {
public:
    ConfigChanges(const ErrorCatalog &catalog, const Impact &impact)
        : m_catalog(catalog),
          m_impact(impact) { }

    /// The change that fits best, among those of the failing component and of what it depends on.
    std::optional<ConfigChange> behind(const Symptom &symptom) const;

private:
    const FactStore &facts() const { return m_catalog.facts(); }
    qint64 ageOf(const Fact &change) const;
    bool isLatest(const ConfigChange &change) const;
    const QVector<ConfigChange> &all() const;
    QVector<const Component *> readersOf(const QString &node, const QString &file) const;
    QVector<ErrorMatch> differencesIn(const QString &node, const QString &file) const;
    bool isOnPeers(const QString &node, const QString &file, QByteArrayView line) const;
    void matchError(ConfigChange &change, const ErrorMatch &error) const;

    const ErrorCatalog &m_catalog;
    const Impact &m_impact;
    mutable std::optional<QVector<ConfigChange>> m_all; ///< the newest first
};

} // namespace gordian
