// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "guard/secretoutput.h"

#include "guard/secretnames.h"
#include "guard/secretobjects.h"
#include "guard/secretrules.h"
#include "guard/secretwords.h"

namespace gordian {

namespace {

const BytePattern &promptPattern()
{
    static const BytePattern pattern('^' + secretWords("PROMPT"));
    return pattern;
}

const BytePattern &pathName()
{
    static const BytePattern pattern(R"(^["']?path["']?[ \t]*:)");
    return pattern;
}

bool isLocation(std::string_view text)
{
    static const BytePattern places('(' + secretWords("PLACES") + ")[^/]*$");
    constexpr size_t kLengthLimit = 1000;
    return places.fits(lowerCase(text.substr(0, kLengthLimit)));
}

/// Host names and container IDs also appear in such lists.
bool isListed(std::string_view token, std::string_view rest)
{
    static const BytePattern account("^,[a-z][^ ,=:]*,[^ ,=:]+(,[^ ,=:]*)?$");
    static const BytePattern host("^[a-z][a-z0-9]*([-.][a-z0-9]+)+$");
    constexpr size_t kMinLength = 8;
    constexpr size_t kContainerIdLength = 64;
    constexpr size_t kShortIdLength = 12;
    constexpr size_t kUuid = 36;
    return account.fits(rest) && token.size() >= kMinLength && token.size() != kShortIdLength
        && token.size() != kContainerIdLength && token.find(':') == std::string_view::npos
        && (token.size() == kUuid || !host.fits(token));
}

/// A lone word of command output: an unusual one, or any after a prompt.
bool isPrinted(std::string_view word, bool isTyped)
{
    static const BytePattern password("^[^ ]*[A-Za-z0-9+/=!?*]$");
    constexpr size_t kMinLength = 4;
    return !isHarmlessValue(word, "secret")
        && (looksRandom(unquoted(word))
            || (isTyped && word.size() >= kMinLength && password.fits(word) && !isProse(word)));
}

} // namespace

std::string PrintedSecrets::take(const std::string &line, std::string_view low)
{
    static const BytePattern begin("^(" + secretWords("PROMPT") + '|' + secretWords("PROGRAMS") + " )");
    static const BytePattern prints(secretWords("PRINTS"));
    static const BytePattern other(secretWords("UNPRINTED"));
    static const BytePattern opened("open(at)?[(].*(" + secretWords("PLACES") + R"()[^/"]*", o_rd)");
    constexpr int kMax = 4;
    constexpr int kMaxLoggedLines = 20;
    constexpr size_t kMaxCommandLength = 2000;
    low = low.substr(0, kMaxCommandLength);
    if (opened.fits(low)) {
        m_lines = kMax;
        m_prompt.clear();
        return line;
    }
    const bool isStated = low.find("\"cmd\": ") != std::string_view::npos;
    if ((!isStated && !begin.fits(low)) || !prints.fits(low) || other.fits(low)) {
        return line;
    }
    if (isStated && line.find("\"stdout") != std::string::npos) {
        return withoutLoggedOutput(line);
    }
    m_lines = isStated ? kMaxLoggedLines : kMax;
    m_prompt = promptPattern().find(line);
    return line;
}

std::string PrintedSecrets::shown(std::string_view line)
{
    static const BytePattern number(R"(^[ \t]*([0-9]+  |"stdout": )?)");
    static const BytePattern isRead(R"re(read[(][0-9]+, "[^"]+)re");
    constexpr size_t kMinPromptLength = 5;
    // The secret had no newline, so the next prompt follows directly.
    const size_t next = m_prompt.size() >= kMinPromptLength ? line.find(m_prompt) : std::string_view::npos;
    if (next != std::string_view::npos && next > 0) {
        m_lines = 0;
        return "withheld" + std::string(line.substr(next));
    }
    if (const std::string_view found = isRead.find(line); !found.empty()) {
        const size_t begin = size_t(found.data() - line.data());
        return std::string(line.substr(0, begin + found.find('"') + 1)) + "withheld"
            + std::string(line.substr(begin + found.size()));
    }
    const size_t start = number.find(line).size();
    std::string_view word = line.substr(start);
    const std::string_view end = word.substr(word.size() - (!word.empty() && word.back() == ',' ? 1 : 0));
    word.remove_suffix(end.size());
    if (word.empty()) {
        return std::string(line);
    }
    --m_lines;
    if (word.find_first_of(" \t") != std::string_view::npos) {
        m_lines = promptPattern().fits(line) ? 0 : m_lines;
        return std::string(line);
    }
    return isPrinted(word, !m_prompt.empty())
        ? std::string(line.substr(0, start)) + withoutValue(word, {}) + std::string(end)
        : std::string(line);
}

bool WrittenFiles::isRelevantLine(std::string_view line)
{
    static const BytePattern names(R"(^[ \t]*(- +)*["']?(path|contents?)["']?[ \t]*:)");
    return names.fits(line);
}

void WrittenFiles::pass(std::string_view line)
{
    static const BytePattern item(R"(^[ \t]*- )");
    if (m_column && item.fits(line) && columnOf(line) <= *m_column) {
        m_column.reset();
    }
}

std::optional<std::string> WrittenFiles::take(std::string_view line, CarryState &unfinished)
{
    static const BytePattern name(R"(^["']?contents?["']?[ \t]*:[ \t]*)");
    const size_t column = columnOf(line);
    const std::string_view text = line.substr(column);
    if (!m_isAnswered && m_column && (column > indentOf(line) || column < *m_column)) {
        m_column.reset();
    }
    m_isAnswered = false;
    if (pathName().fits(text)) {
        m_column = column;
        m_isSecretPath = isLocation(text);
        return std::string(line);
    }
    if (m_column != column) {
        m_pendingColumn = column;
        return column > 0 ? std::nullopt : std::optional(std::string(line));
    }
    if (!m_isSecretPath) {
        return std::string(line);
    }
    const size_t start = column + name.find(text).size();
    const bool isJson = text.front() == '"';
    const std::string_view value = line.substr(start);
    const Shown shown = redactedValue(
        value, {"content", isJson ? "\":" : ":", line.substr(0, column), true, isJson, unfinished.isLogged},
        unfinished);
    return std::string(line.substr(0, start)) + shown.text + std::string(value.substr(shown.length));
}

bool WrittenFiles::isKnown(std::string_view line, bool isLast)
{
    const size_t column = columnOf(line);
    const std::string_view text = line.substr(column);
    const bool isBeside = column == m_pendingColumn && column == indentOf(line);
    const bool isPath = isBeside && pathName().fits(text);
    if (!isPath && !isLast && (text.empty() || column > m_pendingColumn || isBeside)) {
        return false;
    }
    m_isSecretPath = isPath && isLocation(text);
    m_column = m_pendingColumn;
    m_isAnswered = true;
    return true;
}

std::string withoutListedToken(std::string_view line)
{
    static const BytePattern first(R"(^[^ ,"'{}()=[]+=*,)");
    static const BytePattern groups(R"(^,[^ ,]+,[^ ,]*,("[^"]*"|[a-z0-9]+:[a-z0-9:-]+)$)");
    static const BytePattern account("^,[a-z][^ ,]*,([0-9]+|u[a-z0-9-]*)$");
    const bool isList = line.find(',') != std::string_view::npos && line.find(' ') == std::string_view::npos;
    const size_t length = isList ? first.find(line).size() : 0;
    if (length == 0) {
        return std::string(line);
    }
    const std::string_view token = line.substr(0, length - 1);
    const std::string_view rest = line.substr(length - 1);
    const bool isToken = groups.fits(rest)
        ? !isProse(token)
        : looksRandom(token) && (account.fits(rest) || isListed(token, rest));
    return (isToken ? "withheld" : std::string(token)) + std::string(rest);
}

} // namespace gordian
