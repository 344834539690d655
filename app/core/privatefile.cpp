// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "core/privatefile.h"

#include <QFile>
#include <QFileInfo>

#include <algorithm>

namespace gordian {

Result<QString> keepBeside(const QString &path)
{
    const QFileInfo original(path);
    const QString suffix = original.suffix().isEmpty() ? QString() : QString(u'.' + original.suffix());
    QString kept;
    for (int number = 1; kept.isEmpty() || QFileInfo::exists(kept) || QFileInfo(kept).isSymLink(); ++number) {
        kept = path.chopped(suffix.size()) + QStringLiteral(".kept-%1").arg(number) + suffix;
    }
    QFile file(path);
    if (!file.copy(kept)) {
        return failure(ErrorCode::FileNotWritable, file.errorString(), {{QStringLiteral("path"), kept}});
    }
    return kept;
}

Result<QByteArray> readAtMost(QIODevice &source, qint64 most)
{
    constexpr qint64 kReadChunkBytes = 1024 * 1024;
    QByteArray all;
    while (all.size() <= most) {
        const QByteArray more = source.read(std::min(kReadChunkBytes, most + 1 - all.size()));
        if (more.isEmpty()) {
            return all;
        }
        all += more;
    }
    return std::unexpected(tooLarge({}, QStringLiteral("bytes"), most));
}

Error tooLarge(const QString &path, const QString &bound, qint64 most)
{
    Error error{ErrorCode::TooLarge, path, {}};
    error.context.insert(QStringLiteral("bound"), bound);
    error.context.insert(QStringLiteral("most"), QString::number(most));
    if (!path.isEmpty()) {
        error.context.insert(QStringLiteral("path"), path);
    }
    return error;
}

} // namespace gordian
