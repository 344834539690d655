// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/summary/clustercheck.h"

#include "core/freshness.h"
#include "core/lists.h"
#include "core/overallhealth.h"
#include "core/text/join.h"
#include "core/vertexstate.h"
#include "report/changes/changesummary.h"
#include "report/summary/preflightsummary.h"
#include "report/visibletext.h"
#include "state/results.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian {

namespace {

template <typename Visit> void forEachCheckLanguage(Visit visit)
{
    visit(Phrases(QStringLiteral("en")));
    visit(Phrases(QStringLiteral("ru")));
}

void setCheckText(LocalizedText &text, const Phrases &phrases, const QString &value)
{
    constexpr qsizetype kMaxLength = 300;
    text.byLanguage.insert(phrases.language(), visibleLine(value, kMaxLength));
}

bool failedAtPrompt(const NodeRecord &record)
{
    const ConnectFailure why = record.failure.value_or(ConnectFailure());
    return why.layer == ConnectLayer::HostKeyUnknown || why.layer == ConnectLayer::Authentication
        || why.layer == ConnectLayer::Sudo || !commandToApprove(why).isEmpty();
}

bool failedToConnect(const NodeRecord &record)
{
    using enum ConnectLayer;
    return record.failure
        && QList{Name, TcpRefused, TcpUnreachable, TcpTimedOut, Banner, Jump}.contains(record.failure->layer);
}

/// The summary and the detail. `unchecked`: node names.
std::pair<QString, QString> checkTexts(const ClusterCheck &check, const Narrative &narrative,
                                       const QStringList &unchecked, const Phrases &phrases)
{
    const QString gap = unchecked.isEmpty() ? QString()
                                            : phrases.say(QT_TRANSLATE_NOOP("report", "Not checked: %1"))
                                                  .arg(unchecked.join(QStringLiteral(", ")));
    if (check.health == Health::Healthy) {
        return {phrases.say(QT_TRANSLATE_NOOP("report", "Healthy")),
                dotSeparated({narrative.okStatus, narrative.notChecked})};
    }
    if (check.health == Health::Unknown) {
        return {check.needsLogin          ? phrases.say(QT_TRANSLATE_NOOP("report", "Login required"))
                    : check.hasData       ? phrases.say(QT_TRANSLATE_NOOP("report", "Partly checked"))
                    : check.isUnreachable ? phrases.say(QT_TRANSLATE_NOOP("report", "Unreachable"))
                                          : phrases.say(QT_TRANSLATE_NOOP("report", "Not checked")),
                !narrative.unreached.isEmpty() ? narrative.unreached.first().why.title
                    : gap.isEmpty()            ? narrative.coverage
                                               : gap};
    }
    const ReportedCause cause = narrative.causes.value(0);
    QStringList details{
        check.needsLogin ? phrases.say(QT_TRANSLATE_NOOP("report", "Login required")) : QString(), gap,
        narrative.headline.confidenceText,
        cause.fixes.isEmpty() ? QString() : phrases.say(QT_TRANSLATE_NOOP("report", "fix available"))};
    details.removeAll(QString());
    return {cause.title.isEmpty() ? narrative.headline.what : cause.title,
            details.join(QStringLiteral(" · "))};
}

/// Workloads that fail in the same way are numbered, so another one would inherit the notification of the
/// first.
QString stableId(QString id, const QString &finding, const ReportInput &input)
{
    static const QRegularExpression number(QStringLiteral(R"(-\d+$)"));
    const auto &workloads = input.diagnosis.workloads;
    const FailureGroup *group =
        workloads ? findBy(workloads->groups, finding.section(u'/', -1), &FailureGroup::id) : nullptr;
    return group ? QString(id.remove(number) + u':' + group->workloads.value(0).subject) : id;
}

QVector<CheckFinding> findingsOf(const ReportInput &input, const ClusterCheck &check)
{
    constexpr qsizetype kMaxFindings = 50;
    const Diagnosis &diagnosis = input.diagnosis;
    QVector<CheckFinding> found;
    forEachCheckLanguage([&](const Phrases &phrases) {
        const CaseFormatter words(input, phrases);
        qsizetype count = 0;
        const auto add = [&](const QString &id, const QString &node, const QString &text, bool isOutage) {
            if (count == found.size() && count < kMaxFindings) {
                found.append({node.isEmpty() ? id : QString(id + u'@' + words.nodeName(node)), {}, isOutage});
            }
            if (count < found.size()) {
                setCheckText(found[count++].text, phrases, text);
            }
        };
        if (!check.isComplete) {
            add(kNotCheckedFinding, {},
                phrases.say(QT_TRANSLATE_NOOP("report", "Some nodes or checks returned no data")),
                !check.hasData);
        }
        QStringList explained;
        for (const CauseVerdict &cause : diagnosis.causes) {
            if (cause.confidence != Confidence::Possible) {
                add(stableId(cause.id, cause.explains.value(0), input), cause.node, words.in(cause.sentence),
                    isStatedCause(cause) && diagnosis.overall == Overall::Failures);
                explained += cause.explains;
            }
        }
        for (const Finding &each : diagnosis.findings) {
            if (isFaulty(each.health) && !explained.contains(findingKey(each))) {
                add(stableId(each.id, findingKey(each), input), each.node,
                    words.on(words.componentName(each.component), {each.node}) + QLatin1String(": ")
                        + words.in(each.says),
                    each.health == Health::Failed);
            }
        }
    });
    return found;
}

} // namespace

ClusterCheck clusterCheckOf(const ReportInput &input, const ClusterSnapshot &snapshot,
                            const QVector<Node> &skipped)
{
    ClusterCheck check;
    check.snapshot = snapshot;
    QStringList unchecked;
    // Rechecking one node says nothing about the others in a case that has been open for hours.
    QHash<QString, QDateTime> collectedAt;
    for (const Artifact &artifact : input.investigated.artifacts) {
        QDateTime &latest = collectedAt[artifact.node];
        latest = std::max(latest, artifact.collectedAt);
    }
    const Phrases english(QStringLiteral("en"));
    const CaseFormatter words(input, english);
    for (NodeSnapshot &node : check.snapshot.nodes) {
        if (freshnessOf(input.investigated.node(node.id)) != Freshness::Current
            || isOutputExpired(collectedAt.value(node.id), snapshot.time)) {
            node = {node.id, node.name, Health::Unknown, {}};
            unchecked << node.name;
            check.uncheckedNodes << node.id;
        } else {
            check.checkedNodes << words.nodeName(node.id);
        }
    }
    check.hasData =
        unchecked.size() < snapshot.nodes.size() && input.diagnosis.overall != Overall::NothingDiagnosed;
    for (const Node &node : skipped) {
        unchecked << node.name;
        check.uncheckedNodes << node.id;
        if (!input.investigated.node(node.id)) {
            check.snapshot.nodes.append({node.id, node.name, Health::Unknown, {}});
        }
    }
    const Health found = healthOf(input.diagnosis.overall);
    check.isComplete =
        unchecked.isEmpty() && found != Health::Unknown && !hasRelevantGaps(input.diagnosis.coverage);
    check.health = check.hasData && (check.isComplete || isFaulty(found)) ? found : Health::Unknown;
    check.needsLogin = std::ranges::any_of(input.investigated.nodes, failedAtPrompt);
    check.isUnreachable =
        !input.investigated.nodes.isEmpty() && std::ranges::all_of(input.investigated.nodes, failedToConnect);
    check.findings = findingsOf(input, check);
    forEachCheckLanguage([&](const Phrases &phrases) {
        auto [summary, detail] = checkTexts(check, narrate(input, phrases), unchecked, phrases);
        if (const auto &preflight = input.diagnosis.preflight) {
            const QString verdict =
                summarizePreflight(*preflight, CaseFormatter(input, phrases)).headline.what;
            detail = detail.isEmpty() ? verdict : verdict + QStringLiteral(" · ") + detail;
        }
        setCheckText(check.summary, phrases, summary);
        setCheckText(check.detail, phrases, detail);
    });
    return check;
}

ClusterCheck damagedCheck(const QDateTime &time)
{
    ClusterCheck check;
    check.snapshot.time = time;
    forEachCheckLanguage([&](const Phrases &phrases) {
        setCheckText(check.summary, phrases, phrases.say(QT_TRANSLATE_NOOP("report", "Damaged record")));
        setCheckText(check.detail, phrases,
                     phrases.say(QT_TRANSLATE_NOOP("report", "The result of this check is lost")));
    });
    return check;
}

QVector<ClusterChange> healthChanges(const ClusterCheck &before, const ClusterCheck &after)
{
    QVector<ClusterChange> changes;
    for (const HealthChange &node : nodeHealthBetween(before.snapshot, after.snapshot)) {
        ClusterChange &change = changes.emplace_back();
        forEachCheckLanguage([&](const Phrases &phrases) {
            setCheckText(change.subject, phrases,
                         phrases.say(QT_TRANSLATE_NOOP("report", "Health of %1")).arg(node.name.in({})));
            setCheckText(
                change.detail, phrases,
                QStringLiteral("%1 → %2").arg(phrases.health(node.before), phrases.health(node.after)));
        });
    }
    if (changes.isEmpty() && before.summary != after.summary) {
        ClusterChange &change = changes.emplace_back();
        forEachCheckLanguage([&](const Phrases &phrases) {
            setCheckText(change.subject, phrases,
                         phrases.say(QT_TRANSLATE_NOOP("report", "Diagnosis changed")));
            setCheckText(change.detail, phrases,
                         phrases.say(QT_TRANSLATE_NOOP("report", "was “%1”"))
                             .arg(before.summary.in(phrases.language())));
        });
    }
    return changes;
}

ClusterChange describeSettingChange(const ObjectChange &change)
{
    ClusterChange text;
    forEachCheckLanguage([&](const Phrases &phrases) {
        setCheckText(text.subject, phrases,
                     change.nodes.isEmpty()
                         ? change.label
                         : phrases.say(QT_TRANSLATE_NOOP("report", "%1 on %2"))
                               .arg(change.label, change.nodes.join(QStringLiteral(", "))));
        setCheckText(text.detail, phrases, describeValues(change, phrases));
    });
    return text;
}

QStringList changeLines(const ClusterCheck &check, const Phrases &phrases)
{
    if (check.changes.isEmpty()) {
        return {!check.hasData         ? phrases.say(QT_TRANSLATE_NOOP("report", "Changes unknown"))
                    : check.isFirst    ? phrases.say(QT_TRANSLATE_NOOP("report", "First check"))
                    : check.isComplete ? phrases.say(QT_TRANSLATE_NOOP("report", "No changes"))
                                       : phrases.say(QT_TRANSLATE_NOOP("report", "None in checked data"))};
    }
    QStringList lines;
    for (const ClusterChange &change : check.changes) {
        lines << QStringLiteral("%1: %2").arg(change.subject.in(phrases.language()),
                                              change.detail.in(phrases.language()));
    }
    if (check.changeCount > lines.size()) {
        lines
            << phrases.say(QT_TRANSLATE_NOOP("report", "and %1 more")).arg(check.changeCount - lines.size());
    }
    return lines;
}

} // namespace gordian
