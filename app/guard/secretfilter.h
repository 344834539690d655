// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Takes keys, tokens and passwords out of text by their shape, whatever file or program it came from. The
// same rules run on the node before anything leaves it (script/filter.awk); here they run again on all that
// is stored or shown. Pure functions, any thread.

#include <QByteArray>
#include <QString>

namespace gordian {

/// The text with each secret replaced by the word `withheld`. Lines stay where they are, and JSON, YAML and
/// TOML parse as before. Text that has been through it once comes back as it is.
/// `path` is the file that the text came from, if known: it identifies environment files.
QByteArray withoutSecrets(const QByteArray &text, const QString &path = {});
QString withoutSecrets(const QString &text);

} // namespace gordian
