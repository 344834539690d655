// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "cli/explaintext.h"

#include "cli/clitext.h"
#include "cli/linewriter.h"
#include "cli/verdicttext.h"
#include "report/reportcontext.h"

namespace gordian {

namespace {

constexpr int kPartIndent = 4;
constexpr int kLineIndent = 6;

class ExplanationWriter {
public:
    ExplanationWriter(const ReportInput &input, const Phrases &phrases)
        : m_options{phrases.language()},
          m_context(input, m_options),
          m_sheet(input, phrases)
    {
    }

    QVector<TextLine> all();
    QVector<TextLine> only(const QString &causeId);

private:
    const Diagnosis &diagnosis() const { return m_context.diagnosis(); }
    void addRankedCause(const CauseVerdict &cause, qsizetype place);
    void addDismissed(const DismissedCause &cause);
    void addConsequences(const CauseVerdict &cause);
    void addUnexplained();
    void addFinding(const Finding &finding, int indent);
    void addPart(const QString &title, const QVector<Evidence> &evidence);
    void addUnmatchedCause(const QString &causeId);
    QString probes(const QStringList &ids) const;

    const ReportOptions m_options;
    const ReportContext m_context;
    LineWriter m_sheet;
};

QString ExplanationWriter::probes(const QStringList &ids) const
{
    QStringList titles;
    for (const QString &id : ids) {
        titles += QStringLiteral("%1 (%2)").arg(m_context.probeTitle(id), id);
    }
    return titles.join(QStringLiteral("; "));
}

void ExplanationWriter::addPart(const QString &title, const QVector<Evidence> &evidence)
{
    if (!evidence.isEmpty()) {
        m_sheet.add(Tone::Plain, kPartIndent, title);
        m_sheet.addEvidence(evidence, kLineIndent);
    }
}

void ExplanationWriter::addFinding(const Finding &finding, int indent)
{
    m_sheet.add(Tone::Evidence, indent,
                QStringLiteral("%1 | %2").arg(m_context.nodeName(finding.node), m_sheet.in(finding.says)), 2);
}

void ExplanationWriter::addConsequences(const CauseVerdict &cause)
{
    if (cause.explains.isEmpty() && cause.silences.isEmpty()) {
        return;
    }
    m_sheet.add(Tone::Plain, kPartIndent, CliText::tr("Symptoms expected to clear after the fix:"));
    for (const QString &reference : cause.explains) {
        if (const Finding *finding = m_context.finding(reference)) {
            addFinding(*finding, kLineIndent);
        }
    }
    for (const QString &reference : cause.silences) {
        m_sheet.add(Tone::Evidence, kLineIndent,
                    CliText::tr("log lines that should stop | %1").arg(m_context.logTitle(reference)), 2);
    }
}

void ExplanationWriter::addRankedCause(const CauseVerdict &cause, qsizetype place)
{
    m_sheet.addBlank();
    m_sheet.add(
        Tone::Heading, 0,
        QStringLiteral("%1. %2: %3  [%4]")
            .arg(place)
            .arg(m_context.phrases.confidence(cause.confidence), m_sheet.in(cause.sentence), cause.id),
        3);
    for (const FaultRow &row : faultRows(cause.fault, m_context.phrases)) {
        m_sheet.add(Tone::Plain, kPartIndent, row.text(), 2);
    }
    if (cause.outrankedBy != Precedence::None) {
        m_sheet.add(Tone::Plain, kPartIndent, m_context.phrases.precedence(cause.outrankedBy));
    }
    addPart(CliText::tr("Confirming evidence:"), cause.proof);
    addPart(CliText::tr("Supporting evidence:"), cause.supports);
    addPart(CliText::tr("Conflicting evidence:"), cause.contradicts);
    if (!cause.decidedBy.isEmpty()) {
        m_sheet.add(Tone::Plain, kPartIndent,
                    CliText::tr("Missing evidence: %1").arg(probes(cause.decidedBy)));
    }
    addConsequences(cause);
    if (!cause.why.isEmpty()) {
        m_sheet.add(Tone::Plain, kPartIndent, m_sheet.in(cause.why));
    }
}

void ExplanationWriter::addDismissed(const DismissedCause &cause)
{
    m_sheet.addBlank();
    m_sheet.add(Tone::Heading, 0,
                QStringLiteral("%1 · %2  [%3]")
                    .arg(m_context.nodeName(cause.node), m_sheet.in(cause.title), cause.id));
    m_sheet.add(Tone::Plain, kPartIndent, m_context.phrases.dismissal(cause));
    addPart(CliText::tr("Supporting evidence:"), cause.supports);
    addPart(CliText::tr("Conflicting evidence:"), cause.against);
}

void ExplanationWriter::addUnexplained()
{
    const QVector<const Finding *> left = m_context.unexplained();
    if (left.isEmpty()) {
        return;
    }
    m_sheet.addBlank();
    m_sheet.add(Tone::Heading, 0, CliText::tr("Other issues"));
    for (const Finding *finding : left) {
        addFinding(*finding, kPartIndent);
    }
}

/// The cause is defined in a pack, but no finding points to it.
void ExplanationWriter::addUnmatchedCause(const QString &causeId)
{
    const CauseRule *rule = m_context.input.knowledge.cause(causeId);
    if (!rule) {
        return;
    }
    m_sheet.add(Tone::Heading, 0, QStringLiteral("%1  [%2]").arg(m_sheet.in(rule->title), causeId));
    m_sheet.add(Tone::Plain, kPartIndent, CliText::tr("Not reported as a cause: no supporting evidence."));
    QStringList open;
    for (const CoverageGap &gap : diagnosis().coverage.gaps) {
        if (rule->decidedBy.contains(gap.probe) && !open.contains(gap.probe)) {
            open += gap.probe;
        }
    }
    if (!open.isEmpty()) {
        m_sheet.add(Tone::Plain, kPartIndent, CliText::tr("Missing evidence: %1").arg(probes(open)));
    }
}

QVector<TextLine> ExplanationWriter::all()
{
    qsizetype place = 0;
    for (const CauseVerdict &cause : diagnosis().causes) {
        addRankedCause(cause, ++place);
    }
    if (!diagnosis().dismissed.isEmpty()) {
        m_sheet.addBlank();
        m_sheet.add(Tone::Heading, 0, CliText::tr("Other causes considered"));
    }
    for (const DismissedCause &cause : diagnosis().dismissed) {
        addDismissed(cause);
    }
    addUnexplained();
    m_sheet.addCycles();
    return m_sheet.lines();
}

QVector<TextLine> ExplanationWriter::only(const QString &causeId)
{
    qsizetype place = 0;
    for (const CauseVerdict &cause : diagnosis().causes) {
        ++place;
        if (cause.id == causeId) {
            addRankedCause(cause, place);
        }
    }
    for (const DismissedCause &cause : diagnosis().dismissed) {
        if (cause.id == causeId) {
            addDismissed(cause);
        }
    }
    if (m_sheet.lines().isEmpty()) {
        addUnmatchedCause(causeId);
    }
    return m_sheet.lines();
}

} // namespace

QVector<TextLine> explanationLines(const ReportInput &input, const Phrases &phrases, const QString &causeId)
{
    ExplanationWriter writer(input, phrases);
    return causeId.isEmpty() ? headlineLines(input, phrases) + writer.all() : writer.only(causeId);
}

} // namespace gordian
