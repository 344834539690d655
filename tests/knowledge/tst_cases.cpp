// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// User-reported failures, pasted verbatim: counts how often the confirmed cause ranks first, and in the top
// three. The thresholds are the current results and may rise. Also tests message families, and posts mangled
// by a terminal, email or web page: they must yield the same cause.

#include "diagnose/diagnose.h"
#include "import/pastedtext.h"
#include "pluginhost/pluginhost.h"
#include "support/sourcetree.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QTest>

#include <functional>
#include <optional>

namespace tst_cases {

using namespace gordian;

namespace {

constexpr int kMinRankedFirst = 92;
constexpr int kMinInTopThree = 93;

constexpr int kMangled = 20;

struct ReportedCase {
    QString id;
    QString cause;
    QString never; ///< a cause that must not be confirmed or likely
    QVector<QByteArray> texts;
};

QVector<ReportedCase> readCases(const char *name, const char *list)
{
    QFile file(inSources("tests/data/cases/") + QLatin1String(name));
    if (!file.open(QIODevice::ReadOnly)) {
        return {};
    }
    QVector<ReportedCase> read;
    const QJsonObject whole = QJsonDocument::fromJson(file.readAll()).object();
    for (const auto &each : whole.value(QLatin1String(list)).toArray()) {
        const QJsonObject one = each.toObject();
        ReportedCase reported{one.value(QLatin1String("id")).toString(),
                              one.value(QLatin1String("cause")).toString(),
                              one.value(QLatin1String("not")).toString(),
                              {}};
        for (const auto &text : one.value(QLatin1String("texts")).toArray()) {
            reported.texts.append(text.toString().toUtf8() + '\n');
        }
        read.append(reported);
    }
    return read;
}

QStringList firstThree(const Diagnosis &diagnosis)
{
    QStringList ids;
    for (const CauseVerdict &cause :
         diagnosis.causes.first(std::min<qsizetype>(3, diagnosis.causes.size()))) {
        ids.append(cause.id);
    }
    return ids;
}

using LineForm = std::function<QByteArray(const QByteArray &, int)>;

QByteArray eachLine(const QByteArray &text, const LineForm &form)
{
    QList<QByteArray> lines = text.trimmed().split('\n');
    int number = 0;
    for (QByteArray &line : lines) {
        line = form(line, ++number);
    }
    return lines.join('\n') + '\n';
}

QByteArray cutAt(const QByteArray &line, int width)
{
    QByteArray cut;
    for (qsizetype at = 0; at < line.size(); at += width) {
        cut += (at > 0 ? "\n" : "") + line.mid(at, width);
    }
    return cut;
}

QByteArray foldedAt(const QByteArray &line, int width)
{
    QByteArray folded;
    qsizetype remaining = width;
    for (const QByteArray &word : line.split(' ')) {
        if (!folded.isEmpty()) {
            folded += word.size() + 1 > remaining ? '\n' : ' ';
            remaining = word.size() + 1 > remaining ? width : remaining - 1;
        }
        folded += word;
        remaining -= word.size();
    }
    return folded;
}

QByteArray mangled(const QByteArray &text, const QString &how)
{
    static const QHash<QString, LineForm> forms{
        {QStringLiteral("with email quoting"), [](const auto &line, int) { return "> " + line; }},
        {QStringLiteral("numbered"),
         [](const auto &line, int number) {
             return QByteArray::number(number).rightJustified(6) + '\t' + line;
         }},
        {QStringLiteral("in colors"), [](const auto &line, int) { return "\x1b[1;31m" + line + "\x1b[0m"; }},
        {QStringLiteral("in bold"), [](const auto &line, int) { return "**" + line + "**"; }},
        {QStringLiteral("cut at 80 columns"), [](const auto &line, int) { return cutAt(line, 80); }},
        {QStringLiteral("folded at 80 columns"), [](const auto &line, int) { return foldedAt(line, 80); }},
        {QStringLiteral("with entities"),
         [](const auto &line, int) { return QString::fromUtf8(line).toHtmlEscaped().toUtf8(); }},
        {QStringLiteral("with typographic quotes"), [](const auto &line, int) {
             return QString::fromUtf8(line)
                 .replace(QRegularExpression(QStringLiteral("\"([^\"]*)\"")),
                          QStringLiteral("\u201c\\1\u201d"))
                 .toUtf8();
         }}};
    return eachLine(text, forms.value(how));
}

/// A journal long enough to wrap in a terminal.
bool isLong(const ReportedCase &reported)
{
    return std::any_of(reported.texts.cbegin(), reported.texts.cend(),
                       [](const QByteArray &text) { return text.size() > 400; });
}

} // namespace

class TestCases : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void findsConfirmedCauses();
    void identifiesCauseFamily_data();
    void identifiesCauseFamily();
    void suggestsProbesForSymptom_data();
    void suggestsProbesForSymptom();
    void refusalAloneSuggestsNoCause();
    void aCauseExplainsItsOwnLine();
    void explainsHarmlessLine();
    void longLogCountsOnlyOngoingErrors();
    void toleratesMangledText_data();
    void toleratesMangledText();

private:
    Diagnosis diagnose(const QVector<QByteArray> &texts) const
    {
        return m_diagnostician->diagnose(caseFromText(texts, m_plugins.knowledge().probes()));
    }

    PluginHost m_plugins;
    std::optional<DiagnosisEngine> m_diagnostician;
};

void TestCases::initTestCase()
{
    const auto loaded = m_plugins.load({}, {});
    QVERIFY2(loaded.has_value(), loaded ? "" : qPrintable(loaded.error().detail));
    m_diagnostician.emplace(m_plugins.knowledge(), m_plugins.parsers());
}

void TestCases::findsConfirmedCauses()
{
    const QVector<ReportedCase> cases = readCases("cases.json", "cases");
    QVERIFY(!cases.isEmpty());
    int first = 0;
    int inTopThree = 0;
    for (const ReportedCase &reported : cases) {
        const Diagnosis found = diagnose(reported.texts);
        const QStringList named = firstThree(found);
        QVERIFY2(named.contains(reported.cause) || !found.next.isEmpty(), qPrintable(reported.id));
        first += named.startsWith(reported.cause) ? 1 : 0;
        inTopThree += named.contains(reported.cause) ? 1 : 0;
        if (!named.startsWith(reported.cause)) {
            qInfo("%s: %s, not %s", qPrintable(reported.id), qPrintable(reported.cause),
                  qPrintable(named.join(QLatin1Char(' '))));
        }
    }
    qInfo("of %d: %d named first, %d among three", int(cases.size()), first, inTopThree);
    QVERIFY(first >= kMinRankedFirst);
    QVERIFY(inTopThree >= kMinInTopThree);
}

void TestCases::identifiesCauseFamily_data()
{
    QTest::addColumn<QString>("cause");
    QTest::addColumn<QString>("never");
    QTest::addColumn<QVector<QByteArray>>("texts");
    for (const ReportedCase &family : readCases("families.json", "families")) {
        QTest::newRow(qPrintable(family.id)) << family.cause << family.never << family.texts;
    }
}

void TestCases::identifiesCauseFamily()
{
    QFETCH(const QString, cause);
    QFETCH(const QString, never);
    QFETCH(const QVector<QByteArray>, texts);
    const Diagnosis diagnosis = diagnose(texts);
    if (!cause.isEmpty()) {
        QCOMPARE(firstThree(diagnosis).value(0), cause);
    }
    for (const CauseVerdict &named : diagnosis.causes) {
        QVERIFY2(named.id != never || named.confidence == Confidence::Possible, qPrintable(named.id));
    }
}

void TestCases::suggestsProbesForSymptom_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("command");
    const auto row = [](const char *text, const char *command) {
        QTest::newRow(command) << QByteArray(text) << QString::fromLatin1(command);
    };
    row("The connection to the server 10.1.0.4:6443 was refused", "crictl ps -a");
    row("Job for crio.service failed because the control process exited with error code.",
        "journalctl -u crio");
    row("kube-system   cilium-x7k2p   0/1   CrashLoopBackOff   9   20m",
        "cilium-x7k2p | while read -r ns pod _; do kubectl logs -n $ns $pod --all-containers");
    row("4389df402233a 48f6f02f2e904 2 seconds ago Exited kube-apiserver 4 2d7f04230740f", "/var/log/pods");
    row("kube-system   coredns-57b88c5768-2hpjp   0/1   Running   0   41s", "-l k8s-app=kube-dns");
    row("[-]etcd failed: reason withheld", "kube-system_etcd");
    row("My k0s worker does not come up.", "k0s sysinfo");
    row("w2   NotReady   <none>   3d   v1.30.2", "kubectl describe node");
    row("Error from server: etcdserver: leader changed", "/etcd/server.key endpoint status --cluster");
}

void TestCases::suggestsProbesForSymptom()
{
    QFETCH(const QByteArray, text);
    QFETCH(const QString, command);
    const QString first = diagnose({text + '\n'}).next.value(0).command;
    QVERIFY2(first.contains(command), qPrintable(first));
}

void TestCases::refusalAloneSuggestsNoCause()
{
    const Diagnosis found = diagnose({"The connection to the server 10.1.0.4:6443 was refused - did you "
                                      "specify the right host or port?\n"});
    QCOMPARE(firstThree(found), QStringList());
}

void TestCases::aCauseExplainsItsOwnLine()
{
    const Diagnosis found = diagnose(
        {"The connection to the server 10.1.0.4:6443 was refused\n"
         "Feb 03 09:00:00 m1 kubelet[88]: E0203 09:00:00.000100 88 run.go:74] \"command failed\" "
         "err=\"failed to run Kubelet: running with swap on is not supported, please disable swap!\"\n"});
    QCOMPARE(firstThree(found), QStringList{QStringLiteral("swap-enabled")});
    QStringList failed;
    for (const Finding &finding : found.findings) {
        if (finding.health == Health::Failed) {
            failed.append(finding.component);
            QVERIFY2(found.causes.first().explains.contains(finding.node + u'/' + finding.id),
                     qPrintable(finding.id));
        }
    }
    QVERIFY(failed.contains(QLatin1String("kubelet")));
}

void TestCases::explainsHarmlessLine()
{
    const Diagnosis found =
        diagnose({"E0203 09:00:00.000100 88 dns.go:153] \"Nameserver limits exceeded\"\n"});
    QCOMPARE(found.meanings.size(), 1);
    QCOMPARE(found.meanings.first().health, Health::Healthy);
}

void TestCases::longLogCountsOnlyOngoingErrors()
{
    constexpr int kSeconds = 900;
    const auto logWithErrorsUntil = [](int last) {
        QByteArray log;
        for (int second = 0; second < kSeconds; ++second) {
            const bool complains = second <= last && second > last - 15 && second % 4 == 0;
            log += "Feb 03 " + QTime(9, 0).addSecs(second).toString().toUtf8() + " m1 kubelite[88]: "
                + (complains ? "v1beta1.metrics.k8s.io failed with: failing or missing response from "
                               "https://10.1.0.9"
                             : "a pod was synchronized, as one is every second of the day")
                + '\n';
        }
        return log;
    };
    QCOMPARE(firstThree(diagnose({logWithErrorsUntil(kSeconds)})).value(0),
             QStringLiteral("aggregated-api-unavailable"));
    const Diagnosis over = diagnose({logWithErrorsUntil(kSeconds - 50)});
    QCOMPARE(firstThree(over), QStringList());
    QVERIFY(over.meanings.isEmpty());
}

void TestCases::toleratesMangledText_data()
{
    QTest::addColumn<QString>("how");
    QTest::addColumn<int>("seenThrough");
    for (const char *how : {"with email quoting", "numbered", "in colors", "in bold", "with entities",
                            "with typographic quotes"}) {
        QTest::newRow(how) << QString::fromLatin1(how) << kMangled;
    }
    // Rows of wide tables are not rejoined, and words longer than a line hide the wrap width.
    QTest::newRow("cut at 80 columns") << QStringLiteral("cut at 80 columns") << kMangled - 1;
    QTest::newRow("folded at 80 columns") << QStringLiteral("folded at 80 columns") << kMangled - 3;
}

void TestCases::toleratesMangledText()
{
    QFETCH(const QString, how);
    QFETCH(const int, seenThrough);
    int tried = 0;
    QStringList lost;
    for (const ReportedCase &reported : readCases("cases.json", "cases")) {
        if (tried >= kMangled || !isLong(reported)
            || !firstThree(diagnose(reported.texts)).startsWith(reported.cause)) {
            continue;
        }
        ++tried;
        QVector<QByteArray> texts;
        for (const QByteArray &text : reported.texts) {
            texts.append(mangled(text, how));
        }
        const QString named = firstThree(diagnose(texts)).value(0);
        if (named != reported.cause) {
            lost.append(reported.id + QStringLiteral(": ") + named);
        }
    }
    QCOMPARE(tried, kMangled);
    QVERIFY2(tried - lost.size() >= seenThrough, qPrintable(lost.join(QLatin1Char('\n'))));
}

QTEST_GUILESS_MAIN(TestCases)

} // namespace tst_cases

#include "tst_cases.moc"
