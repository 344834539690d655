// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "anonymize/textaliases.h"

#include <QCryptographicHash>

#include <algorithm>

namespace gordian {

namespace {

constexpr qsizetype kPemLine = 64;

/// The pattern's capture groups, in order.
enum class Found {
    Pem = 1,
    PemBreak,
    EncodedPem,
    HostKey,
    KeyHash,
    HardwareAddress,
    Address,
    RouteAddress,
    DashedAddress
};

/// Also matches indented, truncated, newline-escaped and base64-encoded (kubeconfig) forms.
QString certificatesPattern()
{
    return QStringLiteral(R"((-----BEGIN (?:CERTIFICATE|PUBLIC KEY)-----)"
                          R"((?=((?:\s|\\n)++))(?:(?:\s|\\n)++[A-Za-z0-9+/=]{16,}+)*+)"
                          R"((?:(?:\s|\\n)++(?:[A-Za-z0-9+/=]++(?:\s|\\n)++)?)"
                          R"(-----END (?:CERTIFICATE|PUBLIC KEY)-----)?))"
                          R"(|(LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS[A-Za-z0-9+/=]++))");
}

QString shapesPattern()
{
    return QStringLiteral(
        R"((SHA256:[A-Za-z0-9+/]{43})|([0-9a-f]{64}))"
        R"(|((?<![0-9A-Fa-f]{2}:(?<![A-Za-z0-9]...))[0-9A-Fa-f]{2}(?::[0-9A-Fa-f]{2}){5}(?!:[0-9A-Fa-f])))"
        R"(|((?:(?<!\d\.)(?:\d{1,3}\.){3}\d{1,3}|(?<!\b[0-9A-Fa-f]{4}:)[23Ff][0-9A-Fa-f]{3}(?::[0-9A-Fa-f]{0,4}){1,6}:(?::|[0-9A-Fa-f]{0,4})))"
        R"((?:/\d{1,3}(?![\w./]))?))"
        R"(|((?<=\t)[0-9A-F]{8}(?=\t)))"
        R"(|(?:19|20)\d\d(?:[-_]\d\d){4,5}(*SKIP)(*FAIL))" // a timestamp
        R"(|((?:ip-)?(?:\d{1,3}(?:-\d{1,3}){3}(?!-\d{1,3}\b)|\d{1,3}(?:_\d{1,3}){3})))");
}

QStringView foundAs(const QRegularExpressionMatch &match, Found kind)
{
    return match.capturedView(int(kind));
}

QByteArray derIn(QString pem)
{
    static const QRegularExpression frame(QStringLiteral(R"(-----[A-Z ]+-----|\\n)"));
    return QByteArray::fromBase64(pem.remove(frame).toLatin1());
}

QByteArray decodedPem(const QRegularExpressionMatch &match)
{
    return QByteArray::fromBase64(foundAs(match, Found::EncodedPem).toLatin1());
}

} // namespace

TextAliases::TextAliases(const KnowledgeBase &knowledge, const QByteArray &secret)
    : m_secret(secret),
      m_names(knowledge),
      m_addresses(secret),
      m_certificates(secret)
{
}

void TextAliases::learnCertificatesIn(const QString &text)
{
    static const QRegularExpression certificates(certificatesPattern());
    for (auto matches = certificates.globalMatch(text); matches.hasNext();) {
        const QRegularExpressionMatch match = matches.next();
        if (foundAs(match, Found::Pem).isEmpty()) {
            learnCertificatesIn(QString::fromLatin1(decodedPem(match)));
        } else {
            m_names.learnNamesIn(QString::fromLatin1(m_certificates.learn(derIn(match.captured()))));
        }
    }
}

QString TextAliases::recordAlias(AliasKind kind, const QString &original, const QString &representative)
{
    if (representative != original) {
        m_replaced.insert(original, {kind, original, representative});
    }
    return representative;
}

/// A corrupt certificate keeps no readable data, and stays corrupt.
QString TextAliases::certificate(const QRegularExpressionMatch &match)
{
    const auto fingerprint = [](const QByteArray &der) {
        return QString::fromLatin1(QCryptographicHash::hash(der, QCryptographicHash::Sha256).toHex());
    };
    const QByteArray der = derIn(match.captured());
    const QByteArray result =
        m_certificates.aliasFor(der, [this](const QString &name) { return replaced(name); });
    recordAlias(AliasKind::Key, fingerprint(der), fingerprint(result));
    const QString body = result.isEmpty() ? QString(kPemLine, u'A') : QString::fromLatin1(result.toBase64());
    const QString kind = match.captured().section(QLatin1String("-----"), 1, 1).section(u' ', 1);
    const QString end = QStringLiteral("-----END %1-----").arg(kind);
    QStringList lines{QStringLiteral("-----BEGIN %1-----").arg(kind)};
    for (qsizetype at = 0; at < body.size(); at += kPemLine) {
        lines << body.mid(at, kPemLine);
    }
    if (match.capturedView().endsWith(end)) {
        lines << end;
    }
    return lines.join(foundAs(match, Found::PemBreak));
}

QString TextAliases::address(const QString &text)
{
    if (text.endsWith(u':') && !text.endsWith(u"::")) {
        return address(text.chopped(1)) + u':'; // just punctuation
    }
    const QString representative = m_addresses.aliasFor(text);
    recordAlias(AliasKind::Address, text.section(u'/', 0, 0), representative.section(u'/', 0, 0));
    return representative;
}

/// /proc/net/route format: last byte first.
QString TextAliases::routeAddress(const QString &hex)
{
    QStringList numbers;
    for (const char byte : QByteArray::fromHex(hex.toLatin1())) {
        numbers.prepend(QString::number(uchar(byte)));
    }
    QByteArray bytes;
    for (const QString &number : address(numbers.join(u'.')).split(u'.')) {
        bytes.prepend(char(number.toInt()));
    }
    return QString::fromLatin1(bytes.toHex().toUpper());
}

/// "ip-10-0-0-5", "203-0-113-88", "10_0_0_5"
QString TextAliases::dashedAddress(const QString &text)
{
    const qsizetype start = text.startsWith(u'i') ? 3 : 0;
    const QChar separator = text.contains(u'_') ? u'_' : u'-';
    return text.left(start) + address(text.mid(start).replace(separator, u'.')).replace(u'.', separator);
}

QString TextAliases::hardwareAddress(const QString &text)
{
    const QByteArray bytes = QByteArray::fromHex(text.toLatin1());
    if (bytes.count(bytes.at(0)) == bytes.size()) {
        return text; // zero/broadcast/Calico
    }
    return recordAlias(AliasKind::Address, text,
                       QString::fromLatin1(('\x02' + keyedHash(m_secret, bytes).left(5)).toHex(':')));
}

QString TextAliases::aliasFor(const QRegularExpressionMatch &match)
{
    const QString text = match.captured();
    switch (Found(match.lastCapturedIndex())) {
    case Found::Pem:
    case Found::PemBreak:
        return certificate(match);
    case Found::EncodedPem:
        return QString::fromLatin1(replaced(decodedPem(match)).toBase64());
    case Found::HostKey:
        return recordAlias(
            AliasKind::Key, text,
            QLatin1String("SHA256:"
                          + keyedHash(m_secret, text.toLatin1()).toBase64(QByteArray::OmitTrailingEquals)));
    case Found::KeyHash:
        return m_certificates.keyHashFor(text);
    case Found::HardwareAddress:
        return hardwareAddress(text);
    case Found::Address:
        return address(text);
    case Found::RouteAddress:
        return routeAddress(text);
    case Found::DashedAddress:
        break;
    }
    return dashedAddress(text);
}

QByteArray TextAliases::replaced(const QByteArray &bytes)
{
    static const QRegularExpression shapes(
        QStringLiteral("%1|%2(?:%3)(?![A-Za-z0-9])")
            .arg(certificatesPattern(), wordStartPattern(), shapesPattern()));
    const QString text = QString::fromLatin1(bytes);
    const QByteArray lowercase = bytes.toLower();
    auto matches = shapes.globalMatch(text);
    QRegularExpressionMatch shape;
    qsizetype shapeAt = -1;
    QByteArray result;
    qsizetype done = 0;
    for (qsizetype at = 0; at < bytes.size(); at = std::max(at + 1, done)) {
        while (shapeAt < at && matches.hasNext()) {
            shape = matches.next();
            shapeAt = shape.capturedStart();
        }
        const qsizetype shapeLength = shapeAt == at ? shape.capturedLength() : 0;
        const qsizetype length = std::max(shapeLength, m_names.lengthOfNameAt(lowercase, at));
        if (length == 0) {
            continue;
        }
        const QByteArray found = bytes.mid(at, length);
        if (!m_representatives.contains(found)) {
            m_representatives.insert(
                found, (length == shapeLength ? aliasFor(shape) : name(QString::fromUtf8(found))).toLatin1());
        }
        result.append(bytes.constData() + done, at - done).append(m_representatives.value(found));
        done = at + length;
    }
    return done == 0 ? bytes : result.append(bytes.mid(done));
}

QString TextAliases::name(const QString &text)
{
    const Alias alias = m_names.aliasOf(text);
    if (alias.representative != text) {
        recordAlias(alias.kind, alias.original, alias.representative.toLower());
    }
    return alias.representative;
}

QVector<Alias> TextAliases::map() const
{
    QVector<Alias> all = m_replaced.values();
    std::ranges::stable_sort(all, {}, &Alias::kind);
    return all;
}

QString TextAliases::learnAndReplace(const QString &text)
{
    m_names.learnNamesIn(text);
    learnCertificatesIn(text);
    m_names.learnDomainsIn(text);
    return replaced(text);
}

QByteArray TextAliases::withoutComments(const QByteArray &text) const
{
    static const QRegularExpression comment(
        QStringLiteral(R"((?m)(?:(?:^[-+]?|[ \t])(?:#|//(?=\s))|^[-+]?[ \t]*+;)\K[^\r\n]++)"));
    static const QRegularExpression punctuation(QStringLiteral(R"([^\w\x80-\xff]++)"));
    static const QRegularExpression longNumber(QStringLiteral(R"((?:\d\D*+){6})"));
    // `systemctl cat` starts each file with its name.
    static const QRegularExpression heading(QStringLiteral(R"(^ /(?:etc|usr|lib|run)/\S+$)"));
    const QString whole = QString::fromLatin1(text);
    QByteArray shown;
    qsizetype done = 0;
    for (const QRegularExpressionMatch &match : comment.globalMatch(whole)) {
        const QString words = match.captured().replace(punctuation, QStringLiteral(" ")).trimmed();
        const bool isTechnical = !words.contains(longNumber) && m_names.isGeneric(words);
        if (!isTechnical && !match.captured().contains(heading)) {
            shown += text.mid(done, match.capturedStart() - done) + " withheld";
            done = match.capturedEnd();
        }
    }
    return shown + text.mid(done);
}

QString TextAliases::restored(const QString &text) const
{
    QMap<qsizetype, Alias> found; // the longest alias at each position
    const auto isInWord = [&](qsizetype at) {
        return at >= 0 && at < text.size() && text.at(at).isLetterOrNumber();
    };
    for (const Alias &each : m_replaced) {
        const QString &alias = each.representative;
        for (qsizetype at = text.indexOf(alias); at >= 0; at = text.indexOf(alias, at + 1)) {
            if (!isInWord(at - 1) && !isInWord(at + alias.size())
                && found.value(at).representative.size() < alias.size()) {
                found.insert(at, each);
            }
        }
    }
    QString result;
    qsizetype done = 0;
    for (const auto &[at, alias] : found.asKeyValueRange()) {
        if (at >= done) {
            result += text.mid(done, at - done) + alias.original;
            done = at + alias.representative.size();
        }
    }
    return result + text.mid(done);
}

} // namespace gordian
