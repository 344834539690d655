// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The patterns of all signatures, each prefiltered by its required literals (knowledge/literals.h) and
// compiled on first use. Owned by a Matcher or a Reader. Const and thread-safe.

#include "knowledge/knowledgebase.h"

#include <re2/re2.h>

#include <memory>
#include <mutex>
#include <vector>

namespace gordian {

/// For bytes: a log need not be valid UTF-8.
RE2::Options lineOptions();

/// A pattern that is compiled with lineOptions() on first use.
class LazyPattern {
public:
    /// `pattern` must be the same in every call.
    const RE2 &compiled(const QString &pattern) const;

private:
    mutable std::once_flag m_once;
    mutable std::unique_ptr<RE2> m_compiled;
};

class SignaturePatterns {
    Q_DISABLE_COPY_MOVE(SignaturePatterns)

public:
    explicit SignaturePatterns(const QVector<Signature> &signatures);
    explicit SignaturePatterns(const QVector<ErrorPattern> &errorPatterns);
    ~SignaturePatterns();

    std::size_t size() const { return m_patterns.size(); }
    /// The signatures that may match `line`, in ascending order. The others do not.
    std::vector<int> candidates(QByteArrayView line) const;
    const RE2 &compiled(int signature) const;

private:
    class Prefilter;

    const QVector<Signature> m_signatures;
    const std::unique_ptr<const Prefilter> m_prefilter;
    const std::vector<LazyPattern> m_patterns; ///< by signature
};

} // namespace gordian
