// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fix/planner.h"

#include "core/fixing/confinement.h"
#include "core/text/glob.h"
#include "fix/edit/apiedit.h"
#include "fix/edit/linepatch.h"
#include "fix/edit/namededit.h"
#include "fix/edit/textedit.h"
#include "fix/etcdsnapshot.h"
#include "fix/protectedsettings.h"
#include "fix/requiredpaths.h"
#include "fix/workaroundrecord.h"
#include "state/configfile.h"

#include <QCryptographicHash>
#include <QRegularExpression>

#include <algorithm>

namespace gordian {

namespace {

constexpr int kInspectSeconds = 20;
constexpr int kGenerateSeconds = 60;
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

QStringList sortedLines(const QByteArray &output)
{
    QStringList lines = QString::fromUtf8(output).split(u'\n', Qt::SkipEmptyParts);
    lines.sort();
    lines.removeDuplicates();
    return lines;
}

/// Empty if a person can review them, and a shell reads each as one operand.
QString mistakeIn(const QStringList &targets)
{
    constexpr qsizetype kMaxTargets = 200;
    static const QRegularExpression notPlain(QStringLiteral(R"(^-|[^A-Za-z0-9_@%+=:,./-]|withheld)"));
    return targets.size() > kMaxTargets
        ? QStringLiteral("it would change %1 objects; the limit is %2").arg(targets.size()).arg(kMaxTargets)
        : targets.filter(notPlain).value(0);
}

/// Its text names them, and its commands get them as a constant.
Action aimedAt(const QStringList &targets, Action action)
{
    for (QString *shell : {&action.command, &action.undo, &action.check}) {
        if (shell->contains(u"TARGETS")) {
            shell->prepend(QStringLiteral("TARGETS='%1'\n").arg(targets.join(u' ')));
        }
    }
    if (!targets.isEmpty()) {
        for (QString &sentence : action.text.byLanguage) {
            sentence.chop(sentence.endsWith(u'.') ? 1 : 0);
            sentence += QLatin1String(": {targets}.");
        }
        action.text.values.insert(QStringLiteral("targets"), targets.join(u", "));
    }
    return action;
}

bool createsFile(const Action &action)
{
    const TextChange::Kind kind = action.changes.value(0).kind;
    return action.kind == Action::Kind::Edit
        && (kind == TextChange::Kind::Rewrite || kind == TextChange::Kind::Regenerate);
}

Result<Action> asPlacing(Action action)
{
    return edited({}, formatFor(action, action.file, {}), action.changes)
        .transform([&](const QByteArray &text) {
            action.kind = Action::Kind::Place;
            action.content = text;
            action.changes.clear();
            return action;
        });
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

void Planner::refuseEdit(int action, const QString &object, const Error &error)
{
    refuse(RefusalReason::CannotEdit, action, object + QStringLiteral(": ") + error.detail);
    if (const QString russian = error.context.value(QStringLiteral("ru")); !russian.isEmpty()) {
        m_plan.refusals.last().text =
            bilingual("Cannot change {object}: {en}.", "Невозможно изменить {object}: {ru}.",
                      {{QStringLiteral("object"), object},
                       {QStringLiteral("en"), error.detail},
                       {QStringLiteral("ru"), russian}});
    }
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
    if (index == m_plan.actions.size() && index > 0 && !isWorkaroundRecord(at(index - 1).action)) {
        if (const auto record = m_plan.isAllowed() ? workaroundRecordOf(m_plan) : std::nullopt) {
            m_plan.actions.emplace_back().action = *record;
        }
    }
    if (index >= m_plan.actions.size()) {
        checkRequiredPaths(-1, {m_plan.fix.verification.command}, [this] { finish(); });
        return;
    }
    const Action &action = at(index).action;
    if (!action.generator.isEmpty() || !action.sourceFile.isEmpty()) {
        fetchText(index);
        return;
    }
    if (!action.preview.isEmpty()) {
        previewCommand(index);
        return;
    }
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
        action.targets.isEmpty() ? inspectCommand(index) : listTargets(index);
        break;
    case Action::Kind::ApiEdit:
        apiItemsQueryOf(action).isEmpty() ? inspectApiObject(index) : resolveApiItem(index);
        break;
    }
}

/// A file is read as for an edit, so a key never leaves its node.
void Planner::fetchText(int index)
{
    Action &action = at(index).action;
    const QString generator = std::exchange(action.generator, {});
    const QString source = std::exchange(action.sourceFile, {});
    const auto take = [this, index, generator, source](const AgentReply &reply) {
        const QByteArray text = generator.isEmpty() ? QByteArray::fromBase64(reply.output) : reply.output;
        if (isExposed(reply, index)) {
            lookAt(index + 1);
        } else if (at(index).action.kind == Action::Kind::Command) {
            previewCopy(index, reply);
        } else if (reply.exitCode != 0 || text.contains("withheld")) {
            const bool hasFailed = !generator.isEmpty() && reply.exitCode != 0;
            refuse(hasFailed ? RefusalReason::CheckFailed : RefusalReason::ReadNotAllowed, index,
                   hasFailed ? wordOf(reply.output) : at(index).action.file);
            lookAt(index + 1);
        } else {
            at(index).action.changes.first().to = text;
            lookAt(index);
        }
    };
    if (generator.isEmpty()) {
        m_otherShells.value(std::exchange(action.sourceNode, {}), &m_shell)
            ->ask(this, "gr_read", {source.toUtf8()}, kInspectSeconds, take);
    } else {
        m_shell.ask(this, "gr_ask",
                    {QByteArray::number(kGenerateSeconds), generator.toUtf8(), neededBy(generator)},
                    kGenerateSeconds, take);
    }
}

void Planner::previewCopy(int index, const AgentReply &source)
{
    const QString path = at(index).action.touches.first();
    m_shell.ask(this, "gr_read", {path.toUtf8()}, kInspectSeconds, [=, this](const AgentReply &old) {
        const QByteArray before = old.exitCode == 0 ? QByteArray::fromBase64(old.output) : QByteArray();
        const QByteArray after = QByteArray::fromBase64(source.output);
        if (source.exitCode != 0 || after.contains('\0') || after.startsWith("\177ELF")) {
            // A key, a program or a directory, which may hold any setting.
            if (!m_plan.fix.affects.contains(u"*")) {
                refuse(RefusalReason::ReadNotAllowed, index, path);
            }
        } else if (const auto parsed = checkSyntax(after, formatOfFile(path, after)); !parsed) {
            refuseEdit(index, path, parsed.error());
        } else {
            at(index).before = before;
            at(index).after = after;
            at(index).diff = unifiedDiff(before, after, path);
            guardSettings(index, before, after);
        }
        lookAt(index);
    });
}

void Planner::previewCommand(int index)
{
    const QString query = std::exchange(at(index).action.preview, {});
    m_shell.ask(this, "gr_ask", {QByteArray::number(kGenerateSeconds), query.toUtf8(), neededBy(query)},
                kGenerateSeconds, [this, index](const AgentReply &reply) {
                    const QByteArray divider = QByteArray(kPreviewDivider.data()) + '\n';
                    const qsizetype middle = reply.output.indexOf(divider);
                    if (isExposed(reply, index)) {
                        lookAt(index + 1);
                    } else if (reply.exitCode != 0 || middle < 0) {
                        refuse(RefusalReason::CheckFailed, index, wordOf(reply.output));
                        lookAt(index + 1);
                    } else {
                        const QByteArray before = reply.output.first(middle).trimmed();
                        const QByteArray after = reply.output.mid(middle + divider.size()).trimmed();
                        const auto lines = [](const QByteArray &text) {
                            return text.isEmpty() ? text : text + '\n';
                        };
                        at(index).diff = unifiedDiff(lines(before), lines(after), at(index).action.apiObject);
                        at(index).isDone = before == after;
                        lookAt(index);
                    }
                });
}

void Planner::resolveApiItem(int index)
{
    const QString query = apiItemsQueryOf(at(index).action);
    m_shell.ask(this, "gr_ask", {QByteArray::number(kInspectSeconds), query.toUtf8(), neededBy(query)},
                kInspectSeconds, [this, index](const AgentReply &reply) {
                    const auto resolved = reply.exitCode == 0
                        ? withItemResolved(at(index).action, reply.output)
                        : failure(ErrorCode::CannotEdit, wordOf(reply.output));
                    if (resolved) {
                        at(index).action = *resolved;
                    } else if (!isExposed(reply, index)) {
                        refuseEdit(index, at(index).action.apiObject, resolved.error());
                    }
                    lookAt(resolved ? index : index + 1);
                });
}

void Planner::listTargets(int index)
{
    const QString query = std::exchange(at(index).action.targets, {});
    m_shell.ask(this, "gr_ask", {QByteArray::number(kInspectSeconds), query.toUtf8(), neededBy(query)},
                kInspectSeconds, [this, index](const AgentReply &reply) {
                    const QStringList targets = sortedLines(reply.output);
                    if (isExposed(reply, index)) {
                        lookAt(index + 1);
                    } else if (const QString mistake = mistakeIn(targets);
                               reply.exitCode != 0 || !mistake.isEmpty()) {
                        refuse(RefusalReason::CheckFailed, index,
                               reply.exitCode != 0 ? wordOf(reply.output) : mistake);
                        lookAt(index + 1);
                    } else {
                        at(index).action = aimedAt(targets, at(index).action);
                        at(index).isDone = targets.isEmpty();
                        inspectCommand(index);
                    }
                });
}

void Planner::inspectCommand(int index)
{
    checkRequiredPaths(index, {at(index).action.command, at(index).action.undo},
                       [this, index] { inspectTouched(index, at(index).action.touches); });
}

void Planner::inspectApiObject(int index)
{
    const QString query = apiQueryOf(at(index).action);
    m_shell.ask(this, "gr_ask", {QByteArray::number(kInspectSeconds), query.toUtf8(), neededBy(query)},
                kInspectSeconds, [this, index](const AgentReply &reply) {
                    if (const auto planned = plannedApiEdit(at(index).action, reply.output)) {
                        at(index) = *planned;
                    } else if (!isExposed(reply, index)) {
                        refuseEdit(index, at(index).action.apiObject,
                                   reply.exitCode == 0 ? planned.error()
                                                       : Error{{}, wordOf(reply.output), {}});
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
    if (looked.digest == kAbsent && createsFile(planned.action)) {
        if (const auto placing = asPlacing(planned.action)) {
            planned.action = *placing;
        } else {
            refuseEdit(index, looked.path, placing.error());
            lookAt(index + 1);
            return;
        }
    }
    planFile(index);
}

void Planner::planFile(int index)
{
    PlannedAction &planned = at(index);
    const BackedUpPath looked = planned.kept.first();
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
    planned.action.format = formatFor(planned.action, planned.action.file, before);
    const auto after = edited(planned.before, planned.action.format, planned.action.changes);
    planned.isDone = !after && after.error().code == ErrorCode::NothingToDo;
    planned.after = after.value_or(planned.before);
    planned.diff = unifiedDiff(planned.before, planned.after, path);
    guardSettings(index, planned.before, planned.after);
    if (!after && !planned.isDone) {
        refuseEdit(index, path, after.error());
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
    if (isWorkaroundRecord(at(index).action)) { // it only quotes the settings
        return;
    }
    constexpr qsizetype kMaxNamed = 8;
    const QVector<ProtectedChange> changes = protectedChanges(before, after, m_plan.fix.settings);
    LocalizedText &risk = at(index).action.risk;
    // The diff of a new file has nothing but what it sets.
    const bool isSummed = before.isEmpty() && changes.size() > kMaxNamed;
    if (isSummed) {
        risk = joined(risk, " ",
                      bilingual("The new file has {count} protected settings.",
                                "Защищённых настроек в новом файле: {count}.",
                                {{QStringLiteral("count"), QString::number(changes.size())}}));
    }
    for (const ProtectedChange &change : changes) {
        risk = isSummed ? risk : withDisclosure(risk, change);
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
    const bool edits = std::ranges::contains(m_plan.fix.actions, Action::Kind::Edit, &Action::kind);
    const bool isIdle = std::all_of(
        m_plan.actions.cbegin() + first, m_plan.actions.cend(), [&](const PlannedAction &planned) {
            return planned.isDone || isWorkaroundRecord(planned.action) || planned.action.isFollowUp
                || (edits && planned.action.verb == u"restart");
        });
    if (m_plan.isAllowed() && isIdle) {
        refuse(RefusalReason::NothingToDo, -1, {});
    }
    if (m_plan.isAllowed()) {
        // First in, last out: the record stays if the rollback of a change fails.
        std::stable_partition(m_plan.actions.begin() + first, m_plan.actions.end(),
                              [](const PlannedAction &each) { return isWorkaroundRecord(each.action); });
        // A setting can be in one of several files, and the others would only lengthen the preview.
        m_plan.actions.removeIf(
            [](const PlannedAction &each) { return each.isDone && each.action.isOptional; });
    }
    emit planned(m_plan);
}

} // namespace gordian
