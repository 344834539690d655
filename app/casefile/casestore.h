// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A case on disk: one SQLite file (resources/docs/reference/case-format.md). Each artifact is committed on
// arrival, so a killed process loses no stored data. One process at a time writes the file, and only its
// owner can read it. Owned by the session; use from the creating thread.

#include "casefile/longtext.h"
#include "core/case.h"
#include "core/privatefile.h"
#include "core/probe.h"
#include "core/result.h"

#include <memory>

namespace gordian {

class CaseStore {
public:
    /// Writes a temporary file and renames it, so a file at `path` stays intact until the new one is
    /// complete. Unless the user chose to replace it, a case with evidence is kept until the new one has some
    /// too: an unreachable node must not cost earlier results. Errors: InUse, UnrelatedFile.
    static Result<std::unique_ptr<CaseStore>>
    create(const QString &path, const Case &initial,
           OverwritePolicy replacing = OverwritePolicy::GordianFilesOnly);
    /// Reopens a case for writing. Errors: InUse.
    static Result<std::unique_ptr<CaseStore>> open(const QString &path);
    /// Whether open() would succeed, or this process already writes to the case.
    static Result<void> checkResumable(const QString &path);
    /// Reads a case from a case file, a report with an embedded case, or a JSON export (auto-detected).
    static Result<Case> read(const QString &path);
    ~CaseStore();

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

/// The whole case as one compressed byte string and back: what a report embeds. Outputs that would make it
/// larger than unpackCase() accepts are left out, marked "too-large-to-embed".
QByteArray packCase(const Case &whole);
Result<Case> unpackCase(const QByteArray &bytes);

/// The media type of the data block that holds packCase() in base64 inside an HTML report.
inline constexpr char kEmbeddedCaseType[] = "application/vnd.gordian.case";

/// Builds a case from pasted text or dropped files: log lines, crictl tables, YAML, mixed in any order.
/// `probes` identify the source of each part (Probe::recognize). Creates one offline node "pasted", named
/// from its journal lines. Unrecognized text is kept as the artifact "pasted.text". Texts that together
/// exceed kMaxText are shortened (casefile/longtext.h).
Case caseFromText(const QVector<QByteArray> &texts, const QVector<Probe> &probes);
/// Artifacts from shortened texts are marked truncated; the case's runs record it.
Case caseFromBoundedText(const QVector<BoundedText> &texts, const QVector<Probe> &probes);

inline constexpr qsizetype kMaxText = qsizetype(24) * 1024 * 1024;
/// Value of RunEntry::what for text that was shortened.
inline constexpr char kTruncatedTextNote[] = "text shortened";

} // namespace gordian
