// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/derivedverdict.h"

#include "core/overallhealth.h"
#include "diagnose/remedies.h"
#include "diagnose/takeback.h"

#include <algorithm>

namespace gordian {

namespace {

/// "containerd" where the node has told which one it has.
QString nameOf(const Judge &judge, const Witness &witness)
{
    const Distribution &there = judge.facts().distribution(witness.node());
    const QString &id = witness.component().id;
    if (there.isOneService() && id == QLatin1String("kubelet")) {
        return there.name; // as its box is called
    }
    const auto told = judge.facts().facts(witness.node(), QStringLiteral("runtime.name"));
    return told.size() == 1 && witness.component().id == QLatin1String("runtime")
        ? displayValue(told.first()->value)
        : witness.component().name.in({});
}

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
    made.values.insert(QStringLiteral("component"), signsItself ? program : nameOf(judge, witness));
    made.values.insert(QStringLiteral("node"), judge.wording().nodeName(witness.node()));
    return made;
}

QString settingsOf(const Suspect &suspect)
{
    QStringList all;
    for (const LastWord &each : suspect.differences) {
        all.append(each.object());
    }
    return all.join(QLatin1String("; "));
}

LocalText withSettings(const LocalText &sentence, const Suspect &suspect)
{
    LocalText made = sentence.with(QStringLiteral("settings"), gistOf(settingsOf(suspect)));
    for (QString &each : made.byLanguage) {
        each += QStringLiteral(" ({settings})");
    }
    return made;
}

/// In the words of one line.
CauseVerdict verdictOf(Judge &judge, const Witness &witness, const LastWord &word)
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
    const bool isTenants = restsOnTenantText(judge.facts(), verdict);
    const QString object = isTenants ? QStringLiteral("OBJECT") : Wording::shellWord(word.object());
    for (const RemedyStep &step : complaint.steps) {
        if (word.object().isEmpty() && step.text.in({}).contains(QLatin1String("{object}"))) {
            continue;
        }
        QString command = judge.wording().typedOn(step.command, verdict.node);
        verdict.steps.append({inWordsOf(judge, step.text, witness, word),
                              command.replace(QLatin1String("{object}"), object),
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
    return verdict;
}

/// What is wrong with its own certificate, whose check is called after its kubeconfig; else with the API's.
std::optional<CauseVerdict> verdictOfCertificate(Judge &judge, const Witness &witness, const LastWord &word)
{
    // A warning may be that it ends next month: that counts only if the API takes it for somebody else.
    const QString &said = word.line.record.message;
    const bool isOtherUser =
        said.contains(QLatin1String("User \"")) && !said.contains(QLatin1String("User \"system:"));
    // Of workloads Gordian asks as the administrator.
    const QString client = witness.component().id == QLatin1String("workloads") ? QStringLiteral("admin")
                                                                                : witness.component().id;
    const Finding *found = nullptr;
    for (const Judged *judged : judge.of(witness.node(), QStringLiteral("certificates"))) {
        const Finding &finding = judged->finding;
        const bool isOwn = finding.id.endsWith(u'.' + client + QLatin1String("-conf"));
        const bool isOfServer = finding.id == QLatin1String("certificates.apiserver");
        if ((finding.health == Health::Failed && (isOwn || (isOfServer && !found)))
            || (isOwn && isOtherUser && isWrong(finding.health))) {
            found = &finding;
        }
    }
    return found ? std::optional(verdictOfCheck(*found)) : std::nullopt;
}

/// What goes wrong in the runtime reaches others as its answer, or as none. A plain reason is their own.
bool isBeyondReach(const LastWord &word, const Suspect &suspect)
{
    return suspect.component->id == QLatin1String("runtime") && !suspect.touches
        && word.complaint->kind == Complaint::Kind::Reason && word.isUnderstood()
        && !word.line.record.message.contains(QLatin1String("rpc error"));
}

} // namespace

CauseVerdict verdictOfCheck(const Finding &finding)
{
    CauseVerdict verdict;
    verdict.id = QStringLiteral("derived.") + finding.id;
    verdict.node = finding.node;
    verdict.component = finding.component;
    verdict.confidence = Confidence::Likely;
    verdict.title = finding.says;
    verdict.sentence = finding.says;
    verdict.proof = finding.evidence;
    return verdict;
}

void addUntold(QVector<Evidence> &to, const CauseVerdict &verdict, const QVector<Evidence> &more)
{
    for (const Evidence &each : more) {
        if (std::ranges::count(verdict.proof + verdict.supports, each.source, &Evidence::source) == 0) {
            to.append(each);
        }
    }
}

QVector<Evidence> evidenceOf(const Judge &judge, const std::optional<Suspect> &suspect)
{
    QVector<Evidence> found;
    for (const LastWord &each : suspect && suspect->isNarrow() ? suspect->differences : QVector<LastWord>()) {
        found.append(judge.wording().evidence(each.line.source));
    }
    if (suspect && suspect->change) {
        found.append(judge.wording().evidence(*suspect->change));
    }
    return found;
}

void addCircumstances(Judge &judge, const Suspects &suspects, const Witness &witness, CauseVerdict &verdict)
{
    for (const Fact *change : suspects.justBefore(witness.node())) {
        addUntold(verdict.supports, verdict, {judge.wording().evidence(*change)});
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

std::optional<CauseVerdict> verdictOfSuspect(Judge &judge, const ComplaintBook &book, const Suspect &suspect)
{
    std::optional<LastWord> word;
    if (suspect.isNarrow()) {
        word = suspect.differences.first();
        word->groups.insert(QStringLiteral("object"), settingsOf(suspect));
    } else if (suspect.change) {
        TailLine line{suspect.change->source, {}, {}, {}};
        line.record.message = judge.wording().evidence(*suspect.change).lines.value(0);
        word = book.understand(line, Complaint::Kind::Difference);
    }
    if (!word) {
        return std::nullopt;
    }
    CauseVerdict verdict = verdictOf(judge, {book, suspect.node, *suspect.component}, *word);
    verdict.proof = evidenceOf(judge, suspect);
    Grounds grounds;
    grounds.difference = waysBack(book, suspect);
    verdict.remedies = remediesFor(judge, verdict, grounds);
    return verdict;
}

CauseVerdict derivedVerdict(Judge &judge, const Suspects &suspects, const Witness &witness,
                            const LastWord &word)
{
    CauseVerdict verdict = verdictOf(judge, witness, word);
    const auto suspect = suspects.behind(witness, word);
    if (restsOnTenantText(judge.facts(), verdict)) {
        // A changed setting is shown beside it, but a tenant's text cannot make that the cause.
        addUntold(verdict.supports, verdict, evidenceOf(judge, suspect));
        if (suspect && suspect->isNarrow()) {
            verdict.sentence = withSettings(verdict.sentence, *suspect);
        }
        return verdict;
    }
    // Who says why is believed; who only says that he cannot is explained by what differs.
    const bool saysWhy = word.complaint->kind == Complaint::Kind::Reason && word.complaint->ends;
    const bool isBetter = suspect && suspect->isNarrow() && !saysWhy && !isBeyondReach(word, *suspect)
        && (word.complaint->kind != Complaint::Kind::Reason || suspect->component != &witness.component());
    auto deeper = witness.isTurnedAway(word) ? verdictOfCertificate(judge, witness, word) : std::nullopt;
    if (!deeper && isBetter) {
        deeper = verdictOfSuspect(judge, witness.book(), *suspect);
    }
    if (deeper) {
        addUntold(deeper->proof, *deeper, verdict.proof);
        verdict = *deeper;
    } else if (suspect && suspect->isNarrow()
               && (suspect->touches
                   || (suspect->node == witness.node() && suspect->component == &witness.component()))) {
        addUntold(verdict.proof, verdict, evidenceOf(judge, suspect));
        verdict.sentence = withSettings(verdict.sentence, *suspect);
        if (verdict.remedies.isEmpty()) {
            verdict.remedies =
                verdictOfSuspect(judge, witness.book(), *suspect).value_or(CauseVerdict()).remedies;
        }
    } else {
        addUntold(suspect && suspect->touches ? verdict.proof : verdict.supports, verdict,
                  evidenceOf(judge, suspect));
    }
    addCircumstances(judge, suspects, witness, verdict);
    return verdict;
}

CauseVerdict verdictOfLastWord(Judge &judge, const Suspects &suspects, const Witness &witness,
                               const LastWord &word)
{
    CauseVerdict verdict = derivedVerdict(judge, suspects, witness, word);
    // A line that nobody understands may be the last without being the reason.
    if (word.isUnderstood() && verdict.proof.first().source == word.line.source
        && (word.complaint->ends || verdict.proof.size() > 1)) {
        verdict.confidence = Confidence::Proved;
    }
    return verdict;
}

} // namespace gordian
