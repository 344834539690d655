// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Tests reports of real cases with the real packs: length, consistency across formats, and the data left
// after anonymization.

#include "anonymize/addressaliases.h"
#include "anonymize/textaliases.h"
#include "casefile/casestore.h"
#include "integration/report/realcases.h"
#include "report/document/document.h"
#include "session/exportedcase.h"
#include "support/sourcetree.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QTextDocument>
#include <QTextDocumentFragment>
#include <QtNetwork/QHostAddress>
#include <QtTest>

namespace tst_realreports {

using namespace gordian;

namespace {

QString readHtml(const QByteArray &page)
{
    return QTextDocumentFragment::fromHtml(QString::fromUtf8(page.mid(page.indexOf("<main>")))).toPlainText();
}

QString readMarkdown(const QByteArray &markdown)
{
    QTextDocument document;
    document.setMarkdown(QString::fromUtf8(markdown));
    return document.toPlainText();
}

qsizetype pagesOf(const QByteArray &pdf)
{
    return pdf.count("/Type /Page\n");
}

/// Includes the decoded contents of certificates, also those in kubeconfigs.
QByteArray decodedIn(const QByteArray &text)
{
    static const QRegularExpression base64(QStringLiteral("[A-Za-z0-9+/]{64}[A-Za-z0-9+/=\n]*"));
    QByteArray all = text;
    for (auto matches = base64.globalMatch(QString::fromLatin1(text)); matches.hasNext();) {
        all += decodedIn(QByteArray::fromBase64(matches.next().captured().toLatin1()));
    }
    return all;
}

QByteArray allOutputOf(const Case &whole)
{
    QByteArray all;
    for (const Artifact &artifact : whole.artifacts) {
        all += decodedIn(artifact.output) + artifact.errors + artifact.command.toUtf8();
    }
    return all;
}

} // namespace

class TestRealReports : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void printsOnFewPages_data();
    void printsOnFewPages();
    void everyFormatStartsWithHeadline_data() { printsOnFewPages_data(); }
    void everyFormatStartsWithHeadline();
    void ticketIsCompleteAndFitsScreen_data() { printsOnFewPages_data(); }
    void ticketIsCompleteAndFitsScreen();
    void summarizesManyNodes();
    void exportsContainOnlyWhatThePreviewShows();
    void jsonStatesEveryCause();
    void possibleCauseIsNotAVerdict();
    void nameHasNodeDateAndCause();

    void anonymizedCaseContainsNoNames();
    void replacesNamesEverywhere_data();
    void replacesNamesEverywhere();
    void namesAreFoundByPosition_data();
    void namesAreFoundByPosition();
    void thousandsOfNamesAreReplaced();
    void preservesSubnets();
    void anAnonymizedCaseHasTheSameCause();

private:
    ExportedCase judged(const Case &whole) const { return {whole, m_diagnostician->diagnose(whole)}; }
    ReportInput inputOf(const ExportedCase &of) const
    {
        return {of.investigated, of.diagnosis, m_plugins.knowledge()};
    }

    PluginHost m_plugins;
    std::unique_ptr<DiagnosisEngine> m_diagnostician;
    QMap<QString, ExportedCase> m_cases;
    const Phrases m_english{QStringLiteral("en")};
};

void TestRealReports::initTestCase()
{
    QVERIFY(m_plugins.load({}, {}));
    m_diagnostician = std::make_unique<DiagnosisEngine>(m_plugins.knowledge(), m_plugins.parsers());
    const Case demo = test::collectedDemo(m_plugins);
    QVERIFY(!demo.artifacts.isEmpty());
    m_cases[QStringLiteral("demo")] = judged(demo);
    m_cases[QStringLiteral("ten")] = judged(test::tenNodes(demo));
    m_cases[QStringLiteral("healthy")] = judged(
        test::fixtureOf(QStringLiteral("containerd-systemdcgroup-false"), QStringLiteral("healthy.case")));
}

void TestRealReports::printsOnFewPages_data()
{
    QTest::addColumn<QString>("name");
    QTest::addColumn<QString>("language");
    for (const QString &name : m_cases.keys()) {
        for (const char *language : {"en", "ru"}) {
            QTest::addRow("%s, %s", qPrintable(name), language) << name << QString::fromLatin1(language);
        }
    }
}

void TestRealReports::printsOnFewPages()
{
    QFETCH(QString, name);
    QFETCH(QString, language);
    const ReportInput input = inputOf(m_cases[name]);
    const qsizetype pages = pagesOf(renderPdf(input, {.language = language}));
    QVERIFY2(pages >= 1 && pages <= (input.investigated.nodes.size() == 1 ? 3 : 6),
             QByteArray::number(pages));
    if (name == QLatin1String("healthy")) {
        QVERIFY(pagesOf(renderPdf(input, {.language = language, .appendix = true})) > pages);
    }
}

void TestRealReports::everyFormatStartsWithHeadline()
{
    QFETCH(QString, name);
    QFETCH(QString, language);
    const ReportInput input = inputOf(m_cases[name]);
    const ReportOptions options{.language = language, .embedCase = false};
    const Phrases phrases(language);
    const Narrative narrative = narrate(input, phrases);
    const Headline &headline = narrative.headline;
    // Only Markdown has a colon between the confidence and the cause.
    const auto plain = [](QString text) { return text.remove(u':').simplified(); };
    const QString expected = plain(
        narrative.causes.isEmpty()
            ? headline.caveat + u' ' + headline.what + u' ' + headline.reason()
            : QStringList{headline.caveat, headline.reason(), phrases.say("Impact"), headline.what}.join(
                u' '));
    for (const QString &form :
         {readHtml(renderHtml(input, options)), readMarkdown(renderMarkdown(input, options)),
          readMarkdown(renderTicket(input, options)), renderDocument(input, options)->toPlainText()}) {
        const QString text = plain(form);
        constexpr qsizetype kHealthLabelLength = 20;
        QVERIFY2(text.left(expected.size() + kHealthLabelLength).contains(expected),
                 qPrintable(text.left(600)));
        QVERIFY(text.left(expected.size() + 2 * kHealthLabelLength + headline.next.text.size())
                    .contains(plain(headline.next.text)));
    }
    const QJsonObject json = QJsonDocument::fromJson(renderJson(input, options)).object();
    QCOMPARE(json[u"verdict"].toString(), inOneLine(headline));
    QCOMPARE(json[u"headline"][u"what"].toString(), headline.what);
    QCOMPARE(json[u"headline"][u"next"][u"text"].toString(), headline.next.text);
}

void TestRealReports::ticketIsCompleteAndFitsScreen()
{
    constexpr qsizetype kScreenLines = 60;
    QFETCH(QString, name);
    QFETCH(QString, language);
    const ReportInput input = inputOf(m_cases[name]);
    const QByteArray ticket = renderTicket(input, {.language = language});
    QVERIFY2(ticket.count('\n') <= kScreenLines, ticket);
    const QString text = readMarkdown(ticket);
    QVERIFY2(!text.contains(QLatin1String("[+")), ticket);
    const ReportedCause cause = narrate(input, Phrases(language)).causes.value(0);
    QVERIFY(text.contains(cause.why));
    for (const ReportedStep &step : cause.steps) {
        QVERIFY2(text.contains(step.text) && text.contains(step.command), qPrintable(step.text));
    }
}

void TestRealReports::summarizesManyNodes()
{
    const ReportInput input = inputOf(m_cases[QStringLiteral("ten")]);
    const QString page = readMarkdown(renderMarkdown(input, {}));
    const qsizetype mergedCount = page.count(QLatin1String("containerd on n1, n2, n3 uses cgroupfs"));
    QVERIFY2(mergedCount > 0, qPrintable(page));
    QCOMPARE(page.count(QLatin1String("uses cgroupfs, but the kubelet")), mergedCount);
    QCOMPARE(page.count(m_english.failure(*input.investigated.nodes.last().failure).title), 1);
    const QByteArray whole = renderMarkdown(input, {.appendix = true});
    QVERIFY2(whole.count("faraway") < 10, QByteArray::number(whole.count("faraway")));
}

void TestRealReports::exportsContainOnlyWhatThePreviewShows()
{
    ExportedCase marked = m_cases[QStringLiteral("ten")];
    int count = 0;
    const auto marker = [&] { return QStringLiteral("marker%1x").arg(++count); };
    marked.investigated.title = marker();
    for (NodeRecord &record : marked.investigated.nodes) {
        record.node.name = marker();
        record.node.endpoint.host = marker();
        record.account = marker();
    }
    for (Finding &finding : marked.diagnosis.findings) {
        finding.says = {{{QStringLiteral("en"), marker()}}, {}};
        for (Evidence &evidence : finding.evidence) {
            evidence.lines = QStringList{marker()};
        }
    }
    for (TimelineEvent &event : marked.diagnosis.timeline) {
        event.subject = marker();
        event.line = marker() + QString(700, u'.') + marker();
    }
    const auto markersIn = [](const QString &text) {
        QSet<QString> found;
        for (const auto &match : QRegularExpression(QStringLiteral("marker\\d+x")).globalMatch(text)) {
            found << match.captured();
        }
        return found;
    };
    const ReportInput input = inputOf(marked);
    for (const ReportOptions &options : {ReportOptions(), ReportOptions{.appendix = true}}) {
        const QSet<QString> shown = markersIn(renderDocument(input, options)->toPlainText());
        for (const auto render : {renderHtml, renderJson, renderMarkdown, renderTicket}) {
            const QString exported = QString::fromUtf8(render(input, options));
            QVERIFY(!markersIn(exported).isEmpty() && !exported.contains(QLatin1String(kEmbeddedCaseType)));
            const QStringList hidden = (markersIn(exported) - shown).values();
            QVERIFY2(hidden.isEmpty(),
                     qPrintable(exported.mid(exported.indexOf(hidden.value(0)) - 100, 200)));
        }
    }
}

void TestRealReports::jsonStatesEveryCause()
{
    const QJsonDocument report =
        QJsonDocument::fromJson(renderJson(inputOf(m_cases[QStringLiteral("ten")]), {}));
    const QJsonArray causes = report[u"causes"].toArray();
    QVERIFY(!causes.isEmpty());
    for (const QJsonValue cause : causes) {
        QVERIFY(!cause[u"sentence"].toString().isEmpty());
    }
}

void TestRealReports::possibleCauseIsNotAVerdict()
{
    ExportedCase guessed = m_cases[QStringLiteral("demo")];
    guessed.diagnosis.causes.resize(1);
    guessed.diagnosis.causes[0].confidence = Confidence::Possible;
    guessed.diagnosis.overall = Overall::Warnings;
    const QByteArray guess = "uses cgroupfs, but the kubelet is configured";
    const QJsonObject json =
        QJsonDocument::fromJson(renderJson(inputOf(guessed), {.embedCase = false})).object();
    QVERIFY(!json[u"verdict"].toString().toUtf8().contains(guess));
    QVERIFY(!renderMarkdown(inputOf(guessed), {}).contains(guess));
    QVERIFY(renderMarkdown(inputOf(guessed), {.appendix = true}).contains(guess));
}

void TestRealReports::nameHasNodeDateAndCause()
{
    ExportedCase demo = m_cases[QStringLiteral("demo")];
    demo.investigated.createdAt = QDateTime(QDate(2026, 12, 18), QTime(12, 0));
    for (Artifact &artifact : demo.investigated.artifacts) {
        artifact.collectedAt = demo.investigated.createdAt.addDays(1);
    }
    demo.investigated.nodes[0].node.name = QStringLiteral("cp1");
    QCOMPARE(reportName(inputOf(demo), NodeNaming::Named), u"cp1-2026-12-19-containerd-systemdcgroup-false");
    QVERIFY(!reportName(inputOf(demo), NodeNaming::Unnamed).contains(u"cp1"));
    demo.investigated.nodes[0].node.name = QStringLiteral("../a/b\n");
    QVERIFY(reportName(inputOf(demo), NodeNaming::Named).startsWith(u"__a_b_-2026"));
}

void TestRealReports::anonymizedCaseContainsNoNames()
{
    Case named = m_cases[QStringLiteral("demo")].investigated;
    named.title = QStringLiteral("zelda on bastion7.acmecorp.de");
    named.nodes[0].account = named.nodes[0].node.endpoint.user = QStringLiteral("zelda");
    named.nodes[0].node.jumps << Endpoint{QStringLiteral("zelda"), QStringLiteral("bastion7.acmecorp.de")};
    FixRunRecord &fixRun = named.fixRuns.emplace_back();
    fixRun.id = QStringLiteral("1");
    fixRun.node = named.nodes[0].node.id;
    fixRun.by = QStringLiteral("zelda@vm");
    fixRun.plannedAt = named.createdAt;
    const ExportedCase before = judged(named);
    const auto address = std::ranges::find(before.diagnosis.facts,
                                           QStringLiteral("apiserver.flag-advertise-address"), &Fact::key);
    QVERIFY(address != before.diagnosis.facts.cend());
    const QByteArray dotted = displayValue(address->value).toLatin1();
    const quint32 number = qToBigEndian(QHostAddress(QString::fromLatin1(dotted)).toIPv4Address());
    const QByteArray inCertificates = "\x87\x04" + QByteArray(reinterpret_cast<const char *>(&number), 4);
    QVERIFY(allOutputOf(named).contains(inCertificates) && allOutputOf(named).contains("system:node:k8s"));

    const auto after = anonymized(before, m_plugins, m_english);
    QVERIFY(after);
    QCOMPARE(after->warnings, QStringList());
    QVERIFY(after->investigated.fixRuns.first().by.endsWith(QLatin1String("@workstation")));
    const ReportInput input = inputOf(*after);
    QTemporaryDir directory;
    QVERIFY(writeFile(directory.filePath(QStringLiteral("r.html")), renderHtml(input, {.embedCase = true})));
    const auto opened = CaseStore::read(directory.filePath(QStringLiteral("r.html")));
    QVERIFY(opened);
    const ExportedCase again = judged(*opened);
    QCOMPARE(again.diagnosis.causes.value(0).id, before.diagnosis.causes.first().id);
    QCOMPARE(again.diagnosis.findings.size(), before.diagnosis.findings.size());
    for (qsizetype i = 0; i < again.diagnosis.findings.size(); ++i) {
        QVERIFY2(again.diagnosis.findings.at(i).health == before.diagnosis.findings.at(i).health,
                 qPrintable(before.diagnosis.findings.at(i).id));
    }
    const ReportOptions all{.embedCase = false, .appendix = true};
    const QByteArray answers = allOutputOf(*opened);
    for (const QByteArray &form :
         {renderHtml(inputOf(again), all), renderMarkdown(input, all), renderTicket(input, all),
          renderJson(input, all), renderDocument(input, all)->toPlainText().toUtf8(), answers}) {
        for (const QByteArray &secret :
             QByteArrayList{"zelda", "bastion7", "acmecorp", "etcd-k8s", "node:k8s", " k8s ", dotted,
                            inCertificates, named.id.toLatin1()}) {
            QVERIFY2(!form.contains(secret),
                     form.mid(std::max<qsizetype>(0, form.indexOf(secret) - 80), 160));
        }
        QVERIFY(form == answers || form.contains("usernames: 1,"));
    }
    QVERIFY(renderAliasMap(*after->map).contains("zelda"));
    QCOMPARE(packCase(anonymized(before, m_plugins, m_english)->investigated), packCase(after->investigated));
}

void TestRealReports::replacesNamesEverywhere_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<QString>("replaced");
    const auto row = [](const char *text, const char *replaced) {
        QTest::newRow(text) << QString::fromUtf8(text) << QString::fromUtf8(replaced);
    };
    row("etcd-zeus1_kube-system zeus10 name%3Dzeus1 \\nzeus1",
        "etcd-host-1_kube-system zeus10 name%3Dhost-1 \\nhost-1");
    row("Zeus1 is not zeus1", "Host-1 is not host-1");
    row("Mar 16 01:48:44 hera kubelet[1]: node \"hades\" not found on hera",
        "Mar 16 01:48:44 host-2 kubelet[1]: node \"host-3\" not found on host-2");
    row("anna@olymp:~$ ls /home/anna /home/max max_map_count",
        "user-1@host-2:~$ ls /home/user-1 /home/user-2 max_map_count");
    row("registry.acmecorp.de/app zeus1.acmecorp.de",
        "registry.domain-1.example/app host-1.domain-1.example");
    row("registry.k8s.io a.b.svc.cluster.local io.containerd.internal.v1",
        "registry.k8s.io a.b.svc.cluster.local io.containerd.internal.v1");
    row("127.0.0.1 10.96.0.10 255.255.255.0 10.244.0.0/16 ::1 v1.2.3.4",
        "127.0.0.1 10.96.0.10 255.255.255.0 10.244.0.0/16 ::1 v1.2.3.4");
}

void TestRealReports::replacesNamesEverywhere()
{
    QFETCH(QString, text);
    TextAliases aliases(m_plugins.knowledge(), "secret");
    aliases.names().learnHost(QStringLiteral("zeus1"));
    aliases.names().learnNamesIn(text);
    aliases.names().learnDomainsIn(text);
    QTEST(aliases.replaced(text), "replaced");
}

void TestRealReports::namesAreFoundByPosition_data()
{
    QTest::addColumn<QString>("marked");
    QFile file(inSources("tests/integration/report/names.txt"));
    QVERIFY(file.open(QIODevice::ReadOnly));
    for (const QByteArray &line : file.readAll().split('\n')) {
        if (!line.isEmpty() && !line.startsWith('#')) {
            QTest::newRow(line.constData()) << QString::fromUtf8(line).replace(u'¶', u'\n');
        }
    }
}

void TestRealReports::namesAreFoundByPosition()
{
    QFETCH(QString, marked);
    const QString text = QString(marked).remove(u'«').remove(u'»');
    for (const bool asSectionName : {false, true}) {
        ExportedCase before{newCase({}), {}};
        Artifact &artifact = before.investigated.artifacts.emplace_back();
        artifact.output = asSectionName ? QByteArray() : text.toUtf8();
        artifact.sections.append({asSectionName ? text : QString(), 0, artifact.output.size()});
        const Artifact after = anonymize(inputOf(before)).value().investigated.artifacts.first();
        const QString left = QString::fromUtf8(after.output) + after.sections.first().name;
        for (const QString &name : marked.split(u'«').mid(1)) {
            QVERIFY2(!left.contains(name.section(u'»', 0, 0), Qt::CaseInsensitive), qPrintable(left));
        }
        QVERIFY2(marked != text || left == text, qPrintable(left));
    }
}

void TestRealReports::thousandsOfNamesAreReplaced()
{
    QString text;
    for (int i = 0; i < 5000; ++i) {
        text += QStringLiteral("node \"zeus%1\" not found\n").arg(i);
    }
    TextAliases aliases(m_plugins.knowledge(), "secret");
    aliases.names().learnNamesIn(text);
    QVERIFY(!aliases.replaced(text).contains(u"zeus"));
}

void TestRealReports::preservesSubnets()
{
    const QStringList networks =
        QStringLiteral("10.0.0.0/8 10.77.0.0/16 10.77.77.0/25 10.96.0.0/12 192.168.0.0/16 192.168.1.0/24 "
                       "203.0.113.0/24 2a01:4f8:1::/48 fd00:10:96::/112")
            .split(u' ');
    const QStringList hosts =
        QStringLiteral("10.0.0.5 10.77.77.21 10.77.77.200 10.77.3.21 10.100.4.9 192.168.0.7 192.168.1.7 "
                       "203.0.113.9 2a01:4f8:1:2:5054:ff:fe12:3456 fd00:10:96::a")
            .split(u' ');
    TextAliases aliases(m_plugins.knowledge(), "secret");
    for (const QString &host : hosts) {
        const QHostAddress representative(aliases.replaced(host));
        QVERIFY2(!representative.isNull() && representative != QHostAddress(host), qPrintable(host));
        for (const QString &network : networks) {
            QVERIFY2(representative.isInSubnet(QHostAddress::parseSubnet(aliases.replaced(network)))
                         == QHostAddress(host).isInSubnet(QHostAddress::parseSubnet(network)),
                     qPrintable(host + u' ' + network));
        }
    }
    QVERIFY(!aliases.replaced(QStringLiteral("link/ether 52:54:00:12:34:56 brd")).contains(u"12:34:56"));
    QVERIFY(!aliases.replaced(QStringLiteral("inet6 fe80::5054:ff:fe12:3456/64")).contains(u"5054"));
    QVERIFY(!aliases.replaced(QStringLiteral("https://[2a01:4f8:1::7]:6443")).contains(u"4f8"));
}

void TestRealReports::anAnonymizedCaseHasTheSameCause()
{
    QStringList changed;
    const auto causeOf = [](const Diagnosis &found) {
        return std::pair(found.causes.value(0).id, found.causes.value(0).confidence);
    };
    // Cases involving names, addresses, certificates and images.
    const QStringList files =
        test::caseFiles(QStringLiteral("sick.case"))
            .filter(QRegularExpression(QStringLiteral("/plugins/(certificates|cni|network|runtime)/")));
    QVERIFY(files.size() > 20);
    for (const QString &file : files) {
        const ExportedCase before = judged(test::readCaseFixture(file).value_or(Case()));
        const auto result = anonymize(inputOf(before));
        if (!result || causeOf(judged(result->investigated).diagnosis) != causeOf(before.diagnosis)) {
            changed << file.section(u'/', -2, -2);
        }
    }
    QVERIFY2(changed.isEmpty(), qPrintable(changed.join(u' ')));
}

QTEST_MAIN(TestRealReports)

} // namespace tst_realreports

#include "tst_realreports.moc"
