// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "core/untrustedfile.h"

#include <QFileInfo>

namespace gordian {

// Devices and pipes (CON, \\.\pipe\NAME) are detected as non-seekable.
Result<void> openForReading(QFile &file)
{
    const QFileInfo there(file);
    const auto refused = [&](ErrorCode code, const char *bound) {
        auto failed = failure(code, file.errorString(), {{QStringLiteral("path"), there.filePath()}});
        if (bound != nullptr) {
            failed.error().context.insert(QStringLiteral("bound"), QLatin1String(bound));
        }
        return failed;
    };
    if (there.isDir()) {
        return refused(ErrorCode::FileNotReadable, "directory");
    }
    if (!file.open(QIODevice::ReadOnly)) {
        return refused(there.exists() ? ErrorCode::FileNotReadable : ErrorCode::FileNotFound, nullptr);
    }
    if (file.isSequential()) {
        file.close();
        return refused(ErrorCode::FileNotReadable, "special");
    }
    return {};
}

Result<void> openForAppending(QFile &device)
{
    return device.open(QIODevice::WriteOnly | QIODevice::ExistingOnly | QIODevice::Unbuffered)
        ? Result<void>()
        : failure(ErrorCode::FileNotWritable, device.errorString(),
                  {{QStringLiteral("path"), device.fileName()}});
}

} // namespace gordian
