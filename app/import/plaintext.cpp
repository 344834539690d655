// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "import/plaintext.h"

#include "import/wrappedlines.h"

#include <QList>
#include <QRegularExpression>

#include <algorithm>
#include <array>
#include <utility>

namespace gordian {

namespace {

/// Line numbers and wrapping occur in posts, not in multi-megabyte files.
constexpr qsizetype kMaxPasteBytes = qsizetype(4) * 1024 * 1024;
constexpr int kMinNumberedLines = 4;

using Spelling = std::pair<const char *, const char *>;

/// Characters substituted by editors, chats and web pages, and their originals.
constexpr std::array<Spelling, 9> kCharacters{{{"\xE2\x80\x9C", "\""},
                                               {"\xE2\x80\x9D", "\""},
                                               {"\xE2\x80\x9E", "\""},
                                               {"\xE2\x80\x98", "'"},
                                               {"\xE2\x80\x99", "'"},
                                               {"\xC2\xA0", " "},
                                               {"\xE2\x80\x8B", ""},
                                               {"\xEF\xBB\xBF", ""},
                                               {"\r\n", "\n"}}};

/// `&amp;` last: its result could start another entity.
constexpr std::array<Spelling, 10> kEntities{{{"&gt;", ">"},
                                              {"&lt;", "<"},
                                              {"&quot;", "\""},
                                              {"&#34;", "\""},
                                              {"&#39;", "'"},
                                              {"&#x27;", "'"},
                                              {"&apos;", "'"},
                                              {"&nbsp;", " "},
                                              {"&#x2F;", "/"},
                                              {"&amp;", "&"}}};

template <std::size_t Count>
void applyReplacements(QByteArray &text, const std::array<Spelling, Count> &spellings)
{
    for (const auto &[foreign, plain] : spellings) {
        text.replace(foreign, plain);
    }
}

void replaceAll(QByteArray &text, const QRegularExpression &form, const QString &by)
{
    QString changed = QString::fromUtf8(text);
    changed.replace(form, by);
    text = changed.toUtf8();
}

/// Colors and cursor movements: raw, as `less` shows them (`ESC[31m`, `^[[31m`) and as rsyslog writes them
/// (`#033[31m`).
void dropColors(QByteArray &text)
{
    if (text.contains('\x1b') || text.contains("^[[") || text.contains("#033[") || text.contains("ESC[")) {
        static const QRegularExpression color(
            QStringLiteral(R"((?:\x1b|\^\[|#033|ESC)\[[0-9;?]*[A-Za-z]|\x1b\][^\x07\n]*\x07)"));
        replaceAll(text, color, QString());
    }
}

/// Editors autocorrect two hyphens to one dash: "unknown flag: –network-plugin".
void restoreHyphens(QByteArray &text)
{
    if (text.contains("\xE2\x80\x93") || text.contains("\xE2\x80\x94")) {
        static const QRegularExpression dash(QStringLiteral("(?<=^|[\\s\"'=(\\[])[\u2013\u2014](?=[a-z])"),
                                             QRegularExpression::MultilineOption);
        replaceAll(text, dash, QStringLiteral("--"));
    }
}

/// Strips "> " of email and Markdown, but not from curl -v request lines.
QByteArray withoutQuoting(const QByteArray &line)
{
    static const QRegularExpression marks(QStringLiteral(
        R"(^ {0,3}(?:> ?)++(?!(?:CONNECT|GET|POST|PUT|PATCH|DELETE|HEAD) |[A-Z][\w-]+: \S|$))"));
    if (!line.left(8).contains('>')) {
        return line;
    }
    const auto hit = marks.match(QString::fromUtf8(line.left(80)));
    return hit.hasMatch() ? line.mid(hit.capturedLength()) : line;
}

/// A line set in bold or as code.
QByteArray withoutMarkdown(const QByteArray &line)
{
    if (line.startsWith("**") && line.size() > 4) {
        return line.endsWith("**") ? line.mid(2, line.size() - 4) : line.mid(2);
    }
    const bool code =
        line.size() > 2 && line.startsWith('`') && line.endsWith('`') && !line.startsWith("```");
    return code ? line.mid(1, line.size() - 2) : line;
}

bool isFence(const QByteArray &line)
{
    return line.startsWith("```") && line.size() < 20 && !line.contains(' ');
}

/// journalctl's month (strftime %b) in non-English locales.
QByteArray withEnglishMonth(const QByteArray &line)
{
    static const QRegularExpression stamp(
        QStringLiteral(R"(^\s*(\d{1,2}月|\p{L}{3,5})\.?( +\d{1,2} \d\d:\d\d:\d\d ))"),
        QRegularExpression::UseUnicodePropertiesOption);
    static const std::array<QString, 12> months{QStringLiteral(" янв jän janv ene gen stycz 1月 "),
                                                QStringLiteral(" фев févr fev luty 2月 "),
                                                QStringLiteral(" мар mär mars märz marca 3月 "),
                                                QStringLiteral(" апр avril abr kwi 4月 "),
                                                QStringLiteral(" май мая mai mag maj 5月 "),
                                                QStringLiteral(" июн juin giu cze 6月 "),
                                                QStringLiteral(" июл juil lug lip 7月 "),
                                                QStringLiteral(" авг août ago sie 8月 "),
                                                QStringLiteral(" сен сент sept set wrz 9月 "),
                                                QStringLiteral(" окт okt ott out paź 10月 "),
                                                QStringLiteral(" ноя нояб lis 11月 "),
                                                QStringLiteral(" дек dez déc dic gru 12月 ")};
    static const char *const english[] = {"Jan", "Feb", "Mar", "Apr", "May", "Jun",
                                          "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"};
    const auto hit = stamp.match(QString::fromUtf8(line.left(60)));
    if (!hit.hasMatch()) {
        return line;
    }
    const QString named = QLatin1Char(' ') + hit.captured(1).toLower() + QLatin1Char(' ');
    for (std::size_t month = 0; month < months.size(); ++month) {
        if (months.at(month).contains(named)) {
            return english[month] + hit.captured(2).toUtf8() + line.mid(hit.captured(0).toUtf8().size());
        }
    }
    return line;
}

/// "Status: ● kubelet.service - ...", as scripts and forms label what systemctl printed.
QByteArray withoutLabel(const QByteArray &line)
{
    static const QRegularExpression label(QStringLiteral(R"(^[A-Za-z ]{1,20}: +(?=\S \S+\.service - ))"));
    return line.contains(".service - ") ? QString::fromUtf8(line).remove(label).toUtf8() : line;
}

/// Ansible prints a command's whole output as one JSON string.
QByteArray expandAnsibleResult(QByteArray line)
{
    const bool isResult = line.left(200).contains("! => {") || line.left(40).contains("\"stderr\": \"")
        || line.left(40).contains("\"stdout\": \"");
    return isResult && !line.endsWith("...ignoring")
        ? line.replace("\\n", "\n").replace("\\t", "\t").replace("\\\"", "\"")
        : line;
}

QByteArray plainLine(const QByteArray &line)
{
    QByteArray plain = withEnglishMonth(withoutLabel(withoutMarkdown(withoutQuoting(line))));
    if (plain.endsWith("\xE2\x80\xA6")) {
        plain.chop(3);
    }
    return expandAnsibleResult(plain);
}

/// Offset of the text after a line number; stores the number in \a number.
qsizetype skipLineNumber(const QByteArray &line, int &number)
{
    static const QRegularExpression form(QStringLiteral(R"(^\s*(\d{1,5})(?:\t|\s?[|:.)]\s?| {1,3}|$))"));
    const auto hit = form.match(QString::fromLatin1(line.left(16)));
    number = hit.hasMatch() ? hit.captured(1).toInt() : -1;
    return hit.hasMatch() ? hit.capturedLength() : -1;
}

/// Strips consecutive line numbers. `ip link` and `iptables --line-numbers` also number their lines.
void dropLineNumbers(QList<QByteArray> &lines)
{
    int last = -1;
    int numbered = 0;
    for (const QByteArray &line : std::as_const(lines)) {
        int number = -1;
        if (line.trimmed().isEmpty()) {
            continue;
        }
        if (skipLineNumber(line, number) < 0 || (last >= 0 && number != last + 1) || line.contains(" mtu ")
            || line.contains(" inet") || line.contains("  all  ")) {
            return;
        }
        last = number;
        ++numbered;
    }
    // The form of `cat -n` is clear even in a single line.
    const bool isFromCat = !lines.isEmpty() && lines.first().startsWith("     1\t");
    if (numbered < kMinNumberedLines && !isFromCat) {
        return;
    }
    for (QByteArray &line : lines) {
        int number = -1;
        line = line.mid(std::max<qsizetype>(0, skipLineNumber(line, number)));
    }
}

/// `df -i` rows look like `df` rows, so add the label that they have in probe output.
void labelInodes(QList<QByteArray> &lines)
{
    static const QRegularExpression row(QStringLiteral(R"(^\S+(?: +\d\S*){3} +(?:\d+%|-) +(/.*)$)"));
    bool isInTable = false;
    for (QByteArray &line : lines) {
        const auto hit = isInTable ? row.match(QString::fromUtf8(line)) : QRegularExpressionMatch();
        isInTable = hit.hasMatch() || (line.startsWith("Filesystem ") && line.contains(" IUse% "));
        if (hit.hasMatch()) {
            line.prepend("inodes " + hit.captured(1).toUtf8() + ": ");
        }
    }
}

/// Ansible says on a line of its own that the failure above it was expected.
void joinAnsibleIgnoring(QList<QByteArray> &lines)
{
    constexpr qsizetype kMaxResultLength = 200;
    qsizetype failure = -1;
    for (qsizetype i = 0; i < lines.size(); ++i) {
        if (lines.at(i).startsWith("fatal: ")) {
            failure = i;
        } else if (lines.at(i).startsWith("...ignoring") && failure >= 0 && i - failure <= kMaxResultLength) {
            lines[failure] = lines.mid(failure, i - failure + 1).join(' ').simplified();
            lines.remove(failure + 1, i - failure);
            i = std::exchange(failure, -1);
        }
    }
}

} // namespace

QByteArray plainText(const QByteArray &pasted)
{
    QByteArray text = pasted;
    applyReplacements(text, kCharacters);
    if (text.contains("&gt;") || text.contains("&lt;") || text.contains("&quot;") || text.contains("&#")) {
        applyReplacements(text, kEntities);
    }
    dropColors(text);
    text.replace("#011", "\t");
    restoreHyphens(text);
    QList<QByteArray> lines = text.split('\n');
    if (pasted.size() <= kMaxPasteBytes) {
        dropLineNumbers(lines);
    }
    lines.erase(std::remove_if(lines.begin(), lines.end(), isFence), lines.end());
    joinAnsibleIgnoring(lines);
    std::transform(lines.begin(), lines.end(), lines.begin(), plainLine);
    if (pasted.size() <= kMaxPasteBytes) {
        joinWrapped(lines);
        labelInodes(lines);
    }
    return lines.join('\n');
}

} // namespace gordian
