// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "core/artifact.h"

#include "core/text/lineshape.h"

#include <algorithm>

namespace gordian {

void Artifact::addOmission(Omission::Kind kind, const QString &what)
{
    constexpr qsizetype kMaxOmissions = 16;
    constexpr qsizetype kMaxLength = 60;
    const Omission added{kind, what.left(kMaxLength)};
    if (omissions.size() < kMaxOmissions && !omissions.contains(added)) {
        omissions.append(added);
    }
}

QByteArray Artifact::section(const QString &name) const
{
    const auto found =
        std::find_if(sections.cbegin(), sections.cend(), [&](const Section &s) { return s.name == name; });
    return found == sections.cend() ? QByteArray() : output.mid(found->offset, found->length);
}

int Artifact::lineAt(qsizetype offset) const
{
    return lineNumberAt(output, offset);
}

QVector<QByteArray> Artifact::lines(int first, int last) const
{
    QVector<QByteArray> wanted;
    qsizetype at = 0;
    for (int number = 1; at <= output.size() && number <= last; ++number) {
        qsizetype end = output.indexOf('\n', at);
        if (end < 0) {
            end = output.size();
            if (at == end) {
                break;
            }
        }
        if (number >= first) {
            wanted.append(output.mid(at, end - at));
        }
        at = end + 1;
    }
    return wanted;
}

} // namespace gordian
