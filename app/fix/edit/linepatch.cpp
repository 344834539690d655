// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fix/edit/linepatch.h"

#include <QVector>

#include <dtl/dtl.hpp>

#include <algorithm>
#include <optional>
#include <utility>

namespace gordian {

namespace {

constexpr auto kSecret = "withheld";

std::vector<std::string> separateLines(const QByteArray &text)
{
    std::vector<std::string> lines;
    for (const QByteArray &line : text.split('\n')) {
        lines.push_back(line.toStdString());
    }
    return lines;
}

std::unexpected<Error> secretConflict()
{
    return failure(ErrorCode::CannotEdit, QStringLiteral("the edit affects a secret"));
}

struct RemovedLine {
    qsizetype number = 0; ///< of the line, from 1
    QByteArray text;
};

/// Consecutive lines and their replacements.
struct LineChange {
    QVector<RemovedLine> removed;
    QByteArrayList added;

    /// The steps for script/patch.awk; nullopt if a secret in an added line is in no removed line.
    std::optional<QByteArray> steps()
    {
        QByteArray all;
        for (const QByteArray &line : std::as_const(added)) {
            const qsizetype secrets = line.count(kSecret);
            if (secrets == 0) {
                all += '+' + line + '\n';
                continue;
            }
            const auto source =
                std::find_if(removed.cbegin(), removed.cend(), [secrets](const RemovedLine &each) {
                    return each.text.count(kSecret) == secrets;
                });
            if (source == removed.cend()) {
                return std::nullopt;
            }
            all += '~' + QByteArray::number(source->number) + '\n' + source->text + '\n' + line + '\n';
            removed.erase(source);
        }
        return all;
    }
};

QByteArray keptLines(qsizetype first, qsizetype last)
{
    return first > last ? QByteArray()
                        : '=' + QByteArray::number(first) + ' ' + QByteArray::number(last) + '\n';
}

} // namespace

Result<QByteArray> linePatch(const QByteArray &before, const QByteArray &after)
{
    dtl::Diff<std::string> diff(separateLines(before), separateLines(after));
    diff.compose();
    QByteArray patch;
    LineChange change;
    qsizetype line = 0; // of `before`
    qsizetype first = 1; // first kept line not yet in the patch
    const auto end = [&] {
        const auto steps = change.steps();
        patch += steps.value_or(QByteArray());
        change = {};
        return steps.has_value();
    };
    for (const auto &[text, how] : diff.getSes().getSequence()) {
        if (how.type == dtl::SES_COMMON) {
            if (!end()) {
                return secretConflict();
            }
            ++line;
            continue;
        }
        if (change.removed.isEmpty() && change.added.isEmpty()) {
            patch += keptLines(first, line);
        }
        if (how.type == dtl::SES_DELETE) {
            change.removed.append({++line, QByteArray::fromStdString(text)});
        } else {
            change.added.append(QByteArray::fromStdString(text));
        }
        first = line + 1;
    }
    if (!end()) {
        return secretConflict();
    }
    return patch + keptLines(first, line);
}

} // namespace gordian
