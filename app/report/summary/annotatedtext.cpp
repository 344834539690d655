// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/summary/annotatedtext.h"

#include "core/completeness.h"
#include "core/overallhealth.h"
#include "report/summary/caseformatter.h"

#include <QMap>

#include <algorithm>

namespace gordian {

namespace {

constexpr int kMaxUnabridgedLines = 60;
constexpr int kNeighbors = 2;
constexpr int kLastLines = 12;
constexpr qsizetype kMaxAnnotatedLength = 1000;

struct Mark {
    QString meaning;
    Health health = Health::Unknown;
    bool isKeyEvidence = false;
};

/// By node and probe, then by line. A line's first annotation wins.
class Marks {
public:
    void add(const SourceRef &source, const QString &meaning, Health health)
    {
        QMap<int, Mark> &marks = m_marks[source.node + u'/' + source.probe];
        const int last =
            std::clamp(source.lastLine, source.firstLine, source.firstLine + kMaxUnabridgedLines);
        for (int line = source.firstLine; line > 0 && line <= last; ++line) {
            if (!marks.contains(line)) {
                marks.insert(line, {meaning, health});
            }
        }
    }
    /// Covers all lines of `source`, such as the rows of a table. What the first line means is kept.
    void addKeyEvidence(const SourceRef &source, const QString &fallback)
    {
        if (source.firstLine <= 0) {
            return;
        }
        QMap<int, Mark> &marks = m_marks[source.node + u'/' + source.probe];
        const Mark known = marks.value(source.firstLine);
        const Mark key{isFaulty(known.health) ? known.meaning : fallback, Health::Failed, true};
        marks.insert(source.firstLine, key);
        for (int line = source.firstLine + 1;
             line <= std::min(source.lastLine, source.firstLine + kMaxUnabridgedLines); ++line) {
            if (!marks.contains(line) || marks.value(line).meaning == key.meaning) {
                marks.insert(line, key);
            }
        }
    }

    QMap<int, Mark> of(const Artifact &artifact) const
    {
        return m_marks.value(artifact.node + u'/' + artifact.probe);
    }

private:
    QHash<QString, QMap<int, Mark>> m_marks;
};

Marks marksOf(const CaseFormatter &words, const Narrative &reportedInfo)
{
    const Diagnosis &diagnosis = words.input().diagnosis;
    Marks marks;
    for (const LineMeaning &line : diagnosis.meanings) {
        marks.add(line.source, words.in(line.meaning), line.health);
    }
    for (const Finding &finding : diagnosis.findings) {
        for (const Evidence &piece : isFaulty(finding.health) ? finding.evidence : QVector<Evidence>()) {
            marks.add(piece.source, words.in(finding.says), finding.health);
        }
    }
    for (const ReportedCause &cause : reportedInfo.causes) {
        // Every part of a proof is essential; of mere signs, only the strongest.
        for (const Quote &quote : cause.proof.mid(0, cause.confidence == Confidence::Confirmed ? -1 : 1)) {
            const SourceRef &source = quote.evidence.source;
            marks.addKeyEvidence(source,
                                 quote.what == words.probeTitle(source.probe) ? cause.title : quote.what);
        }
    }
    return marks;
}

AnnotatedPart partOf(const Artifact &artifact, const QMap<int, Mark> &marks)
{
    const QByteArray &bytes = artifact.output;
    const int count = int(bytes.count('\n')) + (bytes.endsWith('\n') ? 0 : 1);
    const auto isShown = [&](int line) {
        const auto near = marks.lowerBound(line - kNeighbors);
        return count <= kMaxUnabridgedLines || (near != marks.cend() && near.key() <= line + kNeighbors)
            || (marks.isEmpty() && line > count - kLastLines);
    };
    AnnotatedPart part;
    qsizetype end = 0;
    int line = 1;
    for (qsizetype at = 0; at < bytes.size(); at = end + 1, ++line) {
        end = bytes.indexOf('\n', at);
        end = end < 0 ? bytes.size() : end;
        if (!isShown(line)) {
            ++part.linesOmitted;
            continue;
        }
        const Mark mark = marks.value(line);
        const QString text =
            QString::fromUtf8(bytes.constData() + at, std::min(end - at, kMaxAnnotatedLength));
        part.lines.append({{artifact.node, artifact.probe, {}, line, line},
                           end - at > kMaxAnnotatedLength ? text + u'…' : text,
                           mark.meaning,
                           mark.health,
                           std::exchange(part.linesOmitted, 0),
                           mark.isKeyEvidence});
    }
    return part;
}

} // namespace

bool isPastedText(const Case &investigated)
{
    return !investigated.artifacts.isEmpty()
        && std::ranges::all_of(investigated.artifacts,
                               [](const Artifact &a) { return a.note == PastedNote; });
}

QVector<AnnotatedPart> annotatedText(const ReportInput &input, const Narrative &reportedInfo,
                                     const Phrases &phrases)
{
    const CaseFormatter words(input, phrases);
    const Marks marks = marksOf(words, reportedInfo);
    QVector<AnnotatedPart> parts;
    for (const Artifact &artifact : input.investigated.artifacts) {
        if (!artifact.output.isEmpty()) {
            parts << partOf(artifact, marks.of(artifact));
            parts.last().title = words.on(words.probeTitle(artifact.probe), {artifact.node});
        }
    }
    std::ranges::stable_sort(parts, std::greater(), [](const AnnotatedPart &part) {
        return std::pair(std::ranges::any_of(part.lines, &AnnotatedLine::isKeyEvidence),
                         !std::ranges::all_of(part.lines, &QString::isEmpty, &AnnotatedLine::meaning));
    });
    return parts;
}

} // namespace gordian
