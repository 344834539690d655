// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/missingoutputs.h"

#include <algorithm>

namespace gordian {

MissingOutputs::MissingOutputs(const QStringList &nodes, const QStringList &probes)
{
    if (!nodes.isEmpty() && !probes.isEmpty()) {
        m_blocks.append({nodes, probes, {}});
    }
}

void MissingOutputs::add(const MissingOutputs &other)
{
    m_blocks += other.m_blocks;
}

MissingOutputs MissingOutputs::without(const QString &node) const
{
    MissingOutputs left = *this;
    left.m_blocks.removeIf(
        [&](const Block &block) { return block.nodes.size() == 1 && block.nodes.first() == node; });
    for (Block &block : left.m_blocks) {
        block.except = node;
    }
    return left;
}

void MissingOutputs::gather()
{
    QVector<Block> gathered;
    for (const Block &block : std::as_const(m_blocks)) {
        const auto same = std::find_if(gathered.begin(), gathered.end(), [&](const Block &each) {
            return each.probes == block.probes && each.except == block.except;
        });
        if (same == gathered.end()) {
            gathered.append(block);
        } else {
            same->nodes += block.nodes;
        }
    }
    m_blocks = gathered;
}

QStringList MissingOutputs::probes() const
{
    QStringList found;
    for (const Block &block : m_blocks) {
        found += block.probes;
    }
    found.removeDuplicates();
    return found;
}

void PendingOutputs::insert(const QString &node, const QStringList &probes)
{
    // Most conditions lack one of a few long lists.
    const std::pair key(node, probes.constData());
    if (m_inserted.contains(key)) {
        return;
    }
    m_inserted.insert(key, probes);
    QSet<QString> &known = m_probes[node];
    for (const QString &probe : probes) {
        known.insert(probe);
    }
}

void PendingOutputs::add(const MissingOutputs &missing)
{
    for (const MissingOutputs::Block &block : missing.m_blocks) {
        if (block.nodes.size() == 1) {
            insert(block.nodes.first(), block.probes);
            continue;
        }
        // Held here, so their addresses cannot be reused.
        const auto place =
            std::pair<const void *, const void *>(block.nodes.constData(), block.probes.constData());
        const auto known = m_shared.find(place);
        if (known == m_shared.end()) {
            m_shared.insert(place, block);
            for (const QString &node : block.nodes) {
                if (node != block.except) {
                    insert(node, block.probes);
                }
            }
        } else if (!known->except.isEmpty() && known->except != block.except) {
            if (block.nodes.contains(known->except)) { // this block has the node the first excluded
                insert(known->except, block.probes);
            }
            known->except.clear();
        }
    }
}

bool PendingOutputs::contains(const QString &node, const QString &probe) const
{
    return m_probes.value(node).contains(probe);
}

} // namespace gordian
