// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Plans for API objects, from what kubectl prints. The lab applies them to a real API server.

#include "core/json.h"
#include "fix/edit/apiedit.h"
#include "fix/requiredpaths.h"

#include <QTest>

namespace tst_apiedit {

using namespace gordian;
using namespace Qt::StringLiterals;

namespace {

const QByteArray kUid = "0e3bd4f1-5a0c-4f0e-9d53-6f1f8f4f7a21";
const QByteArray kTaints = R"([
    [
        {"effect": "NoSchedule", "key": "node-role.kubernetes.io/control-plane"},
        {"effect": "NoSchedule", "key": "maintenance", "value": "true"}
    ]
]
<end>
)";

Action editOf(const QString &object, const TextChange &change, const QStringList &field = {})
{
    Action action;
    action.kind = Action::Kind::ApiEdit;
    action.command = u"kubectl"_s;
    action.apiObject = object;
    action.field = field;
    action.changes = {change};
    return action;
}

Action withoutTaint(const char *key)
{
    return editOf(
        u"node/w1"_s,
        {TextChange::Kind::RemoveItem, {u"spec"_s, u"taints"_s}, compactJson({{"key", key}}), {}, {}});
}

Action forwardingTo(const QByteArray &server)
{
    return editOf(u"kube-system/configmap/coredns"_s,
                  {TextChange::Kind::Replace, {}, "forward . " + server, {}, uR"(forward \. \S+)"_s},
                  {u"data"_s, u"Corefile"_s});
}

/// The argument of the last kubectl patch.
Json patchIn(const QString &command)
{
    return parseJson(command.section(u"-p '"_s, -1).section(u'\'', 0, 0).toUtf8()).value_or(Json());
}

Json nodeWith(const Json &taints, const QByteArray &uid = kUid)
{
    return {{"metadata", {{"uid", uid.toStdString()}}}, {"spec", {{"taints", taints}}}};
}

} // namespace

class TestApiEdit : public QObject {
    Q_OBJECT

private slots:
    void anItemIsFoundByItsName()
    {
        const QStringList path{u"spec"_s, u"containers"_s, u"[web]"_s, u"ports"_s, u"[0]"_s, u"name"_s};
        const Action named = editOf(u"shop/pod/a"_s, {TextChange::Kind::SetSetting, path, "80", {}, {}});
        QVERIFY(apiItemsQueryOf(named).contains(u"{range .spec.containers[*]}"));
        QCOMPARE(withItemResolved(named, "log,\n").error().detail, u"there is no item spec.containers[web]");
        const Action inner = withItemResolved(named, "log,web,\n").value();
        QVERIFY(apiItemsQueryOf(inner).contains(u"{range .spec.containers[1].ports[*]}"));
        const Action resolved = withItemResolved(inner, "http,\n").value();
        QCOMPARE(apiItemsQueryOf(resolved), QString());
        const Json last =
            patchIn(plannedApiEdit(resolved, kUid + "\n[\"http\"]\n<end>\n").value().action.command).back();
        QCOMPARE(compactJson(last),
                 R"({"op":"replace","path":"/spec/containers/1/ports/0/name","value":"80"})");
    }

    void aTypedValueGetsTheTypeOfItsField()
    {
        const auto valueFor = [](const QString &field, const char *text, const QByteArray &old) {
            const Action set =
                editOf(u"shop/a/b"_s, {TextChange::Kind::SetSetting, field.split(u'.'), text, {}, {}});
            return compactJson(
                patchIn(plannedApiEdit(set, kUid + '\n' + old + "\n<end>\n").value().action.command)
                    .back()["value"]);
        };
        QCOMPARE(valueFor(u"spec.replicas"_s, "2", "[0]"), "2");
        QCOMPARE(valueFor(u"spec.targetPort"_s, "8080", R"(["http"])"), "8080");
        QCOMPARE(valueFor(u"metadata.labels.ready"_s, "true", "[]"), R"("true")");
        QCOMPARE(valueFor(u"spec.verbs"_s, "list, watch", R"([["list"]])"), R"(["list","watch"])");
        QCOMPARE(valueFor(u"spec.taints.[a]"_s, R"({"key": "a"})", R"([[{"key": "b"}]])"),
                 R"([{"key":"b"},{"key":"a"}])");
    }

    void undoRestoresAFieldThatTheServerDropped()
    {
        const Action resume = editOf(u"shop/deployment/web"_s,
                                     {TextChange::Kind::Set, {u"spec"_s, u"paused"_s}, "false", {}, {}});
        const Json undo = patchIn(plannedApiEdit(resume, kUid + "\n[true]\n<end>\n").value().action.undo);
        QVERIFY(undo.at(1).at("value").is_null());
        QCOMPARE(compactJson(undo.at(2)),
                 QByteArray("{\"op\":\"add\",\"path\":\"/spec/paused\",\"value\":true}"));
    }

    void patchAndUndoAreInverse()
    {
        const auto planned = plannedApiEdit(withoutTaint("maintenance"), kUid + "\n" + kTaints);
        QVERIFY(planned && !planned->isDone && planned->action.risk.isEmpty());
        const Json taints = parseJson(kTaints.chopped(6))->front();
        const Json patched = nodeWith(taints).patch(patchIn(planned->action.command));
        QVERIFY(patched == nodeWith(Json::array({taints.front()})));
        QVERIFY(patched.patch(patchIn(planned->action.undo)) == nodeWith(taints));
        QVERIFY(planned->action.check.endsWith(u"--dry-run=server"));
        QVERIFY2(planned->diff.contains(R"(-        "key": "maintenance")"), planned->diff);
    }

    void patchFailsOnAnotherObjectOrValue()
    {
        const Json patch =
            patchIn(plannedApiEdit(withoutTaint("maintenance"), kUid + "\n" + kTaints)->action.command);
        const Json taints = parseJson(kTaints.chopped(6))->front();
        QVERIFY_THROWS_EXCEPTION(Json::other_error, (void)nodeWith(taints, "another").patch(patch));
        QVERIFY_THROWS_EXCEPTION(Json::other_error,
                                 (void)nodeWith(Json::array({taints.back()})).patch(patch));
    }

    void nothingToDoIfTheValueIsRight()
    {
        QVERIFY(plannedApiEdit(withoutTaint("other"), kUid + "\n" + kTaints)->isDone);
        QVERIFY(plannedApiEdit(withoutTaint("other"), kUid + "\n[]\n<end>\n")->isDone);
    }

    void editsTextAndKeepsItsEnd()
    {
        const auto planned = plannedApiEdit(forwardingTo("/etc/resolv.conf"),
                                            kUid + "\n.:53 {\n  forward . 10.0.0.9\n}\n<end>\n");
        QCOMPARE(textAt(patchIn(planned->action.command).back(), "value"),
                 u".:53 {\n  forward . /etc/resolv.conf\n}\n");
        QVERIFY(planned->action.command.startsWith(u"kubectl -n kube-system get configmap/coredns"));
        QVERIFY(!neededBy(planned->action.command).contains("/etc/resolv.conf"));
    }

    void namesWhatMayOverwriteIt()
    {
        const auto planned = plannedApiEdit(withoutTaint("maintenance"), kUid + " Helm    \n" + kTaints);
        QVERIFY(planned->action.risk.in(u"en"_s).contains(u"managed by Helm,"));
        QVERIFY(planned->action.risk.in(u"ru"_s).contains(u"управляет Helm,"));
    }

    void refusesWhatItCannotWriteBack()
    {
        QVERIFY(!plannedApiEdit(forwardingTo("a"), kUid + "\nforward . b\npassword withheld\n<end>\n"));
        QVERIFY(!plannedApiEdit(forwardingTo("a"),
                                "Error from server (NotFound): configmaps \"coredns\" not found\n"));
        QVERIFY(!plannedApiEdit(forwardingTo("a"), kUid + "\nforward . b\n"));
    }
};

QTEST_GUILESS_MAIN(TestApiEdit)

} // namespace tst_apiedit

#include "tst_apiedit.moc"
