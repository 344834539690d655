// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Declares each command and option of gordianctl once, for parsing, --help and completion. Pure; any thread.

#include "cli/options/arguments.h"

#include <functional>

namespace gordian {

struct CommandEntry {
    Command command;
    QString name; ///< "diagnose", "fix plan"
    QString operands;
    QString summary; ///< translated
    QStringList examples; ///< without "gordianctl"
    FixVerb fixVerb;
};

using OptionSetter = std::function<Result<void>(const QString &value)>;

struct OptionEntry {
    QString name; ///< "--case", "-q,--quiet"
    QString value; ///< "FILE", "en|ru", "[=FILE]"; empty for a switch
    QStringList commands; ///< those on which it has an effect
    OptionSetter set;
    QString summary; ///< translated
    QStringList excludes = {}; ///< options declared before it
    bool isForConnecting = false; ///< belongs in Arguments::connectionWords
    bool isCommon = false; ///< every command accepts it
};

/// In the order of the help. A command precedes its subcommands.
QVector<CommandEntry> commandEntries();
/// In the order of the help. The setters write to `arguments`, which must outlive them.
QVector<OptionEntry> optionEntries(Arguments &arguments);

} // namespace gordian
