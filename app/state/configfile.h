// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// Splits a configuration file into its settings, so that a comment, a quote or a reordering is no change.
// The text is untrusted. Pure; any thread.

#include "core/fixing/fix.h"

#include <QString>
#include <QVector>

#include <optional>

namespace gordian {

struct FileSetting {
    /// The keys that lead to it, joined by dots. An item of a list is "[NAME]" if it has a name or a type,
    /// and "[INDEX]" otherwise. A flag is "--name", wherever it stands.
    QString name;
    QString value; ///< never empty; a list of plain values is one value
    int line = 1;
};

struct FileSettings {
    QVector<FileSetting> all; ///< a name that is repeated has all its values, joined by commas
    bool isComplete = true; ///< false if they would take more than a few megabytes
};

/// Whether the setting `name` is `parent`, or lies below it.
inline bool isWithin(const QString &name, const QString &parent)
{
    return name.startsWith(parent)
        && (name.size() == parent.size() || QStringView(u".[ ").contains(name.at(parent.size())));
}

/// YAML, JSON and TOML are told by `path` or by the text; anything else is lines.
TextFormat formatOfFile(const QString &path, const QByteArray &text);

/// Lines have the form "KEY=VALUE" or "KEY VALUE", in optional sections. nullopt if the syntax is invalid.
std::optional<FileSettings> settingsOfText(TextFormat format, const QByteArray &text);

} // namespace gordian
