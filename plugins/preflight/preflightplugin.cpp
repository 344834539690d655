// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "preflightplugin.h"

#include "sdk/parts.h"

#include <QMap>
#include <QRegularExpression>

#include <yaml-cpp/yaml.h>

using namespace Qt::StringLiterals;

namespace gordian {

namespace {

/// A YAML document by path, such as "spec.containers[etcd].image" or "--name". Order and style do not count.
class FlatYaml {
public:
    struct Leaf {
        QString value;
        int line = 0;
    };

    explicit FlatYaml(const Part &part) { add({}, YAML::Load(part.text.toStdString()), 0); }
    const QMap<QString, Leaf> &leaves() const { return m_leaves; }

private:
    static QString scalar(const YAML::Node &node)
    {
        return node && node.IsScalar() ? QString::fromStdString(node.Scalar()) : QString();
    }

    void add(const QString &path, const YAML::Node &node, int depth)
    {
        constexpr int kMaxDepth = 20;
        constexpr int kMaxNodes = 5000; // aliases can multiply them
        if (depth > kMaxDepth || ++m_visited > kMaxNodes) {
            throw std::length_error("the document is too large");
        }
        if (node.IsScalar() && !path.endsWith(u"].name")) {
            m_leaves.insert(path, {scalar(node), node.Mark().line + 1});
        }
        int index = 0;
        for (const auto &child : node) {
            if (node.IsMap()) {
                add(path.isEmpty() ? scalar(child.first) : u"%1.%2"_s.arg(path, scalar(child.first)),
                    child.second, depth + 1);
            } else if (const QString flag = scalar(child); flag.startsWith(u"--")) {
                Leaf &leaf = m_leaves[flag.section(u'=', 0, 0)];
                const QString value = flag.contains(u'=') ? flag.section(u'=', 1) : u"true"_s;
                leaf = {leaf.line == 0 ? value : u"%1,%2"_s.arg(leaf.value, value), child.Mark().line + 1};
            } else {
                const QString name = child.IsMap() ? scalar(child["name"]) : QString();
                add(u"%1[%2]"_s.arg(path, name.isEmpty() ? QString::number(index++) : name), child,
                    depth + 1);
            }
        }
    }

    QMap<QString, Leaf> m_leaves;
    int m_visited = 0;
};

/// Differences between kubeadm versions, and values that kubeadm sets for each node.
bool isKubeadmDefault(const QString &difference)
{
    static const QRegularExpression pattern(
        uR"(\[(?:etc-pki\S*|(?:etc|usr)-\S*ca-certificates|flexvolume-dir|probe-port)\]|Probe\.httpGet\.|readinessProbe\.\w+: <none>)"
        uR"(|^containerRuntimeEndpoint:|^resolvConf: /run/systemd/resolve/resolv.conf → <none>)"
        uR"(|^[a-z]\S*: (?:0s → <none>|<none> → 0s)$|^logging\.\S*: (?:0 → <none>|<none> → 0)$)"_s);
    return difference.contains(pattern);
}

/// Each section "generated" is what kubeadm would write in place of the file before it.
void readEdits(const Artifact &artifact, FactSink &sink)
{
    const QVector<Part> parts = partsOf(artifact);
    for (qsizetype i = 0; i < parts.size(); ++i) {
        if (parts.at(i).name != u"generated") {
            continue;
        }
        const Part file = parts.value(i - 1);
        const auto current = FlatYaml(file).leaves();
        const auto generated = FlatYaml(parts.at(i)).leaves();
        if (!file.name.startsWith(u'/') || current.isEmpty() || generated.isEmpty()) {
            PartFacts(artifact, parts.at(i), sink).unparsable(u"nothing to compare"_s);
            continue;
        }
        QStringList paths = current.keys() + generated.keys();
        paths.removeDuplicates();
        for (const QString &path : std::as_const(paths)) {
            const FlatYaml::Leaf before = current.value(path, {u"<none>"_s});
            const FlatYaml::Leaf after = generated.value(path, {u"<none>"_s});
            const QString difference = u"%1: %2 → %3"_s.arg(path, before.value, after.value);
            if (before.value != after.value && !isKubeadmDefault(difference)) {
                PartFacts(artifact, before.line > 0 ? file : parts.at(i), sink)
                    .add(artifact.probe + u"-edit"_s, difference, before.line > 0 ? before.line : after.line,
                         file.name.section(u'/', -1));
            }
        }
    }
}

/// /configz shows defaults in place of zero values, reformats durations and quantities, and includes flags.
bool isComparable(const QString &path, const QString &value, const QString &flags)
{
    static const QRegularExpression rewritten(
        uR"(^(?:kind|apiVersion|cgroupDriver|logging\..*|(?:reservedMemory|staticPodURLHeader).*)=|=(?:0|false|(?:[\d.]+(?:ms|[hms]))*)$)"_s);
    const QString key = path.section(u'.', 0, 0).section(u'[', 0, 0);
    return !u"%1=%2"_s.arg(path, value).contains(rewritten) && !flags.contains(key, Qt::CaseInsensitive);
}

/// Sections: "running NODE" for each node, then "flags NODE" and the files of this node in the order of
/// loading.
void readKubeletSettings(const Artifact &artifact, FactSink &sink)
{
    QString node;
    QString flags;
    QMap<QString, std::pair<Part, FlatYaml::Leaf>> saved;
    for (const Part &part : partsOf(artifact)) {
        const QString name = part.name.section(u' ', 1).toLower();
        if (part.name.startsWith(u"flags ")) {
            node = name;
            flags = QString::fromUtf8(part.text).remove(u'-');
            continue;
        }
        const bool isRunning = part.name.startsWith(u"running ");
        const FlatYaml document(part);
        PartFacts facts(artifact, part, sink);
        for (const auto &[path, leaf] : document.leaves().asKeyValueRange()) {
            if (isRunning) {
                facts.add(u"preflight.kubelet-running"_s, leaf.value, leaf.line,
                          u"%1 (%2)"_s.arg(path.section(u'.', 1), name));
            } else {
                saved.insert(path, {part, leaf});
            }
        }
        if (isRunning && !document.leaves().isEmpty()) {
            facts.add(u"preflight.configz-read"_s, name, 1, name);
        }
    }
    for (const auto &[path, source] : saved.asKeyValueRange()) {
        if (const auto &[part, leaf] = source; isComparable(path, leaf.value, flags)) {
            PartFacts(artifact, part, sink)
                .add(u"preflight.kubelet-saved"_s, leaf.value, leaf.line, u"%1 (%2)"_s.arg(path, node));
        }
    }
}

} // namespace

std::vector<std::unique_ptr<Parser>> PreflightPlugin::createParsers() const
{
    return probeReaders({{"preflight.manifests", readEdits},
                         {"preflight.kubelet", readEdits},
                         {"preflight.configz", readKubeletSettings}});
}

} // namespace gordian
