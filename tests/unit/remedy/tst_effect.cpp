// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Whether a fix has helped, from the diagnoses before and after it.

#include "remedy/effect.h"

#include <QtTest>

namespace tst_effect {

using namespace gordian;
using namespace Qt::StringLiterals;

namespace {

const ObjectRef kFlag{ObjectKind::Flag, u"--a"_s, u"/etc/a.yaml"_s};

/// The checks of the node n; "down" is explained by a cause with this error, if there is one.
Diagnosis diagnosisWith(const QMap<QString, Health> &checks, const QString &error = {},
                        const ObjectRef &object = {})
{
    Diagnosis diagnosis;
    for (const auto &[id, health] : checks.asKeyValueRange()) {
        diagnosis.findings.append({id, u"n"_s, {}, health, {}, {}, {}, {}});
    }
    if (!error.isEmpty()) {
        CauseVerdict &cause = diagnosis.causes.emplace_back();
        cause.id = u"exits"_s;
        cause.node = u"n"_s;
        cause.confidence = Confidence::Confirmed;
        cause.explains = {u"n/down"_s};
        cause.fault.error = error;
        cause.editor = ChangeEditor{{u"n"_s, object}, {}};
    }
    return diagnosis;
}

FixOutcome outcomeOf(const Diagnosis &before, const Diagnosis &after)
{
    Fix fix;
    fix.trial = Trial::MustHelp;
    fix.changes = {{u"n"_s, kFlag, Operation::Set, u"1"_s}};
    const CauseVerdict cause = before.causes.value(0);
    return effectOf(goalOfFix(fix, cause.id, cause.explains, before), after).outcome;
}

} // namespace

class TestEffect : public QObject {
    Q_OBJECT

    const QMap<QString, Health> m_down{{u"down"_s, Health::Failed}, {u"other"_s, Health::Healthy}};
    const QMap<QString, Health> m_up{{u"down"_s, Health::Healthy}, {u"other"_s, Health::Healthy}};
    const Diagnosis m_before = diagnosisWith(m_down, u"pid 12: bad value for a"_s, kFlag);

private slots:
    void aClearedFailureIsResolved()
    {
        QCOMPARE(outcomeOf(m_before, diagnosisWith(m_up)), FixOutcome::Resolved);
    }

    void theSameErrorWithOtherNumbersIsNoEffect()
    {
        QCOMPARE(outcomeOf(m_before, diagnosisWith(m_down, u"pid 97: bad value for a"_s)),
                 FixOutcome::NoEffect);
    }

    void theNextErrorIsProgress()
    {
        QCOMPARE(outcomeOf(m_before, diagnosisWith(m_down, u"no such file b"_s)), FixOutcome::Progress);
    }

    void aNewErrorAboutTheChangedObjectIsNoProgress()
    {
        QCOMPARE(outcomeOf(m_before, diagnosisWith(m_down, u"a is out of range"_s, kFlag)),
                 FixOutcome::NoEffect);
    }

    void anErrorThatIsOnlyNoLongerSeenIsNoProgress()
    {
        QCOMPARE(outcomeOf(m_before, diagnosisWith(m_down)), FixOutcome::NoEffect);
    }

    void aCheckWithoutAResultHasNotCleared()
    {
        QCOMPARE(outcomeOf(m_before, diagnosisWith({{u"down"_s, Health::Unknown}})), FixOutcome::NoEffect);
    }

    void breakingAHealthyClusterIsWorse()
    {
        QCOMPARE(outcomeOf(diagnosisWith(m_up), diagnosisWith(m_up)), FixOutcome::Resolved);
        QCOMPARE(outcomeOf(diagnosisWith(m_up), diagnosisWith(m_down)), FixOutcome::Worse);
    }

    void withoutACauseAllFailuresAreAwaited()
    {
        QCOMPARE(outcomeOf(diagnosisWith(m_down), diagnosisWith(m_down)), FixOutcome::NoEffect);
        QCOMPARE(outcomeOf(diagnosisWith(m_down), diagnosisWith(m_up)), FixOutcome::Resolved);
    }

    void withoutAFailureTheWarningsAreAwaited()
    {
        const Diagnosis warned = diagnosisWith({{u"down"_s, Health::Degraded}});
        QCOMPARE(outcomeOf(warned, warned), FixOutcome::NoEffect);
        QCOMPARE(outcomeOf(warned, diagnosisWith(m_up)), FixOutcome::Resolved);
    }

    void endingACauseIsEnoughBesideAWarning()
    {
        Diagnosis before = diagnosisWith({{u"other"_s, Health::Degraded}}, u"bad value"_s);
        before.causes.first().explains.clear();
        QCOMPARE(outcomeOf(before, diagnosisWith({{u"other"_s, Health::Degraded}})), FixOutcome::Resolved);
    }

    void aPassingWarningIsNoHelpWithAFailure()
    {
        QCOMPARE(outcomeOf(diagnosisWith({{u"down"_s, Health::Failed}, {u"other"_s, Health::Degraded}}),
                           diagnosisWith(m_down)),
                 FixOutcome::NoEffect);
    }

    void onlyTheOperatorsOwnChangeStaysWithoutAnEffect()
    {
        QVERIFY(passes(Trial::MustHelp, FixOutcome::Progress));
        QVERIFY(!passes(Trial::MustHelp, FixOutcome::NoEffect));
        QVERIFY(passes(Trial::MustNotHarm, FixOutcome::NoEffect));
        QVERIFY(!passes(Trial::MustNotHarm, FixOutcome::Worse));
    }
};

QTEST_GUILESS_MAIN(TestEffect)

} // namespace tst_effect

#include "tst_effect.moc"
