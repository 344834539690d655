// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "certificates/certificatesparser.h"

#include "certificates/certificateset.h"
#include "sdk/lines.h"

#include <openssl/crypto.h>

#include <algorithm>
#include <utility>

namespace gordian {
namespace {

const QString kApiServerServed = QStringLiteral("served:6443");
const QString kEtcdServed = QStringLiteral("served:2379");

bool isBelow(const QString &file, const QString &directory)
{
    return !directory.isEmpty() && file.startsWith(directory + QLatin1Char('/'));
}

/// The CA file that must have signed the certificate at `subject`; empty: not checked (the kubelet
/// self-signs). https://kubernetes.io/docs/setup/best-practices/certificates/
QString authorityOf(const QString &subject, const FactSink &node)
{
    const bool etcd = isBelow(subject, node.place("path.etcd-pki"))
        || isLocation(subject, node.place("path.apiserver-etcd-client-cert"))
        || subject.contains(QLatin1String("apiserver-etcd-client")) || subject == QLatin1String("served:2379")
        || subject == QLatin1String("served:2380");
    if (etcd) {
        return node.place("path.etcd-ca-cert");
    }
    if (subject.contains(QLatin1String("front-proxy"))) {
        return node.place("path.front-proxy-ca-cert");
    }
    // The PKI directory may also hold certificates of other CAs, for OIDC or SNI.
    const bool cluster = isLocation(subject, node.place("path.apiserver-cert"))
        || isLocation(subject, node.place("path.apiserver-kubelet-client-cert"))
        || subject == kApiServerServed || subject.contains(QLatin1String("kubelet-client-current"))
        || subject.endsWith(QLatin1String(" (client)"));
    return cluster ? node.place("path.ca-cert") : QString();
}

class CertificateFacts {
public:
    CertificateFacts(const CertificateSet &book, FactSink &sink)
        : m_book(book),
          m_sink(sink),
          m_apiServerFile(sink.place("path.apiserver-cert")),
          m_etcdFile(sink.place("path.etcd-server-cert"))
    {
    }

    void tell(const CertificateEntry &entry)
    {
        m_entry = &entry;
        const Certificate &certificate = entry.certificate;
        put("certificate.subject", certificate.subject);
        put("certificate.issuer", certificate.issuer);
        put("certificate.not-before", certificate.notBefore.toString(Qt::ISODate));
        put("certificate.not-after", certificate.notAfter.toString(Qt::ISODate));
        put("certificate.validity", validity(certificate));
        if (m_book.now <= certificate.notAfter) {
            put("certificate.days-left", m_book.now.secsTo(certificate.notAfter) / 86'400);
        }
        put("certificate.sha256", certificate.sha256);
        put("certificate.usage", certificate.usages);
        put("certificate.is-ca", certificate.isCa);
        if (!certificate.names.isEmpty()) {
            put("certificate.names", certificate.names);
        }
        addSignerFacts();
        addKeyFacts();
        addNameFacts();
        addFingerprintFacts();
    }

private:
    void put(const char *key, FactValue value)
    {
        m_sink.add(factAt(m_entry->source, QLatin1String(key), std::move(value), m_entry->subject));
    }

    QString validity(const Certificate &certificate) const
    {
        if (m_book.now > certificate.notAfter) {
            return QStringLiteral("expired");
        }
        return m_book.now < certificate.notBefore ? QStringLiteral("not-yet-valid") : QStringLiteral("valid");
    }

    void addSignerFacts()
    {
        const QString authority = authorityOf(m_entry->subject, m_sink);
        const auto authorities = m_book.all(authority);
        if (authority.isEmpty() || authorities.isEmpty() || authority == m_entry->subject) {
            return;
        }
        bool found = false;
        for (const CertificateEntry &candidate : authorities) {
            found = found || m_entry->certificate.isSignedBy(candidate.certificate);
        }
        put("certificate.signer", found ? QStringLiteral("ok") : QStringLiteral("foreign"));
        put("certificate.expected-signer", authority);
    }

    void addKeyFacts()
    {
        QString path = m_entry->subject;
        path = path.endsWith(QLatin1String(".crt")) ? path.chopped(4) + QLatin1String(".key") : path;
        const QString beside =
            path.endsWith(QLatin1String(".pem")) ? path.chopped(4) + QLatin1String("-key.pem") : path;
        const QString key = m_book.keys.value(path, m_book.keys.value(beside));
        if (key.size() == m_entry->certificate.keySha256.size()) {
            // During CA rotation the file holds both CAs, and the key matches only one.
            put("certificate.key-match",
                std::ranges::any_of(m_book.all(m_entry->subject), [&](const CertificateEntry &each) {
                    return each.certificate.keySha256 == key;
                }));
        }
    }

    void addNameFacts()
    {
        QStringList wanted;
        if (isLocation(m_entry->subject, m_apiServerFile) || m_entry->subject == kApiServerServed) {
            wanted = m_book.apiHosts;
        } else if (isLocation(m_entry->subject, m_etcdFile) || m_entry->subject == kEtcdServed) {
            wanted = m_book.etcdHosts;
        }
        if (wanted.isEmpty()) {
            return;
        }
        QStringList missing;
        for (const QString &host : std::as_const(wanted)) {
            if (!m_entry->certificate.covers(host) && !missing.contains(host)) {
                missing.append(host);
            }
        }
        put("certificate.names-missing", missing);
        put("certificate.names-complete", missing.isEmpty());
    }

    // Fingerprints from two probes under two keys, so that packs can compare them.
    void addFingerprintFacts()
    {
        const std::pair<QString, const char *> keys[] = {
            {m_apiServerFile, "certificates.apiserver-file-sha256"},
            {kApiServerServed, "certificates.apiserver-served-sha256"},
            {m_etcdFile, "certificates.etcd-file-sha256"},
            {kEtcdServed, "certificates.etcd-served-sha256"},
        };
        for (const auto &[subject, key] : keys) {
            if (isLocation(m_entry->subject, subject)) {
                m_sink.add(factAt(m_entry->source, QLatin1String(key), m_entry->certificate.sha256));
            }
        }
    }

    const CertificateSet &m_book;
    FactSink &m_sink;
    const QString m_apiServerFile;
    const QString m_etcdFile;
    const CertificateEntry *m_entry = nullptr;
};

void addKubeconfigFacts(const CertificateSet &book, FactSink &sink)
{
    const auto authorities = book.all(sink.place("path.ca-cert"));
    for (const CertificateEntry &entry : book.authorityData) {
        if (authorities.isEmpty()) {
            break;
        }
        bool same = false;
        for (const CertificateEntry &authority : authorities) {
            same = same || authority.certificate.keySha256 == entry.certificate.keySha256;
        }
        sink.add(factAt(entry.source, QStringLiteral("certificates.kubeconfig-ca"),
                        same ? QStringLiteral("same") : QStringLiteral("differs"), entry.subject));
    }
    for (const KubeconfigServer &server : book.servers) {
        sink.add(
            factAt(server.source, QStringLiteral("certificates.kubeconfig-server"), server.url, server.file));
    }
}

/// Names a certificate should include, as determined by the node.
void addRequiredNameFacts(const CertificateSet &book, FactSink &sink)
{
    for (const RequiredName &wanted : book.requiredNames) {
        for (const CertificateEntry &entry : book.all(wanted.file)) {
            sink.add(factAt(wanted.source, QStringLiteral("certificates.wanted-name"),
                            entry.certificate.covers(wanted.host) ? QStringLiteral("named")
                                                                  : QStringLiteral("missing"),
                            wanted.what));
        }
    }
}

void addServiceAccountKeyFacts(const CertificateSet &book, FactSink &sink)
{
    const QString secret = book.keys.value(sink.place("path.service-account-key"));
    const QString open = book.keys.value(sink.place("path.service-account-public"));
    if (secret.size() == 64 && open.size() == 64) {
        sink.add(factAt(book.keysAt, QStringLiteral("certificates.service-account-pair"),
                        secret == open ? QStringLiteral("matches") : QStringLiteral("differs")));
        sink.add(factAt(book.keysAt, QStringLiteral("certificates.service-account-key-sha256"), secret));
    }
}

} // namespace

QStringList CertificatesParser::probes() const
{
    return {QStringLiteral("certificates.files"), QStringLiteral("certificates.kubeconfigs"),
            QStringLiteral("certificates.served")};
}

namespace {

/// Free a pool thread's OpenSSL state before the process exits: its destructors are not awaited, and
/// OPENSSL_cleanup() frees the same memory at exit.
struct OpenSslThreadGuard {
    ~OpenSslThreadGuard() { OPENSSL_thread_stop(); }
};

} // namespace

void CertificatesParser::parse(const Artifact &artifact, FactSink &sink) const
{
    const OpenSslThreadGuard threadGuard;
    const CertificateSet book = readCertificates(artifact, sink);
    CertificateFacts facts(book, sink);
    const bool files = artifact.probe == QLatin1String("certificates.files");
    for (const CertificateEntry &entry : book.entries) {
        // The other probes repeat the CAs only for comparison.
        if (files
            || !(isBelow(entry.subject, sink.place("path.pki"))
                 || isBelow(entry.subject, sink.place("path.etcd-pki")))) {
            facts.tell(entry);
        }
    }
    addKubeconfigFacts(book, sink);
    addRequiredNameFacts(book, sink);
    addServiceAccountKeyFacts(book, sink);
}

} // namespace gordian
