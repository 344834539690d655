// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "certificates/certificateset.h"

#include "core/text/glob.h"
#include "sdk/lines.h"

#include <QCryptographicHash>

namespace gordian {
namespace {

constexpr qsizetype kMaxPemBytes = 64 * 1024;
constexpr qsizetype kMaxCertificates = 400;

class CertificateSetReader {
public:
    CertificateSetReader(const Artifact &artifact, FactSink &sink) : m_artifact(artifact), m_sink(sink)
    {
        m_book.now = artifact.collectedAt.isValid() ? artifact.collectedAt : QDateTime::currentDateTimeUtc();
    }

    CertificateSet read()
    {
        for (const ArtifactLine &line : linesOf(m_artifact)) {
            if (line.section != m_pemStart.section) {
                m_pem.clear();
                m_keyFile.clear();
                m_key.clear();
            }
            if (!m_keyFile.isEmpty()) {
                publicKey(line);
                continue;
            }
            m_pem.isEmpty() && !line.text.startsWith("-----BEGIN CERTIFICATE-----") ? plain(line) : pem(line);
        }
        return m_book;
    }

private:
    void pem(const ArtifactLine &line)
    {
        if (m_pem.isEmpty()) {
            m_pemStart = line;
        }
        if (m_pem.size() + line.text.size() > kMaxPemBytes) {
            m_pem.clear();
            return;
        }
        m_pem.append(line.text).append('\n');
        if (line.text.startsWith("-----END CERTIFICATE-----")) {
            keep(m_pem, subjectOf(line), sourceAt(m_artifact, m_pemStart, line), m_book.entries);
            m_pem.clear();
        }
    }

    /// A partly redacted key is treated as unknown, not as a mismatch.
    void publicKey(const ArtifactLine &line)
    {
        if (!line.text.startsWith("-----")) {
            m_key.append(line.text);
        } else if (line.text.startsWith("-----END")) {
            const auto der = QByteArray::fromBase64Encoding(m_key, QByteArray::AbortOnBase64DecodingErrors);
            if (der && !m_key.contains("withheld")) {
                const QByteArray hash = QCryptographicHash::hash(*der, QCryptographicHash::Sha256);
                m_book.keys.insert(m_keyFile, QString::fromLatin1(hash.toHex()));
            }
            m_keyFile.clear();
            m_key.clear();
        }
    }

    QString subjectOf(const ArtifactLine &line) const
    {
        const QString section = sectionName(m_artifact, line);
        return section.isEmpty() ? QStringLiteral("line %1").arg(m_pemStart.number) : section;
    }

    void keep(const QByteArray &pem, const QString &subject, const SourceRef &source,
              QVector<CertificateEntry> &where)
    {
        auto certificate = readCertificate(pem);
        if (!certificate) {
            m_sink.unparsable(source, QStringLiteral("not a certificate"));
            m_damaged = subject;
            return;
        }
        // In a chain only the first certificate, the leaf, counts; in a CA bundle all of them do.
        const bool chain = subject == m_damaged
            || (!where.isEmpty() && where.last().subject == subject && !where.last().certificate.isCa);
        if (!chain && where.size() < kMaxCertificates) {
            where.append({subject, *certificate, source});
        }
    }

    void plain(const ArtifactLine &line)
    {
        const QString text =
            QString::fromUtf8(line.text.first(qMin(line.text.size(), kMaxPemBytes))).trimmed();
        const QString word = text.section(u' ', 0, 0);
        const QString rest = text.section(u' ', 1);
        if (word == QLatin1String("now")) {
            const QDateTime now = QDateTime::fromString(rest, Qt::ISODate);
            m_book.now = now.isValid() ? now : m_book.now;
        } else if (word == QLatin1String("api-host")) {
            m_book.apiHosts.append(rest);
        } else if (word == QLatin1String("etcd-host")) {
            m_book.etcdHosts.append(rest);
        } else if (word == QLatin1String("wanted-name")) {
            m_book.requiredNames.append({rest.section(u' ', 0, 0), rest.section(u' ', 1, 1),
                                         rest.section(u' ', 2), sourceAt(m_artifact, line, line)});
        } else if (word == QLatin1String("public")) {
            // Either the key follows, or its hash is inline (Gordian 0.2 probe output).
            if (rest.endsWith(QLatin1String(" follows"))) {
                m_keyFile = rest.section(u' ', 0, 0);
                m_pemStart = line;
            } else {
                m_book.keys.insert(rest.section(u' ', 0, 0), rest.section(u' ', 1));
            }
            m_book.keysAt = sourceAt(m_artifact, line, line);
        } else {
            kubeconfig(line, word, rest);
        }
    }

    void kubeconfig(const ArtifactLine &line, const QString &word, const QString &rest)
    {
        const SourceRef source = sourceAt(m_artifact, line, line);
        const QString file = sectionName(m_artifact, line);
        if (word == QLatin1String("server:")) {
            m_book.servers.append({file, rest, source});
        } else if (word == QLatin1String("client-certificate-data:")) {
            keep(QByteArray::fromBase64(rest.toLatin1()), file + QLatin1String(" (client)"), source,
                 m_book.entries);
        } else if (word == QLatin1String("certificate-authority-data:")) {
            keep(QByteArray::fromBase64(rest.toLatin1()), file, source, m_book.authorityData);
        }
    }

    const Artifact &m_artifact;
    FactSink &m_sink;
    CertificateSet m_book;
    QByteArray m_pem;
    ArtifactLine m_pemStart;
    QString m_damaged; ///< subject with an unreadable certificate; its CA must not replace it
    QString m_keyFile; ///< file of the current public key
    QByteArray m_key;
};

} // namespace

bool isLocation(const QString &subject, const QString &place)
{
    return isGlob(place) ? globMatches(place, subject) : subject == place;
}

QVector<CertificateEntry> CertificateSet::all(const QString &subject) const
{
    QVector<CertificateEntry> found;
    for (const CertificateEntry &entry : entries) {
        if (isLocation(entry.subject, subject)) {
            found.append(entry);
        }
    }
    return found;
}

CertificateSet readCertificates(const Artifact &artifact, FactSink &sink)
{
    return CertificateSetReader(artifact, sink).read();
}

} // namespace gordian
