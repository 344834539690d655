// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/frame/searchindex.h"

#include "connect/demomenu.h"
#include "shared/summary.h"

#include "core/overallhealth.h"
#include "knowledge/runbookindex.h"
#include "report/document/causepage.h"
#include "session/investigation.h"

#include <QMenu>

#include <algorithm>

namespace gordian::ui {

SearchIndex::SearchIndex(const Investigation &investigation, const QString &language,
                         const QList<QAction *> &actions)
    : m_knowledge(&investigation.knowledge()),
      m_language(language),
      m_hasLogs(std::ranges::any_of(investigation.currentCase().artifacts, &Artifact::answered))
{
    addDiagnosis(investigation, language);
    for (QAction *action : actions) {
        const auto *menu = qobject_cast<const QMenu *>(action->parent());
        if (menu && action->isEnabled()) {
            const QString group = action->actionGroup() || qobject_cast<const DemoMenu *>(menu)
                ? menu->menuAction()->iconText() + QStringLiteral(": ")
                : QString();
            m_entries.append({.kind = SearchResult::Kind::Action,
                              .title = group + action->iconText(),
                              .detail = action->shortcut().toString(QKeySequence::NativeText),
                              .action = action});
        }
    }
    std::ranges::stable_sort(m_entries, {}, [](const SearchResult &entry) {
        return std::pair(entry.kind, -urgencyOf(entry.health.value_or(Health::Healthy)));
    });
}

void SearchIndex::addDiagnosis(const Investigation &investigation, const QString &language)
{
    const Case &shown = investigation.currentCase();
    const Diagnosis &diagnosis = investigation.diagnosis();
    const QHash<QString, Health> healths = nodeHealths(diagnosis);
    QHash<QString, QString> names;
    for (const NodeRecord &record : shown.nodes) {
        const QString &id = record.node.id;
        names.insert(id, nodeName(shown, id));
        m_entries.append({SearchResult::Kind::Node,
                          names.value(id),
                          record.node.endpoint.host,
                          {},
                          id,
                          healths.value(id, Health::Unknown)});
    }
    for (const GraphVertex &vertex : diagnosis.vertices) {
        if (vertex.reason != UnknownReason::NotApplicable) {
            m_entries.append({SearchResult::Kind::Component, vertex.name.in(language),
                              names.value(vertex.node), vertex.component, vertex.node});
        }
    }
    for (const Finding &finding : diagnosis.findings) {
        if (finding.reason != UnknownReason::NotApplicable) {
            m_entries.append({SearchResult::Kind::Check,
                              finding.title.in(language) + QStringLiteral(": ") + finding.says.in(language),
                              names.value(finding.node), finding.component, finding.node, finding.health});
        }
    }
}

QVector<SearchResult> SearchIndex::find(const QString &query) const
{
    using Kind = SearchResult::Kind;
    constexpr int kMaxPerKind = 5;
    const QStringList words = query.split(u' ', Qt::SkipEmptyParts);
    QVector<SearchResult> results;
    QMap<Kind, int> counts;
    for (const SearchResult &entry : m_entries) {
        const auto contains = [&entry](const QString &word) {
            return entry.title.contains(word, Qt::CaseInsensitive)
                || entry.detail.contains(word, Qt::CaseInsensitive)
                || entry.target.contains(word, Qt::CaseInsensitive);
        };
        const bool isListed = !words.isEmpty() || entry.kind == Kind::Node || entry.kind == Kind::Action;
        if (isListed && counts[entry.kind] < kMaxPerKind && std::ranges::all_of(words, contains)) {
            ++counts[entry.kind];
            results.append(entry);
        }
    }
    if (const QString text = query.trimmed(); !text.isEmpty()) {
        const Phrases phrases(m_language);
        for (const CauseRule *cause : m_knowledge->runbooks().search(text).mid(0, kMaxPerKind)) {
            results.append({Kind::Cause, runbookTitle(*m_knowledge, *cause, phrases), {}, cause->id});
        }
        results.append({Kind::Cause, tr("Search known causes for “%1”").arg(text), {}, text});
        if (m_hasLogs) {
            // The default if nothing else matches.
            results.insert(results.size() == 1 ? 0 : results.size(),
                           {Kind::Logs, tr("Search logs for “%1”").arg(text), {}, text});
        }
    }
    return results;
}

QString SearchIndex::nameOf(SearchResult::Kind kind)
{
    switch (kind) {
    case SearchResult::Kind::Node:
        return tr("Nodes");
    case SearchResult::Kind::Component:
        return tr("Components");
    case SearchResult::Kind::Action:
        return tr("Actions");
    case SearchResult::Kind::Check:
        return tr("Checks");
    case SearchResult::Kind::Cause:
        return tr("Known causes");
    case SearchResult::Kind::Logs:
        break;
    }
    return tr("Logs");
}

} // namespace gordian::ui
