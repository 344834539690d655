// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "evidence/evidencetexts.h"

#include "core/computedoutput.h"
#include "shared/exacttext.h"

#include <QCoreApplication>
#include <QLocale>
#include <QRegularExpression>

namespace gordian::ui {

namespace {

struct Texts {
    Q_DECLARE_TR_FUNCTIONS(EvidenceTexts)
};

constexpr int kMaxCopiedLines = 5000;
constexpr qsizetype kCopiedLineBytes = 8192;

QString noOutputReason(const Artifact &artifact)
{
    switch (artifact.state) {
    case ArtifactState::TimedOut:
        return Texts::tr("The command timed out; the output is partial.");
    case ArtifactState::CommandMissing:
        return Texts::tr("None of the binaries this command needs is installed on the node.");
    case ArtifactState::NotApplicable:
        return Texts::tr("Not applicable to this node (%1).").arg(exactText(artifact.note));
    case ArtifactState::NotPermitted:
        return Texts::tr("Permission denied. This command requires root.");
    case ArtifactState::NotCollected:
        if (artifact.note == UntrustedPathNote) {
            return Texts::tr("Gordian did not open %1 as root because other users can modify it. Make it "
                             "writable only by root (chown root, chmod go-w) and collect data again.")
                .arg(exactText(QString::fromUtf8(artifact.errors)));
        }
        return Texts::tr("This output was not collected (%1). Collect data again to get it.")
            .arg(exactText(artifact.note));
    case ArtifactState::Collected:
        break;
    }
    return {};
}

} // namespace

QVector<EvidencePart> evidenceParts(const Artifact &artifact)
{
    QVector<EvidencePart> parts{{EvidencePart::Kind::Whole, {}, 0, artifact.output.size()}};
    for (const Section &section : artifact.sections) {
        if (!section.name.isEmpty()) {
            parts << EvidencePart{EvidencePart::Kind::Section, section.name, section.offset, section.length};
        }
    }
    if (!artifact.errors.isEmpty()) {
        parts << EvidencePart{EvidencePart::Kind::Errors, {}, 0, artifact.errors.size()};
    }
    return parts;
}

int startingPart(const QVector<EvidencePart> &parts, const QString &section, const Artifact &artifact)
{
    for (int number = 0; number < parts.size(); ++number) {
        const EvidencePart &part = parts[number];
        const bool named =
            part.kind == EvidencePart::Kind::Section && part.name == section && !section.isEmpty();
        if (named || (part.kind == EvidencePart::Kind::Errors && artifact.output.isEmpty())) {
            return number;
        }
    }
    return 0;
}

QString partTitle(const EvidencePart &part, const Phrases &phrases)
{
    switch (part.kind) {
    case EvidencePart::Kind::Whole:
        return Texts::tr("Full output (%1)").arg(phrases.bytes(part.length));
    case EvidencePart::Kind::Errors:
        return Texts::tr("stderr (%1)").arg(phrases.bytes(part.length));
    case EvidencePart::Kind::Section:
        break;
    }
    return exactText(part.name);
}

QString evidenceStatus(const Artifact &artifact, const Phrases &phrases)
{
    QStringList parts;
    if (artifact.answered() && !isComputed(artifact.probe)) {
        parts << Texts::tr("exit code %1").arg(artifact.exitCode) << phrases.duration(artifact.milliseconds);
    }
    if (artifact.collectedAt.isValid()) {
        parts << QLocale(phrases.language())
                     .toString(artifact.collectedAt.toLocalTime().time(), QStringLiteral("HH:mm:ss"));
    }
    if (!artifact.output.isEmpty()) {
        parts << phrases.bytes(artifact.output.size());
    }
    return parts.join(QStringLiteral(" · "));
}

QString evidenceNote(const Artifact &artifact, const Phrases &phrases)
{
    if (isComputed(artifact.probe)) {
        return Texts::tr("Gordian computed these lines. They are not the output of a command.");
    }
    QStringList notes;
    const QString reason = noOutputReason(artifact);
    if (!reason.isEmpty()) {
        notes << reason;
    }
    if (artifact.truncated && artifact.outputBytes != artifact.output.size()) {
        notes << (artifact.outputBytes > artifact.output.size()
                      ? Texts::tr("Output truncated from %1 to %2.")
                            .arg(phrases.bytes(artifact.outputBytes), phrases.bytes(artifact.output.size()))
                      : Texts::tr("Output truncated."));
    } else if (artifact.state == ArtifactState::Collected && artifact.output.isEmpty()) {
        notes << Texts::tr("The command produced no output.");
    }
    return notes.join(u' ');
}

QString evidenceMarkdown(const Artifact &artifact, const QString &node, const LineIndex &index,
                         const LineRange &range, const PageLimits &shown)
{
    QStringList body;
    qsizetype longestFence = 2;
    static const QRegularExpression ticks(QStringLiteral("`+"));
    int last = range.first - 1;
    const int width = int(QString::number(range.last).size());
    for (int line = shown.shownFrom(range.first); line <= range.last && body.size() < kMaxCopiedLines;
         line = shown.shownFrom(line + 1)) {
        last = line;
        const QString text = exactText(index.line(line, kCopiedLineBytes));
        for (auto match = ticks.globalMatch(text); match.hasNext();) {
            longestFence = std::max(longestFence, match.next().capturedLength());
        }
        body << QStringLiteral("%1  %2").arg(line, width).arg(text);
    }
    const QString fence(longestFence + 1, u'`');
    QString command = exactText(artifact.command).simplified();
    command.replace(u'`', QStringLiteral("'"));
    command = isComputed(artifact.probe) ? Texts::tr("computed by Gordian") : command;
    return Texts::tr("**%1**, `%2`, lines %3–%4:")
               .arg(exactText(node), command, QString::number(range.first), QString::number(last))
        + QStringLiteral("\n\n%1\n%2\n%1\n").arg(fence, body.join(u'\n'));
}

} // namespace gordian::ui
