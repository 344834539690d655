// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "import/plaintext.h"

#include <QtTest>

namespace tst_plaintext {

using namespace gordian;

class TestPlainText : public QObject {
    Q_OBJECT

private slots:
    void stripsAddedFormatting_data();
    void stripsAddedFormatting();
    void keepsCleanText_data();
    void keepsCleanText();
};

void TestPlainText::stripsAddedFormatting_data()
{
    QTest::addColumn<QByteArray>("pasted");
    QTest::addColumn<QByteArray>("plain");
    const auto row = [](const char *name, const char *pasted, const char *plain) {
        QTest::newRow(name) << QByteArray(pasted) << QByteArray(plain);
    };
    row("typographic quotes", "unknown flag \xE2\x80\x9C--x\xE2\x80\x9D isn\xE2\x80\x99t",
        "unknown flag \"--x\" isn't");
    row("a dash that was two hyphens", "unknown flag: \xE2\x80\x93network-plugin",
        "unknown flag: --network-plugin");
    row("entities", "Get &quot;https://a&quot; -&gt; &amp;&amp;", "Get \"https://a\" -> &&");
    row("colors of a terminal", "\x1b[1;31merror\x1b[0m: x", "error: x");
    row("colors as less shows them", "^[[31merror^[[0m: x", "error: x");
    row("colors and tabs as rsyslog writes them", "#033[31merror#033[0m:#011x", "error:\tx");
    row("hard spaces", "NAME\xC2\xA0\xC2\xA0READY", "NAME  READY");
    row("lines quoted by mail", "> error: a\n> > error: b", "error: a\nerror: b");
    row("lines in bold and as code", "**error: a**\n`error: b`", "error: a\nerror: b");
    row("inodes are not disk space",
        "Filesystem Inodes IUsed IFree IUse% Mounted on\n/dev/a 9 8 1 89% /\n\n/dev/a 9 1 8 11% /",
        "Filesystem Inodes IUsed IFree IUse% Mounted on\ninodes /: /dev/a 9 8 1 89% /\n\n/dev/a 9 1 8 11% /");
    row("fences", "```text\nerror: a\n```\nThanks", "error: a\nThanks");
    row("line numbers", "   1\terror: a\n   2\terror: b\n   3\t\n   4\terror: c",
        "error: a\nerror: b\n\nerror: c");
    row("line numbers with colons", "8: error: a\n9: error: b\n10: c\n11: d", "error: a\nerror: b\nc\nd");
    row("a Russian month", "мая 16 01:48:44 cp1 kubelet[1]: x", "May 16 01:48:44 cp1 kubelet[1]: x");
    row("a French month", "févr. 16 01:48:44 cp1 kubelet[1]: x", "Feb 16 01:48:44 cp1 kubelet[1]: x");
    row("a Chinese month", " 3月 16 01:48:44 cp1 kubelet[1]: x", "Mar 16 01:48:44 cp1 kubelet[1]: x");
    row("an ellipsis", "error: failed to get sandbox im\xE2\x80\xA6", "error: failed to get sandbox im");
    row("records cut at one width",
        "E0112 08:00:00.000001    1720 run.go:74] \"command failed\" err=\"failed to run Kub\n"
        "elet: running with swap on is not supported, please disable swap or set --fail-s\n"
        "wap-on flag to false\"\n"
        "Any ideas?",
        "E0112 08:00:00.000001    1720 run.go:74] \"command failed\" err=\"failed to run Kub"
        "elet: running with swap on is not supported, please disable swap or set --fail-s"
        "wap-on flag to false\"\n"
        "Any ideas?");
    row("records folded between words",
        "E0112 08:00:00.000001    1720 run.go:74] \"command failed\" err=\"failed to run\n"
        "Kubelet: running with swap on is not supported, please disable swap or set the\n"
        "other flag to false\"",
        "E0112 08:00:00.000001    1720 run.go:74] \"command failed\" err=\"failed to run "
        "Kubelet: running with swap on is not supported, please disable swap or set the "
        "other flag to false\"");
    row("a quotation that goes on", "level=error msg=\"failed to register\n   network: not supported\"\nHelp",
        "level=error msg=\"failed to register network: not supported\"\nHelp");
    row("an error that ends with a colon",
        "failed to create task: failed to start:\nopen /a:\nnot found\nHelp",
        "failed to create task: failed to start: open /a: not found\nHelp");
    row("fields on their own lines", "level=error msg=\"a\" \\\n  id=1\n  error=\"b\"",
        "level=error msg=\"a\" id=1 error=\"b\"");
    row("an error as a comment", "kubectl logs a\n# Error from server: Get\n#   x509: bad\n# kubelet",
        "kubectl logs a\nError from server: Get x509: bad\n# kubelet");
}

void TestPlainText::stripsAddedFormatting()
{
    QFETCH(const QByteArray, pasted);
    QFETCH(const QByteArray, plain);
    QCOMPARE(plainText(pasted), plain);
    QCOMPARE(plainText(plain), plain);
}

void TestPlainText::keepsCleanText_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::newRow("what curl sends") << QByteArray(
        "> CONNECT cp1:6443 HTTP/1.1\n> Host: cp1:6443\n< HTTP/1.1 403 Forbidden");
    QTest::newRow("the numbers of links")
        << QByteArray("1: lo: <LOOPBACK> mtu 65536 qdisc\n2: eth0: <UP> mtu 1500 x\n3: wg0: <UP> mtu 1420 x\n"
                      "4: cni0: <UP> mtu 1450 x");
    QTest::newRow("a bullet of YAML") << QByteArray("- name: a\n  value: >\n    text");
    QTest::newRow("prose below a record")
        << QByteArray("E0112 08:00:00.000001    1720 run.go:74] \"command failed\" err=\"failed to run "
                      "Kubelet: swap is on\"\n"
                      "I have tried all that I could find.\nNothing of it helps, whatever I do.");
    const QByteArray row =
        "a41c09e7d2b35       20 seconds ago       Ready      kube-proxy-t6m2w     kube-system    8";
    QTest::newRow("rows of one width") << QByteArrayList(3, row).join('\n');
    QTest::newRow("a setting below an error") << QByteArray(
        "error: failed to run Kubelet: the cgroup driver differs from the runtime\ncgroupDriver: systemd");
    QTest::newRow("an introduction") << QByteArray("It failed with this error:\ndial tcp: timeout");
    QTest::newRow("a list of errors") << QByteArray("error: some errors occurred:\n\t[ERROR Swap]: on");
    QTest::newRow("a record that a pager cut") << QByteArray("level=error msg=\"a b>\nlevel=info msg=\"c>");
    QTest::newRow("two hyphens in prose") << QByteArray("It fails \xE2\x80\x94 always.");
}

void TestPlainText::keepsCleanText()
{
    QFETCH(const QByteArray, text);
    QCOMPARE(plainText(text), text);
}

QTEST_GUILESS_MAIN(TestPlainText)

} // namespace tst_plaintext

#include "tst_plaintext.moc"
