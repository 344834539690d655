// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/facts/nodeplaces.h"

#include "diagnose/facts/factstore.h"

namespace gordian {

using namespace Qt::StringLiterals;

std::optional<Distribution> distributionAsInstalled(const FactStore &facts, const QString &node)
{
    const auto data = facts.facts(node, u"distribution.data-dir"_s);
    const auto renamed = facts.facts(node, u"distribution.renamed-unit"_s);
    const auto defaults = facts.facts(node, u"distribution.default-place"_s);
    if (data.isEmpty() && renamed.isEmpty() && defaults.isEmpty()) {
        return {};
    }
    Distribution result =
        facts.distribution(node).movedTo(data.isEmpty() ? QString() : displayValue(data.first()->value));
    const QMap<QString, QString> &usual = facts.knowledge().distribution().places;
    for (const Fact *each : defaults) {
        if (usual.contains(each->subject) && result.places.contains(each->subject)) {
            result.places.insert(each->subject, usual.value(each->subject));
        }
    }
    if (!renamed.isEmpty() && result.runsAsSingleService()) {
        const QString unit = displayValue(renamed.first()->value);
        const QString standard = std::exchange(result.places[u"unit.kubelet"_s], unit);
        for (QString &place : result.places) {
            place = place == standard + u".service"_s ? QString(unit + u".service"_s) : place;
        }
    }
    return result;
}

} // namespace gordian
