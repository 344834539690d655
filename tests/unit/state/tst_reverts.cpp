// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// A revert restores the named settings and nothing else, and an error names a change in any spelling.

#include "diagnose/hypotheses/citation.h"
#include "state/apifields.h"
#include "state/configfile.h"
#include "state/messages.h"
#include "state/revertedtext.h"

#include <QTest>

namespace tst_reverts {

using namespace gordian;
using namespace Qt::StringLiterals;

class TestReverts : public QObject {
    Q_OBJECT

private slots:
    void restoresOnlyTheNamedSetting_data();
    void restoresOnlyTheNamedSetting();
    void neverWritesThePlaceholderOfASecret();
    void restoresFieldsOfAnObject();
    void anErrorNamesAChange_data();
    void anErrorNamesAChange();
    void aKindOfMessageHasNoValues();
};

void TestReverts::restoresOnlyTheNamedSetting_data()
{
    QTest::addColumn<QString>("path");
    QTest::addColumn<QString>("reference");
    QTest::addColumn<QString>("current");
    QTest::addColumn<QString>("name");
    QTest::addColumn<QString>("expected");
    QTest::newRow("a value beside another edit") << "a.yaml"
                                                 << "a: 1\nb: 2\n"
                                                 << "a: 5\nb: 3\n"
                                                 << "b"
                                                 << "a: 5\nb: 2\n";
    QTest::newRow("a new mapping") << "a.yaml"
                                   << "a: 1\n"
                                   << "a: 1\n# reviewed\nc: 4\nreserved:\n  memory: 512Gi\n"
                                   << "reserved.memory"
                                   << "a: 1\n# reviewed\nc: 4\n";
    QTest::newRow("a removed key") << "a.yaml"
                                   << "a: 1\nb: 2\nc: 3\n"
                                   << "a: 1\nc: 4\n"
                                   << "b"
                                   << "a: 1\nb: 2\nc: 4\n";
    QTest::newRow("a flag of a manifest") << "a.yaml"
                                          << "command:\n- etcd\n- --a=1\n"
                                          << "command:\n- etcd\n- --b=2\n- --c=3\n- --a=1\n"
                                          << "--b"
                                          << "command:\n- etcd\n- --c=3\n- --a=1\n";
    QTest::newRow("one flag of a line") << "flags.env"
                                        << "ARGS=\"--a=1 --b=2\"\n"
                                        << "ARGS=\"--a=9 --b=2 --c=3\"\n"
                                        << "--c"
                                        << "ARGS=\"--a=9 --b=2\"\n";
    QTest::newRow("TOML") << "a.toml"
                          << "[t]\n  a = 1\n  b = 'x'\n"
                          << "[t]\n  a = 2\n  b = 'y'\n"
                          << "t.b"
                          << "[t]\n  a = 2\n  b = 'x'\n";
    QTest::newRow("JSON on one line") << "a.json"
                                      << "{\"a\": 1, \"b\": \"x\"}\n"
                                      << "{\"a\": 2, \"b\": \"y\"}\n"
                                      << "b"
                                      << "{\"a\": 2, \"b\": \"x\"}\n";
    QTest::newRow("a plugin of a Corefile, of which the case has no comments and no credentials")
        << "Corefile"
        << ".:53 {\n  ready\n  etcd { # withheld\n  withheld # withheld\n  }\n}\n"
        << "# ours\n.:53 {\n  etcd a {\n  credentials b\n  }\n}\n"
        << ".:53 ready"
        << "# ours\n.:53 {\n  ready\n  etcd a {\n  credentials b\n  }\n}\n";
    QTest::newRow("a block of a Corefile") << "Corefile"
                                           << ".:53 {\n  health {\n  }\n}\n"
                                           << ".:53 {\n  hosts {\n    a b\n  }\n  health {\n  }\n  log\n}\n"
                                           << ".:53 hosts|.:53 hosts a"
                                           << ".:53 {\n  health {\n  }\n  log\n}\n";
    QTest::newRow("broken syntax") << "a.yaml"
                                   << "a: 1\nb: 2\nc: [3]\n"
                                   << "a: 7\nb: 2\nc: [3\n"
                                   << ""
                                   << "a: 7\nb: 2\nc: [3]\n";
}

void TestReverts::restoresOnlyTheNamedSetting()
{
    QFETCH(const QString, path);
    QFETCH(const QString, reference);
    QFETCH(const QString, current);
    QFETCH(const QString, name);
    QFETCH(const QString, expected);
    const TextFormat format = formatOfFile(path, reference.toUtf8());
    const QStringList names = name.split(u'|', Qt::SkipEmptyParts);
    const auto reverted = withSettingsReverted(current.toUtf8(), reference.toUtf8(), format, names);
    QCOMPARE(reverted.value_or("refused"), expected.toUtf8());
    QCOMPARE(withSettingsReverted(*reverted, reference.toUtf8(), format, names).error().code,
             ErrorCode::NothingToDo);
}

void TestReverts::neverWritesThePlaceholderOfASecret()
{
    const QByteArray reference = "token: withheld\nport: 1\n";
    const QByteArray onNode = "token: s3cret\nport: 2\n";
    QCOMPARE(withSettingsReverted(onNode, reference, TextFormat::Yaml, {u"port"_s}).value_or(""),
             "token: s3cret\nport: 1\n");
    QVERIFY(!withSettingsReverted(onNode, reference, TextFormat::Yaml, {u"token"_s}));
    QVERIFY(!withSettingsReverted("port: 2\n", reference, TextFormat::Yaml, {u"token"_s}));
    QVERIFY(!withSettingsReverted("a {\n}\n", "a {\n  sql # withheld\n}\n", TextFormat::Lines, {u"a sql"_s}));
    QVERIFY(!fieldReverts(uR"({"a":"b"})"_s, uR"({"a":"withheld"})"_s, {u"a"_s}));
}

void TestReverts::restoresFieldsOfAnObject()
{
    const QString before = uR"({"spec":{"replicas":1,"containers":[{"name":"web","image":"web:1"}]}})"_s;
    const QString now =
        uR"({"spec":{"replicas":3,"containers":[{"name":"new"},{"name":"web","image":"web:2"}]}})"_s;
    const auto changes = fieldReverts(now, before, {u"spec.containers[web].image"_s}).value();
    QCOMPARE(changes.size(), 1);
    QCOMPARE(changes.first().path.join(u'/'), u"spec/containers/1/image");
    QCOMPARE(changes.first().to, R"("web:1")");
    // A case keeps only some fields of a container, so it cannot bring one back.
    QVERIFY(!fieldReverts(uR"({"spec":{"containers":[{"name":"new"}]}})"_s, before,
                          {u"spec.containers[web].image"_s}));
}

void TestReverts::anErrorNamesAChange_data()
{
    QTest::addColumn<QString>("name");
    QTest::addColumn<QString>("after");
    QTest::addColumn<QString>("message");
    QTest::addColumn<bool>("isStrong");
    QTest::newRow("another spelling") << "imageGCHighThresholdPercent"
                                      << "60"
                                      << "invalid --image-gc-high-threshold-percent" << true;
    QTest::newRow("the new value") << "server"
                                   << "https://10.0.0.9:6443"
                                   << "dial tcp 10.0.0.9:6443: no route to host" << true;
    QTest::newRow("a longer address") << "server"
                                      << "10.0.0.9"
                                      << "dial tcp 10.0.0.91:6443: no route to host" << false;
    QTest::newRow("a common word") << "runtime.enabled"
                                   << "false"
                                   << "container runtime is down: enabled=false" << false;
}

void TestReverts::anErrorNamesAChange()
{
    QFETCH(const QString, name);
    QFETCH(const QString, after);
    QFETCH(const QString, message);
    QFETCH(const bool, isStrong);
    const ObjectChange change{{ObjectKind::Setting, name, u"/etc/a.yaml"_s}, name, {}, after, {}};
    QCOMPARE(mentionOf(change, message) == Mention::Strong, isStrong);
}

void TestReverts::aKindOfMessageHasNoValues()
{
    const QString kind = messageKindOf(
        R"(cp1 kubelet[7]: E0104 01:02:03.4 7 a.go:1] "Failed to sync" pod="a/b-1" ip=10.0.0.1)");
    QCOMPARE(messageKindOf(
                 R"(w1 kubelet[9]: E0105 09:08:07.6 9 a.go:1] "Failed to sync" pod="c/d-2" ip=10.0.0.2)"),
             kind);
    QVERIFY(messageKindOf(R"(cp1 kubelet[7]: E0104 01:02:03.4 7 a.go:1] "Failed to start" pod="a/b-1")")
            != kind);
}

QTEST_GUILESS_MAIN(TestReverts)

} // namespace tst_reverts

#include "tst_reverts.moc"
