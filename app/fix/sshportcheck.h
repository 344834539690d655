// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Asks from the workstation whether machines are up, without logging in. Owned by its parent; on its thread.

#include <QObject>
#include <QStringList>

#include <functional>

namespace gordian {

class SshPortCheck : public QObject {
public:
    /// Calls `done` once, a few seconds later at most, with the `hosts` that sent an SSH banner or reset the
    /// connection. `reference` is a machine next to them that is known to be up. Unless it sends a banner,
    /// the workstation is in another network, where their addresses mean something else, and none counts.
    SshPortCheck(const QString &reference, const QStringList &hosts, quint16 port,
                 std::function<void(const QStringList &)> done, QObject *parent);

private:
    void settle(const QString &host, bool hasAnswered);
    void finish();

    QString m_reference;
    QStringList m_pending;
    QStringList m_answered;
    std::function<void(const QStringList &)> m_done;
};

} // namespace gordian
