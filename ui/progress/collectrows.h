// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The content of the Collect page, read from the investigation. GUI thread.

#include "core/case.h"
#include "progress/collectmodel.h"

#include <QHash>

namespace gordian {
class Investigation;
}

namespace gordian::ui {

class Language;

/// By node, in order of completion. The pointers are valid until the case changes.
using CommandsByNode = QHash<QString, QVector<const Artifact *>>;

/// The basis of every count on the page. For a node that is being collected, output from before `runStart`
/// is omitted.
CommandsByNode commandsRun(const Case &shown, const QDateTime &runStart);

/// Output triggers more commands, so finishing the planned ones is less than 100%.
int collectPercent(int done, int planned);

/// Without CollectRow::time.
QVector<CollectRow> collectRows(const Investigation &investigation, const Language &language,
                                const CommandsByNode &commands);

} // namespace gordian::ui
