// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "loopbacknode.h"

#include <QDir>
#include <QFile>
#include <QStandardPaths>

#include <unistd.h>

#include <csignal>
#include <filesystem>
#include <format>

namespace {

// Execs sshd last, so the process keeps its PID.
const auto Namespace = QStringLiteral(R"(n=$1; shift
mount --make-rprivate / && mount --bind "$n/varlib" /var/lib && mount -t tmpfs tmpfs /run &&
mount --bind "$n/boot_id" /proc/sys/kernel/random/boot_id && mkdir -p /run/sshd && exec "$@")");

// Forwards the workstation's input. A call may keep running after the reader of its output is gone.
const auto GateScript = QByteArrayLiteral(R"sh(#!/bin/sh
n=@NODE@
read -r what when at <"$n/armed"
PATH=$(cat "$n/programs"):$PATH
export PATH
calls=0
# A login shell may stand between.
sshd=$PPID
until grep -q '^sshd' "/proc/$sshd/comm"; do
    sshd=$(sed 's/.*) . //; s/ .*//' "/proc/$sshd/stat") || exit
done
{
    while IFS= read -r line; do
        case $line in
        "gr_do "*)
            calls=$((calls + 1))
            rest=${line#gr_do }
            rest=${rest#* }
            echo "${rest%% *}" >>"$n/asked"
            if [ "$calls" = "$at" ]; then
                case $what in
                app) kill -9 "$(cat "$n/client")" ;;
                *) kill -9 "$sshd" ;;
                esac
                [ "$when" = before ] || printf '%s\n' "$line"
                break
            fi
            ;;
        esac
        printf '%s\n' "$line"
    done
} | sh -c "$SSH_ORIGINAL_COMMAND" | { trap '' PIPE; cat; cat >/dev/null; } 2>/dev/null
[ "$at" = 0 ] || [ "$(wc -l <"$n/asked")" -lt "$at" ] || echo hit >"$n/hit"
)sh");

} // namespace

bool LoopbackNode::isPossible()
{
    const bool hasPrograms = !QStandardPaths::findExecutable(QStringLiteral("unshare")).isEmpty()
        && QFile::exists(QStringLiteral("/usr/sbin/sshd"));
    return ::geteuid() == 0 && hasPrograms
        && !SshdFixture::run(QStringLiteral("unshare"),
                             {QStringLiteral("-m"), QStringLiteral("mount"), QStringLiteral("-t"),
                              QStringLiteral("tmpfs"), QStringLiteral("tmpfs"), QStringLiteral("/run")})
                .isEmpty();
}

void LoopbackNode::put(const QString &name, const QByteArray &text) const
{
    m_server.writeFile(QStringLiteral("node/") + name, text);
}

QByteArray LoopbackNode::text(const QString &name) const
{
    QFile file(m_server.path(QStringLiteral("node/") + name));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

bool LoopbackNode::start(const QStringList &lines)
{
    QDir().mkpath(varLib());
    // The gate runs as the login user.
    for (const QString &directory : {m_server.directory(), m_server.path(QStringLiteral("node"))}) {
        QFile::setPermissions(directory, QFile::Permissions(0x7755));
    }
    put(QStringLiteral("gate"),
        QByteArray(GateScript).replace("@NODE@", m_server.path(QStringLiteral("node")).toUtf8()));
    QFile::setPermissions(m_server.path(QStringLiteral("node/gate")), QFile::Permissions(0x7755));
    put(QStringLiteral("programs"), "/usr/bin\n");
    disarm();
    m_lines =
        lines + QStringList{QStringLiteral("ForceCommand ") + m_server.path(QStringLiteral("node/gate"))};
    m_server.setWrapper({QStringLiteral("unshare"), QStringLiteral("-m"), QStringLiteral("sh"),
                         QStringLiteral("-c"), Namespace, QStringLiteral("sh"),
                         m_server.path(QStringLiteral("node"))});
    return boot();
}

bool LoopbackNode::boot()
{
    put(QStringLiteral("boot_id"), "boot-" + QByteArray::number(++m_boots) + '\n');
    return m_server.start(m_lines);
}

bool LoopbackNode::restart()
{
    killAll();
    m_server.stop();
    return boot();
}

/// Every process in its namespace.
void LoopbackNode::killAll() const
{
    const auto isInside = [this](const QString &pid) {
        std::error_code gone;
        return std::filesystem::equivalent(std::format("/proc/{}/ns/mnt", pid.toStdString()),
                                           std::format("/proc/{}/ns/mnt", m_server.processId()), gone);
    };
    QStringList all = QDir(QStringLiteral("/proc")).entryList(QDir::Dirs);
    all.removeIf([&](const QString &pid) { return pid.toInt() <= 0 || !isInside(pid); });
    for (const QString &pid : isInside(QStringLiteral("self")) ? QStringList() : all) {
        ::kill(pid.toInt(), SIGKILL);
    }
}

void LoopbackNode::setPrograms(const QString &directory) const
{
    put(QStringLiteral("programs"), directory.toUtf8() + '\n');
}

void LoopbackNode::arm(FaultType what, FaultTiming when, int call) const
{
    QFile::remove(m_server.path(QStringLiteral("node/hit")));
    QFile::remove(m_server.path(QStringLiteral("node/client")));
    put(QStringLiteral("asked"), "");
    QFile::setPermissions(m_server.path(QStringLiteral("node/asked")), QFile::Permissions(0x6666));
    const QByteArray name = what == FaultType::AppIsKilled ? "app" : "link";
    put(QStringLiteral("armed"),
        name + (when == FaultTiming::BeforeTheCall ? " before " : " after ") + QByteArray::number(call)
            + '\n');
}

void LoopbackNode::disarm() const
{
    arm(FaultType::Nothing, FaultTiming::BeforeTheCall, 0);
}

void LoopbackNode::setClient(qint64 pid) const
{
    put(QStringLiteral("client"), QByteArray::number(pid) + '\n');
}

bool LoopbackNode::isHit() const
{
    return QFile::exists(m_server.path(QStringLiteral("node/hit")));
}

QByteArrayList LoopbackNode::asked() const
{
    return text(QStringLiteral("asked")).trimmed().split('\n');
}
