// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "collect/frameartifact.h"

#include "core/case.h"
#include "guard/secretartifact.h"
#include "kube/kinds.h"

namespace gordian {

namespace {

constexpr int kBrokenPipe = 141; // 128 + SIGPIPE
constexpr int kUntrustedProgram = 122; // guard/script/executables.sh
constexpr qsizetype kErrorCap = 4096;
constexpr char kFilterProgram[] = "awk"; // without it, the script runs no probe

// Truncation may split a mark; its remains at either end are not output.
QByteArray stripPartialMarkers(QByteArray body, const QByteArray &mark, bool truncatedBefore,
                               bool truncatedAfter)
{
    if (truncatedBefore) {
        for (qsizetype length = mark.size() - 1; length >= 4; --length) {
            if (body.startsWith(mark.right(length)) && QByteArray("+!?").contains(body.mid(length, 1))) {
                body.remove(0, body.indexOf('\n') + 1);
                break;
            }
        }
    }
    if (truncatedAfter) {
        const qsizetype last = body.lastIndexOf(mark);
        if (last >= 0 && body.indexOf('\n', last) < 0) {
            body.truncate(last);
        }
        for (qsizetype length = mark.size() - 1; length >= 4; --length) {
            if (body.endsWith(mark.left(length))) {
                body.chop(length);
                break;
            }
        }
    }
    return body;
}

ArtifactState stateOf(const QByteArray &word)
{
    if (word == "ran") {
        return ArtifactState::Collected;
    }
    if (word == "late") {
        return ArtifactState::TimedOut;
    }
    if (word == "missing") {
        return ArtifactState::CommandMissing;
    }
    // "changeable" too: its note says so.
    return word == "denied" ? ArtifactState::NotPermitted : ArtifactState::NotCollected;
}

QString noteOf(ArtifactState state, const Probe &probe, const Frame &status)
{
    switch (state) {
    case ArtifactState::CommandMissing:
        return status.body.trimmed() == kFilterProgram ? QString::fromLatin1(kFilterProgram)
                                                       : probe.anyOf.join(QLatin1Char(' '));
    case ArtifactState::NotPermitted:
        return QStringLiteral("needs-root");
    case ArtifactState::NotCollected:
        return QStringLiteral("not-understood");
    default:
        return {};
    }
}

/// `arguments`: those of `incomplete`.
Omission omissionOf(const QString &arguments)
{
    return {arguments.section(u' ', 0, 0) == u"limit" ? Omission::Kind::Limit : Omission::Kind::Failure,
            arguments.section(u' ', 1)};
}

} // namespace

Parts splitIntoParts(const QByteArray &raw, const QByteArray &mark, bool truncatedBefore, bool truncatedAfter)
{
    const QByteArray body = stripPartialMarkers(raw, mark, truncatedBefore, truncatedAfter);
    Parts parts;
    qsizetype at = 0;
    const auto closeSection = [&parts] {
        if (!parts.sections.isEmpty()) {
            parts.sections.last().length = parts.output.size() - parts.sections.last().offset;
        }
    };
    for (;;) {
        const qsizetype next = body.indexOf(mark, at);
        parts.output += next < 0 ? body.mid(at) : body.mid(at, next - at);
        if (next < 0) {
            break;
        }
        const qsizetype end = body.indexOf('\n', next);
        const QByteArray line = body.mid(next + mark.size(), end < 0 ? -1 : end - next - mark.size());
        at = end < 0 ? body.size() : end + 1;
        if (line.startsWith('+')) {
            closeSection();
            parts.sections.append({QString::fromUtf8(line.mid(1)), parts.output.size(), 0});
        } else if (line.startsWith('!')) {
            parts.notApplicable = true;
            parts.note = QString::fromUtf8(line.mid(1));
        } else if (line.startsWith('?')) {
            parts.omissions.append(omissionOf(QString::fromUtf8(line.mid(1))));
        }
    }
    closeSection();
    // Output before the first name goes into an unnamed section.
    if (!parts.sections.isEmpty() && parts.sections.first().offset > 0) {
        parts.sections.prepend({QString(), 0, parts.sections.first().offset});
    }
    return parts;
}

Artifact answered(const QString &node, const RequestedProbe &question, const Frame &status,
                  const Frame &output)
{
    Artifact result;
    result.node = node;
    result.probe = question.probe.id;
    result.command = question.probe.run;
    result.state = stateOf(status.state);
    result.note = status.state == "changeable" ? QString(UntrustedPathNote)
                                               : noteOf(result.state, question.probe, status);
    result.exitCode = status.exitCode;
    result.milliseconds = status.milliseconds;
    result.collectedAt = QDateTime::currentDateTimeUtc();
    result.errors = status.body.left(kErrorCap);
    while (result.errors.endsWith('\n')) {
        result.errors.chop(1);
    }
    // Output that was produced without one of its programs would mislead. The last error line is the path.
    if (result.state == ArtifactState::Collected && result.exitCode == kUntrustedProgram) {
        result.state = ArtifactState::NotCollected;
        result.note = UntrustedPathNote;
        result.errors = status.body.trimmed().split('\n').last().left(kErrorCap);
        return withoutSecrets(result);
    }

    const bool head = question.probe.keep == Keep::Head;
    const bool over = output.body.size() > question.cap;
    result.truncated = over || output.torn;
    const QByteArray kept = !over ? output.body
        : head                    ? output.body.left(question.cap)
                                  : output.body.right(question.cap);
    Parts parts = splitIntoParts(kept, question.mark, result.truncated && !head, result.truncated && head);
    result.output = parts.output;
    result.sections = parts.sections;
    for (const Omission &omission : std::as_const(parts.omissions)) {
        result.addOmission(omission.kind, omission.what);
    }
    if (output.torn && !head) {
        result.addOmission(Omission::Kind::Failure, {}); // unlike the cap, this loses the newest lines
    }
    if (const auto purpose = kube::purposeOf(result.probe);
        purpose && result.answered() && !parts.notApplicable) {
        result.output = kube::linesFromNode(parts.output, *purpose);
        result.sections.clear();
    }
    result.outputBytes = result.truncated ? -1 : result.output.size();
    if (parts.notApplicable && result.state == ArtifactState::Collected) {
        result.state = ArtifactState::NotApplicable;
        result.note = parts.note;
    }
    // We closed the pipe at the cap, so this is not a command failure.
    if (result.truncated && head && result.exitCode == kBrokenPipe) {
        result.exitCode = 0;
    }
    return withoutSecrets(result); // node redaction is not trusted
}

Artifact notCollected(const QString &node, const Probe &probe, const QString &note)
{
    Artifact result;
    result.node = node;
    result.probe = probe.id;
    result.command = probe.run;
    result.state = ArtifactState::NotCollected;
    result.note = note;
    result.exitCode = -1;
    result.collectedAt = QDateTime::currentDateTimeUtc();
    return result;
}

} // namespace gordian
