// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A resource knows how to change one kind of object, as actions that the planner previews and the agent
// applies and undoes (ADR 39). It checks every name and value before it puts it into a command. Pure
// functions, any thread.

#include "core/fixing/fix.h"

#include <expected>

namespace gordian {

/// What a resource may know about the node that carries out a change.
struct ChangeSite {
    const Distribution &distribution;
    QString apiServer; ///< the URL in the kubelets' kubeconfigs; empty if unknown
};

struct ResourceSteps {
    QVector<Action> actions; ///< one without a text gets the title of the change
    QString inPlace = {}; ///< a command that succeeds while the object has its new value; may be empty
    QString working = {}; ///< one that succeeds while the object works, if it is a program
    LocalizedText effect = {}; ///< beyond that of restarting its readers
    FixRisk risk = FixRisk::Low;
    QString secret = {}; ///< for kSecretFile
};

/// The error says what is wrong with the change.
using StepsOrMistake = std::expected<ResourceSteps, LocalizedText>;

QVector<ObjectKind> changeableKinds();
/// Empty if the kind cannot be changed.
QVector<Operation> operationsOn(ObjectKind kind);
LocalizedText unsupportedOperation(ObjectKind kind, const QString &operation);

StepsOrMistake stepsFor(const Change &change, const ChangeSite &site);

/// Whether kubeadm made the file or API object from the cluster's configuration, and can make it again.
bool isGeneratedByKubeadm(const QString &name, const Distribution &distribution);

} // namespace gordian
