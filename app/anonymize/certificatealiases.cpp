// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "anonymize/certificatealiases.h"

#include "anonymize/addressaliases.h"
#include "core/inet.h"

#include <QCryptographicHash>

#include <openssl/err.h>
#include <openssl/x509v3.h>

namespace gordian {

namespace {

template <auto release> struct Releaser {
    void operator()(auto *object) const { release(object); }
};
template <typename Object, auto release> using Owned = std::unique_ptr<Object, Releaser<release>>;
using OwnedKey = Owned<EVP_PKEY, EVP_PKEY_free>;
using OwnedName = Owned<X509_NAME, X509_NAME_free>;

template <typename Object, typename Encode> QByteArray derOf(Object *object, Encode encode)
{
    unsigned char *bytes = nullptr;
    const int size = object ? encode(object, &bytes) : 0;
    const QByteArray der(reinterpret_cast<const char *>(bytes), std::max(size, 0));
    OPENSSL_free(bytes);
    return der;
}

const unsigned char *unsignedData(const QByteArray &bytes)
{
    return reinterpret_cast<const unsigned char *>(bytes.constData());
}

QByteArray publicKeyOf(X509 *certificate)
{
    return derOf(X509_get_X509_PUBKEY(certificate), i2d_X509_PUBKEY);
}

QString hexHashOf(const QByteArray &bytes)
{
    return QString::fromLatin1(QCryptographicHash::hash(bytes, QCryptographicHash::Sha256).toHex());
}

/// Ed25519: any 32 bytes are a valid key, and signatures are deterministic.
OwnedKey replacementKey(const QByteArray &publicKey, const QByteArray &secret)
{
    const QByteArray seed = keyedHash(secret, publicKey);
    return OwnedKey(
        EVP_PKEY_new_raw_private_key(EVP_PKEY_ED25519, nullptr, unsignedData(seed), size_t(seed.size())));
}

OwnedName renamed(const X509_NAME *name, const CertificateAliases::Rename &rename)
{
    OwnedName result(X509_NAME_new());
    for (int at = 0; at < X509_NAME_entry_count(name); ++at) {
        const X509_NAME_ENTRY *entry = X509_NAME_get_entry(name, at);
        const QByteArray value =
            derOf(X509_NAME_ENTRY_get_data(entry), [](const ASN1_STRING *text, unsigned char **out) {
                return ASN1_STRING_to_UTF8(out, text);
            });
        const QByteArray other = rename(QString::fromUtf8(value)).toUtf8();
        X509_NAME_add_entry_by_OBJ(result.get(), X509_NAME_ENTRY_get_object(entry), V_ASN1_UTF8STRING,
                                   unsignedData(other), int(other.size()), -1, 0);
    }
    return result;
}

/// False for an unsupported name type.
bool renameInPlace(GENERAL_NAME *name, const CertificateAliases::Rename &rename)
{
    if (name->type != GEN_DNS && name->type != GEN_IPADD) {
        return false;
    }
    ASN1_STRING *value = name->type == GEN_DNS ? name->d.dNSName : name->d.iPAddress;
    QByteArray bytes(reinterpret_cast<const char *>(ASN1_STRING_get0_data(value)), ASN1_STRING_length(value));
    if (name->type == GEN_DNS) {
        bytes = rename(QString::fromLatin1(bytes)).toLatin1();
    } else if (bytes.size() == sizeof(in_addr) || bytes.size() == sizeof(in6_addr)) {
        const int family = bytes.size() == sizeof(in_addr) ? AF_INET : AF_INET6;
        char text[INET6_ADDRSTRLEN] = {};
        inet_ntop(family, bytes.constData(), text, sizeof text);
        inet_pton(family, rename(QLatin1String(text)).toLatin1().constData(), bytes.data());
    }
    return ASN1_STRING_set(value, bytes.constData(), int(bytes.size())) == 1;
}

/// Copies only usage extensions. Others can contain anything, such as CRL URLs or the issuer.
void copyExtensions(X509 *from, X509 *to, const CertificateAliases::Rename &rename)
{
    for (const int kind : {NID_basic_constraints, NID_key_usage, NID_ext_key_usage}) {
        if (const int at = X509_get_ext_by_NID(from, kind, -1); at >= 0) {
            X509_add_ext(to, X509_get_ext(from, at), -1);
        }
    }
    const Owned<GENERAL_NAMES, GENERAL_NAMES_free> names(
        static_cast<GENERAL_NAMES *>(X509_get_ext_d2i(from, NID_subject_alt_name, nullptr, nullptr)));
    for (int at = sk_GENERAL_NAME_num(names.get()) - 1; at >= 0; --at) {
        if (!renameInPlace(sk_GENERAL_NAME_value(names.get(), at), rename)) {
            GENERAL_NAME_free(sk_GENERAL_NAME_delete(names.get(), at));
        }
    }
    if (sk_GENERAL_NAME_num(names.get()) > 0) {
        X509_add1_ext_i2d(to, NID_subject_alt_name, names.get(), 0, X509V3_ADD_DEFAULT);
    }
}

QByteArray namesInCertificate(X509 *certificate)
{
    QByteArray lines;
    const auto recordAs = [&lines](const char *key) {
        return [&lines, key](const QString &name) {
            lines += key + name.toUtf8() + '\n';
            return name;
        };
    };
    renamed(X509_get_subject_name(certificate), recordAs("O="));
    renamed(X509_get_issuer_name(certificate), recordAs("O="));
    copyExtensions(certificate, Owned<X509, X509_free>(X509_new()).get(), recordAs("DNS:"));
    return lines;
}

} // namespace

QByteArray CertificateAliases::learn(const QByteArray &der)
{
    if (m_known.contains(der)) {
        return {};
    }
    QByteArray names;
    const unsigned char *bytes = unsignedData(der);
    if (X509 *certificate = d2i_X509(nullptr, &bytes, der.size())) {
        m_known.insert(der, std::shared_ptr<X509>(certificate, X509_free));
        const QByteArray key = publicKeyOf(certificate);
        m_keyHashes.insert(hexHashOf(key), hexHashOf(derOf(replacementKey(key, m_secret).get(), i2d_PUBKEY)));
        names = namesInCertificate(certificate);
    }
    ERR_clear_error();
    return names;
}

/// The signer's public key, or a dummy value if the signer is not in the case.
QByteArray CertificateAliases::signerOf(X509 *certificate) const
{
    for (const auto &other : m_known) {
        EVP_PKEY *key = X509_get0_pubkey(other.get());
        if (key && X509_NAME_cmp(X509_get_issuer_name(certificate), X509_get_subject_name(other.get())) == 0
            && X509_verify(certificate, key) == 1) {
            return publicKeyOf(other.get());
        }
    }
    return derOf(X509_get_issuer_name(certificate), i2d_X509_NAME);
}

QByteArray CertificateAliases::aliasFor(const QByteArray &der, const Rename &rename) const
{
    X509 *original = m_known.value(der).get();
    if (!original) {
        // A public key next to a certificate must match the replacement if it matched the original.
        const unsigned char *bytes = unsignedData(der);
        const OwnedKey key(d2i_PUBKEY(nullptr, &bytes, der.size()));
        ERR_clear_error();
        return key ? derOf(replacementKey(der, m_secret).get(), i2d_PUBKEY) : QByteArray();
    }
    const Owned<X509, X509_free> result(X509_new());
    X509_set_version(result.get(), X509_get_version(original));
    ASN1_INTEGER_set(X509_get_serialNumber(result.get()),
                     keyedHash(m_secret, der).toHex().left(7).toLong(nullptr, 16));
    X509_set1_notBefore(result.get(), X509_get0_notBefore(original));
    X509_set1_notAfter(result.get(), X509_get0_notAfter(original));
    X509_set_subject_name(result.get(), renamed(X509_get_subject_name(original), rename).get());
    X509_set_issuer_name(result.get(), renamed(X509_get_issuer_name(original), rename).get());
    X509_set_pubkey(result.get(), replacementKey(publicKeyOf(original), m_secret).get());
    copyExtensions(original, result.get(), rename);
    const bool isSigned =
        X509_sign(result.get(), replacementKey(signerOf(original), m_secret).get(), nullptr) > 0;
    ERR_clear_error();
    return isSigned ? derOf(result.get(), i2d_X509) : QByteArray();
}

} // namespace gordian
