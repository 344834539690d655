// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "connect/discoveredhosts.h"

#include "core/lists.h"
#include "shared/onworker.h"

#include "demo/recordeddemos.h"
#include "session/investigation.h"

namespace gordian::ui {

DiscoveredHosts::DiscoveredHosts(Investigation &investigation, QObject *parent)
    : QObject(parent),
      m_investigation(investigation)
{
    constexpr int kDelayMilliseconds = 400;
    m_delay.setSingleShot(true);
    m_delay.setInterval(kDelayMilliseconds);
    connect(&m_delay, &QTimer::timeout, this, &DiscoveredHosts::look);
    connect(&investigation, &Investigation::diagnosisChanged, &m_delay, qOverload<>(&QTimer::start));
    connect(&investigation, &Investigation::nodesChanged, this, [this] {
        offer(m_offered);
        m_delay.start();
    });
    connect(&investigation, &Investigation::caseReplaced, this, [this] {
        m_dismissed.clear();
        offer({});
    });
}

void DiscoveredHosts::look()
{
    if (m_isScanning) {
        m_delay.start();
        return;
    }
    if (isRecordedDemo(m_investigation.currentCase())) {
        return; // its addresses are not the user's
    }
    m_isScanning = true;
    const auto find = [inspected = m_investigation.currentCase()] {
        QVector<DiscoveredNode> finds = discoverNodes(inspected);
        inheritFromSshConfig(finds, inspected, QString());
        std::ranges::stable_sort(finds, {}, [](const DiscoveredNode &each) { return each.node.name; });
        return finds;
    };
    onWorker(this, find, [this, id = m_investigation.currentCase().id](const QVector<DiscoveredNode> &finds) {
        m_isScanning = false;
        if (id == m_investigation.currentCase().id) {
            offer(finds);
        }
    });
}

void DiscoveredHosts::offer(QVector<DiscoveredNode> finds)
{
    QSet<QString> passed = m_dismissed;
    for (const NodeRecord &record : m_investigation.currentCase().nodes) {
        passed.insert(record.node.endpoint.host);
    }
    finds.removeIf(
        [&](const DiscoveredNode &find) { return find.already || passed.contains(find.node.endpoint.host); });
    m_offered = finds;
    emit changed();
}

QStringList DiscoveredHosts::accept(const QVector<DiscoveredNode> &finds)
{
    return m_investigation.addNodes(mapped(finds, &DiscoveredNode::node));
}

void DiscoveredHosts::dismiss()
{
    for (const DiscoveredNode &find : std::as_const(m_offered)) {
        m_dismissed.insert(find.node.endpoint.host);
    }
    offer({});
}

} // namespace gordian::ui
