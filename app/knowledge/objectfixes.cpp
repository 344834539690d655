// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "knowledge/objectfixes.h"

#include "core/fixing/confinement.h"
#include "core/text/glob.h"

#include <algorithm>

namespace gordian {

namespace {

bool selects(const Fault &selector, const Fault &fault, const Distribution &there)
{
    const auto matches = [&](const QString &globs, const QString &value) {
        return globs.isEmpty()
            || (!value.isEmpty() && anyGlobMatches(there.filled(globs).split(u' '), value));
    };
    // To remove an object is never meant by "any value".
    return selector.object.kind == fault.object.kind && matches(selector.object.name, fault.object.name)
        && matches(selector.object.in, fault.object.in) && matches(selector.actual, fault.actual)
        && matches(selector.expected, fault.expected)
        && (fault.expected == kMissing) == (selector.expected == kMissing);
}

} // namespace

QVector<const FixRule *> fixesForObject(const KnowledgeBase &knowledge, const Fault &fault,
                                        const Distribution &there)
{
    const ObjectRef &object = fault.object;
    if ((object.kind == ObjectKind::Flag || object.kind == ObjectKind::Setting)
        && tableProtecting(object.name, knowledge.settings())) {
        return {};
    }
    QVector<const FixRule *> found;
    for (const FixRule &rule : knowledge.fixes()) {
        if (std::ranges::any_of(rule.objects,
                                [&](const Fault &each) { return selects(each, fault, there); })) {
            found.append(&rule);
        }
    }
    return found;
}

} // namespace gordian
