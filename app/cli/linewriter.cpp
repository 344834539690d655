// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "cli/linewriter.h"

#include "cli/terminal.h"
#include "report/computedtext.h"

namespace gordian {

namespace {

constexpr int kMaxEvidenceLines = 12;
constexpr int kMaxLinesPerItem = 2;
constexpr int kMaxLineLength = 240;

} // namespace

void LineWriter::add(Tone tone, int indent, const QString &text, int hang)
{
    m_lines.append({tone, m_margin + indent, Terminal::harmless(text), hang});
}

QString LineWriter::nodeName(const QString &node) const
{
    const NodeRecord *record = m_input.investigated.node(node);
    return record && !record->node.name.isEmpty() ? record->node.name : node;
}

void LineWriter::addEvidence(const QVector<Evidence> &evidence, int indent)
{
    int shown = 0;
    for (const Evidence &piece : evidence) {
        QString place = nodeName(piece.source.node) + QLatin1Char(' ') + piece.source.probe;
        if (piece.source.firstLine > 0) {
            place += QLatin1Char(':') + QString::number(piece.source.firstLine);
        }
        for (const QString &line : shownLines(piece, m_phrases).mid(0, kMaxLinesPerItem)) {
            if (shown++ == kMaxEvidenceLines) {
                return;
            }
            add(Tone::Evidence, indent,
                QStringLiteral("%1 | %2").arg(place, line.left(kMaxLineLength).trimmed()), 2);
        }
    }
}

} // namespace gordian
