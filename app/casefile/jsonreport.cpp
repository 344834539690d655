// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "casefile/jsonreport.h"

#include "core/json.h"

#include <vector>

namespace gordian {

namespace {

class CaseFinder : public nlohmann::json_sax<Json> {
public:
    bool null() override { return true; }
    bool boolean(bool) override { return true; }
    bool number_integer(number_integer_t) override { return true; }
    bool number_unsigned(number_unsigned_t) override { return true; }
    bool number_float(number_float_t, const string_t &) override { return true; }
    bool binary(binary_t &) override { return true; }
    bool string(string_t &value) override
    {
        if (m_keys.size() == 1 && m_keys[0] == "schema") {
            isReport = value.rfind("gordian.report/", 0) == 0;
        } else if (m_keys.size() == 2 && m_keys[0] == "case" && m_keys[1] == "data") {
            packed = QByteArray(value.data(), qsizetype(value.size()));
        }
        return true;
    }
    bool start_object(std::size_t) override { return open(); }
    bool key(string_t &value) override
    {
        m_keys.back() = value;
        return true;
    }
    bool end_object() override { return close(); }
    bool start_array(std::size_t) override { return open(); }
    bool end_array() override { return close(); }
    bool parse_error(std::size_t at, const std::string &, const Json::exception &problem) override
    {
        stoppedAt = at;
        trouble = QString::fromUtf8(problem.what());
        return false;
    }

    bool isReport = false;
    QByteArray packed;
    QString trouble;
    std::size_t stoppedAt = 0; ///< 1-based position of the invalid byte

private:
    bool open()
    {
        constexpr std::size_t kMaxNestingDepth = 64;
        m_keys.emplace_back();
        if (m_keys.size() > kMaxNestingDepth) {
            trouble = QStringLiteral("depth");
        }
        return m_keys.size() <= kMaxNestingDepth;
    }
    bool close()
    {
        m_keys.pop_back();
        return true;
    }

    std::vector<std::string> m_keys; ///< of the objects and arrays that are open
};

} // namespace

Result<QByteArray> packedCaseIn(const QByteArray &jsonReport)
{
    CaseFinder finder;
    if (!Json::sax_parse(jsonReport.cbegin(), jsonReport.cend(), &finder)) {
        const bool isCut = finder.stoppedAt > std::size_t(jsonReport.size());
        return failure(ErrorCode::Malformed, finder.trouble,
                       isCut ? QMap<QString, QString>{{QStringLiteral("bound"), QStringLiteral("cut")}}
                             : QMap<QString, QString>());
    }
    return finder.isReport ? Result<QByteArray>(finder.packed) : failure(ErrorCode::NotAGordianFile);
}

} // namespace gordian
