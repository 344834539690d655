// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Every probe of every pack must parse in common node shells: dash, busybox ash and the local /bin/sh.

#include "knowledge/packedknowledge.h"
#include "support/skip.h"

#include <QProcess>
#include <QStandardPaths>
#include <QTest>

namespace tst_probeshells {

using namespace gordian;

class TestProbeShells : public QObject {
    Q_OBJECT

private slots:
    void parses_data();
    void parses();
};

void TestProbeShells::parses_data()
{
    QTest::addColumn<QByteArray>("script");
    const auto built = embeddedKnowledge();
    QVERIFY(built.has_value());
    for (const Probe &probe : built->knowledge.probes()) {
        QTest::newRow(qPrintable(probe.id)) << probe.run.toUtf8();
    }
}

void TestProbeShells::parses()
{
    QFETCH(QByteArray, script);
    const QList<QStringList> shells{
        {QStringLiteral("sh")}, {QStringLiteral("dash")}, {QStringLiteral("busybox"), QStringLiteral("ash")}};
    for (const QStringList &shell : shells) {
        if (QStandardPaths::findExecutable(shell.first()).isEmpty()) {
            SKIP_OR_FAIL("needs dash and BusyBox");
        }
        QProcess process;
        process.start(shell.first(), shell.mid(1) + QStringList{QStringLiteral("-n")});
        process.write(script);
        process.closeWriteChannel();
        QVERIFY(process.waitForFinished(10000));
        QVERIFY2(process.exitCode() == 0, process.readAllStandardError().constData());
    }
}

QTEST_GUILESS_MAIN(TestProbeShells)

} // namespace tst_probeshells

#include "tst_probeshells.moc"
