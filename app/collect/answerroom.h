// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What the nodes of a run may answer together, since all of it is kept in memory. While there is room each
// may send what its probes allow; then only those that had less than their share. So no node can take it from
// another. Owned by Collector, on its thread.

#include <QtGlobal>

namespace gordian {

class AnswerRoom {
public:
    AnswerRoom(qint64 bytes, qsizetype nodes)
        : m_left(bytes),
          m_share(qMax(kLeastShare, bytes / qMax<qsizetype>(1, nodes)))
    {
    }

    /// False: no more is taken from the node, which has now sent `ofNode` bytes in all.
    bool take(qint64 bytes, qint64 ofNode)
    {
        m_left -= bytes;
        return m_left >= 0 || ofNode <= m_share;
    }

private:
    /// Whatever the number of nodes: a failing node with all its logs full sends half of it.
    static constexpr qint64 kLeastShare = 8 * 1024 * 1024;

    qint64 m_left;
    qint64 m_share;
};

} // namespace gordian
