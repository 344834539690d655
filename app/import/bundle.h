// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Reads archives or directories from other tools (sos report, troubleshoot's support bundle, crashd, `kubectl
// cluster-info dump`, custom). Nothing is written to disk, links are not followed, files that contain only
// secrets are skipped, and sizes are bounded before they are trusted. Plain functions, any thread.

#include "core/case.h"
#include "core/probe.h"
#include "core/result.h"

#include <chrono>

namespace gordian {

/// A bundle's text file.
struct BundleText {
    QString path; ///< relative, with slashes, no "." or ".."; untrusted
    QByteArray bytes; ///< only the tail if long
    bool shortened = false;
    QByteArray objects = {}; ///< the API objects that were taken out of it
};

struct BundleLimits {
    int files = 50'000;
    qint64 unpacked = 2LL * 1024 * 1024 * 1024; ///< all content, text or not
    qint64 kept = 256LL * 1024 * 1024; ///< text only
    qint64 bytesPerText = 16LL * 1024 * 1024;
    std::chrono::milliseconds time{60'000};
    qint64 bytesPerName = 4096; ///< bytes of a path and its link target
    qint64 names = 8LL * 1024 * 1024; ///< the same for all entries
    int levels = 64; ///< directories in a path
};

/// True for a directory, or a file with an archive or compression signature.
bool isBundle(const QString &path);

/// Returns the texts, sorted by path and unredacted. TooLarge for a bomb or too many files, Malformed for a
/// corrupt bundle.
Result<QVector<BundleText>> readBundle(const QString &path, const BundleLimits &limits = {});

/// Builds offline nodes: one per host with files in the bundle, plus "bundle" for files that belong to no
/// host. Files not identified by path are classified by content, like pasted text.
Result<Case> caseFromBundle(const QString &path, const QVector<Probe> &probes);

} // namespace gordian
