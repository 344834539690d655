// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Rules for kubeadm must work on similar distributions: each failing fixture is converted to another
// distribution's layout and must yield the same cause, with that distribution's paths in all advice.

#include "diagnose/diagnose.h"
#include "pluginhost/pluginhost.h"
#include "support/casefixture.h"
#include "support/diagnosistext.h"
#include "support/sourcetree.h"

#include <QFile>
#include <QFileInfo>
#include <QRegularExpression>
#include <QTest>

#include <algorithm>
#include <utility>

namespace tst_otherdistributions {

using namespace gordian;
using namespace gordian::test;

namespace {

const auto kRelatedDistribution = QStringLiteral("kubespray");

/// A path in the default distribution and its replacement.
struct Move {
    QByteArray from;
    QByteArray to;
};

QVector<Move> movesTo(const Distribution &there, const Distribution &usual)
{
    QVector<Move> moves;
    for (auto place = usual.places.cbegin(); place != usual.places.cend(); ++place) {
        if (place->startsWith(QLatin1Char('/'))) {
            QString to = there.places.value(place.key());
            moves.append({place->toUtf8(), to.replace(QLatin1Char('*'), QLatin1String("cp1")).toUtf8()});
        }
    }
    // Full file paths before their directories.
    std::sort(moves.begin(), moves.end(),
              [](const Move &one, const Move &other) { return one.from.size() > other.from.size(); });
    return moves;
}

QByteArray moved(const QByteArray &text, const QVector<Move> &moves)
{
    QByteArray result;
    qsizetype done = 0;
    for (qsizetype at = text.indexOf('/'); at >= 0; at = text.indexOf('/', at + 1)) {
        const auto move = std::find_if(moves.cbegin(), moves.cend(), [&](const Move &each) {
            return QByteArrayView(text).sliced(at).startsWith(each.from);
        });
        if (move != moves.cend()) {
            result += text.mid(done, at - done) + move->to;
            done = at + move->from.size();
            at = done - 1;
        }
    }
    return result + text.mid(done);
}

Artifact moved(Artifact artifact, const QVector<Move> &moves)
{
    const QByteArray text = artifact.output;
    const qsizetype first = artifact.sections.isEmpty() ? text.size() : artifact.sections.first().offset;
    artifact.output = moved(text.left(first), moves);
    const QVector<Section> sections = std::exchange(artifact.sections, {});
    for (auto section = sections.cbegin(); section != sections.cend(); ++section) {
        const QByteArray name = moved(section->name.toUtf8(), moves);
        const bool appearsLater = std::any_of(section + 1, sections.cend(), [&](const Section &later) {
            return !name.isEmpty() && moved(later.name.toUtf8(), moves) == name;
        });
        if (appearsLater) {
            continue; // two files map to the same path
        }
        const QByteArray part = moved(text.mid(section->offset, section->length), moves);
        artifact.sections.append({QString::fromUtf8(name), artifact.output.size(), part.size()});
        artifact.output += part;
    }
    return artifact;
}

Case moved(Case whole, const Distribution &there, const Distribution &usual)
{
    const QVector<Move> moves = movesTo(there, usual);
    for (NodeRecord &record : whole.nodes) {
        record.distribution = there.id;
    }
    for (Artifact &artifact : whole.artifacts) {
        artifact = moved(artifact, moves);
    }
    return whole;
}

/// Causes specific to kubeadm, each followed by the reason.
QStringList kubeadmOnly()
{
    QFile list(inSources("tests/knowledge/not-on-%1.txt").arg(kRelatedDistribution));
    QStringList causes;
    while (list.isOpen() || list.open(QIODevice::ReadOnly)) {
        const QString line = QString::fromUtf8(list.readLine()).trimmed();
        if (line.isEmpty()) {
            break;
        }
        causes.append(line.section(QLatin1Char(' '), 0, 0));
    }
    return causes;
}

} // namespace

class TestOtherDistributions : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void findsSameCause_data();
    void findsSameCause();
    void anOwnProcedureReplacesUnavailableSteps();
    void commandsMatchDistribution_data();
    void commandsMatchDistribution();
    void pathsFollowDataDirectory();

private:
    PluginHost m_plugins;
    std::unique_ptr<DiagnosisEngine> m_diagnostician;
};

void TestOtherDistributions::initTestCase()
{
    QVERIFY(m_plugins.load({}, {}).has_value());
    m_diagnostician = std::make_unique<DiagnosisEngine>(m_plugins.knowledge(), m_plugins.parsers());
}

void TestOtherDistributions::findsSameCause_data()
{
    QTest::addColumn<QString>("file");
    const QStringList exempt = kubeadmOnly();
    for (const QString &file : caseFiles(QStringLiteral("sick.case"))) {
        const QString cause = QFileInfo(file).dir().dirName();
        if (!exempt.contains(cause)) {
            QTest::newRow(qPrintable(cause)) << file;
        }
    }
}

void TestOtherDistributions::findsSameCause()
{
    QFETCH(QString, file);
    const KnowledgeBase &knowledge = m_plugins.knowledge();
    const Distribution &there = knowledge.distribution(kRelatedDistribution);
    QCOMPARE(there.id, kRelatedDistribution);
    const auto fixture = readCaseFixture(file);
    QVERIFY(fixture.has_value());
    const Diagnosis found = m_diagnostician->diagnose(moved(*fixture, there, knowledge.distribution()));
    QVERIFY2(!found.causes.isEmpty() && found.causes.first().id == QFileInfo(file).dir().dirName(),
             qPrintable(verdictText(found)));
    const QByteArray foreign = knowledge.distribution().places.value(QStringLiteral("path.pki")).toUtf8();
    for (const FixStep &step : found.causes.first().steps) {
        QVERIFY2(!step.command.toUtf8().contains(foreign), qPrintable(step.command));
        QVERIFY2(!step.text.in(QStringLiteral("en")).toUtf8().contains(foreign),
                 qPrintable(step.text.in(QStringLiteral("en"))));
    }
}

void TestOtherDistributions::commandsMatchDistribution_data()
{
    QTest::addColumn<QString>("id");
    for (const Distribution &each : m_plugins.knowledge().distributions()) {
        if (each.places.contains(QStringLiteral("path.programs"))) {
            QTest::newRow(qPrintable(each.id)) << each.id;
        }
    }
}

/// If the distribution bundles containerd, advice must not refer to the containerd package's unit or files.
void TestOtherDistributions::commandsMatchDistribution()
{
    QFETCH(QString, id);
    static const QRegularExpression packagePattern(QStringLiteral(
        R"((?:systemctl [a-z-]+ (?:\S+ )?|journalctl -u )containerd\b|containerd config dump|(?:^|[;&|] )ctr | /etc/containerd/config| /var/lib/containerd(?! /var/lib/rancher))"));
    const KnowledgeBase &knowledge = m_plugins.knowledge();
    const Distribution &there = knowledge.distribution(id);
    QStringList commands;
    for (const CauseRule &cause : knowledge.causes()) {
        std::ranges::transform(cause.steps, std::back_inserter(commands), &FixStep::command);
    }
    for (const ErrorPattern &errorPattern : knowledge.errorPatterns()) {
        std::ranges::transform(errorPattern.steps, std::back_inserter(commands), &FixStep::command);
    }
    std::ranges::transform(knowledge.probes(), std::back_inserter(commands), &Probe::ask);
    QVERIFY(!commands.filter(packagePattern).isEmpty());
    for (QString &command : commands) {
        command = there.filled(there.adaptedCommand(command));
    }
    QCOMPARE(commands.filter(packagePattern).join(u'\n'), QString());
}

void TestOtherDistributions::pathsFollowDataDirectory()
{
    const Distribution &k3s = m_plugins.knowledge().distribution(QStringLiteral("k3s"));
    const auto places = QStringLiteral("{path.sqlite} {path.config}");
    QCOMPARE(k3s.movedTo(QStringLiteral("/srv/k3s")).filled(places),
             QStringLiteral("/srv/k3s/server/db/state.db /etc/rancher/k3s/config.yaml"));
    for (const char *untrustedInput : {"/srv/$(reboot)", "/srv/../etc", "srv", "/", "/srv/a b", "/srv\n"}) {
        QVERIFY2(k3s.movedTo(QLatin1String(untrustedInput)) == k3s, untrustedInput);
    }
}

void TestOtherDistributions::anOwnProcedureReplacesUnavailableSteps()
{
    auto fixture =
        readCaseFixture(causeDirectory(QStringLiteral("etcd-stale-member")) + QLatin1String("/sick.case"));
    QVERIFY(fixture.has_value());
    const auto stepsOn = [&](const QString &distribution) {
        fixture->nodes.first().distribution = distribution;
        QString texts;
        const CauseVerdict cause = m_diagnostician->diagnose(*fixture).causes.value(0);
        for (const FixStep &step : cause.steps) {
            texts += step.text.in({});
        }
        return texts;
    };
    QVERIFY(stepsOn({}).contains(u"kubeadm reset"));
    const QString steps = stepsOn(QStringLiteral("rke2"));
    QVERIFY2(steps.contains(u"Node object") && !steps.contains(u"kubeadm reset"), qPrintable(steps));
}

QTEST_GUILESS_MAIN(TestOtherDistributions)

} // namespace tst_otherdistributions

#include "tst_otherdistributions.moc"
