// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "inventory/inventory.h"

#include "core/privatefile.h"
#include "core/untrustedfile.h"
#include "inventory/hostlist.h"
#include "inventory/log.h"
#include "transport/config/sshconfig.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QHash>
#include <QRegularExpression>
#include <QSet>

namespace gordian {

namespace {

constexpr qint64 kMaxInventorySize = 4 * 1024 * 1024;

// No pattern spans lines: that would take quadratic time on crafted input.

bool looksLikeKubeconfig(const QByteArray &text)
{
    static const QRegularExpression kind(
        QStringLiteral(
            R"(^kind:[ \t]*+["']?Config["']?[ \t\r]*+$|"kind"\s*+:\s*+"Config"|^current-context:)"),
        QRegularExpression::MultilineOption);
    return kind.match(QString::fromUtf8(text)).hasMatch();
}

/// A group or an Ansible variable. Without either, only the file name suggests an inventory.
bool hasAnsibleMarkers(const QByteArray &text)
{
    static const QRegularExpression group(
        QStringLiteral(
            "^[ \\t]*\\[[^\\]\\n]+\\][ \\t\\r]*$|\\bansible_\\w+|\"_meta\"|^(all|ungrouped):[ \\t\\r]*$"),
        QRegularExpression::MultilineOption);
    return group.match(QString::fromUtf8(text)).hasMatch();
}

bool hasAnsibleFileName(const QString &fileName)
{
    const QString suffix = QFileInfo(fileName).suffix().toLower();
    return suffix == QLatin1String("ini") || suffix == QLatin1String("yml")
        || suffix == QLatin1String("yaml");
}

/// The name "hosts" alone is ambiguous: /etc has one.
bool isAnsibleDirectory(const QString &path)
{
    const QStringList signs{QStringLiteral("group_vars"), QStringLiteral("host_vars"),
                            QStringLiteral("hosts.y*ml"), QStringLiteral("hosts.ini"),
                            QStringLiteral("inventory*")};
    return QFileInfo(path).isDir() && !QDir(path).entryList(signs).isEmpty();
}

/// For an unsupported host source: the command that prints its hosts in a supported format.
QString conversionCommand(const QByteArray &text)
{
    static const QRegularExpression plugin(QStringLiteral("^plugin:[ \\t]"),
                                           QRegularExpression::MultilineOption);
    static const QRegularExpression nodes(QStringLiteral(R"(\bkind"?: "?Node\b)"));
    const QString whole = QString::fromUtf8(text);
    return whole.contains(plugin) ? QStringLiteral("ansible-inventory -i FILE --list")
        : whole.contains(nodes)   ? QStringLiteral("kubectl get nodes -o wide")
                                  : QString();
}

bool looksLikeSshConfig(const QByteArray &text)
{
    static const QRegularExpression host(QStringLiteral("^[ \\t]*(Host|Match|Include)[ \\t]+\\S"),
                                         QRegularExpression::MultilineOption
                                             | QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression typed(QStringLiteral("^[^\\s@]++@\\S++$"),
                                          QRegularExpression::MultilineOption);
    const QString whole = QString::fromUtf8(text);
    return host.match(whole).hasMatch() && !typed.match(whole).hasMatch();
}

} // namespace

Result<NodeList> nodesFromSshConfig(const QString &path)
{
    const QString own = QDir::homePath() + QStringLiteral("/.ssh/config");
    const QString file = path.isEmpty() ? own : QFileInfo(path).absoluteFilePath();
    if (!QFileInfo(file).isReadable()) {
        return failure(QFileInfo::exists(file) ? ErrorCode::FileNotReadable : ErrorCode::FileNotFound, file);
    }
    QVector<Node> nodes;
    const QStringList hosts = file == own ? configuredHosts(file)
                                          : SshConfig::readUntrusted(file).value_or(SshConfig()).hostNames();
    if (hosts.size() > kMaxNodes) {
        return std::unexpected(tooLarge(file, QStringLiteral("nodes"), kMaxNodes));
    }
    for (const QString &host : hosts) {
        Node node;
        node.endpoint.host = host;
        node.name = host;
        node.origin = NodeOrigin::SshConfig;
        node.sshConfigFile = file == own ? QString() : file;
        nodes.append(node);
    }
    return NodeList{nodes, {}};
}

static Result<NodeList> nodesFromText(const QByteArray &text, const QString &path)
{
    qCInfo(inventoryLog, "reading %s, %lld bytes", qUtf8Printable(path), static_cast<qint64>(text.size()));
    if (looksLikeKubeconfig(text)) {
        return nodesFromKubeconfig(text);
    }
    if (looksLikeSshConfig(text)) {
        return nodesFromSshConfig(path);
    }
    // https://docs.ansible.com/ansible/latest/vault_guide/vault_encrypting_content.html
    if (text.startsWith("$ANSIBLE_VAULT;")) {
        return failure(ErrorCode::Malformed, {}, {{QStringLiteral("bound"), QStringLiteral("encrypted")}});
    }
    if (const QString better = conversionCommand(text); !better.isEmpty()) {
        return failure(ErrorCode::Malformed, better, {{QStringLiteral("bound"), QStringLiteral("indirect")}});
    }
    const bool isMarked = hasAnsibleMarkers(text);
    const bool isAnsibleFile = isMarked || hasAnsibleFileName(path);
    auto nodes = isAnsibleFile
        ? nodesFromAnsible(text, path)
        : nodesFromLines(QString::fromUtf8(text)).transform([](const QVector<Node> &lines) {
              return NodeList{lines, {}};
          });
    if (!nodes) {
        return nodes;
    }
    if (!isMarked && !areClearlyHosts(nodes->nodes)) {
        return failure(ErrorCode::Malformed, {}, {{QStringLiteral("bound"), QStringLiteral("unsure")}});
    }
    for (Node &node : nodes->nodes) {
        node.origin = isAnsibleFile ? node.origin : NodeOrigin::LineFile;
    }
    return nodes;
}

Result<NodeList> nodesFromFile(const QString &path)
{
    if (isAnsibleDirectory(path)) {
        return failure(
            ErrorCode::Malformed, QStringLiteral("ansible-inventory -i DIRECTORY --list"),
            {{QStringLiteral("path"), path}, {QStringLiteral("bound"), QStringLiteral("indirect")}});
    }
    QFile file(path);
    if (auto opened = openForReading(file); !opened) {
        return std::unexpected(opened.error());
    }
    auto nodes = readAtMost(file, kMaxInventorySize).and_then([&](const QByteArray &text) {
        return nodesFromText(Utf8Text().take(text), path);
    });
    if (nodes && nodes->nodes.isEmpty() && nodes->leftOut.isEmpty()) {
        nodes = failure(ErrorCode::Malformed, {}, {{QStringLiteral("bound"), QStringLiteral("nobody")}});
    }
    if (!nodes) {
        QMap<QString, QString> &context = nodes.error().context;
        context.insert(QStringLiteral("path"), path);
        if (context.value(QStringLiteral("bound")) == QLatin1String("address")) {
            context.insert(QStringLiteral("bound"), QStringLiteral("listed"));
            nodes.error().detail.clear(); // could be any file: the location is enough
        } else if (context.value(QStringLiteral("bound")) == QLatin1String("prose")) {
            context.insert(QStringLiteral("bound"), QStringLiteral("unsure"));
        }
    }
    return nodes;
}

void assignIds(QVector<Node> &nodes, const QStringList &taken)
{
    QSet<QString> used(taken.cbegin(), taken.cend());
    QHash<QString, int> numbers; // last number assigned for each duplicate name
    for (Node &node : nodes) {
        if (node.id.isEmpty()) {
            node.id = node.name.isEmpty() ? node.endpoint.host : node.name;
        }
        const QString wanted = node.id;
        while (used.contains(node.id)) {
            int &number = numbers[wanted];
            number = number == 0 ? 2 : number + 1;
            node.id = wanted + QLatin1Char('-') + QString::number(number);
        }
        used.insert(node.id);
    }
}

} // namespace gordian
