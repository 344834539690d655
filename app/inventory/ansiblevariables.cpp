// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "inventory/ansiblevariables.h"

#include "transport/sshconfigreader.h"
#include "transport/sshoptions.h"

#include <QFileInfo>
#include <QHash>
#include <QRegularExpression>

namespace gordian {

namespace {

/// ssh(1): options without a value, none of which changes where a connection leads.
constexpr char kSwitches[] = "1246AaCfGgKkMNnqsTtVvXxYy";

/// Those with one, as the keyword that says the same. Others are not known to be harmless.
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

/// Inventories are full of what turns a check off. Gordian checks all the same, so that nothing is lost. Nor
/// is it by IdentitiesOnly, which spares tries: a machine's own key comes first.
bool onlyLoosens(const QString &keyword, const QString &value)
{
    static const QHash<QString, QStringList> lax{
        {QStringLiteral("stricthostkeychecking"),
         {QStringLiteral("no"), QStringLiteral("off"), QStringLiteral("accept-new"), QStringLiteral("ask")}},
        {QStringLiteral("userknownhostsfile"), {QStringLiteral("/dev/null")}},
        {QStringLiteral("globalknownhostsfile"), {QStringLiteral("/dev/null")}},
        {QStringLiteral("checkhostip"), {QStringLiteral("no")}},
        {QStringLiteral("identitiesonly"), {QStringLiteral("yes"), QStringLiteral("no")}},
        {QStringLiteral("passwordauthentication"), {QStringLiteral("yes")}},
        {QStringLiteral("pubkeyauthentication"), {QStringLiteral("yes")}}};
    return lax.value(keyword).contains(value.toLower());
}

/// False: not understood.
bool addJumps(const QString &hops, Node &node)
{
    for (const QString &hop : hops.split(QLatin1Char(','))) {
        node.jumps.append(parseEndpoint(hop));
        if (node.jumps.last().host.isEmpty() || hop == QLatin1String("none")) {
            return false; // "none" would have to overrule the SSH configuration
        }
    }
    return true;
}

/// A line of ssh_config(5). What was said before it counts, as there. False: the machine is not reached so.
bool applyOption(const QString &keyword, const QStringList &values, Node &node)
{
    const SshOption *option = sshOption(keyword);
    if (option == nullptr || isBrokenSetting(keyword, values)) {
        return false;
    }
    const QString value = values.join(QLatin1Char(' '));
    if (keyword == QLatin1String("proxyjump")) {
        return !node.jumps.isEmpty() || addJumps(value, node);
    }
    if (keyword == QLatin1String("port")) {
        node.endpoint.port = node.endpoint.port == 0 ? value.toUShort() : node.endpoint.port;
        return node.endpoint.port != 0;
    }
    if (keyword == QLatin1String("user")) {
        node.endpoint.user = node.endpoint.user.isEmpty() ? value : node.endpoint.user;
        return true;
    }
    if (keyword == QLatin1String("identityfile")) {
        node.identityFile = node.identityFile.isEmpty() ? value : node.identityFile;
        return node.identityFile == value; // there is room for one
    }
    return option->effect == SshOption::Effect::Other || onlyLoosens(keyword, value);
}

/// The first option that cannot be followed, without its value: a ProxyCommand may hold a password.
std::optional<QString> applyArguments(const QStringList &words, Node &node)
{
    for (qsizetype i = 0; i < words.size(); ++i) {
        const QString &word = words.at(i);
        qsizetype at = 1;
        while (at < word.size() && QLatin1String(kSwitches).contains(word.at(at))) {
            ++at;
        }
        if (!word.startsWith(QLatin1Char('-')) || word.size() == 1) {
            return QString(); // ssh would take it for the machine
        }
        if (at == word.size()) {
            continue;
        }
        const QChar letter = word.at(at);
        const QString value = at + 1 < word.size() ? word.mid(at + 1) : words.value(++i);
        const bool isLine = letter == QLatin1Char('o');
        const ConfigLine line = isLine ? splitConfigLine(value) : ConfigLine{{keywordOf(letter), value}};
        if (line.isBroken || !applyOption(line.words.value(0).toLower(), line.words.mid(1), node)) {
            return isLine ? line.words.value(0) : QLatin1Char('-') + QString(letter);
        }
    }
    return std::nullopt;
}

bool isComputed(const QString &value)
{
    return value.contains(QLatin1String("{{"));
}

/// Another way than ssh's own.
QString foreignWay(const Variables &variables)
{
    static const QRegularExpression collection(QStringLiteral("^ansible\\.(builtin|legacy)\\."));
    static const QStringList ours{QString(), QStringLiteral("ssh"), QStringLiteral("smart"),
                                  QStringLiteral("paramiko"), QStringLiteral("paramiko_ssh")};
    const auto connection = QStringLiteral("ansible_connection");
    const auto program = QStringLiteral("ansible_ssh_executable");
    const auto proxy = QStringLiteral("ansible_paramiko_proxy_command");
    const QString kind = variables.value(connection);
    if (!ours.contains(QString(kind).remove(collection))) {
        return connection + QStringLiteral(": ") + kind;
    }
    if (QFileInfo(variables.value(program, QStringLiteral("ssh"))).fileName() != QLatin1String("ssh")) {
        return program;
    }
    return variables.value(proxy).isEmpty() ? QString() : proxy;
}

} // namespace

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
            && (quote.isNull()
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

bool assign(const QString &assignment, Variables &variables)
{
    static const QRegularExpression form(QStringLiteral(R"(^\s*+([\w.-]++)\s*+=\s*+)"));
    const auto match = form.match(assignment);
    if (!match.hasMatch()) {
        return false;
    }
    QString value = assignment.mid(match.capturedEnd()).trimmed();
    const QChar first = value.isEmpty() ? QChar() : value.at(0);
    const bool isQuoted = (first == QLatin1Char('"') || first == QLatin1Char('\'')) && value.size() > 1
        && value.indexOf(first, 1) == value.size() - 1;
    variables.insert(match.captured(1), isQuoted ? value.mid(1, value.size() - 2) : value);
    return true;
}

void applyConnection(const Variables &variables, Node &node)
{
    const auto either = [&](const char *modern, const char *old) {
        return variables.value(QLatin1String(modern), variables.value(QLatin1String(old)));
    };
    if (const quint16 port = either("ansible_port", "ansible_ssh_port").toUShort(); port != 0) {
        node.endpoint.port = port;
    }
    node.endpoint.user = either("ansible_user", "ansible_ssh_user");
    node.identityFile = variables.value(QStringLiteral("ansible_ssh_private_key_file"));
    node.blockedBy = foreignWay(variables);
    for (const char *name : {"ansible_ssh_args", "ansible_ssh_common_args", "ansible_ssh_extra_args"}) {
        const QString arguments = variables.value(QLatin1String(name));
        const auto words = isComputed(arguments) ? std::nullopt : shellWords(arguments);
        const auto problem = words ? applyArguments(*words, node) : QString();
        if (problem && node.blockedBy.isEmpty()) {
            node.blockedBy = problem->isEmpty() ? QString::fromLatin1(name)
                                                : QStringLiteral("%1: %2").arg(QLatin1String(name), *problem);
        }
    }
}

} // namespace gordian
