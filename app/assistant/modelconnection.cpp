// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "assistant/modelconnection.h"

#include <QFile>
#include <QNetworkAccessManager>
#include <QNetworkProxy>
#include <QNetworkReply>
#include <QSslConfiguration>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 kMaxResponseBytes = qint64(16) * 1024 * 1024;
constexpr int kListTimeoutMs = 15'000;
constexpr int kHttpOk = 200;

/// Qt ignores the variable with which curl and OpenSSL take a private CA.
void trustPrivateCa(QNetworkRequest &request)
{
    if (QFile file(qEnvironmentVariable("SSL_CERT_FILE")); file.exists() && file.open(QIODevice::ReadOnly)) {
        QSslConfiguration tls = request.sslConfiguration();
        tls.setCaCertificates(QSslConfiguration::systemCaCertificates() + QSslCertificate::fromDevice(&file));
        request.setSslConfiguration(tls);
    }
}

std::expected<QByteArray, ModelFailure> bodyOf(QNetworkReply &reply)
{
    using enum ModelFailure::Reason;
    const int status = reply.attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
    if (reply.error() == QNetworkReply::SslHandshakeFailedError) {
        return std::unexpected(ModelFailure{Certificate, reply.errorString()});
    }
    if (status == 0 || !reply.isOpen()) {
        return std::unexpected(ModelFailure{Connection, reply.errorString()});
    }
    if (status != kHttpOk) {
        const auto response = parseChatResponse(reply.readAll());
        const QString reason = response ? QString() : response.error().detail;
        return std::unexpected(ModelFailure{Rejected, u"HTTP %1 %2"_s.arg(status).arg(reason).trimmed()});
    }
    return reply.readAll();
}

} // namespace

ModelConnection::ModelConnection(ModelSettings settings, Secret apiKey, QObject *parent)
    : QObject(parent),
      m_settings(std::move(settings)),
      m_apiKey(std::move(apiKey)),
      m_network(new QNetworkAccessManager(this))
{
    // A redirect would send the evidence and the key to a host that the user did not name.
    m_network->setRedirectPolicy(QNetworkRequest::ManualRedirectPolicy);
    m_network->setAutoDeleteReplies(true);
    if (m_settings.isLoopback()) {
        m_network->setProxy(QNetworkProxy::NoProxy);
    }
}

std::optional<ModelFailure> ModelConnection::refusal() const
{
    if (!m_settings.hasValidEndpoint()) {
        return ModelFailure{ModelFailure::Reason::InvalidEndpoint};
    }
    if (!m_apiKey.isEmpty() && m_settings.url().scheme() != u"https" && !m_settings.isLoopback()) {
        return ModelFailure{ModelFailure::Reason::InsecureKey};
    }
    return std::nullopt;
}

void ModelConnection::complete(const QByteArray &request, const Handler<ChatResponse> &done)
{
    send(m_settings.url(), request, [this, done](const auto &body) {
        done(body.and_then(parseChatResponse).transform_error([this](const auto &why) {
            return withoutKey(why);
        }));
    });
}

void ModelConnection::listModels(const Handler<QStringList> &done)
{
    send(m_settings.modelsUrl(), {}, [this, done](const auto &body) {
        done(body.and_then(parseModelList).transform_error([this](const auto &why) {
            return withoutKey(why);
        }));
    });
}

/// A GET if `body` is empty.
void ModelConnection::send(const QUrl &url, const QByteArray &body, const Handler<QByteArray> &done)
{
    if (const auto why = refusal()) {
        done(std::unexpected(*why));
        return;
    }
    QNetworkRequest header(url);
    if (url.scheme() == u"https") {
        trustPrivateCa(header);
    }
    if (!m_apiKey.isEmpty()) {
        header.setRawHeader("Authorization", "Bearer " + m_apiKey.reveal());
    }
    header.setRawHeader("Accept-Encoding", "identity"); // so that the size limit applies to what is parsed
    if (body.isEmpty()) {
        header.setTransferTimeout(kListTimeoutMs);
    } else {
        header.setHeader(QNetworkRequest::ContentTypeHeader, u"application/json"_s);
    }
    QNetworkReply *reply = body.isEmpty() ? m_network->get(header) : m_network->post(header, body);
    connect(reply, &QNetworkReply::finished, this, [reply, done] { done(bodyOf(*reply)); });
    connect(reply, &QNetworkReply::readyRead, this, [this, reply, done] {
        if (reply->bytesAvailable() > kMaxResponseBytes) {
            reply->disconnect(this);
            reply->deleteLater();
            done(std::unexpected(ModelFailure{ModelFailure::Reason::Malformed}));
        }
    });
}

/// Servers echo a rejected key.
ModelFailure ModelConnection::withoutKey(ModelFailure failure) const
{
    if (!m_apiKey.isEmpty()) {
        failure.detail = QString::fromUtf8(failure.detail.toUtf8().replace(m_apiKey.reveal(), "withheld"));
    }
    return failure;
}

} // namespace gordian
