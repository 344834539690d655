// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// nlohmann/json for untrusted input and Qt's strings: nothing here throws, and a missing or mistyped value
// reads as empty. Read with these functions, not with get() or a const operator[]. It is slow to compile, so
// headers include <nlohmann/json_fwd.hpp> instead. Pure; any thread.

#include "core/result.h"

#include <QStringList>

#include <nlohmann/json.hpp>

#include <optional>
#include <string_view>
#include <utility>

template <> struct nlohmann::adl_serializer<QString> {
    static void to_json(json &to, const QString &text);
};
template <> struct nlohmann::adl_serializer<QStringList> {
    static void to_json(json &to, const QStringList &texts);
};
template <> struct nlohmann::adl_serializer<QLatin1String> : adl_serializer<QString> {
};
// Not convertible: it would become a list of numbers.
template <> struct nlohmann::adl_serializer<QByteArray> {
};

// The members that do most of the work are compiled once, in this module, which is always optimized.
extern template nlohmann::json::basic_json(const basic_json &);
extern template nlohmann::json::basic_json(initializer_list_t, bool, value_t);
extern template nlohmann::basic_json<>::~basic_json();
extern template nlohmann::json &nlohmann::json::operator[](std::string);
extern template void nlohmann::json::push_back(basic_json &&);

namespace gordian {

// In its own namespace, or GCC warns that TextFormat::Json shadows it.
inline namespace jsontypes {
using Json = nlohmann::json;
}

/// Errors: Malformed, also if it is nested too deeply, with context "line" if that is known; TooLarge.
Result<Json> parseJson(const QByteArray &text);
/// Same; any other value is Malformed.
Result<Json> parseJsonObject(const QByteArray &text);
/// Keys are sorted, so equal values give equal bytes.
QByteArray compactJson(const Json &json);
QByteArray indentedJson(const Json &json); ///< ends with a newline

QString jsonText(const Json &value);
std::optional<qint64> jsonInteger(const Json &value); ///< also of 1.0
const Json::array_t &jsonItems(const Json &value);
const Json::object_t &jsonMembers(const Json &value);

const Json &valueAt(const Json &object, std::string_view key); ///< null if it is missing
const Json::array_t &itemsAt(const Json &object, std::string_view key);
QString textAt(const Json &object, std::string_view key);
QStringList textsAt(const Json &object, std::string_view key);
bool isTrueAt(const Json &object, std::string_view key);

template <typename Integer = int> Integer integerOr(const Json &value, Integer fallback = 0)
{
    const auto number = jsonInteger(value);
    return number && std::in_range<Integer>(*number) ? Integer(*number) : fallback;
}

template <typename Integer = int>
Integer integerAt(const Json &object, std::string_view key, Integer fallback = 0)
{
    return integerOr(valueAt(object, key), fallback);
}

template <typename Values, typename Convert> Json jsonArray(const Values &values, const Convert &convert)
{
    Json all = Json::array();
    for (const auto &value : values) {
        all.push_back(convert(value));
    }
    return all;
}

} // namespace gordian
