// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "inventory/ansiblefiles.h"

#include "core/privatefile.h"
#include "core/text/yamltree.h"
#include "core/untrustedfile.h"
#include "transport/config/untrustedsettings.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian {

namespace {

constexpr qint64 kMaxVarsFileSize = 1024 * 1024;

using Why = SkippedHost::Why;

/// In the order in which Ansible tries them. It reads only the first that exists.
constexpr const char *kSuffixes[] = {"", ".yml", ".yaml", ".json"};

Result<QByteArray> readVarsFile(const QString &path)
{
    QFile file(path);
    return openForReading(file).and_then([&] { return readAtMost(file, kMaxVarsFileSize); });
}

Why whyOf(const Error &error)
{
    return error.code == ErrorCode::TooLarge ? Why::OversizedFile
        : error.code == ErrorCode::Malformed ? Why::InvalidFile
                                             : Why::UnreadableFile;
}

/// By convention, such a file holds only the secrets, and the other files of its directory refer to them:
/// https://docs.ansible.com/ansible/latest/tips_tricks/ansible_tips_tricks.html
bool isNamedForSecrets(const QString &relativePath)
{
    static const QRegularExpression words(QStringLiteral("vault|secret|pass|cred|crypt"),
                                          QRegularExpression::CaseInsensitiveOption);
    return relativePath.section(u'/', 2).contains(words);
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
        } else if (given.IsNull() && entry.first.IsScalar() && entry.first.Scalar().starts_with("ansible_")) {
            variables.insert(QString::fromStdString(entry.first.Scalar()),
                             QString()); // hides an inherited value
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

Variables AnsibleFiles::skip(const QString &path, Why why)
{
    const SkippedHost file{QDir(m_own).relativeFilePath(path), why, {}};
    if (!m_skipped.contains(file)) {
        m_skipped.append(file);
    }
    return {{why == Why::LinkedFile        ? kUnreadLink
                 : why == Why::SecretsFile ? kUnreadSecrets
                                           : kUnreadFile,
             file.name}};
}

Variables AnsibleFiles::read(const QString &directory, const QString &name)
{
    const QFileInfo parent(m_own + u'/' + directory);
    if (m_own.isEmpty() || name.isEmpty() || name.startsWith(u'.') || name.contains(u'/')
        || name.contains(u'\\')) {
        return {};
    }
    if (parent.isDir() ? !parent.isReadable() || !parent.isExecutable() : parent.isSymLink()) {
        return skip(parent.filePath(), Why::UnreadableFile);
    }
    for (const char *suffix : kSuffixes) {
        const QFileInfo entry(parent.filePath() + u'/' + name + QLatin1String(suffix));
        if (entry.exists() || entry.isSymLink()) {
            QSet<QString> seen;
            return entry.isDir() ? readDirectory(entry.filePath(), seen) : readFile(entry.filePath());
        }
    }
    return {};
}

/// Like Ansible: with subdirectories, by name, and without hidden files, backups or other formats.
Variables AnsibleFiles::readDirectory(const QString &path, QSet<QString> &seen)
{
    const QFileInfo directory(path);
    if (!isInVariablesDirectory(path) || seen.contains(directory.canonicalFilePath())) {
        return skip(path, Why::LinkedFile);
    }
    if (!directory.isReadable() || !directory.isExecutable()) {
        return skip(path, Why::UnreadableFile);
    }
    seen.insert(directory.canonicalFilePath());
    Variables variables;
    for (const QFileInfo &entry :
         QDir(path).entryInfoList(QDir::AllEntries | QDir::System | QDir::NoDotAndDotDot, QDir::Name)) {
        const QString suffix = entry.suffix().isEmpty() ? QString() : QString(u'.' + entry.suffix());
        if (entry.fileName().endsWith(u'~')) {
            continue;
        }
        if (entry.isDir() && suffix.isEmpty()) {
            variables.insert(readDirectory(entry.filePath(), seen));
        } else if (!entry.isDir() && std::ranges::contains(kSuffixes, suffix, [](const char *each) {
                       return QLatin1String(each);
                   })) {
            variables.insert(readFile(entry.filePath()));
        }
    }
    return variables;
}

Variables AnsibleFiles::readFile(const QString &path)
{
    if (!isInVariablesDirectory(path)) {
        return skip(path, Why::LinkedFile);
    }
    const Result<QByteArray> text = readVarsFile(path);
    if (text && text->startsWith("$ANSIBLE_VAULT;")) {
        return skip(path,
                    isNamedForSecrets(QDir(m_own).relativeFilePath(path)) ? Why::SecretsFile
                                                                          : Why::EncryptedFile);
    }
    const Result<YAML::Node> tree = text.and_then(soleYamlTree);
    if (!tree || !(tree->IsMap() || tree->IsNull())) {
        return skip(path, tree ? Why::InvalidFile : whyOf(tree.error()));
    }
    return variablesIn(*tree);
}

Variables AnsibleFiles::defaults()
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
        return skip(file, Why::LinkedFile);
    }
    const Result<QByteArray> text = QDir::isAbsolutePath(file) ? readVarsFile(file) : QByteArray();
    if (!text) {
        return skip(file, whyOf(text.error()));
    }
    for (const QByteArray &line : text->split('\n')) {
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
