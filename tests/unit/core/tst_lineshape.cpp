// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Tests the common shape of repeated log lines.

#include "core/text/lineshape.h"

#include <QTest>

namespace tst_lineshape {

using namespace gordian;

namespace {

QByteArray shapeOf(const QByteArray &line)
{
    QByteArray shape(line.size(), '?');
    foldDigits(line, shape.data());
    return shape;
}

} // namespace

class TestLineShape : public QObject {
    Q_OBJECT

private slots:
    void folds();
    void foldsOnlyDigitsAtAnyPosition();
};

void TestLineShape::folds()
{
    QCOMPARE(shapeOf(""), "");
    QCOMPARE(shapeOf("E1123 12:00:01.5 pid 811"), "E0000 00:00:00.0 pid 000");
    QCOMPARE(shapeOf("2026-11-23T12:00:00.123456789Z"), "0000-00-00T00:00:00.000000000Z");
    QCOMPARE(shapeOf("veth1a2b3c4d0 0x1a2b3c4d5e"), "veth0a0b0c0d0 0x0a0b0c0d0e");
}

/// Eight bytes are read at a time.
void TestLineShape::foldsOnlyDigitsAtAnyPosition()
{
    constexpr qsizetype kLength = 20;
    for (qsizetype at = 0; at < kLength; ++at) {
        for (int byte = 0; byte < 256; ++byte) {
            QByteArray line(kLength, '.');
            QByteArray shape = line;
            line[at] = char(byte);
            shape[at] = byte >= '0' && byte <= '9' ? '0' : char(byte);
            QCOMPARE(shapeOf(line), shape);
        }
    }
}

QTEST_APPLESS_MAIN(TestLineShape)

} // namespace tst_lineshape

#include "tst_lineshape.moc"
