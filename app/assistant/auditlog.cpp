// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "assistant/auditlog.h"

#include "core/json.h"
#include "core/privatefile.h"
#include "report/visibletext.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QDir>
#include <QStandardPaths>

namespace gordian {

using namespace Qt::StringLiterals;

QString defaultAuditLog()
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation)
        + u"/gordian/gordian/assistant-audit.jsonl"_s;
}

Result<void> appendToAuditLog(const QString &path, Json entry)
{
    entry["time"] = QDateTime::currentDateTimeUtc().toString(Qt::ISODateWithMs);
    entry["pid"] = QCoreApplication::applicationPid();
    const QByteArray line = escapeInvisible(compactJson(entry)) + '\n';
    QDir().mkpath(QFileInfo(path).absolutePath());
    QFile file(path);
    if (isOwnedByOtherUser(path) || !file.open(QIODevice::WriteOnly | QIODevice::Append, kOwnerOnly)
        || file.write(line) != line.size() || !file.flush()) {
        return failure(ErrorCode::FileNotWritable, file.errorString(), {{u"path"_s, path}});
    }
    return {};
}

} // namespace gordian
