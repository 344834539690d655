// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// One conversation with the user's language model, which may call the tools. Nothing is sent before start().
// Owned by its dialog or command; on the thread of the investigation, which outlives it.

#include "anonymize/anonymize.h"
#include "assistant/modelconnection.h"
#include "assistant/toolbox.h"

#include <nlohmann/json_fwd.hpp>

namespace gordian {

struct AssistantBrief {
    QString text; ///< redacted and, with `aliases`, anonymized
    std::shared_ptr<TextAliases> aliases; ///< null: real names are sent
    ApplicationData applications = ApplicationData::Withheld; ///< also applies to the tool calls
    QVector<ModelAnswer> earlier = {}; ///< the conversation that the question continues
};

/// The job has a copy of the case and may run on any thread. The plugins outlive it. It is slow on a large
/// case. Errors: those of anonymize().
std::function<Result<AssistantBrief>()> briefJob(const Investigation &investigation, const QString &language,
                                                 bool anonymize,
                                                 ApplicationData applications = ApplicationData::Withheld);

class SecondOpinion : public QObject {
    Q_OBJECT

public:
    /// `question`: what the user observes; may be empty.
    SecondOpinion(Investigation &investigation, const ToolAccess &access, ModelSettings settings,
                  const AssistantBrief &brief, const QString &question, QObject *parent = nullptr);
    ~SecondOpinion() override;

    /// The body of the next request.
    QByteArray request() const;
    /// Every message so far, as it is sent, and the names of the tools.
    QString transcript() const;
    /// Once. Ends with answered(), which also adds the answer to the case, or failed().
    void start(const Secret &apiKey);
    void stop() { fail({ModelFailure::Reason::Stopped}); }

signals:
    void toolCalled(const QString &call); ///< untrusted
    void proposed(const QString &id); ///< it waits for a person
    void transcriptChanged();
    void answered(const gordian::ModelAnswer &answer);
    void failed(const gordian::ModelFailure &failure);

private:
    void post();
    void handleResponse(const std::expected<ChatResponse, ModelFailure> &response);
    void callNextTool();
    void addToolResult(const ToolResult &result);
    void conclude(const QString &text);
    void fail(const ModelFailure &failure);
    QString incoming(const QString &text) const;

    Investigation &m_investigation;
    ToolAccess m_access;
    ModelSettings m_settings;
    Toolbox m_toolbox;
    ModelAnswer m_answer; ///< only its question, until the end
    ModelConnection *m_connection = nullptr; ///< a child
    std::unique_ptr<nlohmann::json> m_messages;
    QVector<ChatToolCall> m_pending;
    QString m_evidence;
    QTimer m_deadline; ///< active during the conversation
    int m_callsLeft;
};

} // namespace gordian
