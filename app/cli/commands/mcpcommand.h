// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// `mcp`: serves the tools on standard input and output. Owned by main(); lives on the main thread.

#include "assistant/toolbox.h"
#include "cli/commands/nodecommand.h"

namespace gordian {

/// Opens the --from files, or adds the nodes without connecting. Errors: those of caseFromFiles().
Result<ToolAccess> openForAssistant(const Arguments &arguments, const QVector<Node> &nodes,
                                    Investigation &investigation, const Questions &questions);

class McpCommand : public NodeCommand {
    Q_OBJECT

public:
    using NodeCommand::NodeCommand;

    void start(const QVector<Node> &nodes) override;
    void interrupt() override;
};

} // namespace gordian
