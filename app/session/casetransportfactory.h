// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Connects to the nodes of the open case, for a collection whose output is not added to it. Owned by the
// user of that collection; on its thread; the investigation outlives it.

#include "session/investigation.h"

namespace gordian {

class CaseTransportFactory : public TransportFactory {
public:
    explicit CaseTransportFactory(Investigation &investigation) : m_investigation(investigation) { }
    std::unique_ptr<Transport> create(const Node &node) override
    {
        return m_investigation.transportTo(node.id);
    }

private:
    Investigation &m_investigation;
};

} // namespace gordian
