// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "knowledge/conditiontext.h"

#include <QTest>

namespace tst_conditiontext {

using namespace gordian;

class TestConditionText : public QObject {
    Q_OBJECT

private slots:
    void matchesLongForm_data();
    void matchesLongForm();
    void reportsParseErrors_data();
    void reportsParseErrors();
};

void TestConditionText::matchesLongForm_data()
{
    QTest::addColumn<QByteArray>("sentence");
    QTest::addColumn<QByteArray>("json");
    const auto row = [](const char *sentence, const char *json) {
        QTest::newRow(sentence) << QByteArray(sentence) << QByteArray(json);
    };
    row("a.b is systemd", R"({"fact": "a.b", "is": "systemd"})");
    row("a.b is true", R"({"fact": "a.b", "is": true})");
    row("a.b is not 3", R"({"fact": "a.b", "isnt": 3})");
    row("a.b is \"3\"", R"({"fact": "a.b", "is": "3"})");
    row("a.b is 'say \"no\"'", R"({"fact": "a.b", "is": "say \"no\""})");
    row("a.b is 1.5", R"({"fact": "a.b", "is": 1.5})");
    row("a.b is 1.28.5", R"({"fact": "a.b", "is": "1.28.5"})");
    row("a.b in [x, \"y z\", 3]", R"({"fact": "a.b", "in": ["x", "y z", 3]})");
    row("a.b not in [x]", R"({"fact": "a.b", "notIn": ["x"]})");
    row("a.b matches \"^(a|b) c$\"", R"({"fact": "a.b", "matches": "^(a|b) c$"})");
    row("a.b at least now-10m", R"({"fact": "a.b", "atLeast": "now-10m"})");
    row("a.b does not exist", R"({"fact": "a.b", "exists": false})");
    row("every a.b[kube-*] exists on any node",
        R"({"every": true, "fact": "a.b", "subject": "kube-*", "exists": true, "where": "anyNode"})");
    row("a.b same as c.d[x*] of another node",
        R"({"fact": "a.b", "sameAs": "c.d", "ofSubject": "x*", "of": "otherNode"})");
    row("a.b differs from a.b of most nodes", R"({"fact": "a.b", "differsFrom": "a.b", "of": "mostNodes"})");
    row("a.b older than 1.28 by 4 minors", R"({"fact": "a.b", "olderThan": "1.28", "byMinors": 4})");
    row("seen a.log 3 times within 10 minutes on another node",
        R"({"seen": "a.log", "atLeast": 3, "withinMinutes": 10, "where": "otherNode"})");
    row("seen a.log in [x.log] ever", R"({"seen": "a.log", "in": ["x.log"], "history": true})");
    row("check a.b is failed", R"({"finding": "a.b", "is": "failed"})");
    row("check a.b in [failed, degraded]", R"({"finding": "a.b", "is": ["failed", "degraded"]})");
    row("a is 1 and not b is 2 or c exists",
        R"({"any": [{"all": [{"fact": "a", "is": 1}, {"not": {"fact": "b", "is": 2}}]}, {"fact": "c", "exists": true}]})");
    row("a is 1 and (b is 2 or c is 3)",
        R"({"all": [{"fact": "a", "is": 1}, {"any": [{"fact": "b", "is": 2}, {"fact": "c", "is": 3}]}]})");
}

void TestConditionText::matchesLongForm()
{
    QFETCH(QByteArray, sentence);
    QFETCH(QByteArray, json);
    const auto found = expandCondition(QString::fromUtf8(sentence));
    QVERIFY2(found.has_value(), found ? "" : qPrintable(found.error().detail));
    QCOMPARE(QByteArray::fromStdString(found->dump()),
             QByteArray::fromStdString(nlohmann::json::parse(json.toStdString()).dump()));
}

void TestConditionText::reportsParseErrors_data()
{
    QTest::addColumn<QByteArray>("sentence");
    QTest::addColumn<QByteArray>("mistake");
    const auto row = [](const char *sentence, const char *mistake) {
        QTest::newRow(sentence) << QByteArray(sentence) << QByteArray(mistake);
    };
    row("", "a fact is missing at the end");
    row("a.b", "missing test for \"a.b\":");
    row("a.b under 3", "missing test for \"a.b\":");
    row("a.b is", "a value is missing at the end");
    row("a.b is x y", "syntax error at \"y\"");
    row("a.b is x and", "a fact is missing at the end");
    row("(a.b is x", "\")\" is missing at the end");
    row("a.b is \"x", "unclosed quote: \"x");
    row("a.b[x is y", "unclosed bracket: a.b[x is y");
    row("seen a.log many times", "\"many\" is not an integer");
    row("seen a.log within 10", "\"minutes\" is missing at the end");
}

void TestConditionText::reportsParseErrors()
{
    QFETCH(QByteArray, sentence);
    QFETCH(QByteArray, mistake);
    const auto found = expandCondition(QString::fromUtf8(sentence));
    QVERIFY(!found.has_value());
    QVERIFY2(found.error().detail.startsWith(QString::fromUtf8(mistake)), qPrintable(found.error().detail));
    QVERIFY(!expandCondition(QString(100'000, QLatin1Char('('))).has_value());
}

QTEST_GUILESS_MAIN(TestConditionText)

} // namespace tst_conditiontext

#include "tst_conditiontext.moc"
