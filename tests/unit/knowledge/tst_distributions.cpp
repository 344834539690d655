// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// The file layout of a Kubernetes distribution is data; packs refer to paths by name.

#include "knowledge/knowledgebase.h"
#include "support/packbuilder.h"

#include <QTest>

namespace tst_distributions {

using namespace gordian;
using namespace gordian::test;

namespace {

PackBuilder pack()
{
    PackBuilder result;
    result
        .raw(
            QStringLiteral("distributions"),
            QStringLiteral(
                R"({"id": "usual", "name": "Usual", "places": {"path.pki": "/a/pki", "path.data": "/a/b.c"}})"))
        .raw(QStringLiteral("distributions"),
             QStringLiteral(
                 R"({"id": "other", "name": "Other", "like": "usual", "marks": ["/o"], "words": ["/o/"], )"
                 R"("places": {"path.pki": "/o/ssl"}})"))
        .component(QStringLiteral("host"), 0);
    return result;
}

} // namespace

class TestDistributions : public QObject {
    Q_OBJECT

private slots:
    void inheritsFromAnother();
    void patternsFitAllDistributions();
    void rejectsUnknownPaths_data();
    void rejectsUnknownPaths();
    void detectsFromText();
};

void TestDistributions::inheritsFromAnother()
{
    const KnowledgeBase knowledge = pack().load();
    const auto text = QStringLiteral("cat {path.pki}/x {path.data} {a,b} ${c}");
    QCOMPARE(knowledge.distribution(QStringLiteral("other")).filled(text),
             QStringLiteral("cat /o/ssl/x /a/b.c {a,b} ${c}"));
    QCOMPARE(knowledge.distribution().filled(text), QStringLiteral("cat /a/pki/x /a/b.c {a,b} ${c}"));
    QCOMPARE(knowledge.distribution(QStringLiteral("unheard-of")).id, QStringLiteral("usual"));
}

void TestDistributions::patternsFitAllDistributions()
{
    const KnowledgeBase knowledge = pack()
                                        .signature(QStringLiteral("host.log.x"), QStringLiteral("host"),
                                                   QStringLiteral("open {path.pki}/x: {path.data}"))
                                        .probe(QStringLiteral("host.x"), QStringLiteral("host"),
                                               QStringLiteral("\"paths\": [\"*{path.pki}/x\"]"))
                                        .load();
    QCOMPARE(knowledge.signatures().first().pattern, QStringLiteral("open (?:/a/pki|/o/ssl)/x: /a/b\\.c"));
    QCOMPARE(knowledge.probes().first().paths,
             (QStringList{QStringLiteral("*/o/ssl/x"), QStringLiteral("*/a/pki/x")}));
}

void TestDistributions::rejectsUnknownPaths_data()
{
    QTest::addColumn<QString>("condition");
    QTest::newRow("a subject") << R"({"fact": "host.state", "subject": "{path.pkl}/x", "is": "bad"})";
    QTest::newRow("a value") << R"({"fact": "host.state", "is": "{path.pkl}/x"})";
}

void TestDistributions::rejectsUnknownPaths()
{
    QFETCH(QString, condition);
    const auto problems = KnowledgeBase::lint(
        pack()
            .probe(QStringLiteral("host.x"), QStringLiteral("host"))
            .fact(QStringLiteral("host.state"), QStringLiteral("text"), QStringLiteral("host.x"))
            .check(QStringLiteral("host.one"), QStringLiteral("host"),
                   outcome(condition, QStringLiteral("failed"), QStringLiteral("bad")),
                   otherwise(QStringLiteral("healthy"), QStringLiteral("good")))
            .sources());
    QCOMPARE(problems.size(), 1);
    QVERIFY2(problems.first().message.contains(QLatin1String("path.pkl")),
             qPrintable(problems.first().line()));
}

void TestDistributions::detectsFromText()
{
    const KnowledgeBase knowledge = pack().load();
    const Distribution *found = distributionIn("open /o/ssl/x: no such file", knowledge.distributions());
    QVERIFY(found);
    QCOMPARE(found->id, QStringLiteral("other"));
    QVERIFY(!distributionIn("open /a/pki/x: no such file", knowledge.distributions()));
}

QTEST_GUILESS_MAIN(TestDistributions)

} // namespace tst_distributions

#include "tst_distributions.moc"
