// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/diagnose.h"
#include "drawing/graphpainter.h"
#include "graph/componentstrip.h"
#include "graph/graphcamera.h"
#include "graph/graphlistmodel.h"
#include "graph/graphpanel.h"
#include "graph/graphview.h"
#include "pluginhost/pluginhost.h"
#include "report/report.h"
#include "report/reportcontext.h"
#include "report/summary/graphsummary.h"
#include "shared/style/colors.h"
#include "shared/style/theme.h"
#include "support/casefixture.h"
#include "support/sourcetree.h"
#include "ui/graph/graphsample.h"

#include <QAbstractItemModelTester>
#include <QAccessible>
#include <QContextMenuEvent>
#include <QDir>
#include <QSignalSpy>
#include <QTest>
#include <QToolButton>
#include <QToolTip>
#include <QTreeView>

namespace tst_graph {

using namespace gordian;
using namespace gordian::ui;
using test::latin;

namespace {

const QString Cause = QStringLiteral("cp1/runtime");
// Graph area next to the findings in 1024x700 and 1440x900 windows.
constexpr QSize kSmallViewport(966, 380);
constexpr QSize kLargeViewport(1010, 560);

/// The cards along the failure path, from the cause.
QString highlightedPath(const GraphPicture &picture, const QString &start = Cause)
{
    for (const GraphArrow &arrow : picture.arrows) {
        if (arrow.role == GraphArrow::Role::Path && picture.cards.at(arrow.source).id == start) {
            return start + u' ' + highlightedPath(picture, picture.cards.at(arrow.target).id);
        }
    }
    return start;
}

QStringList textsOf(const GraphPicture &picture, const TextWidth &widthOf = widthIn({}))
{
    Drawing drawing{lightTokens(), widthOf};
    drawGraphWithLegend(drawing, picture);
    QStringList texts;
    for (const Figure &figure : std::as_const(drawing.figures)) {
        texts.append(figure.text);
    }
    texts.removeAll(QString());
    return texts;
}

QVector<QRectF> segmentsOf(const GraphArrow &arrow)
{
    QVector<QRectF> segments;
    for (qsizetype i = 1; i < arrow.points.size(); ++i) {
        segments.append(
            QRectF(arrow.points.at(i - 1), arrow.points.at(i)).normalized().adjusted(-1, -1, 1, 1));
    }
    return segments;
}

bool arrowsAvoidCards(const GraphPicture &picture)
{
    return std::ranges::all_of(picture.arrows, [&](const GraphArrow &arrow) {
        return arrow.points.size() >= 2
            && std::ranges::none_of(segmentsOf(arrow), [&](const QRectF &segment) {
                   return std::ranges::any_of(picture.cards, [&](const GraphCard &card) {
                       return card.box.adjusted(2, 2, -2, -2).intersects(segment);
                   });
               });
    });
}

GraphCard cardFor(const GraphPicture &picture, const char *vertex)
{
    return picture.cards.value(picture.cardOf.value(latin(vertex), -1));
}

bool fitsInViewport(const GraphView *view)
{
    return QRectF(view->rect()).contains(view->camera().toScreen(view->picture().body));
}

void click(GraphPanel &panel, const char *button)
{
    QTest::mouseClick(panel.findChild<QToolButton *>(latin(button)), Qt::LeftButton);
}

void click(GraphView *view, const QRectF &box)
{
    QTest::mouseClick(view, Qt::LeftButton, {}, view->camera().toScreen(box.center()).toPoint());
}

} // namespace

class TestGraph : public QObject {
    Q_OBJECT

private:
    Phrases m_english{QStringLiteral("en")};
    PluginHost m_plugins;
    Theme m_theme{*qApp};

    Diagnosis broken(int nodes) const { return test::brokenCluster(m_plugins.knowledge(), nodes); }
    GraphContent contentOf(const Diagnosis &diagnosis) const
    {
        return graphContent(diagnosis, {}, m_english);
    }

    /// Some nodes two thirds down the list fail independently, and the last is unreachable.
    Diagnosis withFaults(int nodes) const
    {
        Diagnosis result = broken(nodes);
        if (nodes >= 10) {
            test::vertex(result, latin("w6/kubelet")).health = Health::Failed;
            test::vertex(result, latin("w7/time")).health = Health::Degraded;
            test::makeUnreachable(result, latin("w%1").arg(nodes - 1));
        }
        return result;
    }

    std::unique_ptr<GraphView> shownView(const Diagnosis &diagnosis)
    {
        auto view = std::make_unique<GraphView>();
        view->resize(900, 600);
        view->setContent(contentOf(diagnosis));
        view->show();
        return QTest::qWaitForWindowExposed(view.get()) ? std::move(view) : nullptr;
    }

    std::unique_ptr<GraphPanel> shownPanel(const Diagnosis &diagnosis, QSize size,
                                           const char *language = "en")
    {
        auto panel = std::make_unique<GraphPanel>();
        panel->resize(size);
        panel->setDiagnosis(diagnosis, {}, Phrases(latin(language)));
        panel->show();
        return QTest::qWaitForWindowExposed(panel.get()) ? std::move(panel) : nullptr;
    }

    static void addSizesAndClusters()
    {
        QTest::addColumn<QSize>("viewport");
        QTest::addColumn<int>("nodes");
        QTest::addColumn<QByteArray>("language");
        for (const QSize viewport : {kSmallViewport, kLargeViewport}) {
            for (const int nodes : {1, 2, 20, 200}) {
                for (const char *language : {"en", "ru"}) {
                    QTest::addRow("%d-%d-%s", viewport.width(), nodes, language)
                        << viewport << nodes << QByteArray(language);
                }
            }
        }
    }

private slots:
    void initTestCase() { QVERIFY(m_plugins.load({}, {}).has_value()); }
    void init() { m_theme.setChoice(ThemeChoice::Light); }

    void contentNamesTheBlocker()
    {
        const GraphContent content = contentOf(broken(2));
        QCOMPARE(content.box(latin("w1/cni"))->description,
                 latin("Pod network (CNI) 1.34.1 on w1: Blocked, Needs kube-apiserver"));
        QVERIFY(content.box(Cause)->description.startsWith(latin("containerd 1.34.1 on cp1: Root cause")));
        QCOMPARE(content.byWeight().first(), Cause);
    }

    void newCaseStartsFresh_data()
    {
        QTest::addColumn<QByteArray>("button");
        for (const char *button : {"graphFit", "graphZoomIn", "graphZoomOut", "graphAsList"}) {
            QTest::newRow(button) << QByteArray(button);
        }
    }

    void newCaseStartsFresh()
    {
        QFETCH(QByteArray, button);
        const auto untouched = shownPanel(broken(2), kLargeViewport);
        const auto panel = shownPanel(broken(10), kLargeViewport);
        QVERIFY(untouched && panel);
        panel->setCurrent(latin("w1/kubelet"));
        click(*panel, button);
        panel->startFresh();
        panel->setDiagnosis(broken(2), {}, m_english);
        QCOMPARE(panel->mode(), GraphPanel::Mode::Picture);
        QVERIFY(panel->view()->current().isEmpty());
        QVERIFY(!panel->list()->currentIndex().isValid());
        QTRY_COMPARE(panel->view()->screenBox(Cause), untouched->view()->screenBox(Cause));
    }

    void staysFittedUntilUserZooms()
    {
        const auto panel = shownPanel(broken(2), kLargeViewport);
        QVERIFY(panel);
        click(*panel, "graphFit");
        panel->setCurrent(latin("cp1/host"));
        panel->resize(kSmallViewport);
        QTRY_COMPARE(panel->view()->width(), kSmallViewport.width());
        QVERIFY(fitsInViewport(panel->view()));
        click(*panel, "graphZoomIn");
        const qreal chosen = panel->view()->camera().scale();
        panel->resize(kLargeViewport);
        QTRY_COMPARE(panel->view()->width(), kLargeViewport.width());
        QCOMPARE(panel->view()->camera().scale(), chosen);
    }

    void edgesAndTextContrastWithBackground()
    {
        const GraphPicture picture =
            layOutGraph(planGraph(contentOf(withFaults(20))), kLargeViewport, GraphDensity::Regular);
        for (const DesignTokens &colors : {lightTokens(), darkTokens()}) {
            QVERIFY(contrast(colors.stroke, colors.sunken) >= kShapeContrast);
            Drawing drawing{colors};
            drawGraphWithLegend(drawing, picture);
            for (qsizetype i = 0; i < drawing.figures.size(); ++i) {
                const Figure &text = drawing.figures.at(i);
                QColor ground = colors.panel;
                for (const Figure &below : drawing.figures.first(i)) {
                    if (below.form == Figure::Form::Box && below.fill.isValid()
                        && below.box.contains(text.box.center())) {
                        ground = below.fill;
                    }
                }
                QVERIFY2(text.text.isEmpty() || contrast(text.fill, ground) >= kTextContrast,
                         qPrintable(text.text));
            }
        }
    }

    void initialViewShowsCauseReadably_data() { addSizesAndClusters(); }
    void initialViewShowsCauseReadably()
    {
        QFETCH(QSize, viewport);
        QFETCH(int, nodes);
        QFETCH(QByteArray, language);
        const auto panel = shownPanel(withFaults(nodes), viewport, language);
        QVERIFY(panel);
        const GraphView *view = panel->view();
        const GraphPicture &picture = view->picture();
        QVERIFY2(view->zoomPercent() >= 90, QByteArray::number(view->zoomPercent()));
        QVERIFY(fitsInViewport(view));
        QVERIFY(arrowsAvoidCards(picture));
        QCOMPARE(cardFor(picture, "cp1/runtime").state, ComponentState::RootCause);
        const QStringList texts = textsOf(picture);
        QCOMPARE(texts.filter(QStringLiteral("…")).join(u'|'), QString());
        for (const GraphArrow &arrow : picture.arrows) {
            const QString legendEntry = picture.content.words.edges.value(int(arrow.kind));
            QVERIFY2(arrow.role != GraphArrow::Role::Major || texts.contains(legendEntry),
                     qPrintable(legendEntry));
        }
    }

    void longNameIsElidedButDescribedInFull()
    {
        Diagnosis diagnosis = broken(1);
        const QString name = latin("ip-10-0-113-201.eu-central-1.compute.internal-and-then-some");
        test::vertex(diagnosis, latin("cp1/etcd")).name = {{{latin("en"), name}}, {}};
        const auto view = shownView(diagnosis);
        QVERIFY(view);
        QVERIFY(textsOf(view->picture()).filter(name.left(10)).value(0).endsWith(u'…'));
        QVERIFY(cardFor(view->picture(), "cp1/etcd").description.contains(name));
    }

    void partsOfAnAddOnAppearWhenTheyFail()
    {
        Diagnosis diagnosis = test::healthyCluster(m_plugins.knowledge(), 1);
        const QString felix = latin("cp1/felix");
        QCOMPARE(std::ranges::count(planGraph(contentOf(diagnosis)).cards, felix, &GraphCard::id), 0);
        test::vertex(diagnosis, felix).health = Health::Failed;
        QCOMPARE(std::ranges::count(planGraph(contentOf(diagnosis)).cards, felix, &GraphCard::id), 1);
    }

    void minorEdgesAppearOnSelection()
    {
        const GraphPlan plan = planGraph(contentOf(test::healthyCluster(m_plugins.knowledge(), 1)));
        const auto hasCard = [&](const QString &id) {
            return std::ranges::contains(plan.cards, id, &GraphCard::id);
        };
        QCOMPARE(plan.arrows.size(), std::ranges::count_if(plan.content.lines, [&](const GraphLine &line) {
                     return hasCard(line.from) && hasCard(line.to);
                 }));
        QStringList shown;
        for (const GraphArrow &arrow : plan.arrows) {
            const GraphCard &target = plan.cards.at(arrow.target);
            QVERIFY(GraphEmphasis{target.id}.shows(plan, arrow));
            if (GraphEmphasis().shows(plan, arrow) && target.component == u"apiserver") {
                shown << plan.cards.at(arrow.source).component;
            }
        }
        QCOMPARE(shown, QStringList{latin("etcd")});
    }

    void windowAndReportShowTheSamePicture()
    {
        const Diagnosis diagnosis = broken(2);
        const auto panel = shownPanel(diagnosis, kLargeViewport);
        QVERIFY(panel);
        const GraphPicture &inWindow = panel->view()->picture();
        const Case investigated;
        const ReportInput input{investigated, diagnosis, m_plugins.knowledge()};
        const ReportOptions options;
        const GraphPicture inReport = graphPicture(ReportContext(input, options));
        QCOMPARE(highlightedPath(inReport), highlightedPath(inWindow));
        const QPointF inside(100, 6);
        const QColor solid = lightTokens().rootCause;
        QCOMPARE(panel->view()->grab().toImage().pixelColor(
                     (panel->view()->screenBox(Cause).topLeft() + inside).toPoint()),
                 solid);
        QCOMPARE(paintGraph(inReport, 1).pixelColor((inReport.placeOf(Cause).topLeft() + inside).toPoint()),
                 solid);
        const QString page = QString::fromUtf8(renderHtml(input, options));
        QVERIFY(page.contains(latin("fill:") + solid.name()));
        for (const GraphCard &card : inWindow.cards) {
            QVERIFY2(page.contains(card.name + latin("</text>"))
                         && page.contains(card.status + latin("</text>")),
                     qPrintable(card.id));
        }
        const GraphPicture phone = layOutGraph(planGraph(inWindow.content), {330, 0}, GraphDensity::Stacked);
        QCOMPARE(phone.body.width(), 330);
        QVERIFY(arrowsAvoidCards(phone));
    }

    void theReportsPictureTakesAThirdOrHalfOfAPage()
    {
        constexpr QSizeF kA4TextArea(688, 1002); // in pixels, within the margins of the report
        for (const int nodes : {1, 20, 200}) {
            for (const char *language : {"en", "ru"}) {
                const Diagnosis diagnosis = withFaults(nodes);
                const Case investigated;
                const ReportInput input{investigated, diagnosis, m_plugins.knowledge()};
                ReportOptions options;
                options.language = latin(language);
                const GraphPicture picture = graphPicture(ReportContext(input, options));
                QVERIFY(picture.cardOf.contains(Cause));
                const QSizeF printed =
                    QSizeF(paintGraph(picture, 1).size()).scaled(kA4TextArea, Qt::KeepAspectRatio);
                QVERIFY(printed.height() <= kA4TextArea.height() / (nodes == 1 ? 3 : 2));
            }
        }
    }

    void thePathToTheCauseIsUnbroken()
    {
        Diagnosis diagnosis = broken(3);
        test::failBecauseOf(diagnosis, latin("w2/coredns"), latin("w2/cni"));
        const auto view = shownView(diagnosis);
        QVERIFY(view);
        QCOMPARE(highlightedPath(view->picture()),
                 latin("cp1/runtime cp1/kubelet cp1/static-pods cp1/etcd cp1/apiserver w2/cni w2/coredns"));
        view->showGroup(latin("w1"));
        QCOMPARE(highlightedPath(view->picture(), latin("cp1/apiserver")), latin("cp1/apiserver w1/cni"));
    }

    void pathAvoidsHealthyComponents()
    {
        Diagnosis diagnosis = broken(1);
        diagnosis.findings.remove(0, 2);
        test::vertex(diagnosis, latin("cp1/apiserver")).health = Health::Healthy;
        test::vertex(diagnosis, latin("cp1/etcd")).health = Health::Healthy;
        const auto view = shownView(diagnosis);
        QVERIFY(view);
        QCOMPARE(highlightedPath(view->picture()), latin("cp1/runtime cp1/cni"));
    }

    void symptomWithoutDependencyHasPath()
    {
        Diagnosis diagnosis = broken(1);
        const QString clock = latin("cp1/time");
        test::vertex(diagnosis, clock).health = Health::Failed;
        diagnosis.findings = {
            {latin("time.off"), latin("cp1"), latin("time"), Health::Failed, {}, {}, {}, {}}};
        diagnosis.causes.first().explains = QStringList{latin("cp1/time.off")};
        const auto view = shownView(diagnosis);
        QVERIFY(view);
        QCOMPARE(highlightedPath(view->picture()), latin("cp1/runtime cp1/time"));
        diagnosis.causes.first().confidence = Confidence::Possible; // no path for a guess
        view->setContent(contentOf(diagnosis));
        QCOMPARE(highlightedPath(view->picture()), Cause);
    }

    void everyKnownCycleShowsBreakPoint_data()
    {
        QTest::addColumn<QString>("path");
        const QDir cycles(inSources("tests/data/cycles"));
        for (const QString &name : cycles.entryList(QDir::Dirs | QDir::NoDotAndDotDot)) {
            QTest::newRow(qPrintable(name)) << cycles.filePath(name + latin("/shown.case"));
        }
    }

    void everyKnownCycleShowsBreakPoint()
    {
        QFETCH(QString, path);
        const auto inspected = test::readCaseFixture(path);
        QVERIFY(inspected.has_value());
        const Diagnosis diagnosis =
            DiagnosisEngine(m_plugins.knowledge(), m_plugins.parsers()).diagnose(*inspected);
        const auto panel = shownPanel(diagnosis, kLargeViewport);
        QVERIFY(panel && !diagnosis.cycles.isEmpty());
        const GraphPicture &picture = panel->view()->picture();
        for (const GraphEdge &edge : diagnosis.edges) {
            QVERIFY(edge.kind == EdgeKind::Needs || edge.kind == EdgeKind::Reports
                    || textsOf(picture).join(u' ').contains(edge.why.in(latin("en"))));
        }
        QVERIFY(panel->view()->zoomPercent() >= 100);
        QVERIFY(arrowsAvoidCards(picture));
        QSignalSpy requested(panel.get(), &GraphPanel::cycleRequested);
        click(panel->view(), picture.callout.value_or(GraphCallout()).box);
        QTest::keyClick(panel->view(), Qt::Key_D);
        QCOMPARE(requested.size(), 2);
        if (const QString directory = qEnvironmentVariable("GORDIAN_SCREENSHOTS"); !directory.isEmpty()) {
            panel->startFresh();
            QVERIFY(
                panel->grab().save(latin("%1/graph-%2.png").arg(directory, latin(QTest::currentDataTag()))));
        }
    }

    void thePrimaryPathIsAlwaysDrawn_data()
    {
        QTest::addColumn<QString>("path");
        QTest::newRow("healthy") << inSources("tests/data/base/whole.case");
        for (const char *cause :
             {"containerd-systemdcgroup-false", "etcd-db-corrupt", "cni-config-missing"}) {
            QTest::newRow(cause) << test::causeDirectory(latin(cause)) + latin("/sick.case");
        }
    }

    void thePrimaryPathIsAlwaysDrawn()
    {
        QFETCH(QString, path);
        const Diagnosis diagnosis = DiagnosisEngine(m_plugins.knowledge(), m_plugins.parsers())
                                        .diagnose(test::readCaseFixture(path).value());
        for (const auto density : {GraphDensity::Regular, GraphDensity::Compact, GraphDensity::Stacked}) {
            const GraphPicture picture =
                layOutGraph(planGraph(contentOf(diagnosis)), kLargeViewport, density, widthIn({}));
            QMap<QString, EdgeKind> shown;
            for (const GraphArrow &arrow : picture.arrows) {
                if (GraphEmphasis().shows(picture, arrow)) {
                    shown.insert(picture.cards.at(arrow.source).component + u' '
                                     + picture.cards.at(arrow.target).component,
                                 arrow.kind);
                }
            }
            QCOMPARE(shown.value(latin("etcd apiserver"), EdgeKind::Apparent), EdgeKind::Needs);
            QCOMPARE(shown.value(latin("apiserver kubelet")), EdgeKind::Reports);
            QCOMPARE(shown.value(latin("kubelet cni"), EdgeKind::Apparent), EdgeKind::Needs);
            QVERIFY(arrowsAvoidCards(picture));
        }
    }

    void noEdgesCrossOnAControlPlaneOrAWorker()
    {
        const auto view = shownView(broken(2));
        QVERIFY(view);
        for (const char *node : {"cp1", "w1"}) {
            view->showGroup(latin(node));
            QVector<std::pair<qsizetype, QRectF>> drawn;
            for (const GraphArrow &arrow : view->picture().arrows) {
                // The kubelet is in the lane before the API server's, so the edges to it and on to the CNI
                // have to pass the one from the static pods to etcd.
                const bool isExempt = arrow.role == GraphArrow::Role::Minor
                    || (arrow.isPrimary && arrow.role == GraphArrow::Role::Major);
                for (const QRectF &segment : isExempt ? QVector<QRectF>() : segmentsOf(arrow)) {
                    for (const auto &[source, other] : std::as_const(drawn)) {
                        QVERIFY2(source == arrow.source || !other.intersects(segment),
                                 qPrintable(view->picture().cards.at(arrow.target).id));
                    }
                    drawn.append({arrow.source, segment});
                }
            }
        }
    }

    void manyNodesMakeNoBundleOfEdges()
    {
        Diagnosis diagnosis = broken(20);
        for (int worker = 1; worker < 20; ++worker) {
            test::failBecauseOf(diagnosis, latin("w%1/cni").arg(worker), latin("cp1/apiserver"));
        }
        const auto many = shownView(diagnosis);
        const auto one = shownView(broken(1));
        QVERIFY(many && one);
        QCOMPARE(many->picture().arrows.size(), one->picture().arrows.size());
        QCOMPARE(cardFor(many->picture(), "w1/cni").tag, latin("cp1 +19"));
    }

    void identicalNodesAreGroupedWithoutHidingFailures()
    {
        const auto panel = shownPanel(withFaults(200), kLargeViewport);
        QVERIFY(panel);
        GraphView *view = panel->view();
        const GraphPicture &picture = view->picture();
        QCOMPARE(textsOf(picture).first(7).join(u'|'),
                 latin("All nodes (200)|cp1|w6|w7|w1 +1|w199: not diagnosed|w3 +193"));
        QCOMPARE(cardFor(picture, "w6/kubelet").state, ComponentState::Down);
        QCOMPARE(cardFor(picture, "cp1/kubelet").state, ComponentState::Healthy);
        for (const GraphArrow &arrow : picture.arrows) {
            QVERIFY(picture.cards.at(arrow.source).id != Cause
                    || picture.cards.at(arrow.target).node != u"w6");
        }
        click(view, picture.chips.at(2).box);
        QCOMPARE(picture.node, latin("w6"));
        QTest::keyClick(view, Qt::Key_PageDown);
        QCOMPARE(view->current(), latin("w7/time"));
        panel->setCurrent(latin("w150/kubelet"));
        QCOMPARE(picture.chips.last().text, latin("w150 +193"));
        click(view, picture.chips.first().box);
        QCOMPARE(picture.node, QString());
    }

    void nodesThatDoNotFitOpenTheList()
    {
        Diagnosis diagnosis = broken(40);
        for (GraphVertex &vertex : diagnosis.vertices) {
            vertex.version = vertex.node;
        }
        const auto panel = shownPanel(diagnosis, kLargeViewport);
        QVERIFY(panel);
        const GraphPicture &picture = panel->view()->picture();
        QVERIFY(picture.body.contains(picture.chips.last().box));
        click(panel->view(), picture.chips.last().box);
        QCOMPARE(panel->mode(), GraphPanel::Mode::List);
    }

    void aNodeThatWasNotReachedIsOneChip()
    {
        Diagnosis diagnosis = broken(2);
        test::makeUnreachable(diagnosis, latin("w1"));
        const auto panel = shownPanel(diagnosis, kLargeViewport);
        QVERIFY(panel);
        const GraphPicture &picture = panel->view()->picture();
        QCOMPARE(picture.chips.last().text, latin("w1: not diagnosed"));
        QCOMPARE(panel->list()->model()->rowCount(), broken(1).vertices.size() + 1);
        click(panel->view(), picture.chips.last().box);
        QCOMPARE(panel->view()->current(), latin("w1/host"));
        test::makeUnreachable(diagnosis, latin("cp1"));
        test::vertex(diagnosis, Cause).causes.clear();
        panel->setDiagnosis(diagnosis, {}, m_english);
        QVERIFY(picture.cards.isEmpty());
        QCOMPARE(picture.chips.last().text, latin("cp1 +1: not diagnosed"));
    }

    void switchesBetweenGraphAndList()
    {
        const auto panel = shownPanel(broken(1), kLargeViewport);
        QVERIFY(panel);
        click(*panel, "graphAsList");
        QVERIFY(panel->list()->isVisible());
        click(*panel, "graphAsGraph");
        QVERIFY(panel->view()->isVisible());
    }

    void mouseAndMenuKeyAskForAMenu()
    {
        const auto panel = shownPanel(broken(1), kLargeViewport);
        QVERIFY(panel);
        QSignalSpy asked(panel.get(), &GraphPanel::menuRequested);
        const auto ask = [&](QWidget *widget, QContextMenuEvent::Reason reason, QPoint at) {
            QContextMenuEvent event(reason, at, widget->mapToGlobal(at));
            QCoreApplication::sendEvent(widget, &event);
            return asked.size() == 1 ? asked.takeFirst() : QVariantList();
        };
        GraphView *view = panel->view();
        const QPoint cause = view->screenBox(Cause).center().toPoint();
        const QVariantList forCause{Cause, view->mapToGlobal(cause)};
        QCOMPARE(ask(view, QContextMenuEvent::Mouse, cause), forCause);
        QCOMPARE(ask(view, QContextMenuEvent::Keyboard, {}), forCause);
        QCOMPARE(ask(view, QContextMenuEvent::Mouse, {2, 60}).value(0), QVariant(QString()));
        click(*panel, "graphAsList");
        QCOMPARE(ask(panel->list()->viewport(), QContextMenuEvent::Mouse, {30, 5}).value(0), QVariant(Cause));
    }

    void hoverShowsAndExplainsEdges()
    {
        const auto view = shownView(broken(1));
        QVERIFY(view);
        QTest::mouseMove(view.get(), {2, 2});
        const QImage before = view->grab().toImage();
        QTest::mouseMove(view.get(), view->screenBox(latin("cp1/etcd")).center().toPoint());
        QTRY_VERIFY(view->grab().toImage() != before);
        for (const GraphArrow &arrow : view->picture().arrows) {
            if (view->picture().cards.at(arrow.source).component == u"etcd") {
                QHelpEvent help(QEvent::ToolTip,
                                view->camera().toScreen(segmentsOf(arrow).first().center()).toPoint(), {});
                QCoreApplication::sendEvent(view.get(), &help);
            }
        }
        QVERIFY(QToolTip::text().contains(latin("kube-apiserver depends on etcd: the API server stores")));
        QToolTip::hideText();
    }

    void cameraZoomsAroundThePointer()
    {
        GraphCamera camera;
        camera.fit(QRectF(0, 0, 2000, 1000), QRectF(20, 20, 960, 560), 1);
        const QPointF pointer(300, 200);
        const QPointF under = camera.toScene(pointer);
        camera.zoomAt(pointer, 1.7);
        QVERIFY(QLineF(camera.toScreen(under), pointer).length() < 0.001);
        for (int i = 0; i < 100; ++i) {
            camera.zoomAt(pointer, 2);
        }
        QCOMPARE(camera.scale(), GraphCamera::kMaxScale);
    }

    void growsWithALargePane()
    {
        const auto panel = shownPanel(broken(1), {1600, 900});
        QVERIFY(panel);
        QCOMPARE(panel->view()->zoomPercent(), 140);
        QVERIFY(fitsInViewport(panel->view()));
    }

    void cameraNeverLosesThePicture()
    {
        GraphCamera camera;
        camera.panBy({-1e6, 1e6});
        camera.clampToView(QRectF(0, 0, 400, 300), QSizeF(800, 600));
        QVERIFY(camera.toScreen(QRectF(0, 0, 400, 300)).intersects(QRectF(0, 0, 800, 600)));
    }

    void arrowKeysFollowGeometry()
    {
        const QHash<QString, QRectF> boxes{{QStringLiteral("a"), QRectF(0, 0, 10, 10)},
                                           {QStringLiteral("b"), QRectF(50, 2, 10, 10)},
                                           {QStringLiteral("c"), QRectF(0, 60, 10, 10)}};
        QCOMPARE(nearestNeighbor(boxes, QStringLiteral("a"), NavDirection::Right), QStringLiteral("b"));
        QCOMPARE(nearestNeighbor(boxes, QStringLiteral("a"), NavDirection::Down), QStringLiteral("c"));
        QCOMPARE(nearestNeighbor(boxes, QStringLiteral("c"), NavDirection::Up), QStringLiteral("a"));
        QVERIFY(nearestNeighbor(boxes, QStringLiteral("a"), NavDirection::Left).isEmpty());
        QVERIFY(nearestNeighbor(boxes, QStringLiteral("gone"), NavDirection::Left).isEmpty());
    }

    void aClickNamesTheComponent()
    {
        const auto view = shownView(broken(3));
        QVERIFY(view);
        QSignalSpy activated(view.get(), &GraphView::vertexActivated);
        QTest::mouseClick(view.get(), Qt::LeftButton, {}, view->screenBox(Cause).center().toPoint());
        QCOMPARE(activated.size(), 1);
        QCOMPARE(activated.first().first().toString(), Cause);
        QCOMPARE(view->current(), Cause);
    }

    void dragPansWithoutSelecting()
    {
        const auto view = shownView(broken(3));
        QVERIFY(view);
        QSignalSpy activated(view.get(), &GraphView::vertexActivated);
        const QPoint start = view->screenBox(Cause).center().toPoint();
        const QPointF before = view->camera().offset();
        QTest::mousePress(view.get(), Qt::LeftButton, {}, start);
        QTest::mouseMove(view.get(), start + QPoint(30, 20));
        QMouseEvent move(QEvent::MouseMove, start + QPoint(30, 20), view->mapToGlobal(start + QPoint(30, 20)),
                         Qt::NoButton, Qt::LeftButton, {});
        QCoreApplication::sendEvent(view.get(), &move);
        QTest::mouseRelease(view.get(), Qt::LeftButton, {}, start + QPoint(30, 20));
        QVERIFY(view->camera().offset() != before);
        QCOMPARE(activated.size(), 0);
        QVERIFY(view->current().isEmpty());
    }

    void keysZoomFitPanAndWalk()
    {
        const auto view = shownView(broken(3));
        QVERIFY(view);
        view->setFocus();
        view->fit();
        const qreal fitted = view->camera().scale();
        QTest::keyClick(view.get(), Qt::Key_Plus);
        QVERIFY(view->camera().scale() > fitted);
        QTest::keyClick(view.get(), Qt::Key_F);
        QCOMPARE(view->camera().scale(), fitted);
        const QPointF offset = view->camera().offset();
        QTest::keyClick(view.get(), Qt::Key_Left);
        QVERIFY(view->camera().offset() != offset);
        QTest::keyClick(view.get(), Qt::Key_Home);
        QCOMPARE(view->current(), Cause);
        QTest::keyClick(view.get(), Qt::Key_Down);
        QCOMPARE(view->current(), latin("cp1/kubelet"));
        QSignalSpy activated(view.get(), &GraphView::vertexActivated);
        QTest::keyClick(view.get(), Qt::Key_Return);
        QCOMPARE(activated.size(), 1);
        QTest::keyClick(view.get(), Qt::Key_Escape);
        QVERIFY(view->current().isEmpty());
    }

    void healthUpdateKeepsViewAndSelection()
    {
        Diagnosis diagnosis = broken(3);
        const auto view = shownView(diagnosis);
        QVERIFY(view);
        view->zoomIn();
        view->setCurrent(Cause);
        const QRectF before = view->screenBox(Cause);
        diagnosis.vertices.first().health = Health::Failed;
        view->setContent(contentOf(diagnosis));
        QCOMPARE(view->screenBox(Cause).center(), before.center());
        QCOMPARE(view->current(), Cause);
        QCOMPARE(view->picture().content.boxes.first().state, ComponentState::Down);
    }

    void newComponentsDoNotMoveWhatIsBelowThePointer()
    {
        Diagnosis diagnosis = broken(3);
        const auto view = shownView(diagnosis);
        QVERIFY(view);
        const QString id = QStringLiteral("cp1/etcd");
        QTest::mouseMove(view.get(), view->screenBox(id).center().toPoint());
        const QPointF before = view->screenBox(id).center();
        GraphVertex added;
        added.id = QStringLiteral("cp1/added");
        added.node = QStringLiteral("cp1");
        diagnosis.vertices.prepend(added);
        view->setContent(contentOf(diagnosis));
        QTRY_VERIFY(view->picture().cardOf.contains(added.id));
        QVERIFY(QLineF(view->screenBox(id).center(), before).length() < 1);
    }

    void tabVisitsFailuresThenLeaves()
    {
        GraphPanel panel;
        panel.resize(900, 600);
        panel.setDiagnosis(broken(3), {}, m_english);
        panel.show();
        QVERIFY(QTest::qWaitForWindowExposed(&panel));
        panel.activateWindow();
        panel.view()->setFocus();
        QTRY_VERIFY(panel.view()->hasFocus());
        QTest::keyClick(panel.view(), Qt::Key_Tab);
        QCOMPARE(panel.view()->current(), Cause);
        for (const char *next : {"cp1/etcd", "cp1/apiserver"}) {
            QTest::keyClick(panel.view(), Qt::Key_Tab);
            QCOMPARE(panel.view()->current(), latin(next));
        }
        QTest::keyClick(panel.view(), Qt::Key_Tab);
        QVERIFY(!panel.view()->hasFocus());
    }

    void theListIsAModelAndFollowsTheGraph()
    {
        GraphListModel model;
        QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::QtTest);
        Diagnosis diagnosis = broken(3);
        model.setContent(contentOf(diagnosis));
        QCOMPARE(model.rowCount(), int(diagnosis.vertices.size()));
        QSignalSpy reset(&model, &QAbstractItemModel::modelReset);
        diagnosis.vertices.first().health = Health::Failed;
        model.setContent(contentOf(diagnosis));
        QCOMPARE(reset.size(), 0);
        const QModelIndex api = model.indexOf(QStringLiteral("cp1/apiserver"));
        QVERIFY(api.siblingAtColumn(GraphListModel::DependsOnColumn)
                    .data()
                    .toString()
                    .contains(QStringLiteral("(CNI) (apparent dependency)")));
    }

    void everyComponentIsNamedForScreenReaders()
    {
        QAccessible::setActive(true);
        const auto view = shownView(broken(3));
        QVERIFY(view);
        QAccessibleInterface *graph = QAccessible::queryAccessibleInterface(view.get());
        QVERIFY(graph);
        QCOMPARE(graph->role(), QAccessible::List);
        QVERIFY(!graph->text(QAccessible::Name).isEmpty());
        QCOMPARE(graph->childCount(), int(view->picture().content.boxes.size()));
        for (int child = 0; child < graph->childCount(); ++child) {
            QVERIFY(!graph->child(child)->text(QAccessible::Name).isEmpty());
            QVERIFY(!graph->child(child)->rect().isEmpty());
            QCOMPARE(graph->indexOfChild(graph->child(child)), child);
        }
        QSignalSpy activated(view.get(), &GraphView::vertexActivated);
        graph->child(4)->actionInterface()->doAction(QAccessibleActionInterface::pressAction());
        QCOMPARE(activated.size(), 1);
    }

    void stripCardsAreButtons()
    {
        ComponentStrip strip;
        strip.setCards(failurePathCards(broken(1), m_english));
        QSignalSpy requested(&strip, &ComponentStrip::componentRequested);
        auto *button = strip.findChild<QAbstractButton *>(latin("componentCard-etcd"));
        QVERIFY(button && button->accessibleName().contains(latin("CrashLoopBackOff")));
        QTest::keyClick(button, Qt::Key_Space);
        QCOMPARE(requested.value(0), QVariantList({latin("cp1"), latin("etcd")}));
    }

    void narrowStripWrapsInsteadOfTruncating()
    {
        ComponentStrip strip(ComponentStrip::Size::Small);
        strip.setCards(failurePathCards(broken(1), m_english));
        strip.resize(420, strip.height());
        strip.show();
        const auto *button = strip.findChild<QAbstractButton *>(latin("componentCard-etcd"));
        QVERIFY(button);
        QTRY_VERIFY(strip.height() >= 2 * button->height());
        QVERIFY(strip.rect().contains(strip.childrenRect()));
        const double status = widthIn(strip.font())(latin("CrashLoopBackOff"), GraphFont{11, 400});
        QVERIFY(button->width() >= (status + 48) * graphScaleFor(strip.font()));
        strip.resize(1400, strip.height());
        QTRY_COMPARE(strip.height(), button->height());
    }

    void emptyDiagnosisShowsPlaceholder()
    {
        GraphView view;
        view.resize(400, 300);
        view.setContent({});
        QVERIFY(!view.grab().isNull());
        QTest::keyClick(&view, Qt::Key_Home);
        QTest::keyClick(&view, Qt::Key_Right);
        QVERIFY(view.current().isEmpty());
    }
};

QTEST_MAIN(TestGraph)

} // namespace tst_graph

#include "tst_graph.moc"
