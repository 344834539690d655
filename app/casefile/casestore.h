// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A case on disk: one SQLite file (resources/docs/reference/case-format.md). Each artifact is committed on
// arrival, so a killed process loses no stored data. One process at a time writes the file, and only its
// owner can read it. Owned by the session; use from the creating thread.

#include "core/case.h"
#include "core/privatefile.h"
#include "core/probe.h"
#include "core/result.h"

#include <chrono>
#include <memory>

namespace gordian {

class CaseStore {
public:
    /// Where a case that is written over a file was read from.
    enum class Origin { Elsewhere, ThisFile };

    /// reserve() and fill().
    static Result<std::unique_ptr<CaseStore>>
    create(const QString &path, const Case &initial,
           OverwritePolicy replacing = OverwritePolicy::GordianFilesOnly);
    /// Only locks `path`, so that it cannot change between reading it and fill(). Waits up to `patience` for
    /// another writer. Errors: InUse, UnrelatedFile.
    static Result<std::unique_ptr<CaseStore>>
    reserve(const QString &path, OverwritePolicy replacing = OverwritePolicy::GordianFilesOnly,
            std::chrono::milliseconds patience = {});
    /// Reopens a case for writing. Errors: InUse.
    static Result<std::unique_ptr<CaseStore>> open(const QString &path);
    /// Whether open() would succeed, or this process already writes to the case.
    static Result<void> checkResumable(const QString &path);
    /// Reads a case from a case file, a report with an embedded case, or a JSON export (auto-detected).
    /// From a damaged case file, it reads the intact records and sets Case::damage.
    static Result<Case> read(const QString &path);
    ~CaseStore();

    /// Writes a temporary file and renames it, so the file stays intact until the new one is complete. If
    /// anything in it would be lost, it is kept under another name. Unless the user chose to replace it, a
    /// case with evidence stays until the new one has some too: an unreachable node must not displace
    /// results.
    Result<void> fill(const Case &whole, Origin origin = Origin::Elsewhere);
    /// Keeps the present contents under another name, before evidence is replaced.
    Result<void> keepCopy();
    /// The name under which earlier contents were last kept, once; else empty. The caller tells the user.
    QString takeKeptFile();

    QString path() const;
    Result<Case> load() const;
    Result<void> putNode(const NodeRecord &record);
    Result<void> removeNode(const QString &node); ///< and its artifacts
    Result<void> putArtifact(const Artifact &artifact);
    Result<void> removeArtifact(const QString &node, const QString &probe);
    Result<void> addRun(const RunEntry &entry);
    Result<void> putFixRun(const FixRunRecord &record);
    Result<void> setTitle(const QString &title);
    Result<void> setNotes(const QString &notes);
    Result<void> setBaseline(const Baseline &baseline);
    Result<void> setUnfinished(bool unfinished);
    Result<void> clearDamage();
    /// Merges all stored data into the main file so that it can be copied alone; until then newer records are
    /// in the WAL. The file is replaced atomically.
    Result<void> gather();

private:
    CaseStore();
    struct Private;
    std::unique_ptr<Private> d;
};

/// Whether it has node output or fixes, which are irreplaceable.
bool containsEvidence(const Case &whole);

/// The notes without the secrets that the filter recognizes. Only the case file has them as typed.
QString exportedNotes(const Case &whole);

/// The whole case as one compressed byte string and back: what a report embeds. Outputs that would make it
/// larger than unpackCase() accepts are left out, marked "too-large-to-embed".
QByteArray packCase(const Case &whole);
Result<Case> unpackCase(const QByteArray &bytes);

/// The media type of the data block that holds packCase() in base64 inside an HTML report.
inline constexpr char kEmbeddedCaseType[] = "application/vnd.gordian.case";

} // namespace gordian
