// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "transport/config/sshline.h"

#include "core/text/shellquote.h"
#include "transport/config/sshconfigreader.h"
#include "transport/config/sshoptions.h"

#include <QHash>
#include <QRegularExpression>

namespace gordian {

namespace {

#ifdef Q_OS_WIN
constexpr bool kHasBackslashPaths = true;
#else
constexpr bool kHasBackslashPaths = false;
#endif

/// ssh(1) options without a value; none changes the connection's destination.
constexpr char kSwitches[] = "1246AaCfGgKkMNnqsTtVvXxYy";

/// Maps an option with a value to its keyword. Others are not known to be harmless.
QString keywordOf(QChar letter)
{
    static const QHash<QChar, QString> keywords{{QLatin1Char('J'), QStringLiteral("ProxyJump")},
                                                {QLatin1Char('p'), QStringLiteral("Port")},
                                                {QLatin1Char('l'), QStringLiteral("User")},
                                                {QLatin1Char('i'), QStringLiteral("IdentityFile")},
                                                {QLatin1Char('c'), QStringLiteral("Ciphers")},
                                                {QLatin1Char('m'), QStringLiteral("MACs")},
                                                {QLatin1Char('P'), QStringLiteral("Tag")},
                                                {QLatin1Char('S'), QStringLiteral("ControlPath")},
                                                {QLatin1Char('b'), QStringLiteral("BindAddress")},
                                                {QLatin1Char('B'), QStringLiteral("BindInterface")},
                                                {QLatin1Char('D'), QStringLiteral("DynamicForward")},
                                                {QLatin1Char('L'), QStringLiteral("LocalForward")},
                                                {QLatin1Char('R'), QStringLiteral("RemoteForward")},
                                                {QLatin1Char('e'), QStringLiteral("EscapeChar")},
                                                {QLatin1Char('I'), QStringLiteral("PKCS11Provider")}};
    return keywords.value(letter);
}

/// Inventories often disable checks. Gordian checks anyway, so these options can be ignored.
bool onlyLoosens(const QString &keyword, const QString &value)
{
    static const QHash<QString, QStringList> lax{
        {QStringLiteral("stricthostkeychecking"),
         {QStringLiteral("no"), QStringLiteral("off"), QStringLiteral("accept-new"), QStringLiteral("ask")}},
        {QStringLiteral("userknownhostsfile"), {QStringLiteral("/dev/null"), QStringLiteral("nul")}},
        {QStringLiteral("globalknownhostsfile"), {QStringLiteral("/dev/null")}},
        {QStringLiteral("checkhostip"), {QStringLiteral("no")}},
        {QStringLiteral("passwordauthentication"), {QStringLiteral("yes")}},
        {QStringLiteral("pubkeyauthentication"), {QStringLiteral("yes")}}};
    return lax.value(keyword).contains(value.toLower());
}

/// False: parse error.
bool addJumps(const QString &hops, Node &node)
{
    for (const QString &hop : hops.split(QLatin1Char(','))) {
        node.jumps.append(parseEndpoint(hop));
        if (node.jumps.last().host.isEmpty()) {
            return false;
        }
    }
    return true;
}

QString asConfigLine(const ConfigLine &line)
{
    static const QRegularExpression plain(QStringLiteral(R"(\A[^\s"'\\#=][^\s"'\\]*\z)"));
    QStringList words = line.words;
    if (words.first().toLower() != QLatin1String("proxycommand")) {
        for (QString &word : words) {
            if (!plain.match(word).hasMatch()) {
                word = u'"' + word.replace(u'\\', QLatin1String("\\\\")).replace(u'"', QLatin1String("\\\""))
                    + u'"';
            }
        }
    }
    return words.join(u' ');
}

/// If so, it matters which files are skipped.
bool isStrict(const Node &node)
{
    return node.sshOptions.contains(QLatin1String("StrictHostKeyChecking yes"), Qt::CaseInsensitive);
}

/// Earlier values win, as in ssh_config(5). False: the host cannot be reached this way.
bool applyOption(const ConfigLine &line, Node &node)
{
    const QString keyword = line.words.value(0).toLower();
    const QStringList values = line.words.mid(1);
    const SshOption *option = sshOption(keyword);
    const QString value = values.join(QLatin1Char(' '));
    if (line.isBroken || option == nullptr || isBrokenSetting(keyword, values) || value.contains(u'\n')) {
        return false;
    }
    if (keyword.startsWith(QLatin1String("proxy")) && hasProxyRoute(node)) {
        return true;
    }
    if (keyword == QLatin1String("proxyjump") && value != QLatin1String("none")) {
        return addJumps(value, node);
    }
    if (keyword == QLatin1String("port")) {
        node.endpoint.port = node.endpoint.port == 0 ? value.toUShort() : node.endpoint.port;
        return node.endpoint.port != 0;
    }
    if (keyword == QLatin1String("user")) {
        node.endpoint.user = node.endpoint.user.isEmpty() ? value : node.endpoint.user;
    } else if (keyword == QLatin1String("identityfile")
               && (node.identityFile.isEmpty() || node.identityFile == value)) {
        node.identityFile = value;
    } else if (option->effect != SshOption::Effect::Other
               && (isStrict(node) || !onlyLoosens(keyword, value))) {
        node.sshOptions.append(asConfigLine(line));
    }
    return true;
}

bool applyShortOption(QChar letter, const QString &value, SshLine &line)
{
    if (letter == u'W') {
        line.forward = value;
    } else if (letter == u'F') {
        const bool isNone = value == QLatin1String("none") || value == QLatin1String("/dev/null");
        line.node.sshConfigFile = isNone ? QStringLiteral("none") : value;
    } else {
        return applyOption(letter == u'o' ? splitConfigLine(value) : ConfigLine{{keywordOf(letter), value}},
                           line.node);
    }
    return !value.isEmpty();
}

/// Parses options from `i`, leaving it at the first non-option. Returns any unsupported option.
std::optional<QString> takeOptions(const QStringList &words, qsizetype &i, SshLine &line)
{
    for (; i < words.size() && words.at(i).startsWith(u'-') && words.at(i).size() > 1
         && words.at(i) != QLatin1String("--");
         ++i) {
        const QString &word = words.at(i);
        qsizetype at = 1;
        while (at < word.size() && QLatin1String(kSwitches).contains(word.at(at))) {
            ++at;
        }
        if (at == word.size()) {
            continue;
        }
        const QChar letter = word.at(at);
        const QString value = at + 1 < word.size() ? word.mid(at + 1) : words.value(++i);
        if (!applyShortOption(letter, value, line)) {
            return letter == u'o' ? splitConfigLine(value).words.value(0)
                                  : QLatin1Char('-') + QString(letter);
        }
    }
    return std::nullopt;
}

/// As in ssh, earlier options win. False: invalid destination.
bool takeDestination(const QString &word, Node &node)
{
    const Endpoint named = parseEndpoint(word);
    node.name = node.endpoint.host = named.host;
    node.endpoint.user = node.endpoint.user.isEmpty() ? named.user : node.endpoint.user;
    node.endpoint.port = node.endpoint.port == 0 ? named.port : node.endpoint.port;
    return !named.host.isEmpty() && !node.endpoint.user.startsWith(QLatin1Char('-'));
}

} // namespace

std::expected<SshLine, QString> readSshLine(const QStringList &words, const Node &known)
{
    SshLine line{known, {}, {}};
    qsizetype next = 0;
    auto problem = takeOptions(words, next, line);
    if (!problem && next < words.size()) {
        const bool optionsEnd = words.at(next) == QLatin1String("--");
        next += optionsEnd ? 1 : 0;
        if (!known.endpoint.host.isEmpty() || !takeDestination(words.value(next++), line.node)) {
            return std::unexpected(QString());
        }
        problem = optionsEnd ? std::nullopt : takeOptions(words, next, line);
    }
    if (problem) {
        return std::unexpected(*problem);
    }
    line.command = words.mid(words.value(next) == QLatin1String("--") ? next + 1 : next);
    return line;
}

bool hasProxyRoute(const Node &node)
{
    return !node.jumps.isEmpty() || std::ranges::any_of(node.sshOptions, [](const QString &line) {
        return line.startsWith(QLatin1String("proxy"), Qt::CaseInsensitive);
    });
}

std::optional<QStringList> shellWords(const QString &text)
{
    QStringList words;
    QString word;
    QChar quote;
    bool hasBegun = false;
    for (qsizetype i = 0; i < text.size(); ++i) {
        const QChar c = text.at(i);
        const QChar next = i + 1 < text.size() ? text.at(i + 1) : QChar();
        const bool isQuote = c == QLatin1Char('"') || c == QLatin1Char('\'');
        const bool escapes = c == QLatin1Char('\\') && !next.isNull()
            && ((quote.isNull() && !(kHasBackslashPaths && !QStringLiteral(" \"'").contains(next)))
                || (quote == QLatin1Char('"') && (next == QLatin1Char('"') || next == QLatin1Char('\\'))));
        if (quote.isNull() && c.isSpace()) {
            if (hasBegun) {
                words.append(word);
            }
            word.clear();
            hasBegun = false;
            continue;
        }
        hasBegun = true;
        if (escapes) {
            word += next;
            ++i;
        } else if (isQuote && (quote.isNull() || quote == c)) {
            quote = quote.isNull() ? c : QChar();
        } else {
            word += c;
        }
    }
    if (hasBegun) {
        words.append(word);
    }
    return quote.isNull() ? std::optional(words) : std::nullopt;
}

} // namespace gordian
