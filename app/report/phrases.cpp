// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/phrases.h"

#include <QDateTime>
#include <QLocale>
#include <QTranslator>

#include <iterator>

namespace gordian {

namespace {

// In the order of their enumerations.
const char *const kHealths[] = {QT_TRANSLATE_NOOP("report", "healthy"),
                                QT_TRANSLATE_NOOP("report", "degraded"),
                                QT_TRANSLATE_NOOP("report", "failed"), QT_TRANSLATE_NOOP("report", "blocked"),
                                QT_TRANSLATE_NOOP("report", "unknown")};
const char *const kConfidences[] = {QT_TRANSLATE_NOOP("report", "confirmed"),
                                    QT_TRANSLATE_NOOP("report", "likely"),
                                    QT_TRANSLATE_NOOP("report", "possible")};
const char *const kPrecedences[] = {
    "",
    QT_TRANSLATE_NOOP("report", "Ranked lower: the previous cause is more certain."),
    QT_TRANSLATE_NOOP("report",
                      "Ranked lower: the symptom of this cause is explained by a component that is down."),
    QT_TRANSLATE_NOOP("report", "Ranked lower: the previous cause explains more symptoms."),
    QT_TRANSLATE_NOOP("report", "Ranked lower: the previous cause has more evidence."),
    QT_TRANSLATE_NOOP("report", "Ranked lower: this may be a result of the previous, lower-level cause."),
    QT_TRANSLATE_NOOP("report", "Ranked the same as the previous cause.")};
/// %1 is the blocking cause.
const char *const kDismissals[] = {
    QT_TRANSLATE_NOOP("report", "Ruled out: contradicted by the evidence."),
    QT_TRANSLATE_NOOP("report", "Ruled out: the check for this cause did not confirm it."),
    QT_TRANSLATE_NOOP(
        "report",
        "Not reported as a cause: the supporting evidence does not outweigh the conflicting evidence."),
    QT_TRANSLATE_NOOP("report", "Not reported as a cause: none of its symptoms are present."),
    QT_TRANSLATE_NOOP("report", "Not reported as a cause: all its symptoms are explained by %1."),
    QT_TRANSLATE_NOOP(
        "report",
        "Not reported as a cause: %1 is confirmed and takes precedence over other causes on this node."),
    QT_TRANSLATE_NOOP("report", "Already resolved: the errors have stopped.")};
const char *const kReasons[] = {
    "",
    QT_TRANSLATE_NOOP("report", "not collected"),
    QT_TRANSLATE_NOOP("report", "user lacks the required privileges"),
    QT_TRANSLATE_NOOP("report", "required binary is not installed"),
    QT_TRANSLATE_NOOP("report", "command timed out"),
    QT_TRANSLATE_NOOP("report", "not applicable to this node"),
    QT_TRANSLATE_NOOP("report", "output is inconclusive"),
    QT_TRANSLATE_NOOP("report", "a node could not be diagnosed"),
    QT_TRANSLATE_NOOP("report",
                      "skipped: a non-root user could tamper with files that would be read or run as root"),
    QT_TRANSLATE_NOOP("report", "not read: would take too long"),
    QT_TRANSLATE_NOOP("report", "not read: too much data"),
    QT_TRANSLATE_NOOP("report", "only partly read because of a size limit"),
    QT_TRANSLATE_NOOP("report", "a request failed or timed out")};
const char *const kConnectStates[] = {
    QT_TRANSLATE_NOOP("report", "not connected"),      QT_TRANSLATE_NOOP("report", "resolving hostname"),
    QT_TRANSLATE_NOOP("report", "connecting"),         QT_TRANSLATE_NOOP("report", "exchanging keys"),
    QT_TRANSLATE_NOOP("report", "verifying host key"), QT_TRANSLATE_NOOP("report", "authenticating"),
    QT_TRANSLATE_NOOP("report", "logged in"),          QT_TRANSLATE_NOOP("report", "diagnosing"),
    QT_TRANSLATE_NOOP("report", "disconnected"),       QT_TRANSLATE_NOOP("report", "not diagnosed")};
const char *const kPrivileges[] = {
    QT_TRANSLATE_NOOP("report", "root"), QT_TRANSLATE_NOOP("report", "root via sudo"),
    QT_TRANSLATE_NOOP("report", "root via sudo with password"), QT_TRANSLATE_NOOP("report", "non-root user")};
const char *const kTimelineKinds[] = {QT_TRANSLATE_NOOP("report", "started"),
                                      QT_TRANSLATE_NOOP("report", "stopped"),
                                      QT_TRANSLATE_NOOP("report", "restarted"),
                                      QT_TRANSLATE_NOOP("report", "killed"),
                                      QT_TRANSLATE_NOOP("report", "first error"),
                                      QT_TRANSLATE_NOOP("report", "configuration changed"),
                                      QT_TRANSLATE_NOOP("report", "certificate expiry"),
                                      QT_TRANSLATE_NOOP("report", "node booted"),
                                      QT_TRANSLATE_NOOP("report", "diagnosed")};
const char *const kArtifactStates[] = {QT_TRANSLATE_NOOP("report", "completed"),
                                       QT_TRANSLATE_NOOP("report", "timed out"),
                                       QT_TRANSLATE_NOOP("report", "binary not installed"),
                                       QT_TRANSLATE_NOOP("report", "not applicable"),
                                       QT_TRANSLATE_NOOP("report", "insufficient privileges"),
                                       QT_TRANSLATE_NOOP("report", "not run")};
const char *const kRoles[] = {QT_TRANSLATE_NOOP("report", "node"),
                              QT_TRANSLATE_NOOP("report", "control plane"),
                              QT_TRANSLATE_NOOP("report", "worker")};

constexpr qsizetype kMaxFailedNamed = 3;

const char *const kHeadlines[] = {
    QT_TRANSLATE_NOOP("report", "No nodes could be diagnosed"),
    QT_TRANSLATE_NOOP("report", "The completed checks found no issues"),
    QT_TRANSLATE_NOOP("report", "No issues found, but the diagnosis is incomplete"),
    QT_TRANSLATE_NOOP("report", "Running with warnings"),
    QT_TRANSLATE_NOOP("report", "Failure detected; root cause not identified"),
};

} // namespace

struct Phrases::Private {
    QString language;
    QTranslator translator;
    QLocale locale;
};

Phrases::Phrases(const QString &language) : d(std::make_unique<Private>())
{
    const bool russian = language.startsWith(QLatin1String("ru"));
    // Packs may support languages that the application does not.
    d->language = language.isEmpty() ? QStringLiteral("en") : language.left(2);
    d->locale = russian ? QLocale(QLocale::Russian, QLocale::Russia)
                        : QLocale(QLocale::English, QLocale::UnitedStates);
    if (russian) {
        const bool loaded = d->translator.load(QStringLiteral(":/i18n/report_ru.qm"));
        Q_ASSERT_X(loaded, "Phrases", "report_ru.qm is not embedded");
        Q_UNUSED(loaded)
    }
}

Phrases::~Phrases() = default;

QString Phrases::language() const
{
    return d->language;
}

QString Phrases::translate(const char *source) const
{
    const QString translated = d->translator.translate("report", source);
    return translated.isEmpty() ? QString::fromUtf8(source) : translated;
}

QString Phrases::health(Health code) const
{
    return translate(kHealths[static_cast<int>(code)]);
}
QString Phrases::confidence(Confidence code) const
{
    return translate(kConfidences[static_cast<int>(code)]);
}
QString Phrases::connectState(ConnectState code) const
{
    return translate(kConnectStates[static_cast<int>(code)]);
}
QString Phrases::privilege(Privilege code) const
{
    return translate(kPrivileges[static_cast<int>(code)]);
}
QString Phrases::timelineKind(TimelineKind code) const
{
    return translate(kTimelineKinds[static_cast<int>(code)]);
}
QString Phrases::artifactState(ArtifactState code) const
{
    return translate(kArtifactStates[static_cast<int>(code)]);
}
QString Phrases::role(NodeRole code) const
{
    return translate(kRoles[static_cast<int>(code)]);
}

QString Phrases::precedence(Precedence code) const
{
    return translate(kPrecedences[static_cast<int>(code)]);
}

QString Phrases::cycleKind(CycleKind code) const
{
    return code == CycleKind::Real
        ? say(
            QT_TRANSLATE_NOOP("report", "Circular dependency: startup is blocked until the cycle is broken"))
        : say(QT_TRANSLATE_NOOP("report", "Looks like a circular dependency, but is not one"));
}

QString Phrases::dismissal(const DismissedCause &cause) const
{
    const QString words = translate(kDismissals[static_cast<int>(cause.why)]);
    return words.contains(QLatin1String("%1")) ? words.arg(cause.by) : words;
}

QString Phrases::reason(UnknownReason code) const
{
    return code == UnknownReason::None ? QString() : translate(kReasons[static_cast<int>(code)]);
}

QString Phrases::gap(const CoverageGap &gap) const
{
    return gap.place.isEmpty() ? reason(gap.reason) : reason(gap.reason) + QLatin1String(": ") + gap.place;
}

QString Phrases::overall(const Diagnosis &diagnosis) const
{
    QStringList failed;
    for (const GraphVertex &vertex : diagnosis.vertices) {
        if (vertex.health == Health::Failed) {
            failed << vertex.name.in(d->language);
        }
    }
    failed.removeDuplicates();
    if (diagnosis.overall != Overall::Failures || failed.isEmpty()) {
        return translate(kHeadlines[static_cast<int>(diagnosis.overall)]);
    }
    const qsizetype more = failed.size() - kMaxFailedNamed;
    const QString names = failed.mid(0, kMaxFailedNamed).join(QStringLiteral(", "));
    return more > 0 ? say(QT_TRANSLATE_NOOP("report", "Failed: %1 and %2 more. Root cause not identified"))
                          .arg(names)
                          .arg(more)
                    : say(QT_TRANSLATE_NOOP("report", "Failed: %1. Root cause not identified")).arg(names);
}

QString Phrases::reason(const NextProbe &question) const
{
    return (question.wouldConfirm ? say(QT_TRANSLATE_NOOP("report", "Checks: %1"))
                                  : say(QT_TRANSLATE_NOOP("report", "Shows: %1")))
        .arg(question.reason.in(d->language));
}

QString Phrases::unfinished() const
{
    return say(QT_TRANSLATE_NOOP("report", "incomplete: the case was saved before collection finished"));
}

QString Phrases::number(qint64 count) const
{
    return d->locale.toString(count);
}

QString Phrases::bytes(qint64 count) const
{
    if (count < 1024) { // Qt does not inflect the word "bytes"
        return number(count) + QStringLiteral(" B");
    }
    return d->locale.formattedDataSize(count, 1, QLocale::DataSizeIecFormat);
}

QString Phrases::duration(qint64 milliseconds) const
{
    const qint64 seconds = milliseconds / 1000;
    if (milliseconds < 1000) {
        return say(QT_TRANSLATE_NOOP("report", "%1 ms")).arg(milliseconds);
    }
    if (seconds < 60) {
        return say(QT_TRANSLATE_NOOP("report", "%1 s"))
            .arg(d->locale.toString(double(milliseconds) / 1000.0, 'f', milliseconds % 1000 == 0 ? 0 : 1));
    }
    if (seconds < 3600) {
        return seconds % 60 == 0
            ? say(QT_TRANSLATE_NOOP("report", "%1 min")).arg(seconds / 60)
            : say(QT_TRANSLATE_NOOP("report", "%1 min %2 s")).arg(seconds / 60).arg(seconds % 60);
    }
    if (seconds < 48 * 3600) {
        const qint64 minutes = seconds / 60 % 60;
        return minutes == 0
            ? say(QT_TRANSLATE_NOOP("report", "%1 h")).arg(seconds / 3600)
            : say(QT_TRANSLATE_NOOP("report", "%1 h %2 min")).arg(seconds / 3600).arg(minutes);
    }
    return say(QT_TRANSLATE_NOOP("report", "%1 days")).arg(seconds / 86400);
}

QString Phrases::timePoint(const QDateTime &timePoint) const
{
    return timePoint.isValid() ? timePoint.toUTC().toString(QStringLiteral("yyyy-MM-dd HH:mm:ss 'UTC'"))
                               : QString();
}

} // namespace gordian
