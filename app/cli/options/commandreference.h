// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The documented commands and options of gordianctl, for --help and shell completion. Pure; any thread.

#include "cli/options/arguments.h"

namespace gordian {

struct CommandEntry {
    Command command;
    QString name; ///< "diagnose", "fix plan"
    QString operands;
    QString summary; ///< translated
    QStringList examples; ///< without "gordianctl"
};

struct OptionEntry {
    QString name;
    QString value; ///< "FILE", "en|ru"; empty for a switch
    QString summary; ///< translated
};

/// The commands directly below `parent`; the top-level ones if it is empty.
QVector<CommandEntry> subcommandsOf(const QString &parent);
QVector<OptionEntry> optionsOfCommand(const CommandEntry &entry);

} // namespace gordian
