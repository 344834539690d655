// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Plan hash: equal for identical changes, different otherwise.

#include "core/fixing/fixfields.h"
#include "fix/journal.h"
#include "support/sourcetree.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

#include <functional>

namespace tst_plan {

using namespace gordian;

namespace {

Plan restartOf(const QString &unitState)
{
    Plan plan;
    plan.id = QStringLiteral("p");
    plan.node.id = QStringLiteral("n1");
    plan.node.endpoint.host = QStringLiteral("cp1");
    PlannedAction restart;
    restart.action.kind = Action::Kind::Unit;
    restart.action.unit = QStringLiteral("kubelet");
    restart.action.verb = QStringLiteral("restart");
    restart.unitState = unitState;
    plan.actions = {restart};
    return plan;
}

template <typename T> void alter(T &value)
{
    if constexpr (std::is_same_v<T, bool>) {
        value = !value;
    } else if constexpr (std::is_scalar_v<T>) {
        value = T(int(value) + 1);
    } else if constexpr (std::is_same_v<T, LocalizedText>) {
        value.byLanguage.insert(QStringLiteral("en"), QStringLiteral("other"));
    } else {
        value.push_back(typename T::value_type());
    }
}

} // namespace

class TestPlan : public QObject {
    Q_OBJECT

private slots:
    void hashCoversUnitState_data();
    void hashCoversUnitState();
    void planRoundTripsThroughJson();
    void storedPlanSerializesUnchanged();
    void journalOfAnotherVersionIsLeftIntact();
    void hashCoversEveryActionField();
    void schemaMatchesRecords();
    void rejectsInvalidPlan_data();
    void rejectsInvalidPlan();
};

void TestPlan::hashCoversUnitState_data()
{
    QTest::addColumn<QString>("other");
    QTest::addColumn<bool>("same");
    QTest::newRow("between two starts") << QStringLiteral("activating enabled") << true;
    QTest::newRow("right after one failed") << QStringLiteral("failed enabled") << true;
    QTest::newRow("stopped meanwhile") << QStringLiteral("inactive enabled") << false;
    QTest::newRow("disabled meanwhile") << QStringLiteral("active disabled") << false;
    QTest::newRow("masked meanwhile") << QStringLiteral("inactive masked") << false;
}

void TestPlan::hashCoversUnitState()
{
    QFETCH(QString, other);
    QFETCH(bool, same);
    QCOMPARE(hashOf(restartOf(other)) == hashOf(restartOf(QStringLiteral("active enabled"))), same);
}

// Rollback restores the recorded state.
void TestPlan::planRoundTripsThroughJson()
{
    const auto back = planFromJson(planToJson(restartOf(QStringLiteral("failed enabled"))));
    QVERIFY(back.has_value());
    QCOMPARE(back->actions.first().unitState, QStringLiteral("failed enabled"));
}

// A fix left unfinished must still roll back after an update: its hash covers these exact bytes.
void TestPlan::storedPlanSerializesUnchanged()
{
    QFile file(inSources("tests/data/fix/plan.json"));
    QVERIFY(file.open(QIODevice::ReadOnly));
    const QByteArray json = file.readAll().trimmed();
    const auto plan = planFromJson(json);
    QVERIFY2(plan, plan ? "" : qPrintable(plan.error().detail));
    QCOMPARE(planToJson(*plan), json);
}

void TestPlan::journalOfAnotherVersionIsLeftIntact()
{
    Plan plan = restartOf({});
    plan.fix.id = QStringLiteral("restart");
    // Its last line is incomplete, which resuming would truncate.
    const QByteArray text = planToJson(plan).replace("\"fix\":", "\"other\":") + "\n{\"at\":";
    const QTemporaryDir directory;
    QFile file(directory.filePath(QStringLiteral("p.journal")));
    QVERIFY(file.open(QIODevice::ReadWrite | QIODevice::Unbuffered) && file.write(text) == text.size());
    const FixRun listed = fixRunsIn(directory.path()).value(0);
    QVERIFY(listed.isPlanLost && listed.isUnfinished());
    QCOMPARE(Journal::resume(directory.path(), plan.id).error().code, ErrorCode::Malformed);
    QVERIFY(file.seek(0));
    QCOMPARE(file.readAll(), text);
}

void TestPlan::hashCoversEveryActionField()
{
    forEachField<Action>([](auto field) {
        // Planning replaces these with what they select, print or read, in fields that are hashed.
        if (QByteArrayList{"targets", "eachFact", "generator", "sourceFile", "sourceNode", "preview"}
                .contains(field.name)) {
            return;
        }
        Plan other = restartOf({});
        alter(other.actions[0].action.*field.member);
        QVERIFY2(hashOf(other) != hashOf(restartOf({})), field.name);
    });
}

void TestPlan::schemaMatchesRecords()
{
    QFile file(inSources("resources/schema/plan.schema.json"));
    if (qEnvironmentVariableIsSet("GORDIAN_WRITE_SCHEMA") && file.open(QIODevice::WriteOnly)) {
        file.write(planSchema());
        file.close();
    }
    QVERIFY(file.open(QIODevice::ReadOnly));
    QVERIFY2(file.readAll() == planSchema(), "run this test once with GORDIAN_WRITE_SCHEMA=1");
}

// Found on a node: a valid hash does not authenticate the author.
void TestPlan::rejectsInvalidPlan_data()
{
    QTest::addColumn<Plan>("plan");
    QTest::addColumn<QString>("why");
    const QString digest = QString(64, QLatin1Char('a')) + QStringLiteral(":644:0:0");
    Plan edit = restartOf({});
    edit.actions[0].action.kind = Action::Kind::Edit;
    edit.actions[0].kept = {{QStringLiteral("/etc/x"), digest}};
    const auto row = [&edit](const char *name, const char *why,
                             const std::function<void(PlannedAction &)> &change) {
        Plan plan = edit;
        change(plan.actions[0]);
        QTest::newRow(name) << plan << QString::fromLatin1(why);
    };
    row("sound", "", [](PlannedAction &) {});
    row("no backup", "0 paths", [](PlannedAction &each) { each.kept.clear(); });
    row("backup of an unchanged file", "2 paths",
        [](PlannedAction &each) { each.kept += each.kept.first(); });
    row("incomplete backup for a command", "0 paths", [](PlannedAction &each) {
        each.action.kind = Action::Kind::Command;
        each.action.touches = {QStringLiteral("/etc/x")};
        each.kept.clear();
    });
    row("kind too large", "unknown kind", [](PlannedAction &each) { each.action.kind = Action::Kind(99); });
    row("a kind before the first", "unknown kind",
        [](PlannedAction &each) { each.action.kind = Action::Kind(-1); });
    row("a format", "unknown kind", [](PlannedAction &each) { each.action.format = TextFormat(7); });
    row("a change", "unknown kind", [](PlannedAction &each) {
        each.action.changes = {{TextChange::Kind(77), {}, {}, {}, {}}};
    });
    row("a mode", "invalid file mode", [](PlannedAction &each) { each.action.mode = 010000; });
    row("a time", "duration", [](PlannedAction &each) { each.action.seconds = -1; });
    for (const char *path : {"etc/x", "", "/etc/../root/x", "/etc//x", "/etc/x/", "//etc/x", "/etc/./x"}) {
        Plan plan = edit;
        plan.actions[0].kept[0].path = QString::fromLatin1(path);
        QTest::addRow("the path \"%s\"", path) << plan << QStringLiteral("invalid path");
    }
    row("a digest", "bad digest", [](PlannedAction &each) { each.kept[0].digest = QStringLiteral("x"); });
    row("a text too long", "size limit", [](PlannedAction &each) { each.before = QByteArray(5 << 20, 'x'); });
    Plan many = edit;
    many.actions = QVector<PlannedAction>(1000, edit.actions.first());
    QTest::newRow("too many steps") << many << QStringLiteral("1000 steps");
    Plan risk = edit;
    risk.fix.risk = FixRisk(9);
    QTest::newRow("a risk") << risk << QStringLiteral("out of range");
}

void TestPlan::rejectsInvalidPlan()
{
    QFETCH(Plan, plan);
    QFETCH(QString, why);
    const auto read = planFromJson(planToJson(plan));
    QCOMPARE(read.has_value(), why.isEmpty());
    QVERIFY2(read || (read.error().code == ErrorCode::Malformed && read.error().detail.contains(why)),
             read ? "" : qPrintable(read.error().detail));
}

QTEST_APPLESS_MAIN(TestPlan)

} // namespace tst_plan

#include "tst_plan.moc"
