// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Runs the real binary on a node full of secrets: none may appear in its output or in any file it writes.

#include "casefile/casestore.h"
#include "integration/cli/gordianctlrun.h"
#include "support/fakenode.h"
#include "support/skip.h"
#include "support/sourcetree.h"

#include <QDir>
#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>

namespace tst_secrets {

using namespace gordian;

class TestSecrets : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void nothingIsPrinted();
    void nothingIsWritten_data();
    void nothingIsWritten();
    void nothingIsInTheCase();
    void keepsNonSecretData();
    void fifoInHomeDoesNotBlock();

private:
    /// The secrets in `text`, by their number in node.txt.
    QStringList secretsIn(const QByteArray &text) const;

    Gordianctl m_home;
    test::FakeNode m_node;
    QStringList m_places; ///< line of node.txt by the secret's number
    RunResult m_run;
};

void TestSecrets::initTestCase()
{
    if (::geteuid() != 0) {
        SKIP_OR_FAIL("needs root to test that a regular user's files are not read as root");
    }
    QFile file(inSources("tests/data/secrets/node.txt"));
    QVERIFY(file.open(QIODevice::ReadOnly));
    QByteArray result;
    const QList<QByteArray> lines = file.readAll().split('\n');
    bool isNode = false;
    for (QByteArray line : lines) {
        isNode = isNode || line.startsWith("=== file");
        for (qsizetype at = line.indexOf("\xc2\xa7"); isNode && at >= 0; at = line.indexOf("\xc2\xa7", at)) {
            m_places.append(QString::fromUtf8(line));
            line.replace(at, 2, "S3cr3t" + QByteArray::number(m_places.size()) + "ZqXw7");
        }
        result += line + '\n';
    }
    QVERIFY(m_places.size() >= 120);
    QVERIFY(m_node.make(result));

    // A symlinked log, which a container with write access to the log directory can create.
    QVERIFY(m_node.putFile(QStringLiteral("/etc/kubernetes/pki/ca.key"),
                           "-----BEGIN PRIVATE KEY-----\nS3cr3t900ZqXw7\n-----END PRIVATE KEY-----\n"));
    QVERIFY(m_node.putFile(QStringLiteral("/root/notes"), "the safe: S3cr3t901ZqXw7\n"));
    for (const char *target : {"/etc/kubernetes/pki/ca.key", "/root/notes"}) {
        const QString directory = m_node.root()
            + QStringLiteral("/var/log/pods/kube-system_%1-cp1_u9/x")
                  .arg(QFileInfo(QString::fromLatin1(target)).baseName());
        QVERIFY(QDir().mkpath(directory));
        QVERIFY(QFile::link(m_node.root() + QLatin1String(target), directory + QStringLiteral("/0.log")));
    }
    const QString home = m_node.root() + QStringLiteral("/home/piper/.kube");
    QVERIFY(QDir().mkpath(home));
    QCOMPARE(::mkfifo(QFile::encodeName(home + QStringLiteral("/config")).constData(), 0644), 0);
    m_run = m_home.runUnder(
        {QStringLiteral("env"), QStringLiteral("GORDIAN_ROOT=") + m_node.root(),
         QStringLiteral("PATH=") + m_node.programs()},
        {QStringLiteral("diagnose"), QStringLiteral("--local"), QStringLiteral("--case=c.gordian"),
         QStringLiteral("--html=c.html"), QStringLiteral("--embed-case"), QStringLiteral("--appendix"),
         QStringLiteral("--json=c.json"), QStringLiteral("--markdown=c.md"), QStringLiteral("--log=c.log")},
        {}, 100);
    QVERIFY2(m_run.code >= 3 || m_run.code == 0, m_run.all());
}

QStringList TestSecrets::secretsIn(const QByteArray &text) const
{
    QStringList found;
    for (qsizetype at = text.indexOf("S3cr3t"); at >= 0; at = text.indexOf("S3cr3t", at + 1)) {
        const int number = text.mid(at + 6, text.indexOf('Z', at) - at - 6).toInt();
        found.append(m_places.value(number - 1, QStringLiteral("(not a log file)")));
    }
    return found;
}

void TestSecrets::nothingIsPrinted()
{
    QCOMPARE(secretsIn(m_run.out + m_run.err), QStringList());
}

void TestSecrets::nothingIsWritten_data()
{
    QTest::addColumn<QString>("name");
    for (const char *name : {"c.html", "c.json", "c.md", "c.gordian", "c.log"}) {
        QTest::newRow(name) << QString::fromLatin1(name);
    }
}

void TestSecrets::nothingIsWritten()
{
    QFETCH(QString, name);
    const QByteArray text = m_home.contents(name);
    QVERIFY(!text.isEmpty());
    QCOMPARE(secretsIn(text), QStringList());
}

void TestSecrets::nothingIsInTheCase()
{
    const Result<Case> read = CaseStore::read(m_home.path(QStringLiteral("c.gordian")));
    QVERIFY(read.has_value());
    QVERIFY(read->artifacts.size() > 20);
    for (const Artifact &artifact : read->artifacts) {
        const QStringList found = secretsIn(artifact.output + artifact.errors);
        QVERIFY2(found.isEmpty(),
                 qPrintable(artifact.probe + QLatin1Char('\n') + found.join(QLatin1Char('\n'))));
    }
}

void TestSecrets::keepsNonSecretData()
{
    // An empty case would hold no secrets either.
    const Result<Case> read = CaseStore::read(m_home.path(QStringLiteral("c.gordian")));
    QVERIFY(read.has_value());
    QByteArray all;
    for (const Artifact &artifact : read->artifacts) {
        all += artifact.output;
    }
    for (const char *known :
         {"--oidc-client-secret=", "DB_PASSWORD", "--node-ip=10.0.0.11", "round_trippers.go",
          "PullImage failed", "REG_PASS", "k8s_auth_token", "withheld"}) {
        QVERIFY2(all.contains(known), known);
    }
}

void TestSecrets::fifoInHomeDoesNotBlock()
{
    const Result<Case> read = CaseStore::read(m_home.path(QStringLiteral("c.gordian")));
    QVERIFY(read.has_value());
    const auto found =
        std::find_if(read->artifacts.cbegin(), read->artifacts.cend(), [](const Artifact &each) {
            return each.probe == QLatin1String("certificates.kubeconfigs");
        });
    QVERIFY(found != read->artifacts.cend());
    QCOMPARE(found->state, ArtifactState::Collected);
}

QTEST_GUILESS_MAIN(TestSecrets)

} // namespace tst_secrets

#include "tst_secrets.moc"
