// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "knowledge/packdirectory.h"

#include "core/lists.h"
#include "core/text/yamltree.h"
#include "knowledge/conditiontext.h"

#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QRegularExpression>

#include <nlohmann/json.hpp>

#include <algorithm>

namespace gordian {

namespace {

constexpr qint64 kFileSizeLimit = 4 * 1024 * 1024;

/// Reads a pack file. YAML's "no" and "on" stay strings, as authors would expect.
class YamlReader {
public:
    YamlReader(PackSource &source, QString directory)
        : m_source(source),
          m_directory(std::move(directory)) { }

    nlohmann::json read(const YAML::Node &node, const QString &pointer)
    {
        m_source.lines.insert(pointer, node.Mark().line + 1);
        if (node.IsMap()) {
            return object(node, pointer);
        }
        if (node.IsSequence()) {
            nlohmann::json result = nlohmann::json::array();
            for (const YAML::Node &item : node) {
                result.push_back(read(item, pointer + QLatin1Char('/') + QString::number(result.size())));
            }
            return result;
        }
        return node.IsScalar() ? scalar(node, pointer) : nlohmann::json();
    }

private:
    nlohmann::json object(const YAML::Node &node, const QString &pointer)
    {
        nlohmann::json result = nlohmann::json::object();
        for (const auto &item : node) {
            const std::string key =
                item.first.IsScalar() ? checkedUtf8(item.first.Scalar(), pointer) : std::string();
            if (key.empty() || result.contains(key)) {
                mistake(pointer,
                        key.empty() ? QStringLiteral("keys must be strings")
                                    : QStringLiteral("duplicate key \"%1\" in the same object")
                                          .arg(QString::fromStdString(key)));
                continue;
            }
            QString name = QString::fromStdString(key);
            name.replace(QLatin1Char('~'), QLatin1String("~0"))
                .replace(QLatin1Char('/'), QLatin1String("~1"));
            result[key] = read(item.second, pointer + QLatin1Char('/') + name);
        }
        return result;
    }

    nlohmann::json scalar(const YAML::Node &node, const QString &pointer)
    {
        const QString text = QString::fromStdString(checkedUtf8(node.Scalar(), pointer));
        if (node.Tag() == "!file") {
            return trimTrailing(checkedUtf8(file(text, pointer).toStdString(), pointer));
        }
        if (node.Tag() != "?") { // quoted, or a block
            return trimTrailing(text.toStdString());
        }
        return plainValue(text);
    }

    /// yaml-cpp passes any bytes through, but JSON requires UTF-8.
    std::string checkedUtf8(const std::string &bytes, const QString &pointer)
    {
        if (!QByteArrayView(bytes).isValidUtf8()) {
            mistake(pointer, QStringLiteral("not UTF-8: save the file in that encoding"));
            return QString::fromStdString(bytes).toStdString();
        }
        return bytes;
    }

    /// The file's final newline is not part of the text.
    static std::string trimTrailing(std::string text)
    {
        if (!text.empty() && text.back() == '\n') {
            text.pop_back();
        }
        return text;
    }

    QByteArray file(const QString &name, const QString &pointer)
    {
        static const QRegularExpression plain(QStringLiteral("^[A-Za-z0-9][A-Za-z0-9._-]*$"));
        QFile file(m_directory + QLatin1Char('/') + name);
        if (!plain.match(name).hasMatch() || !file.open(QIODevice::ReadOnly)) {
            mistake(pointer, QStringLiteral("no file \"%1\" in this directory").arg(name));
            return {};
        }
        return file.read(kFileSizeLimit);
    }

    void mistake(const QString &pointer, const QString &message)
    {
        m_source.lintErrors.append({m_source.pack, m_source.file, pointer, message,
                                    PackProblem::Weight::Error, m_source.lineOf(pointer)});
    }

    PackSource &m_source;
    QString m_directory;
};

PackSource sourceOf(const QString &pack, const QString &path)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly)) {
        PackSource source{pack, path, "{}", {}, {}};
        source.lintErrors.append({pack, path, {}, file.errorString(), PackProblem::Weight::Error, 0});
        return source;
    }
    const QByteArray bytes = file.read(kFileSizeLimit + 1);
    return path.endsWith(QLatin1String(".yaml"))
        ? packFromYaml(pack, path, bytes, QFileInfo(path).absolutePath())
        : PackSource{pack, path, bytes, {}, {}};
}

} // namespace

PackSource packFromYaml(const QString &pack, const QString &file, const QByteArray &yaml,
                        const QString &directory)
{
    PackSource source{pack, file, "{}", {}, {}};
    const auto tree = yaml.size() > kFileSizeLimit
        ? Result<YAML::Node>(failure(ErrorCode::TooLarge, QStringLiteral("larger than 4 MiB")))
        : yamlTree(yaml);
    if (!tree) {
        source.json =
            QByteArray::fromStdString(nlohmann::json{{"schema", 1}, {"pack", pack.toStdString()}}.dump());
        source.lintErrors.append(
            {pack,
             file,
             {},
             QStringLiteral("not YAML: %1 (quote strings that begin with { or contain \": \")")
                 .arg(tree.error().detail),
             PackProblem::Weight::Error,
             tree.error().context.value(QStringLiteral("line")).toInt()});
        return source;
    }
    nlohmann::json document = YamlReader(source, directory).read(*tree, {});
    if (document.is_object()) { // the directory sets the pack
        document.emplace("schema", 1);
        document.emplace("pack", pack.toStdString());
    }
    source.json = QByteArray::fromStdString(document.dump());
    return source;
}

QByteArray packedSources(const QVector<PackSource> &sources)
{
    nlohmann::json all = nlohmann::json::array();
    for (const PackSource &source : sources) {
        // Keep the path from the pack down: half of all files are cause.yaml.
        const qsizetype directory =
            source.file.lastIndexOf(QLatin1Char('/') + source.pack + QLatin1Char('/'));
        all.push_back({{"pack", source.pack.toStdString()},
                       {"file", source.file.mid(directory + 1).toStdString()},
                       {"json", source.json.toStdString()}});
    }
    return QByteArray::fromStdString(all.dump());
}

QVector<PackSource> unpackedSources(const QByteArray &packed)
{
    QVector<PackSource> sources;
    const auto all = nlohmann::json::parse(packed.cbegin(), packed.cend(), nullptr, false);
    for (const auto &each : all.is_array() ? all : nlohmann::json::array()) {
        const auto text = [&](const char *key) { return each.value(key, std::string()); };
        sources.append({QString::fromStdString(text("pack")), QString::fromStdString(text("file")),
                        QByteArray::fromStdString(text("json"))});
    }
    return sources;
}

QVector<PackSource> packIn(const QString &directory, const QString &pack)
{
    const bool isWhole = QFile::exists(directory + QStringLiteral("/pack.yaml"));
    const auto depth = isWhole ? QDirIterator::Subdirectories : QDirIterator::NoIteratorFlags;
    QStringList files;
    for (QDirIterator all(directory, {QStringLiteral("*.json"), QStringLiteral("*.yaml")}, QDir::Files,
                          depth);
         all.hasNext();) {
        files.append(all.next());
    }
    std::sort(files.begin(), files.end());
    return mapped(files, [&](const QString &file) { return sourceOf(pack, file); });
}

} // namespace gordian
