// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "anonymize/artifactedits.h"

#include "anonymize/textaliases.h"

namespace gordian {

void rewriteSections(Artifact &artifact,
                     const std::function<QByteArray(const QString &name, const QByteArray &text)> &rewrite)
{
    QMap<qsizetype, qsizetype> places{{0, 0}, {artifact.output.size(), 0}}; // old -> new offset
    QHash<qsizetype, QString> names; // by old offset
    for (const Section &part : std::as_const(artifact.sections)) {
        places.insert(part.offset, 0);
        places.insert(part.offset + part.length, 0);
        if (part.length > 0) {
            names.insert(part.offset, part.name);
        }
    }
    QByteArray result;
    for (auto place = places.begin(); place != places.end(); ++place) {
        place.value() = result.size();
        if (const auto next = std::next(place); next != places.end()) {
            result +=
                rewrite(names.value(place.key()), artifact.output.mid(place.key(), next.key() - place.key()));
        }
    }
    for (Section &part : artifact.sections) {
        const qsizetype start = places.value(part.offset);
        part = {part.name, start, places.value(part.offset + part.length) - start};
    }
    if (artifact.outputBytes == artifact.output.size()) {
        artifact.outputBytes = result.size();
    }
    artifact.output = result;
}

void withholdComments(Artifact &artifact, const Probe *probe, const TextAliases &aliases)
{
    static const QRegularExpression file(QStringLiteral("^/(?!proc/|sys/|var/log/)"));
    // Pasted text and the output of commands such as `systemctl cat` have no file names.
    static const QRegularExpression fileSyntax(QStringLiteral("^(?:yaml|toml|ini)$"));
    static const QRegularExpression fileCommand(
        QStringLiteral(R"(\b(?:cat|grep)\b[^;|]* /etc/|\bsystemctl cat\b)"));
    const bool showsFiles = probe && (probe->syntax.contains(fileSyntax) || probe->ask.contains(fileCommand));
    rewriteSections(artifact, [&](const QString &name, const QByteArray &text) {
        return showsFiles || name.contains(file) ? aliases.withoutComments(text) : text;
    });
}

} // namespace gordian
