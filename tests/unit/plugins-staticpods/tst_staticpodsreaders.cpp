// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "sdk/parts.h"
#include "staticpods/staticpodsreaders.h"
#include "support/collectedfacts.h"

#include <QTest>

namespace tst_staticpodsreaders {

using namespace gordian;
using gordian::test::artifactWith;
using gordian::test::CollectedFacts;

namespace {

const QByteArray listing = "directory /etc/kubernetes/manifests\nfile 1 2165 600 regular file etcd.yaml\n";
const QByteArray etcd = "apiVersion: v1\nkind: Pod\nmetadata:\n  name: etcd\nspec:\n  containers:\n  - "
                        "image: etcd:3.5\n  hostNetwork: true\n";
const QString path = QStringLiteral("/etc/kubernetes/manifests/etcd.yaml");

CollectedFacts read(ProbeReader::Read reader, const Artifact &artifact)
{
    CollectedFacts facts;
    ProbeReader({}, reader).parse(artifact, facts);
    return facts;
}

} // namespace

class TestStaticPodsReaders : public QObject {
    Q_OBJECT

private slots:
    void readsAManifest();
    void reportsMissingManifests();
    void brokenFileIsNotReportedMissing();
    void truncatedOutputReportsNoneMissing();
    void detectsControlPlaneNode();
};

void TestStaticPodsReaders::readsAManifest()
{
    const CollectedFacts facts =
        read(readManifests, artifactWith({}, {{QStringLiteral("listing"), listing}, {path, etcd}}));
    QCOMPARE(facts.text(QStringLiteral("static-pods.host-network"), QStringLiteral("etcd")),
             QStringLiteral("true"));
    QCOMPARE(facts.line(QStringLiteral("static-pods.host-network"), QStringLiteral("etcd")), 10);
    QCOMPARE(facts.text(QStringLiteral("static-pods.image"), QStringLiteral("etcd")),
             QStringLiteral("etcd:3.5"));
    QCOMPARE(facts.text(QStringLiteral("static-pods.files")), QStringLiteral("etcd.yaml"));
}

void TestStaticPodsReaders::reportsMissingManifests()
{
    const CollectedFacts facts =
        read(readManifests, artifactWith({}, {{QStringLiteral("listing"), listing}, {path, etcd}}));
    QVERIFY(facts.text(QStringLiteral("static-pods.no-manifest"), QStringLiteral("etcd")).isNull());
    QCOMPARE(facts.text(QStringLiteral("static-pods.no-manifest"), QStringLiteral("kube-apiserver")),
             QStringLiteral("kube-apiserver"));
}

void TestStaticPodsReaders::brokenFileIsNotReportedMissing()
{
    QByteArray broken = etcd;
    broken.replace("  containers:", " containers:");
    const CollectedFacts facts = read(
        readManifests, artifactWith({}, {{QStringLiteral("listing"), listing}, {path, broken + "  x: [\n"}}));
    QVERIFY(!facts.text(QStringLiteral("static-pods.invalid"), path).isNull());
    QVERIFY(facts.text(QStringLiteral("static-pods.no-manifest"), QStringLiteral("etcd")).isNull());
}

void TestStaticPodsReaders::truncatedOutputReportsNoneMissing()
{
    Artifact cut = artifactWith({}, {{QStringLiteral("listing"), listing}});
    cut.truncated = true;
    QVERIFY(read(readManifests, cut)
                .text(QStringLiteral("static-pods.no-manifest"), QStringLiteral("etcd"))
                .isNull());
    // Without a directory listing (pasted lines), missing files cannot be detected either.
    QVERIFY(read(readManifests, artifactWith(etcd))
                .text(QStringLiteral("static-pods.no-manifest"), QStringLiteral("kube-apiserver"))
                .isNull());
}

void TestStaticPodsReaders::detectsControlPlaneNode()
{
    const CollectedFacts facts = read(
        readControlPlaneMarkers,
        artifactWith("present /etc/kubernetes/scheduler.conf\nruns etcd\nstray /etc/kubernetes/etcd.yaml\n"));
    QCOMPARE(facts.text(QStringLiteral("static-pods.control-plane")), QStringLiteral("true"));
    QCOMPARE(facts.text(QStringLiteral("static-pods.expected"), QStringLiteral("kube-scheduler")),
             QStringLiteral("true"));
    QCOMPARE(facts.text(QStringLiteral("static-pods.running"), QStringLiteral("etcd")),
             QStringLiteral("true"));
    QCOMPARE(facts.text(QStringLiteral("static-pods.running"), QStringLiteral("kube-apiserver")),
             QStringLiteral("false"));
    const CollectedFacts worker =
        read(readControlPlaneMarkers, artifactWith("present /etc/kubernetes/kubelet.conf\n"));
    QCOMPARE(worker.text(QStringLiteral("static-pods.control-plane")), QStringLiteral("false"));
}

QTEST_GUILESS_MAIN(TestStaticPodsReaders)

} // namespace tst_staticpodsreaders

#include "tst_staticpodsreaders.moc"
