// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What a cause points to: an object, and how its value differs from the right one (ADR 34). Every string can
// come from a node, and is untrusted. Plain values, any thread.

#include <QString>

#include <array>

namespace gordian {

enum class ObjectKind {
    None,
    Setting, ///< a key in a file or a unit
    Flag, ///< of a program
    File,
    Unit,
    Program,
    Sysctl,
    Module,
    Mount,
    Certificate,
    Rule, ///< of a firewall, NAT or traffic control
    Route,
    Link,
    Image,
    ApiObject,
    ApiField,
    Resource, ///< of the machine or the site: memory, the clock, an address
};

/// In packs and in JSON, in the order of ObjectKind.
inline constexpr std::array kObjectKindNames{
    "",     "setting", "flag", "file",  "unit",      "program",  "sysctl",  "module", "mount", "certificate",
    "rule", "route",   "link", "image", "apiObject", "apiField", "resource"};

inline QLatin1String nameOf(ObjectKind kind)
{
    return QLatin1String(kObjectKindNames.at(std::size_t(kind)));
}

struct ObjectRef {
    ObjectKind kind = ObjectKind::None;
    QString name; ///< "SystemdCgroup", "--node-ip", "/etc/hosts"; empty: not known
    QString in; ///< the file, program, chain or API object that has it; may be empty

    friend bool operator==(const ObjectRef &, const ObjectRef &) = default;
};

/// The value of an object that does not exist. Other states that are not literal values are listed in
/// reference/packs.md.
inline constexpr QLatin1String kMissing("missing");

/// Every member may be empty.
struct Fault {
    ObjectRef object;
    QString actual;
    QString expected;
    QString expectedFrom; ///< the file, flag or program that has the expected value
    QString error; ///< the message that the cause was traced from
    QString related; ///< another setting or object that the error was traced to

    friend bool operator==(const Fault &, const Fault &) = default;

    /// Whether it is part of any value.
    bool mentions(const QString &text) const
    {
        return object.name.contains(text) || object.in.contains(text) || actual.contains(text)
            || error.contains(text);
    }
};

/// A pack's `fault`, with `fill` applied to each text.
template <typename Fill> Fault filledFault(const Fault &fault, const Fill &fill)
{
    return {{fault.object.kind, fill(fault.object.name), fill(fault.object.in)},
            fill(fault.actual),
            fill(fault.expected),
            fill(fault.expectedFrom),
            {},
            {}};
}

} // namespace gordian
