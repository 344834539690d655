// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "inventory/ansiblefiles.h"

#include "core/privatefile.h"
#include "core/text/yamltree.h"
#include "core/untrustedfile.h"
#include "transport/config/untrustedsettings.h"

#include <QRegularExpression>

namespace gordian {

namespace {

constexpr qint64 kMaxVarsFileSize = 1024 * 1024;

QByteArray readVarsFile(const QString &path)
{
    QFile file(path);
    return openForReading(file)
        .and_then([&] { return readAtMost(file, kMaxVarsFileSize); })
        .value_or(QByteArray());
}

QMultiHash<QString, QString> indexOf(const QString &directory)
{
    static const QRegularExpression suffix(QStringLiteral(R"(\.(?:ya?ml|json)$)"));
    QMultiHash<QString, QString> index;
    for (const QFileInfo &entry : QDir(directory).entryInfoList(QDir::AllEntries | QDir::NoDotAndDotDot)) {
        index.insert(entry.fileName().remove(suffix), entry.filePath());
    }
    return index;
}

} // namespace

Variables variablesIn(const YAML::Node &map)
{
    constexpr size_t kMaxValueLength = 4096; // aliases can repeat a long value often
    Variables variables;
    if (!map || !map.IsMap()) {
        return variables;
    }
    // https://yaml.org/type/merge.html: the first merged map wins; the map's own keys override all.
    if (const YAML::Node merged = map["<<"]; merged && merged.IsSequence()) {
        for (size_t i = merged.size(); i-- > 0;) {
            variables.insert(variablesIn(merged[i]));
        }
    } else {
        variables = variablesIn(merged);
    }
    for (const auto &entry : map) {
        // `ansible-inventory --list` wraps plugin values this way.
        const YAML::Node given = entry.second;
        const YAML::Node scalar =
            given.IsMap() && given["__ansible_unsafe"] ? given["__ansible_unsafe"] : given;
        if (entry.first.IsScalar() && scalar.IsScalar() && entry.first.Scalar().size() <= kMaxValueLength) {
            const std::string &value = scalar.Scalar();
            variables.insert(QString::fromStdString(entry.first.Scalar()),
                             value.size() <= kMaxValueLength ? QString::fromStdString(value)
                                                             : QStringLiteral("{{ ... }}"));
        }
    }
    return variables;
}

AnsibleFiles::AnsibleFiles(const QString &inventory)
{
    if (!QFileInfo(inventory).isFile()) {
        return;
    }
    QDir directory = QFileInfo(inventory).absoluteDir();
    m_own = directory.path();
    m_groups = indexOf(m_own + QStringLiteral("/group_vars"));
    m_hosts = indexOf(m_own + QStringLiteral("/host_vars"));
    // Stop at a world-writable directory: Ansible ignores ansible.cfg there too.
    for (int level = 0; level < 3
         && (QDir::separator() != u'/' || !QFileInfo(directory.path()).permission(QFile::WriteOther));
         ++level) {
        m_directories.append(directory.path());
        directory.cdUp();
    }
}

// An archive or a repository can carry a link to any YAML or JSON file of the user's.
bool AnsibleFiles::isInVariablesDirectory(const QString &path) const
{
    const QString target =
        QDir(QDir(m_own).canonicalPath()).relativeFilePath(QFileInfo(path).canonicalFilePath());
    return target.startsWith(u"group_vars/") || target.startsWith(u"host_vars/");
}

Variables AnsibleFiles::read(const Index &index, const QString &name) const
{
    QStringList files;
    for (const QString &place : index.values(name)) {
        files.append(place);
        for (const QFileInfo &within : QDir(place).entryInfoList(QDir::Files)) {
            files.append(within.filePath());
        }
    }
    files.sort();
    Variables variables;
    for (const QString &file : std::as_const(files)) {
        if (!isInVariablesDirectory(file)) {
            return {{kUnreadLink, QDir(m_own).relativeFilePath(file)}};
        }
        variables.insert(yamlTree(readVarsFile(file)).map(variablesIn).value_or(Variables()));
    }
    return variables;
}

Variables AnsibleFiles::defaults() const
{
    static const QHash<QString, QString> meant{
        {QStringLiteral("remote_user"), QStringLiteral("ansible_ssh_user")},
        {QStringLiteral("remote_port"), QStringLiteral("ansible_ssh_port")},
        {QStringLiteral("private_key_file"), QStringLiteral("ansible_private_key_file")},
        {QStringLiteral("ssh_args"), QStringLiteral("ansible_ssh_args")},
        {QStringLiteral("ssh_common_args"), QStringLiteral("ansible_ssh_common_args")}};
    if (m_own.isEmpty()) {
        return {};
    }
    Variables settings;
    const QString file = found(QStringLiteral("ansible.cfg"));
    if (QDir::isAbsolutePath(file) && QFileInfo(file).isSymLink()) {
        return {{kUnreadLink, QFileInfo(file).fileName()}};
    }
    for (const QByteArray &line :
         (QDir::isAbsolutePath(file) ? readVarsFile(file) : QByteArray()).split('\n')) {
        assign(QString::fromUtf8(line).section(QStringLiteral(" ;"), 0, 0), settings);
    }
    Variables variables{{QStringLiteral("inventory_dir"), m_own}};
    for (auto each = meant.cbegin(); each != meant.cend(); ++each) {
        if (settings.contains(each.key())) {
            variables.insert(each.value(), settings.value(each.key()));
        }
    }
    return variables;
}

QString AnsibleFiles::found(const QString &path) const
{
    for (const QString &directory : isNetworkPath(path) ? QStringList() : m_directories) {
        if (const QFileInfo there(QDir(directory), path); there.isFile()) {
            return QDir::cleanPath(there.filePath());
        }
    }
    return path;
}

} // namespace gordian
