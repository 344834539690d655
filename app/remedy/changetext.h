// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What a change is called, in sentences and on the command line. Pure; any thread.

#include "core/fixing/fix.h"

namespace gordian {

/// "Set --etcd-servers in FILE to VALUE", without a period.
LocalizedText titleOf(const Change &change);
/// Where its value comes from: "from the baseline".
LocalizedText sourceOf(const Change &change);

/// The ID of the fix that begins with it: "set-etcd-servers".
QString fixIdOf(const Change &change);
/// Whether that is the form of `id`.
bool isIdOfChange(const QString &id);

/// The options of `gordianctl change` for it, without --on.
QStringList optionsFor(const Change &change);

/// Why a person should look twice before applying what a model proposes: it alters a command line, an image
/// or a protected setting, or so much that it may. Empty if it does not.
LocalizedText cautionAbout(const Change &change, const QVector<SettingTable> &tables);

} // namespace gordian
