// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "core/json.h"

#include "core/privatefile.h"

#include <cmath>
#include <cstring>

template nlohmann::json::basic_json(const basic_json &);
template nlohmann::json::basic_json(initializer_list_t, bool, value_t);
template nlohmann::basic_json<>::~basic_json();
template nlohmann::json &nlohmann::json::operator[](std::string);
template void nlohmann::json::push_back(basic_json &&);

void nlohmann::adl_serializer<QString>::to_json(json &to, const QString &text)
{
    to = text.toStdString();
}

void nlohmann::adl_serializer<QStringList>::to_json(json &to, const QStringList &texts)
{
    to = json::array_t(texts.cbegin(), texts.cend());
}

namespace gordian {

namespace {

// The library copies, compares and writes recursively, and a value of two bytes takes up to a hundred in
// memory.
constexpr int kMaxJsonDepth = 256;
constexpr qsizetype kMaxJsonValues = 4'000'000;
constexpr qsizetype kJsonEscapeLength = 6;

/// The UTF-16 unit that an escape at `at` stands for; null if there is none.
QChar escapedUnit(QByteArrayView text, qsizetype at)
{
    const bool isEscape = at + kJsonEscapeLength <= text.size() && text[at] == '\\' && text[at + 1] == 'u';
    return isEscape ? QChar(text.sliced(at + 2, 4).toUShort(nullptr, 16)) : QChar();
}

/// Checks the limits before a tree is built. Replaces unpaired surrogates, which the library rejects but
/// other programs, and cases in format 1, write for text that was cut.
Result<QByteArray> withinJsonLimits(const QByteArray &text)
{
    QByteArray usable = text;
    bool isInString = false;
    qsizetype depth = 0;
    qsizetype values = 0;
    for (qsizetype at = 0; at < text.size(); ++at) {
        const char each = text.at(at);
        if (each == '\\') {
            const QChar unit = escapedUnit(text, at);
            if (unit.isHighSurrogate() && escapedUnit(text, at + kJsonEscapeLength).isLowSurrogate()) {
                at += kJsonEscapeLength;
            } else if (unit.isSurrogate()) {
                std::memcpy(usable.data() + at + 2, "fffd", 4);
            }
            ++at;
        } else if (each == '"') {
            isInString = !isInString;
        } else if (isInString) {
            continue;
        } else if (each == ']' || each == '}') {
            --depth;
        } else if (each == '[' || each == '{' || each == ',') {
            depth += each == ',' ? 0 : 1;
            if (depth > kMaxJsonDepth) {
                return failure(ErrorCode::Malformed,
                               QStringLiteral("nested deeper than %1").arg(kMaxJsonDepth));
            }
            if (++values > kMaxJsonValues) {
                return std::unexpected(tooLarge({}, QStringLiteral("records"), kMaxJsonValues));
            }
        }
    }
    return usable;
}

QByteArray dumpedJson(const Json &json, int indent)
{
    return QByteArray::fromStdString(json.dump(indent, ' ', false, Json::error_handler_t::replace));
}

} // namespace

Result<Json> parseJson(const QByteArray &text)
{
    const auto usable = withinJsonLimits(text);
    if (!usable) {
        return std::unexpected(usable.error());
    }
    // The library's messages quote the input, which may hold a secret.
    try {
        return Json::parse(usable->cbegin(), usable->cend());
    } catch (const Json::parse_error &error) {
        const QString line = QString::number(1 + text.left(qsizetype(error.byte) - 1).count('\n'));
        return failure(ErrorCode::Malformed, QStringLiteral("line %1: not JSON").arg(line),
                       {{QStringLiteral("line"), line}});
    } catch (const Json::exception &) {
        return failure(ErrorCode::Malformed, QStringLiteral("a number is out of range"));
    }
}

Result<Json> parseJsonObject(const QByteArray &text)
{
    auto json = parseJson(text);
    if (json && !json->is_object()) {
        return failure(ErrorCode::Malformed, QStringLiteral("not a JSON object"));
    }
    return json;
}

QByteArray compactJson(const Json &json)
{
    return dumpedJson(json, -1);
}

QByteArray indentedJson(const Json &json)
{
    return dumpedJson(json, 4).append('\n');
}

QString jsonText(const Json &value)
{
    return value.is_string() ? QString::fromStdString(value.get_ref<const std::string &>()) : QString();
}

std::optional<qint64> jsonInteger(const Json &value)
{
    if (value.is_number_float()) {
        const auto number = value.get<double>();
        return std::trunc(number) == number && std::abs(number) < 0x1p63 ? std::optional(qint64(number))
                                                                         : std::nullopt;
    }
    const bool fits =
        value.is_number_unsigned() ? std::in_range<qint64>(value.get<quint64>()) : value.is_number();
    return fits ? std::optional(value.get<qint64>()) : std::nullopt;
}

const Json::array_t &jsonItems(const Json &value)
{
    static const Json::array_t none;
    return value.is_array() ? value.get_ref<const Json::array_t &>() : none;
}

const Json::object_t &jsonMembers(const Json &value)
{
    static const Json::object_t none;
    return value.is_object() ? value.get_ref<const Json::object_t &>() : none;
}

const Json &valueAt(const Json &object, std::string_view key)
{
    static const Json none;
    const Json::object_t &members = jsonMembers(object);
    const auto found = members.find(key);
    return found == members.cend() ? none : found->second;
}

const Json::array_t &itemsAt(const Json &object, std::string_view key)
{
    return jsonItems(valueAt(object, key));
}

QString textAt(const Json &object, std::string_view key)
{
    return jsonText(valueAt(object, key));
}

QStringList textsAt(const Json &object, std::string_view key)
{
    QStringList texts;
    std::ranges::transform(itemsAt(object, key), std::back_inserter(texts), jsonText);
    return texts;
}

bool isTrueAt(const Json &object, std::string_view key)
{
    const Json &value = valueAt(object, key);
    return value.is_boolean() && value.get<bool>();
}

} // namespace gordian
