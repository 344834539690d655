// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Splits an artifact into parts: the output for each file or container, its lines, and facts with line
// references. Values and pure functions; any thread.

#include "core/text/lineshape.h"
#include "sdk/lines.h"

#include <algorithm>
#include <exception>
#include <initializer_list>
#include <memory>
#include <utility>
#include <vector>

namespace gordian {

/// One part of the output (a file, a container) and its position in the artifact.
struct Part {
    QString name; ///< empty: the artifact has no sections
    QByteArray text;
    int firstLine = 1; ///< 1-based line of the artifact at which `text` begins
};

inline QVector<Part> partsOf(const Artifact &artifact)
{
    QVector<Part> parts;
    int line = 1;
    qsizetype counted = 0;
    for (const Section &section : artifact.sections) {
        // Count incrementally: a node may send thousands.
        const qsizetype at = qBound(counted, section.offset, artifact.output.size());
        line += static_cast<int>(
            std::count(artifact.output.cbegin() + counted, artifact.output.cbegin() + at, '\n'));
        counted = at;
        parts.append({section.name, artifact.output.mid(section.offset, section.length), line});
    }
    if (parts.isEmpty()) {
        parts.append({{}, artifact.output, 1});
    }
    return parts;
}

/// A part's lines without newlines. Long lines are truncated: some logs have them, but no fact does.
inline QVector<QByteArray> linesOf(const Part &part)
{
    constexpr qsizetype kLengthLimit = 64 * 1024;
    QVector<QByteArray> lines;
    forEachLine(part.text, [&](QByteArrayView line, qsizetype) {
        lines.append(line.first(qMin(line.size(), kLengthLimit)).toByteArray());
    });
    return lines;
}

/// The 1-based line of the part that holds the byte at `offset`. 0 for a negative offset, which is what a
/// failed search returns.
inline int lineAt(const Part &part, qsizetype offset)
{
    return offset < 0 ? 0 : lineNumberAt(part.text, offset);
}

/// The first line of the part that holds `text`, or 0. For evidence: parsed JSON has no line numbers.
inline int lineWith(const Part &part, QByteArrayView text)
{
    return lineAt(part, part.text.indexOf(text));
}

/// Adds facts of one part. Lines are 1-based within the part; 0 is the whole part.
class PartFacts {
public:
    PartFacts(const Artifact &artifact, const Part &part, FactSink &sink)
        : m_artifact(artifact),
          m_part(part),
          m_sink(sink)
    {
    }

    SourceRef source(int first, int last = 0) const
    {
        SourceRef ref{m_artifact.node, m_artifact.probe, m_part.name, 0, 0};
        if (first > 0) {
            ref.firstLine = m_part.firstLine + first - 1;
            ref.lastLine = m_part.firstLine + qMax(first, last) - 1;
        } else if (!m_part.name.isEmpty()) {
            ref.firstLine = m_part.firstLine;
            ref.lastLine = m_part.firstLine + qMax(1, static_cast<int>(m_part.text.count('\n'))) - 1;
        }
        return ref;
    }

    void add(const QString &key, FactValue value, int line = 0, const QString &subject = {},
             int lastLine = 0) const
    {
        m_sink.add(factAt(source(line, lastLine), key, std::move(value), subject));
    }

    void unparsable(const QString &detail, int line = 0) const { m_sink.unparsable(source(line), detail); }

private:
    const Artifact &m_artifact;
    const Part &m_part;
    FactSink &m_sink;
};

/// Wraps a function as a parser. Library exceptions on untrusted input become "not understood".
class ProbeReader : public Parser {
public:
    using Read = void (*)(const Artifact &artifact, FactSink &sink);
    ProbeReader(QStringList probes, Read read) : m_probes(std::move(probes)), m_read(read) { }

    QStringList probes() const override { return m_probes; }
    void parse(const Artifact &artifact, FactSink &sink) const override
    {
        try {
            m_read(artifact, sink);
        } catch (const std::exception &error) {
            sink.unparsable({artifact.node, artifact.probe, {}, 0, 0}, QString::fromUtf8(error.what()));
        }
    }

private:
    QStringList m_probes;
    Read m_read;
};

/// A ProbeReader per row.
inline std::vector<std::unique_ptr<Parser>>
probeReaders(std::initializer_list<std::pair<const char *, ProbeReader::Read>> rows)
{
    std::vector<std::unique_ptr<Parser>> parsers;
    for (const auto &[probe, read] : rows) {
        parsers.push_back(std::make_unique<ProbeReader>(QStringList{QLatin1String(probe)}, read));
    }
    return parsers;
}

} // namespace gordian
