// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "transport/auth/authrequest.h"

#include <libssh/libssh.h>

#include <QRegularExpression>

namespace gordian {

namespace {

constexpr int kMaxPrompts = 16;
constexpr qsizetype kMaxTextSize = 2000;

QString clipped(const char *text)
{
    return text == nullptr ? QString() : QString::fromUtf8(text).left(kMaxTextSize);
}

} // namespace

QString accountAt(const Endpoint &endpoint)
{
    constexpr quint16 kSshPort = 22;
    Endpoint shown = endpoint;
    shown.port = shown.port == kSshPort ? 0 : shown.port;
    return shown.display();
}

bool isAccountPasswordPrompt(const QString &prompt)
{
    static const QRegularExpression form(
        QStringLiteral("^(\\([^()]*\\) ?)?((enter|your|login|account|unix|ldap|sssd|kerberos|ad|[^ ]+'s) )*"
                       "password( for [^ ]+)?[ :]*$"),
        QRegularExpression::CaseInsensitiveOption);
    return form.match(prompt.trimmed()).hasMatch();
}

QStringList allowedMethods(const SshRules &rules)
{
    const QStringList usual = {QStringLiteral("publickey"), QStringLiteral("keyboard-interactive"),
                               QStringLiteral("password")};
    QStringList methods = rules.preferredMethods.isEmpty()
        ? usual
        : rules.preferredMethods.split(QLatin1Char(','), Qt::SkipEmptyParts);
    const bool mayAsk = !rules.batchMode.value_or(false) && rules.passwordPrompts.value_or(1) > 0;
    methods.removeIf([&](const QString &method) {
        const std::optional<bool> allowed = method == usual.at(0) ? rules.publicKey
            : method == usual.at(1)                               ? rules.keyboardInteractive
                                                                  : rules.password;
        return !usual.contains(method) || !allowed.value_or(true) || (method != usual.at(0) && !mayAsk);
    });
    return methods;
}

int requestTimeoutMs(const HopPlan &plan, int roundTripMilliseconds)
{
    return 3 * 1000 * plan.connectSeconds + 20 * roundTripMilliseconds;
}

SecretRequest readPrompts(ssh_session_struct *session, const QString &identity, int attempt)
{
    SecretRequest request;
    request.kind = SecretKind::KeyboardInteractive;
    request.identity = identity;
    request.attempt = attempt;
    const QString name = clipped(ssh_userauth_kbdint_getname(session)).trimmed();
    const QString instruction = clipped(ssh_userauth_kbdint_getinstruction(session)).trimmed();
    request.title =
        name.isEmpty() || instruction.isEmpty() ? name + instruction : name + QLatin1Char('\n') + instruction;
    const int count = qMin(ssh_userauth_kbdint_getnprompts(session), kMaxPrompts);
    for (int i = 0; i < count; ++i) {
        char echo = 0;
        const char *text = ssh_userauth_kbdint_getprompt(session, static_cast<unsigned>(i), &echo);
        request.prompts.append({clipped(text), echo != 0});
    }
    if (request.prompts.size() == 1 && !request.prompts.first().echo
        && isAccountPasswordPrompt(request.prompts.first().text)) {
        request.kind = SecretKind::Password;
    }
    return request;
}

QStringList offeredMethods(ssh_session_struct *session)
{
    const int methods = ssh_userauth_list(session, nullptr);
    QStringList names;
    const auto add = [&](int bit, const char *name) {
        if ((methods & bit) != 0) {
            names.append(QLatin1String(name));
        }
    };
    add(SSH_AUTH_METHOD_PUBLICKEY, "publickey");
    add(SSH_AUTH_METHOD_INTERACTIVE, "keyboard-interactive");
    add(SSH_AUTH_METHOD_PASSWORD, "password");
    add(SSH_AUTH_METHOD_HOSTBASED, "hostbased");
    add(SSH_AUTH_METHOD_GSSAPI_MIC, "gssapi-with-mic");
    return names;
}

} // namespace gordian
