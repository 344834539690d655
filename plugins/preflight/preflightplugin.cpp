// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "preflightplugin.h"

#include "sdk/parts.h"
#include "state/configfile.h"
#include "state/diff.h"

#include <QMap>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace gordian {

namespace {

struct Settings {
    ObjectGroup group; ///< not complete if the text is not YAML, or too large
    QHash<QString, int> lines;
};

/// Without what only gives a document its form: the name of an item of a list, and an empty value.
Settings settingsOf(const Part &part)
{
    static const QStringList empty{u"{}"_s, u"[]"_s, u"\"\""_s};
    const auto file = settingsOfText(TextFormat::Yaml, part.text);
    Settings settings;
    settings.group.isComplete = file && file->isComplete;
    for (const FileSetting &each : settings.group.isComplete ? file->all : QVector<FileSetting>()) {
        if (!each.name.endsWith(u"].name") && (each.name.startsWith(u"--") || !empty.contains(each.value))) {
            settings.group.values.insert(each.name, each.value);
            settings.lines.insert(each.name, each.line);
        }
    }
    return settings;
}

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
        const Settings current = settingsOf(file);
        const Settings generated = settingsOf(parts.at(i));
        if (!file.name.startsWith(u'/') || current.lines.isEmpty() || generated.lines.isEmpty()) {
            PartFacts(artifact, parts.at(i), sink).unparsable(u"nothing to compare"_s);
            continue;
        }
        const auto shown = [](const QString &value) { return value.isEmpty() ? u"<none>"_s : value; };
        for (const ObjectChange &change : changesOfGroup(current.group, generated.group)) {
            const QString &name = change.object.name;
            const QString difference = u"%1: %2 → %3"_s.arg(name, shown(change.before), shown(change.after));
            const bool isInFile = current.lines.contains(name);
            if (!isKubeadmDefault(difference)) {
                PartFacts(artifact, isInFile ? file : parts.at(i), sink)
                    .add(artifact.probe + u"-edit"_s, difference,
                         (isInFile ? current : generated).lines.value(name), file.name.section(u'/', -1));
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
    QMap<QString, std::pair<Part, FileSetting>> saved;
    for (const Part &part : partsOf(artifact)) {
        const QString name = part.name.section(u' ', 1).toLower();
        if (part.name.startsWith(u"flags ")) {
            node = name;
            flags = QString::fromUtf8(part.text).remove(u'-');
            continue;
        }
        const bool isRunning = part.name.startsWith(u"running ");
        const Settings settings = settingsOf(part);
        PartFacts facts(artifact, part, sink);
        if (!settings.group.isComplete) {
            facts.unparsable(u"not YAML"_s);
        }
        for (const auto &[path, value] : settings.group.values.asKeyValueRange()) {
            if (isRunning) {
                facts.add(u"preflight.kubelet-running"_s, value, settings.lines.value(path),
                          u"%1 (%2)"_s.arg(path.section(u'.', 1), name));
            } else {
                saved.insert(path, {part, {path, value, settings.lines.value(path)}});
            }
        }
        if (isRunning && !settings.lines.isEmpty()) {
            facts.add(u"preflight.configz-read"_s, name, 1, name);
        }
    }
    for (const auto &[path, source] : saved.asKeyValueRange()) {
        if (const auto &[part, setting] = source; isComparable(path, setting.value, flags)) {
            PartFacts(artifact, part, sink)
                .add(u"preflight.kubelet-saved"_s, setting.value, setting.line, u"%1 (%2)"_s.arg(path, node));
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
