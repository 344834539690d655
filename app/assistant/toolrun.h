// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// One validated tool call, with the collection or connection that it needs. Owned by the Toolbox; on the
// investigation's thread.

#include "assistant/toolbox.h"
#include "report/summary/caseformatter.h"
#include "session/investigation.h"

#include <QDeadlineTimer>

namespace gordian {

class ToolRun : public QObject {
    Q_OBJECT

public:
    ToolRun(Investigation &investigation, const ToolAccess &access, Tool tool, ToolArguments arguments,
            QObject *parent);

    /// `collects`: refresh the evidence first.
    void start(bool collects);
    /// Stops its own collection and connections. No signal follows.
    void cancel();

signals:
    void proposed(const QString &id); ///< before finished()
    /// Redacted and, if requested, anonymized.
    void finished(const gordian::Result<QString> &text);

private:
    void whenIdle(const std::function<void()> &next);
    void collect(const CollectOptions &options, const std::function<void()> &next);
    void dispatch();
    void finish(const Result<QString> &text);
    std::optional<Case> filteredCase() const;
    Result<QString> readEvidence() const;
    Result<QString> query() const;
    QString withoutComments(const QString &text) const;
    void runPreflight();
    void runProbe();
    void previewFix();
    void propose();
    void reportProposals(QDeadlineTimer patience);

    Investigation &m_investigation;
    ToolAccess m_access;
    Tool m_tool;
    ToolArguments m_arguments;
    Phrases m_phrases{QStringLiteral("en")};
    QString m_node; ///< ID; empty: all
    std::function<void()> m_next;
    bool m_isCollecting = false;
    bool m_hasCollected = false;
};

} // namespace gordian
