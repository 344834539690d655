// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Every Copy button next to a command copies exactly what can be seen. GORDIAN_SCREENSHOTS names a directory
// for pictures.

#include "findings/findingsview.h"
#include "findings/verdictbanner.h"
#include "report/formats/htmlsections.h"
#include "shared/commandbox.h"
#include "shared/language.h"
#include "shared/style/theme.h"
#include "ui/shell/uiharness.h"

#include <QAbstractButton>
#include <QClipboard>
#include <QTest>
#include <QTextEdit>
#include <QVBoxLayout>

namespace tst_commands {

using namespace gordian;
using namespace gordian::ui;
using namespace Qt::StringLiterals;

namespace {

const QString kLoop =
    u"for ns in calico-system kube-system; do kubectl -n $ns get daemonset calico-node -o wide; done"_s;
const QString kScript = kLoop + u"\ncp -a /etc/kubernetes/pki /root/pki.bak &&\n  kubeadm certs renew all\n"_s
    + u"/var/lib/kubelet"_s.repeated(12) + u"\necho the-last-line"_s;

/// The text in `box`, if all of it is on the screen.
QString seenIn(const QWidget &box)
{
    const auto *text = box.findChild<QTextEdit *>();
    const QWidget *viewport = text->viewport();
    const bool isWhole = text->document()->size().height() <= viewport->height()
        && text->document()->size().width() <= viewport->width()
        && viewport->visibleRegion().boundingRect() == viewport->rect();
    return isWhole ? text->toPlainText() : u"clipped"_s;
}

QString copiedFrom(const QWidget &box)
{
    box.findChild<QAbstractButton *>(u"copyCommand"_s)->click();
    return QGuiApplication::clipboard()->text();
}

} // namespace

class TestCommands : public QObject {
    Q_OBJECT

private slots:
    void theVerdictShowsAllThatIsCopied()
    {
        test::UiHarness harness;
        harness.window->show();
        QVERIFY(harness.diagnoseDemo());
        harness.window->goTo(Page::Findings);
        VerdictBanner *banner = harness.window->findChild<FindingsView *>()->banner();
        for (const QString &language : {u"en"_s, u"ru"_s}) {
            for (const ThemeChoice theme : {ThemeChoice::Light, ThemeChoice::Dark}) {
                harness.words->setCode(language);
                harness.theme->setChoice(theme);
                harness.window->resize(theme == ThemeChoice::Light ? QSize(1440, 900) : QSize(1024, 700));
                QTest::qWait(0);
                const QWidget *card = banner->findChild<QAbstractButton *>(u"copyCommand"_s)->parentWidget();
                for (const QString &command : {u"true"_s, kLoop, kScript}) {
                    Verdict verdict = banner->verdict();
                    verdict.command.text = command;
                    banner->setVerdict(verdict);
                    QTRY_COMPARE(seenIn(*card), command);
                    QCOMPARE(copiedFrom(*card), command);
                }
                if (const QString directory = qEnvironmentVariable("GORDIAN_SCREENSHOTS");
                    !directory.isEmpty()) {
                    harness.window->grab().save(
                        u"%1/command-%2-%3.png"_s.arg(directory, language).arg(int(theme)));
                }
            }
        }
    }

    void aStepIsNeitherSqueezedNorDisguised()
    {
        QWidget page;
        auto *box = new CommandBox;
        (new QVBoxLayout(&page))->addWidget(box);
        page.show();
        box->setCommand(kScript + u"\r\x1b[2K\u202e\u200brm\u2028x\n"_s);
        page.resize(300, 40);
        QTRY_COMPARE(seenIn(*box), QString(kScript + u"␍␛[2K⟦U+202E⟧⟦U+200B⟧rm⟦U+2028⟧x"_s));
        QCOMPARE(copiedFrom(*box), seenIn(*box));
    }

    void theReportDoesNotShortenACommand()
    {
        QVERIFY(commandBox(u"a"_s.repeated(5000) + u" the-end"_s).toUtf8().contains("the-end"));
    }
};

QTEST_MAIN(TestCommands)

} // namespace tst_commands

#include "tst_commands.moc"
