// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Builds an Artifact from a probe's frames. Pure functions, any thread.

#include "collect/framereader.h"
#include "core/artifact.h"
#include "core/probe.h"

namespace gordian {

/// The probe details needed to parse its output.
struct RequestedProbe {
    Probe probe;
    QByteArray mark; ///< its sectionMark()
    qint64 cap = 0; ///< effective cap, see fairCaps()
};

/// An output without its section marks.
struct Parts {
    QByteArray output;
    QVector<Section> sections;
    bool notApplicable = false;
    QString note;
    QVector<Omission> omissions;
};

Parts splitIntoParts(const QByteArray &raw, const QByteArray &mark, bool truncatedBefore,
                     bool truncatedAfter);

Artifact answered(const QString &node, const RequestedProbe &question, const Frame &status,
                  const Frame &output);
Artifact notCollected(const QString &node, const Probe &probe, const QString &note);

} // namespace gordian
