// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "knowledge/runbookindex.h"
#include "pluginhost/pluginhost.h"
#include "report/document/causepage.h"
#include "report/report.h"
#include "support/sourcetree.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>
#include <algorithm>

namespace tst_runbooks {

using namespace gordian;

class TestRunbooks : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() { QVERIFY(m_plugins.load({}, {})); }
    void everyPageHasTheRunbookSections();
    void anErrorMessageFindsItsPage_data();
    void anErrorMessageFindsItsPage();
    void aFormerIdFindsItsCause();
    void theSearchTakesAlertsPrefixesAndAnyCharacters();

private:
    PluginHost m_plugins;
    const Phrases m_phrases{QStringLiteral("en")};
};

void TestRunbooks::everyPageHasTheRunbookSections()
{
    for (const CauseRule &cause : m_plugins.knowledge().causes()) {
        QVERIFY2(!cause.diagnosis.isEmpty(), qPrintable(cause.id));
        const QString page = causePage(m_plugins.knowledge(), cause, m_phrases);
        for (const char *section :
             {"## Meaning", "## Impact", "## Diagnosis", "## Manual fix", "## References"}) {
            QVERIFY2(page.contains(QLatin1String(section)), qPrintable(cause.id));
        }
    }
}

/// Each row: the causes that are a correct answer, a tab, the message.
void TestRunbooks::anErrorMessageFindsItsPage_data()
{
    QTest::addColumn<QStringList>("correct");
    QFile file(inSources("tests/data/common-errors.tsv"));
    QVERIFY(file.open(QIODevice::ReadOnly));
    for (const QString &row : QString::fromUtf8(file.readAll()).split(u'\n', Qt::SkipEmptyParts)) {
        QTest::newRow(qPrintable(row.section(u'\t', 1))) << row.section(u'\t', 0, 0).split(u' ');
    }
}

void TestRunbooks::anErrorMessageFindsItsPage()
{
    QFETCH(QStringList, correct);
    const auto found = m_plugins.knowledge().runbooks().search(QString::fromUtf8(QTest::currentDataTag()));
    QVERIFY2(std::ranges::any_of(found.mid(0, 3),
                                 [&](const CauseRule *each) { return correct.contains(each->id); }),
             found.isEmpty() ? "no result" : qPrintable(found.first()->id));
}

void TestRunbooks::aFormerIdFindsItsCause()
{
    const QByteArray pack =
        "cause: site-kernel-unsupported\n"
        "aliases: [site-old-kernel]\n"
        "component: host\n"
        "title: The kernel is not supported\n"
        "sentence: The kernel of {node} is not supported\n"
        "object: {sysctl: kernel.osrelease}\n"
        "why: The site supports one kernel.\n"
        "impact: Pods may fail.\n"
        "diagnosis: Compare the kernel version.\n"
        "proof: host.kernel exists\n"
        "steps: [{text: Install the supported kernel.}]\n"
        "sources: ['https://kubernetes.io/docs/reference/node/kernel-version-requirements/']\n";
    const QTemporaryDir directory;
    QVERIFY(writeFile(directory.filePath(QStringLiteral("site.yaml")), pack, OverwritePolicy::Anything));
    PluginHost plugins;
    QVERIFY(plugins.load({}, {directory.path()}) && plugins.failures().isEmpty());
    const CauseRule *cause = plugins.knowledge().cause(QStringLiteral("site-old-kernel"));
    QVERIFY(cause);
    QCOMPARE(cause->id, QStringLiteral("site-kernel-unsupported"));
}

void TestRunbooks::theSearchTakesAlertsPrefixesAndAnyCharacters()
{
    const auto first = [&](const char *query) {
        const CauseRule *found = m_plugins.knowledge().runbooks().search(QString::fromUtf8(query)).value(0);
        return found ? found->id : QString();
    };
    QCOMPARE(first("etcdNoLeader"), u"etcd-quorum-lost");
    QCOMPARE(first("multipat"), u"longhorn-device-busy");
    QCOMPARE(first("etcd \"NOSPACE* (alarm:"), u"etcd-nospace-alarm");
    QVERIFY(first("кворум etcd").startsWith(u"etcd-"));
    QCOMPARE(first("\"*^"), QString());
}

QTEST_GUILESS_MAIN(TestRunbooks)

} // namespace tst_runbooks

#include "tst_runbooks.moc"
