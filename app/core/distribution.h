// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A way in which Kubernetes is installed: where its parts lie on a node and how they run there. What is known
// of each is data (plugins/distributions). Whoever means a place names it, "{path.pki}", and the node's
// distribution says what that is. A plain value, any thread.

#include <QByteArrayView>
#include <QMap>
#include <QString>
#include <QStringList>
#include <QVector>

namespace gordian {

/// What a person types on such a node in place of a command of the usual one.
struct OwnCommand {
    QString usual; ///< a regular expression
    QString here; ///< with places, and \1 for a group of `usual`

    friend bool operator==(const OwnCommand &, const OwnCommand &) = default;
};

struct Distribution {
    /// What the packs' knowledge of it was held against.
    enum class Tried { Never, AsPastedText, Live };

    QString id; ///< "kubespray"
    QString name; ///< "Kubespray"
    QStringList marks; ///< a node that has one of these files is of it; none: what has no other's
    QStringList words; ///< pasted text that holds one of them is from it
    QStringList without; ///< programs that a node of it has not got: "kubeadm"
    QStringList spares; ///< globs of the checks and causes that are about what it has not got
    QMap<QString, QString> places; ///< by their names: "path.pki", "unit.kubelet"
    QVector<OwnCommand> commands; ///< applied in this order
    Tried tried = Tried::Never;

    /// `text` with its places in it; other braces stay.
    QString filled(const QString &text) const;
    /// The same where `text` is a pattern (RE2): a place stands for itself.
    QString filledPattern(const QString &text) const;

    /// The same with all that is below `path.data` in `folder`; as it is where that is no plain path.
    Distribution movedTo(const QString &folder) const;

    /// A command for a person, as it is typed there; its places are still names.
    QString typed(const QString &command) const;

    /// The kubelet is no service by itself, but within or below the distribution's own.
    bool isOneService() const;

    /// The service that the part is in together with the kubelet, "k3s"; empty: it runs by itself. `part`:
    /// "kube-apiserver".
    QString sharedService(const QString &part) const;

    friend bool operator==(const Distribution &, const Distribution &) = default;
};

/// The one called `id`, or the usual one, which has no marks; null: there is neither.
const Distribution *distributionOf(const QString &id, const QVector<Distribution> &all);

/// `text` with the places of that one.
QString filledFor(const QString &id, const QString &text, const QVector<Distribution> &all);

/// The first whose words are in `text`; null: it does not tell.
const Distribution *distributionIn(QByteArrayView text, const QVector<Distribution> &all);

} // namespace gordian
