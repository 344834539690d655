// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// The commands that are derived from a fix run in a real shell, and their undo restores the files.

#include "core/fixing/revision.h"
#include "report/summary/manualsteps.h"

#include <QDirIterator>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

namespace tst_manualsteps {

using namespace gordian;
using namespace Qt::StringLiterals;

static Action commandAction(const QString &command, const QString &undo = {})
{
    Action action;
    action.command = command;
    action.undo = undo;
    return action;
}

static Action fileAction(Action::Kind kind, const QString &file, const QByteArray &content = {})
{
    Action action;
    action.kind = kind;
    action.file = file;
    action.content = content;
    return action;
}

static CauseVerdict causeWith(const QVector<Action> &actions)
{
    CauseVerdict cause;
    cause.node = u"w1"_s;
    cause.steps = {{{}, u"runbook"_s, {{{u"en"_s, u"a risk"_s}}, {}}}};
    Fix &fix = cause.fixes.emplace_back();
    fix.id = u"test"_s;
    fix.node = cause.node;
    fix.actions = actions;
    return cause;
}

static QVector<FixStep> stepsOf(const CauseVerdict &cause, Via via = Via::Ssh)
{
    Case cluster;
    Node &node = cluster.nodes.emplace_back().node;
    node.id = cause.node;
    node.via = via;
    return manualSteps(cause, cluster, Phrases(u"en"_s));
}

class TestManualSteps : public QObject {
    Q_OBJECT

private slots:
    void theCommandsMakeTheChangeAndTheLastStepUndoesIt()
    {
        QCOMPARE(run(u"cd %1 && echo old >value && echo stale >stale"_s.arg(m_node.path())), 0);
        const QMap<QString, QByteArray> before = files();
        Action setValue =
            commandAction(u"echo new >%1 || exit"_s.arg(path("value")), u"echo \"$WAS\" >"_s + path("value"));
        setValue.was = u"cat "_s + path("value");
        QVector<FixStep> steps =
            stepsOf(causeWith({fileAction(Action::Kind::Place, path("new.d/a.conf"), "$x 'y'\nEOF\n"),
                               fileAction(Action::Kind::MoveToBackup, path("stale")), setValue}));
        QCOMPARE(steps.size(), 4);
        const FixStep undo = steps.takeLast();
        for (const FixStep &step : std::as_const(steps)) {
            QVERIFY2(run(step.command) == 0, qPrintable(step.command));
        }
        QCOMPARE(
            files(),
            (QMap<QString, QByteArray>{{path("new.d/a.conf"), "$x 'y'\nEOF\n"}, {path("value"), "new\n"}}));
        QVERIFY2(run(steps.first().command) != 0, "an existing file is not overwritten");
        QCOMPARE(run(steps.last().command), 0); // a second paste keeps the original value
        QCOMPARE(run(undo.command), 0);
        QCOMPARE(files(), before);
    }

    void aFailedCheckStopsTheCommandButNotTheShell()
    {
        Action action = commandAction(u"touch "_s + path("unchecked"));
        action.check = u"false || exit 1"_s;
        QCOMPARE(run(stepsOf(causeWith({action})).first().command + u"\nexit 7"_s), 7);
        QVERIFY(!QFile::exists(path("unchecked")));
    }

    void theRunbookStaysIfTheFixNeedsGordian()
    {
        const CauseVerdict plain = causeWith({commandAction(u"true"_s)});
        QCOMPARE(stepsOf(plain).first().command, u"true"_s);
        CauseVerdict withSnapshot = plain;
        withSnapshot.fixes.first().snapshotsEtcd = true;
        CauseVerdict withQuestion = plain;
        withQuestion.fixes.first().options.emplace_back();
        for (const CauseVerdict &cause :
             {withSnapshot, withQuestion, causeWith({commandAction(u"gt_trusted /a || exit"_s)}),
              causeWith({fileAction(Action::Kind::Edit, u"/a"_s)})}) {
            QCOMPARE(stepsOf(cause).first().command, u"runbook"_s);
        }
        QCOMPARE(stepsOf(plain, Via::Offline).first().command, u"runbook"_s);
    }

    void aChangedCommandMakesAnotherRevision()
    {
        Fix fix = causeWith({commandAction(u"true"_s)}).fixes.first();
        QVERIFY(!isUntested(fix));
        fix.revisions = {revisionOf(fix)};
        QVERIFY(isUntested(fix));
        fix.actions.first().text.byLanguage.insert(u"en"_s, u"Other words"_s);
        QCOMPARE(revisionOf(fix), fix.revisions.first());
        fix.actions.first().undo = u"false"_s;
        QVERIFY(revisionOf(fix) != fix.revisions.first());
    }

private:
    QString path(const char *name) const { return m_node.filePath(QLatin1String(name)); }

    int run(QString script) const
    {
        return QProcess::execute(u"sh"_s,
                                 {u"-c"_s, script.replace(u"/root/gordian-"_s, m_backups.path() + u'/')});
    }

    QMap<QString, QByteArray> files() const
    {
        QMap<QString, QByteArray> found;
        for (QDirIterator each(m_node.path(), QDir::Files, QDirIterator::Subdirectories); each.hasNext();) {
            QFile file(each.next());
            found.insert(file.fileName(), file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray());
        }
        return found;
    }

    QTemporaryDir m_node;
    QTemporaryDir m_backups;
};

QTEST_GUILESS_MAIN(TestManualSteps)

} // namespace tst_manualsteps

#include "tst_manualsteps.moc"
