// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "guard/secretnames.h"

#include "guard/secretobjects.h"
#include "guard/secretwords.h"

#include <algorithm>

namespace gordian {

namespace {

/// Maximum lookbehind within a line.
constexpr size_t kMaxPrefixLength = 400;

bool isWordByte(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '_' || c == '.' || c == '-';
}

/// Redacts one line from `m_text` into `m_shown`, name by name.
class NamedSecrets {
public:
    NamedSecrets(std::string_view line, CarryState &unfinished, std::string &lastLine)
        : m_text(line),
          m_low(lowerCase(line)),
          m_unfinished(unfinished),
          m_lastLine(lastLine)
    {
    }

    std::string shown();

private:
    std::string_view rest() const { return m_text.substr(m_at); }
    std::string_view before() const;
    bool isPaired(std::string_view before) const;
    void takeName(size_t begin, size_t end);
    void takeVariable(std::string_view before);
    void takeValue(const SecretName &name);
    bool findSeparator(SecretName &name);
    void pass(size_t length);

    std::string_view m_text;
    std::string m_low;
    size_t m_at = 0; ///< earlier text is already output
    std::string m_shown;
    CarryState &m_unfinished;
    std::string &m_lastLine;
};

std::string NamedSecrets::shown()
{
    static const BytePattern stems(secretWords("STEMS"));
    while (true) {
        const std::string_view low = std::string_view(m_low).substr(m_at);
        const std::string_view stem = stems.find(low);
        if (stem.empty()) {
            break;
        }
        size_t begin = m_at + size_t(stem.data() - low.data());
        size_t end = begin;
        while (begin > m_at && isWordByte(m_low[begin - 1])) {
            --begin;
        }
        while (end < m_low.size() && isWordByte(m_low[end])) {
            ++end;
        }
        // For a two-word stem such as "connection string", the word ends at the space.
        takeName(begin, std::max(end, begin + 1));
    }
    pass(m_text.size() - m_at);
    return m_shown;
}

void NamedSecrets::pass(size_t length)
{
    m_shown += rest().substr(0, length);
    m_at += length;
}

std::string_view NamedSecrets::before() const
{
    const std::string_view all = m_shown;
    return all.substr(all.size() - std::min(all.size(), kMaxPrefixLength));
}

/// A key on the line after its certificate.
bool NamedSecrets::isPaired(std::string_view before) const
{
    static const BytePattern start(R"(^[ \t]*["']?$)");
    static const BytePattern certificate(R"((^|[ \t"'])(crt|cert|certificate)["']?[ \t]*:)");
    return start.fits(before) && certificate.fits(m_lastLine);
}

void NamedSecrets::takeName(size_t begin, size_t end)
{
    static const BytePattern start(R"(^[ \t]*(-[ \t]+)*(export[ \t]+)?["']?$)");
    static const BytePattern variable(R"(([nN]ame|[kK]ey)\\*["']?[ \t]*[:=][ \t]*\\*["']?$)");
    static const BytePattern named(R"([nN]ame\\*["']?[ \t]*[:=][ \t]*\\*["']?$)");
    static const BytePattern separator(R"(^\\*["']?[ \t]*[:=])");
    static const BytePattern inPath(R"re((^|[ \t"'=:,({[])[.~]*/[^ \t"'=:,({[?&#;%]*$|@$)re");
    pass(begin - m_at);
    const std::string before(this->before());
    const bool isFirst = m_shown.size() < kMaxPrefixLength && start.fits(m_shown);
    const std::string word = m_low.substr(begin, end - begin);
    pass(end - begin);
    // A file name is not a secret: /etc/kubernetes/pki/ca.key: no such file
    if (inPath.fits(before)
        || !(isSecretName(word) || holdsSecrets(word, rest())
             || (word == "key" && (named.fits(before) || isPaired(before))))) {
        return;
    }
    if (variable.fits(before) && !separator.fits(rest())) {
        takeVariable(before);
        return;
    }
    SecretName name{word, {}, before, isFirst, false, m_unfinished.isLogged};
    if (findSeparator(name)) {
        takeValue(name);
    }
}

void NamedSecrets::takeValue(const SecretName &name)
{
    pass(name.separator.size());
    const Shown shown = redactedValue(rest(), name, m_unfinished);
    m_shown += shown.text;
    m_at += shown.length;
}

/// Finds the name/value separator; false if no value follows.
bool NamedSecrets::findSeparator(SecretName &name)
{
    static const BytePattern sign(R"(^(\x1b\[[0-9;]*m)?\\*["']?[ \t]*(=>|:=|[:=])[ \t]*(\x1b\[[0-9;]*m)?)");
    static const BytePattern is(R"(^[ \t]+is[ \t]+)");
    static const BytePattern digit("[0-9]");
    static const BytePattern pair(R"(^[ \t]+[^ \t]+[ \t]*$)");
    static const BytePattern telling(R"(^(["']|[^ ]*[0-9]))");
    static const BytePattern blank(R"(^\\*["']?(,[ \t]*|[ \t]+))");
    static const BytePattern other(R"(^(\\*["']?-|(string|strings|int|bool|duration|stringArray)  ))");
    static const BytePattern last(R"(^\\*["']?,?[ \t]*\\?$)");
    static const BytePattern continues(R"([ \t]\\$)");
    const std::string_view text = rest();
    name.separator = sign.find(text);
    if (!name.separator.empty()) {
        const size_t quote = std::min(name.separator.find_first_not_of('\\'), name.separator.size() - 1);
        name.isQuoted = name.separator[quote] == '"' || name.separator[quote] == '\'';
        return true;
    }
    // keepalived and haproxy use only whitespace.
    if (name.word.front() != '-' && pair.fits(text)
        && (name.isFirst || name.word.find("pass") != std::string_view::npos)) {
        name.separator = text.substr(0, text.find_first_not_of(" \t"));
        const std::string_view value = text.substr(name.separator.size());
        return !isProse(value) && (name.isFirst || digit.fits(value));
    }
    name.isFirst = false;
    name.separator = is.find(text);
    if (!name.separator.empty()) {
        return telling.fits(text.substr(name.separator.size()));
    }
    if (name.word.front() != '-') {
        return false;
    }
    if (last.fits(text)) {
        m_unfinished.kind = continues.fits(text) ? m_unfinished.kind : CarryState::Kind::Word;
        return false;
    }
    // --password x, and "--password", "x"; not the next flag, nor a value type in a list of flags.
    name.separator = blank.find(text);
    if (!name.separator.empty()) {
        const std::string_view value = text.substr(name.separator.size());
        return !other.fits(value) && !isStated(value, name.word);
    }
    return false;
}

/// { name: DB_PASSWORD, value: x }, also with the value on the next or previous line.
void NamedSecrets::takeVariable(std::string_view before)
{
    static const BytePattern follows(
        R"(^\\*["']?[ \t]*,?[ \t]*\\*["']?[A-Za-z_-]*[vV]alue\\*["']?[ \t]*[:=][ \t]*)");
    static const BytePattern last(R"(^\\*["']?,?[ \t]*$)");
    static const BytePattern item(R"(^[ \t]*-)");
    static const BytePattern value(R"(^[ \t]*(-[ \t]+)?["']?value["']?[ \t]*:[ \t]*)");
    if (const size_t length = follows.find(rest()).size(); length > 0) {
        takeValue({"value", rest().substr(0, length), "{", false, true, m_unfinished.isLogged});
        return;
    }
    if (!last.fits(rest())) {
        return;
    }
    m_unfinished.kind = CarryState::Kind::Value;
    const size_t start = value.find(m_lastLine).size();
    const bool isSameItem = item.fits(m_lastLine) || (!m_lastLine.empty() && m_lastLine.back() == ',');
    if (isSameItem && !item.fits(before) && start > 0) {
        const Shown shown =
            redactedValue(std::string_view(m_lastLine).substr(start),
                          {"value", ":", {}, true, false, m_unfinished.isLogged}, m_unfinished);
        m_unfinished.kind = CarryState::Kind::Nothing;
        m_lastLine.replace(start, shown.length, shown.text);
    }
}

/// { value: x, name: DB_PASSWORD }
std::string withoutReversedVariable(std::string_view line, bool isLogged)
{
    static const BytePattern both("value.*name");
    static const BytePattern value(R"([{][ \t]*\\*["']?value\\*["']?[ \t]*:[ \t]*)");
    static const BytePattern name(R"(,[ \t]*\\*["']?name\\*["']?[ \t]*:[ \t]*\\*["']?[A-Za-z0-9_.-]+)");
    static const BytePattern word("[A-Za-z0-9_.-]+$");
    const bool isAny = line.find("value") != std::string_view::npos && both.fits(line);
    const std::string_view opening = isAny ? value.find(line) : std::string_view();
    if (opening.empty()) {
        return std::string(line);
    }
    const size_t start = size_t(opening.data() - line.data()) + opening.size();
    const std::string_view rest = line.substr(start);
    const std::string_view named = name.find(rest);
    if (named.empty() || !isSecretName(lowerCase(word.find(named)))) {
        return std::string(line);
    }
    CarryState nothing;
    const Shown shown = redactedValue(rest, {"value", ":", "{", false, true, isLogged}, nothing);
    return std::string(line.substr(0, start)) + shown.text + std::string(rest.substr(shown.length));
}

} // namespace

std::string lowerCase(std::string_view text)
{
    std::string result(text);
    std::transform(result.begin(), result.end(), result.begin(),
                   [](char c) { return c >= 'A' && c <= 'Z' ? char(c - 'A' + 'a') : c; });
    return result;
}

std::string withoutNamedSecrets(std::string_view line, CarryState &unfinished, std::string &lastLine)
{
    const std::string result = withoutReversedVariable(line, unfinished.isLogged);
    return NamedSecrets(result, unfinished, lastLine).shown();
}

} // namespace gordian
