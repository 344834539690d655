// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Timeout for one node. Nodes enforce their own limits; this covers a node that cannot, and links of a
// kilobyte per second, where the script alone takes over a minute. Extended while data flows in either
// direction, but not forever and not for a trickle. Owned by NodeCollector, on its thread.

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

namespace gordian {

class NodeTimeout : public QObject {
    Q_OBJECT

public:
    explicit NodeTimeout(QObject *parent = nullptr);

    /// Starts the timeout, extended for `roundTripMilliseconds`.
    void begin(int seconds, int roundTripMilliseconds);
    void stop() { m_deadline.stop(); }
    void onReceived(qint64 bytes);
    /// The script reported a result or a heartbeat.
    void onProgress() { m_lastProgress.start(); }
    /// See Transport::shellTimeoutSeconds(). It scales the limit on all extensions.
    void setShellTimeout(int seconds) { m_shellTimeoutSeconds = seconds; }
    /// The script is still being sent, so the node's time has not started.
    void extendDeadline();
    /// After over(): extends by `seconds` if output is still arriving, or the script still makes progress.
    /// False: give up.
    bool extendWait(int seconds);

    int seconds() const { return m_seconds; }
    /// Since the last byte; -1: there was none.
    qint64 silence() const { return m_lastReceived.isValid() ? m_lastReceived.elapsed() : -1; }

signals:
    /// The timeout expired, and all data received so far was read.
    void over();

private:
    qint64 waited() const;
    bool canExtendWait();

    QTimer m_deadline;
    QElapsedTimer m_begun;
    QElapsedTimer m_lastReceived;
    QElapsedTimer m_lastProgress;
    int m_shellTimeoutSeconds = 0;
    int m_seconds = 0;
    int m_roundTrip = 0;
    qint64 m_bytes = 0; ///< since start
    qint64 m_extra = 0; ///< milliseconds waited for a slow link so far
    bool m_isFinalCheck = false;
};

} // namespace gordian
