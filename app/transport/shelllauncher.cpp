// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "transport/shelllauncher.h"

#include <QRandomGenerator>

namespace gordian {

namespace {

constexpr qsizetype kMostChatter = 64 * 1024;
// sudo gives up after three (passwd_tries); who asks on is not sudo.
constexpr int kMostPasswords = 10;

QByteArray freshMark()
{
    QByteArray mark = "gordian-";
    for (int i = 0; i < 2; ++i) {
        mark += QByteArray::number(QRandomGenerator::system()->generate64(), 16);
    }
    return mark;
}

} // namespace

ShellLauncher::ShellLauncher(ShellRights rights) : m_mark(freshMark()), m_rights(rights)
{
}

// Held in single quotes by command(): no quote, backslash, '!' or line end may stand in it, which csh and
// fish read in their own ways. sudo is tried with the very command it is to run, because sudoers may allow
// nothing else. -k before a command: sudo notes nothing on the node, neither that it was asked nor that a
// password was typed, and a ticket that the person has from elsewhere is not used up.
QByteArray ShellLauncher::script() const
{
    // PATH has not been checked yet, so what root runs comes from /bin. A recording brings its own programs.
    const QByteArray start = "exec ${b}sh -s";
    QByteArray script = "LC_ALL=C; export LC_ALL; b=/bin/; [ -z \"$GORDIAN_ROOT\" ] || b=; ";
    if (m_rights != ShellRights::Account) {
        script += "if [ \"$(PATH=${b:+/usr/bin:/bin:}$PATH; id -u)\" = 0 ]; then echo " + m_mark + " root; "
            + start + "; fi; ";
        script += "if sudo -k -n /bin/sh -s </dev/null >/dev/null 2>&1; then echo " + m_mark
            + " sudo; exec sudo -k -n /bin/sh -s; fi; ";
    }
    if (m_rights == ShellRights::SudoPassword) {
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

// The mark stands in the command, so the node knows it: what it prints is sudo's wish only where the command
// lets sudo ask. Whoever is never to be asked would otherwise be asked by a node that has been broken into.
ShellLauncher::Event ShellLauncher::takeErrors(const QByteArray &bytes)
{
    if (m_rights != ShellRights::SudoPassword || m_timesAsked >= kMostPasswords) {
        m_errors += bytes.left(kKeptErrors - m_errors.size());
        return Event::Nothing;
    }
    const QByteArray prompt = m_mark + "-password";
    m_promptTail += bytes;
    const qsizetype at = m_promptTail.lastIndexOf(prompt);
    if (at < 0) {
        m_errors += bytes.left(kKeptErrors - m_errors.size());
        m_promptTail = m_promptTail.right(prompt.size() - 1);
        return Event::Nothing;
    }
    m_promptTail = m_promptTail.mid(at + prompt.size());
    ++m_timesAsked;
    return Event::PasswordWanted;
}

bool ShellLauncher::saysTooMuch() const
{
    return m_output.size() > kMostChatter;
}

ConnectLayer ShellLauncher::failureLayer() const
{
    if (m_errors.contains("No space left on device") || m_output.contains("No space left on device")) {
        return ConnectLayer::DiskFull;
    }
    return m_timesAsked > 0 ? ConnectLayer::Sudo : ConnectLayer::Shell;
}

QString ShellLauncher::failureDetail() const
{
    const QByteArray words =
        m_errors.trimmed().isEmpty() ? m_output.left(kKeptErrors).trimmed() : m_errors.trimmed();
    return QString::fromUtf8(words);
}

} // namespace gordian
