// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "transport/transportfactory.h"

#include "transport/auth/jumploginqueue.h"
#include "transport/config/hopplan.h"
#include "transport/localtransport.h"
#include "transport/sshtransport.h"

namespace gordian {

DefaultTransportFactory::DefaultTransportFactory(SshSettings settings)
    : m_settings(std::move(settings)),
      m_turns(std::make_shared<JumpLoginQueue>())
{
}

std::unique_ptr<Transport> DefaultTransportFactory::create(const Node &node)
{
#ifdef Q_OS_UNIX // no node runs Windows
    if (node.via == Via::Local) {
        return std::make_unique<LocalTransport>(node);
    }
#endif
    return std::make_unique<SshTransport>(node, m_settings, m_turns);
}

// Jump hosts come from the settings and from ssh config, too.
Endpoint DefaultTransportFactory::firstHop(const Node &node) const
{
    const auto plans = node.via == Via::Ssh ? planHops(node, m_settings) : QVector<HopPlan>();
    return plans && !plans->isEmpty() ? plans->first().endpoint : TransportFactory::firstHop(node);
}

} // namespace gordian
