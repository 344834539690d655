// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/summary/selectedevidence.h"

#include "report/summary/narrative.h"

#include <algorithm>

namespace gordian {

namespace {

constexpr qsizetype kMaxEvidenceShown = 2;
constexpr qsizetype kMaxIndicatorsShown = 3;

/// Keeps those of a unit's twelve properties whose values the cause mentions.
Evidence narrowed(Evidence piece, const CauseVerdict &cause)
{
    if (piece.lines.size() <= kQuotedLines) {
        return piece;
    }
    QStringList values = cause.sentence.values.values() << cause.fault.actual;
    values.removeAll(cause.sentence.values.value(QStringLiteral("node")));
    const auto isNamed = [&](const QString &line) {
        return std::ranges::any_of(
            values, [&](const QString &value) { return value.size() > 1 && line.endsWith(value); });
    };
    const auto first = std::ranges::find_if(std::as_const(piece.lines), isNamed);
    if (first != piece.lines.cend()) {
        piece.source.firstLine += piece.source.firstLine > 0 ? int(first - piece.lines.cbegin()) : 0;
        piece.lines.removeIf(std::not_fn(isNamed));
    }
    return piece;
}

/// The evidence only shows that something exists: a precondition, not one side of the conflict.
bool onlyShowsPresence(const Evidence &piece, const QVector<Fact> &facts)
{
    bool any = false;
    for (const Fact &fact : facts) {
        if (fact.source.firstLine == piece.source.firstLine && fact.source == piece.source) {
            if (fact.value != FactValue(true)) {
                return false;
            }
            any = true;
        }
    }
    return any;
}

} // namespace

SelectedEvidence selectEvidence(const CauseVerdict &cause, const QVector<Fact> &facts)
{
    const bool hasProof = !cause.proof.isEmpty();
    const qsizetype most = hasProof ? kMaxEvidenceShown : kMaxIndicatorsShown;
    SelectedEvidence chosen;
    // Packs list key evidence first.
    for (const Evidence &whole : hasProof ? cause.proof : cause.supports) {
        const Evidence piece = narrowed(whole, cause);
        const bool tells = chosen.deciding.size() < most && !piece.lines.isEmpty()
            && (piece.lines.size() <= kQuotedLines || (!hasProof && chosen.deciding.isEmpty()))
            && (chosen.deciding.isEmpty() || !onlyShowsPresence(piece, facts));
        (tells ? chosen.deciding : chosen.further) << piece;
    }
    if (chosen.deciding.isEmpty() && !chosen.further.isEmpty()) {
        chosen.deciding << chosen.further.takeFirst();
    }
    for (const Evidence &piece : hasProof ? cause.supports : QVector<Evidence>()) {
        if (!std::ranges::contains(cause.proof, piece.source, &Evidence::source)) {
            chosen.further << piece;
        }
    }
    return chosen;
}

} // namespace gordian
