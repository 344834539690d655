// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "demo/demonode.h"

#include "core/workdirectory.h"
#include "demo/recording.h"
#include "demo/sshserver.h"

#include <QFile>

namespace gordian {

struct DemoNode::Private {
    std::unique_ptr<Recording> recording;
    Clock clock;
    WorkDirectory keys;
    QString identity;
    QString knownHosts;
    Endpoint endpoint;
    // Last: the recording must outlive its sessions.
    std::unique_ptr<SshServer> server;
};

DemoNode::DemoNode(Clock clock) : d(new Private)
{
    d->clock = std::move(clock);
}

DemoNode::~DemoNode() = default;

QString DemoNode::recordedCase()
{
    return {};
}

Result<Endpoint> DemoNode::start(const QString &source)
{
    auto recording = Recording::unpack(source.isEmpty() ? Recording::builtIn() : source, d->clock());
    if (!recording) {
        return std::unexpected(recording.error());
    }
    d->identity = d->keys.filePath(QStringLiteral("id_ed25519"));
    const Result<QByteArray> publicKey = SshServer::generateKeyPair(d->identity);
    if (!publicKey) {
        return std::unexpected(publicKey.error());
    }
    SshServer::Options options;
    SshServer::Account root;
    root.authorizedKeys = {*publicKey};
    options.accounts.insert(QStringLiteral("root"), root);
    options.exec = [played = recording->get(), clock = d->clock](const QString &command) {
        if (!played->bringUpToDate(clock())) {
            return SshServer::Command{};
        }
        return SshServer::Command{
            QStringLiteral("/bin/sh"), {QStringLiteral("-c"), command}, played->environment()};
    };
    auto server = std::make_unique<SshServer>();
    const Result<quint16> port = server->listen(options);
    if (!port) {
        return std::unexpected(port.error());
    }
    d->server = std::move(server);
    d->recording = std::move(*recording);
    d->endpoint = {QStringLiteral("root"), QStringLiteral("127.0.0.1"), *port};
    d->knownHosts = d->keys.filePath(QStringLiteral("known_hosts"));
    QFile file(d->knownHosts);
    if (!file.open(QIODevice::WriteOnly) || file.write(d->server->knownHostsLine().trimmed() + '\n') < 0) {
        return failure(ErrorCode::FileNotWritable, d->knownHosts);
    }
    return d->endpoint;
}

Node DemoNode::node() const
{
    Node result;
    result.id = QStringLiteral("demo");
    result.name = d->recording ? d->recording->host() : QString();
    result.endpoint = d->endpoint;
    result.identityFile = d->identity;
    result.origin = NodeOrigin::Recorded;
    return result;
}

SshSettings DemoNode::settings() const
{
    SshSettings settings;
    settings.sshConfigFile = QStringLiteral("none");
    settings.knownHostsFile = d->knownHosts;
    settings.identityFiles = QStringList{d->identity};
    settings.useAgent = false;
    return settings;
}

QByteArray DemoNode::knownHostsLine() const
{
    return d->server ? d->server->knownHostsLine() : QByteArray();
}

QStringList DemoNode::unanswered() const
{
    return d->recording ? d->recording->unanswered() : QStringList();
}

} // namespace gordian
