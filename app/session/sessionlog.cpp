// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "session/sessionlog.h"

#include "core/privatefile.h"
#include "core/productversion.h"
#include "core/system.h"
#include "core/untrustedfile.h"
#include "core/utc.h"
#include "guard/secretfilter.h"
#include "report/visibletext.h"
#include "session/libraries.h"

#include <QCoreApplication>
#include <QFile>
#include <QFileInfo>
#include <QLoggingCategory>
#include <QSysInfo>
#include <QThread>

#include <deque>
#include <mutex>
#include <utility>

namespace gordian {

namespace {

constexpr qsizetype kMaxRetainedBytes = 4 * 1024 * 1024;
constexpr qint64 kFileSizeLimit = 64 * 1024 * 1024;
constexpr qsizetype kMaxLogMessageLength = 4000;
constexpr qsizetype kMaxFiltered = 64 * 1024;
constexpr char kLogHeader[] = "# Gordian log";

QByteArray levelName(QtMsgType type)
{
    switch (type) {
    case QtDebugMsg:
        return "debug";
    case QtInfoMsg:
        return "info";
    case QtWarningMsg:
        return "warning";
    case QtCriticalMsg:
        return "critical";
    case QtFatalMsg:
        return "fatal";
    }
    return "info";
}

/// Connection threads are named after their node.
QString threadName()
{
    const QThread *thread = QThread::currentThread();
    // Whatever name the version of Qt gives it.
    if (const QCoreApplication *application = QCoreApplication::instance();
        application != nullptr && application->thread() == thread) {
        return QStringLiteral("main");
    }
    return thread->objectName().isEmpty() ? QStringLiteral("worker") : thread->objectName();
}

QByteArray now()
{
    return QDateTime::currentDateTimeUtc().toString(Qt::ISODateWithMs).toLatin1();
}

/// Filter before joining lines: key detection relies on them.
QByteArray harmless(const QString &text)
{
    return visibleLine(withoutSecrets(text.left(kMaxFiltered)), kMaxLogMessageLength).toUtf8();
}

QByteArray logLine(QtMsgType type, const char *category, const QString &text)
{
    const QByteArray room = QByteArray(category).replace("gordian.", {});
    return now() + ' ' + levelName(type) + ' ' + room + ' ' + harmless(threadName()) + ": " + harmless(text)
        + '\n';
}

QByteArray logHead()
{
    const QStringList lines{
        QString::fromLatin1(kLogHeader)
            + QStringLiteral(" of %1 %2, process %3")
                  .arg(QCoreApplication::applicationName())
                  .arg(productVersion())
                  .arg(QCoreApplication::applicationPid()),
        QStringLiteral("# %1, %2 %3, %4")
            .arg(QSysInfo::prettyProductName(), QSysInfo::kernelType(), QSysInfo::kernelVersion(),
                 QSysInfo::currentCpuArchitecture()),
        QStringLiteral("# ") + librariesSummary(),
        QStringLiteral("# ") + QCoreApplication::arguments().join(QLatin1Char(' ')),
    };
    QByteArray head;
    for (const QString &line : lines) {
        head += harmless(line) + '\n';
    }
    return head;
}

} // namespace

struct SessionLog::Private {
    std::deque<QByteArray> lines;
    qsizetype bytes = 0;
    qint64 forgotten = 0;
    std::unique_ptr<QFile> file;
    QtMessageHandler before = nullptr;

    // Qt's handler is a free function, and threads keep logging while the log is destroyed: hence one static
    // pointer to the active log and one lock for all its state.
    static std::mutex &lock()
    {
        static std::mutex mutex;
        return mutex;
    }
    static SessionLog *&listening()
    {
        static SessionLog *log = nullptr;
        return log;
    }

    static void onReceived(QtMsgType type, const QMessageLogContext &context, const QString &text);
    void keep(const QByteArray &line);
    void appendLogLine(const QByteArray &line);
};

void SessionLog::Private::onReceived(QtMsgType type, const QMessageLogContext &context, const QString &text)
{
    const char *const category = context.category != nullptr ? context.category : "default";
    const QByteArray line = logLine(type, category, text);
    QtMessageHandler before = nullptr;
    {
        const std::scoped_lock locked(lock());
        if (SessionLog *log = listening()) {
            log->d->keep(line);
            log->d->appendLogLine(line);
            before = log->d->before;
        }
    }
    // Only problems go to stderr, same as without a log.
    const bool isOurs = QByteArray(category).startsWith("gordian.");
    const bool isWarningOrWorse = type != QtDebugMsg && type != QtInfoMsg;
    if (before != nullptr && (!isOurs || isWarningOrWorse)) {
        before(type, context, text);
    }
}

void SessionLog::Private::keep(const QByteArray &line)
{
    lines.push_back(line);
    bytes += line.size();
    while (bytes > kMaxRetainedBytes) {
        bytes -= lines.front().size();
        lines.pop_front();
        ++forgotten;
    }
}

// The start and end of the log are more useful than the middle.
void SessionLog::Private::appendLogLine(const QByteArray &line)
{
    if (!file) {
        return;
    }
    if (!file->isSequential() && file->pos() + line.size() > kFileSizeLimit) {
        file->resize(kFileSizeLimit / 2);
        file->seek(kFileSizeLimit / 2);
        file->write("\n# log truncated: the middle part was omitted\n");
    }
    file->write(line);
}

SessionLog::SessionLog() : d(std::make_unique<Private>())
{
    const std::scoped_lock locked(Private::lock());
    Private::listening() = this;
    d->before = qInstallMessageHandler(Private::onReceived);
    QLoggingCategory::setFilterRules(QStringLiteral("gordian.*=true"));
}

SessionLog::~SessionLog()
{
    QLoggingCategory::setFilterRules(QString());
    qInstallMessageHandler(d->before);
    const std::scoped_lock locked(Private::lock());
    Private::listening() = nullptr;
}

static bool isOwn([[maybe_unused]] const QFile &file)
{
#ifdef Q_OS_UNIX
    return QFileInfo(file).ownerId() == localUserId();
#else
    return true; // its directory controls access
#endif
}

Result<void> SessionLog::writeTo(const QString &path)
{
    auto file = std::make_unique<QFile>(path);
    const auto refused = [&](ErrorCode code) {
        return failure(code, file->errorString(), {{QStringLiteral("path"), path}});
    };
    if (isOwnedByOtherUser(path)) {
        return refused(ErrorCode::UnrelatedFile);
    }
    const QFileInfo there(path);
    // /dev/stderr may be a file that has other writers.
    const bool isDevice =
        path.startsWith(QLatin1String("/dev/")) || (there.exists() && !there.isFile() && !there.isDir());
    if (isDevice) {
        if (auto opened = openForAppending(*file); !opened) {
            return opened;
        }
    } else if (!file->open(QIODevice::ReadWrite | QIODevice::Unbuffered, kOwnerOnly)) {
        return refused(ErrorCode::FileNotWritable);
    }
    if (!isDevice) {
        // If written in place, its owner could still read it.
        if (!isOwn(*file)
            || (file->size() > 0 && !file->readLine(kMaxLogMessageLength).startsWith(kLogHeader))) {
            return refused(ErrorCode::UnrelatedFile);
        }
        if (!file->setPermissions(kOwnerOnly) || !file->resize(0) || !file->seek(0)) {
            return refused(ErrorCode::FileNotWritable);
        }
    }
    const QByteArray head = logHead();
    const std::scoped_lock locked(Private::lock());
    d->file = std::move(file);
    d->appendLogLine(head);
    for (const QByteArray &line : d->lines) {
        d->appendLogLine(line);
    }
    return {};
}

QByteArray SessionLog::text() const
{
    QByteArray text = logHead();
    const std::scoped_lock locked(Private::lock());
    if (d->forgotten > 0) {
        text += "# " + QByteArray::number(d->forgotten) + " older lines were dropped\n";
    }
    for (const QByteArray &line : d->lines) {
        text += line;
    }
    return text;
}

} // namespace gordian
