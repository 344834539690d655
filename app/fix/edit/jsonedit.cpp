// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "core/json.h"
#include "fix/edit/textedit.h"
#include "fix/edit/textposition.h"

#include <optional>

namespace gordian {

namespace {

struct Span {
    qsizetype from = 0;
    qsizetype to = 0;
};

/// Finds offsets in text known to be valid JSON; the library's parser does not keep them.
class JsonText {
public:
    explicit JsonText(const QByteArray &text) : m_text(text) { }

    /// Span of the value at `from`, skipping leading whitespace.
    Span valueFrom(qsizetype from) const
    {
        const qsizetype start = skipped(from);
        qsizetype at = start;
        int depth = 0;
        do {
            at = skipped(at);
            const char c = m_text.at(at);
            if (c == '"') {
                at = stringEnd(at);
            } else {
                depth += c == '{' || c == '[' ? 1 : 0;
                depth -= c == '}' || c == ']' ? 1 : 0;
                ++at;
                while (isBareTokenChar(c) && at < m_text.size() && isBareTokenChar(m_text.at(at))) {
                    ++at;
                }
            }
        } while (depth > 0 && at < m_text.size());
        return {start, at};
    }

    /// Span of the value for `key` in the object at `in`, or of the item at that index if it is a list.
    std::optional<Span> childOf(Span in, const QString &key) const
    {
        const bool isList = m_text.at(in.from) == '[';
        qsizetype at = skipped(in.from + 1);
        for (int i = 0; at < in.to - 1; ++i) {
            bool isTargetItem = isList && QString::number(i) == key;
            if (!isList) {
                const Span name = valueFrom(at);
                isTargetItem =
                    parseJson(m_text.mid(name.from, name.to - name.from)).transform(jsonText) == key;
                at = skipped(name.to) + 1; // the colon
            }
            const Span value = valueFrom(at);
            if (isTargetItem) {
                return value;
            }
            at = skipped(value.to);
            at = at < in.to - 1 ? skipped(at + 1) : at; // the comma
        }
        return std::nullopt;
    }

    qsizetype skipped(qsizetype at) const
    {
        while (at < m_text.size() && QByteArrayView(" \t\r\n").contains(m_text.at(at))) {
            ++at;
        }
        return at;
    }

private:
    static bool isBareTokenChar(char c) { return !QByteArrayView(" \t\r\n,:{}[]\"").contains(c); }

    qsizetype stringEnd(qsizetype at) const
    {
        for (++at; at < m_text.size() && m_text.at(at) != '"'; ++at) {
            at += m_text.at(at) == '\\' ? 1 : 0;
        }
        return at + 1;
    }

    const QByteArray &m_text;
};

/// Inserts a key at the start of the object at `in`, formatted like its first key.
QByteArray withKey(const QByteArray &text, Span in, const QString &key, const QByteArray &value)
{
    const JsonText json(text);
    const qsizetype first = json.skipped(in.from + 1);
    const QByteArray blanks = text.mid(in.from + 1, first - in.from - 1);
    const bool isEmpty = text.at(first) == '}';
    const QByteArray name = compactJson(key);
    QByteArray result = text;
    return isEmpty ? result.insert(in.from + 1, name + ": " + value)
                   : result.insert(in.from + 1, blanks + name + ": " + value + ',');
}

Result<QByteArray> withValue(const QByteArray &text, const TextChange &change, const QByteArray &value)
{
    const JsonText json(text);
    Span place = json.valueFrom(0);
    for (qsizetype i = 0; i < change.path.size(); ++i) {
        const auto child = json.childOf(place, change.path.at(i));
        if (!child && i + 1 == change.path.size() && text.at(place.from) == '{') {
            return withKey(text, place, change.path.last(), value);
        }
        if (!child) {
            return std::unexpected<Error>(cannotEdit(QStringLiteral("the parent key is missing")));
        }
        place = *child;
        const bool isInner = QByteArrayView("{[").contains(text.at(place.from));
        if (!isInner && i + 1 < change.path.size()) {
            return std::unexpected<Error>(cannotEdit(QStringLiteral("the parent is a scalar")));
        }
    }
    if (change.onlyIfMissing) {
        return failure(ErrorCode::NothingToDo);
    }
    QByteArray result = text;
    return result.replace(place.from, place.to - place.from, value);
}

/// With one of the commas beside it.
QByteArray withoutChild(const QByteArray &text, Span parent, Span value)
{
    const JsonText json(text);
    Span previous{parent.from, parent.from + 1};
    for (qsizetype at = json.skipped(previous.to); at < value.from;) {
        const Span token = json.valueFrom(at);
        at = json.skipped(token.to);
        previous = text.at(at) == ',' ? token : previous;
        at = json.skipped(at + 1);
    }
    if (previous.from != parent.from) {
        return QByteArray(text).remove(previous.to, value.to - previous.to);
    }
    const qsizetype from = json.skipped(previous.to);
    const qsizetype next = json.skipped(value.to);
    return QByteArray(text).remove(from, (text.at(next) == ',' ? json.skipped(next + 1) : next) - from);
}

/// Remove or AddItem; also in `tree`.
Result<QByteArray> withMembersChanged(const QByteArray &text, const TextChange &change, Json &tree)
{
    const JsonText json(text);
    Span parent;
    Span place = json.valueFrom(0);
    Json *container = &tree;
    Json *node = &tree;
    for (const QString &key : change.path) {
        const auto child = node->is_structured() ? json.childOf(place, key) : std::nullopt;
        if (!child) {
            return std::unexpected<Error>(cannotEdit(QStringLiteral("the parent key is missing")));
        }
        parent = std::exchange(place, *child);
        container =
            std::exchange(node, node->is_array() ? &(*node)[key.toULong()] : &(*node)[key.toStdString()]);
    }
    if (change.kind == TextChange::Kind::Remove) {
        const QString &key = change.path.last();
        container->is_array() ? container->erase(key.toULong()) : void(container->erase(key.toStdString()));
        return withoutChild(text, parent, place);
    }
    if (!node->is_array()) {
        return std::unexpected<Error>(cannotEdit(QStringLiteral("the value is not a list")));
    }
    const qsizetype end = place.from + text.mid(place.from, place.to - 1 - place.from).trimmed().size();
    const QByteArray comma = node->empty() ? "" : ", ";
    node->push_back(parseJson(change.to).value_or(Json()));
    return QByteArray(text).insert(end, comma + change.to);
}

/// Builds the expected tree; false if the path is invalid.
bool setIn(Json &root, const QStringList &path, const Json &value)
{
    Json *place = &root;
    for (const QString &key : path) {
        if (place->is_object()) {
            place = &(*place)[key.toStdString()];
        } else if (place->is_array() && std::size_t(key.toUInt()) < place->size()) {
            place = &(*place)[std::size_t(key.toUInt())];
        } else {
            return false;
        }
    }
    *place = value;
    return true;
}

} // namespace

Result<QByteArray> editedJson(const QByteArray &before, const TextChange &change)
{
    auto tree = parseJson(before);
    const auto value = parseJson(change.to);
    if (!tree || !tree->is_structured()) {
        return failure(ErrorCode::Malformed, QStringLiteral("not valid JSON"));
    }
    using enum TextChange::Kind;
    if (change.path.isEmpty()
        || (change.kind != Remove && (!value || (change.kind != Set && change.kind != AddItem)))) {
        return std::unexpected<Error>(cannotEdit(QStringLiteral("unsupported JSON edit")));
    }
    auto text = change.kind == Set ? withValue(before, change, compactJson(*value))
                                   : withMembersChanged(before, change, *tree);
    if (!text) {
        return text;
    }
    const bool isTargeted = change.kind != Set || setIn(*tree, change.path, *value);
    const auto after = parseJson(*text);
    if (!isTargeted || !after || *after != *tree) {
        return std::unexpected<Error>(cannotEdit(QStringLiteral("other values would also change")));
    }
    return *text == before ? Result<QByteArray>(failure(ErrorCode::NothingToDo)) : text;
}

} // namespace gordian
