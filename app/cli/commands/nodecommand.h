// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A command that connects to nodes and runs in the event loop until finished(). Owned by main(); lives on the
// main thread; its arguments outlive it.

#include "cli/questions.h"
#include "report/phrases.h"
#include "report/report.h"

namespace gordian {

class NodeCommand : public QObject {
    Q_OBJECT

public:
    NodeCommand(const Arguments &arguments, Investigation &investigation, Terminal &terminal,
                const Phrases &phrases)
        : m_arguments(arguments),
          m_investigation(investigation),
          m_terminal(terminal),
          m_phrases(phrases),
          m_questions(arguments, investigation, terminal)
    {
    }

    /// Before start(). The detail of an error is a message for the user.
    virtual Result<void> readSecrets() { return m_questions.readSecrets(); }
    virtual void start(const QVector<Node> &nodes) = 0;
    virtual void interrupt() = 0;

signals:
    void finished(gordian::ExitCode code);

protected:
    ReportInput reportInput() const
    {
        return {m_investigation.currentCase(), m_investigation.diagnosis(), m_investigation.knowledge()};
    }

    const Arguments &m_arguments;
    Investigation &m_investigation;
    Terminal &m_terminal;
    const Phrases &m_phrases;
    Questions m_questions;
};

} // namespace gordian
