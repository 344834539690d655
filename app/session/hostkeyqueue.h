// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Asks for each unknown host key once: nodes behind the same jump host wait for one answer, and a key that
// was accepted is not asked for again. Owned by PendingQuestions, lives on its thread.

#include "transport/asker.h"

#include <QObject>
#include <QStringList>
#include <QVector>

namespace gordian {

class HostKeyQueue : public QObject {
    Q_OBJECT

public:
    using QObject::QObject;

    void ask(const HostKeyQuestion &offer);
    QVector<HostKeyOffer> pending() const { return {m_pending.cbegin(), m_pending.cend()}; }
    /// Answers these nodes, and whoever waits for the same key of the same hop.
    void accept(const QStringList &nodes);
    void reject(const QStringList &nodes);
    /// The node's connection is over: its question is void.
    void forgetNode(const QString &node);

signals:
    void pendingChanged();

private:
    void answerThose(KeyDecision decision, const std::function<bool(const HostKeyOffer &)> &isMeant);
    bool isAccepted(const HostKeyOffer &offer) const;

    QVector<HostKeyQuestion> m_pending;
    QVector<HostKeyOffer> m_accepted;
};

} // namespace gordian
