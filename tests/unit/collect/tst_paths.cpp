// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// A node reports its Kubernetes distribution, and probes use the matching paths.

#include "collect/transcript.h"

#include <QDir>
#include <QFile>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

namespace tst_paths {

using namespace gordian;

namespace {

QVector<Distribution> distributions()
{
    Distribution usual;
    usual.id = QStringLiteral("usual");
    usual.places = {{QStringLiteral("path.pki"), QStringLiteral("/etc/usual/pki")},
                    {QStringLiteral("path.kubelet-kubeconfig"), QStringLiteral("/etc/usual/pki/a")},
                    {QStringLiteral("path.manifests"), QStringLiteral("/etc/usual/manifests")}};
    Distribution other;
    other.id = QStringLiteral("other");
    other.marks = {QStringLiteral("/etc/other")};
    other.places = {{QStringLiteral("path.pki"), QStringLiteral("/etc/other/ssl")},
                    {QStringLiteral("path.member"), QStringLiteral("/etc/other/ssl/member-*.pem")}};
    return {other, usual};
}

Probe probe()
{
    Probe result;
    result.id = QStringLiteral("host.places");
    // In every quoting style that packs use.
    result.run = QStringLiteral("echo {path.pki} '{path.pki}' \"$ROOT{path.manifests}/x\" \"{path.member}\"; "
                                "cat \"$ROOT{path.pki}/a\"");
    return result;
}

} // namespace

class TestPaths : public QObject {
    Q_OBJECT

private slots:
    void matchNodeDistribution_data();
    void matchNodeDistribution();
};

void TestPaths::matchNodeDistribution_data()
{
    QTest::addColumn<QString>("directory");
    QTest::addColumn<QString>("distribution");
    QTest::addColumn<QByteArray>("answer");
    QTest::newRow("the usual one")
        << "etc/usual/pki"
        << "usual" << QByteArray("/etc/usual/pki /etc/usual/pki ROOT/etc/usual/manifests/x /nowhere\nhere\n");
    QTest::newRow("beside old directories of another")
        << "etc/other/ssl etc/usual/pki"
        << "usual" << QByteArray("/etc/usual/pki /etc/usual/pki ROOT/etc/usual/manifests/x /nowhere\nhere\n");
    QTest::newRow("another") << "etc/other/ssl"
                             << "other"
                             << QByteArray("/etc/other/ssl /etc/other/ssl ROOT/nowhere/x "
                                           "/etc/other/ssl/member-n1.pem\nhere\n");
}

void TestPaths::matchNodeDistribution()
{
    QFETCH(QString, directory);
    QFETCH(QString, distribution);
    QFETCH(QByteArray, answer);
    const QTemporaryDir root;
    for (const QString &each : directory.split(QLatin1Char(' '))) {
        QVERIFY(QDir(root.path()).mkpath(each));
        for (const char *name : {"a", "member-n1-key.pem", "member-n1.pem"}) {
            QFile file(root.filePath(each) + QLatin1Char('/') + QLatin1String(name));
            QVERIFY(file.open(QIODevice::WriteOnly) && file.write("here\n") > 0);
        }
    }
    QProcess shell;
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(QStringLiteral("GORDIAN_ROOT"), root.path());
    shell.setProcessEnvironment(environment);
    shell.start(QStringLiteral("sh"),
                {QStringLiteral("-c"), QString::fromUtf8(transcriptScript({probe()}, distributions()))});
    shell.closeWriteChannel();
    QVERIFY(shell.waitForFinished(30000));
    const auto node = readTranscript(shell.readAllStandardOutput(), {probe()}, distributions());
    QVERIFY2(node.has_value(), shell.readAllStandardError().constData());
    QCOMPARE(node->record.distribution, distribution);
    const Artifact &artifact = node->artifacts.first();
    QCOMPARE(QByteArray(artifact.output).replace(QDir(root.path()).canonicalPath().toUtf8(), "ROOT"), answer);
    QVERIFY2(artifact.command.startsWith(QLatin1String("echo /etc/")), qPrintable(artifact.command));
}

QTEST_GUILESS_MAIN(TestPaths)

} // namespace tst_paths

#include "tst_paths.moc"
