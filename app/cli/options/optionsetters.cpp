// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "cli/options/optionsetters.h"
#include "assistant/modelsettings.h"
#include "cli/clitext.h"

#include <QRegularExpression>

namespace gordian {

namespace {

Result<int> toDescriptor(const QString &option, const QString &value)
{
    bool number = false;
    const int descriptor = value.toInt(&number);
    if (!number || descriptor < 0) {
        return failure(
            ErrorCode::Malformed,
            CliText::tr("%1 expects an open file descriptor number, got \"%2\"").arg(option, value));
    }
    return descriptor;
}

Setter into(QString Outputs::*member)
{
    return [member](Arguments &arguments, const QString &value) -> Result<void> {
        arguments.outputs.*member = value;
        return {};
    };
}

Setter into(QString Arguments::*member)
{
    return [member](Arguments &arguments, const QString &value) -> Result<void> {
        arguments.*member = value;
        return {};
    };
}

Setter listSetter(QStringList Arguments::*member)
{
    return [member](Arguments &arguments, const QString &value) -> Result<void> {
        (arguments.*member).append(value);
        return {};
    };
}

Setter descriptorSetter(const QString &option, std::optional<int> Arguments::*member)
{
    return [option, member](Arguments &arguments, const QString &value) -> Result<void> {
        const auto descriptor = toDescriptor(option, value);
        if (!descriptor) {
            return tl::unexpected(descriptor.error());
        }
        arguments.*member = *descriptor;
        return {};
    };
}

Setter limitSetter(int lowest, std::optional<int> Arguments::*member)
{
    return [lowest, member](Arguments &arguments, const QString &value) -> Result<void> {
        constexpr int kHighest = ModelSettings::kHighestLimit;
        bool isNumber = false;
        arguments.*member = value.toInt(&isNumber);
        if (!isNumber || arguments.*member < lowest || arguments.*member > kHighest) {
            return failure(
                ErrorCode::Malformed,
                CliText::tr("expected a number from %1 to %2, got %3").arg(lowest).arg(kHighest).arg(value));
        }
        return {};
    };
}

Result<void> setJumps(Arguments &arguments, const QString &value)
{
    const QStringList hops = value.split(QLatin1Char(','), Qt::SkipEmptyParts);
    for (const QString &hop : hops) {
        const Endpoint endpoint = parseEndpoint(hop);
        if (endpoint.host.isEmpty()) {
            // The part before the @ may hold a password.
            return failure(
                ErrorCode::Malformed,
                CliText::tr("--jump expects a comma-separated list of [user@]host[:port], got \"%1\"")
                    .arg(hop.section(QLatin1Char('@'), -1)));
        }
        arguments.jumps.append(endpoint);
    }
    return {};
}

Result<void> setConnectSeconds(Arguments &arguments, const QString &value)
{
    bool number = false;
    arguments.connectSeconds = value.toInt(&number);
    if (!number || arguments.connectSeconds < 1) {
        return failure(ErrorCode::Malformed,
                       CliText::tr("--connect-timeout expects a number of seconds, got \"%1\"").arg(value));
    }
    return {};
}

Result<void> setFailOn(Arguments &arguments, const QString &value)
{
    if (value == QLatin1String("warn")) {
        arguments.failOn = FailOn::Warn;
    } else if (value == QLatin1String("fail")) {
        arguments.failOn = FailOn::Fail;
    } else {
        return failure(ErrorCode::Malformed,
                       CliText::tr("--fail-on expects warn or fail, got \"%1\"").arg(value));
    }
    return {};
}

Result<void> setLanguage(Arguments &arguments, const QString &value)
{
    static const QRegularExpression code(QStringLiteral("^[a-z]{2}$"));
    if (!code.match(value).hasMatch()) {
        return failure(
            ErrorCode::Malformed,
            CliText::tr("--lang expects a two-letter language code such as en, got \"%1\"").arg(value));
    }
    arguments.language = value;
    return {};
}

Result<void> setUpgrade(Arguments &arguments, const QString &value)
{
    arguments.change = {kUpgrade, value.mid(value.startsWith(u'v') ? 1 : 0)};
    if (!arguments.change.isValid()) {
        return failure(ErrorCode::Malformed,
                       CliText::tr("--upgrade expects a Kubernetes version such as 1.35 or 1.35.2"));
    }
    return {};
}

Result<void> setRecoveryOption(Arguments &arguments, const QString &value)
{
    if (value.indexOf(u'=') < 1) {
        return failure(ErrorCode::Malformed, CliText::tr("--set expects NAME=VALUE; see gordianctl recover"));
    }
    arguments.recoveryOptions.insert(value.section(u'=', 0, 0), value.section(u'=', 1));
    return {};
}

Result<void> setReboot(Arguments &arguments, const QString &value)
{
    if (value.section(u'@', -1).isEmpty()) {
        return failure(ErrorCode::Malformed, CliText::tr("--reboot expects the name of a node, or all"));
    }
    arguments.change = {kReboot, {}};
    arguments.changeTarget = value == u"all" ? QString() : value.section(u'@', -1);
    return {};
}

} // namespace

const QHash<QString, Setter> &valueOptions()
{
    static const QHash<QString, Setter> options{
        {QStringLiteral("--identity"), listSetter(&Arguments::identityFiles)},
        {QStringLiteral("--inventory"), listSetter(&Arguments::inventoryFiles)},
        {QStringLiteral("--allow-command"), listSetter(&Arguments::allowedCommands)},
        {QStringLiteral("--jump"), setJumps},
        {QStringLiteral("--cluster"), into(&Arguments::cluster)},
        {QStringLiteral("--known-hosts"), into(&Arguments::knownHostsFile)},
        {QStringLiteral("--ssh-config"), into(&Arguments::sshConfigFile)},
        {QStringLiteral("--sudo-password-fd"),
         descriptorSetter(QStringLiteral("--sudo-password-fd"), &Arguments::sudoPasswordFd)},
        {QStringLiteral("--password-fd"),
         descriptorSetter(QStringLiteral("--password-fd"), &Arguments::passwordFd)},
        {QStringLiteral("--jump-password-fd"),
         descriptorSetter(QStringLiteral("--jump-password-fd"), &Arguments::jumpPasswordFd)},
        {QStringLiteral("--connect-timeout"), setConnectSeconds},
        {QStringLiteral("--case"), into(&Outputs::caseFile)},
        {QStringLiteral("--html"), into(&Outputs::html)},
        {QStringLiteral("--markdown"), into(&Outputs::markdown)},
        {QStringLiteral("--pdf"), into(&Outputs::pdf)},
        {QStringLiteral("--ical"), into(&Outputs::calendar)},
        {QStringLiteral("--brief"), into(&Outputs::brief)},
        {QStringLiteral("--from"), listSetter(&Arguments::sourceFiles)},
        {QStringLiteral("--audit-log"), into(&Arguments::auditLog)},
        {QStringLiteral("--endpoint"), into(&Arguments::endpoint)},
        {QStringLiteral("--model"), into(&Arguments::model)},
        {QStringLiteral("--question"), into(&Arguments::question)},
        {QStringLiteral("--api-key-fd"),
         descriptorSetter(QStringLiteral("--api-key-fd"), &Arguments::apiKeyFd)},
        {QStringLiteral("--max-tool-calls"), limitSetter(0, &Arguments::maxToolCalls)},
        {QStringLiteral("--timeout"), limitSetter(1, &Arguments::timeoutSeconds)},
        {QStringLiteral("--upgrade"), setUpgrade},
        {QStringLiteral("--reboot"), setReboot},
        {QStringLiteral("--fail-on"), setFailOn},
        {QStringLiteral("--lang"), setLanguage},
        {QStringLiteral("--cause"), into(&Arguments::cause)},
        {QStringLiteral("--fix"), into(&Arguments::fix)},
        {QStringLiteral("--yes"), into(&Arguments::yes)},
        {QStringLiteral("--set"), setRecoveryOption},
        {QStringLiteral("--confirm"), into(&Arguments::confirmation)},
        {QStringLiteral("--log"), into(&Arguments::logFile)},
        {QStringLiteral("--approve-pack"), listSetter(&Arguments::approvedPacks)},
        {QStringLiteral("--pack"), listSetter(&Arguments::packDirectories)},
    };
    return options;
}

const QHash<QString, std::function<void(Arguments &)>> &switches()
{
    static const QHash<QString, std::function<void(Arguments &)>> all{
        {QStringLiteral("--local"), [](Arguments &a) { a.local = true; }},
        {QStringLiteral("--demo"), [](Arguments &a) { a.demo = true; }},
        {QStringLiteral("--demo-healthy"), [](Arguments &a) { a.demo = a.healthyDemo = true; }},
        {QStringLiteral("--no-network-tests"), [](Arguments &a) { a.networkTests = false; }},
        {QStringLiteral("--certificates"),
         [](Arguments &a) {
             a.change = {kExpiry, {}};
         }},
        {QStringLiteral("--sudo"), [](Arguments &a) { a.sudo = SudoMode::IfPasswordless; }},
        {QStringLiteral("--ask-sudo"), [](Arguments &a) { a.sudo = SudoMode::Ask; }},
        {QStringLiteral("--no-sudo"), [](Arguments &a) { a.sudo = SudoMode::Never; }},
        {QStringLiteral("--script"), [](Arguments &a) { a.asScript = true; }},
        {QStringLiteral("--dry-run"), [](Arguments &a) { a.fixVerb = FixVerb::Plan; }},
        {QStringLiteral("--show-script"), [](Arguments &a) { a.showScript = true; }},
        {QStringLiteral("--appendix"), [](Arguments &a) { a.outputs.appendix = true; }},
        {QStringLiteral("--embed-case"), [](Arguments &a) { a.outputs.embedCase = true; }},
        {QStringLiteral("--anonymize"), [](Arguments &a) { a.outputs.anonymize = true; }},
        {QStringLiteral("--share-application-data"), [](Arguments &a) { a.sharesApplicationData = true; }},
        {QStringLiteral("--real-names"), [](Arguments &a) { a.sendsRealNames = true; }},
        {QStringLiteral("--send"), [](Arguments &a) { a.sendsWithoutPrompt = true; }},
        {QStringLiteral("--show-request"), [](Arguments &a) { a.showsRequest = true; }},
        {QStringLiteral("--save"), [](Arguments &a) { a.savesModel = true; }},
        {QStringLiteral("--quiet"), [](Arguments &a) { a.quiet = true; }},
        {QStringLiteral("-q"), [](Arguments &a) { a.quiet = true; }},
    };
    return all;
}

} // namespace gordian
