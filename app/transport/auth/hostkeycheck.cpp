// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "transport/auth/hostkeycheck.h"

#include "transport/auth/revokedkeys.h"
#include "transport/config/sshalgorithms.h"
#include "transport/log.h"

#include <libssh/libssh.h>

#include <QRegularExpression>

#include <array>

namespace gordian {

namespace {

const char *verdictLabel(HostKeyVerdict::Kind kind)
{
    switch (kind) {
    case HostKeyVerdict::Kind::Trusted:
        return "trusted by";
    case HostKeyVerdict::Kind::Unknown:
        return "unknown";
    default:
        return "refused because of";
    }
}

bool configure(const SshLink &link, const HopPlan &plan, const QStringList &hostKeys, int socket)
{
    ssh_session session = link.session();
    const bool no = false;
    const auto given = static_cast<socket_t>(socket);
    const QByteArray address = plan.address.toUtf8();
    const QByteArray user = plan.endpoint.user.toUtf8();
    const QByteArray algorithms = hostKeys.join(QLatin1Char(',')).toLatin1();
    // Starts at login: data from an unverified host is not decompressed.
    const char *const compression = plan.compresses ? "zlib@openssh.com,none" : "none";
    // Disable libssh's config and known_hosts parsers: ours support markers, line numbers and jump chains.
    return ssh_options_set(session, SSH_OPTIONS_PROCESS_CONFIG, &no) == SSH_OK
        && ssh_options_set(session, SSH_OPTIONS_HOST, address.constData()) == SSH_OK
        && ssh_options_set(session, SSH_OPTIONS_USER, user.constData()) == SSH_OK
        && ssh_options_set(session, SSH_OPTIONS_KNOWNHOSTS, "/dev/null") == SSH_OK
        && ssh_options_set(session, SSH_OPTIONS_GLOBAL_KNOWNHOSTS, "/dev/null") == SSH_OK
        && ssh_options_set(session, SSH_OPTIONS_HOSTKEYS, algorithms.constData()) == SSH_OK
        && ssh_options_set(session, SSH_OPTIONS_COMPRESSION_C_S, compression) == SSH_OK
        && ssh_options_set(session, SSH_OPTIONS_COMPRESSION_S_C, compression) == SSH_OK
        && ssh_options_set(session, SSH_OPTIONS_FD, &given) == SSH_OK;
}

ConnectFailure exchangeFailure(const SshLink &link)
{
    const QString words = link.errorText();
    ConnectFailure failure = failureOf(
        ssh_get_serverbanner(link.session()) == nullptr ? ConnectLayer::Banner : ConnectLayer::KeyExchange,
        words);
    static const QRegularExpression mismatch(
        QStringLiteral("no match for method ([^:]+): server \\[([^\\]]*)\\], client \\[([^\\]]*)\\]"));
    const auto match = mismatch.match(words);
    if (match.hasMatch()) {
        failure.layer = ConnectLayer::KeyExchange;
        failure.detail = match.captured(1);
        failure.theirs = match.captured(2).split(QLatin1Char(','), Qt::SkipEmptyParts);
        failure.ours = match.captured(3).split(QLatin1Char(','), Qt::SkipEmptyParts);
    }
    return failure;
}

// ssh_config(5), CheckHostIP: keys recorded for the address count as much as those for the name.
HostKeyVerdict verdictOf(const SshLink &link, const HopPlan &plan, const HostTrust &trust,
                         const HostKey &offered)
{
    const HostKeyVerdict byName = trust.eval(plan, offered);
    const QString address = plan.rules.checkHostIp.value_or(false) ? addressOf(link, plan) : QString();
    if (address.isEmpty() || trust.certificate()) {
        return byName;
    }
    const HostKeyVerdict byAddress = trust.known().check(knownHostId(address, plan.endpoint.port), offered);
    const bool isConflicting =
        byAddress.kind == HostKeyVerdict::Kind::Changed || byAddress.kind == HostKeyVerdict::Kind::Revoked;
    return isConflicting ? byAddress : byName;
}

} // namespace

std::optional<ConnectFailure> exchangeKeys(SshLink &link, const HopPlan &plan, const QStringList &hostKeys,
                                           int socket, const QDeadlineTimer &deadline)
{
    const QString line = link.session() == nullptr ? QString()
        : hostKeys.isEmpty() ? QStringLiteral("HostKeyAlgorithms ") + plan.rules.hostKeyAlgorithms
                             : limitAlgorithms(link.session(), plan.rules);
    if (!line.isEmpty()) {
        closeSocket(socket);
        return failureOf(ConnectLayer::Config, line);
    }
    if (link.session() == nullptr || !configure(link, plan, hostKeys, socket)) {
        closeSocket(socket);
        return failureOf(ConnectLayer::Internal, link.errorText());
    }
    const auto code = link.finish(SSH_AGAIN, deadline, [&] { return ssh_connect(link.session()); });
    if (code == SSH_OK) {
        return std::nullopt;
    }
    if (link.control().isCancelled()) {
        return failureOf(ConnectLayer::Cancelled, {});
    }
    if (!code) {
        const bool silent = ssh_get_serverbanner(link.session()) == nullptr;
        return failureOf(silent ? ConnectLayer::Banner : ConnectLayer::KeyExchange,
                         QStringLiteral("timed out"));
    }
    return exchangeFailure(link);
}

QString addressOf(const SshLink &link, const HopPlan &plan)
{
    sockaddr_storage peer = {};
    socklen_t size = sizeof peer;
    std::array<char, NI_MAXHOST> text = {};
    const bool known = plan.isDirect
        && ::getpeername(ssh_get_fd(link.session()), reinterpret_cast<sockaddr *>(&peer), &size) == 0
        && ::getnameinfo(reinterpret_cast<const sockaddr *>(&peer), size, text.data(), text.size(), nullptr,
                         0, NI_NUMERICHOST)
            == 0;
    return known ? QString::fromLatin1(text.data()) : QString();
}

HostKey offeredHostKey(const SshLink &link)
{
    ssh_key key = nullptr;
    if (ssh_get_server_publickey(link.session(), &key) != SSH_OK) {
        return {};
    }
    HostKey offered;
    char *base64 = nullptr;
    if (ssh_pki_export_pubkey_base64(key, &base64) == SSH_OK) {
        offered = hostKeyFromBlob(QByteArray::fromBase64(base64));
        ssh_string_free_char(base64);
    }
    ssh_key_free(key);
    return offered;
}

std::optional<ConnectFailure> validateHostKey(const SshLink &link, const HopPlan &plan,
                                              const HostTrust &trust, const HostKey &offered)
{
    const HostKeyVerdict verdict = verdictOf(link, plan, trust, offered);
    qCInfo(transportLog, "host key of %s: %s %s, %s %s:%d", qUtf8Printable(plan.hostId),
           qUtf8Printable(offered.type), qUtf8Printable(offered.sha256), verdictLabel(verdict.kind),
           qUtf8Printable(verdict.entry.file), verdict.entry.line);
    ConnectFailure failure = failureOf(ConnectLayer::HostKeyRevoked, {});
    failure.offered = offered;
    failure.known = verdict.entry.key;
    failure.knownHostsFile = verdict.entry.file;
    failure.knownHostsLine = verdict.entry.line;
    switch (verdict.kind) {
    case HostKeyVerdict::Kind::Trusted:
    case HostKeyVerdict::Kind::Unknown:
        break;
    case HostKeyVerdict::Kind::Changed:
        failure.layer = ConnectLayer::HostKeyChanged;
        return failure;
    case HostKeyVerdict::Kind::Revoked:
        failure.detail = QStringLiteral("@revoked");
        return failure;
    case HostKeyVerdict::Kind::CertificateOnly:
        failure.detail = QStringLiteral("@cert-authority: ") + trust.certificateProblem();
        return failure;
    }
    if (plan.rules.revokedHostKeys) {
        failure.detail =
            revocation(link.control(), *plan.rules.revokedHostKeys, offered, trust.certificate());
    }
    return failure.detail.isEmpty() ? std::nullopt : std::optional(failure);
}

ConnectFailure unknownHostKey(const HopPlan &plan, const HostKey &offered, const QString &detail)
{
    ConnectFailure failure = failureOf(ConnectLayer::HostKeyUnknown, detail);
    failure.offered = offered;
    failure.knownHostsFile = plan.acceptedKeysFile;
    return failure;
}

QString ruleForbiddingNewKeys(const HopPlan &plan)
{
    return plan.rules.strictHostKeys.value_or(false) ? QStringLiteral("StrictHostKeyChecking yes")
        : plan.rules.batchMode.value_or(false)       ? QStringLiteral("BatchMode yes")
        : plan.acceptedKeysFile.isEmpty()            ? QStringLiteral("UserKnownHostsFile none")
                                                     : QString();
}

} // namespace gordian
