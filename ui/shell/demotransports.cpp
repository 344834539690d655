// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/demotransports.h"

namespace gordian::ui {

DemoTransports::DemoTransports(const SshSettings &settings) : m_own(settings)
{
}

Result<Node> DemoTransports::startDemo()
{
    auto node = std::make_unique<DemoNode>();
    if (const auto started = node->start(); !started) {
        return std::unexpected(started.error());
    }
    m_node = std::move(node);
    m_demo = std::make_unique<DefaultTransportFactory>(m_node->settings());
    return m_node->node();
}

std::unique_ptr<Transport> DemoTransports::create(const Node &node)
{
    const bool demo = m_node && node.via == Via::Ssh && node.endpoint == m_node->node().endpoint;
    return demo ? m_demo->create(node) : m_own.create(node);
}

} // namespace gordian::ui
