// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "knowledge/runbookindex.h"

#include "core/lists.h"
#include "knowledge/expressions.h"
#include "knowledge/knowledgebase.h"

#include <QRegularExpression>
#include <QSet>

#include <sqlite3.h>

#include <algorithm>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kMaxWords = 150; // of a query
constexpr qsizetype kMinWordsOfMessage = 4;
constexpr qsizetype kClosestInSearch = 10;
constexpr double kMinScoreOfText = 12; // BM25; about two rare words, which any text has by chance below that

using Statement = std::unique_ptr<sqlite3_stmt, int (*)(sqlite3_stmt *)>;

Statement prepared(sqlite3 *database, const char *sql)
{
    sqlite3_stmt *statement = nullptr;
    sqlite3_prepare_v2(database, sql, -1, &statement, nullptr);
    return {statement, sqlite3_finalize};
}

void bindText(const Statement &statement, int place, const QString &text)
{
    const QByteArray bytes = text.toUtf8();
    sqlite3_bind_text(statement.get(), place, bytes.constData(), int(bytes.size()), SQLITE_TRANSIENT);
}

/// Without the names of groups, classes and counts, which leaves the words that the message has.
QString wordsOfPattern(QString pattern)
{
    static const QRegularExpression syntax(
        uR"(\(\?P?<\w+>|\(\?\w*|\\[a-zA-Z]|\[(?:\\.|[^\]\\])*\]|\{[\d,]+\})"_s);
    return pattern.replace(syntax, u" "_s);
}

/// Of the signatures in its proof and its signs.
QString patternsOf(const CauseRule &cause, const KnowledgeBase &knowledge)
{
    QStringList patterns;
    const auto add = [&](const Expression &leaf) {
        const Signature *signature = knowledge.signature(leaf.id);
        patterns += signature && signature->health != Health::Healthy ? QStringList{signature->pattern}
                                                                      : QStringList();
    };
    forEachLeaf(cause.proof, add);
    for (const WeightedCondition &support : cause.supports) {
        forEachLeaf(support.condition, add);
    }
    patterns.removeDuplicates();
    return wordsOfPattern(patterns.join(u'\n'));
}

bool hasRunbook(const ErrorPattern &error)
{
    using enum ErrorPattern::Kind;
    return (error.kind == Reason || error.kind == Failure) && !error.steps.isEmpty()
        && !error.component.isEmpty();
}

/// A runbook is about no particular line, so the values that would come from one are in uppercase.
CauseRule runbookOf(const ErrorPattern &error)
{
    const auto general = [](LocalizedText text) {
        static const QRegularExpression group(uR"(\{([a-z]+)\})"_s);
        for (const QRegularExpressionMatch &each : group.globalMatch(text.in({}))) {
            for (QString &sentence : text.byLanguage) {
                sentence.replace(each.captured(), each.captured(1).toUpper());
            }
        }
        return text;
    };
    CauseRule runbook;
    runbook.id = error.id;
    runbook.component = error.component;
    runbook.title = error.title;
    for (QString &title : runbook.title.byLanguage) { // it has no command whose placeholder it could name
        title.remove(u": {object}"_s).replace(u"{object}"_s, u"…"_s);
    }
    runbook.title = general(runbook.title);
    runbook.why = general(error.why);
    runbook.sources = error.sources;
    runbook.repairs = error.repairs;
    for (const FixStep &step : error.steps) {
        runbook.steps.append(
            {general(step.text), QString(step.command).replace(u"{object}"_s, u"OBJECT"_s), step.risk});
    }
    return runbook;
}

/// Numbers and the IDs of containers differ in every report.
QStringList wordsOf(const QString &text)
{
    static const QRegularExpression separator(uR"([^\p{L}\p{N}]+)"_s);
    static const QRegularExpression variable(
        uR"(^(?:\d{1,2}|\d{6,}|[iwef]\d{4}|(?=.*\d)[\da-f]{7,}|.{41,})$)"_s);
    QStringList words = text.toLower().split(separator, Qt::SkipEmptyParts);
    words.removeIf([](const QString &each) { return each.contains(variable); });
    return words;
}

bool isFunctionWord(const QString &word)
{
    static const QStringList words =
        u"a an and are as at be but by for from has have i if in is it my no not of on or our "
        "out that the this to was we when with"_s.split(u' ');
    return words.contains(word);
}

QString quoted(const QString &words)
{
    return u'"' + words + u'"';
}

QVector<const CauseRule *> withoutRepeats(QVector<const CauseRule *> found)
{
    QSet<const CauseRule *> seen{nullptr};
    found.removeIf([&](const CauseRule *each) { return seen.contains(each) || (seen.insert(each), false); });
    return found;
}

} // namespace

RunbookIndex::RunbookIndex(const KnowledgeBase &knowledge)
    : m_runbooks(knowledge.causes()),
      m_database(nullptr, sqlite3_close)
{
    QStringList patterns =
        mapped(m_runbooks, [&](const CauseRule &each) { return patternsOf(each, knowledge); });
    for (const ErrorPattern &error : knowledge.errorPatterns()) {
        if (hasRunbook(error) && !knowledge.cause(error.id)) {
            m_runbooks.append(runbookOf(error));
            patterns.append(wordsOfPattern(error.pattern));
        }
    }
    for (const Alert &alert : knowledge.alerts()) {
        m_alerts[alert.id.toLower()] += alert.causes;
    }
    sqlite3 *database = nullptr;
    sqlite3_open(":memory:", &database);
    m_database.reset(database);
    if (sqlite3_exec(database,
                     "CREATE VIRTUAL TABLE runbook USING fts5(title, messages, patterns, body, content='', "
                     "tokenize='unicode61'); BEGIN",
                     nullptr, nullptr, nullptr)
        != SQLITE_OK) {
        qWarning("Runbooks are found only by ID, because SQLite has no full-text search: %s",
                 sqlite3_errmsg(database));
    }
    const Statement insert = prepared(
        database, "INSERT INTO runbook(rowid, title, messages, patterns, body) VALUES(?, ?, ?, ?, ?)");
    const auto inAllLanguages = [](const LocalizedText &text) {
        return text.byLanguage.values().join(u'\n');
    };
    for (qsizetype row = 0; row < m_runbooks.size(); ++row) {
        const CauseRule &runbook = m_runbooks.at(row);
        const QStringList ids = QStringList{runbook.id} + runbook.aliases;
        for (const QString &id : ids) {
            m_rows.insert(id, row);
        }
        sqlite3_bind_int64(insert.get(), 1, row);
        bindText(insert, 2, ids.join(u'\n') + u'\n' + inAllLanguages(runbook.title));
        bindText(insert, 3, knowledge.distribution().filled(runbook.messages.join(u'\n')));
        bindText(insert, 4, patterns.at(row));
        bindText(insert, 5, inAllLanguages(runbook.why) + u'\n' + inAllLanguages(runbook.impact));
        sqlite3_step(insert.get());
        sqlite3_reset(insert.get());
    }
    sqlite3_exec(database, "COMMIT", nullptr, nullptr, nullptr);
}

RunbookIndex::~RunbookIndex() = default;

const CauseRule *RunbookIndex::find(const QString &id) const
{
    return m_rows.contains(id) ? &m_runbooks.at(m_rows.value(id)) : nullptr;
}

QVector<const CauseRule *> RunbookIndex::ofAlertsIn(const QString &text) const
{
    QVector<const CauseRule *> found;
    for (const QString &word : wordsOf(text)) {
        found += mapped(m_alerts.value(word), [&](const QString &id) { return find(id); });
    }
    return found;
}

/// A frequent cause comes before a rare one that matches about as well.
QVector<const CauseRule *> RunbookIndex::matching(const QString &expression, qsizetype count,
                                                  double minScore) const
{
    constexpr double kWeightOfPrior = 0.5;
    const QMutexLocker locker(&m_mutex);
    const Statement select = prepared(
        m_database.get(), "SELECT rowid, bm25(runbook, 3, 4, 2, 1) FROM runbook WHERE runbook MATCH ?");
    bindText(select, 1, expression);
    QVector<std::pair<double, const CauseRule *>> scored; // the lower, the better
    while (!expression.isEmpty() && sqlite3_step(select.get()) == SQLITE_ROW) {
        const CauseRule &runbook = m_runbooks.at(sqlite3_column_int64(select.get(), 0));
        scored.append(
            {sqlite3_column_double(select.get(), 1) * (1 + kWeightOfPrior * runbook.prior), &runbook});
    }
    scored.removeIf([&](const auto &each) { return -each.first < minScore; });
    std::ranges::sort(scored);
    return mapped(scored.mid(0, count), [](const auto &each) { return each.second; });
}

QVector<const CauseRule *> RunbookIndex::closestTo(const QString &text, qsizetype count) const
{
    // Two words in a row say much more than each of them.
    QStringList terms;
    for (const QString &line : text.split(u'\n')) {
        const QStringList words = wordsOf(line).mid(0, kMaxWords);
        for (qsizetype i = 0; i < words.size() && terms.size() < 4 * kMaxWords; ++i) {
            for (const QStringList &term : {words.mid(i, 1), words.mid(i, 2)}) {
                terms += std::ranges::all_of(term, isFunctionWord) ? QStringList()
                                                                   : QStringList{quoted(term.join(u' '))};
            }
        }
    }
    terms.removeDuplicates();
    return withoutRepeats(ofAlertsIn(text) + matching(terms.join(u" OR "), count, kMinScoreOfText))
        .mid(0, count);
}

QVector<const CauseRule *> RunbookIndex::search(const QString &query) const
{
    if (query.trimmed().isEmpty()) {
        return mapped(m_runbooks, [](const CauseRule &each) { return &each; });
    }
    const QStringList words = wordsOf(query).mid(0, kMaxWords);
    const QStringList prefixes =
        mapped(words, [](const QString &each) { return QString(quoted(each) + u'*'); });
    QVector<const CauseRule *> found = QList{find(query.trimmed())} + ofAlertsIn(query);
    found += words.size() >= kMinWordsOfMessage ? closestTo(query, kClosestInSearch)
                                                : QVector<const CauseRule *>();
    return withoutRepeats(found + matching(prefixes.join(u' '), m_runbooks.size(), 0));
}

} // namespace gordian
