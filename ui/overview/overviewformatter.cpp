// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "overview/overviewformatter.h"

#include "core/lists.h"
#include "core/overallhealth.h"
#include "core/text/join.h"
#include "core/text/sentences.h"
#include "remedy/resources/resource.h"

#include <algorithm>

namespace gordian::ui {

namespace {

using Style = TableSpan::Style;

TableCell textCell(const QString &text, Style style = Style::Plain)
{
    if (text.isEmpty()) {
        return {};
    }
    return {TableSpan{text, style}};
}

constexpr double kHighLoad = 1.5; // tasks per CPU
constexpr double kNearlyFull = 0.85; // where the kubelet starts to delete images

/// Amber from `high` on, as a hint: the checks decide the health of the node.
TableCell meterCell(std::optional<double> share, double high)
{
    if (!share) {
        return {};
    }
    return {TableSpan{QStringLiteral("%1%").arg(*share * 100, 0, 'f', 0), Style::Meter,
                      *share < high ? Health::Healthy : Health::Degraded, *share}};
}

/// Removes the columns without any value, and marks the values that the others lack.
TableContent withoutEmptyCells(TableContent table)
{
    for (qsizetype column = table.columns.size() - 1; column >= 0; --column) {
        const auto isEmpty = [column](const TableRow &row) { return row.cells.at(column).isEmpty(); };
        const bool isUnused = std::ranges::all_of(table.rows, isEmpty);
        for (TableRow &row : table.rows) {
            if (isUnused) {
                row.cells.removeAt(column);
            } else if (isEmpty(row)) {
                row.cells[column] = textCell(QStringLiteral("—"), Style::Muted);
            }
        }
        if (isUnused) {
            table.columns.removeAt(column);
        }
    }
    return table;
}

/// Empty unless all nodes have the same value.
QString commonValue(const QVector<NodeOverview> &nodes, QString NodeOverview::*field)
{
    const QString first = nodes.value(0).*field;
    return std::ranges::count(nodes, first, field) == nodes.size() ? first : QString();
}

} // namespace

OverviewFormatter::OverviewFormatter(const ClusterOverview &overview, const Phrases &phrases)
    : m_overview(overview),
      m_phrases(phrases),
      m_locale(phrases.language())
{
}

TableSpan OverviewFormatter::status(const NodeOverview &node) const
{
    if (node.isUnreachable && !isFaulty(node.health) && node.isReady != false) {
        return {tr("Unreachable"), Style::Status, Health::Unknown};
    }
    const Health health = node.isReady == false ? Health::Failed : node.health;
    return {withCapital(m_phrases.health(health)), Style::Status, health};
}

QString OverviewFormatter::uptime(qint64 seconds)
{
    const qint64 hours = seconds / 3600;
    return hours >= 48 ? tr("%1 d").arg(hours / 24)
        : hours > 0    ? tr("%1 h").arg(hours)
                       : tr("%1 min").arg(seconds / 60);
}

TableContent OverviewFormatter::nodes() const
{
    const QString version = commonValue(m_overview.nodes, &NodeOverview::version);
    TableContent table;
    table.title = tr("Nodes");
    table.detail = dotSeparated({commonValue(m_overview.nodes, &NodeOverview::os),
                                 commonValue(m_overview.nodes, &NodeOverview::runtime),
                                 version.isEmpty() ? version : QStringLiteral("Kubernetes %1").arg(version)});
    table.placeholder = tr("No nodes have been checked.");
    table.columns = {{tr("Name")},
                     {tr("Health")},
                     {tr("Status")},
                     {tr("Role")},
                     {tr("Address")},
                     {tr("Version")},
                     {tr("CPU load")},
                     {tr("Memory")},
                     {tr("Disk")},
                     {tr("Pods"), Qt::AlignRight},
                     {tr("Uptime"), Qt::AlignRight}};
    for (const NodeOverview &node : m_overview.nodes) {
        TableRow &row = table.rows.emplace_back();
        row.node = node.id;
        row.toolTip = dotSeparated({node.name, node.address, node.os, node.runtime});
        row.cells = {textCell(node.name, Style::Name),
                     {status(node)},
                     textCell(!node.isReady       ? QString()
                                  : *node.isReady ? QStringLiteral("Ready")
                                                  : QStringLiteral("NotReady")),
                     textCell(node.role == NodeRole::Unknown ? QString() : m_phrases.role(node.role)),
                     textCell(node.address, Style::Code),
                     textCell(version.isEmpty() ? node.version : QString()),
                     meterCell(node.load, kHighLoad),
                     meterCell(node.memory, kNearlyFull),
                     meterCell(node.disk, kNearlyFull),
                     textCell(node.pods ? m_phrases.number(*node.pods) : QString()),
                     textCell(node.uptimeSeconds ? uptime(*node.uptimeSeconds) : QString())};
    }
    const auto urgency = [](const TableRow &row) { return urgencyOf(row.cells.at(1).first().health); };
    std::stable_sort(table.rows.begin(), table.rows.end(), [&](const TableRow &one, const TableRow &other) {
        return urgency(one) > urgency(other);
    });
    return withoutEmptyCells(table);
}

TableCell OverviewFormatter::memberRole(MemberRole role)
{
    switch (role) {
    case MemberRole::Leader:
        return textCell(tr("Leader"), Style::Tag);
    case MemberRole::Follower:
        return textCell(tr("Follower"));
    case MemberRole::Learner:
        return textCell(tr("Learner"));
    case MemberRole::Unknown:
        break;
    }
    return textCell(tr("No data"), Style::Muted);
}

TableContent OverviewFormatter::datastore() const
{
    const DatastoreOverview &store = m_overview.datastore;
    QStringList details{store.problem.in(m_phrases.language())};
    if (store.toleratedFailures) {
        details << (*store.toleratedFailures == 0
                        ? tr("No redundancy")
                        : tr("Tolerates %n failure(s)", nullptr, *store.toleratedFailures));
    }
    if (store.alarms && (store.problem.isEmpty() || !store.alarms->isEmpty())) {
        details << (store.alarms->isEmpty() ? tr("No alarms")
                                            : tr("Alarms: %1").arg(store.alarms->join(u", ")));
    }
    TableContent table;
    table.title = store.name.in(m_phrases.language());
    table.detail = dotSeparated(details);
    table.placeholder = tr("No members were found on the checked nodes.");
    table.columns = {{tr("Member")},
                     {tr("Role")},
                     {tr("Raft index"), Qt::AlignRight},
                     {tr("DB size"), Qt::AlignRight},
                     {QStringLiteral("fsync p99"), Qt::AlignRight}};
    for (const DatastoreMember &member : store.members) {
        const QString health = m_phrases.health(member.health);
        TableRow &row = table.rows.emplace_back();
        row.node = member.node;
        row.component = store.component;
        row.toolTip = dotSeparated({member.name, health});
        row.cells = {
            {TableSpan{health, Style::Shape, member.health}, TableSpan{member.name, Style::Name}},
            memberRole(member.role),
            textCell(member.raftIndex ? m_phrases.number(*member.raftIndex) : QString()),
            textCell(member.bytes ? m_phrases.bytes(*member.bytes) : QString()),
            textCell(member.fsyncMs ? tr("≤ %1 ms").arg(m_locale.toString(*member.fsyncMs)) : QString())};
    }
    return withoutEmptyCells(table);
}

TableSpan OverviewFormatter::timeLeft(const CertificateExpiry &certificate)
{
    constexpr int kYear = 365;
    const int days = int(certificate.daysLeft);
    const QString text = days < 0 ? tr("Expired")
        : days < 2 * kYear        ? tr("%n day(s)", nullptr, days)
                                  : tr("%n year(s)", nullptr, days / kYear);
    return {text, certificate.health == Health::Healthy ? Style::Name : Style::Status, certificate.health};
}

TableContent OverviewFormatter::certificates() const
{
    constexpr double kAxisDays = 400; // a new one-year certificate ends on the axis
    const QDate start = m_overview.snapshot.time.date();
    TableColumn expiry{tr("Expires")};
    expiry.warningShare = kCertificateWarningDays / kAxisDays;
    for (int i = 1; i <= 13; ++i) {
        const QDate month = QDate(start.year(), start.month(), 1).addMonths(i);
        expiry.axis.append({double(start.daysTo(month)) / kAxisDays,
                            m_locale.standaloneMonthName(month.month(), QLocale::ShortFormat)});
    }
    const auto date = [this](const QDateTime &time) {
        return m_locale.toString(time.date(), tr("MMM d, yyyy"));
    };
    TableContent table;
    table.title = tr("Certificate expiry");
    table.placeholder = tr("No certificates were read.");
    table.columns = {{tr("Certificates")}, expiry, {tr("Time left"), Qt::AlignRight}};
    for (const CertificateExpiry &certificate : m_overview.certificates) {
        TableRow &row = table.rows.emplace_back();
        row.source = certificate.source;
        row.toolTip =
            dotSeparated({certificate.nodeName, certificate.name, m_phrases.timePoint(certificate.time),
                          certificate.renewal.in(m_phrases.language())});
        row.cells = {textCell(certificate.group.in(m_phrases.language())),
                     {TableSpan{date(certificate.time), Style::Bar, certificate.health,
                                double(certificate.daysLeft) / kAxisDays}},
                     {timeLeft(certificate)}};
    }
    if (!table.rows.isEmpty()) {
        table.detail = tr("Earliest expiry on checked nodes, as of %1 · The next %2 days are shaded")
                           .arg(date(m_overview.snapshot.time))
                           .arg(kCertificateWarningDays);
    }
    return table;
}

QString OverviewFormatter::nodeList(const QStringList &names)
{
    return names.size() <= 2 ? names.join(u", ") : tr("%n node(s)", nullptr, int(names.size()));
}

QString OverviewFormatter::settingValue(const QString &value)
{
    return value.isEmpty() ? tr("not set") : value;
}

TableRow OverviewFormatter::settingRow(const ComparedSetting &setting)
{
    constexpr qsizetype kShownValues = 3;
    TableRow row;
    row.heading = row.toolTip = setting.name;
    TableCell &cell = row.cells.emplace_back();
    for (qsizetype i = 0; i < setting.values.size(); ++i) {
        const SettingValue &value = setting.values.at(i);
        row.toolTip += QStringLiteral("\n%1: %2").arg(settingValue(value.value), value.nodes.join(u", "));
        if (i >= kShownValues) {
            continue;
        }
        if (i > 0) {
            cell += textCell(QStringLiteral("·"), Style::Muted);
        }
        cell += textCell(nodeList(value.nodes), i == 0 ? Style::Muted : Style::Name);
        cell += textCell(settingValue(value.value), i == 0 ? Style::Code : Style::Changed);
        row.source = value.source.isNull() ? row.source : value.source;
    }
    if (setting.values.size() > kShownValues) {
        cell += textCell(QStringLiteral("+%1").arg(setting.values.size() - kShownValues), Style::Muted);
    }
    return row;
}

QString OverviewFormatter::idOfNode(const QString &name) const
{
    const NodeOverview *node = findBy(m_overview.nodes, name, &NodeOverview::name);
    return node ? node->id : QString();
}

/// By their labels. A node that has a value also has its object, so one node for each value is enough.
QHash<QString, ObjectRef> OverviewFormatter::objectsOf(const QVector<ComparedSetting> &settings) const
{
    QSet<QString> nodes;
    for (const ComparedSetting &setting : settings) {
        for (const SettingValue &value : setting.values) {
            nodes << value.nodes.value(0);
        }
    }
    QHash<QString, ObjectRef> objects;
    for (const NodeSnapshot &node : m_overview.snapshot.nodes) {
        for (const ObjectGroup &group : nodes.contains(node.name) ? node.groups : ObjectGroups()) {
            const QString prefix = group.owner.isEmpty() ? QString() : QString(group.owner + u' ');
            for (const QString &name : group.values.keys()) {
                objects.insert(prefix + name, {group.kind, name, group.in});
            }
        }
    }
    return objects;
}

void OverviewFormatter::addChangeColumn(TableContent &table)
{
    table.columns.append({.title = {}, .alignment = Qt::AlignRight, .isAction = true});
    for (TableRow &row : table.rows) {
        row.cells.append(operationsOn(row.object.kind).isEmpty() ? TableCell()
                                                                 : textCell(tr("Change…"), Style::Tag));
    }
}

TableContent OverviewFormatter::drift(bool withIdentical) const
{
    const auto &[different, identical] = m_overview.drift;
    TableContent table;
    table.title = tr("Drift");
    table.detail = different.isEmpty() ? QString() : tr("%n difference(s)", nullptr, int(different.size()));
    table.placeholder = identical.isEmpty() ? tr("Check at least two nodes to compare their settings.")
                                            : tr("No differences between comparable nodes.");
    table.columns = {TableColumn{table.title}};
    const QVector<ComparedSetting> shown = withIdentical ? different + identical : different;
    const QHash<QString, ObjectRef> objects = objectsOf(shown);
    for (const ComparedSetting &setting : shown) {
        TableRow &row = table.rows.emplace_back(settingRow(setting));
        row.object = objects.value(setting.name);
        row.objectNode = idOfNode(setting.values.last().nodes.value(0)); // it has the rarest value
    }
    addChangeColumn(table);
    return table;
}

TableContent OverviewFormatter::changes(const std::optional<ClusterSnapshot> &baseline,
                                        const KnowledgeBase &knowledge) const
{
    TableContent table;
    table.title = tr("Drift");
    table.columns = {TableColumn{table.title}};
    if (!baseline) {
        table.placeholder =
            tr("There is no earlier check. Save the cluster and check it again to see what changed.");
        return table;
    }
    const ClusterComparison comparison = compareChecks(*baseline, m_overview.snapshot, knowledge);
    const QVector<ObjectChange> &found = comparison.unexpected;
    table.detail = found.isEmpty() ? QString() : tr("%n change(s)", nullptr, int(found.size()));
    table.placeholder = tr("No changes in the settings that both checks collected.");
    for (const ObjectChange &change : found) {
        const QString before = settingValue(change.before);
        const QString after = settingValue(change.after);
        TableRow &row = table.rows.emplace_back();
        row.heading = change.label;
        row.toolTip =
            QStringLiteral("%1: %2 → %3\n%4").arg(change.label, before, after, change.nodes.join(u", "));
        row.cells = {textCell(nodeList(change.nodes), Style::Muted) + textCell(before, Style::Code)
                     + textCell(QStringLiteral("→"), Style::Muted) + textCell(after, Style::Changed)};
        row.node = row.objectNode = idOfNode(change.nodes.value(0));
        row.object = change.object;
    }
    if (!comparison.expected.isEmpty()) {
        TableRow &row = table.rows.emplace_back();
        row.heading = QStringLiteral("Kubernetes %1 → %2")
                          .arg(baseline->kubernetesVersion, m_overview.snapshot.kubernetesVersion);
        row.cells = {textCell(tr("Expected changes of the upgrade: %1").arg(comparison.expected.size()),
                              Style::Muted)};
        for (const ObjectChange &change : comparison.expected) {
            row.toolTip += QStringLiteral("%1: %2 → %3\n").arg(change.label, change.before, change.after);
        }
    }
    addChangeColumn(table);
    return table;
}

} // namespace gordian::ui
