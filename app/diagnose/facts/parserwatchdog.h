// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Runs the plugins' parsers on node output, with a timeout. The text is untrusted; most time is spent in
// libraries that cannot be interrupted, and threads cannot be killed. So parsers run on their own threads,
// and each artifact has a CPU time budget (wall-clock time would blame the node for a busy or suspended
// workstation). A run over budget is abandoned: waiters continue, a new thread replaces it, and the old one
// runs at idle priority until it next emits a fact. Thread-safe.

#include "core/artifact.h"
#include "core/distribution.h"
#include "core/fact.h"
#include "core/finding.h"
#include "sdk/parser.h"

#include <QDeadlineTimer>

#include <memory>

namespace gordian {

struct ParserLimits {
    /// CPU time for all parsers of an artifact, plus the same amount per megabyte. Halved after each
    /// abandoned artifact from the same node.
    int milliseconds = 3000;
    qsizetype facts = 20'000; ///< per artifact
    int similar = 2000; ///< with the same key: facts are compared with each other
    qsizetype factText = 8 * 1024 * 1024; ///< characters in them
};

struct Parsed {
    QVector<Fact> facts;
    bool unparsable = false;
    UnknownReason unread = UnknownReason::None; ///< the limit that was reached: ParseTimedOut, OutputTooLarge
};

class ParserWatchdog {
    Q_DISABLE_COPY_MOVE(ParserWatchdog)

public:
    class Run; ///< one artifact's running parsers

    explicit ParserWatchdog(const ParserLimits &limits);
    /// Waits for active runs, but not for abandoned ones.
    ~ParserWatchdog();

    /// The parsers must live as long as the watch.
    std::shared_ptr<Run> start(const Artifact &artifact, const QVector<const Parser *> &parsers,
                               const Distribution &distribution = {});
    /// The result; null if `timeout` expired first.
    const Parsed *wait(Run &run, const QDeadlineTimer &timeout);

private:
    struct Worker;
    struct WorkerPool;
    std::shared_ptr<WorkerPool> d; ///< shared with the threads: an abandoned one may outlive the watch
};

/// Returns `code` for main() to return. If an abandoned parser is still running, exits the process
/// immediately, so that the parser cannot run during destruction.
int finalizeExit(int code);

} // namespace gordian
