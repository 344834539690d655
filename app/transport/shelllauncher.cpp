// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "transport/shelllauncher.h"

#include <QRandomGenerator>

namespace gordian {

namespace {

constexpr qsizetype kMaxPreambleBytes = 64 * 1024;
// sudo stops after three (passwd_tries); more is not from sudo.
constexpr int kMaxPasswords = 10;

QByteArray newMarker()
{
    QByteArray mark = "gordian-";
    for (int i = 0; i < 2; ++i) {
        mark += QByteArray::number(QRandomGenerator::system()->generate64(), 16);
    }
    return mark;
}

} // namespace

ConnectLayer layerOfEarlyExit(const QByteArray &words)
{
    if (words.contains("No space left")) {
        return ConnectLayer::DiskFull;
    }
    // dash, bash and BusyBox word a failed fork differently.
    for (const char *exhausted : {"Cannot fork", "fork: ", "can't fork", "Cannot allocate memory"}) {
        if (words.contains(exhausted)) {
            return ConnectLayer::NoResponse;
        }
    }
    return ConnectLayer::Shell;
}

ShellLauncher::ShellLauncher(ShellPrivileges privileges) : m_mark(newMarker()), m_privileges(privileges)
{
}

// command() wraps this in single quotes: it must contain no quote, backslash, '!' or newline, which csh and
// fish parse differently. sudo is tested with the exact command it will run, because sudoers may allow
// nothing else. -k with a command: sudo records neither the request nor the password entry on the node, and
// the user's existing ticket is not consumed.
QByteArray ShellLauncher::script() const
{
    // PATH has not been checked yet, so root runs binaries from /bin. A recording supplies its own binaries.
    const QByteArray start = "exec ${b}sh -s";
    QByteArray script = "LC_ALL=C; export LC_ALL; b=/bin/; [ -z \"$GORDIAN_ROOT\" ] || b=; ";
    if (m_privileges != ShellPrivileges::Account) {
        script += "if [ \"$(PATH=${b:+/usr/bin:/bin:}$PATH; id -u)\" = 0 ]; then echo " + m_mark + " root; "
            + start + "; fi; ";
        script += "if sudo -k -n /bin/sh -s </dev/null >/dev/null 2>&1; then echo " + m_mark
            + " sudo; exec sudo -k -n /bin/sh -s; fi; ";
    }
    if (m_privileges == ShellPrivileges::SudoPassword) {
        script += "if command -v sudo >/dev/null; then exec sudo -k -S -p " + m_mark
            + "-password /bin/sh -c \"echo " + m_mark + " password; " + start + "\"; fi; ";
    }
    return script + "echo " + m_mark + " account; " + start;
}

QByteArray ShellLauncher::command() const
{
    return "/bin/sh -c '" + script() + "'";
}

ShellLauncher::Event ShellLauncher::takeOutput(QByteArray &bytes)
{
    m_output += bytes;
    bytes.clear();
    const QByteArray opening = m_mark + ' ';
    const qsizetype at = m_output.indexOf(opening);
    const qsizetype end = at < 0 ? -1 : m_output.indexOf('\n', at);
    if (end < 0) {
        return Event::Nothing;
    }
    const QByteArray word = m_output.mid(at + opening.size(), end - at - opening.size()).trimmed();
    m_privilege = word == "root" ? Privilege::Root
        : word == "sudo"         ? Privilege::Sudo
        : word == "password"     ? Privilege::SudoPassword
                                 : Privilege::None;
    bytes = m_output.mid(end + 1);
    m_output.clear();
    m_ready = true;
    return Event::Ready;
}

// The marker is in the command, so the node knows it: treat it as a sudo prompt only if the command lets sudo
// prompt. Otherwise a compromised node could prompt a user who should never be prompted.
ShellLauncher::Event ShellLauncher::consumeStderr(const QByteArray &bytes)
{
    if (m_privileges != ShellPrivileges::SudoPassword || m_timesAsked >= kMaxPasswords) {
        m_errors += bytes.left(kMaxKeptStderrBytes - m_errors.size());
        return Event::Nothing;
    }
    const QByteArray prompt = m_mark + "-password";
    m_promptTail += bytes;
    const qsizetype at = m_promptTail.lastIndexOf(prompt);
    if (at < 0) {
        m_errors += bytes.left(kMaxKeptStderrBytes - m_errors.size());
        m_promptTail = m_promptTail.right(prompt.size() - 1);
        return Event::Nothing;
    }
    m_promptTail = m_promptTail.mid(at + prompt.size());
    ++m_timesAsked;
    return Event::PasswordWanted;
}

bool ShellLauncher::exceedsOutputLimit() const
{
    return m_output.size() > kMaxPreambleBytes;
}

ConnectLayer ShellLauncher::failureLayer() const
{
    const ConnectLayer layer = layerOfEarlyExit(m_errors + m_output);
    return layer == ConnectLayer::Shell && m_timesAsked > 0 ? ConnectLayer::Sudo : layer;
}

QString ShellLauncher::failureDetail() const
{
    const QByteArray words =
        m_errors.trimmed().isEmpty() ? m_output.left(kMaxKeptStderrBytes).trimmed() : m_errors.trimmed();
    return QString::fromUtf8(words);
}

} // namespace gordian
