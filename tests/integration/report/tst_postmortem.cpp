// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Reports of the demo node after a real fix and rollback.

#include "casefile/casestore.h"
#include "casefile/fixrunrecords.h"
#include "core/json.h"
#include "core/lists.h"
#include "integration/report/realcases.h"
#include "report/summary/componentstate.h"
#include "report/summary/incident.h"
#include "session/exportedcase.h"
#include "support/sourcetree.h"

#include <QJsonDocument>
#include <QTextDocument>

namespace tst_postmortem {

using namespace gordian;

class TestPostmortem : public QObject {
    Q_OBJECT

    PluginHost m_plugins;
    test::DemoFixStages m_stages;

    ExportedCase diagnosed(const Case &whole) const
    {
        return {whole, DiagnosisEngine(m_plugins.knowledge(), m_plugins.parsers()).diagnose(whole)};
    }
    ReportInput inputOf(const ExportedCase &of) const
    {
        return {of.investigated, of.diagnosis, m_plugins.knowledge()};
    }
    QJsonObject json(const ExportedCase &of) const
    {
        return QJsonDocument::fromJson(renderJson(inputOf(of), {})).object().value(u"postmortem").toObject();
    }
    QString outcome(const ExportedCase &of) const { return json(of).value(u"outcome").toString(); }
    QByteArrayList firstPages(const ExportedCase &of) const
    {
        const ReportInput input = inputOf(of);
        QByteArrayList pages{QJsonDocument(json(of)).toJson()};
        for (const QByteArray &form :
             {renderHtml(input, {}), renderMarkdown(input, {}), renderTicket(input, {}),
              renderDocument(input, {})->toPlainText().toUtf8()}) {
            pages << form.left(form.indexOf("Latest diagnosis"));
        }
        return pages;
    }

private slots:
    void initTestCase()
    {
        QVERIFY(m_plugins.load({}, {}));
        m_stages = test::fixedDemo(m_plugins);
        QCOMPARE(m_stages.rolledBack.fixRuns.value(0).state, FixRunState::RolledBack);
    }

    void leadsEveryFormatOfAReopenedCase()
    {
        const QTemporaryDir directory;
        const QString path = directory.filePath(QStringLiteral("case.gordian"));
        QVERIFY(CaseStore::create(path, m_stages.resolved));
        const ExportedCase reopened = diagnosed(CaseStore::read(path).value());
        QVERIFY(reopened.diagnosis.causes.isEmpty());
        for (const QByteArray &page : firstPages(reopened)) {
            for (const char *text :
                 {"Resolved", "uses cgroupfs", "Impact", "kube-apiserver", "cgroupDriver: systemd",
                  "SystemdCgroup = true", "@@", "Earliest related error", "Fix started by", "Duration",
                  "until the fix was verified", "Passed on the node", "targeted symptoms cleared"}) {
                QVERIFY2(page.contains(text), text + page);
            }
        }
        const LocalizedText impact = reopened.investigated.fixRuns.first().incident.impact;
        const QString russian = QStringLiteral("ru");
        QVERIFY(impact.in(russian) != impact.in(QStringLiteral("en")));
        QVERIFY(renderDocument(inputOf(reopened), {russian})->toPlainText().contains(impact.in(russian)));
    }

    void keepsTheGraphOfTheFailure()
    {
        const ExportedCase after = diagnosed(unpackCase(packCase(m_stages.resolved)).value());
        const Incident &incident = after.investigated.fixRuns.first().incident;
        const Phrases phrases(QStringLiteral("en"));
        const auto drawn = [&](const Diagnosis &diagnosis) {
            return mapped(componentCards(diagnosis, phrases), [](const ComponentCard &card) {
                return QStringLiteral("%1 %2 %3").arg(card.id).arg(int(card.state)).arg(card.step);
            });
        };
        QCOMPARE(drawn(diagnosisOf(incident)), drawn(diagnosed(m_stages.applied).diagnosis));
        const QByteArray html = renderHtml(inputOf(after), {});
        const qsizetype start = html.indexOf("id=\"incident-graph\"");
        QVERIFY(start > 0
                && html.mid(start, html.indexOf("</section>", start) - start).contains("Root cause"));
    }

    void namesTheChangeBehindTheCause()
    {
        const ExportedCase broken =
            diagnosed(CaseStore::read(inSources("resources/demo/bad-edit/cluster.gordian")).value());
        ExportedCase after = diagnosed(m_stages.resolved);
        after.investigated.fixRuns.first().incident =
            incidentOf(inputOf(broken), broken.diagnosis.causes.first());
        for (const QByteArray &page : firstPages(after).mid(1)) {
            QVERIFY2(page.mid(page.indexOf("The change behind it"), 400).contains("kube-apiserver.yaml"),
                     page);
        }
    }

    void aDamagedGraphIsLeftOut()
    {
        Case damaged = m_stages.resolved;
        damaged.fixRuns.first().incident.graph.vertices.first().health = Health(7);
        const ExportedCase reopened = diagnosed(unpackCase(packCase(damaged)).value());
        QCOMPARE(outcome(reopened), u"resolved");
        QVERIFY(!renderHtml(inputOf(reopened), {}).contains("incident-graph"));
    }

    void hasTheNotesInEveryFormat()
    {
        Case noted = m_stages.resolved;
        noted.notes = QStringLiteral("Checkout was down.\nIt began at 203.0.113.9 <b>");
        const ExportedCase reopened = diagnosed(unpackCase(packCase(noted)).value());
        for (const QByteArray &page :
             firstPages(reopened).mid(1) + QByteArrayList{renderJson(inputOf(reopened), {})}) {
            QVERIFY2(page.contains("Checkout was down") && page.contains("203.0.113.9"), page);
        }
        QVERIFY(!renderHtml(inputOf(reopened), {}).contains("113.9 <b>"));
        QVERIFY(!anonymized(reopened, m_plugins, Phrases(QStringLiteral("en")))
                     ->investigated.notes.contains(u"203.0.113.9"));
    }

    void staleDataIsNotTheCurrentState()
    {
        for (const auto &[stage, expected] :
             {std::pair{m_stages.applied, "unconfirmed"}, {m_stages.rolledBack, "rolled-back"}}) {
            const ExportedCase stale = diagnosed(stage);
            QCOMPARE(outcome(stale), QLatin1String(expected));
            for (const QByteArray &page : firstPages(stale)) {
                QVERIFY(page.contains("has not been diagnosed since"));
                QVERIFY(!page.contains("No issues found") && !page.contains("symptoms cleared"));
            }
        }
    }

    void isResolvedOnlyIfEverySymptomCleared()
    {
        ExportedCase after = diagnosed(m_stages.resolved);
        QCOMPARE(outcome(after), u"resolved");
        Finding &finding = after.diagnosis.findings.first();
        after.investigated.fixRuns.first().clears.append({finding.node + u'/' + finding.id, {}});
        finding.health = Health::Unknown;
        finding.reason = UnknownReason::TimedOut;
        QCOMPARE(outcome(after), u"unconfirmed");
        finding.health = Health::Failed;
        after.diagnosis.overall = Overall::Failures;
        QCOMPARE(outcome(after), u"not-resolved");
        finding.id = QStringLiteral("unrelated");
        QCOMPARE(outcome(after), u"other-failures");
    }

    void anUnreachableNodeIsNotHealthyFromEarlierOutput()
    {
        Case dead = m_stages.resolved;
        dead.nodes.first().state = ConnectState::Failed;
        dead.nodes.first().failure = ConnectFailure();
        dead.nodes.first().account.clear();
        const ExportedCase after = diagnosed(dead);
        QCOMPARE(after.diagnosis.overall, Overall::NothingDiagnosed);
        QCOMPARE(std::ranges::count(after.diagnosis.vertices, Health::Healthy, &GraphVertex::health), 0);
        QCOMPARE(outcome(after), u"unconfirmed");
    }

    void aWarningHidesNeitherGapsNorOtherCauses()
    {
        ExportedCase after = diagnosed(m_stages.resolved);
        after.diagnosis.overall = Overall::Warnings;
        after.diagnosis.coverage.gaps.append(
            {after.investigated.nodes.first().node.id, {}, UnknownReason::TimedOut, true, {}});
        QCOMPARE(outcome(after), u"unconfirmed");
        after.diagnosis.causes << diagnosed(m_stages.applied).diagnosis.causes.first();
        after.diagnosis.causes.last().id = QStringLiteral("another");
        QCOMPARE(outcome(after), u"other-failures");
    }

    void aLaterRestartNeedsItsOwnRecheck()
    {
        ExportedCase after = diagnosed(m_stages.resolved);
        FixRunRecord restart = after.investigated.fixRuns.first();
        restart.id = QStringLiteral("restart");
        restart.incident = {};
        restart.events.last().at = QDateTime::currentDateTimeUtc().addSecs(60);
        after.investigated.put(restart);
        QCOMPARE(outcome(after), u"unconfirmed");
    }

    void reportsAFailedFix()
    {
        ExportedCase failed = diagnosed(m_stages.rolledBack);
        FixRunRecord &run = failed.investigated.fixRuns.first();
        const auto applied =
            std::ranges::find(run.events, nameOf(FixRunState::Applied), &FixRunEvent::detail);
        *applied = {applied->at, JournalEvent::Failed, -1, QStringLiteral("socket is missing")};
        QCOMPARE(outcome(failed), u"failed");
        for (const QByteArray &page : firstPages(failed)) {
            QVERIFY(page.contains("Did not pass") && page.contains("socket is missing"));
        }
        run.state = FixRunState::Stuck;
        QCOMPARE(outcome(failed), u"incomplete");
        run.events.resize(1);
        QVERIFY(json(failed).isEmpty());
    }

    void anUnrelatedIssueIsNoIncident()
    {
        ExportedCase broken = diagnosed(m_stages.applied);
        CauseVerdict &cause = broken.diagnosis.causes.first();
        cause.confidence = Confidence::Likely;
        const Incident likely = incidentOf(inputOf(broken), cause);
        QVERIFY(likely.diagnosedAt.isValid() && !likely.isConfirmed);
        cause.isOtherIssue = true;
        QCOMPARE(incidentOf(inputOf(broken), cause), Incident());
    }

    void hidesNamesAndSecrets()
    {
        Case named = m_stages.resolved;
        named.fixRuns.first().incident.evidence.first().lines
            << QStringLiteral("node \"zeus7\" not found at 203.0.113.9")
            << QStringLiteral("password: hunter2hunter2");
        const auto hidden = anonymized(diagnosed(unpackCase(packCase(named)).value()), m_plugins,
                                       Phrases(QStringLiteral("en")));
        QVERIFY(hidden);
        QCOMPARE(outcome(*hidden), u"resolved");
        const QByteArray stored = indentedJson(fixRunToJson(hidden->investigated.fixRuns.first()));
        for (const QByteArray &page : firstPages(*hidden) + QByteArrayList{stored}) {
            QVERIFY(page.contains("not found at"));
            for (const char *secret :
                 {"zeus7", "203.0.113.9", "hunter2", "on k8s", "k8s ", "-k8s", "k8s\""}) {
                QVERIFY2(!page.contains(secret), page.mid(page.indexOf(secret) - 80, 160));
            }
        }
    }
};

QTEST_MAIN(TestPostmortem)

} // namespace tst_postmortem

#include "tst_postmortem.moc"
