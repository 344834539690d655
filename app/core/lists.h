// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Searching and converting lists. As in std::ranges, a pointer to a member can stand for a function.
// Pure; any thread.

#include <QList>

#include <algorithm>
#include <functional>
#include <ranges>

namespace gordian {

/// What `convert` returns for each item, in order.
template <typename Range, typename Convert> auto mapped(const Range &items, Convert convert)
{
    auto converted = items | std::views::transform(std::ref(convert));
    return std::ranges::to<QList<std::ranges::range_value_t<decltype(converted)>>>(converted);
}

/// The first item that matches, or null. Points into `items`.
template <typename Range, typename Predicate> const auto *findIf(const Range &items, Predicate matches)
{
    const auto found = std::ranges::find_if(items, matches);
    return found == items.end() ? nullptr : &*found;
}

/// The first item whose `key` equals `value`, or null. Points into `items`.
template <typename Range, typename Value, typename Key>
const auto *findBy(const Range &items, const Value &value, Key key)
{
    return findIf(items, [&](const auto &item) { return std::invoke(key, item) == value; });
}

/// The position of the first item that matches, or -1.
template <typename Range, typename Predicate> int indexWhere(const Range &items, Predicate matches)
{
    const auto found = std::ranges::find_if(items, matches);
    return found == items.end() ? -1 : static_cast<int>(found - items.begin());
}

} // namespace gordian
