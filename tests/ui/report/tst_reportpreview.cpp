// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "report/reportpreview.h"

#include <QScrollBar>
#include <QTest>
#include <QTextDocument>

namespace tst_reportpreview {

using namespace gordian;
using namespace gordian::ui;

namespace {

QVector<DocumentPiece> longReport(const QString &word)
{
    QVector<DocumentPiece> pieces;
    pieces.append(DocumentText{QStringLiteral("Headline"), {}, {}});
    DocumentTable table{{QStringLiteral("Node"), QStringLiteral("Command")}, {}, {}};
    for (int row = 0; row < 400; ++row) {
        table.rows.append({QStringLiteral("cp-%1").arg(row), word});
    }
    pieces.append(table);
    pieces.append(DocumentText{QStringLiteral("The end"), {}, {}});
    return withTablesSplit(pieces, 10);
}

} // namespace

class TestReportPreview : public QObject {
    Q_OBJECT

private slots:
    void loadsFullyInChunks()
    {
        ReportPreview preview;
        preview.resize(600, 400);
        preview.show();
        preview.setPieces(longReport(QStringLiteral("kubectl")));
        QVERIFY(!preview.isSettled());
        QVERIFY(!preview.toPlainText().contains(QStringLiteral("cp-0\n")));
        QTRY_VERIFY(preview.isSettled());
        const QString text = preview.toPlainText();
        QCOMPARE(text.count(QStringLiteral("kubectl")), 400);
        QCOMPARE(text.count(QStringLiteral("Command")), 1);
        QVERIFY(text.indexOf(QStringLiteral("cp-399")) < text.indexOf(QStringLiteral("The end")));
    }

    void keepsScrollPosition()
    {
        ReportPreview preview;
        preview.resize(600, 400);
        preview.show();
        preview.setPieces(longReport(QStringLiteral("kubectl")));
        QTRY_VERIFY(preview.isSettled());
        preview.verticalScrollBar()->setValue(1500);
        preview.setPieces(longReport(QStringLiteral("crictl")));
        preview.setPieces(longReport(QStringLiteral("journalctl"))); // supersedes the last call
        QTRY_VERIFY(preview.isSettled());
        QVERIFY(preview.viewport()->updatesEnabled());
        QCOMPARE(preview.toPlainText().count(QStringLiteral("journalctl")), 400);
        QCOMPARE(preview.verticalScrollBar()->value(), 1500);
    }

    void aWiderWindowHasWiderLines()
    {
        ReportPreview preview;
        preview.resize(600, 400);
        preview.show();
        preview.setPieces(longReport(QStringLiteral("kubectl")));
        QTRY_VERIFY(preview.isSettled());
        const int before = preview.lineWrapColumnOrWidth();
        QVERIFY(before <= preview.viewport()->width());
        preview.resize(900, 400);
        QTRY_VERIFY(preview.isSettled());
        QCOMPARE(preview.lineWrapColumnOrWidth(), before + 300);
        QCOMPARE(preview.toPlainText().count(QStringLiteral("kubectl")), 400);
    }

    void shorterReportClampsScroll()
    {
        ReportPreview preview;
        preview.resize(600, 400);
        preview.show();
        preview.setPieces(longReport(QStringLiteral("kubectl")));
        QTRY_VERIFY(preview.isSettled());
        preview.verticalScrollBar()->setValue(preview.verticalScrollBar()->maximum());
        preview.setPieces({DocumentText{QStringLiteral("All is healthy"), {}, {}}});
        QTRY_VERIFY(preview.isSettled());
        QVERIFY(preview.viewport()->updatesEnabled());
        QCOMPARE(preview.toPlainText().trimmed(), QStringLiteral("All is healthy"));
    }
};

QTEST_MAIN(TestReportPreview)

} // namespace tst_reportpreview

#include "tst_reportpreview.moc"
