// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Plans the first offer of a diagnosis before it is advertised, so that a fix that would be refused is not
// presented as the next step. It changes nothing on the nodes. Owned by a command, on its thread; the
// investigation outlives it.

#include "session/fixing/fixrunner.h"

namespace gordian {

class OfferCheck : public QObject {
    Q_OBJECT

public:
    OfferCheck(Investigation &investigation, const QString &journals, QObject *parent = nullptr);

    /// False if there is nothing to plan: no offer, or one that first needs an answer. Otherwise, checked()
    /// follows, also if a connection is lost or after cancel().
    bool start();
    void cancel();

    /// Why the offer cannot be applied now. Empty if it can, or if that is not known.
    const QVector<Refusal> &refusals() const { return m_refusals; }
    /// That of the investigation, without a refused offer.
    Diagnosis diagnosis() const;

signals:
    void checked();

private:
    Investigation &m_investigation;
    FixRunner m_runner;
    QVector<Refusal> m_refusals;
};

} // namespace gordian
