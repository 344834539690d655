// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The fix for a cause, as data: its ordered actions, what they interrupt, and how to verify them. Comes from
// a pack, filled in from the evidence; app/fix turns it into a plan. Plain values, any thread.

#include "core/distribution.h"
#include "core/fixing/change.h"
#include "core/fixing/options.h"

#include <QByteArray>
#include <QStringList>
#include <QVector>

namespace gordian {

/// One value in a configuration file.
struct TextChange {
    enum class Kind {
        Set, ///< sets the value at `path` to `to`; creates missing tables
        Remove, ///< removes the key at `path`, and its map if then empty
        RemoveItem, ///< removes `to` from the list at `path`
        AddItem, ///< appends `to` to the list at `path`
        SetFlag, ///< in the argument list at `path`, "--flag=..." becomes "--flag=to"
        RemoveFlag, ///< in the argument list at `path`
        Replace, ///< lines: replaces `pattern` with `to`; drops an emptied line
        Append, ///< lines: appends `to`, unless `pattern` matches a line
        RemoveFromFlag, ///< removes `to` ("b" or "b=...") from "--flag=a,b=c" in the argument list at `path`
        Revert, ///< gives the settings that `path` names the values that they have in the earlier text `to`
        // These work in any format. `path` has the one name of a setting (state/configfile.h), or the keys of
        // an API field, and `to` is text as a person types it.
        SetSetting,
        RemoveSetting,
        RenameSetting,
        ReplaceText, ///< the only occurrence of the plain text `pattern` becomes `to`
        Rewrite, ///< the whole text becomes `to`; a missing file is created
        Regenerate, ///< like Rewrite, but keeps the settings that `to` does not have
    };
    Kind kind = Kind::Set;
    QStringList path; ///< keys; a number is a 0-based list index
    QByteArray to; ///< Set, RemoveItem, AddItem: a JSON value; else text
    QString flag; ///< "--name"
    QString pattern; ///< RE2, per line
    bool onlyIfMissing = false; ///< Set: keep an existing value

    friend bool operator==(const TextChange &, const TextChange &) = default;
};

enum class TextFormat { Toml, Yaml, Lines, Json };

inline constexpr QLatin1String kPreviewDivider("<becomes>");

struct Action {
    enum class Kind {
        Edit, ///< `changes` in `file`
        Place, ///< writes `content` to `file`, which must not exist
        MoveToBackup, ///< moves `file` to backup
        Unit, ///< `verb` for `unit`
        Command, ///< `command`; rollback: `undo`
        ApiEdit, ///< `changes` in `apiObject`, with the kubectl in `command`; planned as a Command
    };
    Kind kind = Kind::Command;
    LocalizedText text; ///< one-sentence description
    LocalizedText risk; ///< empty: negligible
    QString check; ///< a command that must succeed right before; empty: none

    QString file;
    QString replacedBy; ///< MoveToBackup: the file whose settings apply afterward, if any
    bool isOptional = false; ///< Edit: skipped if the file does not exist
    TextFormat format = TextFormat::Lines;
    QVector<TextChange> changes;
    QByteArray content;
    int mode = 0644;

    QString unit; ///< or "static-pod:NAME", which the kubelet starts again once its container is stopped
    QString verb; ///< "start", "restart", "stop", "enable", "unmask"

    QString command;
    QString undo; ///< "{was}" is the earlier output of `was`; empty: rollback only restores `touches`
    QString was; ///< a command that prints one line
    QStringList touches; ///< files/directories `command` changes: backed up, restored on rollback
    bool isIrreversible = false; ///< cannot be rolled back; the user is warned first
    int seconds = 60; ///< timeout
    bool isGuarded = false; ///< it could cut off SSH, so the node runs `undo` unless the workstation stays

    QString apiObject; ///< "KIND/NAME" or "NAMESPACE/KIND/NAME"
    QStringList field; ///< a text in `format` to apply `changes` to; empty: the one change names the field
    bool isOnControlPlane = false; ///< it runs once, on a control plane node, wherever the fault is

    QString targets; ///< Command: prints what it is to change. The plan has the result in its place.
    QString eachFact; ///< in a pack: the action is repeated for each value of this fact in the evidence

    /// It changes nothing by itself, but makes the reader of a change notice. So its undo comes last.
    bool isFollowUp = false;
    // The planner replaces these with what they print or have.
    QString generator; ///< Edit: a command that prints the `to` of its change
    QString sourceFile; ///< Edit: has that text; Command: it is about to become the first of `touches`
    QString sourceNode; ///< ID of the node with `sourceFile`; empty: the same one
    QString preview; ///< Command: prints what it changes, the line kPreviewDivider, and the result

    friend bool operator==(const Action &, const Action &) = default;
};

/// How a fix is verified: by checking the component itself.
struct Verification {
    QString command; ///< succeeds while healthy
    LocalizedText says;
    int stableSeconds = 20; ///< must succeed for this long
    int withinSeconds = 180; ///< deadline for first pass

    friend bool operator==(const Verification &, const Verification &) = default;
};

enum class FixRisk {
    Low, ///< nothing that runs is interrupted
    Moderate, ///< something is restarted
    High, ///< causes temporary downtime, or touches data
};

/// What a pack knows about a group of settings. Names have no leading dashes.
struct SettingTable {
    LocalizedText title; ///< what the protected settings control: "storage"
    QStringList protectedNames; ///< case-insensitive regular expressions, searched for in a name
    QStringList in; ///< logs (probe globs) of the binary that the next three lists describe
    QStringList known;
    QStringList obsolete; ///< safe to remove once the binary rejects them
    QMap<QString, QString> renamed; ///< old name -> current name
    QStringList hardening; ///< like `protectedNames`: settings that are made to improve security
    QStringList weak; ///< the same, searched for in "NAME=VALUE": values of those that do not

    friend bool operator==(const SettingTable &, const SettingTable &) = default;
};

/// The part of a fix that runs on one node. Most fixes have no other.
struct Fix {
    QString id;
    QString node;
    LocalizedText title;
    LocalizedText effect; ///< what it interrupts, and for whom
    FixRisk risk = FixRisk::Moderate;
    int downtimeSeconds = 0; ///< expected
    QStringList interrupts; ///< components that stop meanwhile
    bool snapshotsEtcd = false; ///< it touches etcd's data or certificates
    QVector<Action> actions;
    Verification verification;
    Distribution distribution; ///< of the node
    QStringList paths; ///< globs of all paths that it may work on (core/fixing/confinement.h)
    QStringList pathValues; ///< paths from evidence that were filled into commands and settings
    QStringList affects; ///< globs of the protected settings that it may change
    QVector<SettingTable> settings; ///< of all packs
    QVector<FixOption> options; ///< their placeholders are still unfilled
    int stage = 0; ///< a part runs after all those of earlier stages
    QStringList revisions = {}; ///< of the packs' fixes that it consists of (core/fixing/revision.h)
    QStringList reverts = {}; ///< IDs of the changes that it reverts; it is rolled back unless that helps
    LocalizedText workaround = {}; ///< what stays broken or weaker; empty for a repair
    QVector<Change> changes = {}; ///< that it was made from; empty for a pack's fix
    Trial trial = Trial::None;

    friend bool operator==(const Fix &, const Fix &) = default;
};

} // namespace gordian
