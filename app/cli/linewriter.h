// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Builds terminal lines from headings, sentences and evidence. One thread; lives while one text is written
// and holds a reference to its input.

#include "cli/textlayout.h"
#include "report/phrases.h"
#include "report/report.h"

namespace gordian {

class LineWriter {
public:
    LineWriter(const ReportInput &input, const Phrases &phrases) : m_input(input), m_phrases(phrases) { }

    void add(Tone tone, int indent, const QString &text, int hang = 0);
    void addBlank() { m_lines.append(TextLine{}); }
    /// At most 12 lines, two per item: location and content.
    void addEvidence(const QVector<Evidence> &evidence, int indent);

    /// Indents the lines that follow by this much more.
    void setMargin(int margin) { m_margin = margin; }

    const QVector<TextLine> &lines() const { return m_lines; }

private:
    QString nodeName(const QString &node) const;

    const ReportInput &m_input;
    const Phrases &m_phrases;
    QVector<TextLine> m_lines;
    int m_margin = 0;
};

} // namespace gordian
