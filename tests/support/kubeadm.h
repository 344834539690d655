// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The default distribution from plugins/distributions, for tests that load no packs.

#include "core/distribution.h"
#include "support/sourcetree.h"

#include <QFile>
#include <QRegularExpression>

namespace gordian::test {

inline const Distribution &kubeadm()
{
    static const Distribution result = [] {
        static const QRegularExpression place(QStringLiteral("^ +([a-z]+\\.[a-z-]+): (\\S+)$"),
                                              QRegularExpression::MultilineOption);
        Distribution read;
        read.id = QStringLiteral("kubeadm");
        QFile file(inSources("plugins/distributions/kubeadm.yaml"));
        if (!file.open(QIODevice::ReadOnly)) {
            qFatal("%s: %s", qPrintable(file.fileName()), qPrintable(file.errorString()));
        }
        for (auto each = place.globalMatch(QString::fromUtf8(file.readAll())); each.hasNext();) {
            const auto match = each.next();
            read.places.insert(match.captured(1), match.captured(2));
        }
        return read;
    }();
    return result;
}

} // namespace gordian::test
