// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "import/offlinenode.h"

#include "core/completeness.h"
#include "core/text/linetime.h"
#include "core/utc.h"
#include "guard/secretfilter.h"
#include "import/pastedtext.h"

#include <algorithm>
#include <optional>

namespace gordian {

namespace {

/// Estimates when the text was printed from its newest log line. Pasted text may be years old, and ages ("29
/// seconds ago") are relative to that time.
QDateTime printedAt(const QVector<QByteArray> &texts, const QDateTime &pastedAt)
{
    std::optional<qint64> newest;
    for (const QByteArray &text : texts) {
        qsizetype end = 0;
        for (qsizetype at = 0; at < text.size(); at = end + 1) {
            end = text.indexOf('\n', at);
            end = end < 0 ? text.size() : end;
            const auto raw = lineTime(QByteArrayView(text).sliced(at, end - at));
            const auto time = raw ? resolveTime(*raw, pastedAt.toMSecsSinceEpoch(), 0) : std::nullopt;
            newest = time ? std::max(newest.value_or(*time), *time) : newest;
        }
    }
    return newest ? QDateTime::fromMSecsSinceEpoch(*newest, kUtc) : pastedAt;
}

NodeRecord recordOf(const QString &id, const QString &name)
{
    NodeRecord record;
    record.node.id = id;
    record.node.name = name;
    record.node.via = Via::Offline;
    record.node.origin = NodeOrigin::Pasted;
    record.state = ConnectState::Closed;
    return record;
}

void append(Artifact &artifact, const QString &section, const QByteArray &text)
{
    artifact.sections.append({section, artifact.output.size(), text.size()});
    artifact.output += text;
    artifact.outputBytes = artifact.output.size();
}

} // namespace

OfflineNode::OfflineNode(const QString &id, const QVector<Probe> &probes, TextSorter sorter)
    : m_id(id),
      m_sorter(std::move(sorter))
{
    static const QStringList logs{QStringLiteral("journal"), QStringLiteral("klog"), QStringLiteral("log")};
    for (const Probe &probe : probes) {
        if (logs.contains(probe.syntax)) {
            m_logs.insert(probe.id);
        }
    }
}

// Pasted text and other tools' output have not been redacted yet.
void OfflineNode::add(const BoundedText &text)
{
    const QByteArray shown = withoutSecrets(text.bytes);
    m_sorter.add(shown);
    m_texts.append(shown);
    m_sortedTruncated = m_sortedTruncated || text.shortened;
}

void OfflineNode::addPart(const QString &probe, const QString &section, const BoundedText &text)
{
    const QByteArray shown = withoutSecrets(text.bytes, section);
    m_parts[probe].append({section, shown.endsWith('\n') ? shown : shown + '\n'});
    m_texts.append(shown);
    if (text.shortened) {
        m_truncatedParts.insert(probe);
    }
}

QString OfflineNode::name() const
{
    return m_name.isEmpty() ? m_id : m_name;
}

void OfflineNode::addTo(Case &whole) const
{
    whole.nodes.append(recordOf(m_id, name()));
    const QDateTime at = printedAt(m_texts, whole.createdAt);
    QMap<QString, Artifact> result;
    QStringList order;
    const auto artifactOf = [&](const QString &probe) -> Artifact & {
        Artifact &artifact = result[probe];
        if (artifact.probe.isEmpty()) {
            artifact.node = m_id;
            artifact.probe = probe;
            artifact.state = ArtifactState::Collected;
            artifact.note = m_parts.contains(probe) ? CopiedNote : PastedNote;
            artifact.collectedAt = at;
            order.append(probe);
        }
        return artifact;
    };
    for (auto parts = m_parts.cbegin(); parts != m_parts.cend(); ++parts) {
        for (const auto &[section, text] : *parts) {
            append(artifactOf(parts.key()), section, text);
        }
    }
    const auto probeBuckets = m_sorter.probeBuckets();
    QSet<QString> sorted;
    QSet<QString> excerpts;
    for (const TextSorter::ProbeBucket &probeBucket : probeBuckets) {
        // The real file is present, so lookalike text is from another one.
        if (m_parts.contains(probeBucket.probe) && !m_logs.contains(probeBucket.probe)) {
            continue;
        }
        sorted.insert(probeBucket.probe);
        if (!probeBucket.isWhole) {
            excerpts.insert(probeBucket.probe);
        }
        Artifact &artifact = artifactOf(probeBucket.probe);
        const bool several = probeBucket.pieces.size() > 1 || !artifact.output.isEmpty();
        int number = 0;
        for (const QByteArray &piece : probeBucket.pieces) {
            append(artifact, several ? QStringLiteral("pasted-%1").arg(++number) : QString(), piece);
        }
        if (!several) {
            artifact.sections.clear();
        }
    }
    for (const QString &probe : std::as_const(order)) {
        Artifact &artifact = result[probe];
        const bool shortened =
            (m_sortedTruncated && sorted.contains(probe)) || m_truncatedParts.contains(probe);
        artifact.truncated = shortened || excerpts.contains(probe);
        artifact.outputBytes = shortened ? -1 : artifact.output.size(); // size per probe is unknown
        whole.put(artifact);
    }
    if (m_sortedTruncated || !m_truncatedParts.isEmpty()) {
        whole.runs.append(
            {whole.createdAt, m_id, QString::fromLatin1(kTruncatedTextNote), QStringLiteral("ok")});
    }
}

} // namespace gordian
