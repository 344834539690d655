// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Status text of a fix for the Fix page. A temporary created by FixRunPresenter::words(); GUI thread.

#include "fixes/run/fixrunviewstate.h"
#include "session/fixing/fixrunner.h"

#include <QCoreApplication>

namespace gordian::ui {

class Language;

class FixRunTexts {
    Q_DECLARE_TR_FUNCTIONS(gordian::ui::FixRunTexts)

public:
    FixRunTexts(const FixRunViewState &now, const FixRunner &fixRunner, const Investigation &investigation,
                const Language &language)
        : m_now(now),
          m_fixRunner(fixRunner),
          m_investigation(investigation),
          m_language(language)
    {
    }

    QString headline() const; ///< one-sentence status
    QString detail() const; ///< why, and what to do; may be empty
    Health tone() const;
    QString stateText(int action) const;
    QString risks() const; ///< risk, expected downtime, interrupted services
    QString backupText() const; ///< backup path on the node
    QString rollbackText() const; ///< how to roll back, now and later
    QString checkText() const; ///< how the result is checked

private:
    using Phase = FixRunViewState::Phase;

    QString workingText() const;
    QString endText() const;
    QString trialHeadline() const;
    QString runErrorText(const FixRunError &trouble) const;
    bool isIrreversible() const;
    QString nodeName() const;
    QString endDetail() const;

    const FixRunViewState &m_now;
    const FixRunner &m_fixRunner;
    const Investigation &m_investigation;
    const Language &m_language;
};

} // namespace gordian::ui
