// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "drawing/edgerouter.h"

#include <QTest>

namespace tst_edgerouter {

using namespace gordian;

namespace {

QRectF cell(int column, int row)
{
    return {column * 248.0, row * 100.0, 200, 60};
}

QVector<QRectF> grid()
{
    QVector<QRectF> boxes;
    for (int i = 0; i < 9; ++i) {
        boxes.append(cell(i % 3, i / 3));
    }
    return boxes;
}

EdgeRouter gridRouter()
{
    return {grid(), {224, 472}, {80, 180}};
}

} // namespace

class TestEdgeRouter : public QObject {
    Q_OBJECT

private slots:
    void neighborsAreJoinedByStraightLines()
    {
        EdgeRouter router = gridRouter();
        QCOMPARE(router.route(cell(0, 0), cell(1, 0), 0), EdgeRouter::Route({{200, 30}, {248, 30}}));
        QCOMPARE(router.route(cell(0, 0), cell(0, 1), 0).size(), 2);
        QCOMPARE(router.route(cell(1, 1), cell(2, 1), 1, EdgeRouter::Shape::Detour).size(), 4);
    }

    void onlyOneBundleSharesASegment()
    {
        EdgeRouter router = gridRouter();
        const EdgeRouter::Route first = router.route(cell(0, 0), cell(1, 0), 0);
        QCOMPARE(router.route(cell(0, 0), cell(1, 0), 0), first);
        QVERIFY(router.route(cell(0, 0), cell(1, 0), 1) != first);
    }

    void everyPairHasAnOrthogonalRouteAroundTheBoxes()
    {
        EdgeRouter router = gridRouter();
        const QVector<QRectF> boxes = grid();
        for (int pair = 0; pair < 72; ++pair) {
            const QRectF from = boxes.at(pair / 8);
            const QRectF to = boxes.at((pair / 8 + 1 + pair % 8) % 9);
            const EdgeRouter::Route route = router.route(from, to, pair);
            QVERIFY(route.size() >= 2 && from.contains(route.first()) && to.contains(route.last()));
            for (qsizetype i = 1; i < route.size(); ++i) {
                const QRectF span = QRectF(route.at(i - 1), route.at(i)).normalized();
                QVERIFY(span.isEmpty());
                for (const QRectF &box : boxes) {
                    QVERIFY(!box.adjusted(2, 2, -2, -2).intersects(span.adjusted(-1, -1, 1, 1)));
                }
            }
        }
    }
};

QTEST_APPLESS_MAIN(TestEdgeRouter)

} // namespace tst_edgerouter

#include "tst_edgerouter.moc"
