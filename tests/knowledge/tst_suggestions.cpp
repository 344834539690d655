// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Gordian asks the operator to paste the output of a command only if a rule can interpret it.

#include "diagnose/diagnose.h"
#include "import/filetexts.h"
#include "import/pastedtext.h"
#include "pluginhost/pluginhost.h"
#include "support/sourcetree.h"

#include <QFile>
#include <QTest>
#include <algorithm>

namespace tst_suggestions {

using namespace gordian;

class TestSuggestions : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void outputIsUnderstood_data();
    void outputIsUnderstood();
    void anUnknownErrorIsNotUnderstood() { QVERIFY(!isClassified("error: the printer is out of paper\n")); }

private:
    bool isClassified(const QByteArray &output) const;

    PluginHost m_plugins;
    std::optional<DiagnosisEngine> m_diagnostician;
    QHash<QString, QByteArray> m_samples;
};

void TestSuggestions::initTestCase()
{
    QVERIFY(m_plugins.load({}, {}));
    m_diagnostician.emplace(m_plugins.knowledge(), m_plugins.parsers());
    QFile file(inSources("tests/data/suggested-commands.txt"));
    QVERIFY(file.open(QIODevice::ReadOnly));
    for (const QString &block : QString::fromUtf8(file.readAll()).split(QStringLiteral("\n=== ")).mid(1)) {
        for (const QString &id : block.section(u'\n', 0, 0).split(u' ')) {
            m_samples.insert(id, block.section(u'\n', 1).toUtf8() + '\n');
        }
    }
}

/// It decides a check, supports a cause or has a line explained. "The text contains an error" is not enough.
bool TestSuggestions::isClassified(const QByteArray &output) const
{
    const Diagnosis found = m_diagnostician->diagnose(caseFromText({output}, m_plugins.knowledge().probes()));
    const auto isSpecific = [](const Finding &each) {
        return each.health != Health::Unknown && !each.evidence.isEmpty()
            && !each.id.endsWith(u".error-logged");
    };
    return std::ranges::any_of(found.findings, isSpecific) || !found.causes.isEmpty()
        || !found.dismissed.isEmpty() || !found.meanings.isEmpty();
}

void TestSuggestions::outputIsUnderstood_data()
{
    QTest::addColumn<QByteArray>("output");
    for (const Question &question : m_plugins.knowledge().questions()) {
        QTest::newRow(qPrintable(question.id)) << m_samples.value(question.id);
    }
    for (const Probe &probe : m_plugins.knowledge().probes()) {
        if (probe.suggest) {
            QTest::newRow(qPrintable(probe.id)) << m_samples.value(probe.id);
        }
    }
}

void TestSuggestions::outputIsUnderstood()
{
    QFETCH(QByteArray, output);
    QVERIFY2(!output.isEmpty(), "add a sample to tests/data/suggested-commands.txt");
    QVERIFY(isClassified(output));
}

QTEST_GUILESS_MAIN(TestSuggestions)

} // namespace tst_suggestions

#include "tst_suggestions.moc"
