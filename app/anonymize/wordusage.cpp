// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "anonymize/wordusage.h"

#include "knowledge/knowledgebase.h"

#include <QRegularExpression>

namespace gordian {

using namespace Qt::StringLiterals;

WordUsage::WordUsage(const KnowledgeBase &knowledge)
{
    static const QRegularExpression pair(uR"((?:(?<!\\)\b([a-z][a-z0-9]*+) |(\^))(?=([a-z][a-z0-9]*+)))"_s);
    const auto learn = [this](const QString &pattern) {
        for (const QRegularExpressionMatch &match : pair.globalMatch(pattern.toLower())) {
            m_phrases.insert(match.captured(1) + match.captured(2) + u' ' + match.captured(3));
        }
    };
    for (const Signature &signature : knowledge.signatures()) {
        learn(signature.pattern);
    }
    for (const ErrorPattern &error : knowledge.errorPatterns()) {
        learn(error.pattern);
    }
    for (const FactDeclaration &fact : knowledge.facts()) {
        learn(fact.pattern);
    }
}

bool WordUsage::isName(QByteArrayView before, const QString &word, QByteArrayView after) const
{
    // Where only a host can stand: in a static pod's name, a path of the API, an address or a log's header.
    static const QRegularExpression afterHostPrefix(
        uR"((?:(?:etcd|kube-(?:apiserver|scheduler|controller-manager|vip|proxy)|haproxy|nginx-proxy)-)"
        R"(|\b(?:nodes?|leases) ?/|://|@|\b(?:node|host-?name|on) |:\d\d[\d.:+z-]* )$)"_s);
    static const QRegularExpression beforeHostSuffix(
        uR"(^(?:=https?://|:\d|_[0-9a-f]{8}-| +(?:not)?ready[, ]|\.(?:local|lan|internal|localdomain)\b))"_s);
    // Part of a path, a flag or a longer name; a key; a role; the bridge of a link, as ip(8) prints it.
    static const QRegularExpression afterTermPrefix(
        uR"((?:[-_./]|\broles?\W+|control-plane,(?:etcd,)?|\bqdisc \S+ |\bdev \S+ (?:vlan \d+ )?)$)"_s);
    static const QRegularExpression beforeTermSuffix(uR"(^(?:[-_.]\w|=|\\*":))"_s);
    static const QRegularExpression indentation(uR"(^[ \t-]*$)"_s);
    static const QRegularExpression previous(uR"(([a-z][a-z0-9]*) $)"_s);
    static const QRegularExpression next(uR"(^ ([a-z][a-z0-9]*))"_s);
    constexpr qsizetype kContext = 64;
    const QString head =
        QString::fromLatin1(before.last(std::min(before.size(), kContext))).section(u'\n', -1);
    const QString tail =
        QString::fromLatin1(after.first(std::min(after.size(), kContext))).section(u'\n', 0, 0);
    if (tail.contains(beforeHostSuffix) || (head.contains(afterHostPrefix) && !tail.startsWith(u'-'))) {
        return true;
    }
    const bool isKey = head.contains(indentation) && tail.startsWith(u':');
    return !isKey && !head.contains(afterTermPrefix) && !tail.contains(beforeTermSuffix)
        && !m_phrases.contains(
            (head.isEmpty() && tail.startsWith(u' ') ? u"^"_s : previous.match(head).captured(1)) + u' '
            + word)
        && !m_phrases.contains(word + u' ' + next.match(tail).captured(1));
}

} // namespace gordian
