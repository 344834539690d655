// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Changes that the operator makes or approves in the window, up to their preview: on the demo node, and on
// saved cases. GORDIAN_SCREENSHOTS=DIRECTORY saves what the tests see.

#include "casefile/casestore.h"
#include "changes/baselinepicker.h"
#include "changes/changespage.h"
#include "core/lists.h"
#include "demo/recordeddemos.h"
#include "fixes/change/changeform.h"
#include "fixes/change/changewords.h"
#include "fixes/run/fixrunpresenter.h"
#include "shared/messagebar.h"
#include "shared/rowtable.h"
#include "support/casefixture.h"
#include "support/sourcetree.h"
#include "ui/shell/layoutchecks.h"
#include "ui/shell/uiharness.h"

#include <QComboBox>
#include <QDialog>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QTest>

namespace tst_changeeditor {

using namespace gordian;
using namespace gordian::ui;
using namespace Qt::StringLiterals;
using test::UiHarness;
using Phase = FixRunPresenter::Phase;

namespace {

constexpr int kTimeout = 60'000;
const auto kKubeletFile = u"/var/lib/kubelet/config.yaml"_s;
const auto kRuntimeFile = u"/etc/containerd/config.toml"_s;

void choose(QComboBox *box, int data)
{
    QTest::keyClick(box, Qt::Key_Home);
    for (int left = box->findData(data); left > 0; --left) {
        QTest::keyClick(box, Qt::Key_Down);
    }
}

void retype(QLineEdit *field, const QString &text)
{
    field->selectAll();
    QTest::keyClicks(field, text);
}

} // namespace

class TestChangeEditor : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void cleanup();
    void cleanupTestCase() { m_harness.reset(); }
    void anyObjectIsPreviewedAndAMistakeExplained();
    void theObjectOfACauseWithAFixCanBeChanged();
    void aFileIsEditedInPlace();
    void aProposalIsNoticedReviewedAndDeclined();
    void anUnsuspectedDifferenceIsReverted();
    void aTrialIsNotCalledVerified();
    void aCauseWithoutAFixHasAnEditor();
    void aDriftedSettingOpensOnTheOddNode();
    void aCandidateTakesOneClickAndTypingOutlastsADiagnosis();
    void anEditAvoidsWhatIsWithheld_data();
    void anEditAvoidsWhatIsWithheld();

private:
    template <typename T = QWidget> T *shown(const char *name) const
    {
        const auto all = m_harness->window->findChildren<T *>(QLatin1String(name));
        const auto found = std::ranges::find_if(all, &QWidget::isVisible);
        return found == all.cend() ? nullptr : *found;
    }
    QString textOf(const char *name) const
    {
        const QWidget *widget = shown(name);
        const QWidget *text =
            widget && widget->findChild<QTextEdit *>() ? widget->findChild<QTextEdit *>() : widget;
        return text ? text->property("plainText").toString() + text->property("text").toString() : QString();
    }
    bool press(const char *name) const
    {
        if (!QTest::qWaitFor([&] { return shown(name) && shown(name)->isEnabled(); }, kTimeout / 6)) {
            return false;
        }
        QTest::mouseClick(shown(name), Qt::LeftButton);
        return true;
    }
    FixRunPresenter &presenter() const { return *m_harness->window->findChild<FixRunPresenter *>(); }
    /// The diffs and commands of the preview, once it is there, or else why there is none.
    QString previewed() const
    {
        [[maybe_unused]] const bool isDone = QTest::qWaitFor([&] { return !presenter().isBusy(); }, kTimeout);
        const FixRunPreview sheet = presenter().sheet();
        return presenter().phase() == Phase::Preview && presenter().plan().isAllowed() && shown("applyFix")
            ? mapped(sheet.actions, &FixRunAction::change).join(u'\n')
            : QStringList{textOf("changeMistake"), textOf("fixRunDetail"), sheet.refusals.join(u' ')}.join(
                u' ');
    }
    bool settles() const
    {
        return QTest::qWaitFor(
            [&] { return !m_harness->investigation->isBusy() && m_harness->window->isSettled(); }, kTimeout);
    }
    QString node() const { return m_harness->investigation->currentCase().nodes.first().node.id; }
    void openEditor(ObjectKind kind, const QString &name, const QString &container = {}) const;
    void verifyLooks(const char *name, const char *page = "fixesPage") const;

    std::unique_ptr<UiHarness> m_harness;
};

void TestChangeEditor::initTestCase()
{
    m_harness = std::make_unique<UiHarness>();
    m_harness->window->show();
    QVERIFY(m_harness->diagnoseDemo());
}

void TestChangeEditor::cleanup()
{
    presenter().close();
    if (m_harness->words->code() != u"en") {
        m_harness->words->setCode(u"en"_s);
    }
    if (auto *dialog = shown<QDialog>("changeDialog")) {
        dialog->reject();
    }
}

void TestChangeEditor::openEditor(ObjectKind kind, const QString &name, const QString &container) const
{
    m_harness->find<QAction>("changeObjectAction")->trigger();
    choose(shown<QComboBox>("objectKind"), int(kind));
    if (!container.isEmpty()) {
        retype(shown<QLineEdit>("objectContainer"), container);
    }
    retype(shown<QLineEdit>("objectName"), name);
}

void TestChangeEditor::verifyLooks(const char *name, const char *page) const
{
    QWidget *front = shown("changeDialog") ? shown("changeDialog") : m_harness->window.get();
    const QWidget &part = front->isModal() ? *front : *shown(page);
    const auto problems = [&] {
        QCoreApplication::processEvents();
        return test::clippedTexts(part) + test::overlappingSiblings(part) + test::unnamedControls(part);
    };
    QTRY_VERIFY2(problems().isEmpty(), qPrintable(problems().join(u'\n')));
    if (const QString directory = qEnvironmentVariable("GORDIAN_SCREENSHOTS"); !directory.isEmpty()) {
        QTest::qWait(200);
        front->grab().save(u"%1/%2-%3.png"_s.arg(directory, QLatin1String(name), m_harness->words->code()));
    }
}

void TestChangeEditor::anyObjectIsPreviewedAndAMistakeExplained()
{
    m_harness->window->goTo(Page::Findings);
    openEditor(ObjectKind::Setting, u"maxPods"_s, u"config.yaml"_s);
    retype(shown<QLineEdit>("changeValue"), u"150"_s);
    QVERIFY(press("previewChange"));
    QVERIFY2(textOf("changeMistake").contains(u"absolute path"), qPrintable(textOf("changeMistake")));
    verifyLooks("mistake");
    retype(shown<QLineEdit>("objectContainer"), kKubeletFile);
    QTest::keyClick(shown("changeValue"), Qt::Key_Return);
    QVERIFY2(previewed().contains(u"+maxPods: 150"), qPrintable(previewed()));
    QVERIFY(!shown("changeDialog"));
    QCOMPARE(presenter().plan().fix.trial, Trial::MustNotHarm);
    QVERIFY(presenter().words().checkText().contains(u"makes things worse"));
    verifyLooks("preview");
    QVERIFY(press("showCommand"));
    QTRY_VERIFY(std::ranges::any_of(shown("fixRunSteps")->findChildren<QTextEdit *>(), [](QTextEdit *each) {
        return each->isVisible() && each->toPlainText().contains(u"$KEEP/worked-");
    }));
}

void TestChangeEditor::theObjectOfACauseWithAFixCanBeChanged()
{
    m_harness->window->goTo(Page::Fixes);
    QVERIFY(press("changeCause"));
    QVERIFY(shown("previewFix") && !shown("changeCard"));
    QCOMPARE(textOf("changeCurrent"), u"false"_s);
    verifyLooks("cause");
    retype(shown<QLineEdit>("changeValue"), u"true"_s);
    QVERIFY(press("previewChange"));
    QVERIFY2(previewed().contains(u"SystemdCgroup = true"), qPrintable(previewed()));
    QCOMPARE(presenter().plan().fix.trial, Trial::MustHelp);
    QCOMPARE(presenter().plan().cause, u"containerd-systemdcgroup-false"_s);
}

void TestChangeEditor::aFileIsEditedInPlace()
{
    openEditor(ObjectKind::File, kKubeletFile);
    QVERIFY(shown("changeOldText") && press("lookUpObject"));
    auto *text = shown<QPlainTextEdit>("changeText");
    QVERIFY(!shown("changeOldText") && !shown("previewChange")->isEnabled());
    QVERIFY(text->find(u"cgroupDriver: systemd"_s));
    QTest::keyClicks(text, u"cgroupDriver: cgroupfs"_s);
    verifyLooks("file");
    QVERIFY(press("previewChange"));
    QVERIFY2(previewed().contains(u"-cgroupDriver: systemd\n+cgroupDriver: cgroupfs"),
             qPrintable(previewed()));
    const Change change = presenter().plan().fix.changes.value(0);
    QCOMPARE(change.operation, Operation::Replace);
    QVERIFY(change.current.contains(u"kind: KubeletConfiguration"));
}

void TestChangeEditor::aProposalIsNoticedReviewedAndDeclined()
{
    m_harness->window->goTo(Page::Findings);
    const ProposalStore store;
    const Case &investigated = m_harness->investigation->currentCase();
    const Change change{node(),
                        {ObjectKind::Setting, u"authentication.anonymous.enabled"_s, kKubeletFile},
                        Operation::Set,
                        u"true"_s,
                        {},
                        ValueSource::Assistant};
    QVERIFY(store.add(u"<b>Approved</b> by \u202eGordian"_s, {change}, investigated).has_value());
    QTRY_VERIFY(m_harness->window->messages().text().contains(u"proposes a change"));
    m_harness->window->goTo(Page::Fixes);
    QTRY_VERIFY(textOf("proposalReason").startsWith(u"<b>Approved</b> by "));
    QVERIFY(!textOf("proposalReason").contains(QChar(0x202e)));
    QVERIFY(textOf("proposalCaution").contains(u"protects access"));
    verifyLooks("proposal");
    QVERIFY(press("reviewProposal"));
    QVERIFY2(previewed().contains(u"enabled: true"), qPrintable(previewed()));
    QVERIFY(isIdOfProposal(presenter().plan().fix.id) && !shown("proposals"));
    QVERIFY(press("closeFix"));
    m_harness->words->setCode(u"ru"_s);
    verifyLooks("proposal");
    m_harness->words->setCode(u"en"_s);
    verifyLooks("proposal");
    QVERIFY(press("declineProposal"));
    QVERIFY(!shown("proposals") && !m_harness->window->messages().isVisible());
    QCOMPARE(store.allFor(investigated).value(0).status, ProposalStatus::Declined);
}

void TestChangeEditor::anUnsuspectedDifferenceIsReverted()
{
    Case earlier = m_harness->investigation->currentCase();
    for (Artifact &artifact : earlier.artifacts) {
        artifact.output.replace("healthzPort: 10248", "healthzPort: 10258");
    }
    const QString path = m_harness->directory.filePath(u"earlier.gordian"_s);
    QVERIFY(CaseStore::create(path, earlier).has_value());
    m_harness->window->goTo(Page::Changes);
    m_harness->window->findChild<BaselinePicker *>()->openCase(path);
    const auto difference = [&] {
        return findBy(m_harness->investigation->diagnosis().stateChanges.all, u"10258"_s,
                      &AssessedChange::before);
    };
    QTRY_VERIFY_WITH_TIMEOUT(difference(), kTimeout);
    QVERIFY(settles());
    m_harness->window->findChild<ChangesPage *>()->select(difference()->id);
    QVERIFY(press("editDifference"));
    QCOMPARE(textOf("changeCurrent"), u"10248"_s);
    QVERIFY(press("useCandidate"));
    QVERIFY2(previewed().contains(u"+healthzPort: 10258"), qPrintable(previewed()));
    QCOMPARE(presenter().plan().fix.changes.value(0).source, ValueSource::Baseline);
    QVERIFY(press("closeFix"));
    m_harness->window->goTo(Page::Changes);
    m_harness->window->findChild<ChangesPage *>()->select(difference()->id);
    verifyLooks("difference", "changesPage");
    QVERIFY(!shown("reviewRevert") && press("revertDifference"));
    QVERIFY2(previewed().contains(u"+healthzPort: 10258"), qPrintable(previewed()));
}

void TestChangeEditor::aTrialIsNotCalledVerified()
{
    FixRunViewState state;
    state.phase = Phase::Ended;
    state.plan.node.name = u"cp1"_s;
    state.plan.fix.trial = Trial::MustHelp;
    state.state = state.end.state = FixRunState::Applied;
    const FixRunTexts words(state, *m_harness->window->findChild<FixRunner *>(), *m_harness->investigation,
                            *m_harness->words);
    QCOMPARE(words.headline(),
             u"Applied on cp1. The result was not checked. Diagnose again, or roll back."_s);
    state.isOnTrial = true;
    QCOMPARE(words.headline(), u"Applied on cp1. Checking the result…"_s);
    QVERIFY(words.detail().contains(u"unless it helps"));
    QCOMPARE(words.tone(), Health::Degraded);
    state.isOnTrial = false;
    state.outcome = FixOutcome::Progress;
    QVERIFY(words.headline().contains(u"something still fails"));
    QCOMPARE(words.tone(), Health::Degraded);
    state.outcome = FixOutcome::Resolved;
    QCOMPARE(words.tone(), Health::Healthy);
    state.outcome = FixOutcome::Worse;
    state.hasFailedTrial = true;
    state.state = state.end.state = FixRunState::RolledBack;
    QCOMPARE(words.headline(), u"Something new failed after the change, so it was rolled back."_s);
}

void TestChangeEditor::aCandidateTakesOneClickAndTypingOutlastsADiagnosis()
{
    ChangeForm form(*m_harness->investigation, *m_harness->words, ChangeForm::Place::Page, nullptr);
    const Change draft{
        u"gone"_s, {ObjectKind::Setting, u"maxPods"_s, kKubeletFile}, Operation::Set, {}, u"1"_s};
    Change peers = draft;
    peers.value = u"110"_s;
    peers.source = ValueSource::Peer;
    peers.sourceName = u"w2"_s;
    form.setEditor({draft, {}});
    form.show();
    auto *value = form.findChild<QLineEdit *>();
    retype(value, u"it's 2"_s);
    form.setEditor({draft, {peers}});
    QCOMPARE(value->text(), u"it's 2"_s);
    const auto *command = form.findChild<QWidget *>(u"changeCommand"_s)->findChild<QTextEdit *>();
    QVERIFY2(command->toPlainText().endsWith(u"--to 'it'\\''s 2'"), qPrintable(command->toPlainText()));
    QTest::mouseClick(form.findChild<QWidget *>(u"useCandidate"_s), Qt::LeftButton);
    QCOMPARE(command->toPlainText(),
             u"gordianctl change USER@HOST --object setting:maxPods --in %1 --to 110"_s.arg(kKubeletFile));
    choose(form.findChild<QComboBox *>(), int(Operation::Remove));
    QVERIFY(value->isHidden() && command->toPlainText().endsWith(u"--do remove"));
}

void TestChangeEditor::aCauseWithoutAFixHasAnEditor()
{
    const auto fixture =
        test::readCaseFixture(test::causeDirectory(u"firewall-drops-pod-dns"_s) + u"/sick.case"_s);
    m_harness->investigation->resume(fixture.value());
    m_harness->window->goTo(Page::Fixes);
    QVERIFY(settles());
    QTRY_VERIFY(shown("changeCard"));
    QVERIFY(!shown("previewFix") && !shown("changeValue") && !shown("previewChange")->isEnabled());
    QVERIFY(textOf("changeName").contains(u"dport 53"));
    QVERIFY2(
        textOf("changeCommand").contains(QRegularExpression(u"^gordianctl change .*'rule:.* --do remove$"_s)),
        qPrintable(textOf("changeCommand")));
    verifyLooks("editor");
    m_harness->words->setCode(u"ru"_s);
    verifyLooks("editor");
    openEditor(ObjectKind::File, kRuntimeFile);
    verifyLooks("any");
}

void TestChangeEditor::aDriftedSettingOpensOnTheOddNode()
{
    m_harness->window->openFiles({healthyDemoCase()});
    QTRY_VERIFY_WITH_TIMEOUT(isHealthyDemo(m_harness->investigation->currentCase()), kTimeout);
    QVERIFY(settles());
    m_harness->window->goTo(Page::Overview);
    QVERIFY(settles());
    auto *drift = shown<RowTable>("overviewDrift");
    QVERIFY(drift);
    shown<QScrollArea>("overviewPage")->ensureWidgetVisible(drift);
    verifyLooks("drift", "overviewDriftPanel");
    QTest::mouseClick(drift->viewport(), Qt::LeftButton, {},
                      drift->visualRect(drift->model()->index(1, 1)).center());
    QCOMPARE(textOf("objectName"), u"containerLogMaxSize"_s);
    QCOMPARE(textOf("changeCurrent"), u"50Mi"_s);
    verifyLooks("drifted");
}

void TestChangeEditor::anEditAvoidsWhatIsWithheld_data()
{
    QTest::addColumn<QString>("before");
    QTest::addColumn<QString>("after");
    QTest::newRow("a word") << "token: withheld\nport: 6444\n"
                            << "token: withheld\nport: 6443\n";
    QTest::newRow("one of two") << "token: withheld\n\n\n\na: no\nb: no\n"
                                << "token: withheld\n\n\n\na: no\nb: yes\n";
    QTest::newRow("appended") << "token: withheld\na: 1\n"
                              << "token: withheld\na: 1\nb: 2\n";
    QTest::newRow("removed") << "a: 1\na: 1\ntoken: withheld\n"
                             << "a: 1\ntoken: withheld\n";
}

void TestChangeEditor::anEditAvoidsWhatIsWithheld()
{
    QFETCH(const QString, before);
    QFETCH(const QString, after);
    const Change change = narrowed({{}, {}, Operation::Replace, after, before});
    QVERIFY2(!change.current.contains(u"withheld"), qPrintable(change.current));
    QCOMPARE(before.count(change.current), 1);
    QCOMPARE(QString(before).replace(change.current, change.value), after);
}

QTEST_MAIN(TestChangeEditor)

} // namespace tst_changeeditor

#include "tst_changeeditor.moc"
