// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "demo/recording.h"

#include "core/json.h"
#include "demo/demopki.h"
#include "demo/timeshift.h"

#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QRegularExpression>
#include <QStandardPaths>

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>

// At global scope, as the macro demands: the recordings live in a static library.
static void initRecordings()
{
    Q_INIT_RESOURCE(demo_recordings);
}

namespace gordian {

namespace {

// Tools that only read their input. All other probe commands are replayed from the recording.
const char *const kReadOnlyTools[] = {
    "sed",    "awk",   "grep", "egrep", "fgrep", "head", "tail",     "cat",     "sort",      "uniq",
    "tr",     "wc",    "cut",  "dd",    "sleep", "date", "basename", "dirname", "expr",      "test",
    "true",   "false", "ls",   "find",  "stat",  "od",   "base64",   "comm",    "sha256sum", "readlink",
    "printf", "echo",  "seq",  "paste", "zcat",  "gzip", "timeout",
};

// For the fix agent, which resources/demo/confine.sh confines to the directory.
const char *const kWritingTools[] = {"chmod", "cp", "du", "mkdir", "mv", "rm", "rmdir"};

// Age-based checks have thresholds of minutes.
constexpr qint64 kFreshSeconds = 30;
constexpr auto kOwnerRwx = QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner;

void linkTool(const QString &tool, const QString &directory)
{
    const QString path = QStandardPaths::findExecutable(tool);
    if (!path.isEmpty()) {
        QFile::link(path, directory + QLatin1Char('/') + tool);
    }
}

QByteArray contents(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

bool put(const QString &path, const QByteArray &bytes)
{
    QDir().mkpath(QFileInfo(path).path());
    QFile file(path);
    return file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size();
}

} // namespace

QString Recording::builtIn()
{
    return QStringLiteral(":/gordian/demo/story");
}

Result<std::unique_ptr<Recording>> Recording::unpack(const QString &source, const QDateTime &now)
{
    initRecordings();
    std::unique_ptr<Recording> result(new Recording);
    if (!result->m_directory.isValid()) {
        return failure(ErrorCode::FileNotWritable, result->m_directory.errorString(),
                       {{QStringLiteral("path"), QDir::tempPath()}});
    }
    const Result<void> filled = result->fill(source, now);
    if (!filled) {
        return std::unexpected(filled.error());
    }
    return result;
}

Result<void> Recording::fill(const QString &source, const QDateTime &now)
{
    const QByteArray json = contents(source + QStringLiteral("/recording.json"));
    if (json.isEmpty()) {
        return failure(ErrorCode::FileNotFound, source);
    }
    m_source = source;
    const Json metadata = parseJson(json).value_or(Json());
    if (integerAt(metadata, "format") != 1) {
        return failure(ErrorCode::Malformed, source + QStringLiteral("/recording.json"));
    }
    m_host = textAt(metadata, "host");
    m_fixedBy = textAt(metadata, "fixedBy");
    m_goneWhenFixed = textsAt(metadata, "goneWhenFixed");
    m_directories = textsAt(metadata, "directories");
    m_programs = textsAt(metadata, "programs");
    m_sockets = textsAt(metadata, "sockets");
    m_recordedAt = QDateTime::fromString(textAt(metadata, "recordedAt"), Qt::ISODate);
    return lay(now)
        .and_then([&] { return makeSockets(); })
        .and_then([&]() -> Result<void> {
            if (textAt(metadata, "certificates") != QStringLiteral("kubeadm")) {
                return {};
            }
            return makeKubeadmCertificates(root(), m_host, textAt(metadata, "address")).and_then([&] {
                return embedCertificates();
            });
        })
        .and_then([&] { return linkPrograms(); })
        .transform([&] {
            // Probes report files whose ctime, which cannot be backdated, is after the mtime of this one.
            QFile marker(root() + u'/' + textAt(metadata, "installedLast"));
            if (marker.open(QIODevice::ReadWrite | QIODevice::ExistingOnly)) {
                marker.setFileTime(QDateTime::currentDateTimeUtc().addMSecs(1),
                                   QFileDevice::FileModificationTime);
            }
        });
}

Result<void> Recording::bringUpToDate(const QDateTime &now)
{
    const QMutexLocker alone(&m_installMutex);
    const bool isFresh = qAbs(m_recordedAt.secsTo(now) - m_shift) < kFreshSeconds;
    return isFresh && isFixApplied() == m_showsFixed ? Result<void>() : lay(now);
}

bool Recording::isFixApplied() const
{
    const QByteArray words = m_fixedBy.toUtf8();
    return !words.isEmpty() && contents(m_directory.filePath(QStringLiteral("started"))).contains(words);
}

QHash<QString, QString> Recording::scene() const
{
    const QString fixed = QStringLiteral("fixed/");
    const QStringList gone = m_showsFixed ? m_goneWhenFixed : QStringList{fixed};
    QHash<QString, QString> sources;
    QDirIterator walk(m_source, QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
    while (walk.hasNext()) {
        const QString source = walk.next();
        const QString place = source.mid(m_source.size() + 1);
        if (std::ranges::any_of(gone, [&](const QString &start) { return place.startsWith(start); })) {
            continue;
        }
        if (place.startsWith(fixed + QStringLiteral("files/"))) {
            sources.insert(place.mid(fixed.size()), source);
        } else if (!sources.contains(place)) {
            sources.insert(place, source);
        }
    }
    return sources;
}

Result<void> Recording::lay(const QDateTime &now)
{
    m_shift = m_recordedAt.secsTo(now);
    m_showsFixed = isFixApplied();
    const QHash<QString, QString> wanted = scene();
    for (auto file = wanted.cbegin(); file != wanted.cend(); ++file) {
        if (auto laid = installFile(file.key(), file.value()); !laid) {
            return laid;
        }
    }
    QDir directory(m_directory.path());
    for (auto file = m_installedFiles.cbegin(); file != m_installedFiles.cend(); ++file) {
        if (!wanted.contains(file.key())) {
            directory.remove(file.key());
            directory.rmpath(QFileInfo(file.key()).path());
        }
    }
    m_installedFiles = wanted;
    makeDirectories();
    return {};
}

Result<void> Recording::installFile(const QString &place, const QString &source)
{
    const QByteArray recorded = contents(source);
    const QByteArray text = shifted(recorded, m_recordedAt, m_shift);
    if (text == recorded && m_installedFiles.value(place) == source) {
        return {}; // time-independent; a fix may have edited it
    }
    // Logs are sorted by when they were last written.
    QDateTime written = place.endsWith(QStringLiteral(".log")) ? latestTimestamp(text) : QDateTime();
    if (!written.isValid()) {
        written = m_recordedAt.addSecs(m_shift - 4600);
    }
    // Atomically: another session may be reading it.
    QFile fresh(m_directory.filePath(QStringLiteral("fresh")));
    const QString target = m_directory.filePath(place);
    const bool isFileWritten = put(fresh.fileName(), text) && fresh.open(QIODevice::ReadWrite)
        && fresh.setFileTime(written, QFileDevice::FileModificationTime)
        && QDir().mkpath(QFileInfo(target).path())
        && std::rename(QFile::encodeName(fresh.fileName()).constData(), QFile::encodeName(target).constData())
            == 0;
    return isFileWritten ? Result<void>() : failure(ErrorCode::FileNotWritable, target);
}

void Recording::makeDirectories()
{
    const QDir files(root());
    for (const QString &directory : std::as_const(m_directories)) {
        files.mkpath(directory);
        QFile::setPermissions(files.filePath(directory), kOwnerRwx);
    }
    for (const QString &directory : std::as_const(m_programs)) {
        QDirIterator walk(files.filePath(directory), QDir::Files);
        while (walk.hasNext()) {
            QFile::setPermissions(walk.next(), kOwnerRwx);
        }
    }
}

Result<void> Recording::makeSockets()
{
    const QDir files(root());
    for (const QString &socket : std::as_const(m_sockets)) {
        files.mkpath(QFileInfo(socket).path());
        // A socket with no listener: probes only check that it exists.
        if (mknod(QFile::encodeName(files.filePath(socket)).constData(), S_IFSOCK | S_IRUSR | S_IWUSR, 0)
            != 0) {
            return failure(ErrorCode::FileNotWritable, files.filePath(socket));
        }
    }
    return {};
}

// Kubeconfigs hold certificates as base64.
Result<void> Recording::embedCertificates()
{
    static const QRegularExpression place(QStringLiteral("@base64:([^@]+)@"));
    QDirIterator walk(root() + QStringLiteral("/etc/kubernetes"), {QStringLiteral("*.conf")}, QDir::Files);
    while (walk.hasNext()) {
        const QString path = walk.next();
        QString text = QString::fromUtf8(contents(path));
        for (QRegularExpressionMatch match = place.match(text); match.hasMatch(); match = place.match(text)) {
            text.replace(match.capturedStart(), match.capturedLength(),
                         QString::fromLatin1(contents(root() + match.captured(1)).toBase64()));
        }
        if (!put(path, text.toUtf8())) {
            return failure(ErrorCode::FileNotWritable, path);
        }
    }
    QDir(root() + QStringLiteral("/.pki")).removeRecursively();
    return {};
}

// PATH of the recorded node: its own binaries first, then this machine's basic tools.
Result<void> Recording::linkPrograms()
{
    const QDir directory(m_directory.path());
    QHash<QString, QString> scripts{{QStringLiteral("play"), QStringLiteral("play.sh")},
                                    {QStringLiteral("confine"), QStringLiteral("confine.sh")},
                                    {QStringLiteral("bin/sh"), QStringLiteral("shell.sh")}};
    if (::geteuid() != 0) {
        scripts.insert(QStringLiteral("bin/ls"), QStringLiteral("ls.sh"));
    }
    for (auto script = scripts.cbegin(); script != scripts.cend(); ++script) {
        const QString path = directory.filePath(script.key());
        if (!put(path, contents(QStringLiteral(":/gordian/demo/") + script.value()))
            || !QFile::setPermissions(path, kOwnerRwx)) {
            return failure(ErrorCode::FileNotWritable, path);
        }
    }
    for (const char *name : {"tools", "real", "writing"}) {
        directory.mkpath(QLatin1String(name));
    }
    const QStringList recorded =
        QDir(directory.filePath(QStringLiteral("commands"))).entryList(QDir::Dirs | QDir::NoDotAndDotDot);
    for (const QString &program : recorded) {
        QFile::link(directory.filePath(QStringLiteral("play")),
                    directory.filePath(QStringLiteral("bin/") + program));
        linkTool(program, directory.filePath(QStringLiteral("real")));
    }
    linkTool(QStringLiteral("ls"), directory.filePath(QStringLiteral("real")));
    for (const char *tool : kReadOnlyTools) {
        linkTool(QLatin1String(tool), directory.filePath(QStringLiteral("tools")));
    }
    for (const char *tool : kWritingTools) {
        linkTool(QLatin1String(tool), directory.filePath(QStringLiteral("writing")));
    }
    return {};
}

QProcessEnvironment Recording::environment() const
{
    QProcessEnvironment environment;
    environment.insert(QStringLiteral("PATH"),
                       m_directory.filePath(QStringLiteral("bin")) + QLatin1Char(':')
                           + m_directory.filePath(QStringLiteral("tools")));
    environment.insert(QStringLiteral("HOME"), root() + QStringLiteral("/root"));
    environment.insert(QStringLiteral("GORDIAN_ROOT"), root());
    environment.insert(QStringLiteral("GORDIAN_RECORDING"), m_directory.path());
    environment.insert(QStringLiteral("TZ"), QStringLiteral("UTC0"));
    return environment;
}

QStringList Recording::unanswered() const
{
    QStringList lines = QString::fromUtf8(contents(m_directory.filePath(QStringLiteral("unanswered"))))
                            .split(QLatin1Char('\n'), Qt::SkipEmptyParts);
    lines.removeDuplicates();
    return lines;
}

} // namespace gordian
