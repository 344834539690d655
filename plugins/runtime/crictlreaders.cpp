// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "runtime/podreaders.h"

#include "core/json.h"
#include "runtime/podtable.h"

#include <QDateTime>
#include <QRegularExpression>

namespace gordian {

namespace {

/// crictl prints some numbers as strings.
QString scalarAt(const Json &from, const char *key)
{
    const auto number = jsonInteger(valueAt(from, key));
    return number ? QString::number(*number) : textAt(from, key);
}

int lineOfId(const Part &part, const QString &id)
{
    return id.isEmpty() ? 0 : lineWith(part, QByteArray('"' + id.toUtf8() + '"'));
}

constexpr int kShownLines = 9; // id, metadata, state and createdAt of an element

QVector<SandboxRow> sandboxesOf(const Part &part, const Json &items)
{
    QVector<SandboxRow> rows;
    qint64 newest = 0;
    QVector<qint64> createdAt;
    for (const Json &item : items) {
        const Json &metadata = valueAt(item, "metadata");
        SandboxRow row;
        row.pod = textAt(metadata, "namespace") + QLatin1Char('/') + textAt(metadata, "name");
        row.ready = scalarAt(item, "state") == QLatin1String("SANDBOX_READY");
        row.attempt = scalarAt(metadata, "attempt").toInt();
        row.created = toTimestamp(scalarAt(item, "createdAt"));
        row.firstLine = lineOfId(part, scalarAt(item, "id"));
        row.lastLine = row.firstLine == 0 ? 0 : row.firstLine + kShownLines;
        createdAt.append(scalarAt(item, "createdAt").toLongLong() / 1'000'000'000);
        newest = qMax(newest, createdAt.last());
        rows.append(row);
    }
    for (qsizetype i = 0; i < rows.size(); ++i) {
        if (createdAt.at(i) > 0) {
            rows[i].ageSeconds = newest - createdAt.at(i);
        }
    }
    return rows;
}

QVector<ContainerRow> containersOf(const Part &part, const Json &items)
{
    QVector<ContainerRow> rows;
    for (const Json &item : items) {
        const Json &metadata = valueAt(item, "metadata");
        const Json &labels = valueAt(item, "labels");
        ContainerRow row;
        row.pod = textAt(labels, "io.kubernetes.pod.namespace") + QLatin1Char('/')
            + textAt(labels, "io.kubernetes.pod.name");
        row.name = textAt(metadata, "name");
        row.state = scalarAt(item, "state").remove(QStringLiteral("CONTAINER_")).toLower();
        row.attempt = scalarAt(metadata, "attempt").toInt();
        row.created = toTimestamp(scalarAt(item, "createdAt"));
        row.firstLine = lineOfId(part, scalarAt(item, "id"));
        row.lastLine = row.firstLine == 0 ? 0 : row.firstLine + kShownLines;
        rows.append(row);
    }
    return rows;
}

/// crictl's table, parsed from the right: the age column is free text in the language of the paste. Times are
/// only as precise as that text: "3 minutes ago", relative to when the table was printed.
QVector<SandboxRow> sandboxTable(const Part &part, const QDateTime &printed)
{
    static const QRegularExpression form(QStringLiteral(
        "^([0-9a-f]{5,64})\\s+(.*?)\\s+(Ready|NotReady)\\s+(\\S+)\\s+(\\S+)\\s+(\\d+)(?:\\s+\\S+)?\\s*$"));
    QVector<SandboxRow> rows;
    int number = 0;
    for (const QByteArray &line : linesOf(part)) {
        ++number;
        const QRegularExpressionMatch match = form.match(QString::fromUtf8(line));
        if (match.hasMatch()) {
            SandboxRow row{match.captured(5) + QLatin1Char('/') + match.captured(4),
                           match.captured(3) == QLatin1String("Ready"),
                           match.captured(6).toInt(),
                           ageOf(match.captured(2)),
                           {},
                           number,
                           number};
            if (printed.isValid() && row.ageSeconds) {
                row.created = printed.addSecs(-*row.ageSeconds)
                                  .toUTC()
                                  .toString(QStringLiteral("yyyy-MM-ddTHH:mm:ssZ"));
            }
            rows.append(row);
        }
    }
    return rows;
}

QVector<ContainerRow> containerTable(const Part &part)
{
    static const QRegularExpression form(
        QStringLiteral("^([0-9a-f]{5,64})\\s+(\\S+)\\s+(.*?)\\s+(Running|Exited|Created|Unknown)\\s+(\\S+)"
                       "\\s+(\\d+)\\s+([0-9a-f]{5,64})"
                       "(?:\\s+(\\S+))?(?:\\s+(\\S+))?\\s*$"));
    QVector<ContainerRow> rows;
    int number = 0;
    for (const QByteArray &line : linesOf(part)) {
        ++number;
        const QRegularExpressionMatch match = form.match(QString::fromUtf8(line));
        if (match.hasMatch()) {
            ContainerRow row;
            // Older releases print no namespace, the oldest no pod either.
            const QString space = match.captured(9).isEmpty() ? QStringLiteral("-") : match.captured(9);
            row.pod = space + QLatin1Char('/')
                + (match.captured(8).isEmpty() ? match.captured(7) : match.captured(8));
            row.name = match.captured(5);
            row.state = match.captured(4).toLower();
            row.attempt = match.captured(6).toInt();
            row.firstLine = row.lastLine = number;
            rows.append(row);
        }
    }
    return rows;
}

Json itemsOf(const Part &part, const char *key)
{
    const qsizetype start = part.text.indexOf('{');
    if (start < 0) {
        return nullptr;
    }
    Json all = parseJson(part.text.mid(start)).value_or(Json());
    return valueAt(all, key).is_array() ? std::move(all[key]) : Json();
}

bool hasErrorMessage(const Part &part)
{
    return part.text.contains("level=fatal") || part.text.contains("rpc error");
}

} // namespace

void readSandboxes(const Artifact &artifact, FactSink &sink)
{
    for (const Part &part : partsOf(artifact)) {
        const PartFacts facts(artifact, part, sink);
        const Json items = itemsOf(part, "items");
        const QVector<SandboxRow> rows =
            items.is_array() ? sandboxesOf(part, items) : sandboxTable(part, artifact.collectedAt);
        if (items.is_array() || !rows.isEmpty()) {
            addSandboxFacts(facts, rows);
        } else if (!hasErrorMessage(part)) {
            facts.unparsable(QStringLiteral("neither JSON nor crictl's table of pods"));
        }
    }
}

void readContainers(const Artifact &artifact, FactSink &sink)
{
    for (const Part &part : partsOf(artifact)) {
        const PartFacts facts(artifact, part, sink);
        const Json items = itemsOf(part, "containers");
        const QVector<ContainerRow> rows =
            items.is_array() ? containersOf(part, items) : containerTable(part);
        if (items.is_array() || !rows.isEmpty()) {
            addContainerFacts(facts, rows);
        } else if (!hasErrorMessage(part)) {
            facts.unparsable(QStringLiteral("neither JSON nor crictl's table of containers"));
        }
    }
}

/// `crictl inspect` output, one section per container: the node sends only the status lines.
void readExitedContainers(const Artifact &artifact, FactSink &sink)
{
    static const QRegularExpression form(QStringLiteral("^\\s*\"([A-Za-z./]+)\":\\s*\"?(.*?)\"?,?$"));
    for (const Part &part : partsOf(artifact)) {
        QMap<QString, QString> values;
        for (const QByteArray &line : linesOf(part)) {
            const QRegularExpressionMatch match = form.match(QString::fromUtf8(line));
            if (match.hasMatch() && !values.contains(match.captured(1))) {
                values.insert(match.captured(1), match.captured(2));
            }
        }
        ContainerRow row;
        row.pod = values.value(QStringLiteral("io.kubernetes.pod.namespace")) + QLatin1Char('/')
            + values.value(QStringLiteral("io.kubernetes.pod.name"));
        row.name = values.value(QStringLiteral("io.kubernetes.container.name"));
        if (row.name.isEmpty()) {
            continue;
        }
        row.attempt = values.value(QStringLiteral("attempt")).toInt();
        row.started = toTimestamp(values.value(QStringLiteral("startedAt")));
        row.finished = toTimestamp(values.value(QStringLiteral("finishedAt")));
        row.reason = values.value(QStringLiteral("reason"));
        if (values.contains(QStringLiteral("exitCode"))) {
            row.exitCode = values.value(QStringLiteral("exitCode")).toLongLong();
        }
        row.firstLine = 1;
        row.lastLine = qMax(1, static_cast<int>(part.text.count('\n')));
        addContainerFacts({artifact, part, sink}, {row});
    }
}

} // namespace gordian
