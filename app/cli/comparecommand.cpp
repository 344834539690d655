// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "cli/comparecommand.h"
#include "casefile/casestore.h"
#include "cli/clitext.h"
#include "core/overallhealth.h"
#include "diagnose/diagnose.h"
#include "overview/snapshot.h"
#include "report/caseformatter.h"
#include "report/clustercheck.h"
#include "report/jsonvalues.h"

#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace gordian {

namespace {

struct SavedCheck {
    ClusterSnapshot snapshot;
    QMap<QString, QString> failures; ///< by node name and check
    QStringList passed; ///< the same keys
    bool hasGaps = false;
};

Result<SavedCheck> readSavedCheck(const QString &path, const PluginHost &plugins, const Phrases &phrases)
{
    return CaseStore::read(path).map([&](const Case &saved) {
        const Diagnosis diagnosis = DiagnosisEngine(plugins.knowledge(), plugins.parsers()).diagnose(saved);
        const ReportInput input{saved, diagnosis, plugins.knowledge()};
        const CaseFormatter words(input, phrases);
        SavedCheck check{
            snapshotOf(saved, diagnosis, plugins.knowledge()), {}, {}, hasRelevantGaps(diagnosis.coverage)};
        for (const Finding &each : diagnosis.findings) {
            const QString key = words.nodeName(each.node) + u'/' + each.id;
            if (each.health == Health::Failed || each.health == Health::Blocked) {
                check.failures.insert(
                    key, u"%1: %2"_s.arg(words.on(words.in(each.title), {each.node}), words.in(each.says)));
            } else if (each.health == Health::Healthy) {
                check.passed << key;
            }
        }
        return check;
    });
}

struct CheckDifference {
    ClusterComparison settings;
    QStringList appeared;
    QStringList resolved;
    bool isComplete = false;
};

CheckDifference differenceOf(const SavedCheck &before, const SavedCheck &after,
                             const KnowledgeBase &knowledge)
{
    CheckDifference found{compareChecks(before.snapshot, after.snapshot, knowledge), {}, {}};
    found.isComplete = found.settings.unmatchedNodes.isEmpty() && !before.hasGaps && !after.hasGaps;
    for (const auto &[key, text] : after.failures.asKeyValueRange()) {
        if (!before.failures.contains(key)) {
            found.appeared << text;
        }
    }
    for (const auto &[key, text] : before.failures.asKeyValueRange()) {
        if (after.passed.contains(key)) {
            found.resolved << text;
        }
    }
    return found;
}

QByteArray differenceAsJson(const CheckDifference &found)
{
    const auto change = [](const SettingChange &each) {
        return QJsonObject{{u"setting"_s, each.setting},
                           {u"before"_s, each.before},
                           {u"after"_s, each.after},
                           {u"nodes"_s, QJsonArray::fromStringList(each.nodes)}};
    };
    return QJsonDocument(
               QJsonObject{{u"newFailures"_s, QJsonArray::fromStringList(found.appeared)},
                           {u"resolvedFailures"_s, QJsonArray::fromStringList(found.resolved)},
                           {u"changes"_s, array(found.settings.unexpected, change)},
                           {u"expectedChanges"_s, array(found.settings.expected, change)},
                           {u"nodesNotCompared"_s, QJsonArray::fromStringList(found.settings.unmatchedNodes)},
                           {u"complete"_s, found.isComplete}})
        .toJson();
}

void printDifference(const CheckDifference &found, Terminal &terminal, const QString &language)
{
    const auto printList = [&](const QString &title, const QStringList &lines) {
        terminal.print(u"%1: %2\n"_s.arg(title).arg(lines.size()));
        for (const QString &line : lines) {
            terminal.print(u"  - %1\n"_s.arg(Terminal::harmless(line)));
        }
    };
    QStringList changes;
    for (const SettingChange &each : found.settings.unexpected) {
        const ClusterChange text = describeSettingChange(each.setting, each.nodes, each.before, each.after);
        changes << u"%1: %2"_s.arg(text.subject.in(language), text.detail.in(language));
    }
    printList(CliText::tr("New failures"), found.appeared);
    printList(CliText::tr("Resolved failures"), found.resolved);
    printList(CliText::tr("Changed settings"), changes);
    if (!found.settings.expected.isEmpty()) {
        terminal.print(CliText::tr("Expected changes of the upgrade: %1 (--json lists them)")
                           .arg(found.settings.expected.size())
                       + u'\n');
    }
    if (!found.isComplete) {
        printList(CliText::tr("Some data is missing. Nodes not compared"), found.settings.unmatchedNodes);
    }
}

} // namespace

ExitCode runCompare(const Arguments &arguments, const PluginHost &plugins, Terminal &terminal,
                    const Phrases &phrases)
{
    const auto before = readSavedCheck(arguments.targets.first(), plugins, phrases);
    const auto after = before ? readSavedCheck(arguments.targets.last(), plugins, phrases) : before;
    if (!after) {
        terminal.say(phrases.error(after.error()));
        return ExitCode::UsageOrInternal;
    }
    const CheckDifference found = differenceOf(*before, *after, plugins.knowledge());
    if (arguments.outputs.jsonToStandardOutput) {
        terminal.print(QString::fromUtf8(differenceAsJson(found)));
    } else {
        terminal.print(u"%1 → %2\n"_s.arg(phrases.timePoint(before->snapshot.time),
                                          phrases.timePoint(after->snapshot.time)));
        printDifference(found, terminal, phrases.language());
    }
    if (const QString &path = arguments.outputs.json; !path.isEmpty()) {
        if (const auto written = writeFile(path, differenceAsJson(found)); !written) {
            terminal.say(phrases.error(written.error()));
            return ExitCode::UsageOrInternal;
        }
    }
    return !found.appeared.isEmpty()          ? ExitCode::Failures
        : !found.isComplete                   ? ExitCode::PartlyDiagnosed
        : found.settings.unexpected.isEmpty() ? ExitCode::NoProblems
                                              : ExitCode::Warnings;
}

} // namespace gordian
