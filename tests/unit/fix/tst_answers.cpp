// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// A person's answers in a fix that runs as root.

#include "core/fixing/confinement.h"
#include "fix/answers.h"

#include <QTemporaryFile>
#include <QTest>

namespace tst_answers {

using namespace gordian;
using namespace Qt::StringLiterals;

namespace {

Fix asking(const FixOption &option)
{
    Fix fix;
    fix.options = {option};
    fix.options.first().id = u"it"_s;
    fix.options.first().isRequired = true;
    fix.paths = {u"/var/log/**"_s};
    fix.actions.emplace_back().command = u"truncate -s 0 {option.it}"_s;
    fix.actions.first().content = "{option.it}\n";
    return fix;
}

Labels answer(const QString &value)
{
    return {{u"it"_s, value}};
}

} // namespace

class TestAnswers : public QObject {
    Q_OBJECT

private slots:
    void onlyACandidateIsAccepted()
    {
        FixOption option;
        option.candidates = {u"/var/log/a"_s};
        QCOMPARE(answered(asking(option), answer(u"/var/log/a"_s))->actions.first().command,
                 u"truncate -s 0 /var/log/a");
        QCOMPARE(answered(asking(option), answer(u"/var/log/b"_s)).error().code, ErrorCode::InvalidAnswer);
        QCOMPARE(answered(asking(option), {}).error().code, ErrorCode::InvalidAnswer);
    }

    void anAnswerIsOneWordWhateverThePattern()
    {
        FixOption option;
        option.pattern = u"(?s).*"_s;
        for (const char *hostile : {"a; reboot", "$(id)", "-rf", "a\n", "a b", "'"}) {
            QVERIFY2(!answered(asking(option), answer(QLatin1String(hostile))), hostile);
        }
        QVERIFY(!undeclaredPath(*answered(asking(option), answer(u"/var/log/app/x"_s))));
        QVERIFY(undeclaredPath(*answered(asking(option), answer(u"/var/log/../lib/etcd"_s))));
    }

    void aKnownValueIsNotAskedFor()
    {
        FixOption option;
        option.value = u"known"_s;
        QCOMPARE(answered(asking(option), {})->actions.first().content, "known\n");
        QCOMPARE(answered(asking(option), answer(u"given"_s))->actions.first().content, "given\n");
    }

    void aFileFillsOnlyTheContent()
    {
        QTemporaryFile file;
        QVERIFY(file.open());
        file.write("kind: DaemonSet\n");
        file.close();
        FixOption option;
        option.isFile = true;
        option.pattern = u"(?s)kind: .*"_s;
        const Action action = answered(asking(option), answer(file.fileName()))->actions.first();
        QCOMPARE(action.content, "kind: DaemonSet\n");
        QVERIFY(!action.command.contains(u"DaemonSet"));
        option.pattern = u"other"_s;
        QCOMPARE(answered(asking(option), answer(file.fileName())).error().code, ErrorCode::InvalidAnswer);
        QCOMPARE(answered(asking(option), answer(u"/nonexistent"_s)).error().code,
                 ErrorCode::FileNotReadable);
    }
};

QTEST_GUILESS_MAIN(TestAnswers)

} // namespace tst_answers

#include "tst_answers.moc"
