// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "report/changes/workbench.h"

#include "core/lists.h"
#include "core/text/join.h"
#include "knowledge/runbookindex.h"
#include "knowledge/syntaxes.h"
#include "match/logrecord.h"
#include "report/changes/changesummary.h"
#include "report/document/causepage.h"
#include "report/reportcontext.h"
#include "report/summary/componentstate.h"
#include "state/diff.h"

#include <algorithm>

namespace gordian {

namespace {

constexpr qsizetype kDigestRows = 9;
constexpr qsizetype kMaxRunbooks = 3;
constexpr qsizetype kMessagesSearched = 3;

class WorkbenchWriter {
public:
    WorkbenchWriter(const ComponentCard &subject, const CaseFormatter &words) : m_words(words)
    {
        m_bench.subject = subject;
        m_bench.place = words.on(subject.name, {subject.node});
    }
    Workbench write();

private:
    const Case &investigated() const { return m_words.input().investigated; }
    const Diagnosis &diagnosis() const { return m_words.input().diagnosis; }
    const KnowledgeBase &knowledge() const { return m_words.input().knowledge; }
    const Artifact *logOf(const Component *component) const;
    const Artifact *logOfHealthyPeer(const Artifact &log) const;
    void addLog();
    void addEvents();
    void addChanges();
    void addRunbook(const CauseRule *cause, const QString &reason);
    void addRunbooks();

    const CaseFormatter &m_words;
    Workbench m_bench;
};

/// A component of the cluster has its log on any node.
const Artifact *WorkbenchWriter::logOf(const Component *component) const
{
    return findIf(investigated().artifacts, [&](const Artifact &each) {
        return component && each.probe == component->log && !each.output.trimmed().isEmpty()
            && (each.node == m_bench.subject.node || m_bench.subject.node.isEmpty());
    });
}

const Artifact *WorkbenchWriter::logOfHealthyPeer(const Artifact &log) const
{
    const QString owner = knowledge().probe(log.probe)->component;
    const auto isHealthy = [&](const QString &node, const QString &component) {
        const GraphVertex *vertex =
            findBy(diagnosis().vertices, QString(node + u'/' + component), &GraphVertex::id);
        return vertex && vertex->health == Health::Healthy;
    };
    return findIf(investigated().artifacts, [&](const Artifact &each) {
        return each.probe == log.probe && each.node != log.node && !each.output.isEmpty()
            && isHealthy(each.node, owner) && isHealthy(each.node, m_bench.subject.component);
    });
}

void WorkbenchWriter::addLog()
{
    const Component *component = knowledge().component(m_bench.subject.component);
    // A container that never started has no log. The service that starts it says why.
    const Probe *probe = component && !component->tenant ? knowledge().probe(component->log) : nullptr;
    const Artifact *log = logOf(component) ? logOf(component) : logOf(knowledge().mainService());
    if (!probe || !isLogSyntax(probe->syntax) || !log) {
        m_bench.logNote =
            m_words.say(QT_TRANSLATE_NOOP("report", "The case has no log of %1")).arg(m_bench.place);
        return;
    }
    const NodeSnapshot *earlier = investigated().node(log->node)
        ? sameNodeIn(investigated().baseline.snapshot, *investigated().node(log->node))
        : nullptr;
    std::optional<QSet<QString>> healthy;
    QString reference = m_words.say(QT_TRANSLATE_NOOP("report", "no healthy log to compare with"));
    if (earlier && !earlier->messages.isEmpty()) {
        healthy.emplace(earlier->messages.cbegin(), earlier->messages.cend());
        reference = m_words.say(QT_TRANSLATE_NOOP("report", "compared with the check of %1"))
                        .arg(m_words.phrases().timePoint(investigated().baseline.snapshot.time));
    } else if (const Artifact *peer = logOfHealthyPeer(*log)) {
        healthy = messageKindsIn(*peer);
        reference = m_words.say(QT_TRANSLATE_NOOP("report", "compared with %1, which is healthy"))
                        .arg(m_words.nodeName(peer->node));
    }
    m_bench.log = digestOf(*log, healthy, kDigestRows);
    const QString owner = knowledge().probe(log->probe)->component;
    m_bench.logNote =
        dotSeparated({m_words.on(m_words.componentName(owner, log->node), {log->node}), reference});
}

/// A reboot is no change of a value, but activates earlier ones.
void WorkbenchWriter::addEvents()
{
    const QDateTime &baseline = diagnosis().stateChanges.baselineTime;
    const QDateTime since = baseline.isValid() ? baseline : reportTime(investigated()).addDays(-1);
    QVector<NearbyChange> events;
    for (const TimelineEvent &each : diagnosis().timeline) {
        if (each.kind == TimelineKind::Boot && each.node == m_bench.subject.node && each.time > since) {
            events.prepend({m_words.say(QT_TRANSLATE_NOOP("report", "The node booted")),
                            {},
                            m_words.phrases().timePoint(each.time),
                            {},
                            each.source});
        }
    }
    m_bench.changes += events;
}

void WorkbenchWriter::addChanges()
{
    const ComponentCard &subject = m_bench.subject;
    QVector<ReportedChange> changes = reportedChanges(m_words).unfolded();
    m_bench.allChanges = int(changes.size());
    const auto distance = [&](const ReportedChange &each) {
        const bool isRelated = each.first.relevance <= Relevance::Related;
        const bool isHere = each.nodes.contains(subject.node);
        return each.first.reader == subject.component && (isHere || each.first.node.isEmpty()) ? 0
            : isRelated                                                                        ? 1
            : isHere                                                                           ? 2
                                                                                               : 3;
    };
    std::ranges::stable_sort(changes, {}, distance);
    const auto add = [&](std::initializer_list<int> distances) {
        for (const ReportedChange &each : std::as_const(changes)) {
            if (std::ranges::contains(distances, distance(each))) {
                m_bench.changes.append({each.subject,
                                        each.values,
                                        each.first.modified.isValid() ? each.time : QString(),
                                        each.first.id,
                                        {}});
            }
        }
    };
    add({0, 1});
    addEvents();
    add({2});
    const QDateTime &since = diagnosis().stateChanges.baselineTime;
    const bool isEmpty = m_bench.changes.isEmpty();
    m_bench.changesNote = since.isValid()
        ? m_words
              .say(isEmpty ? QT_TRANSLATE_NOOP("report", "None since %1")
                           : QT_TRANSLATE_NOOP("report", "Since %1"))
              .arg(m_words.phrases().timePoint(since))
        : m_words.say(isEmpty ? QT_TRANSLATE_NOOP("report", "None known, without an earlier check")
                              : QT_TRANSLATE_NOOP("report", "No earlier check to compare with"));
}

void WorkbenchWriter::addRunbook(const CauseRule *cause, const QString &reason)
{
    const auto rulesItOut = [&](const DismissedCause &each) {
        return each.id == cause->id
            && (each.node == m_bench.subject.node || each.node.isEmpty() || m_bench.subject.node.isEmpty())
            && (each.why == DismissalReason::Excluded || each.why == DismissalReason::Disproved);
    };
    // Many runbooks have a message as common as "connection refused".
    const auto mayHaveIt = [&](const GraphVertex &each) {
        return each.component == cause->component && each.health != Health::Healthy;
    };
    if (cause && std::ranges::any_of(diagnosis().vertices, mayHaveIt)
        && m_bench.runbooks.size() < kMaxRunbooks
        && !findBy(m_bench.runbooks, cause->id, &RelatedRunbook::cause)
        && std::ranges::none_of(diagnosis().dismissed, rulesItOut)) {
        m_bench.runbooks.append({cause->id, runbookTitle(knowledge(), *cause, m_words.phrases()), reason});
    }
}

void WorkbenchWriter::addRunbooks()
{
    for (const DigestRow &row : m_bench.notableRows().mid(0, kMessagesSearched)) {
        for (const CauseRule *cause : knowledge().runbooks().closestTo(row.message, kMaxRunbooks)) {
            addRunbook(cause,
                       m_words.say(QT_TRANSLATE_NOOP("report", "Close to the message “%1”"))
                           .arg(shortenMessage(row.message)));
        }
    }
    for (const CauseVerdict &each : diagnosis().causes) {
        if (each.confidence == Confidence::Possible && each.component == m_bench.subject.component) {
            addRunbook(knowledge().cause(each.id),
                       m_words.say(QT_TRANSLATE_NOOP("report", "Some of its signs are present")));
        }
    }
    m_bench.runbooksNote = m_words.say(m_bench.runbooks.isEmpty()
                                           ? QT_TRANSLATE_NOOP("report", "None that is not ruled out")
                                           : QT_TRANSLATE_NOOP("report", "Similar symptoms, not a verdict"));
}

Workbench WorkbenchWriter::write()
{
    addLog();
    addChanges();
    addRunbooks();
    return m_bench;
}

} // namespace

QVector<DigestRow> Workbench::notableRows() const
{
    QVector<DigestRow> rows(log.crbegin(), log.crend());
    rows.removeIf(std::not_fn(&DigestRow::isNotable));
    std::ranges::stable_sort(rows, std::greater(),
                             [](const DigestRow &each) { return QStringView(u"WEF").indexOf(each.level); });
    return rows;
}

QString workbenchSubject(const Narrative &narrative, const CaseFormatter &words)
{
    const auto &nodes = words.input().investigated.nodes;
    if (narrative.situation != Situation::CauseUnknown
        || std::ranges::all_of(
            nodes, [&](const NodeRecord &each) { return each.node.via == Via::Offline || each.api; })) {
        return {};
    }
    const QVector<ComponentCard> path = failurePathCards(words.input().diagnosis, words.phrases());
    const ComponentCard *down = findBy(path, ComponentState::Down, &ComponentCard::state);
    return down ? down->id : path.value(0).id;
}

Workbench workbenchOf(const QString &vertex, const CaseFormatter &words)
{
    const QVector<ComponentCard> cards = componentCards(words.input().diagnosis, words.phrases());
    const ComponentCard *subject = findBy(cards, vertex, &ComponentCard::id);
    return subject ? WorkbenchWriter(*subject, words).write() : Workbench();
}

QString remarkOn(const DigestRow &row, const Phrases &phrases)
{
    return dotSeparated({row.novelty == Novelty::New ? phrases.say(QT_TRANSLATE_NOOP("report", "New"))
                             : row.novelty == Novelty::AlsoWhenHealthy
                             ? phrases.say(QT_TRANSLATE_NOOP("report", "Also when healthy"))
                             : QString(),
                         row.count > 1 ? QString(u'×' + phrases.number(row.count)) : QString()});
}

} // namespace gordian
