// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "guard/allowedlists.h"

#include "guard/allowlist.h"
#include "guard/secretvalue.h"
#include "guard/secretwords.h"

namespace gordian {

namespace {

bool mentionsList(std::string_view text)
{
    static const BytePattern keys(secretWords("LIST_HINTS"));
    return keys.fits(text);
}

std::string keyPattern()
{
    return R"(["']?()" + secretWords("LIST_KEYS") + R"()["']?[ \t]*)";
}

bool isAllowedField(std::string_view field, std::string_view value, bool hasReference)
{
    static const BytePattern references("^(" + secretWords("REFERENCES") + ")$");
    static const BytePattern constant("^(null|true|false)$");
    const size_t equals = value.find('=');
    const bool isAssignment = equals != std::string_view::npos;
    return ((field == "name" || (hasReference && references.fits(field))) && !isAssignment)
        || constant.fits(value)
        || isAllowedVariable(field.empty() && isAssignment ? value.substr(0, equals) : field);
}

} // namespace

std::string_view AllowedLists::copy(size_t length)
{
    const std::string_view text = m_unread.substr(0, length);
    m_unread.remove_prefix(text.size());
    m_pieces.push_back({text, std::string(text), kNever});
    return text;
}

void AllowedLists::flush()
{
    for (const Piece &piece : m_pieces) {
        m_output += m_isAllowed[piece.group] ? piece.original : std::string_view(piece.replacement);
    }
    m_pieces.clear();
}

void AllowedLists::end()
{
    flush();
    m_key = Key::None;
}

void AllowedLists::forgetProgram()
{
    m_hasCommand = false;
    m_isAllowed[kProgram] = false;
}

bool AllowedLists::continuesWith(std::string_view line)
{
    static const BytePattern empty(R"(^[ \t]*(#|$))");
    static const BytePattern flow(R"(^[ \t]*[]["'{}])");
    static const BytePattern adjacent(
        R"(^[ \t]*(-([ \t]|$)|[[]([ \t]|$|["{])|["']?(command|args)["']?[ \t]*:))");
    if (m_key == Key::None || empty.fits(line) || (m_nesting > 0 && (!m_isBlock || flow.fits(line)))) {
        return m_key != Key::None;
    }
    const size_t indent = indentOf(line);
    if ((m_isBlock && indent < m_keyColumn) || (indent <= m_keyColumn && !adjacent.fits(line))) {
        end();
    }
    return m_key != Key::None;
}

void AllowedLists::startList(std::string_view key)
{
    const auto has = [key](const char *word) { return key.find(word) != std::string_view::npos; };
    m_key = has("command") ? Key::Command : has("args") ? Key::Args : Key::Env;
    m_wantsProgram = m_key == Key::Command || !m_hasCommand;
    if (m_key == Key::Command) {
        m_hasCommand = true;
        m_isAllowed[kProgram] = false;
    }
    m_nesting = 0;
    m_isInScalar = m_isClosed = m_hasItems = m_hasReference = false;
    m_field = m_quote = {};
    m_lastArgument.clear();
    m_ownerColumn = m_keyColumn;
    m_isAllowed.push_back(false);
}

/// Skips to the next list of the line, if there is one.
bool AllowedLists::findList(std::string_view line)
{
    static const BytePattern atStart(R"(^[ \t]*(- +)*)" + keyPattern()
                                     + R"((:[ \t]*([[|>&!#]|$|["']?[A-Za-z0-9_]+=)|= *[[])|)"
                                       R"(^[ -]+(command|args): |^[ \t]*"?env"?: *[{])");
    static const BytePattern inFlow(R"([{,][ \t]*()" + keyPattern() + R"(:[ \t]*([[]|$)|["']?env"?: *[{]))");
    constexpr size_t kNoColumn = 1000;
    const size_t done = line.size() - m_unread.size();
    if (done <= indentOf(line) && atStart.fits(line)) {
        if (columnOf(line) != m_keyColumn) {
            forgetProgram();
        }
        m_keyColumn = columnOf(line);
        m_isBlock = line[indentOf(line)] != '"';
    } else if (const std::string_view found = inFlow.find(m_unread); !found.empty()) {
        copy(size_t(found.data() - m_unread.data()) + 1);
        m_keyColumn = kNoColumn;
        m_isBlock = false;
        forgetProgram();
    } else {
        return false;
    }
    startList(copy(m_unread.find_first_of(":=") + 1));
    return true;
}

void AllowedLists::takeValue(size_t length, bool isContinued)
{
    static const BytePattern number("^[0-9]+$");
    const std::string_view value = m_unread.substr(0, length);
    m_unread.remove_prefix(value.size());
    const bool needsQuotes = m_nesting > 0 && m_quote.empty() && number.fits(value);
    std::string other = value.empty() ? "" : needsQuotes ? "\"withheld\"" : "withheld";
    if (m_key == Key::Env) {
        if (!isContinued && m_field == "name") {
            m_isAllowed.back() = isAllowedVariable(value);
        }
        if (!isContinued && isAllowedField(m_field, value, m_hasReference)) {
            other = value;
        }
        m_pieces.push_back({value, other, m_isAllowed.size() - 1});
        return;
    }
    if (!isContinued && other == "withheld") {
        other = allowedArgument(value, m_lastArgument);
    }
    if (!isContinued && m_wantsProgram && !value.starts_with('-')) {
        m_isAllowed[kProgram] = isKnownProgram(value);
        if (m_key == Key::Command && isProgramName(value)) {
            other = value;
        }
    }
    m_wantsProgram = m_wantsProgram && m_key == Key::Command && value.starts_with('-');
    m_pieces.push_back({value, other, kProgram});
}

void AllowedLists::takeQuoted(bool isContinued)
{
    static const BytePattern inDouble(R"(^([^"\\]|\\.)*\\?)");
    static const BytePattern inSingle("^([^']|'')*");
    takeValue((m_quote == "\"" ? inDouble : inSingle).find(m_unread).size(), isContinued);
    if (!copy(1).empty()) {
        m_quote = {};
    }
}

/// Reads a separator, a comment, a bracket, a dash or the key of an adjacent list, if one comes next.
bool AllowedLists::takeStructure(size_t column)
{
    static const BytePattern separator(R"(^[ \t,]+)");
    static const BytePattern key('^' + keyPattern() + ':');
    static const BytePattern opening(R"(^([[{]|-([ \t]|$)))");
    const bool isClosing = m_unread.starts_with(']') || m_unread.starts_with('}');
    if (separator.fits(m_unread)) {
        copy(separator.find(m_unread).size());
    } else if (m_unread.starts_with('#')) {
        m_pieces.push_back({m_unread, "# withheld", m_key == Key::Env ? kNever : kProgram});
        m_unread = {};
    } else if (m_nesting == 0 && (m_isClosed || column == m_keyColumn) && key.fits(m_unread)) {
        startList(copy(key.find(m_unread).size()));
    } else if (m_isClosed || (m_nesting == 0 && isClosing)) {
        end();
    } else if (isClosing) {
        copy(1);
        m_isClosed = --m_nesting == 0 && !m_hasItems;
    } else if (opening.fits(m_unread)) {
        m_nesting += copy(1) == "-" ? 0 : 1;
        m_hasItems = m_hasItems || m_nesting == 0;
        m_ownerColumn = column;
        m_field = {};
        m_isAllowed.push_back(false);
    } else {
        return false;
    }
    return true;
}

void AllowedLists::takeScalar(size_t column)
{
    static const BytePattern field(R"(^(["'][A-Za-z0-9_.-]+["'][ \t]*:|[A-Za-z0-9_.-]+[ \t]*:([ \t]|$)))");
    static const BytePattern name("[A-Za-z0-9_.-]+");
    static const BytePattern indicator(R"(^([|>][-+0-9]*|[&*][a-z_-]+|!![a-z]+)([ \t]|$))");
    static const BytePattern endInFlow(R"([ \t]*([],}]|$))");
    static const BytePattern endInBlock(R"([ \t]+(#|$))");
    const char first = m_unread.front();
    // A map is no command line. Its keys stay, as those of env do, so that the file can still be parsed.
    const bool isMap = m_key == Key::Args && m_nesting == 0 && !m_hasItems;
    if ((m_key == Key::Env || isMap) && field.fits(m_unread)) {
        m_key = Key::Env;
        m_field = name.find(copy(field.find(m_unread).size()));
        m_hasReference = m_hasReference || m_field.ends_with("Ref");
        m_ownerColumn = column;
    } else if (indicator.fits(m_unread)) {
        copy(indicator.find(m_unread).size());
        m_isInScalar = first == '|' || first == '>';
    } else if (first == '"' || first == '\'') {
        m_quote = copy(1);
        takeQuoted(false);
    } else {
        m_isInScalar = m_nesting == 0;
        const std::string_view after = (m_isInScalar ? endInBlock : endInFlow).find(m_unread);
        takeValue(after.empty() ? m_unread.size() : size_t(after.data() - m_unread.data()), false);
    }
}

void AllowedLists::take(std::string_view line, std::string_view lineEnd)
{
    static const BytePattern logged("^[0-9A-Z]");
    constexpr int kMaxTokens = 5000;
    constexpr size_t kMaxPieces = 20000;
    if (m_key == Key::None && (m_hasCommand || m_isAllowed[kProgram]) && indentOf(line) < m_keyColumn) {
        forgetProgram();
    }
    if (m_key == Key::None && !mentionsList(line)) {
        m_output.append(line).append(lineEnd);
        return;
    }
    m_unread = line;
    if (m_key != Key::None && indentOf(line) < line.size()) {
        m_isInScalar = copy(indentOf(line)).size() > m_ownerColumn && m_isInScalar;
        if (!m_quote.empty()) {
            takeQuoted(true);
        } else if (m_isInScalar && !m_unread.starts_with('#')) {
            takeValue(m_unread.size(), true);
        }
    }
    for (int tokens = 1; !m_unread.empty() && (m_key != Key::None || findList(line)); ++tokens) {
        if (tokens > kMaxTokens) {
            m_unread = "withheld";
            break;
        }
        const size_t column = line.size() - m_unread.size();
        if (!m_unread.empty() && !takeStructure(column)) {
            takeScalar(column);
        }
    }
    copy(m_unread.size());
    m_pieces.push_back({lineEnd, std::string(lineEnd), kNever});
    // A list in a log message ends with its line, so a truncated one cannot hide the rest of the log.
    if (m_key == Key::None || logged.fits(line)) {
        end();
    } else if (m_pieces.size() > kMaxPieces) {
        flush();
    }
}

} // namespace gordian
