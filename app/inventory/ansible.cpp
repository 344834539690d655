// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "core/text/yamltree.h"
#include "inventory/ansiblefiles.h"
#include "inventory/ansiblehosts.h"
#include "inventory/hostlist.h"
#include "inventory/hostranges.h"
#include "inventory/inventory.h"
#include "transport/config/sshline.h"

#include <QHash>
#include <QRegularExpression>

#include <algorithm>

// Parses inventories per https://docs.ansible.com/ansible/latest/inventory_guide/intro_inventory.html
// including hosts, ranges, groups, children and connection variables. Plugins are not supported, but their
// `ansible-inventory --list` output is.

namespace gordian {

namespace {

/// A wrong port may reach a different machine. The value of a templated port is unknown.
void checkPort(const Variables &variables, int line)
{
    for (const auto *name : {"ansible_port", "ansible_ssh_port"}) {
        const QString port = variables.value(QLatin1String(name)).trimmed();
        bool fits = false;
        const bool isPort = port.toUShort(&fits) > 0 && fits;
        if (!port.isEmpty() && !isPort && !port.contains(QLatin1String("{{"))) {
            refuseWord("port", port, line);
        }
    }
}

/// An invalid name suggests another kind of file. It is not shown or resolved: it may be a secret.
void checkNames(const Inventory &known, const QStringList &names, const Variables &variables, int line)
{
    const bool hasAddress = variables.contains(QStringLiteral("ansible_host"))
        || variables.contains(QStringLiteral("ansible_ssh_host"));
    if (!hasAddress && !known.hosts.contains(names.first())
        && !isHostName(parseEndpoint(names.first()).host)) {
        refuseLine(line);
    }
}

void readHostLine(Inventory &inventory, const QString &group, const QString &line, int number)
{
    const auto words = shellWords(line);
    Variables variables;
    if (!words || !std::all_of(words->cbegin() + 1, words->cend(), [&](const QString &word) {
            return assign(word, variables);
        })) {
        refuseLine(number);
    }
    checkPort(variables, number);
    const QStringList names = expandRanges(words->first(), number);
    checkNames(inventory, names, variables, number);
    for (const QString &name : names) {
        inventory.addHost(name, group, variables, number);
    }
}

void readIniLine(Inventory &inventory, const QString &section, const QString &line, int number)
{
    const QString group = section.section(QLatin1Char(':'), 0, 0);
    const QString kind = section.section(QLatin1Char(':'), 1);
    if (kind == QLatin1String("vars")) {
        Variables variables;
        if (!assign(line, variables)) {
            refuseLine(number);
        }
        checkPort(variables, number);
        inventory.groupVariables[group].insert(variables);
    } else if (kind == QLatin1String("children")) {
        inventory.addChild(line, group, number);
    } else {
        readHostLine(inventory, group, line, number);
    }
}

Inventory readIni(const QString &text)
{
    Inventory inventory;
    QString section = QStringLiteral("ungrouped");
    const QStringList lines = text.split(QLatin1Char('\n'));
    int number = 0;
    for (const QString &raw : lines) {
        ++number;
        QString line = raw.trimmed();
        if (line.startsWith(QLatin1Char('#')) || line.startsWith(QLatin1Char(';'))) {
            continue;
        }
        line = line.section(QStringLiteral(" #"), 0, 0).trimmed();
        if (line.isEmpty()) {
            continue;
        }
        if (line.startsWith(QLatin1Char('[')) && line.endsWith(QLatin1Char(']'))) {
            section = line.mid(1, line.size() - 2).trimmed();
        } else {
            readIniLine(inventory, section, line, number);
        }
    }
    return inventory;
}

void readYamlGroup(Inventory &inventory, const QString &name, const YAML::Node &group)
{
    if (!group.IsMap()) {
        return;
    }
    if (const YAML::Node hosts = group["hosts"]; hosts && hosts.IsMap()) {
        for (const auto &host : hosts) {
            const int line = host.first.Mark().line + 1;
            const QStringList names =
                expandRanges(QString::fromStdString(host.first.as<std::string>()), line);
            const Variables variables = variablesIn(host.second);
            checkPort(variables, line);
            checkNames(inventory, names, variables, line);
            for (const QString &hostName : names) {
                inventory.addHost(hostName, name, variables, line);
            }
        }
    }
    if (const YAML::Node variables = group["vars"]) {
        inventory.groupVariables[name] = variablesIn(variables);
        checkPort(inventory.groupVariables[name], variables.Mark().line + 1);
    }
    if (const YAML::Node children = group["children"]; children && children.IsMap()) {
        for (const auto &child : children) {
            const QString childName = QString::fromStdString(child.first.as<std::string>());
            inventory.addChild(childName, name, child.first.Mark().line + 1);
            readYamlGroup(inventory, childName, child.second);
        }
    }
}

/// `ansible-inventory --list`: hosts and children are lists, and all host variables are under _meta.
Inventory readListed(const YAML::Node &root)
{
    Inventory inventory;
    const YAML::Node hostVars = root["_meta"]["hostvars"];
    QHash<QString, Variables> variables;
    for (const auto &host : hostVars) {
        variables.insert(QString::fromStdString(host.first.Scalar()), variablesIn(host.second));
    }
    for (const auto &group : root) {
        const QString name = QString::fromStdString(group.first.Scalar());
        inventory.groupVariables[name] = variablesIn(group.second["vars"]);
        for (const YAML::Node &host : group.second["hosts"]) {
            const QString hostName =
                QString::fromStdString((host.IsMap() ? host["__ansible_unsafe"] : host).as<std::string>());
            checkNames(inventory, {hostName}, variables.value(hostName), host.Mark().line + 1);
            inventory.addHost(hostName, name, variables.value(hostName), host.Mark().line + 1);
        }
        for (const YAML::Node &child : group.second["children"]) {
            inventory.addChild(QString::fromStdString(child.as<std::string>()), name, child.Mark().line + 1);
        }
    }
    return inventory;
}

Inventory readYaml(const YAML::Node &root)
{
    if (!root.IsMap()) {
        refuseLine(1);
    }
    if (root["_meta"]) {
        return readListed(root);
    }
    Inventory inventory;
    for (const auto &group : root) {
        readYamlGroup(inventory, QString::fromStdString(group.first.as<std::string>()), group.second);
    }
    return inventory;
}

/// Decided by content: Ansible tries each format in turn, regardless of the file name.
bool isYaml(const QByteArray &text, const QString &path)
{
    static const QRegularExpression first(QStringLiteral(R"(^[ \t]*+[^\s#;][^\n]*+)"),
                                          QRegularExpression::MultilineOption);
    static const QRegularExpression yamlSyntax(QStringLiteral(R"(^(?:---|\{|[\w.-]++:\s*+(?:#.*)?$))"));
    static const QRegularExpression iniSyntax(QStringLiteral(R"(^\[[^\]]++\]|^[^\s:]++\s++\w++=)"));
    const QString line = first.match(QString::fromUtf8(text)).captured().trimmed();
    const bool hasYamlSuffix = path.endsWith(QLatin1String(".yml")) || path.endsWith(QLatin1String(".yaml"));
    return line.contains(yamlSyntax) || text.startsWith("all:")
        || (hasYamlSuffix && !line.contains(iniSyntax));
}

} // namespace

Result<NodeList> nodesFromAnsible(const QByteArray &text, const QString &path)
{
    try {
        const Result<Inventory> read =
            isYaml(text, path) ? soleYamlTree(text).transform(readYaml) : readIni(QString::fromUtf8(text));
        return read.transform(
            [&](const Inventory &inventory) { return nodesOf(inventory, AnsibleFiles(path)); });
    } catch (const Refused &stopped) {
        return std::unexpected(stopped.error);
    } catch (const YAML::Exception &problem) {
        return std::unexpected(yamlError(problem));
    }
}

} // namespace gordian
