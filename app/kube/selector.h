// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Label selectors, node selectors and tolerations, as the API defines them:
// https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/. Values, any thread.

#include "kube/fields.h"

namespace gordian::kube {

struct Requirement {
    QString key;
    QString comparison; ///< In, NotIn, Exists, DoesNotExist, Gt or Lt; any other matches nothing
    QStringList values;

    bool matches(const LabelSet &labels) const;
    /// As kubectl writes it: "disk=ssd", "zone in (a,b)".
    QString text() const;
};

/// All of its requirements must hold, so an empty one matches everything.
struct Selector {
    QVector<Requirement> requirements;

    /// A plain map, as in a Service and in `nodeSelector`.
    static Selector ofMap(const nlohmann::json &map);
    /// `matchLabels` and `matchExpressions`, as in a LabelSelector and in a term of a NodeSelector.
    static Selector of(const nlohmann::json &selector);
    bool matches(const LabelSet &labels) const;
};

/// Whether any of the `nodeSelectorTerms` matches the node. True if `selector` is null.
bool matchesNode(const nlohmann::json &selector, const QString &name, const LabelSet &labels);

/// https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/
bool tolerates(const std::vector<nlohmann::json> &tolerations, const nlohmann::json &taint);

} // namespace gordian::kube
