// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A Kubernetes distribution: where its components are installed on a node and how they run. Each is defined
// as data (plugins/distributions). Paths are referenced by placeholder, "{path.pki}", and resolved by the
// node's distribution. A plain value, any thread.

#include <QByteArrayView>
#include <QMap>
#include <QString>
#include <QStringList>
#include <QVector>

namespace gordian {

/// The equivalent of a usual command on another distribution, or with another program.
struct CommandOverride {
    QString usual; ///< a regular expression
    QString here; ///< with placeholders; \1: a group of `usual`

    friend bool operator==(const CommandOverride &, const CommandOverride &) = default;
};

/// Applies them in order.
QString overridden(QString command, const QVector<CommandOverride> &overrides);

struct Distribution {
    /// How the packs were tested against it.
    enum class Tried { Never, AsPastedText, Live };

    QString id; ///< "kubespray"
    QString name; ///< "Kubespray"
    QStringList marks; ///< any of these files on a node identifies it; empty: the default
    QStringList words; ///< any of these in pasted text identifies it
    QStringList without; ///< binaries that its nodes lack: "kubeadm"
    QStringList exemptions; ///< globs of the checks and causes about features that it lacks
    QMap<QString, QString> places; ///< by name: "path.pki", "unit.kubelet"
    QVector<CommandOverride> commands; ///< applied in this order
    Tried tried = Tried::Never;

    /// Expands placeholders in `text`, no other braces.
    QString filled(const QString &text) const;
    /// Same, when `text` is an RE2 pattern: values match literally.
    QString expandedPattern(const QString &text) const;

    /// A copy with paths under `path.data` moved to `directory`; unchanged if that is not a plain path.
    Distribution movedTo(const QString &directory) const;

    /// Adapts a user command to this distribution; placeholders stay unexpanded.
    QString adaptedCommand(const QString &command) const;

    /// The kubelet has no service of its own: it runs in or under the distribution's.
    bool runsAsSingleService() const;

    /// The service that the component shares with the kubelet, "k3s"; empty if it runs standalone. `part`:
    /// "kube-apiserver".
    QString sharedService(const QString &part) const;

    friend bool operator==(const Distribution &, const Distribution &) = default;
};

/// The one named `id`, else the default (no marks); null if neither exists.
const Distribution *distributionOf(const QString &id, const QVector<Distribution> &all);

/// `text` expanded for that one.
QString expandedFor(const QString &id, const QString &text, const QVector<Distribution> &all);

/// The first whose keywords occur in `text`; null if none.
const Distribution *distributionIn(QByteArrayView text, const QVector<Distribution> &all);

} // namespace gordian
