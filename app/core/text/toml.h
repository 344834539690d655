// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// toml++ for untrusted text. It asserts on its input: debug builds abort, other builds let the compiler
// assume the assertions, and "[[[" triggers one (3.3.0). This header turns them into ordinary errors, so
// never include toml++ directly. Any thread.

#include <stdexcept>
#include <string_view>

namespace gordian {

[[noreturn]] inline void failTomlAssertion()
{
    throw std::runtime_error("not TOML");
}

} // namespace gordian

#pragma push_macro("NDEBUG")
#undef NDEBUG
#undef TOML_HEADER_ONLY // the distro's prebuilt library has its own assertion handling
#undef TOML_SHARED_LIB
#define TOML_HEADER_ONLY 1
#define TOML_ASSERT(expression) (static_cast<bool>(expression) ? void() : ::gordian::failTomlAssertion())
#include <toml++/toml.h>
#pragma pop_macro("NDEBUG")

namespace gordian {

/// Throws only toml::parse_error on invalid input.
inline toml::table parseToml(std::string_view text)
{
    // The library limits the nesting of values, but follows dotted keys until the stack overflows.
    // A key cannot span lines, but arrays of inline tables can nest keys, so the open ones add up.
    constexpr int kMaxDots = 5000;
    int dots = 0;
    bool hasInlineTable = false;
    for (const char each : text) {
        hasInlineTable = hasInlineTable || each == '{';
        dots = each == '\n' && !hasInlineTable ? 0 : dots + int(each == '.');
        if (dots > kMaxDots) {
            throw toml::parse_error("too many keys", toml::source_position{1, 1});
        }
    }
    try {
        return toml::parse(text);
    } catch (const toml::parse_error &) {
        throw;
    } catch (const std::runtime_error &problem) {
        throw toml::parse_error(problem.what(), toml::source_position{1, 1});
    }
}

} // namespace gordian
