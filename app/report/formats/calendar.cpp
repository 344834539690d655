// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "report/formats/calendar.h"
#include "core/overallhealth.h"
#include "overview/overview.h"
#include "report/reportcontext.h"

#include <QCryptographicHash>
#include <QRegularExpression>
#include <QSet>

using namespace Qt::StringLiterals;

namespace gordian {

namespace {

/// RFC 5545, section 3.3.11. A node must not be able to add properties.
QString calendarText(QString text)
{
    static const QRegularExpression special(uR"(([\\;,]))"_s);
    static const QRegularExpression control(uR"([\x00-\x1f\x7f])"_s);
    return text.replace(control, u" "_s).replace(special, uR"(\\1)"_s);
}

/// Section 3.1: at most 75 bytes per line, without splitting a character.
QByteArray foldedLine(const QString &line)
{
    constexpr qsizetype kFoldAt = 71;
    QByteArray folded;
    qsizetype length = 0;
    for (const char byte : line.toUtf8()) {
        if (++length > kFoldAt && (uchar(byte) & 0xc0U) != 0x80U) {
            folded += "\r\n ";
            length = 2;
        }
        folded += byte;
    }
    return folded + "\r\n";
}

bool mayLackCertificates(const Diagnosis &diagnosis)
{
    const auto isUnchecked = [](const PreflightItem &item) { return item.finding.health == Health::Unknown; };
    return hasRelevantGaps(diagnosis.coverage)
        || (diagnosis.preflight && std::ranges::any_of(diagnosis.preflight->items, isUnchecked));
}

/// The calendar is read long after the check's own output, so each event states a gap in the coverage.
QString eventDescription(const CertificateExpiry &certificate, bool isPartial, const ReportContext &context)
{
    QStringList lines{certificate.name};
    if (!certificate.renewal.isEmpty()) {
        lines << u"%1: %2"_s.arg(context.say("Renewed by"), context.in(certificate.renewal));
    }
    if (isPartial) {
        lines << context.say(
            QT_TRANSLATE_NOOP("report", "The check was incomplete: other certificates may expire earlier."));
    }
    std::ranges::transform(lines, lines.begin(), calendarText);
    return lines.join(uR"(\n)");
}

} // namespace

QByteArray renderCalendar(const ReportInput &input, const ReportOptions &options)
{
    const ReportContext context(input, options);
    const ClusterOverview overview = overviewOf(input.investigated, input.diagnosis, input.knowledge);
    const auto stamp = [](const QDateTime &time) { return time.toUTC().toString(u"yyyyMMdd'T'HHmmss'Z'"); };
    QStringList lines{u"BEGIN:VCALENDAR"_s, u"VERSION:2.0"_s, u"PRODID:-//Gordian//Certificate expiry//EN"_s};
    const bool isPartial = mayLackCertificates(input.diagnosis);
    QSet<QString> events;
    for (const CertificateExpiry &each : overview.allCertificates) {
        const QString key = QStringList{input.investigated.title, each.source.node, each.groupId}.join(u'/');
        if (events.contains(key)) {
            continue;
        }
        events.insert(key);
        const QString summary =
            calendarText(context.say(QT_TRANSLATE_NOOP("report", "Certificate expires on %1: %2"))
                             .arg(u"%1 %2"_s.arg(input.investigated.title, each.nodeName).trimmed(),
                                  context.in(each.group)));
        lines << u"BEGIN:VEVENT"_s
              << u"UID:"_s
                + QString::fromLatin1(
                     QCryptographicHash::hash(key.toUtf8(), QCryptographicHash::Sha256).toHex())
              << u"DTSTAMP:"_s + stamp(overview.snapshot.time) << u"DTSTART:"_s + stamp(each.time)
              << u"SEQUENCE:%1"_s.arg(overview.snapshot.time.toSecsSinceEpoch() / 60)
              << u"SUMMARY:"_s + summary << u"DESCRIPTION:"_s + eventDescription(each, isPartial, context)
              << u"BEGIN:VALARM"_s << u"ACTION:DISPLAY"_s << u"DESCRIPTION:"_s + summary
              << u"TRIGGER:-P%1D"_s.arg(kCertificateWarningDays) << u"END:VALARM"_s << u"END:VEVENT"_s;
    }
    if (events.isEmpty()) {
        return {};
    }
    QByteArray calendar;
    for (const QString &line : lines << u"END:VCALENDAR"_s) {
        calendar += foldedLine(line);
    }
    return calendar;
}

} // namespace gordian
