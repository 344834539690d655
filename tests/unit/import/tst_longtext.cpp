// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "import/longtext.h"
#include "import/pastedtext.h"

#include <QTest>

#include <algorithm>

namespace tst_longtext {

using namespace gordian;

namespace {

constexpr qsizetype kMax = 100'000;

QByteArray line(int number)
{
    return "Nov 23 12:00:00 cp1 kubelet[811]: E1123 said again, for the " + QByteArray::number(number)
        + ". time\n";
}

/// A repetitive log with one unique line.
QByteArray longLog(int lines)
{
    QByteArray text = "the first line\n";
    for (int i = 0; i < lines; ++i) {
        text += i == lines / 2 ? QByteArray("etcd: no space left, once\n") : line(i);
    }
    return text + "the last line\n";
}

} // namespace

class TestLongText : public QObject {
    Q_OBJECT

private slots:
    void keepsShortTextIntact();
    void longTextFitsLimit();
    void keepsUniqueLines();
    void blocksMayEndAnywhere();
    void aTextWithoutLinesIsBoundedToo();
    void caseReportsTruncation();
};

void TestLongText::keepsShortTextIntact()
{
    const QByteArray text = longLog(1000);
    const BoundedText kept = shortened(text, kMax);
    QCOMPARE(kept.bytes, text);
    QVERIFY(!kept.shortened);
    QCOMPARE(shortened({}, kMax).bytes, QByteArray());
}

void TestLongText::longTextFitsLimit()
{
    const QByteArray text = longLog(50'000);
    const BoundedText kept = shortened(text, kMax);
    QVERIFY(kept.shortened);
    QVERIFY(kept.bytes.size() <= kMax + line(0).size());
    QCOMPARE(kept.bytes.left(kMax / 20), text.left(kMax / 20));
    QCOMPARE(kept.bytes.right(kMax / 3), text.right(kMax / 3));
    const QList<QByteArray> lines = kept.bytes.split('\n');
    QVERIFY(std::all_of(lines.cbegin(), lines.cend(), [&](const QByteArray &each) {
        return text.contains(each + '\n') || each.isEmpty();
    }));
}

void TestLongText::keepsUniqueLines()
{
    const QByteArray kept = shortened(longLog(50'000), kMax).bytes;
    QCOMPARE(kept.count("no space left, once"), 1);
    QVERIFY(kept.startsWith("the first line\n"));
    QVERIFY(kept.endsWith("the last line\n"));
}

void TestLongText::blocksMayEndAnywhere()
{
    const QByteArray text = longLog(20'000);
    LongText inBlocks(kMax);
    constexpr qsizetype odd = 4099;
    for (qsizetype at = 0; at < text.size(); at += odd) {
        inBlocks.add(QByteArrayView(text).sliced(at, std::min(odd, text.size() - at)));
    }
    const QByteArray kept = inBlocks.take().bytes;
    QVERIFY(kept.size() <= kMax + line(0).size());
    for (const QByteArray &each : kept.split('\n')) {
        QVERIFY2(text.contains(each), each.constData());
    }
    QCOMPARE(kept.count("no space left, once"), 1);
}

void TestLongText::aTextWithoutLinesIsBoundedToo()
{
    const BoundedText kept = shortened(QByteArray(20 * kMax, 'x'), kMax);
    QVERIFY(kept.shortened);
    QVERIFY(kept.bytes.size() <= 2 * kMax);
}

void TestLongText::caseReportsTruncation()
{
    const Case whole = caseFromBoundedText({{longLog(10), false}}, {});
    QVERIFY(whole.runs.isEmpty());
    QCOMPARE(whole.artifacts.first().outputBytes, whole.artifacts.first().output.size());
    const Case cut = caseFromBoundedText({{longLog(10), true}}, {});
    QCOMPARE(cut.runs.first().what, QString::fromLatin1(kTruncatedTextNote));
    QVERIFY(cut.artifacts.first().truncated);
}

QTEST_GUILESS_MAIN(TestLongText)

} // namespace tst_longtext

#include "tst_longtext.moc"
