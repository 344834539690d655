// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Plans the first offer of a diagnosis before it is advertised, so that a fix that would be refused is not
// presented as the next step. It changes nothing on the nodes. Owned by the window or a command, on its
// thread; the investigation outlives it.

#include "session/fixing/fixrunner.h"

namespace gordian {

class OfferCheck : public QObject {
    Q_OBJECT

public:
    OfferCheck(Investigation &investigation, const QString &journals, QObject *parent = nullptr);

    /// False if there is nothing to plan: no offer, or one that first needs a choice. Otherwise, checked()
    /// follows, also if a connection is lost or after cancel(). A refused offer gives way to the next repair
    /// of its cause that can be applied, or else is withheld in the diagnosis.
    bool start();
    void cancel();
    /// Checks each finished diagnosis of real nodes from now on, without being asked. It gives up if a login
    /// prompts, and as soon as `operators` reports a plan or changes a node. `operators` outlives it.
    void follow(const FixRunner &operators);

    /// Why the offer cannot be applied now. Empty if it can, or if that is not known.
    const QVector<Refusal> &refusals() const { return m_refusals; }

signals:
    void checked();

private:
    void take(const Plan &plan);

    Investigation &m_investigation;
    FixRunner m_runner;
    QVector<Refusal> m_refusals;
    bool m_isDue = false; ///< follow() has not checked the current diagnosis
};

} // namespace gordian
