// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fix/journal.h"

#include "casefile/recordjson.h"
#include "core/system.h"

#include <QDir>
#include <QFileInfo>
#include <QSaveFile>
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

QByteArray lineOf(const JournalEntry &entry)
{
    return compactJson(JsonOf<JournalEntry>::write(entry)) + '\n';
}

std::optional<JournalEntry> entryIn(const QByteArray &line)
{
    const auto json = parseJsonObject(line);
    return json && json->contains("what") ? std::optional(JsonOf<JournalEntry>::read(*json)) : std::nullopt;
}

void takeDamaged(FixRun &fixRun, const QByteArray &line)
{
    ++fixRun.lostRecords;
    fixRun.isUncertain = true;
    // Damage to a line end joins the next record to this one.
    if (const auto next = entryIn(line.mid(line.lastIndexOf('{')))) {
        fixRun.append(*next);
    }
}

FixRun parseFixRun(const QByteArray &text, const QString &path)
{
    FixRun result;
    QByteArrayList lines = text.split('\n');
    const QByteArray first = lines.takeFirst();
    result.endsTorn = !lines.isEmpty() && !lines.takeLast().isEmpty();
    if (auto plan = planFromJson(first)) {
        result.plan = *std::move(plan);
    } else {
        result.plan.id = QFileInfo(path).completeBaseName();
        result.isPlanLost = true;
        result.state = FixRunState::Applying;
        takeDamaged(result, first);
    }
    for (const QByteArray &line : std::as_const(lines)) {
        const auto entry = entryIn(line);
        entry ? result.append(*entry) : takeDamaged(result, line);
    }
    // Even a fix that never starts records that.
    result.isUncertain = result.isUncertain || result.entries.isEmpty();
    return result;
}

Result<FixRun> readFixRun(const QString &path)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly)) {
        return failure(ErrorCode::FileNotReadable, file.errorString(), {{QStringLiteral("path"), path}});
    }
    return parseFixRun(file.readAll(), path);
}

std::unexpected<Error> lostPlan(const QString &path)
{
    return failure(ErrorCode::Malformed, QStringLiteral("the plan is damaged or from another version"),
                   {{QStringLiteral("path"), path}});
}

std::unexpected<Error> writeFailure(const QFileDevice &file)
{
    const ErrorCode code = errno == ENOSPC ? ErrorCode::DiskFull : ErrorCode::FileNotWritable;
    return failure(code, file.errorString(), {{QStringLiteral("path"), file.fileName()}});
}

/// All or nothing, so that a crash never leaves a partial plan.
Result<void> store(const QString &path, const FixRun &fixRun)
{
    QByteArray text = planToJson(fixRun.plan) + '\n';
    for (const JournalEntry &entry : fixRun.entries) {
        text += lineOf(entry);
    }
    const QString directory = QFileInfo(path).path();
    QSaveFile file(path);
    if (!QDir().mkpath(directory) || !file.open(QIODevice::WriteOnly | QIODevice::Unbuffered)
        || !file.setPermissions(QFileDevice::ReadOwner | QFileDevice::WriteOwner)
        || file.write(text) != text.size() || !file.commit()) {
        return writeFailure(file);
    }
    syncDirectory(directory);
    return {};
}

std::unexpected<Error> alreadyKnown(const QString &path)
{
    return failure(ErrorCode::FileNotWritable, qt_error_string(EEXIST), {{QStringLiteral("path"), path}});
}

} // namespace

void FixRun::append(const JournalEntry &entry)
{
    entries.append(entry);
    if (entry.what == JournalEvent::State) {
        state = fixRunStateFromName(entry.detail).value_or(state);
        // Whatever was lost before, these close the matter.
        isUncertain = isUncertain && state != FixRunState::RolledBack && state != FixRunState::Left;
    } else if (entry.what == JournalEvent::Opening) {
        state = FixRunState::Claimed;
    } else if (entry.what == JournalEvent::Abandoned) {
        state = FixRunState::Planned;
    }
}

bool FixRun::isUnfinished() const
{
    switch (state) {
    case FixRunState::Planned:
    case FixRunState::Applied:
    case FixRunState::RolledBack:
    case FixRunState::Left:
        return isUncertain;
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
    if (QFile::exists(path)) {
        return alreadyKnown(path);
    }
    Journal result(path);
    FixRun fixRun;
    fixRun.plan = plan;
    if (auto begun = store(path, fixRun).and_then([&] { return result.load(); }); !begun) {
        return std::unexpected<Error>(begun.error());
    }
    result.m_fixRun = fixRun; // with the secret, which is never stored
    return result;
}

Result<void> Journal::adopt(const QString &directory, const FixRun &fixRun)
{
    const QString path = pathOf(directory, fixRun.plan.id);
    FixRun adopted = fixRun;
    adopted.append({QDateTime::currentDateTimeUtc(), JournalEvent::Adopted, -1, {}});
    if (!QFile::exists(path)) {
        return store(path, adopted);
    }
    return open(directory, fixRun.plan.id).and_then([&](Journal known) {
        return known.fixRun().isPlanLost ? known.rewrite(adopted) : alreadyKnown(path);
    });
}

Result<Journal> Journal::open(const QString &directory, const QString &id)
{
    const QString path = pathOf(directory, id);
    if (!QFile::exists(path)) {
        return failure(ErrorCode::FileNotFound, {}, {{QStringLiteral("path"), path}});
    }
    Journal result(path);
    if (auto loaded = result.load(); !loaded) {
        return std::unexpected<Error>(loaded.error());
    }
    return result;
}

Result<Journal> Journal::resume(const QString &directory, const QString &id)
{
    auto result = open(directory, id);
    if (result && result->fixRun().isPlanLost) {
        return lostPlan(pathOf(directory, id));
    }
    return result;
}

Result<void> Journal::load()
{
    if (!m_file->open(QIODevice::ReadWrite | QIODevice::Unbuffered)) {
        return writeFailure(*m_file);
    }
    return claim().transform([this] {
        // Read only now: the last lock holder may have written.
        const QByteArray text = m_file->readAll();
        m_fixRun = parseFixRun(text, m_file->fileName());
        m_length = text.lastIndexOf('\n') + 1;
    });
}

Result<void> Journal::rewrite(const FixRun &fixRun)
{
    const QString path = m_file->fileName();
    QString copy;
    for (int number = 1; copy.isEmpty() || QFile::exists(copy); ++number) {
        copy = path + QStringLiteral(".damaged-%1").arg(number);
    }
    // Windows cannot replace an open file.
    m_file->close();
    if (!m_file->copy(copy)) {
        return writeFailure(*m_file);
    }
    return store(path, fixRun).and_then([this] { return load(); });
}

Result<void> Journal::append(const QByteArray &line)
{
    if (!m_file->isOpen()) { // resize() would still work
        return writeFailure(*m_file);
    }
    // A first line without its end is not torn: it is the plan, or what is left of it.
    const QByteArray text = m_length == 0 ? '\n' + line : line;
    const qint64 start = m_length == 0 ? m_file->size() : m_length;
    if (!m_file->resize(start) || !m_file->seek(start) || m_file->write(text) != text.size()
        || !syncFile(*m_file)) {
        const auto why = writeFailure(*m_file);
        m_file->resize(start); // its step does not run
        return why;
    }
    m_length = start + text.size();
    return {};
}

Result<void> Journal::write(JournalEvent what, int action, const QString &detail)
{
    const JournalEntry entry{QDateTime::currentDateTimeUtc(), what, action, detail};
    auto written = append(lineOf(entry));
    if (written) {
        m_fixRun.append(entry);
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
    auto result = readFixRun(pathOf(directory, id));
    if (result && result->isPlanLost) {
        return lostPlan(pathOf(directory, id));
    }
    return result;
}

QVector<FixRun> fixRunsIn(const QString &directory)
{
    QVector<FixRun> found;
    const QStringList filter{QStringLiteral("*.journal")};
    for (const QString &file : QDir(directory).entryList(filter, QDir::Files, QDir::Name)) {
        const QString path = QDir(directory).filePath(file);
        found.prepend(readFixRun(path).value_or(parseFixRun({}, path)));
    }
    return found;
}

QString defaultJournalDirectory()
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation)
        + QStringLiteral("/gordian/gordian/fixes");
}

} // namespace gordian
