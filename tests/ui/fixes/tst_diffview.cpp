// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Tests the diff view: highlighted ranges, their colors, and that no content is hidden.

#include "fixes/run/fixrunpreview.h"
#include "shared/diff/diffparts.h"
#include "shared/diff/diffview.h"
#include "shared/style/colors.h"
#include "shared/style/theme.h"

#include <QTest>
#include <QTextBlock>
#include <QTextLayout>

namespace tst_diffview {

using namespace gordian;
using namespace gordian::ui;

namespace {

const QString Diff = QStringLiteral("--- /etc/a\n"
                                    "+++ /etc/a\n"
                                    "@@ -1,3 +1,3 @@\n"
                                    " [runc.options]\n"
                                    "-  SystemdCgroup = false\n"
                                    "+  SystemdCgroup = true\n"
                                    "---- a removed line of dashes");

QColor lineColor(const DiffView &view, int line)
{
    const auto marks = view.extraSelections();
    const QTextBlock block = view.document()->findBlockByNumber(line);
    for (const QTextEdit::ExtraSelection &mark : marks) {
        if (mark.cursor.selectionStart() == block.position()) {
            return mark.format.foreground().color();
        }
    }
    const auto formats = block.layout()->formats();
    return formats.isEmpty() ? QColor() : formats.first().format.foreground().color();
}

/// The line's highlighted text.
QString marked(const QStringList &lines, const DiffPart &part)
{
    return lines.at(part.line).mid(part.from, part.length);
}

} // namespace

class TestDiffView : public QObject {
    Q_OBJECT

private slots:
    void findsIntralineChanges_data();
    void findsIntralineChanges();
    void fileHeadersAreNotDiffLines();
    void removedAndAddedDifferInEveryTheme_data();
    void removedAndAddedDifferInEveryTheme();
    void longLineHasHangingIndent();
    void copiesRawDiff();
    void nothingIsHidden();
};

void TestDiffView::findsIntralineChanges_data()
{
    QTest::addColumn<QStringList>("lines");
    QTest::addColumn<QStringList>("parts");
    QTest::newRow("a value") << QStringList{QStringLiteral("-  SystemdCgroup = false"),
                                            QStringLiteral("+  SystemdCgroup = true")}
                             << QStringList{QStringLiteral("false"), QStringLiteral("true")};
    QTest::newRow("a flag in a long line")
        << QStringList{QStringLiteral("-ARGS=\"--a=1 --network-plugn=cni\""),
                       QStringLiteral("+ARGS=\"--a=1 \"")}
        << QStringList{QStringLiteral("--network-plugn=cni"), QStringLiteral("")};
    QTest::newRow("whole numbers") << QStringList{QStringLiteral("-    - --v=12"),
                                                  QStringLiteral("+    - --v=142")}
                                   << QStringList{QStringLiteral("12"), QStringLiteral("142")};
    QTest::newRow("two lines after two")
        << QStringList{QStringLiteral("-a: 1"), QStringLiteral("-b: 1"), QStringLiteral("+a: 2"),
                       QStringLiteral("+b: 2")}
        << QStringList{QStringLiteral("1"), QStringLiteral("1"), QStringLiteral("2"), QStringLiteral("2")};
    QTest::newRow("nothing in common") << QStringList{QStringLiteral("-one"), QStringLiteral("+two")}
                                       << QStringList{QStringLiteral(""), QStringLiteral("")};
    QTest::newRow("different line counts")
        << QStringList{QStringLiteral("-a: 1"), QStringLiteral("+a: 2"), QStringLiteral("+b: 2")}
        << QStringList{QStringLiteral(""), QStringLiteral(""), QStringLiteral("")};
    QTest::newRow("two places") << QStringList{QStringLiteral("-a: 1"), QStringLiteral("+a: 2"),
                                               QStringLiteral(" x"), QStringLiteral("-b: 1"),
                                               QStringLiteral("+b: 2")}
                                << QStringList{QStringLiteral("1"), QStringLiteral("2"), QStringLiteral("1"),
                                               QStringLiteral("2")};
    QTest::newRow("only added") << QStringList{QStringLiteral("+a: 1")} << QStringList{QStringLiteral("")};
    QTest::newRow("trailing spaces") << QStringList{QStringLiteral("-key: value  "),
                                                    QStringLiteral("+key: value")}
                                     << QStringList{QStringLiteral("  "), QStringLiteral("")};
}

void TestDiffView::findsIntralineChanges()
{
    QFETCH(QStringList, lines);
    QFETCH(QStringList, parts);
    lines.prepend(QStringLiteral("@@ -1 +1 @@"));
    QStringList found;
    for (const DiffPart &part : diffParts(lines)) {
        found.append(marked(lines, part));
    }
    QCOMPARE(found, parts);
}

void TestDiffView::fileHeadersAreNotDiffLines()
{
    const QVector<DiffPart> parts = diffParts(Diff.split(u'\n'));
    QCOMPARE(parts.size(), 3);
    QCOMPARE(parts.first().line, 4);
    QVERIFY(!parts.last().isAdded);
}

void TestDiffView::removedAndAddedDifferInEveryTheme_data()
{
    QTest::addColumn<QPalette>("palette");
    QTest::newRow("light") << lightPalette();
    QTest::newRow("dark") << darkPalette();
}

void TestDiffView::removedAndAddedDifferInEveryTheme()
{
    QFETCH(QPalette, palette);
    const QPalette before = QGuiApplication::palette();
    DiffView view(Diff);
    QApplication::setPalette(palette); // simulates a theme change while visible
    QEvent changed(QEvent::PaletteChange); // normally sent by the application's event loop
    QApplication::sendEvent(&view, &changed);
    const QColor removed = lineColor(view, 4);
    const QColor added = lineColor(view, 5);
    QVERIFY(removed.isValid() && added.isValid() && removed != added);
    QCOMPARE(lineColor(view, 6), removed);
    const QColor name = lineColor(view, 0);
    QVERIFY(name != removed && name != added);
    for (const QColor &color : {removed, added, name}) {
        QVERIFY2(contrast(color, palette.color(QPalette::Window)) >= kTextContrast,
                 qPrintable(color.name() + QLatin1Char(' ') + palette.color(QPalette::Window).name()));
    }
    for (const QTextEdit::ExtraSelection &mark : view.extraSelections()) {
        if (mark.format.fontUnderline()) {
            QVERIFY(contrast(mark.format.foreground().color(), mark.format.background().color())
                    >= kTextContrast);
        }
    }
    QApplication::setPalette(before);
}

void TestDiffView::longLineHasHangingIndent()
{
    DiffView view(QStringLiteral("@@ -1 +1 @@\n+") + QStringLiteral("word ").repeated(60));
    view.resize(300, view.heightForWidth(300));
    view.show();
    QVERIFY(QTest::qWaitForWindowExposed(&view));
    const QTextLayout *lines = view.document()->findBlockByNumber(1).layout();
    QVERIFY(lines->lineCount() > 2);
    QVERIFY(lines->lineAt(1).x() > lines->lineAt(0).x());
    QVERIFY(view.document()->size().height() <= view.height());
}

void TestDiffView::copiesRawDiff()
{
    const QString text = Diff + QStringLiteral("\n+\tend  ");
    QCOMPARE(DiffView(text).toPlainText(), text);
}

void TestDiffView::nothingIsHidden()
{
    Plan plan;
    PlannedAction planned;
    planned.action.kind = Action::Kind::Edit;
    planned.diff = "-a\r\n+a\xe2\x80\xae\n+\x1b[31mb  \n";
    plan.actions.append(planned);
    const FixRunPreview sheet = sheetOf(plan, Phrases(QStringLiteral("en")));
    QCOMPARE(sheet.actions.first().change, QStringLiteral("-a␍\n+a⟦U+202E⟧\n+␛[31mb  "));
}

QTEST_MAIN(TestDiffView)

} // namespace tst_diffview

#include "tst_diffview.moc"
