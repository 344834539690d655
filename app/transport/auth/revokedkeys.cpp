// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "transport/auth/revokedkeys.h"

#include "core/workdirectory.h"
#include "transport/auth/knownhosts.h"
#include "transport/auth/sshkeygen.h"

#include <QFile>
#include <QFileInfo>

namespace gordian {

namespace {

constexpr qint64 kMaxRevokedBytes = 64 * 1024 * 1024;
constexpr QByteArrayView KrlMagic("SSHKRL\n"); // PROTOCOL.krl

// The plain key on a line, even if the line holds its certificate. Empty: no key.
QByteArray keyOfLine(const QByteArray &line)
{
    const QByteArray blob = QByteArray::fromBase64(line.simplified().split(' ').value(1));
    const auto certificate = parseHostCertificate(blob);
    const HostKey key = certificate ? certificate->key : hostKeyFromBlob(blob);
    return key.type.isEmpty() ? QByteArray() : key.blob;
}

QString checkRevocationList(QFile &file, const HostKey &key, const QByteArray &authority)
{
    for (int number = 1; !file.atEnd(); ++number) {
        const QByteArray line = file.readLine().trimmed();
        if (line.isEmpty() || line.startsWith('#')) {
            continue;
        }
        const QByteArray revoked = keyOfLine(line);
        if (revoked.isEmpty()) {
            return QStringLiteral("line %1 is not a key").arg(number);
        }
        if (revoked == key.blob || revoked == authority) {
            return QStringLiteral("revoked by line %1").arg(number);
        }
    }
    return {};
}

} // namespace

QString revocation(const SshControl &control, const QString &file, const HostKey &key,
                   const std::optional<HostCertificate> &certificate)
{
    const QString rule = QStringLiteral("RevokedHostKeys %1: %2").arg(file);
    QFile list(file);
    if (!QFileInfo(file).isFile() || !list.open(QIODevice::ReadOnly) || list.size() > kMaxRevokedBytes) {
        return rule.arg(QStringLiteral("not readable"));
    }
    if (list.peek(KrlMagic.size()) == KrlMagic) {
        const QByteArray line =
            certificate ? certificate->line() : key.type.toLatin1() + ' ' + key.blob.toBase64() + '\n';
        // It does not read stdin here, and Windows has no path for stdin.
        const WorkDirectory directory;
        QFile asked(directory.filePath(QStringLiteral("key.pub")));
        if (!directory.isValid() || !asked.open(QIODevice::WriteOnly) || asked.write(line) != line.size()) {
            return rule.arg(asked.errorString());
        }
        asked.close();
        const auto answer =
            runSshKeygen(control, {QStringLiteral("-Q"), QStringLiteral("-f"), file, asked.fileName()}, {});
        return answer.exitedOk() ? QString() : rule.arg(answer.words);
    }
    const QString refusalReason =
        checkRevocationList(list, key, certificate ? certificate->authority.blob : QByteArray());
    return refusalReason.isEmpty() ? QString() : rule.arg(refusalReason);
}

} // namespace gordian
