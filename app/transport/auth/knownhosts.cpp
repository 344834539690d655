// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "transport/auth/knownhosts.h"

#include "core/privatefile.h"
#include "core/untrustedfile.h"
#include "transport/config/hostpattern.h"

#include <QCryptographicHash>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QMessageAuthenticationCode>
#include <QMutex>
#include <QRandomGenerator>
#include <QtEndian>

#include <array>

namespace gordian {

namespace {

// A large site's known_hosts has tens of thousands of lines; anything over this is invalid.
constexpr qint64 kMaxKnownHostsBytes = 64 * 1024 * 1024;

QByteArray hashedName(const QString &hostId, const QByteArray &salt)
{
    return QMessageAuthenticationCode::hash(hostId.toUtf8(), salt, QCryptographicHash::Sha1);
}

KnownHostEntry::Marker markerFrom(const QByteArray &word)
{
    if (word == "@cert-authority") {
        return KnownHostEntry::Marker::CertAuthority;
    }
    return word == "@revoked" ? KnownHostEntry::Marker::Revoked : KnownHostEntry::Marker::Unknown;
}

bool takeNames(const QByteArray &names, KnownHostEntry &entry)
{
    if (!names.startsWith('|')) {
        entry.patterns = QString::fromUtf8(names).toLower().split(QLatin1Char(','), Qt::SkipEmptyParts);
        return !entry.patterns.isEmpty();
    }
    const QList<QByteArray> parts = names.split('|');
    if (parts.size() != 4 || parts.at(1) != "1") {
        return false;
    }
    entry.salt = QByteArray::fromBase64(parts.at(2));
    entry.hash = QByteArray::fromBase64(parts.at(3));
    return !entry.salt.isEmpty() && !entry.hash.isEmpty();
}

bool parseLine(const QByteArray &line, KnownHostEntry &entry)
{
    QList<QByteArray> words = line.simplified().split(' ');
    if (words.first().startsWith('@')) {
        entry.marker = markerFrom(words.takeFirst());
    }
    if (words.size() < 3 || entry.marker == KnownHostEntry::Marker::Unknown
        || !takeNames(words.at(0), entry)) {
        return false;
    }
    entry.key = hostKeyFromBlob(QByteArray::fromBase64(words.at(2)));
    return !entry.key.type.isEmpty() && entry.key.type == QString::fromLatin1(words.at(1));
}

// A DSA key cannot be requested, so its absence means nothing.
bool canBeOffered(const KnownHostEntry &entry)
{
    return entry.key.type != QLatin1String("ssh-dss") && !entry.key.type.contains(QLatin1String("-cert-"));
}

Result<void> ensureDirectory(const QString &file)
{
    const QString directory = QFileInfo(file).absolutePath();
    if (QFileInfo::exists(directory)) {
        return {};
    }
    if (!QDir().mkpath(directory)) {
        return failure(ErrorCode::FileNotWritable, directory);
    }
    QFile::setPermissions(directory, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
    return {};
}

bool endsWithoutNewline(QFile &file)
{
    return !file.isSequential() && file.size() > 0 && file.seek(file.size() - 1) && file.read(1) != "\n";
}

} // namespace

bool KnownHostEntry::matches(const QString &hostId) const
{
    const QString lower = hostId.toLower();
    return patterns.isEmpty() ? !hash.isEmpty() && hashedName(lower, salt) == hash
                              : matchesPatternList(lower, patterns);
}

KnownHosts KnownHosts::parse(const QByteArray &text, const QString &file)
{
    KnownHosts hosts;
    int number = 0;
    for (const QByteArray &raw : text.split('\n')) {
        ++number;
        const QByteArray line = raw.trimmed();
        if (line.isEmpty() || line.startsWith('#')) {
            continue;
        }
        KnownHostEntry entry;
        if (parseLine(line, entry)) {
            entry.file = file;
            entry.line = number;
            hosts.m_entries.append(entry);
        }
    }
    return hosts;
}

Result<KnownHosts> KnownHosts::read(const QStringList &files)
{
    KnownHosts all;
    for (const QString &path : files) {
        QFile file(path);
        if (!file.exists() || path == QLatin1String("/dev/null")) {
            continue;
        }
        const auto text =
            openForReading(file).and_then([&] { return readAtMost(file, kMaxKnownHostsBytes); });
        if (!text) {
            const bool isLong = text.error().code == ErrorCode::TooLarge;
            return failure(text.error().code,
                           path + QStringLiteral(": ")
                               + (isLong ? QStringLiteral("known_hosts is too large") : text.error().detail),
                           {{QStringLiteral("path"), path}});
        }
        all.m_entries += parse(*text, path).m_entries;
    }
    return all;
}

HostKeyVerdict KnownHosts::check(const QString &hostId, const HostKey &offered) const
{
    using Kind = HostKeyVerdict::Kind;
    HostKeyVerdict verdict;
    const auto settle = [&verdict](Kind kind, const KnownHostEntry &entry) {
        // For a changed key, an entry of the offered type is more informative than one of another type.
        verdict.kind = kind;
        verdict.entry = entry;
    };
    for (const KnownHostEntry &entry : m_entries) {
        if (!entry.matches(hostId)) {
            continue;
        }
        const bool same = entry.key.blob == offered.blob;
        switch (entry.marker) {
        case KnownHostEntry::Marker::Revoked:
            if (same) {
                return {Kind::Revoked, entry};
            }
            break;
        case KnownHostEntry::Marker::CertAuthority:
            if (verdict.kind == Kind::Unknown) {
                settle(Kind::CertificateOnly, entry);
            }
            break;
        default:
            if (same) {
                settle(Kind::Trusted, entry);
            } else if (verdict.kind != Kind::Trusted && canBeOffered(entry)
                       && (verdict.kind != Kind::Changed
                           || (entry.key.type == offered.type && verdict.entry.key.type != offered.type))) {
                settle(Kind::Changed, entry);
            }
        }
    }
    return verdict;
}

QStringList KnownHosts::keyTypes(const QString &hostId) const
{
    QStringList types;
    for (const KnownHostEntry &entry : m_entries) {
        if (entry.marker == KnownHostEntry::Marker::None && !types.contains(entry.key.type)
            && entry.matches(hostId)) {
            types.append(entry.key.type);
        }
    }
    return types;
}

QVector<KnownHostEntry> KnownHosts::authorities(const QStringList &hostIds) const
{
    QVector<KnownHostEntry> found;
    for (const KnownHostEntry &entry : m_entries) {
        const bool vouches = entry.marker == KnownHostEntry::Marker::CertAuthority
            && std::ranges::any_of(hostIds, [&](const QString &id) { return entry.matches(id); });
        if (vouches) {
            found.append(entry);
        }
    }
    return found;
}

QString knownHostId(const QString &host, quint16 port)
{
    return port == 22 || port == 0 ? host : QStringLiteral("[%1]:%2").arg(host).arg(port);
}

Result<void> rememberHostKey(const QString &file, const QString &hostId, const HostKey &key, HostNames names)
{
    if (auto directory = ensureDirectory(file); !directory) {
        return directory;
    }
    if (file == QLatin1String("/dev/null")) {
        return {}; // ssh understands it on Windows, too
    }
    // Windows appends by seeking first.
    static QMutex writing;
    const QMutexLocker alone(&writing);
    QFile known(file);
    const auto refused = [&] {
        return failure(known.error() == QFileDevice::ResourceError ? ErrorCode::DiskFull
                                                                   : ErrorCode::FileNotWritable,
                       known.errorString(), {{QStringLiteral("path"), file}});
    };
    std::ignore = makePrivateFile(file); // usually exists
    if (!known.open(QIODevice::ReadWrite | QIODevice::Append | QIODevice::Unbuffered)) {
        return refused();
    }
    QByteArray name = hostId.toLower().toUtf8();
    if (names == HostNames::Hashed) {
        std::array<quint32, 5> random = {};
        QRandomGenerator::system()->fillRange(random.data(), static_cast<qsizetype>(random.size()));
        const QByteArray salt(reinterpret_cast<const char *>(random.data()), sizeof random);
        name = "|1|" + salt.toBase64() + '|' + hashedName(hostId.toLower(), salt).toBase64();
    }
    // One write to a file opened for appending: lines of nodes accepted at the same time do not mix.
    QByteArray line = endsWithoutNewline(known) ? QByteArray("\n") : QByteArray();
    line += name + ' ' + key.type.toLatin1() + ' ' + key.blob.toBase64() + '\n';
    return known.write(line) == line.size() ? Result<void>() : refused();
}

HostKey hostKeyFromBlob(const QByteArray &blob)
{
    if (blob.size() < 8) {
        return {};
    }
    const auto length = qFromBigEndian<quint32>(blob.constData());
    if (length == 0 || length > 64 || static_cast<qsizetype>(length) + 4 > blob.size()) {
        return {};
    }
    const QByteArray digest = QCryptographicHash::hash(blob, QCryptographicHash::Sha256);
    return {QString::fromLatin1(blob.mid(4, static_cast<qsizetype>(length))),
            QStringLiteral("SHA256:") + QString::fromLatin1(digest.toBase64(QByteArray::OmitTrailingEquals)),
            blob};
}

} // namespace gordian
