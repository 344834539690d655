// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "match/matcher.h"

#include "core/text/glob.h"
#include "knowledge/syntaxes.h"
#include "match/signaturepatterns.h"
#include "match/statements.h"

#include <QHash>

#include <algorithm>
#include <numeric>
#include <utility>

namespace gordian {

namespace {

constexpr qsizetype kMaxLineLength = 16 * 1024;
constexpr qsizetype kMaxHits = 20'000;

bool appliesToProbe(const Signature &signature, const Probe &probe)
{
    if (probe.wave > 2) {
        return signature.in.contains(probe.id); // what happens to test packets is not an error of the cluster
    }
    return signature.in.isEmpty() ? isLogSyntax(probe.syntax) : anyGlobMatches(signature.in, probe.id);
}

/// The `wanted` signatures that `line` reports.
std::vector<int> matchLine(const SignaturePatterns &patterns, const std::vector<bool> &wanted,
                           QByteArrayView line)
{
    const re2::StringPiece text(line.data(), std::size_t(line.size()));
    std::vector<int> found = patterns.candidates(line);
    std::erase_if(found, [&](int signature) {
        return !wanted[std::size_t(signature)] || !RE2::PartialMatch(text, patterns.compiled(signature));
    });
    if (!found.empty() && !isStatement(line)) {
        found.clear();
    }
    return found;
}

void keepHit(QVector<Hit> &kept, const Hit &hit)
{
    if (kept.size() >= kMaxHits) {
        kept.remove(0, kMaxHits / 2);
    }
    kept.append(hit);
}

} // namespace

QString unsortedText()
{
    return QStringLiteral("pasted.text");
}

struct Matcher::Private {
    explicit Private(const KnowledgeBase &knowledge) : patterns(knowledge.signatures()) { }

    SignaturePatterns patterns;
    QHash<QString, QVector<qsizetype>> byProbe;
};

Matcher::Matcher(const KnowledgeBase &knowledge) : d(std::make_unique<Private>(knowledge))
{
    QHash<QStringList, QStringList> probesIn; // most signatures apply to the same probes as another
    for (qsizetype i = 0; i < knowledge.signatures().size(); ++i) {
        const Signature &signature = knowledge.signatures().at(i);
        if (!probesIn.contains(signature.in)) {
            QStringList &ids = probesIn[signature.in];
            for (const Probe &probe : knowledge.probes()) {
                if (appliesToProbe(signature, probe)) {
                    ids.append(probe.id);
                }
            }
        }
        for (const QString &probe : std::as_const(probesIn[signature.in])) {
            d->byProbe[probe].append(i);
        }
    }
    QVector<qsizetype> every(knowledge.signatures().size());
    std::iota(every.begin(), every.end(), 0);
    d->byProbe.insert(unsortedText(), every);
}

Matcher::~Matcher() = default;

const QVector<qsizetype> &Matcher::signaturesFor(const QString &probe) const
{
    static const QVector<qsizetype> none;
    const auto found = d->byProbe.constFind(probe);
    return found == d->byProbe.cend() ? none : *found;
}

QVector<SignatureHits> Matcher::match(const Artifact &artifact) const
{
    const QVector<qsizetype> &signatures = signaturesFor(artifact.probe);
    const QByteArray &text = artifact.output;
    if (signatures.isEmpty() || text.isEmpty()) {
        return {};
    }
    std::vector<bool> wanted(d->patterns.size());
    for (const qsizetype signature : signatures) {
        wanted[std::size_t(signature)] = true;
    }
    std::vector<QVector<Hit>> hits(d->patterns.size());
    int number = 1;
    for (qsizetype begin = 0; begin < text.size(); ++number) {
        const qsizetype newline = text.indexOf('\n', begin);
        const qsizetype length = (newline < 0 ? text.size() : newline) - begin;
        const QByteArrayView line = QByteArrayView(text).sliced(begin, std::min(length, kMaxLineLength));
        for (const int signature : matchLine(d->patterns, wanted, line)) {
            keepHit(hits[std::size_t(signature)], {number, begin, length});
        }
        begin += length + 1;
    }
    QVector<SignatureHits> result;
    for (const qsizetype signature : signatures) {
        if (auto &kept = hits[std::size_t(signature)]; !kept.isEmpty()) {
            result.append({signature, std::move(kept)});
        }
    }
    return result;
}

QMap<QString, QString> Matcher::captures(qsizetype signature, QByteArrayView line) const
{
    constexpr qsizetype kMaxCaptureLength = 400;
    const RE2 &pattern = d->patterns.compiled(int(signature));
    QMap<QString, QString> result;
    std::vector<re2::StringPiece> groups(std::size_t(pattern.NumberOfCapturingGroups() + 1));
    const re2::StringPiece text(line.data(), std::size_t(std::min(line.size(), kMaxLineLength)));
    if (pattern.NamedCapturingGroups().empty()
        || !pattern.Match(text, 0, text.size(), RE2::UNANCHORED, groups.data(), int(groups.size()))) {
        return result;
    }
    for (const auto &[name, index] : pattern.NamedCapturingGroups()) {
        const re2::StringPiece &value = groups.at(std::size_t(index));
        if (value.data()) {
            result.insert(
                QString::fromStdString(name),
                QString::fromUtf8(value.data(), std::min(qsizetype(value.size()), kMaxCaptureLength)));
        }
    }
    return result;
}

} // namespace gordian
