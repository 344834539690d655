// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "core/json.h"
#include "fix/edit/textedit.h"
#include "fix/edit/textposition.h"
#include "fix/edit/yamltext.h"

namespace gordian {

namespace {

using Kind = TextChange::Kind;

YAML::Node yamlFrom(const Json &json)
{
    return YAML::Load(json.dump());
}

/// JSON is valid YAML; strings are quoted only if necessary.
QByteArray yamlText(const Json &json)
{
    return json.is_string() ? scalarText(QByteArray::fromStdString(json.get<std::string>()))
                            : QByteArray::fromStdString(json.dump());
}

QByteArray blockMap(const Json &map, const QByteArray &indent);

QByteArray blockEntry(const std::string &key, const Json &value, const QByteArray &indent)
{
    const QByteArray name = scalarText(QByteArray::fromStdString(key)) + ':';
    return value.is_object() && !value.empty() ? name + '\n' + indent + "  " + blockMap(value, indent + "  ")
                                               : name + ' ' + yamlText(value) + '\n';
}

/// Block style, one line per key; the first key starts at the insertion point.
QByteArray blockMap(const Json &map, const QByteArray &indent)
{
    QByteArray text;
    for (auto entry = map.begin(); entry != map.end(); ++entry) {
        text += (text.isEmpty() ? QByteArray() : indent) + blockEntry(entry.key(), entry.value(), indent);
    }
    return text;
}

QByteArray blockItem(const Json &value, const QByteArray &indent)
{
    const bool isMap = value.is_object() && !value.empty();
    return indent + "- " + (isMap ? blockMap(value, indent + "  ") : yamlText(value) + '\n');
}

/// A list gets a line for each item, as in the files that Kubernetes writes.
QByteArray newEntry(const QString &key, const Json &value, const QByteArray &indent)
{
    const QByteArray name = scalarText(key.toUtf8()) + ':';
    if (!value.is_array() || value.empty()) {
        return blockEntry(key.toStdString(), value, indent);
    }
    QByteArray text = name + '\n';
    for (const Json &item : value) {
        text += blockItem(item, indent);
    }
    return text;
}

/// Replaces the "{}" that ends the line of the map's key.
Result<QByteArray> withFirstKey(const YamlText &yaml, const YAML::Node &map, const QString &key,
                                const Json &value)
{
    QByteArray text = yaml.text();
    const auto span = yaml.spanOf(map);
    if (!span || !text.first(span->from).endsWith(": ")) {
        return std::unexpected<Error>(cannotEdit(QStringLiteral("the parent is a flow-style map")));
    }
    const QByteArray indent = indentAt(text, span->from) + "  ";
    return text.replace(span->from - 1, span->to - span->from + 1,
                        '\n' + indent + newEntry(key, value, indent).chopped(1));
}

Result<QByteArray> withKey(const YamlText &yaml, const TextChange &change, const Json &value)
{
    // The deepest existing map on the path gets the rest as one value.
    qsizetype depth = change.path.size() - 1;
    while (depth > 0 && !yaml.nodeAt(change.path.mid(0, depth)).IsDefined()) {
        --depth;
    }
    const YAML::Node parent = yaml.nodeAt(change.path.mid(0, depth));
    Json inner = value;
    for (qsizetype i = change.path.size() - 1; i > depth; --i) {
        inner = Json{{change.path.at(i).toStdString(), inner}};
    }
    const QString &key = change.path.at(depth);
    if (parent.IsNull() && depth == 0) {
        return yaml.text() + newEntry(key, inner, {});
    }
    if (parent.IsMap() && parent.size() == 0) {
        return withFirstKey(yaml, parent, key, inner);
    }
    if (!parent.IsMap() || parent.Style() == YAML::EmitterStyle::Flow) {
        return std::unexpected<Error>(cannotEdit(QStringLiteral("the parent is a flow-style map")));
    }
    const qsizetype first = yaml.offset(parent.begin()->first);
    QByteArray text = yaml.text();
    const QByteArray indent(first - lineStart(text, first), ' ');
    return text.insert(first, newEntry(key, inner, indent) + indent);
}

/// The offset of the key that `path` ends with, in a block-style map.
std::optional<qsizetype> keyOffset(const YamlText &yaml, const QStringList &path)
{
    const YAML::Node parent = yaml.nodeAt(path.mid(0, path.size() - 1));
    if (parent.IsDefined() && parent.IsMap() && parent.Style() != YAML::EmitterStyle::Flow) {
        for (const auto &pair : parent) {
            if (QString::fromStdString(pair.first.Scalar()) == path.last()) {
                return yaml.offset(pair.first);
            }
        }
    }
    return std::nullopt;
}

/// For a value that is empty or has several lines.
Result<QByteArray> withBlock(const YamlText &yaml, const QStringList &path, const Json &value)
{
    QByteArray text = yaml.text();
    if (const auto key = keyOffset(yaml, path)) {
        const QByteArray indent(*key - lineStart(text, *key), ' ');
        return text.replace(*key, yaml.endOfBlock(*key, YamlText::Block::Key) - *key,
                            newEntry(path.last(), value, indent));
    }
    if (!yaml.nodeAt(path.mid(0, path.size() - 1)).IsSequence()) {
        return std::unexpected<Error>(cannotEdit(QStringLiteral("the value spans multiple lines")));
    }
    const qsizetype item = yaml.offset(yaml.nodeAt(path));
    const qsizetype from = lineStart(text, item);
    return text.replace(from, yaml.endOfBlock(item, YamlText::Block::Item) - from,
                        blockItem(value, indentAt(text, item)));
}

Result<QByteArray> withValue(const YamlText &yaml, const TextChange &change, const Json &value)
{
    const YAML::Node present = yaml.nodeAt(change.path);
    if (!present.IsDefined()) {
        return withKey(yaml, change, value);
    }
    if (change.onlyIfMissing || sameTree(present, yamlFrom(value))) {
        return failure(ErrorCode::NothingToDo);
    }
    const bool isBlock =
        present.IsNull() || (!present.IsScalar() && present.Style() != YAML::EmitterStyle::Flow);
    const auto span = isBlock ? std::nullopt : yaml.spanOf(present);
    if (!span) {
        return withBlock(yaml, change.path, value);
    }
    QByteArray text = yaml.text();
    return text.replace(span->from, span->to - span->from, yamlText(value));
}

/// The key to remove: the parent's key if it is the last in its map.
QStringList keyToRemove(const YamlText &yaml, const QStringList &path)
{
    QStringList key = path;
    while (key.size() > 1 && yaml.nodeAt(key).IsDefined()) {
        const YAML::Node map = yaml.nodeAt(key.mid(0, key.size() - 1));
        if (!map.IsMap() || map.size() != 1 || !yaml.nodeAt(key.mid(0, key.size() - 2)).IsMap()) {
            break;
        }
        key.removeLast();
    }
    return key;
}

Result<QByteArray> withoutKey(const YamlText &yaml, const TextChange &change)
{
    const YAML::Node parent = yaml.nodeAt(change.path.mid(0, change.path.size() - 1));
    if (!parent.IsDefined()) {
        return failure(ErrorCode::NothingToDo);
    }
    if (!parent.IsMap() || parent.Style() == YAML::EmitterStyle::Flow) {
        return parent.IsMap() ? Result<QByteArray>(
                   std::unexpected<Error>(cannotEdit(QStringLiteral("the key is in a flow-style map"))))
                              : failure(ErrorCode::NothingToDo);
    }
    const auto key = keyOffset(yaml, change.path);
    if (!key) {
        return failure(ErrorCode::NothingToDo);
    }
    const QByteArray &text = yaml.text();
    if (!text.mid(lineStart(text, *key), *key - lineStart(text, *key)).contains('-')) {
        return yaml.withoutBlock(*key, YamlText::Block::Key);
    }
    // The dash of a list item passes to its next key.
    const qsizetype end = yaml.endOfBlock(*key, YamlText::Block::Key);
    return QByteArray(text).remove(*key, end + indentAt(text, end).size() - *key);
}

/// The value of a flag, "a,b=c", without the part that is `item` or "item=...".
QString withoutPart(const QString &value, const QString &item)
{
    QStringList parts = value.split(QLatin1Char(','));
    parts.removeIf(
        [&item](const QString &part) { return part.section(QLatin1Char('='), 0, 0).trimmed() == item; });
    return parts.join(QLatin1Char(','));
}

/// The item of the list that is this flag: "--flag" or "--flag=...".
std::optional<std::size_t> flagIn(const YAML::Node &list, const QString &flag)
{
    for (std::size_t i = 0; list.IsSequence() && i < list.size(); ++i) {
        const QString word = list[i].IsScalar() ? QString::fromStdString(list[i].Scalar()) : QString();
        if (word == flag || word.startsWith(flag + QLatin1Char('='))) {
            return i;
        }
    }
    return std::nullopt;
}

Result<QByteArray> withFlag(const YamlText &yaml, const TextChange &change)
{
    const YAML::Node list = yaml.nodeAt(change.path);
    if (!list.IsSequence() || list.size() == 0 || list.Style() == YAML::EmitterStyle::Flow) {
        return std::unexpected<Error>(
            cannotEdit(QStringLiteral("the value is not a block-style list of strings")));
    }
    const QByteArray word = scalarText(change.flag.toUtf8() + '=' + change.to);
    QByteArray text = yaml.text();
    if (const auto present = flagIn(list, change.flag)) {
        const auto span = yaml.spanOf(list[*present]);
        if (!span) {
            return std::unexpected<Error>(cannotEdit(QStringLiteral("the flag spans multiple lines")));
        }
        return text.replace(span->from, span->to - span->from, word);
    }
    const qsizetype last = yaml.offset(list[list.size() - 1]);
    return text.insert(nextLine(text, last), indentAt(text, last) + "- " + word + '\n');
}

Result<QByteArray> withoutItemAt(const YamlText &yaml, const YAML::Node &list,
                                 std::optional<std::size_t> item)
{
    if (!item) {
        return failure(ErrorCode::NothingToDo);
    }
    if (list.Style() == YAML::EmitterStyle::Flow || list.size() == 1) {
        return std::unexpected<Error>(
            cannotEdit(QStringLiteral("the list is flow-style or would become empty")));
    }
    return yaml.withoutBlock(yaml.offset(list[*item]), YamlText::Block::Item);
}

/// The list change for removing part of a flag's value: SetFlag, RemoveFlag if the value becomes empty, or
/// nothing to do.
Result<TextChange> withoutPartOf(const YamlText &yaml, const TextChange &change)
{
    const YAML::Node list = yaml.nodeAt(change.path);
    const auto present = flagIn(list, change.flag);
    if (!present) {
        return failure(ErrorCode::NothingToDo);
    }
    const QString word = QString::fromStdString(list[*present].Scalar());
    const QString value = word.section(QLatin1Char('='), 1);
    const QString kept = withoutPart(value, QString::fromUtf8(change.to));
    if (kept == value) {
        return failure(ErrorCode::NothingToDo);
    }
    TextChange result = change;
    result.kind = kept.isEmpty() ? Kind::RemoveFlag : Kind::SetFlag;
    result.to = kept.toUtf8();
    return result;
}

/// The list must already exist.
Result<QByteArray> withItem(const YamlText &yaml, const TextChange &change, const Json &value)
{
    const YAML::Node list = yaml.nodeAt(change.path);
    if (!list.IsSequence()) {
        return std::unexpected<Error>(cannotEdit(QStringLiteral("the value is not a list")));
    }
    const YAML::Node wanted = yamlFrom(value);
    for (std::size_t i = 0; i < list.size(); ++i) {
        if (sameTree(list[i], wanted)) {
            return failure(ErrorCode::NothingToDo);
        }
    }
    QByteArray text = yaml.text();
    if (list.Style() == YAML::EmitterStyle::Flow) {
        const auto span = yaml.spanOf(list);
        if (!span) {
            return std::unexpected<Error>(cannotEdit(QStringLiteral("the value spans multiple lines")));
        }
        return text.insert(span->to - 1, (list.size() == 0 ? "" : ", ") + compactJson(value));
    }
    const qsizetype last = yaml.offset(list[list.size() - 1]);
    const QByteArray indent = indentAt(text, last);
    const qsizetype end = yaml.endOfBlock(last, YamlText::Block::Item);
    const QByteArray begin = end > 0 && text.at(end - 1) != '\n' ? "\n" : "";
    return text.insert(end, begin + blockItem(value, indent));
}

std::optional<std::size_t> itemIn(const YAML::Node &list, const Json &value)
{
    const YAML::Node wanted = yamlFrom(value);
    for (std::size_t i = 0; list.IsSequence() && i < list.size(); ++i) {
        if (list[i].IsScalar() && wanted.IsScalar() && list[i].Scalar() == wanted.Scalar()) {
            return i;
        }
    }
    return std::nullopt;
}

Result<QByteArray> changed(const YamlText &yaml, const TextChange &change, const Json &value)
{
    switch (change.kind) {
    case Kind::Set:
        return withValue(yaml, change, value);
    case Kind::Remove: {
        const YAML::Node parent = yaml.nodeAt(change.path.mid(0, change.path.size() - 1));
        const bool isItem = parent.IsDefined() && parent.IsSequence() && yaml.nodeAt(change.path).IsDefined();
        return isItem ? withoutItemAt(yaml, parent, change.path.last().toULong()) : withoutKey(yaml, change);
    }
    case Kind::SetFlag:
        return withFlag(yaml, change);
    case Kind::RemoveFlag: {
        const YAML::Node list = yaml.nodeAt(change.path);
        return withoutItemAt(yaml, list, flagIn(list, change.flag));
    }
    case Kind::AddItem:
        return withItem(yaml, change, value);
    case Kind::RemoveItem: {
        const YAML::Node list = yaml.nodeAt(change.path);
        return withoutItemAt(yaml, list, itemIn(list, value));
    }
    default:
        return std::unexpected<Error>(cannotEdit(QStringLiteral("unsupported YAML edit")));
    }
}

/// The list without one item: yaml-cpp cannot take one out of the middle.
void dropItem(YAML::Node list, std::size_t item)
{
    YAML::Node kept(YAML::NodeType::Sequence);
    for (std::size_t i = 0; i < list.size(); ++i) {
        if (i != item) {
            kept.push_back(list[i]);
        }
    }
    list = kept;
}

/// Builds the expected tree.
void changeTree(YAML::Node &root, const TextChange &change, const Json &value)
{
    YAML::Node parent;
    parent.reset(root);
    for (qsizetype i = 0; i + 1 < change.path.size(); ++i) {
        parent.reset(YamlText::childOf(parent, change.path.at(i), YamlText::Missing::AutoCreate));
    }
    const std::string last = change.path.last().toStdString();
    YAML::Node place = YamlText::childOf(parent, change.path.last(), YamlText::Missing::AutoCreate);
    switch (change.kind) {
    case Kind::Set:
        place = yamlFrom(value);
        break;
    case Kind::Remove:
        parent.IsSequence() ? dropItem(parent, change.path.last().toULong()) : void(parent.remove(last));
        break;
    case Kind::SetFlag: {
        const std::string word = change.flag.toStdString() + '=' + change.to.toStdString();
        const auto present = flagIn(place, change.flag);
        if (present) {
            place[*present] = word;
        } else {
            place.push_back(word);
        }
        break;
    }
    case Kind::AddItem:
        place.push_back(yamlFrom(value));
        break;
    default:
        dropItem(place,
                 *(change.kind == Kind::RemoveFlag ? flagIn(place, change.flag) : itemIn(place, value)));
    }
}

} // namespace

Result<QByteArray> editedYaml(const QByteArray &before, const TextChange &change)
{
    YamlText yaml(before);
    if (auto parsed = yaml.parse(); !parsed) {
        return std::unexpected<Error>(parsed.error());
    }
    const Json value = parseJson(change.to).value_or(Json::value_t::discarded);
    try {
        if (change.kind == Kind::RemoveFromFlag) {
            const auto whole = withoutPartOf(yaml, change);
            return whole ? editedYaml(before, *whole) : std::unexpected<Error>(whole.error());
        }
        if (const QStringList key = keyToRemove(yaml, change.path);
            change.kind == Kind::Remove && key != change.path) {
            TextChange whole = change;
            whole.path = key;
            return editedYaml(before, whole);
        }
        auto text = changed(yaml, change, value);
        if (!text) {
            return text;
        }
        if (*text == before) {
            return failure(ErrorCode::NothingToDo);
        }
        YamlText after(*text);
        YAML::Node meant = yaml.copy();
        changeTree(meant, change, value);
        if (!after.parse() || !sameTree(after.nodeAt({}), meant)) {
            return std::unexpected<Error>(cannotEdit(QStringLiteral("other values would also change")));
        }
        return text;
    } catch (const YAML::Exception &error) {
        return std::unexpected<Error>(cannotEdit(QString::fromUtf8(error.what())));
    }
}

} // namespace gordian
