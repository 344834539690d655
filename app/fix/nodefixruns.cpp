// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fix/nodefixruns.h"

#include "casefile/fixrunrecords.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian {

namespace {

/// Used as a file name.
bool isId(const QString &id)
{
    static const QRegularExpression form(QStringLiteral("\\A[0-9A-Za-z-]{8,64}\\z"));
    return form.match(id).hasMatch();
}

/// "2026-11-30T12:00:00Z done 2"
void applyNodeRecord(FixRun &fixRun, const QString &line)
{
    const QStringList words = line.split(QLatin1Char(' '));
    const QDateTime noted = QDateTime::fromString(words.value(0), Qt::ISODate).toUTC();
    const QDateTime at = noted.isValid() ? noted : fixRun.plan.at;
    const JournalEvent what = journalEventFromName(words.value(1));
    const auto enter = [&](FixRunState state) {
        fixRun.state = state;
        fixRun.entries.append({at, JournalEvent::State, -1, nameOf(state)});
    };
    if (words.value(1) == nameOf(FixRunState::Applied)) {
        enter(FixRunState::Applied);
    } else if (what == JournalEvent::RollingBack) {
        enter(FixRunState::RollingBack);
    } else if (what == JournalEvent::Begin || what == JournalEvent::Done) {
        bool isNumber = false;
        const int action = words.value(2).toInt(&isNumber);
        if (isNumber && action >= 0 && action < fixRun.plan.actions.size() && !fixRun.has(what, action)) {
            if (what == JournalEvent::Done) {
                fixRun.entries.append({at, JournalEvent::BackedUp, action, {}});
            }
            fixRun.entries.append({at, what, action, {}});
        }
    }
}

FixRun notedRun(const Plan &plan, const QByteArray &notes)
{
    FixRun result;
    result.plan = plan;
    result.append({plan.at, JournalEvent::Opening, -1, {}});
    result.append({plan.at, JournalEvent::State, -1, nameOf(FixRunState::Applying)});
    for (const QString &note : QString::fromUtf8(notes).split(QLatin1Char('\n'), Qt::SkipEmptyParts)) {
        applyNodeRecord(result, note);
    }
    return result;
}

/// Only an action that has begun gets such a record.
bool provesBeginning(const JournalEntry &entry)
{
    return entry.action >= 0 && entry.what != JournalEvent::Failed && entry.what != JournalEvent::Unknown;
}

bool isState(const JournalEntry &entry, FixRunState state)
{
    return entry.what == JournalEvent::State && entry.detail == nameOf(state);
}

bool followsAllActions(const JournalEntry &entry)
{
    return isState(entry, FixRunState::Verifying) || isState(entry, FixRunState::Applied);
}

/// Where a fix would have written it: the state of a step is that of its last record.
void insertMissing(FixRun &fixRun, JournalEntry missing)
{
    if (fixRun.has(missing.what, missing.action)) {
        return;
    }
    const auto next = std::ranges::find_if(fixRun.entries, [&](const JournalEntry &entry) {
        return followsAllActions(entry) || isState(entry, FixRunState::RollingBack)
            || std::pair(entry.action, entry.what) > std::pair(missing.action, missing.what);
    });
    if (!missing.at.isValid()) {
        missing.at = next == fixRun.entries.end() ? QDateTime::currentDateTimeUtc() : next->at;
    }
    fixRun.entries.insert(next, missing);
}

/// Actions run in order.
void insertImplied(FixRun &fixRun)
{
    const int count = int(fixRun.plan.actions.size());
    int reached = -1;
    for (const JournalEntry &entry : std::as_const(fixRun.entries)) {
        reached =
            followsAllActions(entry) ? count : std::max(reached, provesBeginning(entry) ? entry.action : -1);
    }
    for (int action = 0; action <= reached && action < count; ++action) {
        if (fixRun.plan.actions.at(action).isDone) {
            continue;
        }
        insertMissing(fixRun, {{}, JournalEvent::Begin, action, {}});
        if (action < reached || fixRun.has(JournalEvent::Done, action)) {
            insertMissing(fixRun, {{}, JournalEvent::BackedUp, action, {}});
            insertMissing(fixRun, {{}, JournalEvent::Done, action, {}});
        }
    }
}

void completeState(FixRun &fixRun, bool isRollingBack)
{
    const QDateTime now = QDateTime::currentDateTimeUtc();
    const int noReturn = fixRun.plan.recovery.pointOfNoReturn;
    if (noReturn >= 0 && fixRun.has(JournalEvent::Begin, noReturn) && !fixRun.isPastRollback()) {
        fixRun.append({now, JournalEvent::Confirmed, -1, {}});
    }
    isRollingBack = isRollingBack
        || std::ranges::contains(fixRun.entries, JournalEvent::RollingBack, &JournalEntry::what);
    if (isRollingBack && fixRun.state < FixRunState::RollingBack) {
        fixRun.append({now, JournalEvent::State, -1, nameOf(FixRunState::RollingBack)});
    } else if (fixRun.hasChangedNothing() && std::ranges::any_of(fixRun.entries, provesBeginning)) {
        fixRun.append({now, JournalEvent::State, -1, nameOf(FixRunState::Applying)});
    } else if (fixRun.state == FixRunState::Planned && fixRun.isUncertain) {
        fixRun.append({now, JournalEvent::Opening, -1, {}}); // it may hold the lock of a node
    }
}

Result<Plan> parseStoredPlan(const QByteArray &field)
{
    auto plan = planFromJson(QByteArray::fromBase64(field));
    if (plan && !isId(plan->id)) {
        return failure(ErrorCode::Malformed, QStringLiteral("invalid id: %1").arg(plan->id.left(100)));
    }
    return plan;
}

} // namespace

QVector<Error> invalidFixRunsOnNode(const QByteArray &printed)
{
    QVector<Error> found;
    for (const QByteArray &line : printed.split('\n')) {
        const QByteArrayList fields = line.split(' ');
        // A line with neither a plan nor the name of one is stray process output.
        if (QByteArray::fromBase64(fields.first()).startsWith('{') || line.endsWith("/plan.json")) {
            if (const auto plan = parseStoredPlan(fields.first()); !plan) {
                Error &why = found.emplace_back(plan.error());
                why.context.insert(QStringLiteral("path"), QString::fromUtf8(fields.value(2)));
            }
        }
    }
    return found;
}

QVector<FixRun> fixRunsOnNode(const QByteArray &printed, const Node &node)
{
    QVector<FixRun> found;
    for (const QByteArray &line : printed.split('\n')) {
        const QByteArrayList fields = line.split(' ');
        const auto plan = parseStoredPlan(fields.value(0));
        // One node must not dictate commands for others, and it has only its own part of the journal.
        if (!plan || plan->recovery != RecoveryTerms() || !plan->peers.isEmpty()) {
            continue;
        }
        found.emplace_back(notedRun(*plan, QByteArray::fromBase64(fields.value(1)))).plan.node = node;
    }
    std::sort(found.begin(), found.end(),
              [](const FixRun &one, const FixRun &other) { return one.plan.id > other.plan.id; });
    return found;
}

FixRun completedFixRun(FixRun local, const QByteArrayList &notes)
{
    insertImplied(local);
    bool isRollingBack = false;
    for (int node = 0; node < notes.size(); ++node) {
        FixRun noted = notedRun(local.plan, notes.at(node));
        insertImplied(noted);
        for (const JournalEntry &entry : std::as_const(noted.entries)) {
            if (entry.action >= 0 && local.plan.actions.at(entry.action).node == node) {
                insertMissing(local, entry);
            }
        }
        isRollingBack = isRollingBack || noted.state == FixRunState::RollingBack;
    }
    completeState(local, isRollingBack);
    return local;
}

} // namespace gordian
