// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "match/matcher.h"

#include "core/text/glob.h"
#include "knowledge/syntaxes.h"
#include "match/errorchain.h"
#include "match/logrecord.h"
#include "match/signaturepatterns.h"
#include "match/statements.h"

#include <QHash>
#include <QVarLengthArray>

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

/// Searches the lines of one artifact.
class LineSearch {
public:
    LineSearch(const SignaturePatterns &patterns, const QVector<qsizetype> &signatures)
        : m_patterns(patterns),
          m_wanted(patterns.size())
    {
        for (const qsizetype signature : signatures) {
            m_wanted[std::size_t(signature)] = true;
        }
    }

    /// The wanted signatures that `line` reports.
    std::vector<int> signaturesOf(QByteArrayView line)
    {
        std::vector<int> found = matching(line, {line});
        for (const int each : mayHaveChain(line) ? ofMessage(logRecord(line).message) : std::vector<int>()) {
            if (std::ranges::find(found, each) == found.end()) {
                found.push_back(each);
            }
        }
        return found.empty() || isStatement(line) ? found : std::vector<int>();
    }

private:
    /// `all` has the words of all `forms`.
    std::vector<int> matching(QByteArrayView all, const QVarLengthArray<QByteArrayView> &forms) const
    {
        std::vector<int> found = m_patterns.candidates(all);
        std::erase_if(found, [&](int signature) {
            return !m_wanted[std::size_t(signature)] || std::ranges::none_of(forms, [&](QByteArrayView form) {
                return RE2::PartialMatch({form.data(), std::size_t(form.size())},
                                         m_patterns.compiled(signature));
            });
        });
        return found;
    }

    /// A log repeats few messages.
    std::vector<int> ofMessage(const QString &message)
    {
        constexpr qsizetype kMaxRemembered = 4'096;
        if (message.isEmpty() || m_byMessage.contains(message)) {
            return m_byMessage.value(message);
        }
        if (m_byMessage.size() >= kMaxRemembered) {
            m_byMessage.clear();
        }
        const ErrorChain chain(message.toUtf8());
        return m_byMessage[message] =
                   matching(chain.forms().join('\n'), {chain.forms().cbegin(), chain.forms().cend()});
    }

    const SignaturePatterns &m_patterns;
    std::vector<bool> m_wanted;
    QHash<QString, std::vector<int>> m_byMessage;
};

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
    LineSearch search(d->patterns, signatures);
    std::vector<QVector<Hit>> hits(d->patterns.size());
    int number = 1;
    for (qsizetype begin = 0; begin < text.size(); ++number) {
        const qsizetype newline = text.indexOf('\n', begin);
        const qsizetype length = (newline < 0 ? text.size() : newline) - begin;
        const QByteArrayView line = QByteArrayView(text).sliced(begin, std::min(length, kMaxLineLength));
        for (const int signature : search.signaturesOf(line)) {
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
    if (pattern.NamedCapturingGroups().empty()) {
        return {};
    }
    line = line.first(std::min(line.size(), kMaxLineLength));
    const auto direct = matchText(pattern, line);
    auto groups = (direct ? direct : ErrorChain::ofLine(line).match(pattern)).value_or(ChainMatch()).groups;
    for (QString &value : groups) {
        value.truncate(kMaxCaptureLength);
    }
    return groups;
}

qsizetype Matcher::linksLeft(qsizetype signature, QByteArrayView line) const
{
    const RE2 &pattern = d->patterns.compiled(int(signature));
    line = line.first(std::min(line.size(), kMaxLineLength));
    const auto inMessage = ErrorChain::ofLine(line).match(pattern);
    return (inMessage ? inMessage : matchText(pattern, line)).value_or(ChainMatch()).linksLeft;
}

} // namespace gordian
