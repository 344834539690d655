// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// `mcp`: serves the tools on standard input and output. Owned by main(); lives on the main thread.

#include "assistant/toolbox.h"
#include "cli/questions.h"
#include "report/phrases.h"

namespace gordian {

/// Opens the --from files, or adds the nodes without connecting. Errors: those of caseFromFiles().
Result<ToolAccess> openForAssistant(const Arguments &arguments, const QVector<Node> &nodes,
                                    Investigation &investigation, const Questions &questions);

class McpCommand : public QObject {
    Q_OBJECT

public:
    McpCommand(const Arguments &arguments, Investigation &investigation, Terminal &terminal,
               const Phrases &phrases);

    Result<void> readSecrets() { return m_questions.readSecrets(); }
    void start(const QVector<Node> &nodes);
    void interrupt();

signals:
    void finished(gordian::ExitCode code);

private:
    const Arguments &m_arguments;
    Investigation &m_investigation;
    Terminal &m_terminal;
    const Phrases &m_phrases;
    Questions m_questions;
};

} // namespace gordian
