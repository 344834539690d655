// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "cni/cnireaders.h"

#include "cni/pluginsettings.h"
#include "core/json.h"
#include "sdk/parts.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian {

namespace {

void addType(QStringList &types, const Json &plugin)
{
    for (const QString &type : {textAt(plugin, "type"), textAt(valueAt(plugin, "ipam"), "type")}) {
        if (!type.isEmpty() && !types.contains(type)) {
            types.append(type);
        }
    }
}

QString networkOf(const QStringList &types)
{
    static const std::pair<const char *, const char *> known[] = {
        {"calico", "calico"}, {"flannel", "flannel"}, {"cilium-cni", "cilium"}, {"weave-net", "weave"},
        {"antrea", "antrea"}, {"aws-cni", "aws"},     {"kube-ovn", "kube-ovn"}, {"bridge", "bridge"},
    };
    for (const auto &[type, network] : known) {
        if (types.contains(QLatin1String(type))) {
            return QLatin1String(network);
        }
    }
    return types.isEmpty() ? QString() : types.first();
}

/// libcni requirements:
/// https://github.com/containernetworking/cni/blob/main/SPEC.md#section-1-network-configuration-format
QString problemOf(const Json &config, bool isList)
{
    if (!config.is_object()) {
        return QStringLiteral("not a JSON object");
    }
    if (textAt(config, "name").isEmpty()) {
        return QStringLiteral("\"name\" is missing");
    }
    if (isList && itemsAt(config, "plugins").empty()) {
        return QStringLiteral("\"plugins\" is missing or empty");
    }
    if (!isList && textAt(config, "type").isEmpty()) {
        return config.contains("plugins") ? QStringLiteral("\"plugins\" needs the extension .conflist")
                                          : QStringLiteral("\"type\" is missing");
    }
    return {};
}

void addConfigFacts(const PartFacts &facts, const Json &config)
{
    QStringList types;
    if (valueAt(config, "plugins").is_array()) {
        for (const Json &plugin : itemsAt(config, "plugins")) {
            addType(types, plugin);
        }
    } else {
        addType(types, config);
    }
    facts.add(QStringLiteral("cni.plugin-types"), types);
    facts.add(QStringLiteral("cni.network"), networkOf(types));
    facts.add(QStringLiteral("cni.name"), textAt(config, "name"));
    const QString version = textAt(config, "cniVersion");
    facts.add(QStringLiteral("cni.version"), version.isEmpty() ? QStringLiteral("none") : version);
}

void readActiveConfig(const Artifact &artifact, const Part &part, FactSink &sink)
{
    const PartFacts facts(artifact, part, sink);
    if (artifact.truncated) {
        facts.unparsable(QStringLiteral("truncated"));
        return;
    }
    const auto config = parseJson(part.text);
    if (!config) {
        const int line = config.error().context.value(QStringLiteral("line"), QStringLiteral("1")).toInt();
        facts.add(QStringLiteral("cni.valid"), false, qMax(1, line - 1), {}, line);
        facts.add(QStringLiteral("cni.error"), config.error().detail, qMax(1, line - 1), {}, line);
        return;
    }
    const QString problem = problemOf(*config, part.name.endsWith(QLatin1String(".conflist")));
    facts.add(QStringLiteral("cni.valid"), problem.isEmpty());
    if (!problem.isEmpty()) {
        facts.add(QStringLiteral("cni.error"), problem);
        return;
    }
    addConfigFacts(facts, *config);
    if (const QString setting = unusableCniSetting(*config); !setting.isEmpty()) {
        facts.add(QStringLiteral("cni.unusable-setting"), setting);
    }
}

/// End of the JSON object at `start`; -1 if unterminated.
qsizetype endOfObject(QByteArrayView text, qsizetype start)
{
    int depth = 0;
    bool quoted = false;
    for (qsizetype i = start; i < text.size(); ++i) {
        const char each = text.at(i);
        if (quoted) {
            i += each == '\\' ? 1 : 0;
            quoted = each != '"';
        } else if (each == '"') {
            quoted = true;
        } else if (each == '{') {
            ++depth;
        } else if (each == '}' && --depth == 0) {
            return i + 1;
        }
    }
    return -1;
}

bool isNetwork(const Json &config)
{
    return config.is_object() && config.contains("name")
        && (config.contains("plugins") || (config.contains("type") && config.contains("ipam")));
}

/// Reads the first network in a pasted file or its source ConfigMap. Truncated input is ignored.
void readPasted(const Artifact &artifact, const Part &part, FactSink &sink)
{
    const QByteArrayView text(part.text);
    for (qsizetype at = text.indexOf('{'); at >= 0;) {
        const qsizetype end = endOfObject(text, at);
        if (end < 0) {
            return;
        }
        const Json config = parseJson(part.text.mid(at, end - at)).value_or(Json());
        if (isNetwork(config)) {
            const PartFacts facts(artifact, part, sink);
            facts.add(QStringLiteral("cni.valid"), problemOf(config, config.contains("plugins")).isEmpty());
            addConfigFacts(facts, config);
            return;
        }
        at = text.indexOf('{', end);
    }
}

bool isConfigName(const QString &name)
{
    return name.endsWith(QLatin1String(".conf")) || name.endsWith(QLatin1String(".conflist"))
        || name.endsWith(QLatin1String(".json"));
}

/// Runtimes use the first file by name. The directory listing shows which files exist even if they are
/// unreadable.
QString readListing(const PartFacts &facts, const Part &part)
{
    QString directory;
    QStringList configs;
    QStringList elsewhere;
    int number = 0;
    for (const QByteArray &line : linesOf(part)) {
        ++number;
        const QString text = QString::fromUtf8(line);
        if (text.startsWith(QLatin1String("directory "))) {
            directory = text.mid(10);
            facts.add(QStringLiteral("cni.conf-dir"), directory, number);
        } else if (text.startsWith(QLatin1String("file ")) && isConfigName(text)) {
            configs.append(text.section(QLatin1Char(' '), 4));
        } else if (text.startsWith(QLatin1String("elsewhere ")) && isConfigName(text)) {
            elsewhere.append(text.mid(10));
        }
    }
    std::sort(configs.begin(), configs.end());
    const int last = qMax(1, number);
    facts.add(QStringLiteral("cni.files"), configs, 1, {}, last);
    facts.add(QStringLiteral("cni.config-count"), qint64(configs.size()), 1, {}, last);
    facts.add(QStringLiteral("cni.elsewhere"), elsewhere, 1, {}, last);
    if (configs.isEmpty()) {
        return {};
    }
    facts.add(QStringLiteral("cni.winner"), directory + QLatin1Char('/') + configs.first(), 1, {}, last);
    return directory + QLatin1Char('/') + configs.first();
}

} // namespace

void readCniConfig(const Artifact &artifact, FactSink &sink)
{
    const QVector<Part> parts = partsOf(artifact);
    QString winner;
    bool listed = false;
    for (const Part &part : parts) {
        if (part.name == QLatin1String("listing")) {
            winner = readListing({artifact, part, sink}, part);
            listed = true;
        }
    }
    if (!listed && !parts.isEmpty()) {
        readPasted(artifact, parts.first(), sink);
        return;
    }
    for (const Part &part : parts) {
        if (!part.name.isEmpty() && part.name == winner) {
            readActiveConfig(artifact, part, sink);
        }
    }
}

void readCniBinaries(const Artifact &artifact, FactSink &sink)
{
    for (const Part &part : partsOf(artifact)) {
        const PartFacts facts(artifact, part, sink);
        QStringList missing;
        QStringList unusable;
        QStringList outside;
        QString main;
        qint64 programs = 0;
        int missingLine = 0;
        int number = 0;
        for (const QByteArray &line : linesOf(part)) {
            ++number;
            const QString text = QString::fromUtf8(line);
            const QString what = text.section(QLatin1Char(' '), 1);
            programs += text.startsWith(QLatin1String("program ")) ? 1 : 0;
            if (text.startsWith(QLatin1String("unusable "))) {
                unusable.append(what);
            } else if (text.startsWith(QLatin1String("outside "))) {
                outside.append(what);
            } else if (text.startsWith(QLatin1String("main "))) {
                main = what;
            } else if (text.startsWith(QLatin1String("nowhere "))) {
                missing.append(what);
                missingLine = number;
            }
        }
        facts.add(QStringLiteral("cni.missing-programs"), missing, missingLine);
        facts.add(QStringLiteral("cni.missing-program-count"), qint64(missing.size()), missingLine);
        facts.add(QStringLiteral("cni.unusable-programs"), unusable);
        facts.add(QStringLiteral("cni.outside-programs"), outside);
        QStringList directories;
        for (const QString &program : std::as_const(outside)) {
            directories.append(program.section(QLatin1Char('/'), 0, -2));
        }
        directories.removeDuplicates();
        facts.add(QStringLiteral("cni.outside-directory"), directories);
        if (!main.isEmpty()) {
            facts.add(QStringLiteral("cni.main-missing"), missing.contains(main), missingLine);
        }
        facts.add(QStringLiteral("cni.program-count"), programs);
    }
}

void readCniState(const Artifact &artifact, FactSink &sink)
{
    static const std::pair<const char *, const char *> agents[] = {
        {"tigera-operator_", "calico"},          {"calico-system_", "calico"},
        {"kube-system_calico", "calico"},        {"kube-flannel_", "flannel"},
        {"kube-system_kube-flannel", "flannel"}, {"kube-system_cilium", "cilium"},
        {"kube-system_weave", "weave"},          {"kube-system_kube-router", "kube-router"},
        {"kube-system_antrea", "antrea"},
    };
    for (const Part &part : partsOf(artifact)) {
        const PartFacts facts(artifact, part, sink);
        int number = 0;
        for (const QByteArray &line : linesOf(part)) {
            ++number;
            const QString text = QString::fromUtf8(line);
            const QString what = text.section(QLatin1Char(' '), 1);
            if (text.startsWith(QLatin1String("agent "))) {
                facts.add(QStringLiteral("cni.agent"), what, number, what);
                for (const auto &[prefix, network] : agents) {
                    if (what.startsWith(QLatin1String(prefix))) {
                        facts.add(QStringLiteral("cni.agent-network"), QString(QLatin1String(network)),
                                  number);
                        break;
                    }
                }
            } else if (text == QLatin1String("present /run/flannel/subnet.env")) {
                facts.add(QStringLiteral("cni.flannel-subnet"), true, number);
            } else if (text.startsWith(QLatin1String("leases "))) {
                facts.add(QStringLiteral("cni.leases"), what.section(QLatin1Char(' '), 0, 0).toLongLong(),
                          number, what.section(QLatin1Char(' '), 1));
            }
        }
    }
}

} // namespace gordian
