// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// gordianctl opens, resumes and rolls back the fixes that a release has stored, also after damage to their
// journals. The node is this machine, with a private /var/lib and /run, and without a network.

#include "../cli/gordianctlrun.h"
#include "support/skip.h"
#include "support/sourcetree.h"

#include <QDir>
#include <QtTest>

#include <unistd.h>

#include <functional>

namespace tst_fixjournals {

using namespace Qt::StringLiterals;

namespace {

using Damage = std::function<QByteArray(QByteArray)>;

const auto kBefore = "config.toml: [scene]\nswitch = false\ncount: 0\nold.conf: old\n"_ba;
const auto kAfter = "config.toml: [scene]\nswitch = true\ncount: 1\nnew.conf: new\n"_ba;

/// A workstation and its node, as in tests/data/stored/1.0.0/fixes.
class StoredFix {
public:
    explicit StoredFix(const QString &name)
    {
        const QString data = m_home.path(u".local/share/gordian/gordian"_s);
        QDir().mkpath(data);
        QProcess::execute(
            u"tar"_s,
            {u"-xzf"_s, inSources("tests/data/stored/1.0.0/fixes/") + name + u".tar.gz"_s, u"-C"_s, data});
        id = QDir(data + u"/fixes"_s).entryList(QDir::Files).value(0).section(u'.', 0, 0);
    }

    RunResult fix(const QStringList &words) const
    {
        const QString script = u"mount --bind \"$0\" /var/lib && mount -t tmpfs tmpfs /run && exec \"$@\""_s;
        return m_home.runUnder(
            {u"unshare"_s, u"-mn"_s, u"sh"_s, u"-c"_s, script, m_home.path(inData(u"node"_s))},
            QStringList{u"fix"_s} + words, {}, 300);
    }
    QString journal() const { return u"fixes/%1.journal"_s.arg(id); }
    QString onNode(const QString &file) const { return u"node/gordian/fixes/%1/%2"_s.arg(id, file); }
    QByteArray contents(const QString &file) const { return m_home.contents(inData(file)); }
    void damage(const QString &file, const Damage &how) const
    {
        m_home.write(inData(file), how(contents(file)));
    }
    bool has(const QString &file) const { return QFile::exists(m_home.path(inData(file))); }
    /// The files that the fix is about.
    QByteArray scene() const
    {
        QByteArray all;
        for (const QString &name :
             QDir(m_home.path(inData(u"node/scene"_s))).entryList(QDir::Files | QDir::Hidden)) {
            all += name.toUtf8() + ": " + contents(u"node/scene/"_s + name);
        }
        return all;
    }

    QString id;

private:
    static QString inData(const QString &file) { return u".local/share/gordian/gordian/"_s + file; }

    Gordianctl m_home;
};

/// Lines count from 1. With `extra`, the zeros also cover that many bytes from the line end on.
Damage zeroed(int line, int extra = 0)
{
    return [=](QByteArray text) {
        const QByteArrayList lines = text.split('\n');
        const qsizetype start = line == 1 ? 0 : lines.first(line - 1).join('\n').size() + 1;
        const qsizetype length = lines.at(line - 1).size() + extra;
        return text.replace(start, length, QByteArray(length, '\0'));
    };
}

Damage cutAfter(int line, int extra = 0)
{
    return [=](const QByteArray &text) {
        return text.left(text.split('\n').first(line).join('\n').size() + 1 + extra);
    };
}

Damage replacedBy(const QByteArray &other)
{
    return [=](const QByteArray &) { return other; };
}

} // namespace

class TestFixJournals : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void rollsBackAStoredFix_data();
    void rollsBackAStoredFix();
    void resumesAStoredFix();
    void recoversLostRecordsFromTheNode_data();
    void recoversLostRecordsFromTheNode();
    void recoversALostPlanFromTheNode_data();
    void recoversALostPlanFromTheNode();
    void keepsTheRecordsAfterADamagedOne();
    void aTornLastLineIsNoDamage();
    void survivesDamageToBothJournals();
    void reportsAPlanThatIsLostOnTheNodeToo();
};

void TestFixJournals::initTestCase()
{
    if (geteuid() != 0 || QProcess::execute(u"unshare"_s, {u"-mn"_s, u"true"_s}) != 0) {
        SKIP_OR_FAIL("needs root and namespaces");
    }
}

void TestFixJournals::rollsBackAStoredFix_data()
{
    QTest::addColumn<int>("status");
    QTest::newRow("applied") << 0;
    QTest::newRow("interrupted") << 3;
}

void TestFixJournals::rollsBackAStoredFix()
{
    const StoredFix stored(QString::fromLatin1(QTest::currentDataTag()));
    const RunResult status = stored.fix({u"status"_s, stored.id});
    QTEST(status.code, "status");
    QVERIFY2(status.out.contains("switch = true") && !status.all().contains("damaged"), status.all());
    QVERIFY(stored.scene() != kBefore);

    const RunResult rolledBack = stored.fix({u"rollback"_s, stored.id});
    QVERIFY2(rolledBack.code == 0, rolledBack.all());
    QCOMPARE(stored.scene(), kBefore);
    QVERIFY(!stored.has(u"node/gordian"_s));
    QVERIFY(!stored.has(stored.journal() + u".damaged-1"_s));
}

void TestFixJournals::resumesAStoredFix()
{
    const StoredFix stored(u"interrupted"_s);
    const RunResult resumed = stored.fix({u"resume"_s, stored.id});
    QVERIFY2(resumed.code == 0, resumed.all());
    QCOMPARE(stored.scene(), kAfter);
    QCOMPARE(stored.fix({u"rollback"_s, stored.id}).code, 0);
    QCOMPARE(stored.scene(), kBefore);
}

void TestFixJournals::recoversLostRecordsFromTheNode_data()
{
    QTest::addColumn<QString>("name");
    QTest::addColumn<Damage>("damage");
    QTest::addColumn<bool>("isVisible");
    QTest::addColumn<QString>("verb");
    for (const QString &verb : {u"rollback"_s, u"resume"_s}) {
        const auto add = [&](const char *what, const QString &name, const Damage &damage, bool isVisible) {
            QTest::addRow("%s, %s", what, qPrintable(verb)) << name << damage << isVisible << verb;
        };
        add("line 2 zeroed", u"interrupted"_s, zeroed(2), true);
        add("line 2 of an applied fix zeroed", u"applied"_s, zeroed(2), true);
        add("the start of a step zeroed", u"interrupted"_s, zeroed(4), true);
        add("a block zeroed", u"applied"_s, zeroed(3, 600), true);
        add("cut after the plan", u"interrupted"_s, cutAfter(1), true);
        add("cut in line 2", u"applied"_s, cutAfter(1, 20), true);
        // These two look like a crash, after which the later steps would not have run.
        add("cut after the first step", u"applied"_s, cutAfter(6), false);
        add("cut in line 3", u"interrupted"_s, cutAfter(2, 20), false);
    }
}

void TestFixJournals::recoversLostRecordsFromTheNode()
{
    QFETCH(const QString, name);
    QFETCH(const Damage, damage);
    QFETCH(const QString, verb);
    const StoredFix stored(name);
    stored.damage(stored.journal(), damage);
    const QByteArray damaged = stored.contents(stored.journal());

    const RunResult status = stored.fix({u"status"_s});
    QVERIFY2(status.code == 3 && status.out.contains(stored.id.toUtf8()), status.all());
    QTEST(status.out.contains("unfinished (journal damaged)"), "isVisible");

    const RunResult done = stored.fix({verb, stored.id});
    QVERIFY2(done.code == 0, done.all());
    QCOMPARE(stored.scene(), verb == u"resume" ? kAfter : kBefore);
    QCOMPARE(stored.contents(stored.journal() + u".damaged-1"_s), damaged);
    const RunResult after = stored.fix({u"status"_s});
    QVERIFY2(after.code == 0 && !after.all().contains("damaged"), after.all());
    if (verb == u"resume") {
        QCOMPARE(stored.fix({u"rollback"_s, stored.id}).code, 0);
        QCOMPARE(stored.scene(), kBefore);
    }
}

void TestFixJournals::recoversALostPlanFromTheNode_data()
{
    QTest::addColumn<Damage>("damage");
    QTest::newRow("cut to 500 bytes") << Damage([](const QByteArray &text) { return text.left(500); });
    QTest::newRow("empty") << replacedBy({});
    QTest::newRow("garbage") << replacedBy("\x7f\xff{\n\n}\n[1]\n{\"what\":\x01");
    QTest::newRow("the plan zeroed") << zeroed(1);
    QTest::newRow("one word of the plan changed")
        << Damage([](QByteArray text) { return text.replace("sleep 1", "sleep 2"); });
}

void TestFixJournals::recoversALostPlanFromTheNode()
{
    QFETCH(const Damage, damage);
    const StoredFix stored(u"interrupted"_s);
    stored.damage(stored.journal(), damage);
    const QByteArray damaged = stored.contents(stored.journal());

    const RunResult status = stored.fix({u"status"_s});
    QVERIFY2(status.code == 3 && status.out.contains(stored.id.toUtf8())
                 && status.out.contains("unfinished (journal damaged)"),
             status.all());
    QVERIFY(stored.fix({u"status"_s, u"--json=-"_s}).out.contains("\"damaged\": true"));
    for (const QString &verb : {u"rollback"_s, u"resume"_s, u"status"_s}) {
        const RunResult refused = stored.fix({verb, stored.id});
        QVERIFY2(refused.code == 3 && refused.err.contains("gordianctl fix adopt NODE"), refused.all());
    }

    const RunResult adopted = stored.fix({u"adopt"_s, u"--local"_s});
    QVERIFY2(adopted.out.contains("scene-switch-on"), adopted.all());
    QCOMPARE(stored.contents(stored.journal() + u".damaged-1"_s), damaged);
    const RunResult rolledBack = stored.fix({u"rollback"_s, stored.id});
    QVERIFY2(rolledBack.code == 0, rolledBack.all());
    QCOMPARE(stored.scene(), kBefore);
    QCOMPARE(stored.fix({u"status"_s}).code, 0);
}

void TestFixJournals::keepsTheRecordsAfterADamagedOne()
{
    const StoredFix stored(u"applied"_s);
    QStringList others = QString::fromUtf8(stored.fix({u"status"_s, stored.id}).out).split(u'\n');
    QCOMPARE(others.removeIf([](const QString &line) { return line.endsWith(u"Step 1: backup created"); }),
             1);
    // With its line end, so that it runs into the next record.
    stored.damage(stored.journal(), zeroed(5, 1));
    const RunResult status = stored.fix({u"status"_s, stored.id});
    QVERIFY2(status.code == 3 && status.err.contains("Unreadable records: 1."), status.all());
    QCOMPARE(QString::fromUtf8(status.out).split(u'\n'), others);
}

void TestFixJournals::aTornLastLineIsNoDamage()
{
    const StoredFix stored(u"applied"_s);
    stored.damage(stored.journal(), [](const QByteArray &text) { return text + R"({"at":"20)"; });
    for (const QString &verb : {u"resume"_s, u"rollback"_s}) {
        const RunResult status = stored.fix({u"status"_s});
        QVERIFY2(status.code == 0 && !status.all().contains("damaged"), status.all());
        QCOMPARE(stored.scene(), kAfter);
        QCOMPARE(stored.fix({verb, stored.id}).code, 0);
    }
    QCOMPARE(stored.scene(), kBefore);
    QVERIFY(!stored.fix({u"status"_s}).all().contains("damaged"));
}

// The backups and the records of commands still show which steps have begun.
void TestFixJournals::survivesDamageToBothJournals()
{
    const StoredFix stored(u"applied"_s);
    stored.damage(stored.journal(), cutAfter(1));
    stored.damage(stored.onNode(u"journal"_s), replacedBy(QByteArray(100, '\0')));
    const RunResult rolledBack = stored.fix({u"rollback"_s, stored.id});
    QVERIFY2(rolledBack.code == 0, rolledBack.all());
    QCOMPARE(stored.scene(), kBefore);
}

void TestFixJournals::reportsAPlanThatIsLostOnTheNodeToo()
{
    const StoredFix stored(u"interrupted"_s);
    stored.damage(stored.journal(), replacedBy({}));
    stored.damage(stored.onNode(u"plan.json"_s), replacedBy({}));
    const RunResult adopted = stored.fix({u"adopt"_s, u"--local"_s});
    QVERIFY2(adopted.code == 3 && adopted.err.contains(stored.id.toUtf8() + "/plan.json"), adopted.all());
    QVERIFY(stored.has(stored.onNode(u"backup/0.0"_s)));

    QCOMPARE(stored.fix({u"status"_s}).code, 3);
    QCOMPARE(stored.fix({u"abandon"_s, stored.id}).code, 0);
    const RunResult status = stored.fix({u"status"_s});
    QVERIFY2(status.code == 0 && status.out.contains("journal damaged"), status.all());
}

QTEST_GUILESS_MAIN(TestFixJournals)

} // namespace tst_fixjournals

#include "tst_fixjournals.moc"
