// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "collect/nodetimeout.h"

namespace gordian {

namespace {

// For the whole node: 5 minutes by default.
constexpr qint64 kMaxExtraMsPerShellTimeoutSecond = 2500;
constexpr qint64 kMinBytesPerSecond = 100;
constexpr int kMaxIdleMs = 5000;
// After a workstation suspend or a process stop, the timeout expires before the data received meanwhile is
// read.
constexpr int kFinalCheckMs = 1000;

} // namespace

NodeTimeout::NodeTimeout(QObject *parent) : QObject(parent)
{
    m_deadline.setSingleShot(true);
    connect(&m_deadline, &QTimer::timeout, this, [this] {
        if (m_isFinalCheck) {
            emit over();
        } else {
            m_isFinalCheck = true;
            m_deadline.start(kFinalCheckMs);
        }
    });
}

void NodeTimeout::begin(int seconds, int roundTripMilliseconds)
{
    constexpr int kRoundTrips = 20;
    m_seconds = seconds;
    m_roundTrip = roundTripMilliseconds;
    m_bytes = 0;
    m_isFinalCheck = false;
    m_begun.start();
    m_deadline.start(seconds * 1000 + kRoundTrips * roundTripMilliseconds);
}

void NodeTimeout::onReceived(qint64 bytes)
{
    m_bytes += bytes;
    m_lastReceived.start();
}

// In milliseconds. Excludes time the process was stopped.
qint64 NodeTimeout::waited() const
{
    return m_begun.isValid() ? qMin<qint64>(m_begun.elapsed(), 1000 * m_seconds) : 0;
}

// Charges the elapsed time to the slow-link allowance.
bool NodeTimeout::canExtendWait()
{
    m_extra += waited();
    return m_extra < kMaxExtraMsPerShellTimeoutSecond * m_shellTimeoutSeconds;
}

void NodeTimeout::extendDeadline()
{
    if (m_deadline.isActive() && canExtendWait()) {
        begin(m_seconds, m_roundTrip);
    }
}

bool NodeTimeout::extendWait(int seconds)
{
    const bool hears =
        m_lastReceived.isValid() && m_lastReceived.elapsed() < qMin(500 * m_seconds, kMaxIdleMs);
    const bool answers = hears && m_bytes > kMinBytesPerSecond * waited() / 1000;
    const bool works =
        m_lastProgress.isValid() && m_lastProgress.elapsed() < 1000 * qMin(m_seconds, m_shellTimeoutSeconds);
    if (!(answers || works) || !canExtendWait()) {
        return false;
    }
    begin(works ? m_seconds : seconds, m_roundTrip);
    return true;
}

} // namespace gordian
