// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "runtime/runtimereaders.h"

#include "core/completeness.h"
#include "core/json.h"
#include "sdk/parts.h"
#include "sdk/units.h"
#include "sdk/unitstatus.h"

#include <QRegularExpression>

#include <algorithm>
#include <functional>

namespace gordian {

namespace {

Json jsonOf(const Part &part)
{
    // crictl warnings may precede the object.
    const qsizetype start = qMax<qsizetype>(part.text.indexOf('{'), 0);
    return parseJson(part.text.mid(start)).value_or(Json());
}

/// The first and last line of the flat object that holds `word`. The order of its keys depends on crictl's
/// version.
std::pair<int, int> objectWith(const Part &part, const QByteArray &word)
{
    const qsizetype found = qMax<qsizetype>(part.text.indexOf(word), 0);
    return {lineAt(part, part.text.lastIndexOf('{', found)), lineAt(part, part.text.indexOf('}', found))};
}

/// Also under the names of mirrors and architectures: rancher/mirrored-pause, pause-amd64.
bool isPauseImage(const QByteArray &name)
{
    static const QRegularExpression form(QStringLiteral("/(mirrored-)?pause[^/]*$"));
    return form.match(QString::fromUtf8(name)).hasMatch();
}

void addConditions(const PartFacts &facts, const Part &part, const Json &info)
{
    for (const Json &condition : itemsAt(valueAt(info, "status"), "conditions")) {
        const Json &status = valueAt(condition, "status");
        const QString type = textAt(condition, "type");
        const bool isNetwork = type == QLatin1String("NetworkReady");
        if (status.is_boolean() && (isNetwork || type == QLatin1String("RuntimeReady"))) {
            const auto [first, last] = objectWith(part, '"' + type.toUtf8() + '"');
            facts.add(isNetwork ? QStringLiteral("runtime.network-ready") : QStringLiteral("runtime.ready"),
                      status.get<bool>(), first, {}, last);
        }
    }
}

void addLiveDriver(const PartFacts &facts, const Part &part, const Json &info)
{
    const Json &containerd = valueAt(valueAt(info, "config"), "containerd");
    const std::string name = textAt(containerd, "defaultRuntimeName").toStdString();
    const Json &runtime = valueAt(valueAt(containerd, "runtimes"), name.empty() ? "runc" : name.c_str());
    const Json &options = valueAt(runtime, "options");
    if (runtime.contains("options")
        && (!options.contains("SystemdCgroup") || valueAt(options, "SystemdCgroup").is_boolean())) {
        const bool isSystemd = isTrueAt(options, "SystemdCgroup");
        facts.add(QStringLiteral("runtime.cgroup-driver"),
                  isSystemd ? QStringLiteral("systemd") : QStringLiteral("cgroupfs"),
                  lineWith(part, "\"SystemdCgroup\""));
    }
}

/// The runtime the kubelet would use: the active service, else the installed one, else a masked one
/// (systemctl(1)), which is not loaded but is still the runtime.
const UnitState *chosenRuntime(const QVector<UnitState> &units)
{
    const auto masked = [](const UnitState &unit) {
        return unit.get("LoadState") == QLatin1String("masked");
    };
    const std::function<bool(const UnitState &)> preferences[] = {
        [&](const UnitState &unit) { return unit.active() && (unit.loaded() || masked(unit)); },
        [](const UnitState &unit) { return unit.loaded(); },
        masked,
    };
    for (const auto &suits : preferences) {
        for (const char *id :
             {"cri-docker.service", "crio.service", "containerd.service", "docker.service"}) {
            const auto found = std::find_if(units.cbegin(), units.cend(), [&](const UnitState &unit) {
                return unit.get("Id") == QLatin1String(id) && suits(unit);
            });
            if (found != units.cend()) {
                return &*found;
            }
        }
    }
    return nullptr;
}

void addRuntimeUnits(const PartFacts &facts, const QVector<UnitState> &units)
{
    QStringList installed;
    for (const UnitState &unit : units) {
        if (unit.loaded()) {
            installed.append(unit.get("Id"));
            facts.add(QStringLiteral("runtime.service-active"), unit.get("ActiveState"), unit.firstLine,
                      unit.get("Id"), unit.lastLine);
        }
    }
    facts.add(QStringLiteral("runtime.installed"), installed);
    if (const UnitState *unit = chosenRuntime(units)) {
        QString name = unit->get("Id");
        name.chop(static_cast<int>(qstrlen(".service")));
        facts.add(QStringLiteral("runtime.name"), name, unit->firstLine, {}, unit->lastLine);
        addUnitFacts(facts, QStringLiteral("runtime"), *unit);
    }
}

} // namespace

void readRuntimeUnits(const Artifact &artifact, FactSink &sink)
{
    for (const Part &part : partsOf(artifact)) {
        const PartFacts facts(artifact, part, sink);
        const QVector<UnitState> units = unitStates(part);
        if (units.isEmpty()) {
            facts.unparsable(QStringLiteral("no unit in the output of systemctl"));
            continue;
        }
        addRuntimeUnits(facts, units);
    }
}

/// Live nodes report this exactly through `systemctl show`; only pasted text needs this.
void readRuntimeStatus(const Artifact &artifact, FactSink &sink)
{
    if (artifact.note != QLatin1String("pasted")) {
        return;
    }
    QVector<UnitState> units;
    const QVector<Part> parts = partsOf(artifact);
    for (const Part &part : parts) {
        units += unitStatuses(part);
    }
    addRuntimeUnits({artifact, parts.constFirst(), sink}, units);
}

void readCriInfo(const Artifact &artifact, FactSink &sink)
{
    for (const Part &part : partsOf(artifact)) {
        const PartFacts facts(artifact, part, sink);
        const Json info = jsonOf(part);
        if (!info.is_object()) {
            facts.unparsable(QStringLiteral("not JSON"));
            continue;
        }
        addConditions(facts, part, info);
        addLiveDriver(facts, part, info);
        const QString load = textAt(info, "lastCNILoadStatus");
        if (!load.isEmpty()) {
            facts.add(QStringLiteral("runtime.last-cni-load"), load, lineWith(part, "\"lastCNILoadStatus\""));
        }
        const QString image = textAt(valueAt(info, "config"), "sandboxImage");
        if (!image.isEmpty()) {
            facts.add(QStringLiteral("runtime.sandbox-image"), image, lineWith(part, "\"sandboxImage\""));
        }
    }
}

void readCriRuntimeConfig(const Artifact &artifact, FactSink &sink)
{
    for (const Part &part : partsOf(artifact)) {
        const PartFacts facts(artifact, part, sink);
        if (part.text.contains("Unimplemented") || artifact.errors.contains("Unimplemented")) {
            facts.add(QStringLiteral("runtime.answers-runtime-config"), false);
            continue;
        }
        // A table with one row, "cgroup driver:   SYSTEMD"; crictl has no other format for it.
        const int line = lineWith(part, "cgroup driver:");
        const QString driver =
            QString::fromUtf8(linesOf(part).value(line - 1)).section(u':', 1).trimmed().toLower();
        if (driver == QLatin1String("systemd") || driver == QLatin1String("cgroupfs")) {
            facts.add(QStringLiteral("runtime.answers-runtime-config"), true, line);
            facts.add(QStringLiteral("runtime.cgroup-driver"), driver, line);
        }
    }
}

void readContainerdPlugins(const Artifact &artifact, FactSink &sink)
{
    for (const Part &part : partsOf(artifact)) {
        const PartFacts facts(artifact, part, sink);
        QString worst;
        int line = 0;
        int number = 0;
        int rows = 0;
        for (const QByteArray &text : linesOf(part)) {
            ++number;
            const QList<QByteArray> columns = text.simplified().split(' ');
            if (columns.size() < 4 || !columns.first().startsWith("io.containerd.")) {
                continue;
            }
            ++rows;
            // 2.x has three plugins that make up the CRI; the service itself is still
            // io.containerd.grpc.v1.cri.
            const bool isService = columns.at(0) == "io.containerd.grpc.v1" && columns.at(1) == "cri";
            const bool isPart = columns.at(0) == "io.containerd.cri.v1";
            if ((isService && worst != QLatin1String("error")) || (isPart && columns.last() == "error")) {
                worst = QString::fromUtf8(columns.last());
                line = number;
            }
        }
        if (rows > 0 && (!worst.isEmpty() || isWhole(artifact))) {
            facts.add(QStringLiteral("runtime.cri-plugin"),
                      worst.isEmpty() ? QStringLiteral("absent") : worst, line);
        } else if (rows == 0) {
            facts.unparsable(QStringLiteral("no table of plugins"));
        }
    }
}

void readImages(const Artifact &artifact, FactSink &sink)
{
    for (const Part &part : partsOf(artifact)) {
        const PartFacts facts(artifact, part, sink);
        QStringList pause;
        int number = 0;
        int rows = 0;
        int line = 0;
        for (const QByteArray &text : linesOf(part)) {
            ++number;
            const QList<QByteArray> columns = text.simplified().split(' ');
            const QByteArray name = columns.value(0);
            // ctr -q prints only names, crictl four columns; errors match neither.
            const bool isRow = columns.size() == 1 ? name.contains(':') || name.contains('@')
                                                   : columns.size() >= 4 && name.contains('/');
            if (!isRow || name.contains('=')) {
                continue;
            }
            ++rows;
            if (isPauseImage(name)) {
                // crictl prints name and tag in two columns, ctr in one.
                const bool isComplete = columns.size() == 1 || columns.at(1) == "<none>";
                pause.append(QString::fromUtf8(isComplete ? name : name + ':' + columns.at(1)));
                line = number;
            }
        }
        if (rows > 0) {
            facts.add(QStringLiteral("runtime.pause-images"), pause, line);
            facts.add(QStringLiteral("runtime.pause-image-count"), qint64(pause.size()), line);
        }
    }
}

} // namespace gordian
