// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "import/bundle.h"

#include "core/lists.h"
#include "core/text/glob.h"
#include "import/offlinenodes.h"
#include "import/plaintext.h"

#include <QFileInfo>
#include <QRegularExpression>

#include <algorithm>

namespace gordian {

namespace {

const auto kNoHost = QStringLiteral("bundle");

QString hostIn(const QVector<BundleText> &texts, const QString &root)
{
    for (const char *place :
         {"etc/hostname", "hostname", "sos_commands/host/hostname", "systeminfo/hostname"}) {
        // Sorted by path, as readBundle() returns them.
        const auto text =
            std::lower_bound(texts.cbegin(), texts.cend(), root + QLatin1String(place),
                             [](const BundleText &each, const QString &path) { return each.path < path; });
        if (text == texts.cend() || text->path != root + QLatin1String(place)) {
            continue;
        }
        const QString name = QString::fromUtf8(text->bytes.left(300)).trimmed();
        if (!name.isEmpty() && !name.contains(QLatin1Char('\n'))) {
            return name;
        }
    }
    return {};
}

const Probe *probeOf(const QString &path, const QVector<Probe> &probes)
{
    return findIf(probes, [&](const Probe &probe) {
        return anyGlobMatches(probe.paths, path) && !anyGlobMatches(probe.paths, QString(u'!' + path));
    });
}

/// Tools copy much of the host and log their own work. Binaries, their docs, kernel interfaces and other
/// software's config are full of error strings that indicate no actual failure.
bool isIrrelevantFile(const QString &pathOnHost)
{
    static const QRegularExpression copied(QStringLiteral(
        R"(^/(?:boot|dev|etc|lib|lib64|opt|proc|run|snap|sys/\w+|usr|var/(?:cache|lib|snap|spool))/)"));
    static const QRegularExpression wanted(QStringLiteral(
        R"(\.log$|^/etc/(?:kube|rancher)\w*/|^/etc/(?:hostname|hosts|os-release|resolv\.conf)$|^/proc/(?:cgroups|meminfo|swaps)$)"));
    static const QRegularExpression beside(QStringLiteral(
        R"(^/sos_(?:logs|reports)|^/sos_commands/[^/]*$|^/sos_commands/(?:apparmor|apt|block|boot|devices|grub2|libraries|lvm2)/)"
        R"(|^/sos_commands/[^/]+/(?:ethtool|lsof|modinfo|systemctl_show|systemd-analyze|ls_))"));
    // Rancher's collector lists and copies the units of both roles on every node, and keeps logs of
    // containers that exited long ago. `microk8s inspect` copies manifests and profiles.
    static const QRegularExpression collectorFiles(QStringLiteral(
        R"(^/systeminfo/(?:systemd-unit|service-|packages-|lsof|ps$|top$|pidstat|cpuinfo|lscpu|lsmod|mount$))"
        R"(|^/(?:k3s|rke2)/(?:[^/]+\.service|podlogs/.*-previous|kubectl/(?:api-resources|rancher-prov/.*))$)"
        R"(|^/(?:args/|apparmor/(?:aa-status|containerd)$|bom\.json$|sys/ps$))"));
    return pathOnHost.contains(beside) || pathOnHost.contains(collectorFiles)
        || (pathOnHost.contains(copied) && !pathOnHost.contains(wanted));
}

/// A short file may have been copied from a terminal or web page.
BoundedText normalizeIfShort(const BundleText &text)
{
    constexpr qsizetype kShort = 64 * 1024;
    return {text.bytes.size() <= kShort ? plainText(text.bytes) : text.bytes, text.shortened};
}

} // namespace

Result<Case> caseFromBundle(const QString &path, const QVector<Probe> &probes)
{
    const auto texts = readBundle(path);
    if (!texts) {
        return std::unexpected(texts.error());
    }
    if (texts->isEmpty()) {
        return failure(
            ErrorCode::NotAGordianFile, {},
            {{QStringLiteral("path"), path}, {QStringLiteral("bound"), QStringLiteral("textless")}});
    }
    const QStringList paths = mapped(*texts, &BundleText::path);
    const QVector<HostLocation> places = hostLocations(paths);
    OfflineNodes nodes(kNoHost, probes);
    for (qsizetype i = 0; i < texts->size(); ++i) {
        const BundleText &text = texts->at(i);
        const HostLocation &place = places.at(i);
        nodes.setName(place.root, hostIn(*texts, place.root));
        const QString pathOnHost = QLatin1Char('/') + text.path.mid(place.root.size());
        const Probe *probe = probeOf(pathOnHost, probes);
        // A pod's log is not the API, whatever it prints.
        nodes.addObjects(probe || text.path.endsWith(u".log") || text.path.endsWith(u"/logs.txt")
                             ? QByteArray()
                             : text.objects);
        if (text.bytes.isEmpty()) {
            continue;
        }
        if (probe) {
            nodes.addPart(place, probe->id, pathOnHost, {text.bytes, text.shortened});
        } else if (!isIrrelevantFile(pathOnHost)) {
            nodes.add(place, normalizeIfShort(text));
        }
    }
    Case whole = newCase(QFileInfo(path).fileName());
    nodes.addTo(whole);
    return whole;
}

} // namespace gordian
