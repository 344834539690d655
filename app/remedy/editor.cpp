// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "remedy/editor.h"

#include "core/lists.h"
#include "knowledge/knowledgebase.h"
#include "remedy/locate.h"
#include "remedy/objectnames.h"
#include "remedy/resources/resource.h"
#include "state/apifields.h"
#include "state/diff.h"
#include "state/references.h"

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

void addEarlierValues(ChangeEditor &editor, const RemedyContext &context)
{
    const Change &draft = editor.draft;
    const auto add = [&](const ObjectGroup *group, ValueSource source, const QString &name) {
        const QString value = valueIn(group, draft);
        const StateItem *item =
            group ? findBy(context.knowledge.state(), group->item, &StateItem::id) : nullptr;
        const bool isPartial = draft.object.kind == ObjectKind::File && item && !item->unless.isEmpty();
        if (!value.isEmpty() && value != draft.current && !value.contains(u"withheld") && !isPartial
            && !findBy(editor.candidates, value, &Change::value)) {
            editor.candidates << Change{draft.node, draft.object, Operation::Set, value, draft.current,
                                        source,     name};
        }
    };
    const ClusterSnapshot &baseline = context.investigated.baseline.snapshot;
    const NodeRecord *record = context.investigated.node(draft.node);
    const NodeSnapshot *earlier = record ? sameNodeIn(baseline, *record) : nullptr;
    add(groupOf(draft, earlier ? earlier->groups : baseline.objects), ValueSource::Baseline, {});
    const NodeState *own = context.stateOf(draft.node);
    for (const EarlierState &copy :
         (own ? own->copies : QVector<EarlierState>()) + context.state.objects.copies) {
        if (!draft.container().isEmpty() && copy.original == draft.container()) {
            add(&copy.settings, ValueSource::Baseline, nameOfObjectAt(copy.settings.in));
        }
    }
    constexpr qsizetype kMaxCandidates = 6;
    for (const NodeState &peer : context.state.nodes) {
        const ObjectGroup *group = groupOf(draft, peer.snapshot.groups);
        const StateItem *item =
            group ? findBy(context.knowledge.state(), group->item, &StateItem::id) : nullptr;
        if (record && item && peer.snapshot.id != draft.node && editor.candidates.size() < kMaxCandidates
            && !isOnlyFor(peer.snapshot, *item, draft.object.name, valueIn(group, draft))) {
            add(group, ValueSource::Peer, peer.snapshot.name);
        }
    }
}

} // namespace

ChangeEditor editorFor(const Change &draft, const RemedyContext &context)
{
    ChangeEditor editor{draft, {}};
    const ObjectKind kind = draft.object.kind;
    const auto add = [&](const Change &change, Operation operation, ValueSource source) {
        Change candidate{change.node, change.object, operation, {}, {}, source};
        if (stepsFor(candidate, {context.distributionOf(draft.node), {}})) {
            editor.candidates << candidate;
        }
    };
    if (kind == ObjectKind::Rule || kind == ObjectKind::Route) {
        add(draft, Operation::Remove, ValueSource::Rule);
        return editor;
    }
    addEarlierValues(editor, context);
    const auto object = apiNameOf(draft.container());
    if (kind == ObjectKind::ApiObject
        && (draft.operation == Operation::Restart || (object && object->isWorkload()))) {
        add(draft, Operation::Restart, ValueSource::Rule);
    }
    add(object ? Change{{}, {ObjectKind::ApiObject, object->shown(), {}}} : draft, Operation::Regenerate,
        ValueSource::Default);
    return editor;
}

} // namespace gordian
