// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Moves the wizard on: to Collect once all nodes are connected, back on a prompt, and to the diagnosis when
// collection ends; never after the user has switched pages. Owned by the main window; GUI thread.

#include "shell/page.h"

#include "session/investigation.h"

#include <optional>

namespace gordian::ui {

class Language;

class PageNavigator : public QObject {
    Q_OBJECT

public:
    PageNavigator(const Investigation &investigation, const Language &language, QObject *parent);

    /// Connect is shown, and nodes are being connected.
    void start();
    /// Another page is shown, and nodes are being connected.
    void waitForPrompts() { m_waitsFor = Wait::Question; }
    /// A case was opened and is being diagnosed.
    void waitForVerdict() { m_waitsFor = Wait::Verdict; }
    /// The page changed.
    void stop()
    {
        m_waitsFor = Wait::Nothing;
        m_nextDestination.reset();
    }
    /// The page to open after the running collection, whatever its verdict.
    void setDestination(Page page) { m_destination = page; }
    /// The same for the next collection that starts on Connect, unless the page changes first.
    void setNextDestination(Page page) { m_nextDestination = page; }

signals:
    void wanted(gordian::ui::Page page);

private:
    enum class Wait { Nothing, AllConnected, Refusal, Question, Verdict };

    void trackConnections();
    void trackPrompts();
    void trackVerdict();

    const Investigation &m_investigation;
    const Language &m_language;
    Wait m_waitsFor = Wait::Nothing;
    std::optional<Page> m_destination;
    std::optional<Page> m_nextDestination;
};

} // namespace gordian::ui
