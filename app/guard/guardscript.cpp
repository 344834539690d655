// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "guard/guardscript.h"

#include <QFile>

// At global scope, as the macro demands: the texts live in a static library.
static void initGuardTexts()
{
    Q_INIT_RESOURCE(guard_script);
}

namespace gordian {

QByteArray guardText(const char *name)
{
    initGuardTexts();
    QFile file(QStringLiteral(":/gordian/guard/") + QLatin1String(name));
    const bool opened = file.open(QIODevice::ReadOnly);
    Q_ASSERT(opened);
    return opened ? file.readAll() : QByteArray();
}

QByteArray trustShell()
{
    return guardText("trust.sh") + guardText("executables.sh");
}

} // namespace gordian
