// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "state/revertedtext.h"

#include "state/configfile.h"

#include <QRegularExpression>
#include <QSet>

#include <dtl/dtl.hpp>

#include <algorithm>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

using Values = QHash<QString, QString>;

constexpr int kMaxParses = 3000;
constexpr qsizetype kMaxSplitHunk = 40; // pieces; a larger hunk is undone or kept as a whole
constexpr std::size_t kMaxPieces = 8000; // the difference takes quadratic time

std::optional<Values> valuesOf(TextFormat format, const QByteArray &text)
{
    const auto settings = settingsOfText(format, text);
    if (!settings || !settings->isComplete) {
        return std::nullopt;
    }
    Values values;
    for (const FileSetting &each : settings->all) {
        values.insert(each.name, each.value);
    }
    return values;
}

std::vector<std::string> piecesOf(const QByteArray &text, const QRegularExpression &piece)
{
    std::vector<std::string> pieces;
    for (const QRegularExpressionMatch &match : piece.globalMatch(QString::fromLatin1(text))) {
        pieces.push_back(match.captured().toLatin1().toStdString());
    }
    return pieces;
}

/// Begins with the reference, and keeps from the current text whatever brings it closer to the target.
class Merge {
public:
    Merge(const std::vector<std::string> &current, const std::vector<std::string> &reference,
          TextFormat format, const QStringList &names, std::optional<Values> target);

    /// nullopt if the target was not reached.
    std::optional<QByteArray> run();

private:
    struct Piece {
        QByteArray text;
        dtl::edit_t side = dtl::SES_COMMON; ///< SES_DELETE: only in the current text
        bool isReverted = true;
    };
    using Indexes = QVector<qsizetype>;

    QByteArray text() const;
    std::optional<qsizetype> distance();
    void tryToKeep(const Indexes &pieces, bool mustImprove);
    void split(const Indexes &hunk);

    QVector<Piece> m_pieces;
    QVector<Indexes> m_hunks;
    TextFormat m_format;
    const QStringList &m_names;
    std::optional<Values> m_target; ///< nullopt: any valid text
    qsizetype m_distance = 0;
    int m_parses = 0;
};

Merge::Merge(const std::vector<std::string> &current, const std::vector<std::string> &reference,
             TextFormat format, const QStringList &names, std::optional<Values> target)
    : m_format(format),
      m_names(names),
      m_target(std::move(target))
{
    dtl::Diff<std::string> diff(current, reference);
    diff.compose();
    for (const auto &[text, how] : diff.getSes().getSequence()) {
        if (how.type != dtl::SES_COMMON) {
            const bool isNew = m_pieces.isEmpty() || m_pieces.last().side == dtl::SES_COMMON;
            (isNew ? m_hunks.emplace_back() : m_hunks.last()).append(m_pieces.size());
        }
        m_pieces.append({QByteArray::fromStdString(text), how.type});
    }
}

QByteArray Merge::text() const
{
    QByteArray all;
    for (const Piece &piece : m_pieces) {
        if (piece.side == dtl::SES_COMMON || (piece.side == dtl::SES_ADD) == piece.isReverted) {
            all += piece.text;
        }
    }
    return all;
}

/// The number of settings that differ from the target. nullopt if it is invalid, or one of them is named.
std::optional<qsizetype> Merge::distance()
{
    const auto values = ++m_parses > kMaxParses ? std::nullopt : valuesOf(m_format, text());
    if (!values || !m_target) {
        return values ? std::optional<qsizetype>(0) : std::nullopt;
    }
    const auto differs = [&](const QString &name) { return values->value(name) != m_target->value(name); };
    const auto isAbsent = [&](const QString &name) { return !values->contains(name); };
    return std::ranges::any_of(m_names, differs)
        ? std::nullopt
        : std::optional(std::count_if(values->keyBegin(), values->keyEnd(), differs)
                        + std::count_if(m_target->keyBegin(), m_target->keyEnd(), isAbsent));
}

void Merge::tryToKeep(const Indexes &pieces, bool mustImprove)
{
    const auto set = [&](bool isReverted) {
        std::ranges::for_each(pieces, [&](qsizetype each) { m_pieces[each].isReverted = isReverted; });
    };
    if ((mustImprove && m_distance == 0)
        || std::ranges::any_of(pieces, [&](qsizetype each) { return !m_pieces.at(each).isReverted; })) {
        return;
    }
    set(false);
    if (const auto now = distance(); now && *now + int(mustImprove) <= m_distance) {
        m_distance = *now;
    } else {
        set(true);
    }
}

/// Only what changes a setting is kept, or the header of a table would outlive its last key.
void Merge::split(const Indexes &hunk)
{
    for (const qsizetype own : hunk) {
        const QByteArray text = m_pieces.at(own).text.trimmed();
        tryToKeep({own}, !text.startsWith('#') && !(text.isEmpty() && m_pieces.at(own).text.endsWith('\n')));
    }
    for (const qsizetype own : hunk) {
        for (const qsizetype other : hunk) {
            if (m_pieces.at(own).side == dtl::SES_DELETE && m_pieces.at(other).side == dtl::SES_ADD) {
                tryToKeep({own, other}, true);
            }
        }
    }
    for (qsizetype length = 1; length < hunk.size(); ++length) {
        for (qsizetype first = 0; first + length <= hunk.size(); ++first) {
            tryToKeep(hunk.mid(first, length), true);
        }
    }
}

std::optional<QByteArray> Merge::run()
{
    const auto initial = distance();
    if (!initial) {
        return std::nullopt;
    }
    m_distance = *initial;
    // Twice: one hunk may need another, as a key needs its table.
    for (const Indexes &hunk : m_hunks + m_hunks) {
        tryToKeep(hunk, false);
    }
    for (const Indexes &hunk : m_target ? m_hunks + m_hunks : QVector<Indexes>()) {
        if (hunk.size() <= kMaxSplitHunk) {
            split(hunk);
        }
    }
    return m_distance == 0 ? std::optional(text()) : std::nullopt;
}

bool hasNewPlaceholder(const QByteArray &result, const QByteArray &current)
{
    return result.count("withheld") > current.count("withheld");
}

/// Otherwise a line that follows the last one would be joined to it.
QByteArray withFinalNewline(const QByteArray &text)
{
    return text.isEmpty() || text.endsWith('\n') ? text : QByteArray(text + '\n');
}

} // namespace

Result<QByteArray> withSettingsReverted(const QByteArray &current, const QByteArray &reference,
                                        TextFormat format, const QStringList &names)
{
    static const QRegularExpression line(uR"([^\n]*\n)"_s);
    static const QRegularExpression word(uR"(\s*+(?:[^\s"',]++|["',]|\z))"_s);
    const auto now = valuesOf(format, current);
    const auto before = valuesOf(format, reference);
    std::optional<Values> target = now;
    for (const QString &name : now &&before ? names : QStringList()) {
        before->contains(name) ? void(target->insert(name, before->value(name))) : void(target->remove(name));
    }
    if (now && before && target == now) {
        return failure(ErrorCode::NothingToDo);
    }
    for (const QRegularExpression *piece : {&line, &word}) {
        const auto own = piecesOf(withFinalNewline(current), *piece);
        const auto earlier = piecesOf(withFinalNewline(reference), *piece);
        if (!before || now.has_value() == names.isEmpty() || own.size() + earlier.size() > kMaxPieces) {
            break;
        }
        if (const auto result = Merge(own, earlier, format, names, target).run()) {
            return hasNewPlaceholder(*result, current)
                ? Result<QByteArray>(failure(ErrorCode::CannotEdit, u"the edit affects a secret"_s))
                : *result;
        }
    }
    return failure(ErrorCode::CannotEdit, u"the setting cannot be restored by itself"_s);
}

} // namespace gordian
