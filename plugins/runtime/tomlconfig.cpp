// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "runtime/runtimereaders.h"

#include "core/text/toml.h"
#include "sdk/parts.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>

namespace gordian {

namespace {

using TomlNode = toml::node_view<const toml::node>;

QString textOf(const std::string &text)
{
    return QString::fromUtf8(text.data(), static_cast<qsizetype>(text.size()));
}

int lineOf(const TomlNode &node)
{
    return node ? static_cast<int>(node.node()->source().begin.line) : 0;
}

QStringList stringsOf(const TomlNode &node)
{
    QStringList list;
    if (const toml::array *array = node.as_array()) {
        for (const toml::node &item : *array) {
            if (const auto text = item.value<std::string>()) {
                list.append(textOf(*text));
            }
        }
    }
    return list;
}

void addText(const PartFacts &facts, const char *key, const TomlNode &node)
{
    if (const auto text = node.value<std::string>(); text && !text->empty()) {
        facts.add(QLatin1String(key), textOf(*text), lineOf(node));
    }
}

/// The CRI plugin's table. Version 3 files (containerd 2.x) split it in two and moved it; before, it was one,
/// and in version 1 files "cri". https://github.com/containerd/containerd/blob/main/docs/cri/config.md
TomlNode criTable(const toml::table &root)
{
    const TomlNode plugins(root.get("plugins"));
    constexpr std::array kNames{"io.containerd.cri.v1.runtime", "io.containerd.grpc.v1.cri", "cri"};
    for (const char *name : kNames) {
        if (plugins[name]["containerd"]) {
            return plugins[name];
        }
    }
    return plugins["io.containerd.grpc.v1.cri"];
}

bool isCriDisabled(const QStringList &disabled)
{
    return std::any_of(disabled.cbegin(), disabled.cend(), [](const QString &plugin) {
        return plugin == QLatin1String("cri") || plugin == QLatin1String("io.containerd.grpc.v1.cri")
            || plugin == QLatin1String("io.containerd.cri.v1.runtime");
    });
}

void addDriverOption(const PartFacts &facts, const TomlNode &option, const char *key)
{
    facts.add(QLatin1String(key),
              option.value_or(false) ? QStringLiteral("systemd") : QStringLiteral("cgroupfs"),
              lineOf(option));
}

/// The cgroup driver of the default runtime for pods. Only runc's options have this setting. `isCut`: the
/// output ends early, so a missing setting may still be set.
void addCgroupDriver(const PartFacts &facts, const TomlNode &cri, const char *key, bool isCut)
{
    const std::string name = cri["containerd"]["default_runtime_name"].value_or(std::string("runc"));
    const TomlNode runtime = cri["containerd"]["runtimes"][name];
    const TomlNode option = runtime["options"]["SystemdCgroup"];
    if (option.is_boolean()) {
        addDriverOption(facts, option, key);
    } else if (!isCut && runtime["runtime_type"].value_or(std::string()).find("runc") != std::string::npos) {
        facts.add(QLatin1String(key), QStringLiteral("cgroupfs"), lineOf(runtime)); // unset is false
    }
}

void addNetworkDirectories(const PartFacts &facts, const TomlNode &cni)
{
    addText(facts, "runtime.cni-conf-dir", cni["conf_dir"]);
    QStringList bins = stringsOf(cni["bin_dirs"]);
    const TomlNode one = cni["bin_dir"];
    if (bins.isEmpty() && !one.value_or(std::string()).empty()) {
        bins.append(textOf(one.value_or(std::string())));
    }
    if (!bins.isEmpty()) {
        facts.add(QStringLiteral("runtime.cni-bin-dirs"), bins,
                  lineOf(cni["bin_dirs"] ? cni["bin_dirs"] : one));
    }
}

void addContainerdFacts(const PartFacts &facts, const toml::table &root, bool isCut)
{
    const TomlNode view(root);
    const TomlNode disabled(root.get("disabled_plugins"));
    facts.add(QStringLiteral("runtime.disabled-plugins"), stringsOf(disabled), lineOf(disabled));
    facts.add(QStringLiteral("runtime.cri-disabled"), isCriDisabled(stringsOf(disabled)), lineOf(disabled));
    if (const auto version = view["version"].value<int64_t>()) {
        facts.add(QStringLiteral("runtime.config-version"), qint64(*version), lineOf(view["version"]));
    }
    const TomlNode cri = criTable(root);
    if (!isCriDisabled(stringsOf(disabled))) {
        addCgroupDriver(facts, cri, "runtime.cgroup-driver", isCut);
    }
    addNetworkDirectories(facts, cri["cni"]);
    addText(facts, "runtime.sandbox-image", cri["sandbox_image"]);
    addText(facts, "runtime.sandbox-image",
            view["plugins"]["io.containerd.cri.v1.images"]["pinned_images"]["sandbox"]);
    addText(facts, "runtime.default-runtime", cri["containerd"]["default_runtime_name"]);
}

/// Whether the file asks for the systemd driver anywhere, wherever containerd may look for it.
void addFileIntent(const PartFacts &facts, const Part &part)
{
    int number = 0;
    for (const QByteArray &line : linesOf(part)) {
        ++number;
        const QByteArray bare = line.trimmed();
        if (bare.startsWith("SystemdCgroup") && bare.contains('=')) {
            facts.add(QStringLiteral("runtime.file-systemd-cgroup"), bare.contains("true"), number);
        } else if (bare.startsWith("systemd_cgroup") && bare.contains("true")) {
            facts.add(QStringLiteral("runtime.file-legacy-systemd-cgroup"), true, number);
        }
    }
}

void addFileFacts(const PartFacts &facts, const Part &part)
{
    addFileIntent(facts, part);
    const toml::table root =
        parseToml(std::string_view(part.text.constData(), static_cast<size_t>(part.text.size())));
    const TomlNode disabled(root.get("disabled_plugins"));
    if (disabled) {
        facts.add(QStringLiteral("runtime.file-disabled-plugins"), stringsOf(disabled), lineOf(disabled));
        facts.add(QStringLiteral("runtime.file-cri-disabled"), isCriDisabled(stringsOf(disabled)),
                  lineOf(disabled));
    }
    const TomlNode version(root.get("version"));
    facts.add(QStringLiteral("runtime.file-version"), qint64(version.value_or(int64_t{1})), lineOf(version));
}

/// Zero if the text is valid.
int errorLineOf(const QByteArrayList &lines)
{
    const QByteArray text = lines.join('\n');
    try {
        parseToml(std::string_view(text.constData(), static_cast<size_t>(text.size())));
        return 0;
    } catch (const toml::parse_error &error) {
        return std::clamp(int(error.source().begin.line), 1, int(lines.size()));
    }
}

/// Finds the adjacent registry tables without which the file is valid, if they hold nothing else.
void addInvalidTables(const PartFacts &facts, const Part &part)
{
    static const QRegularExpression header(QStringLiteral(R"(^\s*\[)"));
    static const QRegularExpression table(QStringLiteral(R"(^\s*\[plugins\..*\.registry\b)"));
    static const QRegularExpression entry(
        QStringLiteral(R"(^\s*(?:$|[#\]]|["']?http|(?:endpoint|config_path|insecure_skip_verify)"
                       R"(|(?:ca|cert|key)_file|username|password|auth|identitytoken)\b))"));
    constexpr int kMaxTables = 10;
    QByteArrayList lines = part.text.split('\n');
    const auto is = [&](int line, const QRegularExpression &form) {
        return QString::fromUtf8(lines.at(line - 1)).contains(form);
    };
    int from = 0;
    int to = 0;
    for (int tables = 0; int line = errorLineOf(lines); ++tables) {
        while (line > 1 && !is(line, header)) {
            --line;
        }
        const auto isBlank = [](const QByteArray &each) { return each.trimmed().isEmpty(); };
        if (tables == kMaxTables || !is(line, table) || line <= to
            || (to > 0 && !std::all_of(lines.cbegin() + to, lines.cbegin() + line - 1, isBlank))) {
            return;
        }
        from = from > 0 ? from : line;
        do {
            to = isBlank(lines.at(line - 1)) ? to : line;
            lines[line++ - 1].clear();
        } while (line <= lines.size() && is(line, entry));
        if (line <= lines.size() && !is(line, header)) {
            return;
        }
    }
    if (from > 0) {
        facts.add(QStringLiteral("runtime.invalid-tables-from"), qint64(from), from, part.name);
        facts.add(QStringLiteral("runtime.invalid-tables-to"), qint64(to), to, part.name);
    }
}

/// `config dump` always prints its version. Pasted text without one may be an excerpt or the whole file, in
/// which case containerd 1.x assumes version 1 and ignores all URI-named tables.
/// https://github.com/containerd/containerd/blob/main/docs/man/containerd-config.toml.5.md
bool isFileWithoutVersion(const Artifact &artifact, const toml::table &root)
{
    const TomlNode plugins(root.get("plugins"));
    return artifact.note == QLatin1String("pasted") && !root.contains("version")
        && (plugins["io.containerd.grpc.v1.cri"] || plugins["io.containerd.cri.v1.runtime"]);
}

} // namespace

void readContainerdConfig(const Artifact &artifact, FactSink &sink)
{
    for (const Part &part : partsOf(artifact)) {
        const PartFacts facts(artifact, part, sink);
        // Without a file, `config dump` of containerd 1.6 fails instead of printing its defaults.
        static const QRegularExpression noFile(
            QStringLiteral("\\Acontainerd: failed to load TOML: .*no such file or directory\\s*\\z"));
        if (artifact.note == QLatin1String("pasted") && QString::fromUtf8(part.text).contains(noFile)) {
            facts.add(QStringLiteral("runtime.cgroup-driver"), QStringLiteral("cgroupfs"), 1);
            continue;
        }
        try {
            const toml::table root =
                parseToml(std::string_view(part.text.constData(), static_cast<size_t>(part.text.size())));
            if (isFileWithoutVersion(artifact, root)) {
                addFileIntent(facts, part);
                facts.add(QStringLiteral("runtime.unversioned"), true, 1);
            } else if (root.contains("plugins") || root.contains("disabled_plugins")) {
                addContainerdFacts(facts, root, artifact.truncated && artifact.note.isEmpty());
            } else if (const TomlNode alone(root.get("SystemdCgroup")); alone.is_boolean()) {
                addDriverOption(facts, alone, "runtime.cgroup-driver"); // the only part left by grep
            } else {
                facts.unparsable(QStringLiteral("no plugins table"));
            }
        } catch (const toml::parse_error &error) {
            facts.unparsable(QString::fromUtf8(error.what()), static_cast<int>(error.source().begin.line));
        }
    }
}

void readRuntimeConfigFiles(const Artifact &artifact, FactSink &sink)
{
    bool present = false;
    for (const Part &part : partsOf(artifact)) {
        if (!part.name.contains(QLatin1String("containerd")) || !part.name.endsWith(QLatin1String(".toml"))) {
            continue;
        }
        present = true;
        const PartFacts facts(artifact, part, sink);
        try {
            addFileFacts(facts, part);
        } catch (const toml::parse_error &error) {
            const int line = static_cast<int>(error.source().begin.line);
            if (artifact.truncated) {
                facts.unparsable(QString::fromUtf8(error.what()), line);
            } else {
                facts.add(QStringLiteral("runtime.file-error"),
                          QStringLiteral("%1: line %2: %3")
                              .arg(part.name)
                              .arg(line)
                              .arg(QString::fromUtf8(error.what())),
                          line);
                facts.add(QStringLiteral("runtime.file-error-line"), qint64(line), line, part.name);
                addInvalidTables(facts, part);
            }
        }
    }
    sink.add(
        {QStringLiteral("runtime.file-present"), {}, present, {artifact.node, artifact.probe, {}, 0, 0}, {}});
}

void readCrioConfig(const Artifact &artifact, FactSink &sink)
{
    for (const Part &part : partsOf(artifact)) {
        const PartFacts facts(artifact, part, sink);
        // Each key is on its own line; the output is not always valid TOML (old versions print warnings
        // first).
        int number = 0;
        for (const QByteArray &line : linesOf(part)) {
            ++number;
            const qsizetype equals = line.indexOf('=');
            const QByteArray key = line.left(qMax<qsizetype>(equals, 0)).trimmed();
            QString value = QString::fromUtf8(line.mid(equals + 1)).trimmed();
            value.remove(QLatin1Char('"'));
            if (key == "cgroup_manager") {
                facts.add(QStringLiteral("runtime.cgroup-driver"), value, number);
            } else if (key == "pause_image") {
                facts.add(QStringLiteral("runtime.sandbox-image"), value, number);
            } else if (key == "network_dir") {
                facts.add(QStringLiteral("runtime.cni-conf-dir"), value, number);
            }
        }
    }
}

} // namespace gordian
