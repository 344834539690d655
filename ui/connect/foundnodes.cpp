// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "connect/foundnodes.h"

#include "shared/onworker.h"

#include "session/investigation.h"

#include <algorithm>

namespace gordian::ui {

FoundNodes::FoundNodes(Investigation &investigation, QObject *parent)
    : QObject(parent),
      m_investigation(investigation)
{
    constexpr int kDelayMilliseconds = 400;
    m_delay.setSingleShot(true);
    m_delay.setInterval(kDelayMilliseconds);
    connect(&m_delay, &QTimer::timeout, this, &FoundNodes::look);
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

void FoundNodes::look()
{
    if (m_isLooking) {
        m_delay.start();
        return;
    }
    m_isLooking = true;
    const auto find = [examined = m_investigation.currentCase()] {
        QVector<InventoryFind> finds = discoverNodes(examined);
        inheritFromSshConfig(finds, examined, QString());
        return finds;
    };
    onWorker(this, find, [this, id = m_investigation.currentCase().id](const QVector<InventoryFind> &finds) {
        m_isLooking = false;
        if (id == m_investigation.currentCase().id) {
            offer(finds);
        }
    });
}

void FoundNodes::offer(QVector<InventoryFind> finds)
{
    QSet<QString> passed = m_dismissed;
    for (const NodeRecord &record : m_investigation.currentCase().nodes) {
        passed.insert(record.node.endpoint.host);
    }
    finds.removeIf(
        [&](const InventoryFind &find) { return find.already || passed.contains(find.node.endpoint.host); });
    m_offered = finds;
    emit changed();
}

QStringList FoundNodes::accept(const QVector<InventoryFind> &finds)
{
    QVector<Node> nodes;
    for (const InventoryFind &find : finds) {
        nodes.append(find.node);
    }
    return m_investigation.addNodes(nodes);
}

void FoundNodes::dismiss()
{
    for (const InventoryFind &find : std::as_const(m_offered)) {
        m_dismissed.insert(find.node.endpoint.host);
    }
    offer({});
}

} // namespace gordian::ui
