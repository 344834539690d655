// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The names of API objects and their fields, as Gordian shows them and a change gives them. They are
// untrusted, so whatever these functions return is safe in a command. Pure; any thread.

#include "core/distribution.h"
#include "core/fixing/change.h"

#include <QStringList>

#include <optional>

namespace gordian {

struct ApiName {
    QString kind; ///< as it was written: "Deployment", "ippools.crd.projectcalico.org"
    QString space; ///< empty: the object has no namespace
    QString name;
    QString key; ///< of a ConfigMap that is read as a file; may be empty

    bool is(const char *wanted) const
    {
        return kind.compare(QLatin1String(wanted), Qt::CaseInsensitive) == 0;
    }
    bool isWorkload() const { return is("Deployment") || is("DaemonSet") || is("StatefulSet"); }
    QString shown() const; ///< "Deployment shop/web", without the key
    QString path() const; ///< as Action::apiObject
    QString operands() const; ///< for kubectl: "-n shop deployment/web"
};

/// Reads "KIND [NAMESPACE/]NAME[:KEY]", or the API path of a ConfigMap.
std::optional<ApiName> apiNameOf(const QString &text);

/// Whether it is changed through the API, and so belongs to no node.
bool isOfApi(const ObjectRef &object);

/// Change::container(), to be assigned.
QString &containerOf(Change &change);

/// Of a kubeconfig, the state keeps only this line, and stored snapshots have it under this name.
inline constexpr QLatin1String kServerLine("server:");
/// The name under which that line is changed.
inline constexpr QLatin1String kServerSetting("clusters[0].cluster.server");

/// The whole text of a rule of the state. The value is its verdict, if that is kept apart.
QString ruleText(const QString &name, const QString &value);

/// "spec.containers[web].image" has the keys spec, containers, [web] and image. Empty if it is invalid.
QStringList keysOfField(const QString &name);

/// A static pod may be a service in this distribution.
QString effectiveUnit(const QString &unit, const Distribution &there);

/// Absolute and normalized, without anything that a shell would read.
bool isPlainFilePath(const QString &path);

} // namespace gordian
