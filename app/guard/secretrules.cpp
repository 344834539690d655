// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "guard/secretrules.h"

#include "core/lists.h"
#include "guard/guardscript.h"
#include "guard/secretnames.h"
#include "guard/secretwords.h"

#include <array>
#include <deque>

namespace gordian {

namespace {

struct Abbreviation {
    const char *name;
    const char *variable; ///< holds the pattern in awk
    const char *pattern;
};

constexpr std::array kAbbreviations{
    Abbreviation{"<q>", "Q", R"(\\*["'])"},
    Abbreviation{"<s>", "S", R"((["', \\]+))"},
    Abbreviation{"<w>", "W", R"(([^ "',;|&\\]|\\+[^"'n \\])+)"},
};

/// A line of the file, with abbreviations expanded.
struct RuleText {
    QByteArray word;
    QByteArray before;
    QByteArray secret;
    QByteArray after; ///< empty: matches anything
    bool isEvaluated = false; ///< ordinary words do not count as secrets here
};

struct Rule {
    explicit Rule(const RuleText &text)
        : before(text.before.toStdString()),
          secret("^(" + text.secret.toStdString() + ")"),
          after("^(" + text.after.toStdString() + ")"),
          isEvaluated(text.isEvaluated)
    {
    }

    BytePattern before;
    BytePattern secret;
    BytePattern after;
    bool isEvaluated;
};

const QList<RuleText> &ruleTexts()
{
    static const QList<RuleText> all = [] {
        QList<RuleText> read;
        for (QByteArray line : guardText("secretrules.txt").split('\n')) {
            if (line.isEmpty() || line.startsWith('#')) {
                continue;
            }
            for (const Abbreviation &each : kAbbreviations) {
                line.replace(each.name, each.pattern);
            }
            const QList<QByteArray> fields = line.replace(" ~~ ", "\n").split('\n');
            const bool isEvaluated = fields.value(2).startsWith('?');
            read.append({fields.value(0), fields.value(1), fields.value(2).mid(isEvaluated ? 1 : 0),
                         fields.value(3), isEvaluated});
        }
        return read;
    }();
    return all;
}

/// A regular expression as an awk string literal; the shell single-quotes the awk script.
QByteArray inAwk(QByteArray pattern)
{
    return '"' + pattern.replace('\\', "\\\\").replace('"', "\\\"").replace('\'', "\\047") + '"';
}

/// The same, with variables in place of the abbreviations.
QByteArray abbreviated(const QByteArray &pattern)
{
    QByteArray text = inAwk(pattern);
    for (const Abbreviation &each : kAbbreviations) {
        text.replace(inAwk(each.pattern).mid(1).chopped(1), '"' + QByteArray(each.variable) + '"');
    }
    // No empty strings around a variable at either end.
    text.remove(0, text.size() > 2 && text.startsWith("\"\"") ? 2 : 0);
    text.chop(text.size() > 2 && text.endsWith("\"\"") && !text.endsWith("\\\"\"") ? 2 : 0);
    return text;
}

/// The same as a regex literal.
QByteArray inProgram(QByteArray pattern)
{
    return pattern.replace('/', "\\057").replace('\'', "\\047");
}

/// Tests whether `L` contains one of the words. For plain words, index() is faster in every awk.
QByteArray awkCondition(const QByteArray &words)
{
    if (words.contains('[') || words.contains('(') || words.contains('.')) {
        return "L~/" + words + '/';
    }
    const QByteArrayList tests =
        mapped(words.split('|'), [](const QByteArray &word) { return "H(" + inAwk(word) + ')'; });
    return tests.join("||");
}

std::string withoutSecretsOf(const Rule &rule, std::string_view line)
{
    constexpr int kMax = 1000; // parsing of a line stops beyond this
    std::string shown;
    int count = 0;
    for (std::string_view found = rule.before.find(line); !found.empty(); found = rule.before.find(line)) {
        if (++count > kMax) {
            return shown + "withheld";
        }
        const size_t start = size_t(found.data() - line.data()) + found.size();
        shown += line.substr(0, start);
        line.remove_prefix(start);
        const std::string_view secret = rule.secret.find(line);
        if (!secret.empty() && !isHarmlessValue(secret, {}) && (!rule.isEvaluated || looksRandom(secret))
            && rule.after.fits(line.substr(secret.size()))) {
            shown += "withheld";
            line.remove_prefix(secret.size());
        }
    }
    return shown + std::string(line);
}

std::string shownPart(std::string_view line)
{
    static const std::deque<Rule> rules(ruleTexts().cbegin(), ruleTexts().cend());
    static const BytePatterns words = [] {
        std::vector<std::string> all;
        for (const RuleText &rule : ruleTexts()) {
            all.push_back(rule.word.toStdString());
        }
        return BytePatterns(all);
    }();
    std::string shown(line);
    for (const int fitting : words.fitting(lowerCase(line))) {
        shown = withoutSecretsOf(rules[size_t(fitting)], shown);
    }
    return shown;
}

} // namespace

std::string applySecretRules(std::string_view line)
{
    // Splits very long lines into chunks: each rule may scan its whole input.
    constexpr size_t kPart = 16384;
    std::string shown;
    while (line.size() > kPart) {
        const size_t end = line.substr(0, kPart).find_last_of(" ,");
        const size_t length = end == std::string_view::npos ? kPart : end + 1;
        shown += shownPart(line.substr(0, length));
        line.remove_prefix(length);
    }
    return shown + shownPart(line);
}

std::string withoutLoggedOutput(std::string_view line)
{
    static const Rule reportedInfo({{}, R"("stdout(_lines)?": [[]?")", R"([^ "\\]+)", R"((\\n)?")"});
    return withoutSecretsOf(reportedInfo, line);
}

QByteArray rulesInAwk()
{
    QByteArray result;
    for (const Abbreviation &each : kAbbreviations) {
        result += QByteArray(each.variable) + '=' + inAwk(each.pattern) + '\n';
    }
    for (const RuleText &rule : ruleTexts()) {
        // A literal pattern: gawk and busybox compile one from a string on every use.
        result += "if(" + awkCondition(rule.word) + ")while(hide(match(R,/" + inProgram(rule.before) + "/),"
            + abbreviated(rule.secret)
            + (rule.isEvaluated || !rule.after.isEmpty() ? ',' + abbreviated(rule.after) : QByteArray())
            + (rule.isEvaluated ? ",1));\n" : "));\n");
    }
    return result;
}

QByteArray ruleWords()
{
    QByteArrayList words;
    for (const RuleText &rule : ruleTexts()) {
        if (!words.contains(rule.word)) {
            words.append(rule.word);
        }
    }
    return words.join('|');
}

} // namespace gordian
