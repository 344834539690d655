// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The facts "firewall.needs-*": the rules that the firewall of a node lacks. They depend on the addresses of
// all nodes, so no parser can provide them. Only fixes read them, so they are computed on first use. Owned by
// a FactStore; any thread.

#include "core/fact.h"

#include <map>
#include <memory>
#include <mutex>

namespace gordian {

class FactStore;
struct FactDeclaration;

class FirewallFacts {
public:
    static bool provides(const QString &key) { return key.startsWith(u"firewall.needs-"); }
    /// Read from the probe that `declared` names. They live as long as this object.
    QVector<const Fact *> of(const FactStore &store, const QString &node,
                             const FactDeclaration &declared) const;

private:
    struct Cache {
        std::mutex mutex;
        std::map<QString, const QVector<Fact>> byNode;
    };
    std::unique_ptr<Cache> m_cache = std::make_unique<Cache>();
};

} // namespace gordian
