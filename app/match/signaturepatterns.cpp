// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "match/signaturepatterns.h"

#include "core/lists.h"
#include "knowledge/literals.h"
#include "knowledge/packedknowledge.h"

#include <re2/set.h>

#include <QHash>

#include <algorithm>
#include <atomic>
#include <string>
#include <string_view>

namespace gordian {

namespace {

constexpr int64_t kMaxMemory = 64LL * 1024 * 1024;

QVector<QByteArray> literalsOf(const Signature &signature, const LiteralIndex &ready)
{
    if (signature.literals) {
        return *signature.literals;
    }
    const auto listed = ready.constFind(signature.pattern);
    return listed == ready.cend() ? neededLiterals(signature.pattern) : *listed;
}

} // namespace

RE2::Options lineOptions()
{
    RE2::Options result;
    result.set_log_errors(false);
    result.set_encoding(RE2::Options::EncodingLatin1);
    result.set_max_mem(kMaxMemory);
    return result;
}

const RE2 &LazyPattern::compiled(const QString &pattern) const
{
    std::call_once(m_once, [&] { m_compiled = std::make_unique<RE2>(pattern.toStdString(), lineOptions()); });
    return *m_compiled;
}

/// Selects signatures by the literals in a line.
class SignaturePatterns::Prefilter {
public:
    explicit Prefilter(const QVector<Signature> &signatures)
    {
        const bool allKnown = std::all_of(signatures.cbegin(), signatures.cend(),
                                          [](const Signature &each) { return each.literals.has_value(); });
        const LiteralIndex ready = allKnown ? LiteralIndex() : embeddedLiterals(); // with users' packs
        QHash<QByteArray, std::size_t> indexes;
        for (int signature = 0; signature < signatures.size(); ++signature) {
            const QVector<QByteArray> literals = literalsOf(signatures.at(signature), ready);
            if (literals.isEmpty()) {
                m_withoutLiterals.push_back(signature);
            }
            for (const QByteArray &literal : literals) {
                const std::size_t index = indexes.value(literal, m_literals.size());
                if (index == m_literals.size()) {
                    indexes.insert(literal, index);
                    m_literals.push_back({literal.toStdString(), {}});
                }
                m_literals[index].signatures.push_back(signature);
            }
        }
    }

    std::vector<int> candidates(QByteArrayView line) const
    {
        const QByteArray lower = line.toByteArray().toLower();
        std::vector<int> found = m_withoutLiterals;
        for (const int literal : literalsIn({lower.constData(), std::size_t(lower.size())})) {
            const std::vector<int> &signatures = m_literals[std::size_t(literal)].signatures;
            found.insert(found.end(), signatures.cbegin(), signatures.cend());
        }
        std::sort(found.begin(), found.end());
        found.erase(std::unique(found.begin(), found.end()), found.end());
        return found;
    }

private:
    struct Literal {
        std::string text;
        std::vector<int> signatures;
    };

    std::vector<int> literalsIn(std::string_view line) const
    {
        std::vector<int> found;
        if (const RE2::Set *set = isSetWorthCompiling(line) ? compiledSet() : nullptr) {
            RE2::Set::ErrorInfo error{RE2::Set::kNoError};
            if (set->Match({line.data(), line.size()}, &found, &error) || error.kind == RE2::Set::kNoError) {
                return found;
            }
        }
        for (std::size_t i = 0; i < m_literals.size(); ++i) {
            if (line.find(m_literals[i].text) != std::string_view::npos) {
                found.push_back(int(i));
            }
        }
        return found;
    }

    /// Compiling takes longer than searching a pasted message for one literal at a time.
    bool isSetWorthCompiling(std::string_view line) const
    {
        constexpr std::size_t kSmallInput = 4096; // bytes
        constexpr std::size_t kLeastPerLine = 32; // even an empty line costs a pass over the literals
        return m_searched > kSmallInput || (m_searched += std::max(line.size(), kLeastPerLine)) > kSmallInput;
    }

    /// Null if the literals exceed RE2's memory limit.
    const RE2::Set *compiledSet() const
    {
        std::call_once(m_once, [this] {
            RE2::Options options = lineOptions();
            options.set_literal(true);
            auto set = std::make_unique<RE2::Set>(options, RE2::UNANCHORED);
            const auto add = [&](const Literal &literal) { return set->Add(literal.text, nullptr) >= 0; };
            if (std::all_of(m_literals.cbegin(), m_literals.cend(), add) && set->Compile()) {
                m_set = std::move(set);
            }
        });
        return m_set.get();
    }

    std::vector<Literal> m_literals; ///< in the order of the set
    std::vector<int> m_withoutLiterals;
    mutable std::atomic<std::size_t> m_searched = 0; ///< bytes, counted until the set is used
    mutable std::once_flag m_once;
    mutable std::unique_ptr<RE2::Set> m_set;
};

SignaturePatterns::SignaturePatterns(const QVector<Signature> &signatures)
    : m_signatures(signatures),
      m_prefilter(std::make_unique<Prefilter>(signatures)),
      m_patterns(std::size_t(signatures.size()))
{
}

SignaturePatterns::SignaturePatterns(const QVector<ErrorPattern> &errorPatterns)
    : SignaturePatterns(mapped(errorPatterns, [](const ErrorPattern &each) {
          return Signature{each.id, {}, each.pattern, {}, {}, false, {}, each.literals};
      }))
{
}

SignaturePatterns::~SignaturePatterns() = default;

std::vector<int> SignaturePatterns::candidates(QByteArrayView line) const
{
    return m_prefilter->candidates(line);
}

const RE2 &SignaturePatterns::compiled(int signature) const
{
    return m_patterns[std::size_t(signature)].compiled(m_signatures.at(signature).pattern);
}

} // namespace gordian
