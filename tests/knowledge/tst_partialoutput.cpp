// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Partial output must not cause false positives: truncating a healthy node's output by a dropped link, a hung
// command or a partial paste must add no failures.

#include "diagnose/diagnose.h"
#include "pluginhost/pluginhost.h"
#include "support/casefixture.h"
#include "support/sourcetree.h"

#include <QTest>

#include <algorithm>

namespace tst_partialoutput {

using namespace gordian;
using namespace gordian::test;

namespace {

enum class How { Hung, Cut };

Artifact partOf(Artifact whole, int percent, How how)
{
    whole.output.truncate(whole.output.size() * percent / 100);
    for (Section &section : whole.sections) {
        section.offset = std::min(section.offset, whole.output.size());
        section.length = std::min(section.length, whole.output.size() - section.offset);
    }
    whole.sections.removeIf([](const Section &section) { return section.length == 0; });
    whole.truncated = how != How::Hung;
    whole.state = how == How::Hung ? ArtifactState::TimedOut : whole.state;
    return whole;
}

QStringList falsePositivesIn(const Diagnosis &diagnosis)
{
    QStringList wrong;
    for (const Finding &finding : diagnosis.findings) {
        if (finding.health == Health::Degraded || finding.health == Health::Failed) {
            wrong.append(finding.id);
        }
    }
    for (const CauseVerdict &cause : diagnosis.causes) {
        if (cause.confidence != Confidence::Possible) {
            wrong.append(cause.id);
        }
    }
    return wrong;
}

} // namespace

class TestPartialOutput : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void yieldsNoCause_data();
    void yieldsNoCause();

private:
    PluginHost m_plugins;
    std::unique_ptr<DiagnosisEngine> m_diagnostician;
};

void TestPartialOutput::initTestCase()
{
    QVERIFY(m_plugins.load({}, {}).has_value());
    m_diagnostician = std::make_unique<DiagnosisEngine>(m_plugins.knowledge(), m_plugins.parsers());
}

void TestPartialOutput::yieldsNoCause_data()
{
    QTest::addColumn<QString>("node");
    QTest::addColumn<int>("percent");
    QTest::addColumn<int>("how");
    for (const char *node : {"control-plane", "worker", "whole"}) {
        for (const int percent : {3, 16, 40, 71, 97}) {
            for (const How how : {How::Hung, How::Cut}) {
                QTest::addRow("%d %% of %s, %s", percent, node, how == How::Hung ? "hung" : "cut")
                    << QString::fromLatin1(node) << percent << int(how);
            }
        }
    }
}

void TestPartialOutput::yieldsNoCause()
{
    QFETCH(const QString, node);
    QFETCH(const int, percent);
    QFETCH(const int, how);
    const auto healthy = readCaseFixture(inSources("tests/data/base/%1.case").arg(node));
    QVERIFY(healthy);
    Case cut = *healthy;
    for (Artifact &artifact : cut.artifacts) {
        artifact = artifact.answered() ? partOf(artifact, percent, How(how)) : artifact;
    }
    const QStringList before = falsePositivesIn(m_diagnostician->diagnose(*healthy));
    QStringList after = falsePositivesIn(m_diagnostician->diagnose(cut));
    after.removeIf([&](const QString &wrong) { return before.contains(wrong); });
    QVERIFY2(after.isEmpty(), qPrintable(after.join(QLatin1Char('\n'))));
}

QTEST_GUILESS_MAIN(TestPartialOutput)

} // namespace tst_partialoutput

#include "tst_partialoutput.moc"
