// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "diagnose/hypotheses/hypothesis.h"

#include <algorithm>

namespace gordian {

namespace {

bool isAbout(const Hypothesis &hypothesis, const QString &workload)
{
    if (hypothesis.symptom) {
        return hypothesis.symptom->workload == workload;
    }
    return citesWorkload(hypothesis.verdict.proof + hypothesis.verdict.supports, workload);
}

Hypothesis refined(Hypothesis known, const Symptom &symptom, const Hypothesis *traced)
{
    if (!traced) {
        known.symptom = &symptom;
        known.source = Hypothesis::Source::Symptom;
        known.basis = Basis::Logged;
        known.isApiObject = symptom.isClusterWide;
        known.verdict.node = symptom.finding.node;
        known.verdict.sentence = known.verdict.title;
        known.verdict.fault.error = shortenMessage(symptom.error->line.record.message);
        known.setting = symptom.workload;
        return known;
    }
    Hypothesis result = *traced;
    result.basis = traced->setting.isEmpty() ? std::max(result.basis, known.basis) : result.basis;
    result.verdict.id = known.verdict.id;
    result.verdict.why = known.verdict.why;
    result.verdict.steps += known.verdict.steps;
    return result;
}

} // namespace

void mergeByWorkload(const FactStore &facts, const QVector<Symptom> &symptoms, QVector<Hypothesis> &all)
{
    QSet<QString> merged{QString()};
    WorkloadIds ids;
    const auto isTenant = [&](const QString &id) { return facts.knowledge().component(id)->tenant; };
    for (const Symptom &symptom : symptoms) {
        if (merged.contains(symptom.workload) || !isTenant(symptom.finding.component)
            || !facts.isQueried(symptom.finding.node)) {
            continue;
        }
        merged.insert(symptom.workload);
        const auto its = std::ranges::stable_partition(all, [&](const Hypothesis &each) {
            return each.isCircumstantial || !isTenant(each.verdict.component)
                || !isAbout(each, symptom.workload);
        });
        if (its.empty()) {
            continue;
        }
        std::ranges::stable_sort(its, {}, [](const Hypothesis &each) {
            return std::tuple(each.source, !each.isObserved(), -each.verdict.weight, each.setting.isEmpty(),
                              each.symptom ? each.symptom->error->errorPattern->order : 0);
        });
        const auto known = std::ranges::find_if(its, &Hypothesis::rule);
        const auto traced = std::ranges::find_if_not(its, &Hypothesis::rule);
        const Hypothesis one =
            known == its.end() ? *traced : refined(*known, symptom, traced == its.end() ? nullptr : &*traced);
        all.resize(all.size() - qsizetype(its.size()));
        all.append(one);
        all.last().verdict.id = ids.of(one.verdict.id, symptom.workload);
    }
}

} // namespace gordian
