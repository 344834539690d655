// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// JSON writer, reader and schema for any described record (core/record.h). Reading never fails: missing or
// mistyped fields get the default, and the caller validates the result. Pure functions, any thread.

#include "casefile/codenames.h"
#include "casefile/fixrunrecords.h"
#include "core/json.h"
#include "core/record.h"

#include <QDateTime>
#include <QMap>
#include <QVector>

#include <concepts>
#include <optional>

namespace gordian {

/// write(), read() and schema() of one type.
template <typename T> struct JsonOf;

struct JsonString {
    static Json schema() { return {{"type", "string"}}; }
};

template <> struct JsonOf<QString> : JsonString {
    static Json write(const QString &text) { return text; }
    static QString read(const Json &json) { return jsonText(json); }
};

template <> struct JsonOf<QByteArray> : JsonString {
    static Json write(const QByteArray &bytes) { return QString::fromLatin1(bytes.toBase64()); }
    static QByteArray read(const Json &json) { return QByteArray::fromBase64(jsonText(json).toLatin1()); }
};

struct JsonOfUtf8 : JsonString {
    static Json write(const QByteArray &bytes) { return QString::fromUtf8(bytes); }
    static QByteArray read(const Json &json) { return jsonText(json).toUtf8(); }
};

template <> struct JsonOf<QDateTime> : JsonString {
    static Json write(const QDateTime &at) { return at.toUTC().toString(Qt::ISODateWithMs); }
    static QDateTime read(const Json &json)
    {
        return QDateTime::fromString(jsonText(json), Qt::ISODateWithMs).toUTC();
    }
};

template <> struct JsonOf<bool> {
    static Json write(bool value) { return value; }
    static bool read(const Json &json) { return json.is_boolean() && json.get<bool>(); }
    static Json schema() { return {{"type", "boolean"}}; }
};

template <std::integral T> struct JsonOf<T> {
    static Json write(T value) { return value; }
    static T read(const Json &json) { return integerOr<T>(json); }
    static Json schema() { return {{"type", "integer"}}; }
};

template <typename T>
concept NumberedCode = std::is_enum_v<T> && !NamedCode<T>;

template <NumberedCode T> struct JsonOf<T> : JsonOf<int> {
    static Json write(T value) { return int(value); }
    static T read(const Json &json) { return T(integerOr(json)); }
};

template <NamedCode T> struct JsonOf<T> : JsonString {
    static Json write(T code) { return codeName(code); }
    static T read(const Json &json)
    {
        return codeFromName<T>(jsonText(json)).value_or(kCodeTable<T>.fallback);
    }
};

template <Described T> struct JsonOf<std::optional<T>> {
    static Json write(const std::optional<T> &record) { return record ? JsonOf<T>::write(*record) : Json(); }
    static std::optional<T> read(const Json &json)
    {
        return json.is_object() ? std::optional(JsonOf<T>::read(json)) : std::nullopt;
    }
};

template <typename T> struct JsonOf<QVector<T>> {
    static Json write(const QVector<T> &values) { return jsonArray(values, JsonOf<T>::write); }
    static QVector<T> read(const Json &json)
    {
        QVector<T> values;
        for (const Json &item : jsonItems(json)) {
            values.append(JsonOf<T>::read(item));
        }
        return values;
    }
    static Json schema() { return {{"type", "array"}, {"items", JsonOf<T>::schema()}}; }
};

template <typename T> struct JsonOf<QMap<QString, T>> {
    static Json write(const QMap<QString, T> &map)
    {
        Json object = Json::object();
        for (auto item = map.cbegin(); item != map.cend(); ++item) {
            object[item.key().toStdString()] = JsonOf<T>::write(item.value());
        }
        return object;
    }
    static QMap<QString, T> read(const Json &json)
    {
        QMap<QString, T> map;
        for (const auto &[key, value] : jsonMembers(json)) {
            map.insert(QString::fromStdString(key), JsonOf<T>::read(value));
        }
        return map;
    }
    static Json schema() { return {{"type", "object"}, {"additionalProperties", JsonOf<T>::schema()}}; }
};

/// Calls `visit(field, member)` for each key that the record has in JSON.
template <typename Record, typename Visit> void forEachKey(Record &record, const Visit &visit)
{
    forEachField<std::remove_const_t<Record>>([&]<typename Field>(Field field) {
        if constexpr (Field::kForm == FieldForm::Flat) {
            forEachKey(record.*field.member, visit);
        } else if constexpr (Field::kForm != FieldForm::Omitted) {
            visit(field, record.*field.member);
        }
    });
}

template <typename Field>
using JsonOfField =
    std::conditional_t<Field::kForm == FieldForm::Text, JsonOfUtf8, JsonOf<typename Field::Type>>;

template <typename T> bool isFieldSet(const T &member)
{
    return member != T();
}

template <typename T> bool isFieldSet(const std::optional<T> &member)
{
    return member.has_value();
}

/// Members that `json` lacks keep their value.
template <Described T> void readJsonInto(const Json &json, T &record)
{
    forEachKey(record, [&]<typename Field>(Field field, auto &member) {
        if (const Json &value = valueAt(json, field.name); !value.is_null()) {
            member = JsonOfField<Field>::read(value);
        }
    });
}

template <Described T> struct JsonOf<T> {
    static Json write(const T &record)
    {
        Json object = Json::object();
        forEachKey(record, [&]<typename Field>(Field field, const auto &member) {
            if constexpr (Field::kForm == FieldForm::IfSet) {
                if (!isFieldSet(member)) {
                    return;
                }
            }
            object[field.name] = JsonOfField<Field>::write(member);
        });
        return object;
    }
    static T read(const Json &json)
    {
        T record;
        readJsonInto(json, record);
        return record;
    }
    static Json schema()
    {
        Json properties;
        T record;
        forEachKey(record, [&]<typename Field>(Field field, const auto & /*member*/) {
            properties[field.name] = JsonOfField<Field>::schema();
        });
        return {{"type", "object"}, {"properties", properties}};
    }
};

} // namespace gordian
