// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "transport/config/proxycommand.h"

#include "core/text/characters.h"
#include "transport/config/sshline.h"
#include "transport/log.h"
#include "transport/sockets.h"

#include <QHash>
#include <QRegularExpression>

namespace gordian {

namespace {

/// Its start cannot be pushed off screen, and the binary name has no token.
bool isFullyDisplayable(const QString &text)
{
    constexpr qsizetype kLengthLimit = 1200;
    static const QRegularExpression hiding(QStringLiteral(R"(\s{12}|\t\s*\t|^[^\s%]*%)"));
    if (text.size() > kLengthLimit || text.contains(hiding)) {
        return false;
    }
    for (qsizetype at = 0; at < text.size();) {
        if (const char32_t code = takeCodePoint(text, at);
            code != U'\t' && kindOf(code) != CharacterKind::Seen) {
            return false;
        }
    }
    return true;
}

} // namespace

std::optional<Node> jumpHostOf(const QString &command)
{
    static const QRegularExpression shellMetachars(QStringLiteral("[|&;<>$`()]"));
    static const QRegularExpression silenced(QStringLiteral(R"(\s2>\s?/dev/null\s*$)"));
    static const QRegularExpression ssh(QStringLiteral(R"((?:^|^/usr/bin/|OpenSSH[/\\])ssh(?:\.exe)?$)"));
    static const QRegularExpression netcat(
        QStringLiteral(R"(^(?:exec )?(?:/(?:usr/)?bin/)?(?:nc|ncat|netcat)(?: -[qw] ?\d+| -N)* %h %p$)"));
    const QString said = QString(command).remove(silenced);
    QStringList words =
        said.contains(shellMetachars) ? QStringList() : shellWords(said).value_or(QStringList());
    if (words.value(0) == QLatin1String("exec")) {
        words.removeFirst();
    }
    if (words.isEmpty() || !words.takeFirst().contains(ssh)) {
        return std::nullopt;
    }
    const auto line = readSshLine(words);
    if (!line || line->node.endpoint.host.isEmpty() || line->node.endpoint.host.contains(u'%')) {
        return std::nullopt;
    }
    const bool forwards = line->command.isEmpty()
        && (line->forward == QLatin1String("%h:%p") || line->forward == QLatin1String("[%h]:%p"));
    const bool runsNetcat = line->forward.isEmpty() && line->command.join(u' ').contains(netcat);
    const bool hasTokens = (line->node.sshOptions.join(u' ') + line->node.identityFile).contains(u'%');
    return (forwards || runsNetcat) && !hasTokens ? std::optional(line->node) : std::nullopt;
}

std::optional<QString> expandedCommand(const QString &command, const Endpoint &there, const QString &given)
{
    static const QRegularExpression word(QStringLiteral(R"(\A[\w:][\w.:@+-]*\z)"));
    const QHash<QChar, QString> tokens{
        {u'h', there.host}, {u'n', given}, {u'p', QString::number(there.port)}, {u'r', there.user}};
    QString filled;
    for (qsizetype i = 0; i < command.size(); ++i) {
        if (command.at(i) != u'%') {
            filled += command.at(i);
            continue;
        }
        const QChar token = ++i < command.size() ? command.at(i) : QChar();
        if (token != u'%' && !tokens.value(token).contains(word)) {
            return std::nullopt;
        }
        filled += tokens.value(token, QStringLiteral("%"));
    }
    return isFullyDisplayable(command) ? std::optional(filled) : std::nullopt;
}

QString restorePasswords(const QString &command, const QStringList &whole)
{
    const QLatin1String gap("withheld"); // guard/secretfilter.h
    if (!command.contains(gap)) {
        return command;
    }
    const QString pattern = QRegularExpression::escape(command).replace(gap, QLatin1String(".+"));
    return whole.filter(QRegularExpression(QRegularExpression::anchoredPattern(pattern))).value(0);
}

std::expected<int, ConnectFailure> RunningProxy::start(const QString &commandLine)
{
    qCInfo(transportLog, "starting the approved ProxyCommand");
    m_child.reset();
    const auto ends = socketPair();
    m_child = ends ? ChildProcess::startOn(ends->back(), commandLine) : nullptr;
    if (!m_child) {
        closeSocket(ends ? ends->front() : -1);
        return std::unexpected(failureOf(ConnectLayer::Command, QString()));
    }
    return ends->front();
}

ConnectFailure RunningProxy::explained(ConnectFailure failure) const
{
    if (!m_child || failure.layer != ConnectLayer::Banner) {
        return failure;
    }
    constexpr int kStderrWaitMilliseconds = 200;
    std::array errors = {awaited(m_child->errors(), POLLIN)};
    awaitSockets(errors, kStderrWaitMilliseconds);
    std::array<char, 2048> words = {};
    const qsizetype size = receiveSome(m_child->errors(), words);
    return failureOf(ConnectLayer::Command,
                     size > 0 ? QString::fromLocal8Bit(words.data(), size).trimmed() : failure.detail);
}

} // namespace gordian
