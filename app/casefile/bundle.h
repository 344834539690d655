// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What other tools collect: an archive or a folder (sos report, troubleshoot's support bundle, crashd,
// `kubectl cluster-info dump`, somebody's own). Nothing of it is ever written to disk, links are not
// followed, files that hold nothing but secrets are passed over, and its size is bounded before it is
// believed. Plain functions, any thread.

#include "core/case.h"
#include "core/probe.h"
#include "core/result.h"

#include <chrono>

namespace gordian {

/// One text of a bundle.
struct BundleText {
    QString path; ///< relative, with slashes, without "." and ".."; hostile
    QByteArray bytes; ///< of a long one the end
    bool shortened = false;
};

struct BundleLimits {
    int files = 50'000;
    qint64 unpacked = 2LL * 1024 * 1024 * 1024; ///< of all that is inside, text or not
    qint64 kept = 256LL * 1024 * 1024; ///< of the texts
    qint64 ofOneText = 16LL * 1024 * 1024;
    std::chrono::milliseconds time{60'000};
    qint64 ofOneName = 4096; ///< bytes of a path and its link target
    qint64 names = 8LL * 1024 * 1024; ///< the same for all entries
    int levels = 64; ///< directories in a path
};

/// True for a folder and for what begins like an archive or a compressed file.
bool isBundle(const QString &path);

/// The texts, in the order of their paths, with their secrets. TooLarge for a bomb or too many files,
/// Malformed for a damaged one.
Result<QVector<BundleText>> readBundle(const QString &path, const BundleLimits &limits = {});

/// The texts as nodes without a connection: one for each host whose files are inside, and one, "bundle", for
/// what belongs to no host. What a file's path does not tell is found out by looking, as with pasted text.
Result<Case> caseFromBundle(const QString &path, const QVector<Probe> &probes);

} // namespace gordian
