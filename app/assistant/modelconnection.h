// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The HTTP requests to an OpenAI-compatible endpoint. Deleting it aborts them, and then no handler is called.
// Owned by its caller, on a thread with an event loop.

#include "assistant/chatresponse.h"
#include "assistant/modelsettings.h"
#include "core/secret.h"

#include <QObject>

#include <functional>

class QNetworkAccessManager;

namespace gordian {

class ModelConnection : public QObject {
public:
    template <typename T> using Handler = std::function<void(const std::expected<T, ModelFailure> &)>;

    ModelConnection(ModelSettings settings, Secret apiKey, QObject *parent = nullptr);

    /// Why no request would be sent: the endpoint is invalid, or the key would travel unencrypted.
    std::optional<ModelFailure> refusal() const;
    /// Posts a chat completion. There is no timeout. `done` is called once, and at once for a refusal().
    void complete(const QByteArray &request, const Handler<ChatResponse> &done);
    /// The IDs of the endpoint's models, sorted. It needs no model in the settings, and sends only the key.
    void listModels(const Handler<QStringList> &done);

private:
    void send(const QUrl &url, const QByteArray &body, const Handler<QByteArray> &done);
    ModelFailure withoutKey(ModelFailure failure) const;

    ModelSettings m_settings;
    Secret m_apiKey;
    QNetworkAccessManager *m_network; ///< a child
};

} // namespace gordian
