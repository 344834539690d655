// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "import/textsorter.h"

#include "core/lists.h"
#include "import/currentstate.h"

#include <algorithm>
#include <utility>

namespace gordian {

namespace {

constexpr qsizetype kMatchedBytes = 4096; // per line; the prefix is enough to identify it
constexpr int kSniffedLines = 40;

/// "[preflight] Running ...", "Error: unknown flag", "server.go:261] ...": command output that resembles a
/// key-value pair or a flow-style list. An INI section header is alone on its line.
bool isProgramOutput(const QByteArray &line)
{
    static const QRegularExpression form(QStringLiteral(
        R"re(^(?:[IWEF]\d{4} \d\d:\d\d|[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d |\s*\[(?:ERROR|WARNING|INFO|FATAL) |\[[a-z][\w/.\-]*\] \S|[\w/.\-]+\.go:\d+\] ?|\{"(?:level|ts|time|log|caller)":|\[ *\d+\.\d+\] |[\w.\-]+\[\d+\]: |(?:[Ee]rror|ERROR|[Ff]atal|FATAL|[Ww]arning|WARNING|panic|curl|cp|mv|mkdir|ls|cat|rm|ssh|sh|bash|kubectl|kubeadm|kubelet|crictl|ctr|containerd|docker|nc|dial tcp|listen tcp)(?: \([^)]*\))?: \S))re"));
    return form.match(QString::fromUtf8(line.left(160))).hasMatch();
}

/// Whether the line could be YAML, TOML, JSON or INI. False for prose, logs and tables.
bool looksStructured(const QByteArray &line)
{
    static const QRegularExpression form(
        QStringLiteral(R"(^\s*([#;\-\[\]{}"']|[\w.\-/"']+\s*[:=](\s|$|\S))|^\s+\S)"));
    // Prompts, not TOML or keys: "[root@cp1 ~]# cat", "cp1:~ # cat".
    static const QRegularExpression prompt(
        QStringLiteral(R"(^(?:\[[\w.-]+@[^\]]+\]|[\w.-]+:[~/]\S* ?)[#$](?: |$))"));
    const QString text = QString::fromUtf8(line.left(kMatchedBytes));
    return text.contains(form) && !text.contains(prompt) && !isProgramOutput(line);
}

bool isBlank(const QByteArray &line)
{
    return line.trimmed().isEmpty();
}

/// Strips group names before combining patterns: two may use the same name.
QString withoutGroupNames(const QString &pattern)
{
    static const QRegularExpression name(QStringLiteral(R"(\(\?P?<[A-Za-z_]\w*>)"));
    return QString(pattern).replace(name, QStringLiteral("(?:"));
}

/// "2024-03-16T01:48:44.801833Z stderr F ...": container output as the kubelet stores it.
bool isContainerOutput(const QByteArray &line)
{
    static const QRegularExpression form(QStringLiteral(R"(^\d{4}-\d\d-\d\dT\S+ std(?:out|err) [FP] )"));
    return form.match(QString::fromUtf8(line.left(80))).hasMatch();
}

/// A fatal error of a process, without timestamp or level: it directly follows the log.
bool isExitMessage(const QByteArray &line)
{
    static const QRegularExpression form(QStringLiteral(
        R"(^(panic: |[Ff]atal (?:\w+ )?error: |runtime: |goroutine \d+ \[|\[signal |unexpected fault address|Error: |Flag --\S+ has been|flag provided but not defined|Usage of ))"));
    return form.match(QString::fromUtf8(line.left(80))).hasMatch();
}

/// A function or its source position in a Go stack trace.
bool isStackFrame(const QByteArray &line)
{
    static const QRegularExpression form(
        QStringLiteral(R"(^\s*(?:created by \S|\S+\(.*\)\s*$|\S+\.(?:go|s):\d+(?: |$)))"));
    return form.match(QString::fromUtf8(line.left(kMatchedBytes))).hasMatch();
}

bool isTableHeader(const QByteArray &line)
{
    static const QRegularExpression form(QStringLiteral(R"(^[A-Z][A-Z]+( +[A-Z][A-Z]*)+\s*$)"));
    return form.match(QString::fromUtf8(line.left(kMatchedBytes))).hasMatch();
}

/// Components share a log format, and RE2 has no lookahead: the group `foreign` marks another one's message.
bool claims(const QRegularExpression &pattern, const QString &line)
{
    const auto match = pattern.match(line);
    return match.hasMatch() && !match.hasCaptured(u"foreign");
}

} // namespace

bool isStructuredSyntax(const QString &syntax)
{
    static const QStringList kinds{QStringLiteral("yaml"), QStringLiteral("toml"), QStringLiteral("json"),
                                   QStringLiteral("ini")};
    return kinds.contains(syntax);
}

TextSorter::TextSorter(const QVector<Probe> &probes)
{
    for (const Probe &probe : probes) {
        if (!probe.recognize.isEmpty()) {
            m_recognizers.append(
                {probe.id, QRegularExpression(probe.recognize), isStructuredSyntax(probe.syntax), {}, true});
        }
    }
    joinPatterns();
    if (!m_any.isValid()) {
        m_recognizers.removeIf([](const Recognizer &each) { return !each.pattern.isValid(); });
        joinPatterns();
    }
}

/// Single patterns are compiled on first use, which most texts avoid.
void TextSorter::joinPatterns()
{
    const QStringList patterns = mapped(m_recognizers, [&](const Recognizer &each) {
        return QStringLiteral("(?:%1)").arg(withoutGroupNames(each.pattern.pattern()));
    });
    m_any.setPattern(patterns.join(QLatin1Char('|')));
}

int TextSorter::recognize(const QByteArray &line)
{
    const QString text = QString::fromUtf8(line.left(kMatchedBytes));
    if (m_last >= 0 && claims(m_recognizers.at(m_last).pattern, text)) {
        return m_last;
    }
    if (m_any.isValid() && !m_any.match(text).hasMatch()) {
        return -1;
    }
    for (int i = 0; i < m_recognizers.size(); ++i) {
        if (claims(m_recognizers.at(i).pattern, text)) {
            m_last = i;
            return i;
        }
    }
    return -1;
}

void TextSorter::add(const QByteArray &text)
{
    m_last = -1;
    QVector<Line> lines;
    const QList<QByteArray> all = text.split('\n');
    const QVector<bool> isCurrent = showsCurrentState(all, isProgramOutput);
    for (const QByteArray &raw : all) {
        const bool isInEffect = isCurrent.at(lines.size());
        Line line{raw.endsWith('\r') ? raw.chopped(1) : raw, -1};
        line.owner =
            !isInEffect || isBlank(line.bytes) || m_recognizers.isEmpty() ? -1 : recognize(line.bytes);
        lines.append(line);
    }
    if (!lines.isEmpty() && lines.constLast().bytes.isEmpty()) {
        lines.removeLast();
    }
    const int file = ownerOfDocument(lines);
    const int whole = file >= 0 ? file : ownerOfTable(lines);
    if (whole >= 0) {
        for (Line &line : lines) {
            line.owner = whole;
        }
    } else {
        followCommands(lines);
        keepRecordsIntact(lines);
        keepStackTracesIntact(lines);
        extendBlocks(lines);
        attachNeighbors(lines);
    }
    probeBucket(lines, whole >= 0);
}

/// Text that starts like a file of one syntax and has no log or table is treated as one file.
int TextSorter::ownerOfDocument(const QVector<Line> &lines) const
{
    // Single settings, as grep prints them, may come from several files.
    const auto isRecognized = [](const Line &line) {
        const QByteArray text = line.bytes.trimmed();
        return line.owner >= 0 || text.isEmpty() || text.startsWith('#') || text.contains(" = ");
    };
    const bool areSettings = std::ranges::all_of(lines, isRecognized);
    int seen = 0;
    int owner = -1;
    for (const Line &line : lines) {
        if (isBlank(line.bytes)) {
            continue;
        }
        const bool foreign = line.owner >= 0
            && (!isStructured(line.owner) || (areSettings && owner >= 0 && line.owner != owner));
        if (++seen <= kSniffedLines && (foreign || (line.owner < 0 && !looksStructured(line.bytes)))) {
            return -1;
        }
        if (seen > kSniffedLines
            && ((foreign && !line.bytes.startsWith(' ')) || isProgramOutput(line.bytes))) {
            return -1;
        }
        if (owner < 0 && isStructured(line.owner)) {
            owner = line.owner;
        }
    }
    return owner;
}

/// Likewise a table with its header and no lines from another command.
int TextSorter::ownerOfTable(const QVector<Line> &lines) const
{
    static const QRegularExpression head(QStringLiteral(
        R"(^(?:[A-Z][A-Z]+(?: +[A-Z][A-Z]*)+|(?:Netid +)?State +Recv-Q .*|Filesystem +.*Mounted on|\*(?:filter|nat|mangle|raw)|# Generated by ip6?tables-\S*save.*|-P INPUT \w+)\s*$)"));
    static const QRegularExpression frame(QStringLiteral(
        R"(^(?:#.*|COMMIT|-[PN] \S+.*|\*[a-z]+|:[\w-]+ \S+ \[\d+:\d+\]|Chain \S+ \(.*\)|)"
        R"( *(?:pkts +bytes +)?target +prot +opt .*|(?: *\d+[KMG]? +\d+[KMG]?)? +\S+ +\S+ +-- .*)\s*$)"));
    const auto first =
        std::find_if(lines.cbegin(), lines.cend(), [](const Line &line) { return !isBlank(line.bytes); });
    if (first == lines.cend()
        || !head.match(QString::fromUtf8(first->bytes.left(kMatchedBytes))).hasMatch()) {
        return -1;
    }
    int owner = -1;
    for (auto line = first; line != lines.cend(); ++line) {
        const bool isOther = line->owner < 0 && line != first && !isBlank(line->bytes)
            && !frame.match(QString::fromUtf8(line->bytes.left(kMatchedBytes))).hasMatch();
        if (isOther || (owner >= 0 && line->owner >= 0 && line->owner != owner)) {
            return -1;
        }
        owner = line->owner >= 0 ? line->owner : owner;
    }
    return owner;
}

/// All Kubernetes components log alike: only the preceding command identifies the log.
void TextSorter::followCommands(QVector<Line> &lines)
{
    static const QRegularExpression logs(
        QStringLiteral(R"(\b(?:kubectl|k|crictl|docker|nerdctl) [^|]*?\blogs ([^|]+))"));
    // The next prompt, or an error from kubectl itself.
    static const QRegularExpression prompt(
        QStringLiteral(R"(^(?:\[[^\]]*\]|\S*) ?[$#%>] |^[^\x00-\x7f]|^error: |^Error from server)"));
    static const QRegularExpression container(QStringLiteral(R"(\b[0-9a-f]{3,64}\b)"));
    constexpr qsizetype kRowsAbove = 200;
    int owner = -1;
    for (qsizetype i = 0; i < lines.size(); ++i) {
        Line &line = lines[i];
        if (owner < 0 && (line.owner >= 0 || !line.bytes.contains("logs "))) {
            continue;
        }
        const QString text = QString::fromUtf8(line.bytes.left(kMatchedBytes));
        if (const auto command = logs.match(text); line.owner < 0 && command.hasMatch()) {
            QByteArray names = command.captured(1).toUtf8();
            const QByteArray id = container.match(command.captured(1)).captured().left(12).toUtf8();
            for (qsizetype row = std::max<qsizetype>(0, i - kRowsAbove); row < i && !id.isEmpty(); ++row) {
                names += lines.at(row).bytes.startsWith(id) ? ' ' + lines.at(row).bytes : QByteArray();
            }
            // `tail` header for that pod's log.
            owner = recognize("==> /" + names.simplified().replace(' ', '/') + "/ <==");
        } else if (isBlank(line.bytes) || text.contains(prompt)) {
            owner = -1;
        } else if (owner >= 0 && (isProgramOutput(line.bytes) || isExitMessage(line.bytes))) {
            line.owner = owner;
        }
    }
}

/// "... returned 500:" and the response below it, mid-log: this is past state, not current state.
void TextSorter::keepRecordsIntact(QVector<Line> &lines) const
{
    for (qsizetype i = 0; i + 1 < lines.size(); ++i) {
        const Line &record = lines.at(i);
        const int quoted = lines.at(i + 1).owner;
        if (record.owner < 0 || quoted < 0 || quoted == record.owner || isStructured(record.owner)
            || !(record.bytes.trimmed().endsWith(':') || record.bytes.contains(" check failed: "))
            || !isProgramOutput(record.bytes) || isProgramOutput(lines.at(i + 1).bytes)) {
            continue;
        }
        qsizetype end = i + 1;
        while (end < lines.size() && !isBlank(lines.at(end).bytes) && !isProgramOutput(lines.at(end).bytes)) {
            ++end;
        }
        for (const int owner = record.owner; end < lines.size() && i + 1 < end; ++i) {
            lines[i + 1].owner = owner;
        }
    }
}

/// A panic often comes from a library that several programs share. Only the callers tell which one crashed,
/// so the trace and its message go with the outermost frame that a probe recognizes.
void TextSorter::keepStackTracesIntact(QVector<Line> &lines) const
{
    constexpr qsizetype kMaxGap = 3; // lines: a blank one on each side of "..." or of a remark
    for (qsizetype first = 0; first < lines.size(); ++first) {
        int owner = -1;
        qsizetype end = first;
        bool hasFrames = false;
        for (qsizetype i = first; i < lines.size() && i <= end + kMaxGap; ++i) {
            const Line &line = lines.at(i);
            if (isStackFrame(line.bytes)) {
                hasFrames = true;
                owner = line.owner >= 0 && !isStructured(line.owner) ? line.owner : owner;
                end = i + 1;
            } else if (line.bytes.startsWith("goroutine ")
                       || (!hasFrames && isExitMessage(line.bytes.trimmed()))) {
                end = i + 1;
            } else if (i == first || line.owner >= 0 || isProgramOutput(line.bytes)
                       || isExitMessage(line.bytes.trimmed())) {
                break;
            }
        }
        for (qsizetype i = first; i < end && owner >= 0; ++i) {
            lines[i].owner = owner;
        }
        first = std::max(first, end - 1);
    }
}

/// A structured line claims adjacent lines that look like the same file.
void TextSorter::extendBlocks(QVector<Line> &lines) const
{
    const auto belongs = [](const Line &line) {
        return line.owner < 0 && !isBlank(line.bytes) && looksStructured(line.bytes);
    };
    for (qsizetype i = 0; i < lines.size(); ++i) {
        const int owner = lines.at(i).owner;
        if (!isStructured(owner)) {
            continue;
        }
        for (qsizetype before = i - 1; before >= 0 && belongs(lines.at(before)); --before) {
            lines[before].owner = owner;
        }
        for (qsizetype after = i + 1; after < lines.size() && belongs(lines.at(after)); ++after) {
            lines[after].owner = owner;
        }
    }
}

/// Table headers, indented continuations of log records and stray container log lines (a panic, an unknown
/// flag) belong to their neighbors.
void TextSorter::attachNeighbors(QVector<Line> &lines) const
{
    for (qsizetype i = 0; i < lines.size(); ++i) {
        Line &line = lines[i];
        if (line.owner >= 0 || isBlank(line.bytes)) {
            continue;
        }
        if (i + 1 < lines.size() && lines.at(i + 1).owner >= 0 && isTableHeader(line.bytes)) {
            line.owner = lines.at(i + 1).owner;
        } else if (i > 0 && lines.at(i - 1).owner >= 0
                   && (line.bytes.startsWith(' ') || line.bytes.startsWith('\t')
                       || isContainerOutput(line.bytes)
                       || (!isStructured(lines.at(i - 1).owner) && isExitMessage(line.bytes)))) {
            line.owner = lines.at(i - 1).owner;
        }
    }
}

void TextSorter::probeBucket(const QVector<Line> &lines, bool isWhole)
{
    for (qsizetype i = 0; i < lines.size();) {
        const int owner = lines.at(i).owner;
        QByteArray run;
        for (; i < lines.size() && lines.at(i).owner == owner; ++i) {
            run += lines.at(i).bytes + '\n';
        }
        QVector<QByteArray> &pieces = owner < 0 ? m_rest : m_recognizers[owner].pieces;
        if (owner >= 0) {
            m_recognizers[owner].isWhole &= isWhole;
        }
        if (isStructured(owner) || pieces.isEmpty()) {
            pieces.append(run);
        } else {
            pieces.last() += run;
        }
    }
}

QVector<TextSorter::ProbeBucket> TextSorter::probeBuckets() const
{
    QVector<ProbeBucket> found;
    for (const Recognizer &recognizer : m_recognizers) {
        if (!recognizer.pieces.isEmpty()) {
            found.append({recognizer.probe, recognizer.pieces, recognizer.isWhole});
        }
    }
    const bool onlyBlank = std::all_of(m_rest.cbegin(), m_rest.cend(), isBlank);
    if (!onlyBlank) {
        found.append({QStringLiteral("pasted.text"), m_rest, false});
    }
    return found;
}

} // namespace gordian
