// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Applies script/allowlist.txt to env, command and args, in block or flow style. Mirrors
// script/allowedlists.awk. One object for each text, on one thread; the text and the output must outlive it.

#include <string>
#include <string_view>
#include <vector>

namespace gordian {

class AllowedLists {
public:
    explicit AllowedLists(std::string &output) : m_output(output) { }
    /// Whether the line belongs to an open list. If not, that list is ended.
    bool continuesWith(std::string_view line);
    void take(std::string_view line, std::string_view lineEnd);
    /// Writes what is buffered to the output.
    void end();

private:
    enum class Key { None, Command, Args, Env };
    /// A name can follow its value and a command its args, so adjacent lists are buffered.
    struct Piece {
        std::string_view original;
        std::string replacement;
        size_t group; ///< index into m_isAllowed
    };
    static constexpr size_t kProgram = 0;
    static constexpr size_t kNever = 1;

    std::string_view copy(size_t length);
    void flush();
    void forgetProgram();
    void startList(std::string_view key);
    bool findList(std::string_view line);
    void takeValue(size_t length, bool isContinued);
    void takeQuoted(bool isContinued);
    bool takeStructure(size_t column);
    void takeScalar(size_t column);

    std::string &m_output;
    std::vector<Piece> m_pieces;
    std::vector<bool> m_isAllowed{false, false}; ///< kProgram, kNever, then each env entry
    std::string_view m_unread;
    Key m_key = Key::None;
    size_t m_keyColumn = 0;
    size_t m_ownerColumn = 0; ///< of the dash or the field that the current value belongs to
    int m_nesting = 0;
    bool m_isBlock = false; ///< indentation is significant
    bool m_isClosed = false;
    bool m_hasItems = false; ///< with dashes: a closing bracket ends only the item
    bool m_isInScalar = false;
    bool m_hasCommand = false;
    bool m_hasReference = false;
    bool m_wantsProgram = false;
    std::string_view m_quote;
    std::string_view m_field;
    std::string m_lastArgument;
};

} // namespace gordian
