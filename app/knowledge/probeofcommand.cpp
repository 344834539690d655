// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "knowledge/probeofcommand.h"

#include "core/lists.h"

#include <QRegularExpression>

namespace gordian {

const Probe *probeOfCommand(const QString &command, const QString &distribution,
                            const KnowledgeBase &knowledge)
{
    static const QRegularExpression filter(QStringLiteral(R"( \| grep [\w -]+$)"));
    const QString unfiltered = QString(command).remove(filter);
    const Distribution &there = knowledge.distribution(distribution);
    return findIf(knowledge.probes(), [&](const Probe &probe) {
        const QString manual = there.filled(there.adaptedCommand(probe.ask));
        return !manual.isEmpty() && (manual == command || manual == unfiltered);
    });
}

} // namespace gordian
