// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Limits for an untrusted case in any file format. Enforced while reading, so that no file costs much more
// than its own size. One instance per read; any thread.

#include "core/case.h"
#include "core/result.h"

#include <QByteArray>

#include <nlohmann/json_fwd.hpp>

#include <optional>

namespace gordian {

class CaseBudget {
public:
    static constexpr qint64 kMaxRecordBytes = qint64(32) * 1024 * 1024; ///< of JSON
    /// The largest fleet that can be diagnosed in about 2 GB (resources/docs/guide/fleets.md), with some
    /// headroom.
    static constexpr qsizetype kMaxCaseNodes = 1'200;

    /// `stored`: the size of the file that is read. It may still grow a little.
    CaseBudget(qint64 stored, int format) : m_stored(2 * stored + qint64(16) * 1024 * 1024), m_format(format)
    {
    }

    /// If row sizes add up to more than the file size, some data is being read repeatedly.
    Result<void> chargeStored(qint64 bytes);
    /// Decompresses `stream`; nullopt if the result is implausibly large for text. Malformed if it is invalid
    /// or longer than `declared` (-1: not declared).
    Result<std::optional<QByteArray>> unpacked(const QByteArray &stream, qint64 declared = -1);
    /// Cheap enough to call after every record. Errors: TooLarge.
    static Result<void> checkCounts(const Case &whole);
    /// For every complete case, whatever it was read from: counts and name lengths. Errors: TooLarge.
    static Result<Case> checked(Case whole);
    /// Parses an object, with a limit on the record size. Counts the record's list entries, and converts it
    /// to the current format.
    Result<nlohmann::json> record(const QByteArray &json);

private:
    qint64 m_stored;
    int m_format;
    qsizetype m_entries = 0; ///< in the lists of all records so far
    qint64 m_unpacked = qint64(256) * 1024 * 1024; ///< remaining; grows with the stored size
};

} // namespace gordian
