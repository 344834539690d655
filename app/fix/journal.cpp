// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fix/journal.h"

#include "casefile/recordjson.h"
#include "core/system.h"

#include <QDir>
#include <QFileInfo>
#include <QStandardPaths>

#include <algorithm>
#include <cerrno>

namespace gordian {

template <>
inline constexpr auto kFields<JournalEntry> = recordfields::all(fieldOf("at", &JournalEntry::at),
                                                                fieldOf("what", &JournalEntry::what),
                                                                fieldOf("action", &JournalEntry::action),
                                                                fieldOf("detail", &JournalEntry::detail));

namespace {

QString pathOf(const QString &directory, const QString &id)
{
    return directory + QLatin1Char('/') + id + QStringLiteral(".journal");
}

void take(FixRun &fixRun, const JournalEntry &entry)
{
    fixRun.entries.append(entry);
    if (entry.what == JournalEvent::State) {
        fixRun.state = fixRunStateFromName(entry.detail).value_or(fixRun.state);
    } else if (entry.what == JournalEvent::Opening) {
        fixRun.state = FixRunState::Claimed;
    } else if (entry.what == JournalEvent::Abandoned) {
        fixRun.state = FixRunState::Planned;
    }
}

Result<FixRun> readFixRun(const QString &path)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly)) {
        return failure(ErrorCode::FileNotReadable, file.errorString(), {{QStringLiteral("path"), path}});
    }
    const auto plan = planFromJson(file.readLine());
    if (!plan) {
        Error why = plan.error();
        why.context.insert(QStringLiteral("path"), path);
        return tl::unexpected(why);
    }
    FixRun result;
    result.plan = *plan;
    while (!file.atEnd()) {
        const QByteArray line = file.readLine();
        const auto json = parseJsonObject(line);
        if (!line.endsWith('\n') || !json) {
            break; // partially written line: that step did not run
        }
        take(result, JsonOf<JournalEntry>::read(*json));
    }
    return result;
}

} // namespace

bool FixRun::isUnfinished() const
{
    switch (state) {
    case FixRunState::Planned:
    case FixRunState::Applied:
    case FixRunState::RolledBack:
    case FixRunState::Left:
        return false;
    default:
        return true;
    }
}

/// One process at a time; the lock is released however the process exits.
Result<void> Journal::claim()
{
    if (!lockExclusive(*m_file)) {
        return failure(ErrorCode::FileNotWritable, qt_error_string(),
                       {{QStringLiteral("path"), QFileInfo(m_file->fileName()).completeBaseName()},
                        {QStringLiteral("inUse"), QStringLiteral("yes")}});
    }
    return {};
}

Result<Journal> Journal::begin(const QString &directory, const Plan &plan)
{
    const QString path = pathOf(directory, plan.id);
    Journal result(path);
    if (!QDir().mkpath(directory)
        || !result.m_file->open(QIODevice::WriteOnly | QIODevice::NewOnly | QIODevice::Unbuffered,
                                QFileDevice::ReadOwner | QFileDevice::WriteOwner)) {
        return failure(ErrorCode::FileNotWritable, result.m_file->errorString(),
                       {{QStringLiteral("path"), path}});
    }
    result.m_fixRun.plan = plan;
    auto written = result.claim().and_then([&] { return result.append(planToJson(plan)); });
    if (!written) {
        result.m_file->remove(); // drop a partial plan
        return tl::unexpected<Error>(written.error());
    }
    syncDirectory(directory);
    return result;
}

Result<void> Journal::adopt(const QString &directory, const FixRun &fixRun)
{
    auto result = begin(directory, fixRun.plan);
    if (!result) {
        return tl::unexpected<Error>(result.error());
    }
    Result<void> written;
    for (const JournalEntry &entry : fixRun.entries) {
        written =
            written.and_then([&] { return result->append(compactJson(JsonOf<JournalEntry>::write(entry))); });
    }
    written = written.and_then([&] { return result->write(JournalEvent::Adopted); });
    if (!written) {
        result->m_file->remove(); // the node has a full copy
    }
    return written;
}

Result<Journal> Journal::resume(const QString &directory, const QString &id)
{
    const QString path = pathOf(directory, id);
    if (!QFile::exists(path)) {
        return failure(ErrorCode::FileNotFound, {}, {{QStringLiteral("path"), path}});
    }
    Journal result(path);
    if (!result.m_file->open(QIODevice::ReadWrite | QIODevice::Unbuffered)) {
        return failure(ErrorCode::FileNotWritable, result.m_file->errorString(),
                       {{QStringLiteral("path"), path}});
    }
    if (auto claimed = result.claim(); !claimed) {
        return tl::unexpected<Error>(claimed.error());
    }
    // Read only now: the last lock holder may have written.
    auto fixRun = readFixRun(path);
    if (!fixRun) {
        return tl::unexpected<Error>(fixRun.error());
    }
    result.m_fixRun = *std::move(fixRun);
    // Truncate a partial line so the next one is intact.
    const QByteArray text = result.m_file->readAll();
    result.m_file->resize(text.lastIndexOf('\n') + 1);
    result.m_file->seek(result.m_file->size());
    return result;
}

Result<void> Journal::append(const QByteArray &line)
{
    const qint64 before = m_file->size();
    if (m_file->write(line + '\n') != line.size() + 1 || !syncFile(*m_file)) {
        const ErrorCode code = errno == ENOSPC ? ErrorCode::DiskFull : ErrorCode::FileNotWritable;
        const QString why = m_file->errorString();
        // Later writes must not append to a partial line.
        m_file->resize(before);
        m_file->seek(before);
        return failure(code, why, {{QStringLiteral("path"), m_file->fileName()}});
    }
    return {};
}

Result<void> Journal::write(JournalEvent what, int action, const QString &detail)
{
    const JournalEntry entry{QDateTime::currentDateTimeUtc(), what, action, detail};
    auto written = append(compactJson(JsonOf<JournalEntry>::write(entry)));
    if (written) {
        take(m_fixRun, entry);
    }
    return written;
}

Result<void> Journal::setState(FixRunState state)
{
    return write(JournalEvent::State, -1, nameOf(state));
}

bool FixRun::has(JournalEvent what, int action) const
{
    return std::any_of(entries.cbegin(), entries.cend(), [&](const JournalEntry &entry) {
        return entry.what == what && entry.action == action;
    });
}

Result<FixRun> fixRunOf(const QString &directory, const QString &id)
{
    return readFixRun(pathOf(directory, id));
}

QVector<FixRun> fixRunsIn(const QString &directory)
{
    QVector<FixRun> found;
    const QStringList filter{QStringLiteral("*.journal")};
    for (const QString &file : QDir(directory).entryList(filter, QDir::Files, QDir::Name)) {
        if (const auto fixRun = fixRunOf(directory, QFileInfo(file).completeBaseName())) {
            found.prepend(*fixRun);
        }
    }
    return found;
}

QString defaultJournalDirectory()
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation)
        + QStringLiteral("/gordian/gordian/fixes");
}

} // namespace gordian
