// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/pageturner.h"

namespace gordian::ui {

PageTurner::PageTurner(const Investigation &investigation, QObject *parent)
    : QObject(parent),
      m_investigation(investigation)
{
    connect(&investigation, &Investigation::nodeChanged, this, &PageTurner::followConnecting);
    connect(&investigation.questions().secrets, &SecretQueue::frontChanged, this, &PageTurner::followRefusal);
}

// Only forward, only from Connect, and only while nobody is asked anything there.
void PageTurner::followConnecting()
{
    if (m_waitsFor != Wait::AllIn || !m_investigation.questions().isEmpty()) {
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

/// Back to where the answer that was just given can be given again: sudo refuses it when all are in already.
void PageTurner::followRefusal()
{
    const SecretRequest *asked = m_investigation.questions().secrets.front();
    if (m_waitsFor == Wait::Refusal && asked && asked->attempt > 1) {
        emit wanted(Page::Connect);
        start();
    }
}

} // namespace gordian::ui
