// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Output of healthy clusters, including noise: no cause may be confirmed or likely, and few even possible.

#include "diagnose/diagnose.h"
#include "import/bundle.h"
#include "import/pastedtext.h"
#include "pluginhost/pluginhost.h"
#include "support/casefixture.h"
#include "support/diagnosistext.h"
#include "support/sourcetree.h"

#include <QDir>
#include <QFile>
#include <QTest>

#include <algorithm>

namespace tst_healthy {

using namespace gordian;
using namespace gordian::test;

namespace {

const auto kDirectory = inSources("tests/data/healthy");

/// Limit on texts that yield a possible cause; fewer is better.
constexpr int kMaxFalsePossible = 26;

/// The only cause allowed for a kubelet waiting for `kubeadm init`.
QString notInitialized()
{
    return QStringLiteral("kubelet-not-initialized");
}

bool isPossible(const CauseVerdict &cause)
{
    return cause.confidence == Confidence::Possible;
}

bool isAllOk(const Diagnosis &found)
{
    return std::all_of(found.causes.cbegin(), found.causes.cend(), isPossible)
        && std::none_of(found.findings.cbegin(), found.findings.cend(), [](const Finding &finding) {
               return finding.health == Health::Degraded || finding.health == Health::Failed;
           });
}

} // namespace

class TestHealthy : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void reportsNoCause_data();
    void reportsNoCause();
    void reportsFewPossibleCauses();
    void logLinesYieldNoCause_data();
    void logLinesYieldNoCause();
    void hostsAreHealthy_data();
    void hostsAreHealthy();
    void k3sIsHealthy();
    void rke2IsHealthy();
    void kubesprayIsHealthy();

private:
    PluginHost m_plugins;
    std::unique_ptr<DiagnosisEngine> m_diagnostician;
    QStringList m_suspected;
};

void TestHealthy::initTestCase()
{
    const auto loaded = m_plugins.load({}, {});
    QVERIFY2(loaded.has_value(), loaded ? "" : qPrintable(loaded.error().detail));
    m_diagnostician = std::make_unique<DiagnosisEngine>(m_plugins.knowledge(), m_plugins.parsers());
}

void TestHealthy::reportsNoCause_data()
{
    QTest::addColumn<QString>("path");
    const QDir directory(kDirectory);
    const QStringList texts = directory.entryList({QStringLiteral("*.txt")}, QDir::Files, QDir::Name);
    QVERIFY(texts.size() >= 50);
    for (const QString &text : texts) {
        QTest::newRow(qPrintable(text)) << directory.filePath(text);
    }
}

void TestHealthy::reportsNoCause()
{
    QFETCH(QString, path);
    QFile text(path);
    QVERIFY(text.open(QIODevice::ReadOnly));
    const Case pasted = caseFromText({text.readAll()}, m_plugins.knowledge().probes());
    const Diagnosis found = m_diagnostician->diagnose(pasted);
    for (const CauseVerdict &cause : found.causes) {
        if (isPossible(cause)) {
            m_suspected.append(QFileInfo(path).fileName() + QLatin1String(": ") + cause.id);
        }
    }
    const bool beforeInit = QFileInfo(path).fileName().startsWith(QLatin1String("kubelet-before-init"));
    QVERIFY2(std::all_of(found.causes.cbegin(), found.causes.cend(),
                         [&](const CauseVerdict &cause) {
                             return isPossible(cause) || (beforeInit && cause.id == notInitialized());
                         }),
             qPrintable(verdictText(found)));
}

void TestHealthy::reportsFewPossibleCauses()
{
    QStringList texts;
    for (const QString &each : std::as_const(m_suspected)) {
        texts.append(each.section(QLatin1Char(':'), 0, 0));
    }
    texts.removeDuplicates();
    qInfo("%d texts make something seem possible:\n%s", int(texts.size()),
          qPrintable(m_suspected.join(QLatin1Char('\n'))));
    QVERIFY(texts.size() <= kMaxFalsePossible);
}

/// Each line alone, as a user might paste it: no cause is likely and no check fails.
void TestHealthy::logLinesYieldNoCause_data()
{
    QTest::addColumn<QByteArray>("line");
    QFile lines(kDirectory + QStringLiteral("-lines.txt"));
    QVERIFY(lines.open(QIODevice::ReadOnly));
    for (const QByteArray &line : lines.readAll().trimmed().split('\n')) {
        QTest::newRow(line.left(60).constData()) << line;
    }
}

void TestHealthy::logLinesYieldNoCause()
{
    QFETCH(const QByteArray, line);
    const Diagnosis found =
        m_diagnostician->diagnose(caseFromText({line + '\n'}, m_plugins.knowledge().probes()));
    QVERIFY2(isAllOk(found), qPrintable(verdictText(found)));
}

/// Whole-machine dumps from other tools and users, one directory each.
void TestHealthy::hostsAreHealthy_data()
{
    QTest::addColumn<QString>("path");
    const QDir directory(inSources("tests/data/machines"));
    const QStringList machines = directory.entryList(QDir::Dirs | QDir::NoDotAndDotDot, QDir::Name);
    QVERIFY(!machines.isEmpty());
    for (const QString &each : machines) {
        QTest::newRow(qPrintable(each)) << directory.filePath(each);
    }
}

void TestHealthy::hostsAreHealthy()
{
    QFETCH(const QString, path);
    const auto collected = caseFromBundle(path, m_plugins.knowledge().probes());
    QVERIFY(collected);
    const Diagnosis found = m_diagnostician->diagnose(*collected);
    QVERIFY2(isAllOk(found), qPrintable(verdictText(found)));
}

void TestHealthy::kubesprayIsHealthy()
{
    const auto recorded = readCaseFixture(inSources("tests/data/base/kubespray.case"));
    QVERIFY(recorded);
    const Diagnosis found = m_diagnostician->diagnose(*recorded);
    QVERIFY2(isAllOk(found), qPrintable(verdictText(found)));
    for (const char *id : {"cp1/etcd", "cp1/apiserver", "cp1/kubelet", "w1/kubelet"}) {
        const auto vertex = std::ranges::find(found.vertices, QLatin1String(id), &GraphVertex::id);
        QVERIFY2(vertex != found.vertices.cend() && vertex->health == Health::Healthy, id);
    }
}

void TestHealthy::k3sIsHealthy()
{
    const auto recorded = readCaseFixture(inSources("tests/data/base/k3s.case"));
    QVERIFY(recorded);
    const Diagnosis found = m_diagnostician->diagnose(*recorded);
    QVERIFY2(isAllOk(found), qPrintable(verdictText(found)));
    for (const char *id : {"s1/kubelet", "s1/apiserver", "s1/runtime", "a1/kubelet", "a1/kube-proxy"}) {
        const auto vertex = std::ranges::find(found.vertices, QLatin1String(id), &GraphVertex::id);
        QVERIFY2(vertex != found.vertices.cend() && vertex->health == Health::Healthy, id);
    }
}

void TestHealthy::rke2IsHealthy()
{
    const auto recorded = readCaseFixture(inSources("tests/data/base/rke2.case"));
    QVERIFY(recorded);
    const Diagnosis found = m_diagnostician->diagnose(*recorded);
    QVERIFY2(isAllOk(found) && found.causes.isEmpty(), qPrintable(verdictText(found)));
    for (const char *id : {"r1/kubelet", "r1/static-pods", "r1/etcd", "r1/apiserver", "r1/scheduler",
                           "r1/controller-manager", "r1/kube-proxy", "r2/kubelet", "r2/runtime"}) {
        const auto vertex = std::ranges::find(found.vertices, QLatin1String(id), &GraphVertex::id);
        QVERIFY2(vertex != found.vertices.cend() && vertex->health == Health::Healthy, id);
    }
}

QTEST_GUILESS_MAIN(TestHealthy)

} // namespace tst_healthy

#include "tst_healthy.moc"
