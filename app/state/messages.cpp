// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "state/messages.h"

#include "core/lists.h"
#include "knowledge/knowledgebase.h"

#include <QCryptographicHash>

#include <algorithm>

namespace gordian {

namespace {

constexpr int kWords = 10;
constexpr qsizetype kMaxKinds = 1000;
constexpr qsizetype kMaxPrefix = 200;

QByteArray wordsOf(QByteArrayView line)
{
    // The journal's prefix has the name of the host.
    const qsizetype prefix = line.first(std::min(line.size(), kMaxPrefix)).indexOf("]: ");
    QByteArray words;
    QByteArray word;
    int count = 0;
    bool isPlain = true;
    for (qsizetype at = prefix + 1; at <= line.size() && count < kWords; ++at) {
        const char each = at < line.size() ? line.at(at) : ' ';
        if (!QByteArrayView(" \t\",:\\()").contains(each)) {
            isPlain = isPlain && (each | 0x20) >= 'a' && (each | 0x20) <= 'z';
            word += each;
        } else if (std::exchange(isPlain, true) && word.size() > 1) {
            words += std::exchange(word, {}) + ' ';
            ++count;
        } else {
            word.clear();
        }
    }
    return words;
}

QString kindOfWords(const QByteArray &words)
{
    return words.isEmpty()
        ? QString()
        : QString::fromLatin1(QCryptographicHash::hash(words, QCryptographicHash::Sha256).left(3).toHex());
}

} // namespace

QString messageKindOf(QByteArrayView line)
{
    return kindOfWords(wordsOf(line));
}

QHash<QString, QStringList> messageKindsOf(const Case &source, const KnowledgeBase &knowledge)
{
    const QStringList logs = mapped(knowledge.components(), &Component::log);
    QHash<QString, QStringList> kinds;
    for (const Artifact &artifact : source.artifacts) {
        const QByteArrayList lines =
            logs.contains(artifact.probe) ? artifact.output.split('\n') : QByteArrayList();
        QSet<QByteArray> seen{{}};
        QStringList found;
        for (auto line = lines.crbegin(); line != lines.crend() && found.size() < kMaxKinds / 4; ++line) {
            if (const QByteArray words = wordsOf(*line); !seen.contains(words)) {
                seen.insert(words);
                found.append(kindOfWords(words));
            }
        }
        if (!found.isEmpty()) {
            kinds[artifact.node] = joinedMessageKinds(kinds.value(artifact.node), found);
        }
    }
    return kinds;
}

QStringList joinedMessageKinds(const QStringList &recent, const QStringList &earlier)
{
    QStringList all = recent + earlier;
    all.removeDuplicates();
    return all.mid(0, kMaxKinds);
}

} // namespace gordian
