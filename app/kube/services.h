// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Services that cannot deliver traffic although none of their pods fails.
// https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/. Refers to a Store, and shares its
// thread.

#include "kube/problem.h"

namespace gordian::kube {

class Services {
public:
    explicit Services(const Store &store) : m_store(store) { }

    /// A port that no pod declares is often intended, and so is a Service whose pods come and go. Such a
    /// problem is returned only if other objects show a mistake, or if the operator reports that the Service
    /// `isFailing`.
    std::optional<Problem> problemOf(const Object &service, bool isFailing);
    /// Those that are selected and have not ended.
    Objects podsOf(const Object &service) const;
    /// It has a selector, and no such pod was read.
    bool lacksPods(const Object &service) const;
    /// An entry of its hostAliases sends the name of a Service to another address.
    std::optional<Problem> aliasProblem(const Object &pod) const;

private:
    bool mayBeIdle(const Object &service) const;
    std::optional<Problem> stoppedProblem(const Object &service, const Objects &workloads,
                                          bool isFailing) const;
    std::optional<Problem> protocolProblem(const Object &service, const Object &pod) const;
    const Objects &unselectedPods(const QString &space);
    std::optional<Problem> selectorProblem(const Object &service, bool isFailing);
    std::optional<Problem> manualEndpointsProblem(const Object &service);
    std::optional<Problem> portProblem(const Object &service, const Objects &pods, bool isFailing) const;

    const Store &m_store;
    QHash<QString, Objects> m_unselected; ///< by namespace
};

} // namespace gordian::kube
