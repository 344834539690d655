// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "knowledge/knowledgebase.h"

#include "core/lists.h"
#include "knowledge/lint/packlint.h"
#include "knowledge/runbookindex.h"

#include <algorithm>
#include <mutex>

namespace gordian {

namespace {

template <typename T>
const T *itemAt(const QVector<T> &items, const QHash<QString, qsizetype> &index, const QString &id)
{
    const auto found = index.constFind(id);
    return found == index.cend() ? nullptr : &items.at(*found);
}

template <typename T, typename Key> QHash<QString, qsizetype> indexOf(const QVector<T> &items, Key key)
{
    QHash<QString, qsizetype> result;
    for (qsizetype i = 0; i < items.size(); ++i) {
        result.insert(key(items.at(i)), i);
    }
    return result;
}

void lintAll(PackLoader &loader)
{
    const KnowledgeBase &knowledge = loader.knowledge();
    for (const auto lint : {lintReferences, lintCycles, lintOutcomes, lintPlaceholders, lintTypes, lintProbes,
                            lintCauses, lintFixes, lintPaths}) {
        lint(knowledge, loader.notes(), loader.problems());
    }
}

Error errorOf(const QVector<PackProblem> &problems)
{
    QStringList lines;
    for (const PackProblem &problem : problems) {
        if (problem.weight == PackProblem::Weight::Error) {
            lines.append(problem.line());
        }
    }
    // The user sees the first; the log has them all.
    return Error{ErrorCode::PackInvalid,
                 lines.join(QLatin1Char('\n')),
                 {{QStringLiteral("path"), problems.first().file}}};
}

} // namespace

QString PackProblem::line() const
{
    const QString place = lineNumber > 0 ? QStringLiteral(":%1").arg(lineNumber) : QString();
    return file + place + QLatin1String(": ") + (path.isEmpty() ? QStringLiteral("/") : path)
        + QLatin1String(": ") + message;
}

int PackSource::lineOf(QString pointer) const
{
    while (!pointer.isEmpty() && !lines.contains(pointer)) {
        pointer.truncate(pointer.lastIndexOf(QLatin1Char('/')));
    }
    return lines.value(pointer);
}

Result<KnowledgeBase> KnowledgeBase::load(const QVector<PackSource> &sources)
{
    return load({}, sources).knowledge;
}

LoadedKnowledge KnowledgeBase::load(const QVector<PackSource> &builtIn, const QVector<PackSource> &added)
{
    PackLoader loader(builtIn.size());
    const QVector<PackSource> sources = builtIn + added;
    loader.read(sources);
    loader.knowledge().index();
    lintAll(loader);
    loader.problems().findLines(sources);
    const QVector<PackProblem> &problems = loader.problems().all();
    if (loader.problems().hasErrors()) {
        return {std::unexpected<Error>(errorOf(problems)), problems};
    }
    return {std::move(loader.knowledge()), problems};
}

QVector<PackProblem> KnowledgeBase::lint(const QVector<PackSource> &sources)
{
    return load({}, sources).problems;
}

struct KnowledgeBase::LazyIndex {
    std::once_flag once;
    std::optional<RunbookIndex> index;
};

std::shared_ptr<KnowledgeBase::LazyIndex> KnowledgeBase::unbuiltIndex()
{
    return std::make_shared<LazyIndex>();
}

const RunbookIndex &KnowledgeBase::runbooks() const
{
    std::call_once(m_runbooks->once, [this] { m_runbooks->index.emplace(*this); });
    return *m_runbooks->index;
}

void KnowledgeBase::index()
{
    m_runbooks = unbuiltIndex();
    const auto byId = [](const auto &item) { return item.id; };
    m_componentAt = indexOf(m_components, byId);
    m_probeAt = indexOf(m_probes, byId);
    m_factAt = indexOf(m_facts, [](const FactDeclaration &fact) { return fact.key; });
    m_signatureAt = indexOf(m_signatures, byId);
    m_checkAt = indexOf(m_checks, byId);
    m_causeAt = indexOf(m_causes, byId);
    for (qsizetype i = 0; i < m_causes.size(); ++i) {
        for (const QString &alias : m_causes.at(i).aliases) {
            m_causeAt.insert(alias, m_causeAt.value(alias, i));
        }
    }
    for (const ProbeCondition &condition : std::as_const(m_probeConditions)) {
        m_when.insert(condition.probe, condition.when);
    }
}

const Distribution &KnowledgeBase::distribution(const QString &id) const
{
    static const Distribution none;
    const Distribution *found = distributionOf(id, m_distributions);
    return found ? *found : none;
}

bool KnowledgeBase::isLocation(const QString &name) const
{
    return std::any_of(m_distributions.cbegin(), m_distributions.cend(),
                       [&name](const Distribution &each) { return each.places.contains(name); });
}

const Component *KnowledgeBase::mainService() const
{
    return findIf(m_components, &Component::mainService);
}

const Component *KnowledgeBase::component(const QString &id) const
{
    return itemAt(m_components, m_componentAt, id);
}

const Probe *KnowledgeBase::probe(const QString &id) const
{
    return itemAt(m_probes, m_probeAt, id);
}

const FactDeclaration *KnowledgeBase::fact(const QString &key) const
{
    return itemAt(m_facts, m_factAt, key);
}

const Signature *KnowledgeBase::signature(const QString &id) const
{
    return itemAt(m_signatures, m_signatureAt, id);
}

const Check *KnowledgeBase::check(const QString &id) const
{
    return itemAt(m_checks, m_checkAt, id);
}

const CauseRule *KnowledgeBase::cause(const QString &id) const
{
    return itemAt(m_causes, m_causeAt, id);
}

ExpressionPtr KnowledgeBase::conditionForProbe(const QString &probe) const
{
    return m_when.value(probe);
}

} // namespace gordian
