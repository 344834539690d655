// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "maintenance/maintenanceformatter.h"

#include "core/lists.h"
#include "core/text/join.h"
#include "core/text/sentences.h"
#include "session/clusters/schedule.h"

#include <QVersionNumber>

namespace gordian::ui {

using namespace Qt::StringLiterals;
using ActionKind = MaintenanceAction::Kind;

namespace {

constexpr qsizetype kMaxListedItems = 4;
constexpr qsizetype kMaxNamesLength = 60;

MaintenanceAction showCheck(const QString &kind, const QString &text = {})
{
    return {.kind = ActionKind::ShowCheck, .text = text, .change = {kind, {}}};
}

} // namespace

MaintenanceFormatter::MaintenanceFormatter(const MaintenanceState &state, const SavedCluster &cluster,
                                           const Phrases &phrases)
    : m_state(state),
      m_cluster(cluster),
      m_phrases(phrases)
{
}

MaintenanceContent MaintenanceFormatter::content() const
{
    QVector<MaintenanceSection> sections{check(kUpgrade, tr("Upgrade check")),
                                         check(kReboot, tr("Reboot check")), certificates(), snapshots(),
                                         schedule()};
    sections.insert(m_state.isOutage() ? 0 : sections.size(), recoveries());
    return {lead(), sections};
}

MaintenanceAction MaintenanceFormatter::recover(const RecoveryRule &rule, const QString &text) const
{
    return {ActionKind::Recover,  text, rule.id,
            m_state.hasLiveNodes, {},   m_state.optionsFor(rule, m_phrases)};
}

QVector<MaintenanceAction> MaintenanceFormatter::recover(RecoveryPurpose purpose, const QString &text) const
{
    const RecoveryRule *rule = m_state.recoveryFor(purpose);
    return rule ? QVector{recover(*rule, text)} : QVector<MaintenanceAction>();
}

MaintenanceRow MaintenanceFormatter::lead() const
{
    if (m_state.isOld) {
        return {Health::Unknown,
                tr("This data is more than a day old"),
                tr("Last check: %1").arg(m_phrases.timePoint(m_state.overview.snapshot.time)),
                {},
                {{ActionKind::CollectAgain, tr("Check again")}}};
    }
    if (m_state.isOutage()) {
        return outageLead();
    }
    const Headline &headline = m_state.headline;
    const QString current = tr("Current state: %1").arg(dotSeparated({headline.caveat, headline.what}));
    if (std::optional<MaintenanceRow> due = dueItem()) {
        due->detail = dotSeparated({due->detail, current});
        return *due;
    }
    if (const QStringList missing = unchecked(); !missing.isEmpty()) {
        return {Health::Unknown, tr("Nothing is due in what was checked"),
                dotSeparated({tr("Could not check: %1").arg(missing.join(u", ")), current})};
    }
    return {Health::Healthy, tr("Nothing is due"), current};
}

QStringList MaintenanceFormatter::unchecked() const
{
    QStringList missing;
    if (m_state.hasGaps || m_state.headline.health == Health::Unknown) {
        missing << tr("some nodes or components");
    }
    if (!m_state.nextExpiry()) {
        missing << tr("certificates");
    }
    if (latestSnapshot().health == Health::Unknown) {
        missing << tr("etcd snapshots");
    }
    const auto isUnknown = [](const PreflightResult &each) {
        return each.summary.headline.health == Health::Unknown;
    };
    if (std::ranges::any_of(m_state.checks, isUnknown)) {
        missing << tr("parts of a preflight check");
    }
    return missing;
}

MaintenanceRow MaintenanceFormatter::outageLead() const
{
    const Headline &headline = m_state.headline;
    const RecoveryRule *rule =
        findBy(m_state.recoveries, m_state.causes.value(0).advertisedRecovery(), &RecoveryRule::id);
    return {Health::Failed,
            headline.title(),
            dotSeparated({headline.caveat, headline.subtitle()}),
            {},
            {rule ? recover(*rule, tr("Review recovery"))
                  : MaintenanceAction{ActionKind::ShowDiagnosis, tr("Show diagnosis")}}};
}

std::optional<MaintenanceRow> MaintenanceFormatter::dueItem() const
{
    if (const CertificateExpiry *next = m_state.nextExpiry(); next && next->health != Health::Healthy) {
        return MaintenanceRow{next->health,
                              u"%1: %2"_s.arg(tr("Certificates"), expiryText(*next)),
                              in(next->group),
                              {},
                              recover(RecoveryPurpose::Renewal, tr("Review renewal"))};
    }
    for (const auto &[kind, result] : m_state.checks.asKeyValueRange()) {
        if (const Headline &verdict = result.summary.headline; verdict.health == Health::Failed) {
            return MaintenanceRow{result.isOutdated ? Health::Degraded : Health::Failed,
                                  verdict.what,
                                  result.isOutdated ? tr("Outdated: check again") : QString(),
                                  {},
                                  {showCheck(kind, tr("Show blockers"))}};
        }
    }
    if (isCheckMissed(m_cluster, m_state.now)) {
        return lastScheduledCheck();
    }
    MaintenanceRow snapshot = latestSnapshot();
    snapshot.detail.clear();
    snapshot.actions = recover(RecoveryPurpose::Backup, tr("Take snapshot…"));
    return snapshot.health == Health::Degraded ? std::optional(snapshot) : std::nullopt;
}

QVector<MaintenanceAction> MaintenanceFormatter::checkChoices(const QString &kind) const
{
    QVector<MaintenanceAction> choices;
    const auto offer = [&](const QString &text, const QString &version, const QString &node) {
        choices.append({ActionKind::Check, text, node, m_state.hasLiveNodes, {kind, version}});
    };
    if (kind == kReboot) {
        offer(tr("Each node"), {}, {});
        for (const NodeOverview &node : m_state.overview.nodes) {
            offer(node.name, {}, node.id);
        }
    } else if (const int minor =
                   QVersionNumber::fromString(m_state.overview.snapshot.kubernetesVersion).minorVersion();
               minor > 0 && minor < 999) {
        const QString next = u"1.%1"_s.arg(minor + 1);
        const QString same = u"1.%1"_s.arg(minor);
        offer(tr("To %1").arg(next), next, {});
        offer(tr("Within %1").arg(same), same, {});
    }
    return choices;
}

MaintenanceSection MaintenanceFormatter::check(const QString &kind, const QString &title) const
{
    MaintenanceSection section{kind, title, {}, checkChoices(kind), tr("Check")};
    if (const auto result = m_state.checks.constFind(kind); result != m_state.checks.cend()) {
        const Headline &verdict = result->summary.headline;
        section.summary = {
            result->isOutdated ? Health::Unknown : verdict.health, verdict.what,
            dotSeparated({result->isOutdated ? tr("Outdated: check again") : QString(), verdict.why})};
        section.rows =
            kind == kReboot && result->targets.size() > 1 ? nodeRows(*result) : checkRows(kind, *result);
    } else {
        section.summary = {Health::Unknown, tr("Not checked yet"),
                           section.tools.isEmpty() ? tr("The Kubernetes version is unknown.")
                               : kind == kUpgrade
                               ? tr("Finds what an upgrade would break or overwrite. It changes nothing.")
                               : tr("Finds what would not come back after a reboot. It changes nothing.")};
    }
    if (kind == kReboot) {
        section.rows.append({{}, tr("What a reboot would change"), {}, {}, {{ActionKind::ShowNextBoot}}});
    }
    return section;
}

QVector<MaintenanceRow> MaintenanceFormatter::checkRows(const QString &kind,
                                                        const PreflightResult &result) const
{
    const auto badge = [&](Health health) { return result.isOutdated ? Health::Unknown : health; };
    QVector<PreflightEntry> open = result.summary.entries;
    const int passed =
        int(open.removeIf([](const PreflightEntry &each) { return each.health == Health::Healthy; }));
    QVector<MaintenanceRow> rows;
    for (const PreflightEntry &entry : open.mid(0, kMaxListedItems)) {
        const RecoveryRule *rule = findBy(m_state.recoveries, entry.recovery, &RecoveryRule::id);
        rows.append(
            {badge(entry.health),
             entry.title,
             entry.message,
             {},
             {rule ? recover(*rule,
                             rule->purpose == RecoveryPurpose::Backup ? tr("Take snapshot…") : tr("Review…"))
                   : showCheck(kind)}});
    }
    if (const int more = int(open.size() - rows.size()); more > 0) {
        rows.append({badge(open.at(rows.size()).health),
                     tr("%n more item(s)", nullptr, more),
                     {},
                     {},
                     {showCheck(kind)}});
    }
    if (passed > 0) {
        rows.append(
            {badge(Health::Healthy), tr("%n check(s) passed", nullptr, passed), {}, {}, {showCheck(kind)}});
    }
    return rows;
}

/// A finding on one node can make the reboot of another unsafe, so only the summary says "go".
QVector<MaintenanceRow> MaintenanceFormatter::nodeRows(const PreflightResult &result) const
{
    QVector<MaintenanceRow> rows;
    QMap<QString, QString> remaining = result.targets;
    for (const PreflightEntry &entry : result.summary.entries) { // the worst first
        QStringList names = mapped(entry.nodes, [&](const QString &node) {
            return entry.health == Health::Healthy ? QString() : remaining.take(node);
        });
        if (names.removeAll(QString()) < entry.nodes.size()) {
            const QString status = entry.health == Health::Failed ? tr("%1: No-go")
                : entry.health == Health::Degraded                ? tr("%1: Warnings")
                                                                  : tr("%1: Could not check");
            rows.append({entry.health,
                         status.arg(cutTo(names.join(u", "), kMaxNamesLength)),
                         entry.message,
                         {},
                         {showCheck(kReboot)}});
        }
    }
    if (!remaining.isEmpty()) {
        rows.append({Health::Healthy,
                     tr("%1: No findings").arg(cutTo(remaining.values().join(u", "), kMaxNamesLength)),
                     {},
                     {},
                     {showCheck(kReboot)}});
    }
    if (const int more = int(rows.size() - kMaxListedItems); more > 1) {
        rows[kMaxListedItems].title = tr("%n more item(s)", nullptr, more);
        rows[kMaxListedItems].detail.clear();
        rows.resize(kMaxListedItems + 1);
    }
    for (MaintenanceRow &row : rows) {
        row.health = result.isOutdated ? Health::Unknown : row.health;
    }
    return rows;
}

QString MaintenanceFormatter::expiryText(const CertificateExpiry &certificate) const
{
    constexpr int kDaysPerYear = 365;
    const int days = int(std::min<qint64>(certificate.daysLeft, 10'000 * kDaysPerYear));
    return days < 0               ? tr("expired")
        : days < 2 * kDaysPerYear ? tr("%n day(s) left", nullptr, days)
                                  : tr("%n year(s) left", nullptr, days / kDaysPerYear);
}

MaintenanceSection MaintenanceFormatter::certificates() const
{
    MaintenanceSection section{kExpiry, tr("Certificates")};
    const CertificateExpiry *next = m_state.nextExpiry();
    if (!next) {
        section.summary = {Health::Unknown, tr("Could not check"), tr("No certificates were read.")};
        return section;
    }
    section.tools = {{ActionKind::ExportCalendar, tr("Export calendar")}};
    section.summary = {next->health, withCapital(expiryText(*next)),
                       tr("Earliest on the checked nodes, on disk and as served")};
    const QLocale locale(m_phrases.language());
    for (const CertificateExpiry &each : m_state.overview.certificates) {
        section.rows.append(
            {each.health,
             in(each.group),
             dotSeparated({locale.toString(each.time.date(), tr("MMM d, yyyy")), each.nodeName}),
             expiryText(each),
             {{.kind = ActionKind::ShowEvidence, .source = each.source}}});
    }
    return section;
}

MaintenanceRow MaintenanceFormatter::latestSnapshot() const
{
    const ClusterOverview &overview = m_state.overview;
    constexpr qint64 kClockToleranceSeconds = 3600;
    const DatastoreSnapshot *latest = findIf(overview.backups, [this](const DatastoreSnapshot &each) {
        return each.time.isValid() && m_state.now.secsTo(each.time) < kClockToleranceSeconds;
    });
    if (!latest && !overview.backups.isEmpty()) {
        return {Health::Degraded, tr("The age of the snapshots is unknown"),
                tr("They were uploaded, or are dated in the future.")};
    }
    if (!latest) {
        return overview.backupDirectories.isEmpty()
            ? MaintenanceRow{Health::Unknown, tr("Could not check"),
                             tr("No etcd node was searched. That needs root privileges.")}
            : MaintenanceRow{Health::Degraded, tr("No etcd snapshot found on the nodes"),
                             tr("Searched: %1").arg(overview.backupDirectories.join(u", "))};
    }
    constexpr qint64 kSecondsPerDay = 86'400;
    const int days = int(std::max<qint64>(0, latest->time.secsTo(m_state.now)) / kSecondsPerDay);
    const auto &fullest = overview.datastore.fullest;
    return {days == 0 ? Health::Healthy : Health::Degraded,
            days == 0 ? tr("The latest snapshot is less than a day old")
                      : tr("The latest snapshot is %n day(s) old", nullptr, days),
            fullest ? tr("Database: %1 of the %2 quota")
                          .arg(m_phrases.bytes(fullest->bytes.value_or(0)),
                               m_phrases.bytes(fullest->quota.value_or(0)))
                    : QString()};
}

MaintenanceRow MaintenanceFormatter::snapshotRow(const DatastoreSnapshot &snapshot) const
{
    MaintenanceRow row{{},
                       snapshot.time.isValid() ? m_phrases.timePoint(snapshot.time) : tr("Uploaded snapshot"),
                       dotSeparated({snapshot.nodeName, snapshot.path,
                                     snapshot.bytes ? m_phrases.bytes(*snapshot.bytes) : QString()}),
                       snapshot.isVerified ? tr("Checksum valid") : QString(),
                       recover(RecoveryPurpose::Download, tr("Download…"))
                           + recover(RecoveryPurpose::Restore, tr("Restore…"))};
    const DatastoreMember *member =
        findBy(m_state.overview.datastore.members, snapshot.node, &DatastoreMember::node);
    for (MaintenanceAction &action : row.actions) {
        action.options = {
            {.id = kSnapshotOption, .title = {}, .isRequired = true, .value = snapshot.path},
            {.id = kSnapshotNodeOption, .title = {}, .value = member ? member->name : snapshot.nodeName}};
    }
    return row;
}

MaintenanceSection MaintenanceFormatter::snapshots() const
{
    MaintenanceSection section{
        u"snapshots"_s,  tr("etcd snapshots"), {}, recover(RecoveryPurpose::Backup, tr("Take snapshot…")), {},
        latestSnapshot()};
    for (const DatastoreSnapshot &each : m_state.overview.backups.mid(0, kMaxListedItems)) {
        section.rows << snapshotRow(each);
    }
    for (const DatastoreSnapshot &each : m_state.downloads.mid(0, kMaxListedItems / 2)) {
        QVector<MaintenanceAction> upload = recover(RecoveryPurpose::Upload, tr("Upload…"));
        for (MaintenanceAction &action : upload) {
            action.options = {{.id = kUploadOption, .title = {}, .isRequired = true, .value = each.path}};
        }
        section.rows.append(
            {{},
             tr("Copy of %1").arg(m_phrases.timePoint(each.time)),
             dotSeparated({tr("This computer"), each.path, m_phrases.bytes(each.bytes.value_or(0))}),
             {},
             upload});
    }
    if (!section.rows.isEmpty() && m_state.downloads.isEmpty()) {
        section.rows.append({{},
                             tr("No copy on this computer"),
                             tr("A snapshot is lost with its node."),
                             {},
                             section.rows.first().actions.mid(0, 1)});
    }
    return section;
}

MaintenanceRow MaintenanceFormatter::lastScheduledCheck() const
{
    const int minutes = m_cluster.schedule.minutes;
    if (minutes == 0) {
        return {Health::Unknown, tr("Off"),
                m_cluster.id.isEmpty()
                    ? tr("Only a saved cluster can be checked on a schedule.")
                    : tr("They keep the baseline fresh, and report each new finding once.")};
    }
    const QString interval =
        tr("Every %1, while Gordian is open or in the tray").arg(m_phrases.duration(minutes * 60'000LL));
    if (m_cluster.history.isEmpty()) {
        return {Health::Unknown, tr("Not checked yet"), interval};
    }
    const ClusterCheck &last = m_cluster.history.first();
    const QString detail =
        dotSeparated({tr("Last check: %1").arg(m_phrases.timePoint(last.snapshot.time)), interval});
    if (isCheckMissed(m_cluster, m_state.now)) {
        return {Health::Degraded, tr("A scheduled check was missed"), detail};
    }
    return {last.isComplete || last.health == Health::Failed ? last.health : Health::Degraded,
            in(last.summary), detail};
}

MaintenanceSection MaintenanceFormatter::schedule() const
{
    MaintenanceSection section{u"schedule"_s, tr("Scheduled checks"), {}, {}, {}, lastScheduledCheck()};
    if (m_cluster.id.isEmpty()) {
        section.tools = {{ActionKind::Schedule, tr("Save cluster…"), {}, m_state.hasLiveNodes}};
        return section;
    }
    section.tools = {{ActionKind::Schedule, tr("Schedule…")}};
    if (const CheckSchedule &set = m_cluster.schedule; set.minutes > 0) {
        section.rows.append(
            {{},
             set.reportsOnlyOutages ? tr("Notifies on new failures")
                                    : tr("Notifies on new failures and warnings"),
             set.usesWebhook ? tr("On the desktop and through a webhook") : tr("On the desktop"),
             {},
             {{ActionKind::Schedule}}});
    }
    const QVector<CheckFinding> findings = m_cluster.history.value(0).findings;
    for (const Silence &silence : m_cluster.schedule.silences) {
        const CheckFinding *finding = findBy(findings, silence.finding, &CheckFinding::id);
        if (silence.until > m_state.now) {
            section.rows.append(
                {{},
                 finding ? in(finding->text) : silence.finding,
                 dotSeparated(
                     {tr("Silenced until %1").arg(m_phrases.timePoint(silence.until)), silence.reason}),
                 {},
                 {{ActionKind::Unsilence, tr("Unsilence"), silence.finding}}});
        }
    }
    if (std::ranges::contains(findings, false, &CheckFinding::isOutage)) {
        section.rows.append({{}, tr("Silence a finding…"), {}, {}, {{ActionKind::Silence}}});
    }
    return section;
}

/// A recovery is withheld only if the diagnosis shows that it has no use. Its own inspection decides the
/// rest.
MaintenanceRow MaintenanceFormatter::recoveryRow(const RecoveryRule &rule) const
{
    MaintenanceRow row{
        {}, in(rule.title), in(rule.effect).section(u". "_s, 0, 0), {}, {recover(rule, tr("Review…"))}};
    const auto withhold = [&](const QString &reason) {
        row.detail = reason;
        row.actions.first().isEnabled = false;
    };
    const CertificateExpiry *expiry = m_state.nextExpiry();
    const bool isKnown = !m_state.hasGaps && !m_state.isOld && m_state.headline.health != Health::Unknown;
    if (const CauseVerdict *cause = m_state.causeFor(rule)) {
        row.health = Health::Failed;
        row.detail = tr("Recommended: %1").arg(in(cause->title));
    } else if (rule.purpose == RecoveryPurpose::Renewal && expiry && expiry->health != Health::Healthy) {
        row.health = expiry->health;
        row.detail = tr("Recommended: %1").arg(expiryText(*expiry));
    } else if (rule.purpose == RecoveryPurpose::Renewal && expiry && isKnown && !m_state.isOutage()
               && m_state.overview.certificates.first().health == Health::Healthy) {
        withhold(tr("Not needed: %1").arg(expiryText(*expiry)));
    } else if (rule.purpose == RecoveryPurpose::Failure && isKnown
               && m_state.situation == Situation::Healthy) {
        withhold(rule.notNeeded.isEmpty() ? tr("Not needed") : tr("Not needed: %1").arg(in(rule.notNeeded)));
    } else if (rule.purpose == RecoveryPurpose::Restore && m_state.overview.backups.isEmpty()) {
        row.detail = tr("Needs a snapshot on an etcd node");
        row.actions += recover(RecoveryPurpose::Upload, tr("Upload…"));
    }
    if (row.detail.endsWith(u'.')) {
        row.detail.chop(1);
    }
    return row;
}

MaintenanceSection MaintenanceFormatter::recoveries() const
{
    MaintenanceSection section{u"recoveries"_s, tr("Recoveries")};
    for (const RecoveryRule &rule : m_state.recoveries) {
        if (!onlyCopies(rule)) {
            section.rows << recoveryRow(rule);
        }
    }
    const auto isAvailable = [](const MaintenanceRow &row) { return row.actions.first().isEnabled; };
    std::ranges::stable_sort(section.rows, {}, [&](const MaintenanceRow &row) {
        return std::pair(!row.health.has_value(), !isAvailable(row));
    });
    section.note = m_state.hasLiveNodes ? tr("%1 of %2 available")
                                              .arg(std::ranges::count_if(section.rows, isAvailable))
                                              .arg(section.rows.size())
                                        : tr("They need a connection to real nodes");
    return section;
}

} // namespace gordian::ui
