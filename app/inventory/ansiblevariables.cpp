// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "inventory/ansiblevariables.h"

#include "inventory/ansibletemplates.h"
#include "inventory/hostlist.h"
#include "transport/config/sshconfig.h"
#include "transport/config/sshline.h"

#include <QFileInfo>
#include <QRegularExpression>

namespace gordian {

namespace {

/// A non-SSH connection type.
QString nonSshConnection(const Variables &variables)
{
    static const QRegularExpression collection(QStringLiteral("^ansible\\.(builtin|legacy)\\."));
    static const QStringList ours{QString(),
                                  QStringLiteral("ssh"),
                                  QStringLiteral("smart"),
                                  QStringLiteral("local"),
                                  QStringLiteral("paramiko"),
                                  QStringLiteral("paramiko_ssh")};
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

/// The text between them may be a password.
QString expressionsIn(const QString &text)
{
    constexpr qsizetype kShown = 120;
    static const QRegularExpression expression(QStringLiteral(R"(\{\{[^{}]*+\}\})"));
    QStringList found;
    for (const auto &match : expression.globalMatch(text)) {
        found.append(match.captured());
    }
    return text.startsWith(QLatin1String("$ANSIBLE_VAULT;")) ? QStringLiteral("!vault")
                                                             : found.join(u' ').left(kShown);
}

/// Reads the variables of one host, and blocks its node on the first unresolvable one.
class ConnectionReader {
public:
    ConnectionReader(const Variables &variables, const TemplateContext &templateContext, Node &node)
        : m_variables(variables),
          m_templateContext(templateContext),
          m_node(node)
    {
    }

    /// The first of these that is set.
    QString value(std::initializer_list<const char *> names)
    {
        for (const char *name : names) {
            const auto written = m_variables.constFind(QLatin1String(name));
            if (written == m_variables.cend() || written->isNull()) {
                continue;
            }
            QStringList unread;
            const auto result = resolved(*written, m_variables, m_templateContext, unread);
            for (const QString &variable : std::as_const(unread)) {
                m_node.sshOptions.append(kIgnoredComment + QStringLiteral("$") + variable);
            }
            if (!result) {
                block(QStringLiteral("template in %1: %2").arg(QLatin1String(name), expressionsIn(*written)));
            }
            return result.value_or(QString());
        }
        return {};
    }

    void takeArguments(const char *name)
    {
        const auto words = shellWords(value({name}));
        const auto line = words ? readSshLine(*words, m_node) : std::unexpected(QString());
        if (line) {
            m_node = line->node;
        } else {
            block(QLatin1String(name)
                  + (line.error().isEmpty() ? QString() : QStringLiteral(": ") + line.error()));
        }
    }

    void block(const QString &by) { m_node.blockedBy = m_node.blockedBy.isEmpty() ? by : m_node.blockedBy; }

private:
    const Variables &m_variables;
    const TemplateContext &m_templateContext;
    Node &m_node;
};

} // namespace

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

bool applyConnection(const Variables &variables, const TemplateContext &templateContext, Node &node)
{
    ConnectionReader reader(variables, templateContext, node);
    reader.block(nonSshConnection(variables));
    for (const QLatin1String unread : {kUnreadLink, kUnreadFile}) {
        if (variables.contains(unread)) {
            reader.block(unread + variables.value(unread));
        }
    }
    QString host = reader.value({"ansible_host", "ansible_ssh_host"});
    if (variables.value(QStringLiteral("ansible_connection")).section(u'.', -1) == QLatin1String("local")) {
        // Kubespray often runs on the first node; its own variables give the address.
        const QStringList known{host, reader.value({"access_ip", "ip"}), node.name};
        const auto address = std::ranges::find_if(
            known, [](const QString &each) { return !each.isEmpty() && !isReservedAddress(each); });
        if (address == known.cend()
            || (*address == node.name && node.role == NodeRole::Unknown
                && mayBePlainWord({{}, node.name, 0}))) {
            return false;
        }
        host = *address;
    }
    node.endpoint.host = host.isEmpty() ? node.name : host;
    const QString port = reader.value({"ansible_port", "ansible_ssh_port"}).trimmed();
    node.endpoint.port = port.isEmpty() ? node.endpoint.port : port.toUShort();
    if (!port.isEmpty() && node.endpoint.port == 0) {
        reader.block(QStringLiteral("ansible_port"));
    }
    node.endpoint.user = reader.value({"ansible_user", "ansible_ssh_user"});
    node.identityFile = reader.value({"ansible_ssh_private_key_file", "ansible_private_key_file"});
    for (const char *name : {"ansible_ssh_args", "ansible_ssh_common_args", "ansible_ssh_extra_args"}) {
        reader.takeArguments(name);
    }
    return true;
}

} // namespace gordian
