// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/pagenavigator.h"

#include "shared/currentnarrative.h"

namespace gordian::ui {

PageNavigator::PageNavigator(const Investigation &investigation, const Language &language, QObject *parent)
    : QObject(parent),
      m_investigation(investigation),
      m_language(language)
{
    connect(&investigation, &Investigation::diagnosisChanged, this, &PageNavigator::trackVerdict);
    connect(&investigation, &Investigation::collectingChanged, this, &PageNavigator::trackVerdict);
    connect(&investigation, &Investigation::nodeChanged, this, &PageNavigator::trackConnections);
    connect(&investigation.questions().secrets, &SecretQueue::frontChanged, this,
            &PageNavigator::trackPrompts);
    connect(&investigation.questions().hostKeys, &HostKeyQueue::pendingChanged, this,
            &PageNavigator::trackPrompts);
}

void PageNavigator::start()
{
    m_waitsFor = Wait::AllConnected;
    if (m_nextDestination) {
        m_destination = std::exchange(m_nextDestination, std::nullopt);
    }
}

// Only forward, only from Connect, and only while no prompt is pending.
void PageNavigator::trackConnections()
{
    if (m_waitsFor != Wait::AllConnected || !m_investigation.questions().isEmpty()) {
        return;
    }
    bool running = false;
    bool stillConnecting = false;
    for (const NodeRecord &record : m_investigation.currentCase().nodes) {
        running = running || record.state == ConnectState::Running;
        stillConnecting = stillConnecting || record.state == ConnectState::HostKey
            || record.state == ConnectState::Authenticating;
    }
    if (running && !stillConnecting) {
        emit wanted(Page::Collect);
        m_waitsFor = Wait::Refusal;
    }
}

/// Back to the prompts. sudo rejects a password after all nodes connect.
void PageNavigator::trackPrompts()
{
    const SecretRequest *asked = m_investigation.questions().secrets.front();
    if ((m_waitsFor == Wait::Refusal && asked && asked->attempt > 1)
        || (m_waitsFor == Wait::Question && !m_investigation.questions().isEmpty())) {
        emit wanted(Page::Connect);
        start();
    }
}

void PageNavigator::trackVerdict()
{
    if (m_investigation.isBusy()) {
        return;
    }
    std::optional<Page> destination = std::exchange(m_destination, std::nullopt);
    if (m_investigation.diagnosis().preflight) {
        destination = Page::Maintenance;
    }
    if (m_waitsFor == Wait::Nothing || m_waitsFor == Wait::AllConnected) {
        return;
    }
    stop();
    switch (currentNarrative(m_investigation, m_language).situation) {
    case Situation::NothingCollected:
    case Situation::NotReached:
    case Situation::Stopped:
        break; // Collect shows the reason and offers a retry
    case Situation::Healthy:
        emit wanted(destination.value_or(Page::Overview));
        break;
    default:
        emit wanted(destination.value_or(Page::Findings));
    }
}

} // namespace gordian::ui
