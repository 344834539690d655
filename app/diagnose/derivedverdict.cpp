// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/derivedverdict.h"

#include "diagnose/remedies.h"

#include <algorithm>

namespace gordian {

namespace {

LocalText inWordsOf(const Judge &judge, const LocalText &text, const Witness &witness, const LastWord &word)
{
    LocalText made = text;
    for (QString &sentence : made.byLanguage) {
        sentence = judge.facts().distribution(witness.node()).filled(sentence);
    }
    // The journal knows better which runtime it is, and in which program the kubelet runs.
    const QString &program = word.line.record.program;
    const bool signsItself =
        !program.isEmpty() && program != QLatin1String("systemd") && program.front().isLetter();
    made.values.insert(word.groups);
    made.values.insert(QStringLiteral("object"), gistOf(word.object()));
    made.values.insert(QStringLiteral("component"), signsItself ? program : witness.component().name.in({}));
    made.values.insert(QStringLiteral("node"), judge.wording().nodeName(witness.node()));
    return made;
}

} // namespace

void addCircumstances(Judge &judge, const Witness &witness, CauseVerdict &verdict)
{
    if (const Fact *change = witness.lastChange()) {
        verdict.supports.append(judge.wording().evidence(*change));
    }
    for (const Judged *judged : judge.all()) {
        const Finding &finding = judged->finding;
        const auto isNeeded = [&](const Need &need) {
            return need.component == finding.component && (need.otherNodes || finding.node == witness.node());
        };
        if (finding.health == Health::Failed && !judge.tellsState(finding)
            && std::ranges::any_of(witness.component().needs, isNeeded)) {
            verdict.supports += finding.evidence;
        }
    }
}

CauseVerdict derivedVerdict(Judge &judge, const Witness &witness, const LastWord &word)
{
    const Complaint &complaint = *word.complaint;
    CauseVerdict verdict;
    verdict.node = witness.node();
    verdict.component = witness.component().id;
    verdict.id = QStringLiteral("derived.%1.%2").arg(verdict.component, complaint.id);
    verdict.confidence = Confidence::Likely;
    const QString words =
        complaint.kind == Complaint::Kind::Difference ? word.object() : word.line.record.message;
    verdict.title = inWordsOf(judge, complaint.title, witness, word);
    verdict.sentence = Wording::withWords(verdict.title, words);
    verdict.why = inWordsOf(judge, complaint.why, witness, word);
    for (const SourceRef &line : QVector{word.line.source} + witness.shown(word)) {
        verdict.proof.append(judge.wording().evidence(line));
    }
    verdict.proof.first().occurrences = word.occurrences;
    for (const RemedyStep &step : complaint.steps) {
        QString command = judge.facts().distribution(verdict.node).filled(step.command);
        verdict.steps.append({inWordsOf(judge, step.text, witness, word),
                              command.replace(QLatin1String("{object}"), Wording::shellWord(word.object())),
                              inWordsOf(judge, step.risk, witness, word)});
    }
    // Whoever refuses it may have been told to.
    for (const Need &need : witness.component().needs) {
        const Witness needed = witness.beside(*judge.facts().knowledge().component(need.component));
        for (const SourceRef &line : complaint.kind == Complaint::Kind::Duty
                 ? needed.differencesTouching(word)
                 : QVector<SourceRef>()) {
            verdict.supports.append(judge.wording().evidence(line));
        }
    }
    verdict.sources = complaint.sources;
    verdict.remedies = remediesFor(judge, verdict, {});
    addCircumstances(judge, witness, verdict);
    return verdict;
}

} // namespace gordian
