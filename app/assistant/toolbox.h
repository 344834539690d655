// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The only way from an AI assistant to a cluster: audits and validates each call, then redacts and pages its
// result. One call at a time. Owned by the MCP command or a second opinion; on the investigation's thread,
// which outlives it.

#include "assistant/auditlog.h"
#include "assistant/modelview.h"
#include "assistant/toolcatalog.h"
#include "fix/journal.h"
#include "session/investigation.h"

#include <QCache>
#include <QTimer>

namespace gordian {

class TextAliases;
class ToolRun;

struct ToolResult {
    QString text; ///< one page; untrusted
    bool isError = false;
    bool isEvidence = false; ///< it comes from the cluster
    QString nextCursor = {};

    /// The text marked as untrusted, and how to get the rest.
    QString forModel() const;
    nlohmann::json toJson() const;
    static nlohmann::json schema();
};

struct ToolAccess {
    bool mayConnect =
        false; ///< the user named the nodes; never for an opened case, which could name any host
    CollectOptions options = {};
    QString auditLog = defaultAuditLog();
    std::shared_ptr<TextAliases> aliases = {}; ///< if set, the caller sees and uses only these names
    ApplicationData applications = ApplicationData::Withheld;
    QString journals = defaultJournalDirectory(); ///< of fixes; the proposals are there too

    /// The text as a model may see it: see textForModel().
    QString redacted(const QString &text) const;
};

class Toolbox : public QObject {
    Q_OBJECT

public:
    Toolbox(Investigation &investigation, ToolAccess access, QObject *parent = nullptr);

    /// Only those that can work with this case and access.
    const QVector<Tool> &tools() const { return m_tools; }
    /// Emits finished() later, also for an invalid call. Nothing runs unless the audit log has the call.
    void call(const QString &name, const nlohmann::json &arguments);
    /// finished() is not emitted.
    void cancel();

signals:
    void progressed(); ///< a probe has finished
    void proposed(const QString &id); ///< it waits for a person
    void finished(const gordian::ToolResult &result);

private:
    Result<void> start(const QString &name, const nlohmann::json &arguments);
    ToolResult firstPageOf(ToolResult whole);
    void finish(const Result<QString> &text, bool isEvidence = false, const QString &match = {});
    void endRun(const QString &outcome);

    Investigation &m_investigation;
    ToolAccess m_access;
    QVector<Tool> m_tools;
    ToolRun *m_run = nullptr; ///< a child
    ToolResult m_result;
    QTimer m_delivery;
    QTimer m_timeout;
    QCache<QString, ToolResult> m_remainders{16}; ///< by cursor
    int m_calls = 0;
};

} // namespace gordian
