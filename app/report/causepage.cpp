// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "report/causepage.h"

#include "knowledge/conditionsentence.h"
#include "knowledge/expressions.h"

#include <QRegularExpression>
#include <QSet>

#include <algorithm>

namespace gordian {

namespace {

QSet<QString> signsOf(const CauseRule &cause)
{
    QSet<QString> signs;
    const auto add = [&signs](const Expression &leaf) {
        if (!leaf.id.isEmpty()) {
            signs.insert(leaf.id);
        }
    };
    forEachLeaf(cause.proof, add);
    for (const WeightedCondition &support : cause.supports) {
        forEachLeaf(support.condition, add);
    }
    return signs;
}

/// Those for which the same signs speak, the most alike first. A sign counts the less, the more causes have
/// it.
QVector<const CauseRule *> causesLike(const CauseRule &cause, const KnowledgeBase &knowledge)
{
    const QSet<QString> own = signsOf(cause);
    QMap<QString, QVector<const CauseRule *>> bySign;
    for (const CauseRule &other : knowledge.causes()) {
        const QSet<QString> shared = other.id == cause.id ? QSet<QString>() : signsOf(other) & own;
        for (const QString &sign : shared) {
            bySign[sign].append(&other);
        }
    }
    QMap<const CauseRule *, double> likeness;
    for (const auto &others : std::as_const(bySign)) {
        for (const CauseRule *other : others) {
            likeness[other] += 1.0 / double(others.size());
        }
    }
    constexpr double kLeastLikeness = 0.2; // one sign that five others have
    constexpr int kMostAlike = 4;
    QVector<const CauseRule *> found = likeness.keys();
    found.removeIf([&](const CauseRule *other) { return likeness[other] < kLeastLikeness; });
    std::stable_sort(found.begin(), found.end(),
                     [&](auto *one, auto *other) { return likeness[one] > likeness[other]; });
    return found.mid(0, kMostAlike);
}

QString searchTextOf(const KnowledgeBase &knowledge, const CauseRule &cause, const Phrases &phrases)
{
    QStringList parts{cause.id, cause.title.in(phrases.language()), cause.why.in(phrases.language())};
    for (const QString &sign : signsOf(cause)) {
        if (const Signature *signature = knowledge.signature(sign)) {
            parts.append(QString(signature->pattern).remove(QLatin1Char('\\')));
        }
    }
    return parts.join(QLatin1Char('\n'));
}

class Page {
public:
    Page(const KnowledgeBase &knowledge, const CauseRule &cause, const Phrases &phrases)
        : m_knowledge(knowledge),
          m_cause(cause),
          m_phrases(phrases)
    {
    }

    QString text() const
    {
        return QStringLiteral("# %1\n\n`%2`\n\n%3\n\n")
                   .arg(said(m_cause.title), m_cause.id, said(m_cause.why))
            + signs() + proof() + lookAlikes() + steps() + remedies() + sources();
    }

private:
    QString said(const LocalText &text) const { return text.in(m_phrases.language()); }
    QString heading(const char *words) const { return QStringLiteral("## %1\n\n").arg(m_phrases.say(words)); }

    /// The log lines that speak for it, each once.
    QString signs() const
    {
        QSet<QString> known;
        QString lines;
        const auto add = [&](const Expression &leaf) {
            const Signature *signature =
                leaf.kind == Expression::Kind::Seen ? m_knowledge.signature(leaf.id) : nullptr;
            const QString message = signature ? messageOf(signature->pattern) : QString();
            if (!message.isEmpty() && !known.contains(message)) {
                known.insert(message);
                lines += QStringLiteral("- %1: `%2`\n").arg(said(signature->title), message);
            }
        };
        forEachLeaf(m_cause.proof, add);
        for (const WeightedCondition &support : m_cause.supports) {
            forEachLeaf(support.condition, add);
        }
        return lines.isEmpty()
            ? lines
            : heading(QT_TRANSLATE_NOOP("report", "Log lines it is known by")) + lines + QLatin1Char('\n');
    }

    QString proof() const
    {
        return m_cause.proof ? heading(QT_TRANSLATE_NOOP("report", "Proved when"))
                + QStringLiteral("`%1`\n\n").arg(sentenceOf(*m_cause.proof))
                             : QString();
    }

    QString lookAlikes() const
    {
        QString lines;
        for (const CauseRule *other : causesLike(m_cause, m_knowledge)) {
            lines += QStringLiteral("- [%1](%2.md)\n").arg(said(other->title), other->id);
        }
        return lines.isEmpty()
            ? lines
            : heading(QT_TRANSLATE_NOOP("report", "What looks alike")) + lines + QLatin1Char('\n');
    }

    QString steps() const
    {
        QString text = heading(QT_TRANSLATE_NOOP("report", "What to do"));
        int number = 0;
        for (const RemedyStep &step : m_cause.steps) {
            text += QStringLiteral("%1. %2").arg(++number).arg(said(step.text));
            text +=
                step.risk.isEmpty() ? QStringLiteral("\n") : QStringLiteral(" *%1*\n").arg(said(step.risk));
            if (!step.command.isEmpty()) {
                QString command = step.command;
                text += QStringLiteral("\n       %1\n\n")
                            .arg(command.replace(QLatin1Char('\n'), QLatin1String("\n       ")));
            }
        }
        return text + QLatin1Char('\n');
    }

    QString remedies() const
    {
        QString lines;
        for (const RemedyRule &rule : m_knowledge.remedies()) {
            if (rule.causes.contains(m_cause.id)) {
                lines += QStringLiteral("- `%1`: %2. %3 *%4*\n")
                             .arg(rule.remedy.id, said(rule.remedy.title), said(rule.remedy.effect),
                                  m_phrases.risk(rule.remedy.risk));
            }
        }
        return lines.isEmpty() ? lines
                               : heading(QT_TRANSLATE_NOOP("report", "What Gordian can do about it")) + lines
                + QLatin1Char('\n');
    }

    QString sources() const
    {
        QString lines;
        for (const QString &source : m_cause.sources) {
            lines += QStringLiteral("- <%1>\n").arg(source);
        }
        return heading(QT_TRANSLATE_NOOP("report", "Sources")) + lines;
    }

    const KnowledgeBase &m_knowledge;
    const CauseRule &m_cause;
    const Phrases &m_phrases;
};

/// Parts that a bar divides, outside of groups.
QStringList alternatives(const QString &pattern)
{
    QStringList parts{QString()};
    int depth = 0;
    for (qsizetype i = 0; i < pattern.size(); ++i) {
        const QChar letter = pattern.at(i);
        if (letter == QLatin1Char('\\')) {
            parts.last() += pattern.mid(i++, 2);
            continue;
        }
        depth += letter == QLatin1Char('(') ? 1 : letter == QLatin1Char(')') ? -1 : 0;
        if (letter == QLatin1Char('|') && depth == 0) {
            parts.append(QString());
        } else {
            parts.last() += letter;
        }
    }
    return parts;
}

/// The end of the group or class that begins at `from`.
qsizetype closing(const QString &pattern, qsizetype from)
{
    const bool isClass = pattern.at(from) == QLatin1Char('[');
    int depth = 0;
    for (qsizetype i = from; i < pattern.size(); ++i) {
        const QChar letter = pattern.at(i);
        if (letter == QLatin1Char('\\')) {
            ++i;
        } else if (isClass ? letter == QLatin1Char(']') && i > from + 1
                           : letter == QLatin1Char(')') && --depth == 0) {
            return i;
        } else if (!isClass && letter == QLatin1Char('(')) {
            ++depth;
        }
    }
    return pattern.size() - 1;
}

QString readable(const QString &pattern);

/// What the element at `at` stands for, and `at` at its end.
QString pieceOf(const QString &pattern, qsizetype &at)
{
    static const QString gap = QStringLiteral("…");
    static const QRegularExpression opening(QStringLiteral(R"(^\((?:\?(?:P<\w+>|[a-z]*:|[a-z]+))?)"));
    const qsizetype start = at;
    const QChar letter = pattern.at(at);
    if (letter == QLatin1Char('\\') && at + 1 < pattern.size()) {
        const QChar next = pattern.at(++at);
        return !next.isLetterOrNumber() ? QString(next)
            : next == QLatin1Char('s')  ? QStringLiteral(" ")
            : next == QLatin1Char('b')  ? QString()
                                        : gap;
    }
    if (letter == QLatin1Char('[')) {
        at = closing(pattern, at);
        const QString choice = pattern.mid(start + 1, at - start - 1);
        const bool isOneLetter = choice.size() == 2 && choice.at(0).toLower() == choice.at(1).toLower();
        return isOneLetter ? choice.left(1) : gap; // [Ff]ailed
    }
    if (letter == QLatin1Char('(')) {
        at = closing(pattern, at);
        const qsizetype begin = start + opening.match(pattern.mid(start)).capturedLength();
        const bool isCapture = pattern.mid(start, 4) == QLatin1String("(?P<");
        return isCapture ? gap : readable(alternatives(pattern.mid(begin, at - begin)).first());
    }
    return letter == QLatin1Char('.')           ? gap
        : QStringLiteral("^$").contains(letter) ? QString()
                                                : QString(letter);
}

QString readable(const QString &pattern)
{
    static const QRegularExpression counted(QStringLiteral("^(?:[?*+]|\\{\\d+(?:,\\d*)?\\})\\??"));
    static const QRegularExpression gaps(QStringLiteral("…[… ]*…"));
    QString text;
    for (qsizetype at = 0; at < pattern.size(); ++at) {
        const QString said = pieceOf(pattern, at);
        const QString count = counted.match(pattern.mid(at + 1, 12)).captured();
        at += count.size();
        const bool mayLack = count.startsWith(QLatin1Char('?')) || count.startsWith(QLatin1Char('*'));
        text += !mayLack || said == QStringLiteral("…") || said == QStringLiteral(" ") ? said : QString();
    }
    return text.replace(gaps, QStringLiteral("…")).simplified();
}

} // namespace

QString messageOf(const QString &pattern)
{
    const QStringList parts = alternatives(pattern);
    for (const QString &part : parts) {
        const QString text = readable(part);
        if (std::count_if(text.cbegin(), text.cend(), [](QChar letter) { return letter.isLetter(); }) >= 8) {
            return text;
        }
    }
    return {};
}

QVector<const CauseRule *> causesFoundBy(const QString &search, const KnowledgeBase &knowledge,
                                         const Phrases &phrases)
{
    const QString phrase = search.simplified();
    const QStringList words = phrase.split(QLatin1Char(' '));
    QVector<const CauseRule *> exactly;
    QVector<const CauseRule *> loosely;
    for (const CauseRule &cause : knowledge.causes()) {
        const QString text = searchTextOf(knowledge, cause, phrases);
        const auto isThere = [&text](const QString &word) {
            return text.contains(word, Qt::CaseInsensitive);
        };
        if (isThere(phrase)) {
            exactly.insert(cause.id == phrase ? 0 : exactly.size(), &cause);
        } else if (std::all_of(words.cbegin(), words.cend(), isThere)) {
            loosely.append(&cause);
        }
    }
    return exactly + loosely;
}

QString causePage(const KnowledgeBase &knowledge, const CauseRule &cause, const Phrases &phrases)
{
    return knowledge.distribution().filled(Page(knowledge, cause, phrases).text());
}

} // namespace gordian
