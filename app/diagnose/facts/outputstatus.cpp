// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/facts/outputstatus.h"

#include "core/completeness.h"

#include <algorithm>
#include <functional>
#include <variant>

namespace gordian {

namespace {

// https://pubs.opengroup.org/onlinepubs/9699919799/utilities/V3_chap02.html#tag_18_08_02
constexpr int kNotExecutable = 126;
constexpr int kNotFound = 127;

bool refused(const Artifact &artifact)
{
    const QByteArray words = artifact.errors.toLower();
    return words.contains("permission denied") || words.contains("operation not permitted")
        || words.contains("must be root") || words.contains("a password is required");
}

bool isNone(const FactValue &some)
{
    return std::visit([]<typename Value>(const Value &value) { return std::equal_to()(value, Value()); },
                      some);
}

bool failedWithoutOutput(const Artifact &artifact)
{
    return artifact.exitCode != 0 && artifact.output.isEmpty();
}

} // namespace

bool isCapped(const Artifact &artifact, const Probe *probe)
{
    return artifact.truncated && (!probe || probe->keep == Keep::Head);
}

Answer outputStatusOf(const Artifact &artifact, const Probe *probe)
{
    switch (artifact.state) {
    case ArtifactState::Collected:
        if (failedWithoutOutput(artifact)) {
            return Answer::None;
        }
        return isCapped(artifact, probe) || !artifact.omissions.isEmpty() ? Answer::Part : Answer::Full;
    case ArtifactState::TimedOut:
        return artifact.output.isEmpty() ? Answer::None : Answer::Part;
    case ArtifactState::NotApplicable:
        // The probe may have given up because of the command that failed.
        return artifact.omissions.isEmpty() ? Answer::Full : Answer::None;
    default:
        return Answer::None;
    }
}

UnknownReason reasonOf(const Omission &omission)
{
    return omission.kind == Omission::Kind::Limit ? UnknownReason::LimitReached
                                                  : UnknownReason::CommandFailed;
}

UnknownReason reasonOf(const Artifact &artifact)
{
    if (!artifact.omissions.isEmpty() && artifact.state != ArtifactState::TimedOut) {
        return reasonOf(artifact.omissions.first());
    }
    switch (artifact.state) {
    case ArtifactState::TimedOut:
        return UnknownReason::TimedOut;
    case ArtifactState::CommandMissing:
        return UnknownReason::CommandMissing;
    case ArtifactState::NotApplicable:
        return UnknownReason::NotApplicable;
    case ArtifactState::NotPermitted:
        return UnknownReason::NotPermitted;
    case ArtifactState::NotCollected:
        return artifact.note == UntrustedPathNote ? UnknownReason::UntrustedPath
                                                  : UnknownReason::NotCollected;
    case ArtifactState::Collected:
        break;
    }
    if (!failedWithoutOutput(artifact)) {
        // Pasted and copied text has a note, and is an excerpt by nature.
        return artifact.truncated && artifact.note.isEmpty() ? UnknownReason::LimitReached
                                                             : UnknownReason::None;
    }
    if (artifact.exitCode == kNotFound) {
        return UnknownReason::CommandMissing;
    }
    if (artifact.exitCode == kNotExecutable || refused(artifact)) {
        return UnknownReason::NotPermitted;
    }
    return UnknownReason::Unparsable;
}

UnknownReason moreActionable(UnknownReason one, UnknownReason other)
{
    using enum UnknownReason;
    static constexpr UnknownReason kRising[] = {
        None,     NotApplicable, NotCollected,   Unparsable,   CommandMissing, LimitReached,  CommandFailed,
        TimedOut, ParseTimedOut, OutputTooLarge, NotPermitted, UntrustedPath,  NodeNotReached};
    return std::ranges::find(kRising, one) >= std::ranges::find(kRising, other) ? one : other;
}

bool isInferredAbsence(const Fact &fact, const Artifact &artifact)
{
    const SourceRef &source = fact.source;
    if (!isNone(fact.value) || source.firstLine == 0) {
        return isNone(fact.value);
    }
    if (!artifact.truncated && artifact.state != ArtifactState::TimedOut) {
        return source.lastLine > source.firstLine; // with an omission, each line that is there is whole
    }
    Section read{{}, 0, artifact.output.size()};
    for (const Section &section : artifact.sections) {
        read = section.name == source.section ? section : read;
    }
    const int first = artifact.lineAt(read.offset);
    const int last = artifact.lineAt(read.offset + std::max<qsizetype>(0, read.length - 1));
    // A single pasted line is taken at face value.
    return (last > first || artifact.note != PastedNote) && source.firstLine <= first
        && source.lastLine + 1 >= last;
}

QVector<Section> sectionsOrWhole(const Artifact &artifact)
{
    if (artifact.sections.isEmpty()) {
        return {{QString(), 0, artifact.output.size()}};
    }
    return artifact.sections;
}

} // namespace gordian
