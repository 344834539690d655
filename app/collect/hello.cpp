// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "collect/hello.h"

#include <QHash>

#include <algorithm>

namespace gordian {

namespace {

void setClock(Hello &hello, const QByteArray &text)
{
    const qsizetype dot = text.indexOf('.');
    bool ok = false;
    const qint64 seconds = (dot < 0 ? text : text.left(dot)).toLongLong(&ok);
    if (!ok || seconds <= 0) {
        return;
    }
    bool fractions = false;
    const int thousandths = dot < 0 ? 0 : text.mid(dot + 1, 3).toInt(&fractions);
    hello.clockHasFractions = fractions && text.size() - dot > 3;
    hello.clockMs = seconds * 1000 + (hello.clockHasFractions ? thousandths : 500);
}

QString idOf(const QByteArray &word)
{
    const bool isPlain = std::all_of(word.cbegin(), word.cend(), [](char letter) {
        return (letter >= 'a' && letter <= 'z') || (letter >= '0' && letter <= '9') || letter == '-';
    });
    return isPlain ? QString::fromLatin1(word) : QString();
}

} // namespace

Hello readHello(const QByteArray &body)
{
    // One node with an endless name must not make the whole case too large to open.
    constexpr qsizetype kMaxValueLength = 255;
    Hello hello;
    QHash<QByteArray, QByteArray> values;
    for (const QByteArray &line : body.split('\n')) {
        const qsizetype equals = line.indexOf('=');
        if (equals > 0) {
            values.insert(line.left(equals), line.mid(equals + 1, kMaxValueLength));
        }
    }
    setClock(hello, values.value("clock"));
    bool ok = false;
    const int uid = values.value("uid").toInt(&ok);
    hello.uid = ok ? uid : -1;
    hello.pace = std::max(values.value("pace").toInt(), 1);
    hello.user = QString::fromUtf8(values.value("user"));
    hello.host = QString::fromUtf8(values.value("host"));
    hello.boot = QString::fromUtf8(values.value("boot"));
    hello.sudoer = QString::fromUtf8(values.value("sudoer"));
    hello.distribution = idOf(values.value("distribution"));
    return hello;
}

Privilege privilegeOf(const Hello &hello, bool passwordGiven)
{
    if (hello.uid != 0) {
        return Privilege::None;
    }
    if (passwordGiven) {
        return Privilege::SudoPassword;
    }
    return hello.sudoer.isEmpty() || hello.sudoer == hello.user ? Privilege::Root : Privilege::Sudo;
}

QString systemOf(const Hello &hello, const ConnectionInfo &connection)
{
    return hello.boot.isEmpty() ? QString()
                                : connection.hostKeySha256 + u' ' + hello.boot + u' ' + hello.host;
}

ClockReading readClock(const Hello &hello, const QDateTime &received, qint64 spanMs, int roundTripMs)
{
    if (!hello.clockMs) {
        return {};
    }
    // It cannot have been read before the shell was requested.
    const qint64 way = std::min<qint64>(roundTripMs > 0 ? roundTripMs / 2 : spanMs / 2, spanMs);
    const int rounding = hello.clockHasFractions ? 1 : 500;
    return {*hello.clockMs + way - received.toMSecsSinceEpoch(), static_cast<int>(way) + rounding};
}

} // namespace gordian
