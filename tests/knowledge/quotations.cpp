// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "knowledge/quotations.h"

#include "network/networksteps.h"
#include "report/summary/caseformatter.h"
#include "report/summary/networksummary.h"

#include <QRegularExpression>

namespace gordian::test {

using namespace Qt::StringLiterals;

namespace {

QVector<Evidence> evidenceIn(const Diagnosis &diagnosis)
{
    QVector<Evidence> all;
    for (const CauseVerdict &cause : diagnosis.causes) {
        all += cause.proof + cause.supports + cause.contradicts;
    }
    for (const DismissedCause &cause : diagnosis.dismissed) {
        all += cause.supports + cause.against;
    }
    for (const Finding &finding : diagnosis.findings) {
        all += finding.evidence;
    }
    for (const CycleExplanation &cycle : diagnosis.cycles) {
        all += cycle.evidence;
    }
    for (const TimelineEvent &event : diagnosis.timeline) {
        all += Evidence{event.source, {}, {event.line}, {}, 1};
    }
    return all;
}

/// Reports show a quotation mark in a log message without its escapes. An ellipsis stands for a part of the
/// same line.
bool occursIn(const Artifact &artifact, const QString &line)
{
    const QString output = QString::fromUtf8(artifact.output).remove(u'\\');
    const QString shown = QString(line).remove(u'\\');
    QStringList parts = shown.split(u" … "_s);
    for (QString &part : parts) {
        part = QRegularExpression::escape(part);
    }
    return output.contains(shown)
        || (parts.size() > 1 && output.contains(QRegularExpression(parts.join(u".*"))));
}

} // namespace

bool runsOnNode(const QString &probe, const KnowledgeBase &knowledge)
{
    const Probe *known = knowledge.probe(probe);
    return !known || !known->run.contains(u"computed-on-the-workstation");
}

QStringList mislabeledLines(const Case &investigated, const Diagnosis &diagnosis,
                            const KnowledgeBase &knowledge)
{
    static QHash<QString, bool> isChecked;
    const ReportInput input{investigated, diagnosis, knowledge};
    const Phrases phrases(u"en"_s);
    const CaseFormatter words(input, phrases);
    QStringList wrong;
    const auto check = [&](const QString &node, const QString &line) {
        const auto printedIt = [&](const Artifact &each) {
            return each.node == node && runsOnNode(each.probe, knowledge) && occursIn(each, line);
        };
        static const QRegularExpression command(
            uR"((?:^\S+ |\| )(?:ip|nft|tc|bridge|iptables) (?:route|rule|neigh|xfrm|table|qdisc))"_s);
        if (line.startsWith(u"[computed] ") ? line.contains(command)
                                            : std::ranges::none_of(investigated.artifacts, printedIt)) {
            wrong << line;
        }
    };
    for (const Evidence &evidence : evidenceIn(diagnosis)) {
        const Artifact *source = investigated.artifact(evidence.source.node, evidence.source.probe);
        // Most fixtures share most of their output.
        const QString key = evidence.source.probe + QString::number(source ? qHash(source->output) : 0)
            + evidence.lines.join(u'\n');
        if (std::exchange(isChecked[key], true)) {
            continue;
        }
        for (const QString &line : words.quote(evidence).lines) {
            if (!line.isEmpty()
                && !(source && runsOnNode(source->probe, knowledge) && occursIn(*source, line))) {
                check({}, line);
            }
        }
    }
    const NetworkResults results = networkResults(investigated);
    const NetworkSummary summary = summarizeNetwork(results, words);
    for (qsizetype i = 0; i < results.tests.size(); ++i) {
        if (const auto &drop = results.tests.at(i).drop) {
            check(drop->node, summary.tests.at(i).drop.evidence);
        }
    }
    return wrong;
}

} // namespace gordian::test
