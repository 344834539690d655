// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// What a Corefile does to the names of the cluster. CoreDNS is Ready with any that it can parse.
// https://coredns.io/manual/configuration/. A pure function; the result points into the Store.

#include "kube/relations.h"

namespace gordian::kube {

/// `port` is the one to which the DNS Service sends queries; empty if that is not known. Nothing is concluded
/// from a file with imports or variables.
QVector<Relation> corefileRelations(const Object &configMap, const QString &port);

} // namespace gordian::kube
