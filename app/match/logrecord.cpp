// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "match/logrecord.h"

#include "core/json.h"
#include "match/signaturepatterns.h"

#include <QRegularExpression>

#include <re2/re2.h>

#include <array>
#include <optional>

namespace gordian {

namespace {

using re2::StringPiece;
using Severity = LogRecord::Severity;

QString unescaped(StringPiece piece)
{
    QString text = QString::fromUtf8(piece.data(), qsizetype(piece.size()));
    return text.replace(QLatin1String("\\n"), QLatin1String(" "))
        .replace(QLatin1String("\\t"), QLatin1String(" "))
        .remove(QLatin1Char('\\'))
        .simplified();
}

Severity severityOf(StringPiece level)
{
    switch (QChar::toUpper(char32_t(level[0]))) {
    case 'W':
        return Severity::Warning;
    case 'E':
        return Severity::Error;
    case 'F':
    case 'C':
    case 'P':
        return Severity::Fatal;
    default:
        return Severity::Info;
    }
}

/// The message and error of a structured record; a pager may have cut off the closing quote. zap's console
/// format, which Talos and controllers use, has the fields in JSON after the message.
QString messageOf(StringPiece body)
{
    static const RE2 message(
        R"re((?:^|\bmsg=|"(?:msg|message)": ?)"((?:[^"\\]|\\.)*)(?:"(?:$|[,}]| +[\w.-]+=| \.\.\. )|$))re",
        lineOptions());
    static const RE2 beforeFields(R"re(^([^{}"]+?)\s+\{"\w+": )re", lineOptions());
    static const RE2 error(R"re((?:\berr(?:or)?=|"err(?:or)?": ?)"((?:[^"\\]|\\.)*))re", lineOptions());
    StringPiece what;
    StringPiece why;
    const bool hasMessage = RE2::PartialMatch(body, message, &what);
    if (!RE2::PartialMatch(body, error, &why)) {
        return unescaped(hasMessage ? what : body);
    }
    return hasMessage || RE2::PartialMatch(body, beforeFields, &what)
        ? unescaped(what) + QLatin1String(": ") + unescaped(why)
        : unescaped(body);
}

/// The line in a record of `journalctl -o json`, or of Docker's json-file driver.
std::optional<QByteArray> unwrapJsonLine(StringPiece text)
{
    if (!text.starts_with("{\"log\":")
        && !(text.starts_with("{") && text.find("\"MESSAGE\":") != StringPiece::npos)) {
        return std::nullopt;
    }
    const Json record = parseJsonObject(QByteArray(text.data(), qsizetype(text.size()))).value_or(Json());
    const QString line = textAt(record, "log") + textAt(record, "MESSAGE");
    return line.isEmpty() ? std::nullopt : std::optional(line.trimmed().toUtf8());
}

/// k0s wraps each line from its child processes in its own info-level record.
std::optional<QByteArray> unwrapK0sLine(StringPiece text)
{
    static const RE2 form(R"re(time="[^"]*" level=info msg="(.*)" component=[\w-]+ stream=std\w+\s*)re",
                          lineOptions());
    static const RE2 onTerminal(
        R"re(INFO\[[^\]]*\] ([IWEF]\d{4} .*?) +component=[\w-]+(?: stream=\w+)?\s*)re", lineOptions());
    StringPiece inner;
    if (text.starts_with("INFO[") && RE2::FullMatch(text, onTerminal, &inner)) {
        return QByteArray(inner.data(), qsizetype(inner.size()));
    }
    if (!text.ends_with("stream=stderr") || !RE2::FullMatch(text, form, &inner)) {
        return std::nullopt;
    }
    QByteArray line;
    for (size_t i = 0; i < inner.size(); ++i) {
        const bool isEscape =
            inner[i] == '\\' && i + 1 < inner.size() && inner[i + 1] != 'n' && inner[i + 1] != 't';
        line += inner[isEscape ? ++i : i];
    }
    return line;
}

/// k3s and RKE2 log repeated startup failures at info level.
bool indicatesFailure(StringPiece body)
{
    return body.starts_with("msg=\"Failed to ") || body.starts_with("msg=\"Waiting to retrieve ");
}

/// In any order of its keys. Kubernetes' own JSON format has no level: only a line that is no error has "v".
std::optional<Severity> severityOfJson(StringPiece text)
{
    static const RE2 level(R"re("(?:level|severity)": ?"(\w+)")re", lineOptions());
    static const RE2 verbosity(R"re("v": ?\d)re", lineOptions());
    if (!text.starts_with("{\"")) {
        return std::nullopt;
    }
    if (StringPiece name; RE2::PartialMatch(text, level, &name)) {
        return severityOf(name);
    }
    if (text.find("\"caller\":") == StringPiece::npos || text.find("\"msg\":") == StringPiece::npos) {
        return std::nullopt;
    }
    return RE2::PartialMatch(text, verbosity) ? Severity::Info : Severity::Error;
}

bool readLevelled(StringPiece text, InfoMessages info, LogRecord &record)
{
    static const std::array<RE2, 5> forms{
        RE2(R"re(([IWEF])\d{4} \d\d:\d\d[^\]]*\] ?)re", lineOptions()),
        RE2(R"re((?:(?:time|ts|caller)=(?:"[^"]*"|\S+) ){0,2}level=(\w+) )re", lineOptions()),
        RE2(R"re(\d[\d.:TZe+-]+\s+(DEBUG|INFO|WARN|ERROR|FATAL|PANIC)\s+)re", lineOptions()),
        RE2(R"re([\d-]+ [\d:.]+ ([CDEINW]) \| )re", lineOptions()),
        RE2(R"re((?:\S*\d [\d:.]+ )?\[?(DEBUG?|INFO|WARN(?:ING)?|ERROR?|FATAL?|PANIC)(?:\]?\[[\d :.TZ+-]+\]|[\]:]) +(?:\S+\.go \d+: )?)re",
            lineOptions())};
    std::optional<Severity> severity = severityOfJson(text);
    for (auto form = forms.cbegin(); !severity && form != forms.cend(); ++form) {
        if (StringPiece level; RE2::Consume(&text, *form, &level)) {
            severity = severityOf(level);
        }
    }
    if (!severity) {
        return false;
    }
    record.severity = severity == Severity::Info && indicatesFailure(text) ? Severity::Warning : *severity;
    if (record.severity != Severity::Info || info == InfoMessages::Kept) {
        record.message = messageOf(text);
    }
    return true;
}

/// Parses a warning of the last few minutes from `describe`, `get events` or our probe.
bool readEvent(StringPiece text, LogRecord &record)
{
    static const std::array<RE2, 3> forms{
        RE2(R"re(^\s*Warning +(\w+) +(?:\d+s|[0-5]m\w*) +(?:\(x[^)]*\) +)?\S+ +(.*))re", lineOptions()),
        RE2(R"re(^(?:\S+ +)?(?:\d+s|[0-5]m\w*) +(?:\(x[^)]*\) +)?Warning +(\w+) +(.*))re", lineOptions()),
        RE2(R"re(^\d{4}-\S+Z \S*/\S+ ([A-Z]\w+) (.*?)(?: \(x\d*\))?$)re", lineOptions())};
    static const RE2 count(R"re(\(x(\d{1,8})(?: over \w+)?\))re", lineOptions());
    if (static const RE2 normal(R"re((?:^| )Normal  +[A-Z])re", lineOptions());
        RE2::PartialMatch(text, normal)) {
        record = {Severity::Info, {}, {}, true, 1};
        return true;
    }
    for (const RE2 &form : forms) {
        if (StringPiece reason, message; RE2::PartialMatch(text, form, &reason, &message)) {
            record = {
                Severity::Error, {}, unescaped(reason) + QLatin1String(": ") + unescaped(message), true, 1};
            RE2::PartialMatch(text, count, &record.repeats);
            return true;
        }
    }
    return false;
}

void readUnstructured(StringPiece text, LogRecord &record)
{
    static const RE2 trace(
        R"re(^\s|^\S*$|^goroutine \d|^created by |^\S+\(.*\)$|^\[signal |^\w+ +0x|^PC=0x|^Flag \S+ has been deprecated|[Ff]lags:$|^Usage|^Trace\[|^-- |^==> |^Use ")re",
        lineOptions());
    static const RE2 fatal(
        R"re(^(?:Error: |panic: |[Ff]atal (?:\w+ )?error: |flag provided but not defined|invalid value "|error execution phase))re",
        lineOptions());
    if (!RE2::PartialMatch(text, trace)) {
        record.severity = RE2::PartialMatch(text, fatal) ? Severity::Fatal : Severity::Bare;
        const bool hasError =
            text.find(" err=\"") != StringPiece::npos || text.find("\"error\": \"") != StringPiece::npos;
        record.message = hasError ? messageOf(text) : unescaped(text);
    }
}

} // namespace

LogRecord logRecord(QByteArrayView line, InfoMessages info)
{
    static const RE2 prefix(
        R"re(\S+ std(?:out|err) [FP] ?|(?:(?:\w{3} +\d+ [\d:.]+|\d{4}-\S+| ?) ?[\w.-]+ )?([\w.()-]+)\[\d+\]: ?|\w{3} +\d+ [\d:.]+ \S+ ([\w.-]+): ?)re",
        lineOptions());
    StringPiece text(line.data(), std::size_t(line.size()));
    LogRecord record;
    StringPiece numbered;
    StringPiece unnumbered;
    const bool hasPrefix = RE2::Consume(&text, prefix, &numbered, &unnumbered);
    record.program = unescaped(numbered.empty() ? unnumbered : numbered);
    // journalctl -o cat leaves the name out.
    if (static const RE2 unitFileLine(R"re(^[\w@.-]+\.service: )re", lineOptions());
        !hasPrefix && RE2::PartialMatch(text, unitFileLine)) {
        record.program = QStringLiteral("systemd");
    }
    const std::optional<QByteArray> inner =
        text.starts_with("{") ? unwrapJsonLine(text) : unwrapK0sLine(text);
    if (inner) {
        text = StringPiece(inner->constData(), std::size_t(inner->size()));
    }
    if (!readLevelled(text, info, record) && (hasPrefix || !readEvent(text, record))) {
        readUnstructured(text, record);
    }
    // Since 1.23, Kubernetes binaries exit with a plain error (component-base/cli/run.go).
    if (const QLatin1String leaving("command failed: "); record.message.startsWith(leaving)) {
        record.message.remove(0, leaving.size());
        record.severity = Severity::Fatal;
    }
    // kubelet.go exits after these two; since 1.21 it only logs an error.
    if (record.message.startsWith(QLatin1String("Failed to start ContainerManager"))
        || record.message.startsWith(QLatin1String("Failed to start cAdvisor"))) {
        record.severity = Severity::Fatal;
    }
    return record;
}

QString shortenMessage(QString message)
{
    static const QRegularExpression idle(QStringLiteral(
        R"(\?\w+=[^\s"]*|\S+\.go:\d+: | "?[0-9a-f]{64}"?|rpc error: code = Unknown desc = |^Error: |(?: no new claims to deallocate,)? preemption: .*)"));
    message.remove(idle).replace(QLatin1String("\\\""), QLatin1String("\""));
    constexpr qsizetype kTargetLength = 130;
    constexpr qsizetype kMinUsefulLength = 70;
    constexpr qsizetype kLengthLimit = 220;
    for (qsizetype colon = message.indexOf(u": ");
         colon >= 0 && message.size() > kTargetLength && message.size() - colon > kMinUsefulLength
         && message.first(colon).count(u'{') == message.first(colon).count(u'}')
         && message.at(colon + 2) != u'"'; // a value is useless without its name
         colon = message.indexOf(u": ")) {
        message.remove(0, colon + 2);
    }
    return message.size() <= kLengthLimit
        ? message
        : message.left(kLengthLimit - kTargetLength) + QStringLiteral(" … ") + message.right(kTargetLength);
}

} // namespace gordian
