// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// One change to one object, and where its value comes from (ADR 39). app/remedy turns changes into a fix.
// Every string can come from a node or a model, and is untrusted. Plain values, any thread.

#include "core/fault.h"

#include <QStringList>
#include <QVector>

#include <array>

namespace gordian {

enum class Operation {
    Set,
    Remove, ///< a file goes to the backup
    Rename, ///< the last key of a setting becomes `value`
    Replace, ///< in a file, the text `current` becomes `value`
    Move, ///< the file at the path `value` takes its place
    Copy, ///< the same, but that file stays; or an image gets a second name
    Fetch, ///< from the node with the ID `value`
    Mode,
    Reinstall, ///< from its package
    Regenerate, ///< with kubeadm
    Restart,
    Undo, ///< the last rollout
    Revert, ///< to its value in `referenceText`
};

/// On the command line and in JSON, in the order of Operation.
inline constexpr std::array kOperationNames{"set",     "remove", "rename", "replace",   "move",
                                            "copy",    "fetch",  "mode",   "reinstall", "regenerate",
                                            "restart", "undo",   "revert"};

enum class ValueSource {
    Operator,
    Assistant,
    Rule,
    Baseline, ///< any earlier state of this object: a check, a revision or a copy
    Peer,
    Default, ///< of the installer
};

inline constexpr std::array kValueSourceNames{"operator", "assistant", "rule", "baseline", "peer", "default"};

inline QLatin1String nameOf(Operation operation)
{
    return QLatin1String(kOperationNames.at(std::size_t(operation)));
}

/// Whether it needs a value.
inline bool takesValue(Operation operation)
{
    return operation != Operation::Remove && operation <= Operation::Mode;
}

inline QLatin1String nameOf(ValueSource source)
{
    return QLatin1String(kValueSourceNames.at(std::size_t(source)));
}

struct Change {
    QString node; ///< Node::id; empty for an API object
    ObjectRef object;
    Operation operation = Operation::Set;
    QString value = {};
    QString current = {}; ///< empty: not set, or not known
    ValueSource source = ValueSource::Operator;
    QString sourceName = {}; ///< the peers, or the file that has the value
    QString referenceText = {}; ///< Revert: the earlier text of its file or API object
    QString currentText = {}; ///< Revert: that text now

    /// The file or API object that it changes, if any.
    const QString &container() const
    {
        return object.kind == ObjectKind::File || object.kind == ObjectKind::ApiObject ? object.name
                                                                                       : object.in;
    }

    friend bool operator==(const Change &, const Change &) = default;
};

/// What a diagnosis knows about the right state of its objects, as one plan.
struct KnownRepair {
    QVector<Change> changes; ///< remedy/locate.h finds the files and full names of their settings
    QString revision = {}; ///< of its rule (core/fixing/revision.h); empty if there is none
    QStringList pathValues; ///< as in Fix
    bool needsDecision = false; ///< its one change has no value, or one that the operator must confirm
};

/// The object of a cause, for the operator to decide about.
struct ChangeEditor {
    Change draft; ///< without a value
    QVector<Change> candidates; ///< complete, the most promising first

    friend bool operator==(const ChangeEditor &, const ChangeEditor &) = default;
};

/// What the diagnosis after a fix must show, or else the fix is rolled back.
enum class Trial {
    None,
    MustHelp,
    MustNotHarm,
};

} // namespace gordian
