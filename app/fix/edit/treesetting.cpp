// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Finds a setting of a YAML, JSON or TOML file by its name, and leaves the edit to that format's editor.

#include "core/json.h"
#include "core/lists.h"
#include "core/text/toml.h"
#include "core/text/yamltree.h"
#include "fix/edit/namededit.h"
#include "fix/edit/textedit.h"
#include "fix/edit/textposition.h"
#include "state/configfile.h"

#include <QRegularExpression>

#include <sstream>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

using Kind = TextChange::Kind;
using Edits = Result<QVector<TextChange>>;

/// JSON is YAML, so one kind of tree serves all three. The text is known to be valid.
Result<YAML::Node> treeOf(const QByteArray &text, TextFormat format)
{
    if (format != TextFormat::Toml) {
        return yamlTree(format == TextFormat::Json ? QByteArray(text).replace('\t', ' ') : text);
    }
    std::ostringstream json;
    json << toml::json_formatter(parseToml({text.constData(), std::size_t(text.size())}));
    return yamlTree(QByteArray::fromStdString(json.str()));
}

QString scalarOf(const YAML::Node &node)
{
    return node.IsDefined() && node.IsScalar() ? QString::fromStdString(node.Scalar()) : QString();
}

/// The deepest part of the tree that a name leads to.
struct TreePlace {
    QStringList path;
    YAML::Node node;
    QString rest; ///< of the name, with its leading dot or bracket; empty if the setting exists
};

std::optional<TreePlace> stepDown(const TreePlace &from)
{
    std::optional<TreePlace> best;
    const auto offer = [&](const QString &step, const QString &key, const YAML::Node &child) {
        if (isWithin(from.rest, step) && (!best || from.rest.size() - step.size() < best->rest.size())) {
            best.emplace(from.path + QStringList{key}, child, from.rest.mid(step.size()));
        }
    };
    int index = 0;
    for (const auto &child : from.node) {
        if (from.node.IsMap()) {
            offer(u'.' + scalarOf(child.first), scalarOf(child.first), child.second);
            continue;
        }
        const QString position = QString::number(index++);
        const QString own = child.IsMap() ? scalarOf(child["name"]) : QString();
        offer(u"[%1]"_s.arg(own.isEmpty() && child.IsMap() ? scalarOf(child["type"]) : own), position, child);
        offer(u"[%1]"_s.arg(position), position, child);
    }
    return best;
}

TreePlace placeOf(const TreePlace &from)
{
    const auto below = from.rest.isEmpty() ? std::nullopt : stepDown(from);
    return below ? placeOf(*below) : from;
}

bool isFlag(const YAML::Node &item)
{
    return scalarOf(item).startsWith(u"--");
}

/// A string stays a string, so that "1" does not become a number.
Json typed(const QString &text, const YAML::Node &old)
{
    Json parsed = parseJson(text.toUtf8()).value_or(Json(text));
    const bool wasQuoted = old.IsDefined() && old.IsScalar() && old.Tag() == "!";
    if (parsed.is_string() || parsed.is_structured()) {
        return parsed;
    }
    return wasQuoted || parsed.is_null() || QString::fromUtf8(compactJson(parsed)) != text ? Json(text)
                                                                                           : parsed;
}

TextChange setting(const QStringList &path, const Json &value)
{
    return {Kind::Set, path, compactJson(value), {}, {}};
}

/// The flags among the items are settings of their own, and stay.
Edits listEdits(const TreePlace &place, const QString &text)
{
    QStringList wanted = text.split(u", "_s);
    if (text.startsWith(u'[') && text.endsWith(u']')) { // as the list of a TOML file is shown
        const auto items = yamlTree(text.toUtf8());
        if (!items || !items->IsSequence()) {
            return cannotChange("%1 is not a valid list", "%1 — некорректный список", text);
        }
        wanted.clear();
        for (const YAML::Node &item : *items) {
            wanted << scalarOf(item);
        }
    }
    QVector<TextChange> edits;
    Json flags = Json::array();
    qsizetype plain = 0;
    for (std::size_t i = 0; i < place.node.size(); ++i) {
        if (isFlag(place.node[i])) {
            flags.push_back(scalarOf(place.node[i]));
        } else if (const QString value = wanted.value(plain++); value != scalarOf(place.node[i])) {
            edits << setting(place.path + QStringList{QString::number(i)}, typed(value, place.node[i]));
        }
    }
    Json all = jsonArray(wanted, [&](const QString &each) { return typed(each, place.node[0]); });
    all.insert(all.end(), flags.begin(), flags.end());
    return plain == wanted.size() ? edits : QVector{setting(place.path, all)};
}

/// Keys with dots, such as labels, are told by their parent or by a slash. Quotes make any key one.
QStringList newKeys(const QString &rest, const QString &parent)
{
    static const QRegularExpression mapOfNames(u"^(?:labels|annotations|eviction.*)$"_s);
    static const QRegularExpression key(uR"re(\.(?:"([^"]*)"|([^.]*/.*|(?:[^./]*\.)+[^./]*/.*|[^.]*)))re"_s);
    if (parent.contains(mapOfNames)) {
        return {rest.mid(1)};
    }
    const QRegularExpressionMatch first = key.match(rest);
    const QString plain = rest.section(u'.', 1, 1);
    const bool isMap = plain.contains(mapOfNames) || plain == u"metadata";
    const QString own = isMap ? plain : first.captured(1) + first.captured(2);
    const QString below = rest.mid(isMap ? plain.size() + 1 : first.capturedEnd());
    return below.isEmpty() ? QStringList{own} : QStringList{own} + newKeys(below, own);
}

Json nested(const QStringList &keys, const Json &value)
{
    return keys.isEmpty() ? value : Json{{keys.first().toStdString(), nested(keys.mid(1), value)}};
}

Edits additions(const TreePlace &place, const QString &name, const QString &text, TextFormat format)
{
    static const QRegularExpression newItem(uR"(^\[([^\]]+)\]([^\[]*)$)"_s);
    const Json value = typed(text, YAML::Node(YAML::NodeType::Undefined));
    if (const auto item = newItem.match(place.rest); item.hasMatch() && place.node.IsSequence()) {
        Json added = item.captured(2).isEmpty() ? value : nested(newKeys(item.captured(2), {}), value);
        if (added.is_object() && !added.contains("type") && !item.captured(1).front().isDigit()) {
            added.emplace("name", item.captured(1));
        }
        return QVector<TextChange>{{Kind::AddItem, place.path, compactJson(added), {}, {}}};
    }
    if (place.rest.contains(u'[') || place.node.IsScalar() || place.node.IsSequence()) {
        return cannotChange("there is no place for %1; set the list or the value above it, as JSON",
                            "для %1 нет места; задайте список или значение уровнем выше в виде JSON", name);
    }
    const QStringList keys = newKeys(place.rest, place.path.value(place.path.size() - 1));
    if (format == TextFormat::Toml) {
        return QVector{setting(place.path + keys, value)};
    }
    return QVector{place.node.IsNull() && !place.path.isEmpty()
                       ? setting(place.path, nested(keys, value))
                       : setting(place.path + keys.mid(0, 1), nested(keys.mid(1), value))};
}

Edits settingEdits(const YAML::Node &root, const TextChange &change, TextFormat format)
{
    const QString name = change.path.value(0);
    const QString text = QString::fromUtf8(change.to);
    const TreePlace place = placeOf({{}, root, u'.' + name});
    if (change.kind == Kind::RemoveSetting) {
        if (!place.rest.isEmpty()) {
            return cannotChange("there is no setting %1", "настройки %1 нет", name);
        }
        return QVector<TextChange>{{Kind::Remove, place.path, {}, {}, {}}};
    }
    if (!place.rest.isEmpty()) {
        return additions(place, name, text, format);
    }
    const Json value = typed(text, place.node);
    if (value.is_structured() || place.node.IsScalar() || place.node.IsNull()) {
        return QVector{setting(place.path, value)};
    }
    if (place.node.IsSequence() && (place.node.size() == 0 || place.node[0].IsScalar())) {
        return listEdits(place, text);
    }
    return cannotChange("%1 has settings of its own; name one of them, or give the whole as JSON",
                        "внутри %1 есть свои настройки; укажите одну из них или задайте всё в виде JSON",
                        name);
}

/// The lists of arguments, once for each time that they have `flag`; without `flag`, once each.
void findFlag(const YAML::Node &node, const QStringList &path, const QString &flag,
              QVector<QStringList> &found)
{
    int index = 0;
    for (const auto &child : node) {
        if (node.IsMap()) {
            findFlag(child.second, path + QStringList{scalarOf(child.first)}, flag, found);
        } else if (!child.IsScalar()) {
            findFlag(child, path + QStringList{QString::number(index)}, flag, found);
        } else if (flag.isEmpty() ? (isFlag(child) || path.endsWith(u"command"_s)) && !found.contains(path)
                                  : scalarOf(child).section(u'=', 0, 0) == flag) {
            found << path;
        }
        ++index;
    }
}

Edits flagEdits(const YAML::Node &root, const TextChange &change)
{
    const QString flag = change.path.value(0);
    const bool isRemoval = change.kind == Kind::RemoveSetting;
    QVector<QStringList> lists;
    findFlag(root, {}, flag, lists);
    if (lists.isEmpty() && isRemoval) {
        return cannotChange("there is no setting %1", "настройки %1 нет", flag);
    }
    const bool isNew = lists.isEmpty();
    if (isNew) {
        findFlag(root, {}, {}, lists);
    }
    const auto isElsewhere = [&](const QStringList &each) {
        return each.mid(0, each.size() - 1) != lists.first().mid(0, each.size() - 1);
    };
    if (lists.isEmpty() || std::ranges::any_of(lists, isElsewhere)
        || (lists.size() > 1 && !isNew && !isRemoval)) {
        return cannotChange("%1 does not have exactly one place; replace the text instead",
                            "для %1 нет единственного места; замените текст", flag);
    }
    return mapped(isRemoval ? lists : lists.last(1), [&](const QStringList &list) {
        return TextChange{isRemoval ? Kind::RemoveFlag : Kind::SetFlag, list, change.to, flag, {}};
    });
}

} // namespace

Result<QByteArray> withTreeSetting(const QByteArray &before, TextFormat format, const TextChange &change)
{
    return treeOf(before, format)
        .and_then([&](const YAML::Node &root) {
            return change.path.value(0).startsWith(u"--") ? flagEdits(root, change)
                                                          : settingEdits(root, change, format);
        })
        .and_then([&](const QVector<TextChange> &edits) { return edited(before, format, edits); });
}

} // namespace gordian
