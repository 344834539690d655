// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "pluginhost/pluginhost.h"

#include "core/json.h"
#include "knowledge/packdirectory.h"
#include "knowledge/packedknowledge.h"
#include "pluginhost/log.h"

#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QJsonObject>
#include <QPluginLoader>
#include <QStandardPaths>

#include <algorithm>

// Q_INIT_RESOURCE only works outside a namespace.
static void linkBuiltInPacks()
{
    Q_INIT_RESOURCE(packed_knowledge);
    Q_INIT_RESOURCE(pack_texts);
}

namespace gordian {

namespace {

/// A user pack's name defaults to its directory name.
QVector<PackSource> ownPackIn(const QString &directory)
{
    QVector<PackSource> sources = packIn(directory, QDir(directory).dirName());
    for (PackSource &source : sources) {
        const QString name = textAt(parseJsonObject(source.json).value_or(Json()), "pack");
        source.pack = name.isEmpty() ? source.pack : name;
    }
    return sources;
}

LoadedPack summaryOf(const QVector<PackSource> &sources, const QString &directory)
{
    LoadedPack pack;
    pack.directory = directory;
    for (const PackSource &source : sources) {
        const Json json = parseJsonObject(source.json).value_or(Json());
        // Keyed by name, or a list.
        const auto count = [&](const char *list) { return int(valueAt(json, list).size()); };
        pack.id = source.pack;
        pack.causes += count("causes") + int(json.contains("cause"));
        pack.checks += count("checks");
        pack.signatures += count("signatures");
    }
    return pack;
}

QStringList problemsOf(const QVector<PackSource> &packs, const QVector<PackProblem> &problems)
{
    QStringList lines;
    for (const PackProblem &problem : problems) {
        const bool isOurs = problem.weight != PackProblem::Weight::Note
            && std::any_of(packs.cbegin(), packs.cend(),
                           [&](const PackSource &pack) { return pack.file == problem.file; });
        if (isOurs) {
            lines.append(problem.line());
        }
    }
    return lines;
}

/// The pack sources embedded in the binary at build time.
QVector<PackSource> builtInSources()
{
    QFile texts(QStringLiteral(":/gordian/packs.json"));
    return texts.open(QIODevice::ReadOnly) ? unpackedSources(texts.readAll()) : QVector<PackSource>();
}

/// Every pack below plugins/, with or without a plugin for its parsers. Precompiled, unless the build machine
/// had another byte order.
Result<UnpackedKnowledge> builtInKnowledge()
{
    if (auto ready = embeddedKnowledge()) {
        return std::move(*ready);
    }
    const QVector<PackSource> sources = builtInSources();
    QStringList packs;
    for (const PackSource &source : sources) {
        packs.append(source.pack);
    }
    packs.removeDuplicates();
    return KnowledgeBase::load(sources).transform([&](const KnowledgeBase &read) {
        return UnpackedKnowledge{read, packs};
    });
}

const auto kUserPacks = QStringLiteral("/gordian/gordian/packs");

} // namespace

QStringList PluginHost::userPackDirectories()
{
    QStringList found;
    const QStringList roots = QStandardPaths::standardLocations(QStandardPaths::GenericDataLocation);
    for (const QString &root : roots) {
        if (QDir(root + kUserPacks).exists()) {
            found.append(root + kUserPacks);
        }
    }
    return found;
}

QString PluginHost::userPackDirectory()
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) + kUserPacks;
}

struct PluginHost::Loading {
    std::vector<std::unique_ptr<QPluginLoader>> loaders; ///< kept: unloading would unmap the parsers' code
    QVector<PackSource> packs; ///< other plugins' and users'
};

PluginHost::PluginHost() : m_loading(std::make_unique<Loading>())
{
    linkBuiltInPacks();
}

PluginHost::~PluginHost()
{
    m_parsers.clear(); // before their code unloads
}

Result<void> PluginHost::load(const QStringList &directories, const QStringList &packDirectories)
{
    Result<UnpackedKnowledge> builtIn = builtInKnowledge();
    if (!builtIn) {
        return std::unexpected(builtIn.error());
    }
    m_knowledge = std::move(builtIn->knowledge);
    m_plugins = builtIn->packs;
    for (QObject *instance : QPluginLoader::staticInstances()) {
        if (auto *plugin = qobject_cast<Plugin *>(instance)) {
            adopt(*plugin);
        }
    }
    for (const QString &directory : directories) {
        loadDirectory(directory);
    }
    for (const QString &directory : packDirectories) {
        loadPacks(directory);
    }
    qCInfo(pluginhostLog, "plugins: %s; user packs: %lld; skipped: %lld",
           qUtf8Printable(m_plugins.join(QLatin1Char(' '))), qint64(m_own.size()), qint64(m_failures.size()));
    return {};
}

void PluginHost::loadPacks(const QString &directory)
{
    if (!QDir(directory).exists()) {
        const bool isFile = QFileInfo::exists(directory);
        m_failures.append({directory,
                           {isFile ? ErrorCode::FileNotReadable : ErrorCode::FileNotFound,
                            isFile ? qt_error_string(ENOTDIR) : QString(),
                            {{QStringLiteral("path"), directory}}},
                           {}});
        return;
    }
    const bool isOne = QFile::exists(directory + QStringLiteral("/pack.yaml"));
    const QStringList below =
        isOne ? QStringList() : QDir(directory).entryList(QDir::Dirs | QDir::NoDotAndDotDot, QDir::Name);
    QStringList places{directory};
    for (const QString &name : below) {
        places.append(directory + QLatin1Char('/') + name);
    }
    for (const QString &place : std::as_const(places)) {
        const QVector<PackSource> pack = ownPackIn(place);
        const KnowledgeBase before = m_knowledge;
        if (!pack.isEmpty() && addPacks(pack, place)) {
            m_approvals.add(place, before, m_knowledge);
        }
    }
}

void PluginHost::adopt(const Plugin &plugin)
{
    for (auto &parser : plugin.createParsers()) {
        m_parsers.push_back(std::move(parser));
    }
}

void PluginHost::loadDirectory(const QString &directory)
{
    const QStringList files = QDir(directory).entryList({QStringLiteral("*.so")}, QDir::Files, QDir::Name);
    for (const QString &name : files) {
        const QString path = directory + QLatin1Char('/') + name;
        auto loader = std::make_unique<QPluginLoader>(path);
        // The IID is read from the file's metadata: code of a foreign or outdated plugin is never run.
        if (loader->metaData().value(QStringLiteral("IID")).toString() != QLatin1String(GORDIAN_PLUGIN_IID)) {
            m_failures.append(
                {path,
                 {ErrorCode::PluginNotLoaded, QStringLiteral("not a Gordian plugin of this version"), {}},
                 {}});
            continue;
        }
        auto *plugin = qobject_cast<Plugin *>(loader->instance());
        if (plugin == nullptr) {
            m_failures.append({path, {ErrorCode::PluginNotLoaded, loader->errorString(), {}}, {}});
            continue;
        }
        if (m_plugins.contains(plugin->id())) {
            m_failures.append(
                {path,
                 {ErrorCode::PluginNotLoaded, QStringLiteral("a plugin with this id is already loaded"), {}},
                 {}});
            continue;
        }
        const QVector<PackSource> packs =
            packIn(QStringLiteral(":/gordian/packs/") + plugin->id(), plugin->id());
        if (addPacks(packs, path)) {
            m_plugins.append(plugin->id());
            adopt(*plugin);
            m_loading->loaders.push_back(std::move(loader));
        }
    }
}

QVector<LoadedPack> PluginHost::packs() const
{
    QMap<QString, QVector<PackSource>> builtIn;
    const QVector<PackSource> sources = builtInSources();
    for (const PackSource &source : sources) {
        builtIn[source.pack].append(source);
    }
    QVector<LoadedPack> all;
    for (const auto &pack : std::as_const(builtIn)) {
        all.append(summaryOf(pack, {}));
    }
    return all + m_own;
}

bool PluginHost::addPacks(const QVector<PackSource> &packs, const QString &from)
{
    auto [together, problems] = KnowledgeBase::load(builtInSources(), m_loading->packs + packs);
    if (!together) {
        m_failures.append({from, together.error(), problemsOf(packs, problems)});
        return false;
    }
    if (!packs.isEmpty()) {
        m_own.append(summaryOf(packs, from));
    }
    m_knowledge = std::move(*together);
    m_loading->packs += packs;
    return true;
}

} // namespace gordian
