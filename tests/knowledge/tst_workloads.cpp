// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Diagnoses API objects: those recorded from the lab, and the handwritten ones in tests/data/objects.

#include "core/lists.h"
#include "diagnose/diagnose.h"
#include "import/pastedtext.h"
#include "kube/analysis.h"
#include "kube/relations.h"
#include "pluginhost/pluginhost.h"
#include "support/casefixture.h"
#include "support/sourcetree.h"

#include <QDir>
#include <QRegularExpression>
#include <QTest>

#include <algorithm>

namespace tst_workloads {

using namespace gordian;
using namespace Qt::StringLiterals;

namespace {

QByteArray contentsOf(const QString &name)
{
    QFile file(inSources("tests/data/objects/") + name);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

/// With or without a cause.
QStringList problemsIn(const Diagnosis &diagnosis)
{
    static const QRegularExpression frame(uR"(^derived\.workloads\.|-\d+$)"_s);
    QStringList ids;
    for (const Finding &finding : diagnosis.findings) {
        if (finding.id.startsWith(u"derived.workloads.")) {
            ids.append(QString(finding.id).remove(frame));
        }
    }
    ids.sort();
    return ids;
}

/// All that it runs or writes.
QString textOf(const Fix &fix)
{
    QStringList parts{fix.verification.command};
    for (const Action &action : fix.actions) {
        parts << action.check << action.command << action.undo << action.apiObject;
        for (const TextChange &change : action.changes) {
            parts << change.path << QString::fromUtf8(change.to);
        }
    }
    return parts.join(u'\n');
}

void verifyWording(const Diagnosis &diagnosis)
{
    static const QRegularExpression gap(uR"(\{\w+\}|  | [,.:]|^ | $)"_s);
    constexpr qsizetype kMaxHeadline = 120;
    for (const CauseVerdict &cause : diagnosis.causes) {
        if (cause.confidence == Confidence::Possible) {
            continue; // not stated
        }
        for (const QString &language : {u"en"_s, u"ru"_s}) {
            QVERIFY2(!cause.sentence.in(language).contains(gap), qPrintable(cause.sentence.in(language)));
        }
        QVERIFY2(cause.sentence.in({}).size() <= kMaxHeadline, qPrintable(cause.sentence.in({})));
        QVERIFY2(!(cause.proof + cause.supports).isEmpty() && !cause.fault.object.name.isEmpty()
                     && !cause.steps.isEmpty(),
                 qPrintable(cause.id));
    }
}

} // namespace

class TestWorkloads : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() { QVERIFY(m_plugins.load({}, {})); }
    void everyProblemHasWords();
    void recordedFaults_data();
    void recordedFaults();
    void handwrittenFaults_data();
    void handwrittenFaults();
    void healthyPodsChangeNothing();
    void anUnfinishedListProvesNoAbsence();
    void aValueCannotChangeACommand();
    void relations_data();
    void relations();
    void aMessageFillsNoFix();
    void aFixOfTheSameNodeLeads();
    void aRowExplainsNoOtherWorkload();

private:
    Diagnosis diagnose(const Case &investigated) const
    {
        return DiagnosisEngine(m_plugins.knowledge(), m_plugins.parsers()).diagnose(investigated);
    }
    Diagnosis diagnoseText(const QByteArray &text) const
    {
        return diagnose(caseFromText({text}, m_plugins.knowledge().probes()));
    }
    /// As if read through a kubeconfig, at the time of the last event.
    Diagnosis diagnoseLines(const QByteArray &lines, const QString &focus) const;

    PluginHost m_plugins;
};

Diagnosis TestWorkloads::diagnoseLines(const QByteArray &lines, const QString &focus) const
{
    Case read = caseFromText({lines}, m_plugins.knowledge().probes());
    read.nodes.first().api = {u"lab"_s, {}, focus};
    Artifact objects = *read.artifact(read.nodes.first().node.id, kObjectsProbe);
    objects.output = lines;
    objects.sections.clear();
    read.artifacts = {objects};
    return diagnose(read);
}

void TestWorkloads::everyProblemHasWords()
{
    QSet<QString> always;
    QSet<QString> named;
    for (const ErrorPattern &each : m_plugins.knowledge().errorPatterns()) {
        named.insert(each.problem);
        always.insert(each.pattern.isEmpty() ? each.problem : QString());
    }
    QSet<QString> known{QString(), u"impact"_s};
    for (const char *name : kube::kProblemNames) {
        known.insert(QLatin1String(name));
    }
    QCOMPARE(named, known);
    QCOMPARE(always, known);
}

void TestWorkloads::recordedFaults_data()
{
    QTest::addColumn<QString>("space");
    QTest::addColumn<QStringList>("expected");
    const kube::Store store(contentsOf(u"lab.jsonl"_s));
    for (const kube::Object *each : store.all(u"Namespace"_s)) {
        if (const QString expected = each->labels.value(u"expected"_s); !expected.isEmpty()) {
            QTest::newRow(qPrintable(each->ref.name))
                << each->ref.text() << QStringList(expected == u"none" ? 0 : 1, expected);
        }
    }
}

void TestWorkloads::recordedFaults()
{
    QFETCH(const QString, space);
    const Diagnosis found = diagnoseLines(contentsOf(u"lab.jsonl"_s), space);
    QTEST(problemsIn(found), "expected");
    verifyWording(found);
}

/// A file has cases, each after a line "# expected: ID..." and a comment. What precedes them is part of each.
void TestWorkloads::handwrittenFaults_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QStringList>("expected");
    for (const QString &name : QDir(inSources("tests/data/objects")).entryList({u"*.yaml"_s, u"*.txt"_s})) {
        const QStringList parts = QString::fromUtf8(contentsOf(name)).split(u"# expected:"_s);
        for (const QString &part : parts.mid(1)) {
            QTest::newRow(qPrintable(name + part.section(u'\n', 1, 1)))
                << QString(parts.first() + part.section(u'\n', 2)).toUtf8()
                << part.section(u'\n', 0, 0).split(u' ', Qt::SkipEmptyParts);
        }
    }
}

void TestWorkloads::handwrittenFaults()
{
    QFETCH(const QByteArray, text);
    const Diagnosis found = diagnoseText(text);
    QVERIFY(found.workloads);
    QTEST(problemsIn(found), "expected");
    verifyWording(found);
}

void TestWorkloads::healthyPodsChangeNothing()
{
    constexpr int kFillers = 5000;
    const QByteArray lines = contentsOf(u"lab.jsonl"_s);
    const QByteArrayList all = lines.split('\n');
    const QByteArray healthy = *std::ranges::find_if(all, [](const QByteArray &line) {
        return line.startsWith(R"({"kind":"Pod")") && line.contains(R"("namespace":"healthy")");
    });
    QByteArray fillers;
    for (int i = 0; i < kFillers; ++i) {
        fillers += QByteArray(healthy).replace("web-", "web" + QByteArray::number(i) + '-') + '\n';
    }
    const Diagnosis found = diagnoseText(fillers + lines);
    QVERIFY(found.workloads->pods > kFillers);
    QCOMPARE(problemsIn(found), problemsIn(diagnoseLines(lines, {})));
}

void TestWorkloads::anUnfinishedListProvesNoAbsence()
{
    const QByteArray lines = contentsOf(u"lab.jsonl"_s).replace(R"("complete":true)", R"("complete":false)");
    const Diagnosis found = diagnoseLines(lines, u"Namespace node-label"_s);
    QVERIFY(!problemsIn(found).contains(u"no-matching-node"_s));
    QVERIFY(found.workloads->unread.contains(u"nodes"_s));
    QCOMPARE(problemsIn(diagnoseLines(lines, u"Namespace volume-size"_s)), {u"pending-claim"_s});
}

void TestWorkloads::aValueCannotChangeACommand()
{
    const QByteArray lines =
        contentsOf(u"lab.jsonl"_s).replace(R"("app":"website")", R"("app":"$(reboot) ")");
    const CauseVerdict cause = diagnoseLines(lines, u"Service selector/web"_s).causes.value(0);
    QCOMPARE(cause.steps.value(0).command,
             u"kubectl --context=lab -n selector set selector service/web app=web");
    QVERIFY2(cause.steps.value(1).command.contains(u" 'app=$(reboot)"),
             qPrintable(cause.steps.value(1).command));
}

/// As handwrittenFaults, with complete lists.
void TestWorkloads::relations_data()
{
    QTest::addColumn<QByteArray>("manifests");
    QTest::addColumn<QString>("expected");
    for (const QString &part :
         QString::fromUtf8(contentsOf(u"relations.yml"_s)).split(u"# expected:"_s).mid(1)) {
        QTest::newRow(qPrintable(part.section(u'\n', 1, 1)))
            << part.section(u'\n', 2).toUtf8() << part.section(u'\n', 0, 0).trimmed();
    }
}

void TestWorkloads::relations()
{
    QFETCH(const QByteArray, manifests);
    const kube::Store store(test::storedManifests(manifests, kube::Purpose::Diagnosis));
    QStringList found;
    for (const kube::Relation &each : kube::relationsIn(store, kube::Purpose::Diagnosis)) {
        QVERIFY2(m_plugins.knowledge().fact(QLatin1String(each.key)), each.key);
        found << u"%1 %2 %3"_s.arg(QLatin1String(each.key), each.subject, each.value).simplified();
    }
    for (const kube::Failure &each : kube::analyze(store).failures) {
        found << u"%1 %2 %3"_s
                     .arg(QLatin1String(kube::kProblemNames.at(std::size_t(each.problem.type))),
                          each.problem.culprit.text(), each.problem.actual)
                     .trimmed();
    }
    QTEST(found.join(u"; "), "expected");
}

void TestWorkloads::aMessageFillsNoFix()
{
    Case queried = test::readCaseFixture(inSources("tests/data/base/control-plane.case")).value();
    Artifact objects = queried.artifacts.first();
    objects.probe = kObjectsProbe;
    objects.sections.clear();
    objects.output =
        QString::fromUtf8(contentsOf(u"lab.jsonl"_s))
            .replace(QRegularExpression(uR"(("message":"(?:[^"\\]|\\.)*)\")"_s), u"\\1 T3NANT\""_s)
            .toUtf8();
    objects.collectedAt = QDateTime::currentDateTimeUtc();
    queried.put(objects);
    const Diagnosis found = diagnose(queried);
    QStringList offered;
    for (const CauseVerdict &cause : found.causes) {
        for (const Fix &fix : cause.fixes) {
            offered << fix.id;
            QVERIFY2(!textOf(fix).contains(u"T3NANT"), qPrintable(fix.id));
        }
    }
    QVERIFY2(offered.contains(u"set-image"_s) && offered.contains(u"set-targetport"_s),
             qPrintable(offered.join(u' ')));
}

void TestWorkloads::aFixOfTheSameNodeLeads()
{
    const Diagnosis found = diagnose(
        test::readCaseFixture(inSources("tests/data/derived/objects/workloads.held-by-lost-node.case"))
            .value());
    QCOMPARE(mapped(found.causes, &CauseVerdict::id).mid(0, 2),
             QStringList({u"derived.workloads.held-by-lost-node"_s, u"node-down"_s}));
    QCOMPARE(found.causes.first().fixes.value(0).id, u"mark-node-out-of-service"_s);
}

void TestWorkloads::aRowExplainsNoOtherWorkload()
{
    const Diagnosis found = diagnoseText("NAMESPACE   NAME   READY   STATUS      RESTARTS   AGE\n"
                                         "shop        db-0   0/1     Pending     0          3h\n"
                                         "blog        wp-0   0/1     OOMKilled   4          3h\n");
    QCOMPARE(found.causes.value(0).id, u"workload-oom-killed"_s);
    QStringList explained;
    for (const Finding &each : found.findings) {
        if (found.causes.first().explains.contains(each.node + u'/' + each.id)) {
            explained << each.says.in({});
        }
    }
    QCOMPARE(explained.filter(u"blog/wp-0"_s).size(), 1);
    QCOMPARE(explained.filter(u"shop/db-0"_s), QStringList());
}

QTEST_GUILESS_MAIN(TestWorkloads)

} // namespace tst_workloads

#include "tst_workloads.moc"
