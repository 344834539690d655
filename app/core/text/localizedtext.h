// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A message from a knowledge pack, in all its translations, with its named values. A plain value, any thread.

#include <QMap>
#include <QString>

namespace gordian {

struct LocalizedText {
    QMap<QString, QString> byLanguage; ///< "en", "ru" -> sentence with {placeholders}
    QMap<QString, QString> values; ///< placeholder -> value, e.g. "node" -> "cp-1"

    bool isEmpty() const { return byLanguage.isEmpty(); }

    /// The sentence in `language` (ISO 639-1), else in English, with the placeholders filled in. A
    /// placeholder without a value stays as it is, so that a mistake in a pack is seen.
    QString in(const QString &language) const;

    LocalizedText with(const QString &placeholder, const QString &value) const;

    friend bool operator==(const LocalizedText &, const LocalizedText &) = default;
};

/// For a sentence that the engine composes, and that a plan or a journal keeps in every language.
inline LocalizedText bilingual(const char *english, const char *russian,
                               const QMap<QString, QString> &values = {})
{
    return {{{QStringLiteral("en"), QString::fromUtf8(english)},
             {QStringLiteral("ru"), QString::fromUtf8(russian)}},
            values};
}

/// Either may be empty.
LocalizedText joined(const LocalizedText &first, const char *separator, const LocalizedText &second);

} // namespace gordian
