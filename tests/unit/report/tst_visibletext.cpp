// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/formats/html.h"
#include "report/visibletext.h"
#include "support/samplecase.h"

#include <QtTest>

namespace tst_visibletext {

using namespace gordian;

class TestVisibleText : public QObject {
    Q_OBJECT

private slots:
    void revealsHiddenCharacters_data()
    {
        QTest::addColumn<QString>("untrustedInput");
        QTest::addColumn<QString>("shown");
        QTest::newRow("plain text stays")
            << QStringLiteral("a б 漢 🙂") << QStringLiteral("a б 漢 🙂");
        QTest::newRow("colors are removed")
            << QStringLiteral("\x1b[1;31mred\x1b[0m") << QStringLiteral("red");
        QTest::newRow("a terminal's title is removed")
            << QStringLiteral("\x1b]0;title\x07 after") << QStringLiteral(" after");
        QTest::newRow("a link ended by ST is removed")
            << QStringLiteral("\x1b]8;;http://x\x1b\\text") << QStringLiteral("text");
        QTest::newRow("one-byte CSI is removed")
            << QString(QChar(0x9b)) + QStringLiteral("2Jx") << QStringLiteral("x");
        QTest::newRow("an unended sequence hides nothing")
            << QStringLiteral("\x1b]evidence") << QStringLiteral("evidence");
        QTest::newRow("a lone escape is visible") << QStringLiteral("a\x1b") << QStringLiteral("a␛");
        QTest::newRow("NUL, bell and DEL are visible")
            << QString(QChar(0)) + QStringLiteral("\x07\x7f") << QStringLiteral("␀␇␡");
        QTest::newRow("C1 is visible") << QString(QChar(0x85)) << QStringLiteral("⟨U+0085⟩");
        QTest::newRow("bidi overrides are visible")
            << QString(QChar(0x202e)) + QStringLiteral("gnp") << QStringLiteral("⟨U+202E⟩gnp");
        QTest::newRow("isolates are visible") << QString(QChar(0x2066)) << QStringLiteral("⟨U+2066⟩");
        QTest::newRow("zero width is visible") << QString(QChar(0x200b)) << QStringLiteral("⟨U+200B⟩");
        QTest::newRow("tags are visible") << QStringLiteral("\U000e0041") << QStringLiteral("⟨U+E0041⟩");
        QTest::newRow("half a pair is replaced") << QString(QChar(0xd800)) << QString(QChar(0xfffd));
        QTest::newRow("a noncharacter is replaced") << QString(QChar(0xffff)) << QString(QChar(0xfffd));
        QTest::newRow("a tab becomes spaces") << QStringLiteral("a\tb") << QStringLiteral("a    b");
        QTest::newRow("a line feed in one line is visible")
            << QStringLiteral("a\nb") << QStringLiteral("a␊b");
    }

    void revealsHiddenCharacters()
    {
        QFETCH(QString, untrustedInput);
        QFETCH(QString, shown);
        QCOMPARE(visibleLine(untrustedInput), shown);
    }

    void truncatesLongLinesWithMarker()
    {
        const QString shown = visibleLine(QString(100'000'000, QLatin1Char('a')));
        QVERIFY(shown.size() < kMaxShownLineLength + 30);
        QVERIFY(shown.endsWith(QStringLiteral("… [+99998000]")));
    }

    void escapesMarkup()
    {
        QCOMPARE(Html::text(QStringLiteral("<a href=\"x\" on='y'>&")).toUtf8(),
                 QByteArray("&lt;a href=&quot;x&quot; on=&#39;y&#39;&gt;&amp;"));
        const QByteArray page =
            element("p", {{"title", test::hostileLine()}}, Html::text(test::hostileLine())).toUtf8();
        QCOMPARE(page.count('<'), 2);
        QCOMPARE(page.count('"'), 2);
    }
};

QTEST_GUILESS_MAIN(TestVisibleText)

} // namespace tst_visibletext

#include "tst_visibletext.moc"
