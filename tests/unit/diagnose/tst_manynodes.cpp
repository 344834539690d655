// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Many nodes: each gets the same verdict as in a small cluster, and work is linear in the node count.

#include "chaincase.h"
#include "diagnose/diagnose.h"
#include "diagnose/facts/ruleevaluator.h"
#include "support/diagnosistext.h"

#include <QTest>

#include <algorithm>

namespace tst_manynodes {

using namespace gordian;
using namespace gordian::test;

namespace {

const QString Release = QStringLiteral("kubelet.release");

/// The chain, plus a kubelet release compared in every supported way.
PackBuilder compared()
{
    PackBuilder builder = chain();
    builder.fact(Release, QStringLiteral("text"), QStringLiteral("kubelet.unit"));
    const auto check = [&](const char *id, const char *condition, const char *says) {
        builder.check(
            QString::fromLatin1(id), QStringLiteral("kubelet"),
            outcome(QString::fromLatin1(condition), QStringLiteral("degraded"), QString::fromLatin1(says)),
            otherwise(QStringLiteral("healthy"), QStringLiteral("as the others")));
    };
    check("release.differs",
          R"({"fact": "kubelet.release", "differsFrom": "kubelet.release", "of": "otherNode"})",
          "{kubelet.release} here, {other.kubelet.release} on {other.node}");
    check("release.twin", R"({"fact": "kubelet.release", "sameAs": "kubelet.release", "of": "otherNode"})",
          "as on {other.node}");
    check("release.odd",
          R"({"fact": "kubelet.release", "differsFrom": "kubelet.release", "of": "mostNodes"})",
          "most have {other.kubelet.release}");
    check("others.dead", R"({"fact": "kubelet.state", "is": "dead", "where": "otherNode"})", "one is dead");
    return builder;
}

QString name(int node)
{
    return QStringLiteral("w%1").arg(node);
}

void addSilent(CaseBuilder &builder, int count)
{
    for (int i = 0; i < count; ++i) {
        builder.node(name(i));
        builder.built().nodes.last().state = ConnectState::Failed;
    }
}

void addResponsive(CaseBuilder &builder, int count, const char *release)
{
    for (int i = 0; i < count; ++i) {
        builder.node(name(i))
            .answer(QStringLiteral("runtime.unit"), unit("active"))
            .answer(QStringLiteral("kubelet.unit"), unit("active") + "release=" + release + '\n');
    }
}

/// Conditions evaluated for all findings.
qsizetype workOf(const Case &whole, const KnowledgeBase &knowledge)
{
    const Reader reader(knowledge, {});
    const FactStore facts(whole, knowledge, reader);
    RuleEvaluator eval(facts);
    eval.all();
    return eval.evaluator().evalCount();
}

} // namespace

class TestManyNodes : public QObject {
    Q_OBJECT

private slots:
    void silentNodesAreEvaluatedOnce();
    void outputsAreEvaluatedOnce();
    void silentNodesChangeNoVerdict();
    void eachIsComparedWithAllOthers();
    void aCauseOnEachOfHundreds();

private:
    const KnowledgeBase m_knowledge = compared().load();
    std::vector<std::unique_ptr<Parser>> m_noParsers;
    const DiagnosisEngine m_diagnostician{m_knowledge, m_noParsers};
};

void TestManyNodes::silentNodesAreEvaluatedOnce()
{
    CaseBuilder few;
    CaseBuilder many;
    addSilent(few, 2);
    addSilent(many, 400);
    QCOMPARE(workOf(many.built(), m_knowledge), workOf(few.built(), m_knowledge));
}

void TestManyNodes::outputsAreEvaluatedOnce()
{
    const auto workFor = [&](int count) {
        CaseBuilder builder;
        addResponsive(builder, count, "v1.28.5");
        return workOf(builder.built(), m_knowledge);
    };
    // Adding 20 nodes costs the same at 20 nodes as at 400.
    QCOMPARE(workFor(420) - workFor(400), workFor(40) - workFor(20));
}

void TestManyNodes::silentNodesChangeNoVerdict()
{
    const KnowledgeBase knowledge = chain().load();
    const DiagnosisEngine diagnostician(knowledge, m_noParsers);
    const auto diagnose = [&](int silent) {
        CaseBuilder builder = controlPlane("dead", "dead", "dead");
        addSilent(builder, silent);
        return diagnostician.diagnose(builder.built());
    };
    const Diagnosis few = diagnose(2);
    const Diagnosis many = diagnose(400);
    QCOMPARE(verdictText(many), verdictText(few));
    QCOMPARE(many.dismissed.size(), few.dismissed.size());
    QCOMPARE(many.coverage.nodes, 401);
    QCOMPARE(many.coverage.gaps.size(), few.coverage.gaps.size() + 398);
    // Each node is reported by name.
    const auto &last = many.findings.last();
    QCOMPARE(last.node, name(399));
    QCOMPARE(last.health, Health::Unknown);
    QCOMPARE(last.reason, UnknownReason::NodeNotReached);
}

void TestManyNodes::eachIsComparedWithAllOthers()
{
    CaseBuilder builder(name(0));
    addResponsive(builder, 400, "v1.28.5");
    builder.node(name(7)).answer(QStringLiteral("kubelet.unit"), unit("dead") + "release=v1.29.0\n");
    const Reader reader(m_knowledge, {});
    const FactStore facts(builder.built(), m_knowledge, reader);
    RuleEvaluator eval(facts);
    const auto said = [&](int node, const char *check) {
        return eval.finding(name(node), QString::fromLatin1(check))->says.in(QStringLiteral("en"));
    };
    QCOMPARE(said(7, "release.differs"), QStringLiteral("v1.29.0 here, v1.28.5 on w0"));
    QCOMPARE(said(8, "release.differs"), QStringLiteral("v1.28.5 here, v1.29.0 on w7"));
    QCOMPARE(said(7, "release.twin"), QStringLiteral("as the others"));
    QCOMPARE(said(0, "release.twin"), QStringLiteral("as on w1"));
    QCOMPARE(said(399, "release.twin"), QStringLiteral("as on w0"));
    QCOMPARE(said(7, "release.odd"), QStringLiteral("most have v1.28.5"));
    QCOMPARE(said(8, "release.odd"), QStringLiteral("as the others"));
    QCOMPARE(said(7, "others.dead"), QStringLiteral("as the others"));
    QCOMPARE(said(8, "others.dead"), QStringLiteral("one is dead"));
}

void TestManyNodes::aCauseOnEachOfHundreds()
{
    CaseBuilder builder;
    for (int i = 0; i < 400; ++i) {
        builder.node(name(i))
            .answer(QStringLiteral("runtime.unit"), unit("dead"))
            .answer(QStringLiteral("kubelet.unit"), unit("dead"));
    }
    const Diagnosis found = m_diagnostician.diagnose(builder.built());
    QCOMPARE(found.causes.size(), 400);
    for (int i = 0; i < 400; ++i) {
        const CauseVerdict &cause = found.causes.at(i);
        QCOMPARE(cause.node, name(i));
        QCOMPARE(cause.confidence, Confidence::Confirmed);
        for (const QString &finding : cause.explains) {
            QVERIFY2(finding.startsWith(name(i) + u'/'), qPrintable(name(i) + u' ' + finding));
        }
    }
}

QTEST_GUILESS_MAIN(TestManyNodes)

} // namespace tst_manynodes

#include "tst_manynodes.moc"
