// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Where the value of a secret ends, in all the ways people write them down: YAML, JSON, TOML, flags,
// environments. The same steps, in the same order, as in script/filter.awk. Pure functions, any thread.

#include <optional>
#include <string>
#include <string_view>

namespace gordian {

/// What a line leaves open for the next ones.
struct Unfinished {
    enum class Kind {
        Nothing,
        Block, ///< a YAML block, all that stands further in
        Rest, ///< a text that may go on further in
        LongText, ///< until `closing`
        Array, ///< until the closing bracket
        Value, ///< a variable's name was a secret's: its value follows
        Word, ///< a flag ended its line: its value follows
        FirstWord, ///< a JSON key ended its line: the next one starts with its value
        OddWord, ///< a value was announced, but an empty line came first
        Quote, ///< until `closing`, which may never come
        PrivateKey,
    };
    Kind kind = Kind::Nothing;
    size_t depth = 0; ///< how far in the name stands
    std::string closing;
    int lines = 0; ///< that were given up to it
    /// What goes of the lines below a name.
    enum class Below {
        Nothing, ///< they belong to none
        All, ///< every value: the data of a Secret
        Table, ///< the same, down to the next table of TOML: headers
        Guess, ///< what looks like the data of a Secret; the end of its object was cut off
        Map, ///< every value but those whose names say that they are none
        Names, ///< the same, but the members of a list are names of secrets
        Near, ///< the values right below it, not those of objects further in
        Text, ///< a value without a name of its own
    };
    Below below = Below::Nothing;
    size_t column = 0; ///< of that name
    /// The column of a name among them that says that its values are none.
    std::optional<size_t> beside;
    bool hasAll() const { return below == Below::All || below == Below::Table; }
    bool isLogged = false; ///< the line at hand is a log's
};

/// The name of a secret and what stands around it.
struct SecretName {
    std::string_view word; ///< lower case
    std::string_view separator;
    std::string_view before; ///< what its line shows before it
    bool isFirst = false; ///< it begins its line
    bool isQuoted = false; ///< a quote closed it
    bool isLogged = false; ///< its line is a log's: what follows may be a message
};

/// The first `length` bytes of a text are to be shown as `text`.
struct Shown {
    size_t length = 0;
    std::string text;
};

/// How far in the first word stands.
size_t indentOf(std::string_view line);
/// The same of a member of a list: of "- password: x" what follows on the next line is a name of its own.
size_t columnOf(std::string_view line);
/// `word` in lower case.
bool isSecretName(std::string_view word);
/// A word that nobody would say: no number, time, size, version, nor the name of a node or a volume.
bool isOdd(std::string_view word);
/// The first word of a message, as in "token: expired".
bool isProse(std::string_view word);
/// What is said of something that is named, as in "secret: regcred not found".
bool isReported(std::string_view text, std::string_view word);
/// Does it go on as a message does?
bool isTold(std::string_view text, std::string_view word);
/// Values that are none: nothing, a switch, a path, what stands for something else.
bool isHarmlessValue(std::string_view value, std::string_view word);
/// How long the value is that `text` begins with, in an object that stands in one line.
size_t lengthOfMember(std::string_view text);
/// `text` begins with the value of `name`.
Shown shownValue(std::string_view text, const SecretName &name, Unfinished &unfinished);

} // namespace gordian
