// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "anonymize/namealiases.h"

#include "anonymize/namepositions.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian {

namespace {

constexpr qsizetype kMinLabelLength = 4; ///< shortest label that is also replaced without its domain
constexpr qsizetype kMinAliasedLength = 3; ///< shorter values of keys and flags occur everywhere by chance
constexpr qsizetype kMaxAliasedLength = 255;

// A common node name that is also a prefix of Kubernetes names: "k8s-app", "k8s.io".
constexpr QLatin1String kK8sAbbreviation("k8s");

QSet<QString> setOfWords(const char *words)
{
    const QStringList all = QString::fromLatin1(words).split(u' ');
    return {all.cbegin(), all.cend()};
}

/// Image and installer default names.
bool isDefaultName(const QString &name)
{
    static const QSet<QString> names =
        setOfWords("root admin administrator user core ubuntu debian centos "
                   "fedora rocky ec2-user azureuser vagrant kube "
                   "nobody git localhost localdomain ip6-localhost "
                   "ip6-loopback ip6-localnet ip6-mcastprefix ip6-allnodes "
                   "ip6-allrouters ip6-allhosts localhost4 localhost6 "
                   "localdomain4 localdomain6 pasted master worker node "
                   "etcd-ca front-proxy-ca kubernetes-ca withheld "
                   "control-plane controlplane kubernetes default minikube "
                   "registry mirror cluster internal local none null true false yes");
    return names.contains(name);
}

/// The diagnosis reads these in labels, API groups and image names. Every other domain is replaced.
bool isUpstreamDomain(const QString &domain)
{
    static const QSet<QString> domains =
        setOfWords("cluster.local rc.local k8s.io x-k8s.io kubernetes.io etcd.io containerd.io cri-o.io "
                   "coredns.io cncf.io "
                   "cni.dev docker.io gcr.io ghcr.io quay.io github.com golang.org projectcalico.org "
                   "tigera.io cilium.io "
                   "coreos.com cattle.io k3s.io rke2.io k0sproject.io microk8s.io");
    return domains.contains(domain);
}

bool isFileType(const QString &ending)
{
    static const QSet<QString> types =
        setOfWords("go sh so ko gz xz db js py log txt crt key pem pub csr cfg env pid tmp bak old new img "
                   "tar tgz zip bin "
                   "deb rpm wal yml ini swp conf yaml json toml sock lock snap html conflist service socket "
                   "slice scope mount "
                   "timer target device swap kubeconfig zst psk orig tmpl apps git");
    return types.contains(ending);
}

/// ASCII only, because texts are searched byte by byte and need not be UTF-8.
QString lowercased(const QString &name)
{
    return QString::fromUtf8(name.toUtf8().toLower());
}

bool isAlphanumeric(QByteArrayView lowercase, qsizetype at)
{
    const char byte = at >= 0 && at < lowercase.size() ? lowercase.data()[at] : ' ';
    return (byte >= 'a' && byte <= 'z') || (byte >= '0' && byte <= '9');
}

/// Also right after an escape, as in wordStartPattern().
bool isWordStart(QByteArrayView text, qsizetype at)
{
    const auto before = [&](qsizetype distance) { return at >= distance ? text.data()[at - distance] : ' '; };
    return !isAlphanumeric(text, at - 1) || before(3) == '%' || before(2) == '\\'
        || (before(4) == '\\' && before(3) == 'x') || (before(6) == '\\' && before(5) == 'u');
}

bool isPrivateSuffix(const QString &label)
{
    static const QSet<QString> endings =
        setOfWords("local lan internal intranet corp home localdomain private test");
    return endings.contains(label);
}

template <typename Consumer>
void forEachMatch(const QRegularExpression &pattern, const QString &text, Consumer take)
{
    for (auto matches = pattern.globalMatch(text); matches.hasNext();) {
        take(matches.next());
    }
}

} // namespace

QString wordStartPattern()
{
    return QStringLiteral(R"((?<![A-Za-z0-9](?<!%[0-9A-F]{2})(?<!\\[nt])(?<!\\u00[0-9a-f]{2})))");
}

NameAliases::NameAliases(const KnowledgeBase &knowledge) : m_usage(knowledge)
{
    static const QRegularExpression word(QStringLiteral(R"((?<!\\)[A-Za-z][A-Za-z0-9]*)"));
    const auto take = [&](const QRegularExpressionMatch &match) { m_words << match.captured().toLower(); };
    for (const Signature &signature : knowledge.signatures()) {
        forEachMatch(word, signature.pattern, take);
    }
    for (const Probe &probe : knowledge.probes()) {
        forEachMatch(word, probe.id + u' ' + probe.ask + u' ' + probe.recognize, take);
    }
    for (const Distribution &distribution : knowledge.distributions()) {
        forEachMatch(word, distribution.places.values().join(u' '), take);
        m_components << distribution.id;
    }
    for (const Component &component : knowledge.components()) {
        m_components << component.id;
    }
    for (const FactDeclaration &fact : knowledge.facts()) {
        forEachMatch(word, fact.key, take);
    }
    m_words.remove(kK8sAbbreviation);
}

bool NameAliases::isTechnicalTerm(const QString &name) const
{
    return name.size() < 2 || isDefaultName(name) || m_words.contains(name);
}

bool NameAliases::isGeneric(const QString &name) const
{
    static const QRegularExpression separators(QStringLiteral(R"((?<!\d)\d{0,5}(?:[-_. ]|$))"));
    const QString lower = lowercased(name);
    return name.size() < kMinAliasedLength || isTechnicalTerm(lower)
        || std::ranges::all_of(lower.split(separators), [this](const QString &part) {
               return part == kK8sAbbreviation || isTechnicalTerm(part);
           });
}

void NameAliases::add(AliasKind kind, const QString &name, const QString &ending)
{
    if (m_aliases.contains(name) || name.size() > kMaxAliasedLength || isIncomplete()) {
        return;
    }
    const QLatin1String word(kind == AliasKind::Host          ? "host"
                                 : kind == AliasKind::Domain  ? "domain"
                                 : kind == AliasKind::Account ? "user"
                                                              : "id");
    // An invalid node name must stay invalid.
    const QChar joint = name.contains(u'_') ? u'_' : u'-';
    m_aliases.insert(name, {kind, name, word + joint + QString::number(++m_counts[kind]) + ending});
    const QByteArray bytes = name.toUtf8();
    for (qsizetype end = 1; end <= bytes.size(); ++end) {
        if (!isAlphanumeric(bytes, end)) {
            m_prefixes.insert(bytes.left(end));
        }
    }
}

bool NameAliases::learnHost(const QString &name)
{
    return learnHost(name, true);
}

bool NameAliases::learnHost(const QString &name, bool isCertain)
{
    static const QSet<QString> roles = setOfWords("master worker controlplane registry mirror");
    static const QRegularExpression hostName(QStringLiteral(R"(^(?=.*[^\d.])\w[\w.-]{0,252}(?<![.-])$)"),
                                             QRegularExpression::UseUnicodePropertiesOption);
    static const QRegularExpression eventNumber(QStringLiteral(R"((?<=[a-z\d])\.[0-9a-f]{12,}$)"));
    const QString small = lowercased(name).remove(eventNumber);
    if (!hostName.match(small).hasMatch()) {
        return true; // an address, or empty
    }
    const QString first = small.section(u'.', 0, 0);
    const bool isEveryones =
        first.size() < 2 || m_components.contains(first) || (isDefaultName(first) && !roles.contains(first));
    const bool stays = isTechnicalTerm(first) && (isEveryones || !isCertain);
    if (!stays && !isUpstreamDomain(small.section(u'.', -2))) {
        add(AliasKind::Host, first);
        if (isTechnicalTerm(first)) {
            m_spellings << first << name.section(u'.', 0, 0);
        }
    }
    if (small.contains(u'.')) {
        learnDomain(small.count(u'.') > 1 || isPrivateSuffix(small.section(u'.', 1)) ? small.section(u'.', 1)
                                                                                     : small);
    }
    return !stays;
}

void NameAliases::learnLabel(QString label)
{
    // A static pod is named after its node.
    static const QRegularExpression pod(
        QStringLiteral("^.*(?:etcd|kube-(?:apiserver|scheduler|controller-manager|vip))-"));
    label.remove(pod);
    bool isKnown = isGeneric(label);
    for (qsizetype dash = label.indexOf(u'-'); dash >= 0 && !isKnown; dash = label.indexOf(u'-', dash + 1)) {
        isKnown = m_aliases.contains(label.mid(dash + 1));
    }
    if (!isKnown && label.size() >= kMinLabelLength) {
        add(AliasKind::Domain, label);
    }
}

void NameAliases::learnDomain(const QString &name)
{
    static const QSet<QString> secondLevels = setOfWords("co com org net ac gov edu");
    if (m_seenDomains.contains(name)) {
        return;
    }
    m_seenDomains << name;
    QStringList labels = lowercased(name).split(u'.', Qt::SkipEmptyParts);
    if (labels.size() < 2) {
        return learnLabel(isPrivateSuffix(labels.value(0)) ? QString() : labels.value(0));
    }
    QString ending = labels.takeLast();
    if (ending.size() == 2 && labels.size() > 1 && secondLevels.contains(labels.last())) {
        ending.prepend(labels.takeLast() + u'.');
    }
    const QString domain = labels.last() + u'.' + ending;
    if (isUpstreamDomain(domain) || ending == QLatin1String("svc") || ending == QLatin1String("arpa")
        || ending == QLatin1String("default")) {
        return;
    }
    if (!isPrivateSuffix(ending) || !(isDefaultName(labels.last()) || m_aliases.contains(labels.last()))) {
        add(AliasKind::Domain, domain, u'.' + (isPrivateSuffix(ending) ? ending : QStringLiteral("example")));
    }
    for (const QString &label : std::as_const(labels)) {
        learnLabel(label);
    }
}

void NameAliases::learnAccount(const QString &name)
{
    if (name.size() > 1 && !isDefaultName(lowercased(name))) {
        add(AliasKind::Account, lowercased(name));
    }
}

void NameAliases::learnHostList(const QString &list)
{
    // Not a scheme, a port, a path or the credentials of a URL.
    static const QRegularExpression item(
        QStringLiteral(R"((?:^|[\s,\["'])[*.]*+(\w(?:[\w.-]*\w)?+)(?!://|[^\s,]*@))"),
        QRegularExpression::UseUnicodePropertiesOption);
    static const QRegularExpression notPrivate(QStringLiteral(R"(^[\d.]+$|\.\d+$|^0x|^[0-9a-f]{4}$|\.svc$)"));
    forEachMatch(item, lowercased(list), [&](const QRegularExpressionMatch &match) {
        const QString host = match.captured(1);
        if (host.contains(notPrivate) || host.size() > kMaxAliasedLength) {
            return;
        }
        if (!isGeneric(host.section(u'.', 0, 0))) {
            learnHost(host);
        } else if (host.contains(u'.') && !(isGeneric(host) && isFileType(host.section(u'.', -1)))) {
            learnDomain(host);
        }
    });
}

void NameAliases::learnNamesIn(const QString &text)
{
    findNames(text, [this](NamePosition position, const QString &name) {
        if (position == NamePosition::Node || position == NamePosition::NodeField) {
            learnHost(name, position == NamePosition::NodeField);
        } else if (position == NamePosition::Hosts) {
            learnHostList(name);
        } else if (position == NamePosition::Login) {
            learnAccount(name);
        } else if (!isGeneric(name)) {
            add(position == NamePosition::Account ? AliasKind::Account : AliasKind::Identifier,
                lowercased(name));
        }
    });
}

void NameAliases::learnDomainsIn(const QString &text)
{
    static const QRegularExpression dotted(
        wordStartPattern()
        + QStringLiteral(
            R"((?<![_%\\-])(?<!\w\.)(?:[A-Za-z0-9][A-Za-z0-9-]{0,62}+\.){1,8}(?:[a-z]{2,24}+|xn--[a-z0-9]++)(?![\w(=@-]|\.\w))"));
    // Reverse notation names a plugin or a setting.
    static const QRegularExpression reversed(QStringLiteral(R"(^(?:io|org|com|net)\.)"));
    QSet<QString> seen;
    forEachMatch(dotted, text, [&](const QRegularExpressionMatch &match) {
        const QString name = match.captured().toLower();
        if (seen.contains(name)) {
            return;
        }
        seen.insert(name);
        const QString ending = name.section(u'.', -1);
        if (isFileType(ending) || name.contains(reversed) || isGeneric(name.section(u'.', 0, -2))) {
            return;
        }
        if (isPrivateSuffix(ending) || ending.size() <= kMinAliasedLength) {
            learnDomain(name);
        } else if (!isGeneric(name.section(u'.', -2, -2)) && !m_aliases.contains(name.section(u'.', -2))) {
            // It could also be a setting, so its labels are not replaced on their own.
            add(AliasKind::Domain, name, QStringLiteral(".example"));
        }
    });
}

void NameAliases::learnHostsFile(const QString &text)
{
    for (const QString &line : text.split(u'\n')) {
        for (const QString &name : line.section(u'#', 0, 0).simplified().split(u' ').mid(1)) {
            learnHost(name, false);
        }
    }
}

/// A name that is also a term is replaced only where it cannot be the term.
bool NameAliases::appliesBetween(const Alias &alias, QByteArrayView before, QByteArrayView after) const
{
    if (alias.original == kK8sAbbreviation) {
        const bool continues = isAlphanumeric(after, 1) && QByteArrayView("-._/").contains(after.front());
        return !continues || (before.endsWith('-') && !after.startsWith(".io"));
    }
    if (m_spellings.contains(alias.original)) {
        const bool hasDomain = after.startsWith('.')
            && lengthOfNameAt(
                   after.sliced(1).first(std::min(after.size() - 1, kMaxAliasedLength)).toByteArray(), 0)
                > 0;
        return hasDomain || m_usage.isName(before, alias.original, after);
    }
    return alias.kind != AliasKind::Account || !m_words.contains(alias.original) || after.startsWith('@')
        || before.endsWith("/home/") || before.endsWith("/users/") || before.endsWith("user=");
}

qsizetype NameAliases::lengthOfNameAt(const QByteArray &text, qsizetype at) const
{
    const QByteArrayView all(text);
    const qsizetype last = isWordStart(all, at) ? std::min(all.size(), at + 4 * kMaxAliasedLength) : at;
    qsizetype longest = 0;
    for (qsizetype end = at + 1; end <= last; ++end) {
        if (isAlphanumeric(all, end)) {
            continue;
        }
        const QByteArray candidate = QByteArray::fromRawData(all.data() + at, end - at);
        if (!m_prefixes.contains(candidate)) {
            break;
        }
        const auto alias = m_aliases.constFind(QString::fromUtf8(candidate));
        if (alias != m_aliases.cend() && appliesBetween(*alias, all.first(at), all.sliced(end))) {
            longest = end - at;
        }
    }
    return longest;
}

Alias NameAliases::aliasOf(const QString &name) const
{
    const auto found = m_aliases.constFind(lowercased(name));
    if (found == m_aliases.cend() || (m_spellings.contains(found->original) && !m_spellings.contains(name))) {
        return {AliasKind::Host, name, name};
    }
    Alias alias = *found;
    if (name != alias.original) {
        alias.representative[0] =
            alias.representative.at(0).toUpper(); // uppercase in a hostname can be the cause
    }
    return alias;
}

} // namespace gordian
