// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "core/json.h"
#include "kube/extractor.h"
#include "kube/kinds.h"
#include "kube/store.h"

#include <QTest>

namespace tst_apiobjects {

using namespace gordian;
using namespace gordian::kube;
using namespace Qt::StringLiterals;

// It comes first, because moc misreads raw strings.
class TestApiObjects : public QObject {
    Q_OBJECT

private slots:
    void everyFormatGivesTheSameLine_data();
    void everyFormatGivesTheSameLine();
    void otherTextIsLeftAlone_data();
    void otherTextIsLeftAlone();
    void anotherGroupIsOnlyCounted();
    void aCutListProvesNoAbsence_data();
    void aCutListProvesNoAbsence();
    void aLongListLosesNoObject();
    void errorsBesideObjectsStay();
    void quantities_data();
    void quantities();
    void selectors_data();
    void selectors();
    void tolerations();
};

namespace {

const QByteArray kPod =
    R"({"metadata": {"name": "web", "namespace": "shop", "uid": "1", "annotations": {"a": "planted"}},
  "spec": {"containers": [{"name": "a]}\"", "args": ["planted"], "env": [{"name": "A", "value": "planted"}]}]}})";
const QByteArray kYamlPod =
    "apiVersion: v1\nkind: Pod\nmetadata:\n  name: web\n  namespace: shop\n  uid: \"1\"\n  annotations: {a: "
    "planted}\n"
    "spec:\n  containers:\n  - name: 'a]}\"'\n    env:\n    - {name: A, value: planted}\n";
const Ref kRef{u"Pod"_s, u"shop"_s, u"web"_s};

struct Extracted {
    QByteArray objects;
    QByteArray rest;
};

Extracted extracted(const QByteArray &text, qsizetype blockSize = 4096)
{
    Extractor extractor;
    QByteArray rest;
    for (qsizetype at = 0; at < text.size(); at += blockSize) {
        rest += extractor.add(text.mid(at, blockSize));
    }
    rest += extractor.finish();
    return {extractor.objects(), rest};
}

Json json(const QByteArray &text)
{
    return parseJson(text).value();
}

} // namespace

void TestApiObjects::everyFormatGivesTheSameLine_data()
{
    QTest::addColumn<QByteArray>("text");
    const QByteArray withKind = R"({"kind": "Pod",)" + kPod.mid(1);
    const QByteArray item = "- " + QByteArray(kYamlPod).replace("\n", "\n  ").trimmed() + '\n';
    QTest::newRow("one object") << withKind;
    QTest::newRow("kubectl's list") << QByteArray("{\n  \"items\": [\n    " + withKind
                                                  + "\n  ],\n  \"kind\": \"List\"\n}");
    QTest::newRow("the API server's list")
        << QByteArray(R"({"kind":"PodList","metadata":{},"items":[)" + kPod + "]}");
    QTest::newRow("a bare array") << QByteArray("[\n" + kPod + "\n]");
    QTest::newRow("YAML") << kYamlPod;
    QTest::newRow("YAML from Windows") << QByteArray(kYamlPod).replace("\n", "\r\n");
    QTest::newRow("a YAML list") << QByteArray("apiVersion: v1\nitems:\n" + item
                                               + "kind: List\nmetadata: {}\n");
}

void TestApiObjects::everyFormatGivesTheSameLine()
{
    QFETCH(const QByteArray, text);
    const QByteArray line = storedLine(json(kPod), *kindNamed(u"po"_s));
    QVERIFY(line.contains("shop") && !line.contains("planted"));
    for (const qsizetype blockSize : {1, 7, 4096}) {
        const Extracted found = extracted("$ kubectl get\n" + text + "\nE0101 an error\n", blockSize);
        QCOMPARE(found.objects, line);
        QCOMPARE(found.rest.simplified(), "$ kubectl get E0101 an error");
    }
}

void TestApiObjects::otherTextIsLeftAlone_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::newRow("a manifest") << QByteArray(kYamlPod).replace("uid: \"1\"", "creationTimestamp: null");
    QTest::newRow("a name that is an option") << QByteArray(kYamlPod).replace("name: web", "name: --all");
    QTest::newRow("a JSON log") << QByteArray("{\"level\":\"warn\"}\n{\"level\":\"cut\n[preflight] a\n{\n");
    QTest::newRow("a pod's log in a dump")
        << QByteArray("==== START logs for a\n" + kYamlPod + "==== END logs for a\n");
    QTest::newRow("a long line") << QByteArray("{\"a\":\"" + QByteArray(9'000'000, 'x') + "\"}\n");
}

void TestApiObjects::otherTextIsLeftAlone()
{
    QFETCH(const QByteArray, text);
    const Extracted found = extracted(text);
    QCOMPARE(found.objects, "");
    QVERIFY(found.rest == text);
}

void TestApiObjects::anotherGroupIsOnlyCounted()
{
    const QByteArray text = QByteArray(kYamlPod).replace("v1", "example.com/v1");
    const Extracted found = extracted(text);
    const Store store(found.objects);
    QVERIFY(store.isEmpty() && found.rest == text);
    QCOMPARE(store.uncheckedKinds(), (QMap<QString, int>{{QStringLiteral("Pod.example.com"), 1}}));
}

void TestApiObjects::aCutListProvesNoAbsence_data()
{
    QTest::addColumn<QByteArray>("end");
    QTest::addColumn<bool>("isCut");
    QTest::newRow("whole") << QByteArray("]}") << false;
    QTest::newRow("cut off") << QByteArray(R"(,{"metadata":{"na)") << true;
    QTest::newRow("the first page") << QByteArray(R"(],"metadata":{"continue":"x"}})") << true;
}

void TestApiObjects::aCutListProvesNoAbsence()
{
    QFETCH(const QByteArray, end);
    QFETCH(const bool, isCut);
    const Store store(extracted(R"({"kind":"PodList","items":[)" + kPod + end).objects);
    QVERIFY(store.find(kRef));
    QVERIFY(store.listing(u"Pod"_s, u"shop"_s) == (isCut ? Listing::Unknown : Listing::Partial));
    QCOMPARE(store.unfinishedLists(), QStringList(isCut ? 1 : 0, u"pods"_s));
}

void TestApiObjects::aLongListLosesNoObject()
{
    constexpr int kCount = 5000;
    QByteArrayList pods;
    for (int i = 0; i < kCount; ++i) {
        pods.append(kPod.simplified().replace("web", "web-" + QByteArray::number(i)));
    }
    const Extracted found = extracted(R"({"kind":"PodList","items":[)" + pods.join(',') + "]}");
    QCOMPARE(Store(found.objects).all(u"Pod"_s).size(), kCount);
    QCOMPARE(found.rest, "");
}

void TestApiObjects::errorsBesideObjectsStay()
{
    QCOMPARE(extracted(kYamlPod + "\nerror: Unauthorized\n").rest, "error: Unauthorized\n");
    const QByteArray other =
        R"({"kind":"Certificate","metadata":{},"status":{"conditions":[{"message":"x509"}]}})";
    QVERIFY(extracted(R"({"items":[)" + kPod + ',' + other + "]}").rest.contains("x509"));
}

void TestApiObjects::quantities_data()
{
    QTest::addColumn<double>("value");
    const std::pair<const char *, double> rows[] = {{"2", 2},        {"250m", 0.25}, {"1.5Gi", 1610612736},
                                                    {"129M", 129e6}, {"5k", 5000},   {"1Ki", 1024},
                                                    {"12e6", 12e6},  {"Gi", 0},      {"nan", 0},
                                                    {"1X", 0}};
    for (const auto &[text, value] : rows) {
        QTest::newRow(text) << value;
    }
}

void TestApiObjects::quantities()
{
    QTEST(quantityOf(QTest::currentDataTag()), "value");
}

void TestApiObjects::selectors_data()
{
    QTest::addColumn<QByteArray>("comparison");
    QTest::addColumn<QByteArray>("key");
    QTest::addColumn<bool>("matches");
    const std::tuple<const char *, const char *, bool> rows[] = {
        {"In", "cores", true},      {"In", "other", false},    {"NotIn", "cores", false},
        {"NotIn", "other", true},   {"Exists", "cores", true}, {"DoesNotExist", "cores", false},
        {"Gt", "cores", true},      {"Lt", "cores", false},    {"Lt", "other", false},
        {"Unheard", "cores", false}};
    for (const auto &[comparison, key, matches] : rows) {
        QTest::addRow("%s %s", key, comparison) << QByteArray(comparison) << QByteArray(key) << matches;
    }
}

void TestApiObjects::selectors()
{
    QFETCH(const QByteArray, comparison);
    QFETCH(const QByteArray, key);
    const Json selector = json(R"({"nodeSelectorTerms": [{}, {"matchExpressions": [{"key": ")" + key
                               + R"(", "operator": ")" + comparison + R"(", "values": ["4", "8"]}]}]})");
    QTEST(matchesNode(selector, u"w1"_s, {{u"cores"_s, u"8"_s}}), "matches");
}

void TestApiObjects::tolerations()
{
    const Json taint = json(R"({"key": "pool", "value": "gpu", "effect": "NoSchedule"})");
    const auto isTolerated = [&](const QByteArray &toleration) {
        return tolerates({json(toleration)}, taint);
    };
    QVERIFY(isTolerated(R"({"operator": "Exists"})"));
    QVERIFY(isTolerated(R"({"key": "pool", "value": "gpu"})"));
    QVERIFY(!isTolerated(R"({"key": "pool", "value": "cpu"})"));
    QVERIFY(!isTolerated(R"({"key": "pool", "operator": "Exists", "effect": "NoExecute"})"));
}

QTEST_GUILESS_MAIN(TestApiObjects)

} // namespace tst_apiobjects

#include "tst_apiobjects.moc"
