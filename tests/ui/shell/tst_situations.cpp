// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Checks the initial Findings page in twelve scenarios at minimum window size: its text, and that nothing is
// clipped. GORDIAN_SCREENSHOTS captures each in every style: tests/ui/shell/pictures.

#include "findings/findingspanel.h"
#include "findings/findingsview.h"
#include "findings/inspector.h"
#include "findings/pastedtextview.h"
#include "findings/verdictbanner.h"
#include "ui/findings/visiblerows.h"
#include "ui/shell/situations.h"

#include <QLabel>
#include <QLineEdit>
#include <QRegularExpression>
#include <QTest>

namespace tst_situations {

using namespace gordian;
using namespace gordian::ui;
using gordian::test::UiHarness;

class TestSituations : public QObject {
    Q_OBJECT

private slots:
    void initialViewShowsVerdict_data();
    void initialViewShowsVerdict();

private:
    void checkDetails(const QString &situation, const FindingsView &view);
};

void TestSituations::initialViewShowsVerdict_data()
{
    QTest::addColumn<QString>("what");
    QTest::addColumn<QString>("why");
    QTest::addColumn<int>("next");
    const auto row = [](const char *name, const char *what, const char *why, NextStep::Kind next) {
        QTest::newRow(name) << QString::fromUtf8(what) << QString::fromUtf8(why) << int(next);
    };
    using enum NextStep::Kind;
    row("confirmed",
        "^kubectl cannot reach the cluster through k8s\\. Down: Static pods, etcd, kube-apiserver\\.",
        "^Root cause \\(confirmed\\): containerd on k8s uses cgroupfs", FixRun);
    row("derived", "^kubectl cannot reach the cluster through cp1\\. Down: kube-apiserver\\.",
        "^(Root cause \\(confirmed\\)|Most likely): kube-apiserver exits with an error$", Steps);
    row("not-known", "^Not working: kube-apiserver on cp1$", "^Root cause not identified: no fault found in ",
        Ask);
    row("healthy", "^No issues found on cp1$", "Checks passed: \\d+", None);
    row("half-reached", "^6 of 8 nodes could not be diagnosed", "w2", TryAgain);
    row("stopped", "^Stopped at \\d+%: no result$", "stopped before all data", RunDiagnosis);
    row("pasted", "node-3.*kubelet|kubelet on node-3", "[Ss]wap", Ask);
    row("harmless", "^No failures found in this text$", "^Harmless: ", RunDiagnosis);
    row("ten-nodes", "^No pod can start or restart on w3, w6, w9\\. Down: kubelet on w3, w6, w9\\.$",
        "^Root cause \\(confirmed\\): .* w3, w6, w9", FixRun);
    row("two-causes",
        "^No pod can start or restart on w1\\. Down: kubelet on w1\\. Also not working: kube-apiserver on "
        "cp1",
        "^Root cause \\(confirmed\\): The kubelet on w1", FixRun);
    row("fixed", "^No issues found on cp1$", "^Fixed and verified: “Enable", None);
    row("rolled-back", "^Fix rolled back: .* Down: kubelet\\.$", "^Root cause \\(confirmed\\)", FixRun);
}

void TestSituations::initialViewShowsVerdict()
{
    QFETCH(QString, what);
    QFETCH(QString, why);
    QFETCH(int, next);
    const QString situation = QString::fromLatin1(QTest::currentDataTag());
    UiHarness harness;
    harness.window->resize(1024, 700);
    harness.window->show();
    QVERIFY(test::enterSituation(harness, situation));
    takeScreenshots(harness, situation);
    const auto *view = harness.window->findChild<FindingsView *>();
    const Headline &headline = view->narrative().headline;
    const QString said = (headline.caveat + u' ' + headline.what).trimmed();
    QVERIFY2(said.contains(QRegularExpression(what)), qPrintable(said));
    QVERIFY2(headline.reason().contains(QRegularExpression(why)), qPrintable(headline.reason()));
    QCOMPARE(int(headline.next.kind), next);
    QVERIFY(!headline.next.text.isEmpty());
    QCOMPARE(harness.window->size(), QSize(1024, 700));
    const VerdictBanner *banner = view->pastedText() ? view->pastedText()->banner() : view->banner();
    QVERIFY(banner->isVisible());
    const ReportedCause cause = view->narrative().causes.value(0);
    const QString shown = banner->verdict().headline;
    QVERIFY2(cause.id.isEmpty() ? shown == headline.what
                                : shown.endsWith(cause.sentence) || shown.endsWith(cause.title),
             qPrintable(shown));
    QCOMPARE(banner->verdict().tone == PillTone::RootCause, cause.confidence == Confidence::Confirmed);
    QCOMPARE(banner->verdict().tone == PillTone::Green, headline.health == Health::Healthy);
    QCOMPARE(banner->verdict().caveat, headline.caveat);
    const auto isPrimary = [](const QWidget *button) { return button->property("primary").toBool(); };
    QCOMPARE(int(std::ranges::count_if(test::visibleButtons(view), isPrimary)),
             next == int(NextStep::Kind::None) ? 0 : 1);
    for (const QLabel *label : banner->findChildren<QLabel *>()) {
        QTRY_VERIFY2(!label->isVisible() || label->heightForWidth(label->width()) <= label->height(),
                     qPrintable(label->text()));
    }
    checkDetails(situation, *view);
}

void TestSituations::checkDetails(const QString &situation, const FindingsView &view)
{
    const Narrative &reportedInfo = view.narrative();
    if (situation == QLatin1String("ten-nodes")) {
        QCOMPARE(reportedInfo.causes.size(), 1);
        QCOMPARE(reportedInfo.causes.first().proof.size(), 1);
        QCOMPARE(reportedInfo.causes.first().proof.first().lines.join(u' '),
                 QStringLiteral("ActiveState=inactive UnitFileState=disabled"));
    } else if (situation == QLatin1String("derived")) {
        const QString fault = view.banner()->verdict().fault;
        QVERIFY2(fault.contains(QRegularExpression(QStringLiteral("Unsupported value: .metadata"))),
                 qPrintable(fault));
    } else if (situation == QLatin1String("two-causes")) {
        QVERIFY2(reportedInfo.headline.also.contains(QStringLiteral("cp1: kube-apiserver exits")),
                 qPrintable(reportedInfo.headline.also));
        QVERIFY2(reportedInfo.headline.next.text.contains(QStringLiteral("For the other cause")),
                 qPrintable(reportedInfo.headline.next.text));
    } else if (situation == QLatin1String("not-known")) {
        // kubectl would get no response, and the case has the kubelet's log.
        QVERIFY2(reportedInfo.headline.next.command.startsWith(QStringLiteral("journalctl -b -p err")),
                 qPrintable(reportedInfo.headline.next.command));
        for (const NextStep &question : reportedInfo.questions) {
            QVERIFY2(!question.command.startsWith(QStringLiteral("kubectl")), qPrintable(question.command));
        }
        QVERIFY(
            !reportedInfo.cleared.contains(QStringLiteral("kube-scheduler"))); // it responds but cannot work
    } else if (situation == QLatin1String("stopped")) {
        QVERIFY(reportedInfo.causes.isEmpty() && reportedInfo.possibleCauses.isEmpty());
    } else if (situation == QLatin1String("half-reached")) {
        view.findings()->field()->setText(QStringLiteral("w2"));
        QCOMPARE(view.findings()->filter().rowCount(), 1);
        QVERIFY(test::clickRow(&view, "findingsDetails"));
        QCOMPARE(test::rowsText(view.inspector()).count(QStringLiteral("\nRetry")), 6);
    } else if (situation == QLatin1String("pasted")) {
        QVERIFY(view.pastedText()->isVisible());
        QVERIFY(test::clickRow(&view, "pastedTextTab"));
        const QString shown = test::rowsText(&view);
        QVERIFY(shown.contains(QStringLiteral("any ideas?")));
        QVERIFY2(shown.contains(QRegularExpression(QStringLiteral("flag to false\\.\"\\W*Key evidence"))),
                 qPrintable(shown));
    }
}

QTEST_MAIN(TestSituations)

} // namespace tst_situations

#include "tst_situations.moc"
