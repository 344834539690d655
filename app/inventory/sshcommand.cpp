// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "inventory/sshcommand.h"

#include "core/lists.h"
#include "inventory/hostlist.h"
#include "transport/config/sshconfig.h"
#include "transport/config/sshline.h"

#include <QRegularExpression>

namespace gordian {

namespace {

const QRegularExpression &sshWord()
{
    static const QRegularExpression form(QStringLiteral(
        R"(^(?:(?:\[[^\]]*+\]|[^\s$]*+)\$\s++|[%>]\s++|(?:PS )?[A-Z]:\\[^>]*+>\s*+)?(?:/usr/bin/)?ssh(?:\.exe)?\s++)"));
    return form;
}

} // namespace

bool isSshCommand(const QString &line)
{
    return sshWord().match(line).hasMatch();
}

Result<Node> nodeFromSshCommand(const QString &line)
{
    const auto refused = [](const char *bound, const QString &what) {
        return failure(ErrorCode::Malformed, what, {{QStringLiteral("bound"), QString::fromLatin1(bound)}});
    };
    const QStringList words = shellWords(QString(line).remove(sshWord())).value_or(QStringList());
    const auto read = readSshLine(words);
    if (!read) {
        return refused(read.error().isEmpty() ? "command" : "option", read.error());
    }
    if (!read->forward.isEmpty()) {
        return refused("option", QStringLiteral("-W"));
    }
    const Endpoint &named = read->node.endpoint;
    // "ssh does not work" has the form of a command.
    const bool isProse = !read->command.isEmpty() && words.first() == named.host && mayBePlainWord(named);
    return isProse || !isHostName(named.host) ? refused("command", {}) : Result<Node>(read->node);
}

QString typedLineOf(const Node &node)
{
    QStringList words;
    const QStringList hops = mapped(node.jumps, &Endpoint::display);
    const std::pair<const char *, QString> named[] = {
        {"-F", node.sshConfigFile}, {"-J", hops.join(u',')}, {"-i", node.identityFile}};
    for (const auto &[option, value] : named) {
        if (!value.isEmpty()) {
            words << QLatin1String(option) << value;
        }
    }
    for (const QString &option : node.sshOptions) {
        if (!option.startsWith(kIgnoredComment)) {
            words << QStringLiteral("-o") << option;
        }
    }
    if (words.isEmpty()) {
        return node.endpoint.display();
    }
    if (node.endpoint.port != 0) {
        words = QStringList{QStringLiteral("-p"), QString::number(node.endpoint.port)} + words;
    }
    return QStringLiteral("ssh ")
        + shellLine(words << Endpoint{node.endpoint.user, node.endpoint.host, 0}.display());
}

} // namespace gordian
