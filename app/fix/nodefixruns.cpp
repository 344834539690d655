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
    const QDateTime at = QDateTime::fromString(words.value(0), Qt::ISODate).toUTC();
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
        if (isNumber && action >= 0 && action < fixRun.plan.actions.size()) {
            if (what == JournalEvent::Done) {
                fixRun.entries.append({at, JournalEvent::BackedUp, action, {}});
            }
            fixRun.entries.append({at, what, action, {}});
        }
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
        const QByteArray field = line.left(line.indexOf(' '));
        // A line that is not a plan at all is stray process output.
        if (QByteArray::fromBase64(field).startsWith('{')) {
            if (const auto plan = parseStoredPlan(field); !plan) {
                found.append(plan.error());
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
        FixRun result;
        result.plan = *plan;
        result.plan.node = node;
        result.state = FixRunState::Applying;
        result.entries = {{plan->at, JournalEvent::Opening, -1, {}},
                          {plan->at, JournalEvent::State, -1, nameOf(result.state)}};
        const QString notes = QString::fromUtf8(QByteArray::fromBase64(fields.value(1)));
        for (const QString &note : notes.split(QLatin1Char('\n'), Qt::SkipEmptyParts)) {
            applyNodeRecord(result, note);
        }
        found.append(result);
    }
    std::sort(found.begin(), found.end(),
              [](const FixRun &one, const FixRun &other) { return one.plan.id > other.plan.id; });
    return found;
}

} // namespace gordian
