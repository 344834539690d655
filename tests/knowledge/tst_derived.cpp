// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Derives faults that no pack covers from evidence alone: each file in tests/data/derived is named after the
// expected cause. Also tests the next steps suggested when the evidence is inconclusive.

#include "diagnose/diagnose.h"
#include "import/pastedtext.h"
#include "pluginhost/pluginhost.h"
#include "support/casefixture.h"
#include "support/diagnosistext.h"
#include "support/sourcetree.h"

#include <QDir>
#include <QRegularExpression>
#include <QTest>

#include <algorithm>

namespace tst_derived {

using namespace gordian;
using namespace gordian::test;

namespace {

const auto kDirectory = inSources("tests/data/");

/// The finding's text; empty if it is missing or a cause is stated.
QString symptomWithoutCause(const Diagnosis &diagnosis, const QString &id)
{
    const auto found = std::ranges::find_if(diagnosis.findings, [&](const Finding &each) {
        return each.id.endsWith(id) && each.health != Health::Healthy;
    });
    const bool hasCause = diagnosis.causes.value(0).confidence != Confidence::Possible;
    return hasCause || found == diagnosis.findings.cend() ? QString() : found->says.in(QStringLiteral("en"));
}

} // namespace

class TestDerived : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void fromNodeOutput_data();
    void fromNodeOutput();
    void fromPastedText_data();
    void fromPastedText();
    void aQuotedErrorIsOnlyASymptom();
    void aHealthyNodeHasNone();
    void theSentenceNamesWhatDiffersAndNothingElse();
    void nearbyChangeDoesNotConfirmCause();
    void suggestsBestProbeWithoutOutput();
    void everyProbeCanBeRunManually();

private:
    Diagnosis diagnose(const QString &file) const;

    PluginHost m_plugins;
    std::unique_ptr<DiagnosisEngine> m_diagnostician;
};

void TestDerived::initTestCase()
{
    const auto loaded = m_plugins.load({}, {});
    QVERIFY2(loaded.has_value(), loaded ? "" : qPrintable(loaded.error().detail));
    m_diagnostician = std::make_unique<DiagnosisEngine>(m_plugins.knowledge(), m_plugins.parsers());
}

Diagnosis TestDerived::diagnose(const QString &file) const
{
    const auto fixture = readCaseFixture(file);
    if (!fixture) {
        qFatal("%s", qPrintable(fixture.error().detail));
    }
    return m_diagnostician->diagnose(*fixture);
}

void TestDerived::fromNodeOutput_data()
{
    QTest::addColumn<QString>("file");
    const QDir directory(kDirectory + QStringLiteral("derived"));
    const QStringList files = directory.entryList({QStringLiteral("*.case")}, QDir::Files, QDir::Name);
    QVERIFY(!files.isEmpty());
    for (const QString &file : files) {
        QTest::newRow(qPrintable(file)) << directory.filePath(file);
    }
}

void TestDerived::fromNodeOutput()
{
    QFETCH(QString, file);
    const Diagnosis diagnosis = diagnose(file);
    QVERIFY(!diagnosis.causes.isEmpty());
    const CauseVerdict &first = diagnosis.causes.first();
    const QString name =
        QFileInfo(file).completeBaseName().remove(QRegularExpression(QStringLiteral("-\\d$")));
    QCOMPARE(first.id, QStringLiteral("derived.") + name);
    QVERIFY(first.confidence != Confidence::Possible);
    QVERIFY(!first.proof.isEmpty() && !first.proof.first().lines.isEmpty() && !first.explains.isEmpty());
    for (const char *language : {"en", "ru"}) {
        const QString sentence = first.sentence.in(QLatin1String(language));
        QVERIFY2(!sentence.isEmpty() && !sentence.contains(QLatin1Char('{')), qPrintable(sentence));
    }
}

void TestDerived::fromPastedText_data()
{
    QTest::addColumn<QString>("head");
    QTest::addColumn<QString>("text");
    QFile file(kDirectory + QStringLiteral("derived/pasted.txt"));
    QVERIFY(file.open(QIODevice::ReadOnly));
    for (const QString &each : QString::fromUtf8(file.readAll()).split(QStringLiteral("\n=== ")).mid(1)) {
        const QString head = each.section(QLatin1Char('\n'), 0, 0);
        QTest::newRow(qPrintable(head)) << head << each.section(QLatin1Char('\n'), 1);
    }
}

void TestDerived::fromPastedText()
{
    QFETCH(QString, head);
    QFETCH(QString, text);
    Case pasted = caseFromText({text.toUtf8() + '\n'}, m_plugins.knowledge().probes());
    if (const Distribution *named = distributionIn(text.toUtf8(), m_plugins.knowledge().distributions())) {
        pasted.nodes.first().distribution = named->id;
    }
    const Diagnosis diagnosis = m_diagnostician->diagnose(pasted);
    if (head.startsWith(u"symptom ")) {
        QVERIFY(symptomWithoutCause(diagnosis, head.section(u' ', 1, 1)).contains(head.section(u' ', 2)));
        return;
    }
    const CauseVerdict first = diagnosis.causes.value(0);
    const QString sentence = statementOf(first);
    if (head.startsWith(QLatin1String("none "))) {
        QVERIFY2(!first.id.startsWith(QLatin1String("derived.")), qPrintable(sentence));
        return;
    }
    QCOMPARE(first.id, QStringLiteral("derived.") + head.section(QLatin1Char(' '), 0, 0));
    QVERIFY2(sentence.contains(head.section(QLatin1Char(' '), 1)), qPrintable(sentence));
}

void TestDerived::aQuotedErrorIsOnlyASymptom()
{
    const QFileInfoList files =
        QDir(kDirectory + QStringLiteral("derived/symptoms")).entryInfoList(QDir::Files);
    QVERIFY(!files.isEmpty());
    for (const QFileInfo &file : files) {
        QVERIFY2(!symptomWithoutCause(diagnose(file.filePath()), file.completeBaseName()).isEmpty(),
                 qPrintable(file.fileName()));
    }
}

void TestDerived::aHealthyNodeHasNone()
{
    const QStringList bases{QStringLiteral("control-plane"), QStringLiteral("worker"),
                            QStringLiteral("whole")};
    for (const QString &base : bases) {
        const Diagnosis diagnosis = diagnose(kDirectory + QStringLiteral("base/%1.case").arg(base));
        for (const CauseVerdict &cause : diagnosis.causes) {
            QVERIFY2(!cause.id.startsWith(QLatin1String("derived.")), qPrintable(base + cause.id));
        }
    }
}

void TestDerived::theSentenceNamesWhatDiffersAndNothingElse()
{
    const auto sentenceOf = [&](const char *name) {
        const QString file = kDirectory + QStringLiteral("derived/%1.case").arg(QLatin1String(name));
        return statementOf(diagnose(file).causes.value(0));
    };
    const QString rule = sentenceOf("firewall.rule-in-the-way");
    QVERIFY2(rule.contains(QLatin1String(":8443")) && !rule.contains(QLatin1String("8080")),
             qPrintable(rule));
    QVERIFY(sentenceOf("kubelet.no-room").contains(QLatin1String("TasksMax=6")));
}

void TestDerived::nearbyChangeDoesNotConfirmCause()
{
    const Diagnosis diagnosis = diagnose(kDirectory + QStringLiteral("derived/kubelet.no-room-2.case"));
    const CauseVerdict first = diagnosis.causes.value(0);
    const auto namesIt = [](const Evidence &each) {
        return each.lines.join(u'\n').contains(QLatin1String("PrivateTmp"));
    };
    QVERIFY(std::ranges::none_of(first.proof, namesIt));
    const AssessedChange change = diagnosis.stateChanges.all.value(0);
    QCOMPARE(change.object.name, QStringLiteral("Service.PrivateTmp"));
    QCOMPARE(change.relevance, Relevance::Related);
    QVERIFY(first.fixes.isEmpty());
}

void TestDerived::suggestsBestProbeWithoutOutput()
{
    Case silent;
    NodeRecord record;
    record.node.id = QStringLiteral("cp1");
    record.node.name = record.node.id;
    silent.nodes = {record};
    const Diagnosis diagnosis = m_diagnostician->diagnose(silent);
    QVERIFY(!diagnosis.next.isEmpty());
    QVERIFY(diagnosis.next.first().command.contains(QLatin1String("journalctl -u kubelet")));
    const Diagnosis confirmed = diagnose(kDirectory + QStringLiteral("derived/kubelet.unit-program.case"));
    QVERIFY(confirmed.next.isEmpty());
}

void TestDerived::everyProbeCanBeRunManually()
{
    for (const Probe &probe : m_plugins.knowledge().probes()) {
        QVERIFY2(!probe.ask.isEmpty(), qPrintable(probe.id + QStringLiteral(" lacks \"ask\"")));
    }
}

QTEST_GUILESS_MAIN(TestDerived)

} // namespace tst_derived

#include "tst_derived.moc"
