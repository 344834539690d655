// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "state/apifields.h"

#include "core/json.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

struct Member {
    QString key; ///< in a JSON pointer
    const Json *value = nullptr;
};

/// What `value` consists of, by the suffix that each adds to its name. Empty if it is one value.
QMap<QString, Member> membersOf(const Json &value, bool isListItem)
{
    QMap<QString, Member> members;
    if (isListItem && value.contains("key")) {
        return members;
    }
    for (const auto &[key, member] : jsonMembers(value)) {
        members.insert(u'.' + QString::fromStdString(key), {QString::fromStdString(key), &member});
    }
    for (const Json &item : jsonItems(value)) {
        if (!item.is_object()) {
            return {};
        }
        const QString index = QString::number(&item - jsonItems(value).data());
        const QString own = textAt(item, item.contains("key") ? "key" : "name");
        const bool isNamed = !own.isEmpty() && !members.contains(u"[%1]"_s.arg(own));
        members.insert(u"[%1]"_s.arg(isNamed ? own : index), {index, &item});
    }
    return members;
}

void addValues(const Json &value, const QString &name, QMap<QString, QString> &values)
{
    const QMap<QString, Member> members = membersOf(value, name.endsWith(u']'));
    for (const auto &[suffix, member] : members.asKeyValueRange()) {
        addValues(*member.value, name + suffix, values);
    }
    if (members.isEmpty() && !value.empty()) {
        values.insert(name.mid(1),
                      value.is_string() ? jsonText(value) : QString::fromUtf8(compactJson(value)));
    }
}

struct FieldReverter {
    const QStringList &names;
    QVector<TextChange> changes = {};

    void add(TextChange::Kind kind, const QStringList &path, const Json &value)
    {
        changes.append(
            {kind, path, kind == TextChange::Kind::Remove ? QByteArray() : compactJson(value), {}, {}});
    }
    /// False if something at or below `name` cannot be restored.
    bool visit(const Json &current, const Json &reference, const QString &name, const QStringList &path);
    bool restore(const Json &current, const Json &reference, const QString &name, const QStringList &path);
};

bool FieldReverter::visit(const Json &current, const Json &reference, const QString &name,
                          const QStringList &path)
{
    const auto isBelow = [&](const QString &each) {
        const QString whole = u'.' + each;
        return whole == name || whole.startsWith(name + u'.') || whole.startsWith(name + u'[');
    };
    if (current == reference || std::ranges::none_of(names, isBelow)) {
        return true;
    }
    const auto now = membersOf(current, name.endsWith(u']'));
    const auto before = membersOf(reference, name.endsWith(u']'));
    const bool isList = current.is_array() || reference.is_array();
    if ((now.isEmpty() && before.isEmpty()) || (!isList && (current.is_null() || reference.is_null()))) {
        return restore(current, reference, name, path);
    }
    QStringList suffixes = now.keys() + before.keys();
    suffixes.removeDuplicates();
    const Json absent;
    return std::ranges::all_of(suffixes, [&](const QString &suffix) {
        const Member own = now.value(suffix, {before.value(suffix).key, &absent});
        return visit(*own.value, *before.value(suffix, {{}, &absent}).value, name + suffix,
                     path + QStringList{own.key});
    });
}

bool FieldReverter::restore(const Json &current, const Json &reference, const QString &name,
                            const QStringList &path)
{
    using enum TextChange::Kind;
    const bool isItem = name.endsWith(u']');
    if (!membersOf(reference, isItem).isEmpty() || compactJson(reference).contains("withheld")) {
        return false;
    }
    if (isItem && reference.is_null()) {
        const bool isNamed = current.contains("name");
        add(RemoveItem, path.first(path.size() - 1),
            isNamed ? Json{{"name", textAt(current, "name")}} : current);
    } else if (isItem && current.is_null()) {
        add(AddItem, path.first(path.size() - 1), reference);
    } else {
        add(reference.is_null() ? Remove : Set, path, reference);
    }
    return true;
}

} // namespace

QString nameOfObject(const Json &object)
{
    const Json &metadata = valueAt(object, "metadata");
    const QString space = textAt(metadata, "namespace");
    return textAt(object, "kind") + u' ' + (space.isEmpty() ? space : QString(space + u'/'))
        + textAt(metadata, "name");
}

QString nameOfObjectAt(const QString &path)
{
    static const QRegularExpression configMap(QStringLiteral("^/api/v1/namespaces/(.+)/configmaps/(.+)"));
    return QString(path).replace(configMap, QStringLiteral("ConfigMap \\1/\\2"));
}

Json fieldsOfObject(const Json &object, const QStringList &paths)
{
    Json fields = Json::object();
    for (const QString &path : paths) {
        const Json *from = &object;
        Json *to = &fields;
        for (const QString &key : path.split(u'.')) {
            from = &valueAt(*from, key.toStdString());
            to = &(*to)[key.toStdString()];
        }
        *to = *from;
    }
    return fields;
}

QMap<QString, QString> valuesOfFields(const Json &fields)
{
    QMap<QString, QString> values;
    addValues(fields, {}, values);
    return values;
}

std::optional<QVector<TextChange>> fieldReverts(const QString &current, const QString &reference,
                                                const QStringList &names)
{
    const auto now = parseJsonObject(current.toUtf8());
    const auto before = parseJsonObject(reference.toUtf8());
    FieldReverter reverter{names};
    if (!now || !before || !reverter.visit(*now, *before, {}, {}) || reverter.changes.isEmpty()) {
        return std::nullopt;
    }
    // Removing an item moves those after it, which other changes address by position.
    std::ranges::stable_partition(
        reverter.changes, [](const TextChange &each) { return each.kind != TextChange::Kind::RemoveItem; });
    return reverter.changes;
}

} // namespace gordian
