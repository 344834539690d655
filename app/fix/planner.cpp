// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fix/planner.h"

#include "core/fixing/confinement.h"
#include "core/text/glob.h"
#include "fix/edit/apiedit.h"
#include "fix/edit/linepatch.h"
#include "fix/edit/textedit.h"
#include "fix/etcdsnapshot.h"
#include "fix/protectedsettings.h"
#include "fix/requiredpaths.h"

#include <QCryptographicHash>

#include <algorithm>

namespace gordian {

namespace {

constexpr int kInspectSeconds = 20;
const auto kAbsent = QStringLiteral("absent");

struct InspectedFile {
    QString digest;
    QString path;
};

/// One line of gr_look.
InspectedFile parseInspection(const AgentReply &reply)
{
    const QList<QByteArray> words = reply.output.trimmed().split('\t');
    return {QString::fromUtf8(words.value(0)), QString::fromUtf8(words.value(2))};
}

bool isFile(const QString &digest)
{
    constexpr int kSha256HexLength = 64;
    return digest.indexOf(QLatin1Char(':')) == kSha256HexLength;
}

/// Node output is passed to a command as one word.
QString wordOf(const QByteArray &output)
{
    return QString::fromUtf8(output).section(QLatin1Char('\n'), 0, 0).trimmed();
}

} // namespace

Planner::Planner(NodeShell &shell, Plan draft, QObject *parent)
    : QObject(parent),
      m_shell(shell),
      m_plan(std::move(draft))
{
}

void Planner::start()
{
    m_plan.actions.clear();
    if (needsEtcdSnapshot(m_plan.fix)) {
        PlannedAction snapshot;
        snapshot.action = etcdSnapshot(m_plan.fix.distribution);
        m_plan.actions.append(snapshot);
    }
    for (const Action &action : std::as_const(m_plan.fix.actions)) {
        PlannedAction result;
        result.action = action;
        m_plan.actions.append(result);
    }
    if (const auto path = undeclaredPath(m_plan.fix)) {
        refuse(RefusalReason::UndeclaredPath, -1, *path);
        QMetaObject::invokeMethod(this, &Planner::finish, Qt::QueuedConnection);
        return;
    }
    m_shell.ask(this, "gr_tools", {}, kInspectSeconds, [this](const AgentReply &reply) {
        const QStringList missing =
            QString::fromUtf8(reply.output).split(QLatin1Char('\n'), Qt::SkipEmptyParts);
        for (const QString &each : missing) {
            const bool isRoot = each == QLatin1String("root");
            refuse(isRoot ? RefusalReason::NotRoot : RefusalReason::MissingProgram, -1,
                   isRoot ? QString() : each);
        }
        missing.isEmpty() ? queryOwner() : finish();
    });
}

/// One fix at a time per node, across all workstations.
void Planner::queryOwner()
{
    m_shell.ask(this, "gr_owner", {}, kInspectSeconds, [this](const AgentReply &reply) {
        // The backup directory.
        if (isExposed(reply, -1)) {
            finish();
            return;
        }
        const QString owner = wordOf(reply.output);
        if (!owner.isEmpty()) {
            refuse(RefusalReason::Busy, -1, owner);
        }
        lookAt(0);
    });
}

void Planner::refuse(RefusalReason refusalReason, int action, const QString &detail)
{
    m_plan.refusals.append({refusalReason, action, detail});
}

/// True if an unprivileged account can modify a path root would use; the reply names it.
bool Planner::isExposed(const AgentReply &reply, int action)
{
    if (reply.exitCode != AgentExit::kInsecurePath) {
        return false;
    }
    const Refusal refusal{RefusalReason::Exposed, action, wordOf(reply.output)};
    if (!m_plan.refusals.contains(refusal)) {
        m_plan.refusals.append(refusal);
    }
    return true;
}

/// Runs only the no-op `:`, to check the paths that the commands will need.
void Planner::checkRequiredPaths(int action, const QStringList &commands, const std::function<void()> &then)
{
    const QByteArray needs = neededBy(commands.join(QLatin1Char('\n')));
    m_shell.ask(this, "gr_ask", {QByteArray::number(kInspectSeconds), ":", needs}, kInspectSeconds,
                [this, action, then](const AgentReply &reply) {
                    isExposed(reply, action);
                    then();
                });
}

void Planner::lookAt(int index)
{
    if (index >= m_plan.actions.size()) {
        checkRequiredPaths(-1, {m_plan.fix.verification.command}, [this] { finish(); });
        return;
    }
    const Action &action = at(index).action;
    switch (action.kind) {
    case Action::Kind::Edit:
    case Action::Kind::Place:
    case Action::Kind::MoveToBackup:
        inspectFile(index);
        break;
    case Action::Kind::Unit:
        m_shell.ask(this, "gr_unit", {action.unit.toUtf8()}, kInspectSeconds,
                    [this, index](const AgentReply &reply) {
                        at(index).unitState = wordOf(reply.output);
                        runPrecondition(index);
                    });
        break;
    case Action::Kind::Command:
        checkRequiredPaths(index, {action.command, action.undo},
                           [this, index] { inspectTouched(index, at(index).action.touches); });
        break;
    case Action::Kind::ApiEdit:
        inspectApiObject(index);
        break;
    }
}

void Planner::inspectApiObject(int index)
{
    const QString query = apiQueryOf(at(index).action);
    m_shell.ask(this, "gr_ask", {QByteArray::number(kInspectSeconds), query.toUtf8(), neededBy(query)},
                kInspectSeconds, [this, index](const AgentReply &reply) {
                    if (const auto planned = plannedApiEdit(at(index).action, reply.output)) {
                        at(index) = *planned;
                    } else if (!isExposed(reply, index)) {
                        const QString reason =
                            reply.exitCode == 0 ? planned.error().detail : wordOf(reply.output);
                        refuse(RefusalReason::CannotEdit, index,
                               at(index).action.apiObject + QStringLiteral(": ") + reason);
                    }
                    runPrecondition(index);
                });
}

void Planner::inspectFile(int index)
{
    m_shell.ask(this, "gr_look", {at(index).action.file.toUtf8()}, kInspectSeconds,
                [this, index](const AgentReply &reply) { handleFileInfo(index, reply); });
}

void Planner::handleFileInfo(int index, const AgentReply &reply)
{
    if (isExposed(reply, index)) {
        lookAt(index + 1);
        return;
    }
    const InspectedFile looked = parseInspection(reply);
    PlannedAction &planned = at(index);
    planned.kept = {{looked.path, looked.digest}};
    if (linksOutside(m_plan.fix, planned.action.file, looked.path)) {
        refuse(RefusalReason::UndeclaredPath, index, looked.path);
        lookAt(index + 1);
        return;
    }
    const bool isAbsent = looked.digest == kAbsent;
    switch (planned.action.kind) {
    case Action::Kind::Place:
        planned.after = planned.action.content;
        planned.diff = unifiedDiff({}, planned.after, looked.path);
        guardSettings(index, {}, planned.after);
        planned.isDone = looked.digest == digestAfter(planned);
        if (!isAbsent && !planned.isDone) {
            refuse(RefusalReason::FileAlreadyExists, index, looked.path);
        }
        break;
    case Action::Kind::MoveToBackup:
        planned.isDone = isAbsent;
        if (isFile(looked.digest)) {
            planMoveAside(index);
            return;
        }
        break;
    default:
        if (const PlannedAction *earlier = earlierEdit(index, looked.path)) {
            planned.kept = {{looked.path, digestAfter(*earlier)}};
            planEdit(index, earlier->after);
            earlier->patch.isEmpty() ? runPrecondition(index) : queryPatched(index);
            return;
        }
        if (isAbsent && planned.action.isOptional) {
            planned.isDone = true;
            break;
        }
        if (!isFile(looked.digest)) {
            refuse(RefusalReason::NoSuchFile, index, looked.path);
            break;
        }
        m_shell.ask(this, "gr_read", {looked.path.toUtf8()}, kInspectSeconds,
                    [this, index](const AgentReply &text) { handleText(index, text); });
        return;
    }
    runPrecondition(index);
}

void Planner::handleText(int index, const AgentReply &reply)
{
    const BackedUpPath file = at(index).kept.first();
    if (isExposed(reply, index)) {
        runPrecondition(index);
        return;
    }
    if (reply.exitCode != 0) {
        refuse(RefusalReason::ReadNotAllowed, index, file.path);
        runPrecondition(index);
        return;
    }
    const QByteArray text = QByteArray::fromBase64(reply.output);
    planEdit(index, text);
    // A different hash means secrets were redacted.
    const QByteArray hash = QCryptographicHash::hash(text, QCryptographicHash::Sha256).toHex();
    file.digest.startsWith(QLatin1String(hash)) ? runPrecondition(index) : queryPatched(index);
}

/// The workstation lacks the full file, so it sends a line patch and the node reports the resulting digest.
void Planner::queryPatched(int index)
{
    PlannedAction &planned = at(index);
    if (planned.isDone || planned.after == planned.before) {
        runPrecondition(index);
        return;
    }
    const QString path = planned.kept.first().path;
    const auto patch = linePatch(planned.before, planned.after);
    if (!patch) {
        refuse(RefusalReason::CannotEdit, index, path + QStringLiteral(": ") + patch.error().detail);
        runPrecondition(index);
        return;
    }
    planned.patch = *patch;
    QByteArrayList arguments{path.toUtf8()};
    for (int i = 0; i <= index; ++i) {
        const PlannedAction &edit = m_plan.actions.at(i);
        if (!edit.patch.isEmpty() && edit.kept.first().path == path) {
            arguments.append(edit.patch.toBase64());
        }
    }
    m_shell.ask(this, "gr_look", arguments, kInspectSeconds, [this, index, path](const AgentReply &reply) {
        if (reply.exitCode != 0 && !isExposed(reply, index)) {
            refuse(RefusalReason::CannotEdit, index, path);
        }
        at(index).patched = parseInspection(reply).digest;
        runPrecondition(index);
    });
}

void Planner::planEdit(int index, const QByteArray &before)
{
    PlannedAction &planned = at(index);
    const QString path = planned.kept.first().path;
    planned.before = before;
    const auto after = edited(planned.before, planned.action.format, planned.action.changes);
    planned.isDone = !after && after.error().code == ErrorCode::NothingToDo;
    planned.after = after.value_or(planned.before);
    planned.diff = unifiedDiff(planned.before, planned.after, path);
    guardSettings(index, planned.before, planned.after);
    if (!after && !planned.isDone) {
        refuse(RefusalReason::CannotEdit, index, path + QStringLiteral(": ") + after.error().detail);
    }
}

void Planner::planMoveAside(int index)
{
    const QString path = at(index).kept.first().path;
    m_shell.ask(
        this, "gr_read", {path.toUtf8()}, kInspectSeconds, [this, index, path](const AgentReply &old) {
            // A file that cannot be read may hold any setting.
            if (old.exitCode != 0 && !m_plan.fix.affects.contains(u"*")) {
                refuse(RefusalReason::ReadNotAllowed, index, path);
            }
            const auto compare = [this, index, old](const AgentReply &next) {
                guardSettings(index, QByteArray::fromBase64(old.output), QByteArray::fromBase64(next.output));
                runPrecondition(index);
            };
            const QByteArray other = at(index).action.replacedBy.toUtf8();
            other.isEmpty() ? compare({}) : m_shell.ask(this, "gr_read", {other}, kInspectSeconds, compare);
        });
}

void Planner::guardSettings(int index, const QByteArray &before, const QByteArray &after)
{
    for (const ProtectedChange &change : protectedChanges(before, after, m_plan.fix.settings)) {
        at(index).action.risk = withDisclosure(at(index).action.risk, change);
        m_plan.fix.risk = FixRisk::High;
        if (!anyGlobMatches(m_plan.fix.affects, change.name)) {
            refuse(RefusalReason::ProtectedSetting, index, change.name);
        }
    }
}

/// An earlier action in this plan that changes the same file; null if none.
const PlannedAction *Planner::earlierEdit(int index, const QString &path) const
{
    for (int i = index - 1; i >= 0; --i) {
        const PlannedAction &earlier = m_plan.actions.at(i);
        if (earlier.action.kind == Action::Kind::Edit && !earlier.isDone && !earlier.kept.isEmpty()
            && earlier.kept.first().path == path) {
            return &earlier;
        }
    }
    return nullptr;
}

void Planner::inspectTouched(int index, QStringList left)
{
    if (left.isEmpty()) {
        queryPriorState(index);
        return;
    }
    const QString path = left.takeFirst();
    m_shell.ask(this, "gr_look", {path.toUtf8()}, kInspectSeconds,
                [this, index, path, left](const AgentReply &reply) {
                    if (!isExposed(reply, index)) {
                        const InspectedFile looked = parseInspection(reply);
                        at(index).kept.append({looked.path, looked.digest});
                        if (linksOutside(m_plan.fix, path, looked.path)) {
                            refuse(RefusalReason::UndeclaredPath, index, looked.path);
                        }
                    }
                    inspectTouched(index, left);
                });
}

void Planner::queryPriorState(int index)
{
    const QString was = at(index).action.was;
    if (was.isEmpty()) {
        runPrecondition(index);
        return;
    }
    m_shell.ask(this, "gr_ask", {QByteArray::number(kInspectSeconds), was.toUtf8(), neededBy(was)},
                kInspectSeconds, [this, index, was](const AgentReply &reply) {
                    at(index).was = wordOf(reply.output);
                    // A secret was redacted on the node, and its placeholder could not restore it.
                    const bool isWhole = !at(index).was.contains(QLatin1String("withheld"));
                    if (!isExposed(reply, index) && (reply.exitCode != 0 || !isWhole)) {
                        refuse(RefusalReason::StateQueryFailed, index, was);
                    }
                    runPrecondition(index);
                });
}

void Planner::runPrecondition(int index)
{
    const QString check = at(index).action.check;
    if (check.isEmpty() || at(index).isDone) {
        lookAt(index + 1);
        return;
    }
    m_shell.ask(this, "gr_ask", {QByteArray::number(kInspectSeconds), check.toUtf8(), neededBy(check)},
                kInspectSeconds, [this, index, check](const AgentReply &reply) {
                    if (!isExposed(reply, index) && reply.exitCode != 0) {
                        const QString said = wordOf(reply.output);
                        refuse(RefusalReason::CheckFailed, index, said.isEmpty() ? check : said);
                    }
                    lookAt(index + 1);
                });
}

void Planner::finish()
{
    // A snapshot alone fixes nothing.
    const int first = needsEtcdSnapshot(m_plan.fix) ? 1 : 0;
    // Nor does the restart after edits that change nothing: the setting comes from another file.
    const bool edits = std::ranges::count(m_plan.fix.actions, Action::Kind::Edit, &Action::kind) > 0;
    const bool isIdle = std::all_of(m_plan.actions.cbegin() + first, m_plan.actions.cend(),
                                    [&](const PlannedAction &planned) {
                                        return planned.isDone || (edits && planned.action.verb == u"restart");
                                    });
    if (m_plan.isAllowed() && isIdle) {
        refuse(RefusalReason::NothingToDo, -1, {});
    }
    if (m_plan.isAllowed()) {
        // A setting can be in one of several files, and the others would only lengthen the preview.
        m_plan.actions.removeIf(
            [](const PlannedAction &each) { return each.isDone && each.action.isOptional; });
    }
    emit planned(m_plan);
}

} // namespace gordian
