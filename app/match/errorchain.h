// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// Matches a pattern against what a line says, whatever its log format and however its error is wrapped. Go
// joins the links of an error with ": ", the outermost operation first and the innermost error last. Values;
// any thread; lines are untrusted.

#include <QByteArrayList>
#include <QMap>
#include <QString>

#include <optional>

namespace re2 {
class RE2;
}

namespace gordian {

struct ChainMatch {
    QMap<QString, QString> groups; ///< the named ones that took part
    qsizetype linksLeft = 0; ///< after the match; 0 if it reaches the innermost error
};

/// False for most lines of a log: they have no error that ErrorChain would read differently.
bool mayHaveChain(QByteArrayView line);

class ErrorChain {
public:
    /// Of the record in `line`; see match/logrecord.h.
    static ErrorChain ofLine(QByteArrayView line);
    explicit ErrorChain(const QByteArray &message);

    /// Another reading of the same line, whose forms are tried last.
    void add(const ErrorChain &other)
    {
        m_forms += other.m_forms.value(0) == m_forms.value(0) ? QByteArrayList() : other.m_forms;
    }

    /// The message, and then the message without any one or two links in a row that only name an operation. A
    /// link with an address or a path stays: without it, the error would be about another object.
    const QByteArrayList &forms() const { return m_forms; }
    /// With the first of the forms that matches.
    std::optional<ChainMatch> match(const re2::RE2 &pattern) const;

private:
    QByteArrayList m_forms;
};

/// Against `text` as it is.
std::optional<ChainMatch> matchText(const re2::RE2 &pattern, QByteArrayView text);

} // namespace gordian
