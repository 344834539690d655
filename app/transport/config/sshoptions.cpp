// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "transport/config/sshoptions.h"

#include "core/inet.h"
#include "transport/config/sshignoredoptions.h"

#include <QHash>
#include <QRegularExpression>

namespace gordian {

namespace {

using Apply = std::function<bool(SshHostConfig &, const QStringList &)>;
using Table = QHash<QString, SshOption>;

// The first value wins (ssh_config(5)); only file lists accumulate.
void keepFirstText(QString &value, const QString &next)
{
    value = value.isEmpty() ? next : value;
}

std::optional<bool> parseYesNo(const QString &word)
{
    const QString lower = word.toLower();
    if (lower == QLatin1String("yes") || lower == QLatin1String("true")) {
        return true;
    }
    return lower == QLatin1String("no") || lower == QLatin1String("false") ? std::optional(false)
                                                                           : std::nullopt;
}

bool keepFirstFlag(std::optional<bool> &value, const std::optional<bool> &next)
{
    value = value ? value : next;
    return next.has_value();
}

// "90", "2m", "1h30m", "none": TIME FORMATS of sshd_config(5).
std::optional<int> seconds(const QString &text)
{
    static const QRegularExpression whole(QStringLiteral("^(none|(\\d{1,9}[smhdw]?)+)$"));
    static const QRegularExpression part(QStringLiteral("(\\d+)([smhdw]?)"));
    static const QHash<QString, int> units = {{QStringLiteral("m"), 60},
                                              {QStringLiteral("h"), 3600},
                                              {QStringLiteral("d"), 86400},
                                              {QStringLiteral("w"), 604800}};
    if (!whole.match(text.toLower()).hasMatch()) {
        return std::nullopt;
    }
    qint64 all = 0;
    for (auto match = part.globalMatch(text.toLower()); match.hasNext();) {
        const auto one = match.next();
        all += one.captured(1).toLongLong() * units.value(one.captured(2), 1);
    }
    return static_cast<int>(qBound(qint64(0), all, qint64(86400)));
}

Apply text(QString SshHostConfig::*member)
{
    return [member](SshHostConfig &config, const QStringList &values) {
        keepFirstText(config.*member, values.first());
        return values.size() == 1;
    };
}

Apply rule(QString SshRules::*member)
{
    return [member](SshHostConfig &config, const QStringList &values) {
        keepFirstText(config.rules.*member, values.first());
        return values.size() == 1;
    };
}

Apply flag(std::optional<bool> SshHostConfig::*member)
{
    return [member](SshHostConfig &config, const QStringList &values) {
        return keepFirstFlag(config.*member, parseYesNo(values.first())) && values.size() == 1;
    };
}

Apply rule(std::optional<bool> SshRules::*member)
{
    return [member](SshHostConfig &config, const QStringList &values) {
        return keepFirstFlag(config.rules.*member, parseYesNo(values.first())) && values.size() == 1;
    };
}

Apply rule(std::optional<int> SshRules::*member)
{
    return [member](SshHostConfig &config, const QStringList &values) {
        bool isNumber = false;
        const int number = values.first().toInt(&isNumber);
        if (isNumber && !(config.rules.*member)) {
            config.rules.*member = number;
        }
        return isNumber && number >= 0 && values.size() == 1;
    };
}

Apply files(QStringList SshHostConfig::*member)
{
    return [member](SshHostConfig &config, const QStringList &values) {
        if ((config.*member).isEmpty()) {
            config.*member = values;
        }
        return true;
    };
}

Apply appendingFile(QStringList SshHostConfig::*member)
{
    return [member](SshHostConfig &config, const QStringList &values) {
        (config.*member).append(values.first());
        return values.size() == 1;
    };
}

Apply duration(int SshHostConfig::*member)
{
    return [member](SshHostConfig &config, const QStringList &values) {
        const std::optional<int> given = seconds(values.first());
        config.*member = config.*member == 0 ? given.value_or(0) : config.*member;
        return given && values.size() == 1;
    };
}

// Whichever of the two comes first wins (ssh_config(5), ProxyJump).
bool applyJump(SshHostConfig &config, const QStringList &values)
{
    const QString hops = values.join(QLatin1Char(' '));
    if (config.proxyCommand.isEmpty()) {
        keepFirstText(config.proxyJump, hops);
    }
    return !hops.split(QLatin1Char(',')).contains(QString());
}

bool applyCommand(SshHostConfig &config, const QStringList &values)
{
    if (config.proxyJump.isEmpty()) {
        keepFirstText(config.proxyCommand, values.join(QLatin1Char(' ')));
    }
    return true;
}

// Accepts service names: a2port() in OpenSSH's misc.c.
bool applyPort(SshHostConfig &config, const QStringList &values)
{
    const QByteArray name = values.first().toLatin1();
    quint16 port = values.first().toUShort();
    if (const servent *service = port == 0 ? ::getservbyname(name.constData(), "tcp") : nullptr) {
        port = ntohs(static_cast<quint16>(service->s_port));
    }
    config.port = config.port != 0 ? config.port : port;
    return port != 0 && values.size() == 1;
}

// Unknown keys always prompt the user: "accept-new" and "no" have no effect in Gordian.
bool applyStrictness(SshHostConfig &config, const QStringList &values)
{
    const QStringList lax = {QStringLiteral("ask"), QStringLiteral("accept-new"), QStringLiteral("off")};
    const bool isLax = lax.contains(values.first().toLower());
    return keepFirstFlag(config.rules.strictHostKeys,
                         isLax ? std::optional(false) : parseYesNo(values.first()))
        && values.size() == 1;
}

bool applyPublicKey(SshHostConfig &config, const QStringList &values)
{
    const QStringList kinds = {QStringLiteral("unbound"), QStringLiteral("host-bound")};
    const bool isKind = kinds.contains(values.first().toLower());
    return keepFirstFlag(config.rules.publicKey, isKind ? std::optional(true) : parseYesNo(values.first()))
        && values.size() == 1;
}

bool applyRevoked(SshHostConfig &config, const QStringList &values)
{
    config.rules.revokedHostKeys = config.rules.revokedHostKeys.value_or(values.first());
    return values.size() == 1;
}

bool applyCanonical(SshHostConfig &config, const QStringList &values)
{
    const bool always = values.first().toLower() == QLatin1String("always");
    return keepFirstFlag(config.canonicalizes, always ? std::optional(true) : parseYesNo(values.first()))
        && values.size() == 1;
}

bool applyMaxDots(SshHostConfig &config, const QStringList &values)
{
    bool isNumber = false;
    const int dots = values.first().toInt(&isNumber);
    config.maxDots = config.maxDots.value_or(dots);
    return isNumber && values.size() == 1;
}

bool refuse(SshHostConfig &, const QStringList &values)
{
    return values.first().toLower() == QLatin1String("none");
}

void add(Table &table, SshOption::Effect effect, std::initializer_list<const char *> names,
         const Apply &apply)
{
    for (const char *name : names) {
        table.insert(QLatin1String(name), {SshOption::Use::Honored, effect, apply});
    }
}

// Target, user and credentials.
void addRoutingOptions(Table &table)
{
    using Config = SshHostConfig;
    constexpr auto kAffectsRouting = SshOption::Effect::AffectsRouting;
    add(table, kAffectsRouting, {"hostname"}, text(&Config::hostName));
    add(table, kAffectsRouting, {"user"}, text(&Config::user));
    add(table, kAffectsRouting, {"port"}, applyPort);
    add(table, kAffectsRouting, {"proxyjump"}, applyJump);
    add(table, kAffectsRouting, {"proxycommand"}, applyCommand);
    add(table, kAffectsRouting, {"identityfile", "identityfile2"}, appendingFile(&Config::identityFiles));
    add(table, kAffectsRouting, {"certificatefile"}, appendingFile(&Config::certificateFiles));
    add(table, kAffectsRouting, {"identityagent"}, text(&Config::identityAgent));
    add(table, kAffectsRouting, {"hostkeyalias"}, text(&Config::hostKeyAlias));
    add(table, kAffectsRouting, {"tag"}, text(&Config::tag));
    add(table, kAffectsRouting, {"canonicalizehostname"}, applyCanonical);
    add(table, kAffectsRouting, {"canonicaldomains"}, files(&Config::canonicalDomains));
    add(table, kAffectsRouting, {"canonicalizemaxdots"}, applyMaxDots);
    constexpr auto kOther = SshOption::Effect::Other;
    add(table, kOther, {"hashknownhosts"}, flag(&Config::hashKnownHosts));
    add(table, kOther, {"connecttimeout"}, duration(&Config::connectTimeout));
    add(table, kOther, {"serveraliveinterval"}, duration(&Config::serverAliveInterval));
    add(table, kOther, {"ignoreunknown"}, text(&Config::ignoreUnknown));
}

void addRules(Table &table)
{
    using Config = SshHostConfig;
    using Rules = SshRules;
    constexpr auto kTightens = SshOption::Effect::Tightens;
    add(table, kTightens, {"revokedhostkeys"}, applyRevoked);
    add(table, kTightens, {"userknownhostsfile"}, files(&Config::userKnownHostsFiles));
    add(table, kTightens, {"globalknownhostsfile"}, files(&Config::globalKnownHostsFiles));
    add(table, kTightens, {"stricthostkeychecking"}, applyStrictness);
    add(table, kTightens, {"checkhostip"}, rule(&Rules::checkHostIp));
    add(table, kTightens, {"hostkeyalgorithms"}, rule(&Rules::hostKeyAlgorithms));
    add(table, kTightens, {"casignaturealgorithms"}, rule(&Rules::authorityAlgorithms));
    add(table, kTightens, {"requiredrsasize", "rsaminsize"}, rule(&Rules::minRsaKeyBits));
    add(table, kTightens, {"ciphers"}, rule(&Rules::ciphers));
    add(table, kTightens, {"macs"}, rule(&Rules::macs));
    add(table, kTightens, {"kexalgorithms"}, rule(&Rules::keyExchange));
    add(table, kTightens, {"pubkeyacceptedalgorithms", "pubkeyacceptedkeytypes"},
        rule(&Rules::publicKeyAlgorithms));
    add(table, kTightens, {"identitiesonly"}, flag(&Config::identitiesOnly));
    add(table, kTightens, {"preferredauthentications"}, rule(&Rules::preferredMethods));
    add(table, kTightens, {"passwordauthentication"}, rule(&Rules::password));
    add(table, kTightens,
        {"kbdinteractiveauthentication", "challengeresponseauthentication", "skeyauthentication",
         "tisauthentication"},
        rule(&Rules::keyboardInteractive));
    add(table, kTightens, {"pubkeyauthentication", "dsaauthentication"}, applyPublicKey);
    add(table, kTightens, {"numberofpasswordprompts"}, rule(&Rules::passwordPrompts));
    add(table, kTightens, {"batchmode"}, rule(&Rules::batchMode));
    // These are never run; this one may be the only source of host keys.
    table.insert(QStringLiteral("knownhostscommand"), {SshOption::Use::Refused, kTightens, refuse});
    table.insert(QStringLiteral("refuseconnection"), {SshOption::Use::Refused, kTightens, refuse});
}

Table makeTable()
{
    Table table;
    addRoutingOptions(table);
    addRules(table);
    for (const IgnoredOption &option : ignoredOptions()) {
        const QStringList words =
            QString::fromLatin1(option.words).split(QLatin1Char(' '), Qt::SkipEmptyParts);
        const Apply check = [words](SshHostConfig &, const QStringList &values) {
            return values.size() == 1 && words.contains(values.first().toLower());
        };
        table.insert(QLatin1String(option.keyword), {{}, {}, words.isEmpty() ? Apply() : check});
    }
    return table;
}

} // namespace

const SshOption *sshOption(const QString &keyword)
{
    static const Table table = makeTable();
    const auto found = table.constFind(keyword);
    return found == table.cend() ? nullptr : &*found;
}

bool isBrokenSetting(const QString &keyword, const QStringList &values)
{
    const SshOption *option = sshOption(keyword);
    if (option == nullptr) {
        return false; // may exist in newer OpenSSH
    }
    SshHostConfig scratch;
    return values.isEmpty() || values.first().isEmpty()
        || (option->use != SshOption::Use::Refused && option->apply && !option->apply(scratch, values));
}

} // namespace gordian
