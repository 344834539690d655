// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The kinds of API objects that a case keeps, and which of their fields (ADR 35). Pure functions, any thread.

#include <QByteArray>
#include <QString>
#include <QVector>

#include <nlohmann/json_fwd.hpp>

#include <optional>
#include <span>

namespace gordian::kube {

/// Each has its own kinds and fields, and its own store.
enum class Purpose {
    Diagnosis,
    // These are read only on a node.
    Preflight, ///< what a drain or a reboot would do
    AddOns, ///< what the installer created: the default roles, cluster DNS and kube-proxy
    Calico,
};

struct Kind {
    const char *name; ///< "Deployment"
    const char *groupVersion; ///< "apps/v1"; empty if only the names are listed
    const char *resource; ///< "deployments"
    const char *shortName; ///< "deploy"
    bool isNamespaced;
    /// The allowlist: "a b{c d}". A field without braces is kept with all that it holds, and * is any key.
    const char *fields;
    const char *query = ""; ///< "&labelSelector=..."
    bool isAnalyzed = true; ///< otherwise its objects are only compared with earlier ones (app/state)

    /// The API path and query of the first page of the list in one namespace, or in all if `space` is empty.
    QString listPath(const QString &space) const;
};

/// The objects for one purpose, and the probe whose artifact holds them.
struct Collection {
    Purpose purpose;
    QLatin1String probe;
    const char *command; ///< the name of listCommands() in packs
    std::span<const Kind> kinds;
};

std::span<const Collection> collections();
/// nullopt if the probe reads no API objects.
std::optional<Purpose> purposeOf(const QString &probe);
std::span<const Kind> kinds(Purpose purpose = Purpose::Diagnosis);
/// By any name that kubectl accepts, in any case. Null if no such objects are kept.
const Kind *keptKindNamed(const QString &name, Purpose purpose = Purpose::Diagnosis);
/// Null too if they are not analyzed.
const Kind *kindNamed(const QString &name, Purpose purpose = Purpose::Diagnosis);

/// Whether it can be the name of an object. Such a name is never taken for an option in a command.
bool isObjectName(const QString &name);
/// Its name is such a name, and so is its namespace, if it has one.
bool hasValidNames(const nlohmann::json &object);

/// The object as a case keeps it: one line of JSON that begins with its kind, and has only the allowed
/// fields. Environment values, arguments and unknown annotations are not among them. Empty if the object has
/// an invalid name, belongs to another API group, or explains no failure, like most events.
QByteArray storedLine(const nlohmann::json &object, const Kind &kind);

struct ListError {
    QString message; ///< from kubectl, or the text of an unexpected reply
    bool isUnexpectedReply = false;
};

/// The line that records whether the list of `kind` in `space` (empty: everywhere) was read to its end.
QByteArray listLine(const Kind &kind, const QString &space, bool isComplete, const ListError &error = {});
/// The error among the messages of kubectl as one short line, without the markup of a proxy's page.
QString errorIn(const QString &messages);

/// The kind of the line that counts the objects of a kind that is not kept.
inline constexpr QLatin1String kUncheckedKind("Unchecked");
QByteArray uncheckedLine(const QString &kind, int count);
/// Longhorn has a Node too, and Knative a Service.
bool isInGroup(const nlohmann::json &object, const Kind &kind);

/// The objects of one kind among the stored `lines`, at most `limit`, and whether they are all in the
/// cluster.
struct StoredList {
    QVector<std::pair<int, QByteArray>> lines; ///< with their numbers, from 1
    bool isComplete = false;
    bool isCut = false; ///< by `limit`
};
StoredList storedList(const QByteArray &lines, const QString &kind, qsizetype limit);

/// For the script that reads the objects on a node: a line "list KIND PATH FIELDS" or "names KIND RESOURCE"
/// for each kind. Each name and brace in FIELDS is a word.
QString listCommands(Purpose purpose);
/// Turns the output of that script (plugins/workloads/checks/api-objects.sh) into stored lines. A list is
/// incomplete unless it ends, and all its lines can be read.
QByteArray linesFromNode(const QByteArray &output, Purpose purpose);

} // namespace gordian::kube
