// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// `diagnose` and `discover`: collects from live nodes, interactively or unattended. Owned by main(); lives on
// the main thread; finished() carries the exit code.

#include "cli/commands/nodecommand.h"
#include "cli/options/arguments.h"
#include "cli/terminal.h"
#include "report/phrases.h"
#include "session/fixing/offercheck.h"
#include "session/investigation.h"

#include <QObject>
#include <QSet>
#include <QTimer>

namespace gordian {

class LiveCommand : public NodeCommand {
    Q_OBJECT

public:
    LiveCommand(const Arguments &arguments, Investigation &investigation, Terminal &terminal,
                const Phrases &phrases);
    ~LiveCommand() override;

    void start(const QVector<Node> &nodes) override;
    /// Stops collecting; evaluates and writes the results.
    void interrupt() override;

private:
    void showProgress();
    void reportSlowNode(const QString &node);
    void reportSymptoms();
    void countEnded();
    void printPartialResults();
    void finishIfDone();
    ExitCode conclude();
    QStringList refusalHint() const;
    QStringList otherNodesHint() const;
    void persistCase();
    ExitCode printDiscovered();

    OfferCheck m_offerCheck;
    QTimer m_sinceLastEnd; ///< of a node, while others are still pending
    QTimer m_quietStart; ///< a run that ends sooner prints only its verdict
    QSet<QString> m_slowNodes;
    QSet<QString> m_reported; ///< symptoms and causes
    qsizetype m_ended = 0;
    bool m_interrupted = false;
    bool m_savingFailed = false;
    bool m_done = false;
};

} // namespace gordian
