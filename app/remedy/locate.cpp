// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "remedy/locate.h"

#include "core/lists.h"
#include "core/text/glob.h"
#include "knowledge/knowledgebase.h"
#include "remedy/objectnames.h"
#include "remedy/readers.h"
#include "remedy/resources/resource.h"
#include "state/apifields.h"

#include <QRegularExpression>

#include <algorithm>
#include <set>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

/// A file or an API object, whichever way it is written and without a key.
QString comparable(const QString &container)
{
    const auto object = apiNameOf(container);
    return object ? object->path() : container;
}

/// `written` may lack the first keys and the items of lists.
bool isCalled(const QString &name, const QString &written)
{
    static const QRegularExpression item(uR"(\[[^\]]*\])"_s);
    const QString bare = written.contains(u'[') ? name : QString(name).remove(item);
    return bare == written || bare.endsWith(u'.' + written) || bare.endsWith(u' ' + written);
}

/// `in` is a path, an API object with or without its namespace, or a program; or empty, for any.
bool isIn(const ObjectGroup &group, const QString &in)
{
    if (in.startsWith(u'/') || in.contains(u' ')) {
        const auto own = apiNameOf(group.in);
        return comparable(group.in) == comparable(in) || (own && own->kind + u' ' + own->name == in);
    }
    return !group.in.isEmpty() && (in.isEmpty() || group.owner == in || group.in.contains(in));
}

QVector<const ObjectGroup *> groupsAround(const QString &node, const RemedyContext &context)
{
    QVector<const ObjectGroup *> groups;
    for (const NodeState *state :
         {node.isEmpty() ? nullptr : context.stateOf(node), &context.state.objects}) {
        if (state) {
            groups += mapped(state->snapshot.groups, [](const ObjectGroup &each) { return &each; });
        }
    }
    return groups;
}

/// The collected files or API objects that `object.in` stands for.
QVector<const ObjectGroup *> containersOf(const ObjectRef &object, const QString &node,
                                          const RemedyContext &context)
{
    QVector<const ObjectGroup *> containers = groupsAround(node, context);
    std::set<QString> seen; // two probes may print the same file
    containers.removeIf([&](const ObjectGroup *each) {
        return !isIn(*each, object.in)
            || (each->kind == ObjectKind::ApiField) != (object.kind == ObjectKind::ApiField)
            || !seen.insert(each->in).second;
    });
    return containers;
}

Change draftIn(const ObjectGroup &group, const QString &name, const QString &node)
{
    const ObjectKind kind =
        group.kind == ObjectKind::Setting && name.startsWith(u"--") ? ObjectKind::Flag : group.kind;
    return {apiNameOf(group.in) ? QString() : node, {kind, name, nameOfObjectAt(group.in)}};
}

/// A setting that none of the `containers` has, if its place is certain.
std::optional<Change> unsetSetting(const ObjectRef &object, const QVector<const ObjectGroup *> &containers,
                                   const QString &node)
{
    const QString written = object.name.section(u'=', 0, 0);
    // Its name is complete only if it is a flag or begins at the top.
    static const QRegularExpression isComplete(uR"(\A(?:--[\w-]+|(?:spec|metadata)\.[\w./-]+)\z)"_s);
    const auto api = apiNameOf(object.in);
    const bool hasPlace = !written.startsWith(u"--")
        || (!containers.isEmpty()
            && !containers.first()->values.keys().filter(QRegularExpression(u"^--"_s)).isEmpty());
    if (written.contains(isComplete) && hasPlace
        && (containers.size() == 1 || (api && object.kind == ObjectKind::ApiField))) {
        return containers.size() == 1 ? draftIn(*containers.first(), written, node) : Change{{}, object};
    }
    // Most keys of a component's YAML configuration are at its top, and optional.
    const bool isFlat = object.kind == ObjectKind::Setting
        && (api ? api->is("ConfigMap") : object.in.endsWith(u"/config.yaml"));
    if (isFlat && !written.contains(u'.')) {
        return Change{api ? QString() : node, {object.kind, written, nameOfObjectAt(object.in)}};
    }
    return std::nullopt;
}

std::optional<Change> locatedSetting(const ObjectRef &object, const QString &actual, const QString &node,
                                     const RemedyContext &context)
{
    const QString written = object.name.section(u'=', 0, 0);
    QVector<Change> found;
    const QVector<const ObjectGroup *> containers = containersOf(object, node, context);
    for (const ObjectGroup *group : std::as_const(containers)) {
        for (const QString &name :
             group->values.contains(written) ? QStringList{written} : group->values.keys()) {
            found += isCalled(name, written) ? QVector{draftIn(*group, name, node)} : QVector<Change>();
        }
    }
    if (found.size() > 1 && !actual.isEmpty()) {
        found.removeIf([&](const Change &each) { return !actual.contains(currentValueOf(each, context)); });
    }
    if (found.size() == 1) {
        return found.first();
    }
    if (auto added = found.isEmpty() ? unsetSetting(object, containers, node) : std::nullopt) {
        return added;
    }
    return containers.size() == 1 && object.kind != ObjectKind::ApiField
        ? std::optional(Change{draftIn(*containers.first(), {}, node).node,
                               {ObjectKind::File, nameOfObjectAt(containers.first()->in), {}},
                               Operation::Replace})
        : std::nullopt;
}

/// A rule quotes it without its table, or with its counters.
std::optional<Change> locatedRule(const ObjectRef &object, const QString &node, const RemedyContext &context)
{
    static const QRegularExpression noise(uR"(counter (?:packets \d+ bytes \d+ )?| comment ".*")"_s);
    const QString written = QString(object.name).remove(noise).simplified();
    QVector<Change> found;
    for (const ObjectGroup *group : groupsAround(node, context)) {
        for (auto each = group->values.cbegin();
             group->kind == ObjectKind::Rule && each != group->values.cend(); ++each) {
            const QString rule = ruleText(each.key(), each.value());
            if (rule == written || rule.endsWith(u' ' + written) || each.key() == written) {
                found << Change{node, {ObjectKind::Rule, rule, group->owner}, Operation::Remove};
            }
        }
    }
    return found.size() == 1 ? std::optional(found.first()) : std::nullopt;
}

std::optional<Change> locatedApiObject(const QString &name, const RemedyContext &context)
{
    for (const ObjectGroup *group : groupsAround({}, context)) {
        if (name.contains(u' ') && isIn(*group, name)) {
            const bool isText = group->kind == ObjectKind::Setting;
            return Change{{},
                          {isText ? ObjectKind::File : ObjectKind::ApiObject, nameOfObjectAt(group->in), {}},
                          isText ? Operation::Replace : Operation::Set};
        }
    }
    // Without its namespace, only a kind that has none is known for sure.
    static const QRegularExpression clusterWide(
        u"\\A(?:Cluster|Node|Global|APIService|IPPool|PriorityClass|Validating|Mutating)"_s);
    const auto object = apiNameOf(QString(name).remove(u'\''));
    return object && (!object->space.isEmpty() || name.contains(clusterWide))
        ? std::optional(Change{{}, {ObjectKind::ApiObject, object->shown(), {}}})
        : std::nullopt;
}

std::optional<Change> located(const ObjectRef &object, const QString &actual, const QString &node,
                              const RemedyContext &context)
{
    switch (object.kind) {
    case ObjectKind::ApiField:
        if (const auto map = apiNameOf(object.in);
            map && map->is("ConfigMap") && object.name.startsWith(u"data.")) {
            return map->space.isEmpty()
                ? std::nullopt
                : std::optional(
                    Change{{},
                           {ObjectKind::File, object.in + u':' + object.name.section(u'.', 1), {}},
                           Operation::Replace});
        }
        [[fallthrough]];
    case ObjectKind::Setting:
    case ObjectKind::Flag:
        return locatedSetting(object, actual, node, context);
    case ObjectKind::File:
    case ObjectKind::Certificate:
    case ObjectKind::Program:
        return object.name.startsWith(u'/')
            ? std::optional(Change{node, {ObjectKind::File, object.name, {}}, Operation::Replace})
            : std::nullopt;
    case ObjectKind::Rule:
        return locatedRule(object, node, context);
    case ObjectKind::ApiObject:
        return locatedApiObject(object.name, context);
    case ObjectKind::Route:
        return object.in.startsWith(u"pod ")
            ? std::nullopt
            : std::optional(Change{node, {object.kind, object.name, {}}, Operation::Remove});
    default:
        return object.in.isEmpty() && !operationsOn(object.kind).isEmpty()
            ? std::optional(Change{node, object})
            : std::nullopt;
    }
}

/// Whether the resource accepts the name, with a value or an operation that any object of its kind takes.
bool isChangeable(Change draft, const RemedyContext &context)
{
    const ObjectKind kind = draft.object.kind;
    const bool isSet = kind == ObjectKind::Sysctl || kind == ObjectKind::Link || kind == ObjectKind::Image;
    draft.operation = isSet        ? Operation::Set
        : kind == ObjectKind::Unit ? Operation::Restart
        : kind == ObjectKind::File ? Operation::Replace
                                   : Operation::Remove;
    draft.value = !isSet ? QString() : kind == ObjectKind::Image ? QString(kPresent) : u"1500"_s;
    return kind == ObjectKind::ApiObject
        ? !draft.object.name.startsWith(u"Secret ")
        : stepsFor(draft, {context.distributionOf(draft.node), {}}).has_value();
}

/// Whether `text` has `name` as whole words.
bool mentions(const QString &text, const QString &name)
{
    const auto continuesName = [&](qsizetype at) {
        return at >= 0 && at < text.size()
            && (text.at(at).isLetterOrNumber() || QStringView(u"./_-").contains(text.at(at)));
    };
    const qsizetype at = text.indexOf(name);
    return !name.isEmpty() && at >= 0 && !continuesName(at - 1) && !continuesName(at + name.size());
}

/// Nearly every path has some link and the default route on it, so those do not count as such.
bool isMentioned(const ObjectRef &object, const ObjectRef &named, const QString &text)
{
    const QString &name = object.name;
    switch (object.kind) {
    case ObjectKind::Rule:
        return mentions(text, name.startsWith(u"-t ") ? name.section(u' ', 2) : name);
    case ObjectKind::Route:
        return named.kind == ObjectKind::Route && mentions(text, name) && !name.startsWith(u"default");
    case ObjectKind::Sysctl:
        return mentions(QString(text).replace(u'/', u'.'), name);
    case ObjectKind::Link:
        return named.kind == ObjectKind::Link && named.name.section(u' ', 0, 0) == name;
    default:
        return false;
    }
}

/// The objects of `group` that `fault` has in its words.
QVector<ObjectRef> mentionedIn(const ObjectGroup &group, const Fault &fault)
{
    // What follows "≠" is the right state.
    const QString text =
        QStringList{fault.object.name.section(u'≠', 0, 0), fault.object.in, fault.actual.section(u'≠', 0, 0)}
            .join(u' ');
    QVector<ObjectRef> found;
    if (const auto object = apiNameOf(group.in); object && group.kind == ObjectKind::ApiField) {
        // Controllers name the Service or the policy that they write a rule for.
        const bool isMeant = fault.object.kind == ObjectKind::Rule
            ? object->is("Service") || object->is("NetworkPolicy")
            : text.contains(object->kind);
        const bool isNamed = mentions(text, object->space + u'/' + object->name)
            || mentions(text, object->kind + u' ' + object->name);
        if (isMeant && isNamed) {
            found.append({ObjectKind::ApiObject, object->shown(), {}});
        }
        return found;
    }
    for (const auto &[name, value] : group.values.asKeyValueRange()) {
        const QString whole = group.kind == ObjectKind::Rule ? ruleText(name, value) : name;
        if (isMentioned({group.kind, whole, {}}, fault.object, text)) {
            found.append({group.kind, whole, {}});
        }
    }
    return found;
}

/// Kubernetes' programs call the flag for the setting cgroupDriver --cgroup-driver.
bool isSameOption(const QString &one, const QString &other)
{
    return QString(one).remove(u'-').compare(QString(other).remove(u'-'), Qt::CaseInsensitive) == 0;
}

/// A map, such as featureGates, is the flag --feature-gates=A=true,B=false.
std::optional<Change> withoutItem(const Change &wanted, Change flag)
{
    QStringList items = flag.current.split(u',');
    const QString key = wanted.object.name.section(u'.', 1) + u'=';
    if (flag.object.kind != ObjectKind::Flag || flag.current.contains(u"withheld")
        || !isSameOption(flag.object.name, wanted.object.name.section(u'.', 0, 0))
        || items.removeIf([&](const QString &each) { return each.startsWith(key); }) == 0) {
        return std::nullopt;
    }
    flag.value = items.join(u',');
    flag.operation = items.isEmpty() ? Operation::Remove : Operation::Set;
    return flag;
}

/// The changes of the settings in `group` that `wanted` means.
QVector<Change> placesIn(const ObjectGroup &group, const Change &wanted)
{
    QVector<Change> places;
    for (const auto &[name, value] : group.values.asKeyValueRange()) {
        Change place = draftIn(group, name, wanted.node);
        place.operation = wanted.operation;
        place.value = wanted.value;
        place.current = valueIn(&group, place);
        place.source = wanted.source;
        const bool isIt = globMatches(wanted.object.name, name)
            || (wanted.operation == Operation::Set && isSameOption(wanted.object.name, name));
        if (isIt && (wanted.current.isEmpty() || wanted.current == value)) {
            places << place;
        } else if (const auto item =
                       wanted.operation == Operation::Remove ? withoutItem(wanted, place) : std::nullopt) {
            places << *item;
        }
    }
    return places;
}

} // namespace

const ObjectGroup *groupOf(const Change &change, const ObjectGroups &groups)
{
    const ObjectKind kind = change.object.kind;
    const QString container = comparable(change.container());
    return findIf(groups, [&](const ObjectGroup &each) {
        const bool isOfApi = kind == ObjectKind::ApiField || kind == ObjectKind::ApiObject;
        return container.isEmpty() || kind == ObjectKind::Rule
            ? each.kind == kind && each.values.contains(change.object.name)
            : comparable(each.in) == container && isOfApi == (each.kind == ObjectKind::ApiField);
    });
}

QString valueIn(const ObjectGroup *group, const Change &change)
{
    if (!group || change.object.kind == ObjectKind::ApiObject) { // only some of its fields are kept
        return {};
    }
    const QString value =
        change.object.kind == ObjectKind::File ? group->text : group->values.value(change.object.name);
    return change.object.kind != ObjectKind::File && value.contains(u"… #") ? QString() : value;
}

QString currentValueOf(const Change &change, const RemedyContext &context)
{
    const NodeState *state = context.stateOf(apiNameOf(change.container()) ? QString() : change.node);
    const ObjectGroup *group = state ? groupOf(change, state->snapshot.groups) : nullptr;
    const StateItem *item = group ? findBy(context.knowledge.state(), group->item, &StateItem::id) : nullptr;
    const auto object = apiNameOf(change.container());
    const bool isOtherKey = object && !object->key.isEmpty()
        && apiNameOf(withReadKey(object->shown(), context.knowledge))->key != object->key;
    const bool isPartial = change.object.kind == ObjectKind::File && item && !item->unless.isEmpty();
    return isOtherKey || isPartial ? QString() : valueIn(group, change);
}

std::optional<Change> locatedObject(const ObjectRef &object, const QString &actual, const QString &node,
                                    const RemedyContext &context)
{
    auto draft = object.name.isEmpty() ? std::nullopt : located(object, actual, node, context);
    if (!draft) {
        return std::nullopt;
    }
    const ObjectKind kind = draft->object.kind;
    if (kind == ObjectKind::File || kind == ObjectKind::Setting || kind == ObjectKind::Flag) {
        containerOf(*draft) = withReadKey(draft->container(), context.knowledge);
    }
    draft->current = currentValueOf(*draft, context);
    if (draft->object.name == kServerLine) {
        draft->object.name = kServerSetting;
    }
    const bool hasPlace = apiNameOf(draft->container()) ? !context.apiNode.isEmpty() : !draft->node.isEmpty();
    return hasPlace && isChangeable(*draft, context) ? draft : std::nullopt;
}

QVector<ObjectRef> mentionedObjects(const Fault &fault, const QString &node, const RemedyContext &context)
{
    QVector<ObjectRef> found;
    for (const ObjectGroup *group : groupsAround(node, context)) {
        found += mentionedIn(*group, fault);
    }
    std::ranges::stable_sort(found, std::greater(), [](const ObjectRef &each) {
        return std::pair(each.kind == ObjectKind::Rule, each.name.size());
    });
    return found;
}

QVector<ObjectRef> workloadsOf(const Component &component, const RemedyContext &context)
{
    const QRegularExpression isNamed(component.namedBy);
    QVector<ObjectRef> found;
    for (const ObjectGroup *group :
         component.tenant ? QVector<const ObjectGroup *>() : groupsAround({}, context)) {
        const auto object = apiNameOf(group->in);
        const StateItem *item = findBy(context.knowledge.state(), group->item, &StateItem::id);
        if (object && object->isWorkload() && item
            && (component.namedBy.isEmpty()
                    ? anyGlobMatches(item->readBy.value(component.id), object->shown())
                    : object->shown().contains(isNamed))) {
            found.append({ObjectKind::ApiObject, object->shown(), {}});
        }
    }
    return found;
}

QVector<Change> placesOf(const Change &wanted, const RemedyContext &context)
{
    const ObjectRef &object = wanted.object;
    const bool isSetting = object.kind == ObjectKind::Setting || object.kind == ObjectKind::Flag;
    const bool isExact = (object.in.startsWith(u'/') || apiNameOf(object.in)) && !object.name.contains(u'*');
    if (!isSetting && (object.kind != ObjectKind::ApiField || isExact)) {
        return {wanted};
    }
    QVector<const ObjectGroup *> containers = containersOf(object, wanted.node, context);
    QVector<Change> places;
    if (isExact) {
        const ObjectGroup *own = containers.value(0);
        places.emplace_back(wanted).current = currentValueOf(wanted, context);
        const StateItem *item = own ? findBy(context.knowledge.state(), own->item, &StateItem::id) : nullptr;
        // A flag or a drop-in of the same program would override it.
        containers =
            item && !item->name.isEmpty() && own->in.startsWith(u'/') && wanted.operation == Operation::Set
            ? containersOf({object.kind, {}, own->owner}, wanted.node, context)
            : QVector<const ObjectGroup *>();
        containers.removeAll(own);
    }
    for (const ObjectGroup *group : std::as_const(containers)) {
        // Which of the two values is meant is for the operator to say.
        if (wanted.operation == Operation::Rename && group->values.contains(wanted.value)) {
            return {};
        }
        places += placesIn(*group, wanted);
    }
    return places;
}

} // namespace gordian
