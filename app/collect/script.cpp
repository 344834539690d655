// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "collect/script.h"

#include "collect/distributionpaths.h"
#include "collect/sharedshell.h"
#include "core/lists.h"
#include "core/text/shellquote.h"
#include "guard/executables.h"
#include "guard/guardscript.h"
#include "guard/referencedpaths.h"
#include "guard/secretpaths.h"
#include "guard/secretwords.h"

#include <QCryptographicHash>
#include <QFile>
#include <QMap>
#include <QRandomGenerator>

#include <algorithm>

// At global scope, as the macro demands: the texts live in a static library.
static void initScriptTexts()
{
    Q_INIT_RESOURCE(collect_script);
}

namespace gordian {

namespace {

QByteArray scriptText(const QString &name)
{
    initScriptTexts();
    QFile file(QStringLiteral(":/gordian/collect/") + name);
    const bool opened = file.open(QIODevice::ReadOnly);
    Q_ASSERT(opened);
    return opened ? file.readAll() : QByteArray();
}

// Comments and indentation are for readers of the source. bash reads a script from a pipe byte by byte.
QByteArray minifyScript(const QByteArray &text)
{
    QByteArray out;
    out.reserve(text.size());
    for (const QByteArray &line : text.split('\n')) {
        const QByteArray bare = line.trimmed();
        if (!bare.isEmpty() && !bare.startsWith('#')) {
            out += bare + '\n';
        }
    }
    return out;
}

QByteArray plainWord(const QString &text)
{
    QByteArray word;
    for (const QChar c : text) {
        const char latin = c.toLatin1();
        const bool plain = (latin >= 'a' && latin <= 'z') || (latin >= 'A' && latin <= 'Z')
            || (latin >= '0' && latin <= '9') || latin == '.' || latin == '-' || latin == '_';
        word += plain ? latin : '_';
    }
    return word;
}

// A supervisor costs eight processes; a wave is as slow as its longest lane.
constexpr qsizetype kMinProbesPerLane = 24;

// Adjacent probes stay together: they use the same commands, which one shell runs once.
QVector<QVector<qsizetype>> dealt(const QVector<qsizetype> &probes, qsizetype maxLanes)
{
    const qsizetype wanted = (probes.size() + kMinProbesPerLane - 1) / kMinProbesPerLane;
    QVector<QVector<qsizetype>> lanes(std::min(wanted, std::max<qsizetype>(maxLanes, 1)));
    for (qsizetype i = 0; !lanes.isEmpty() && i < probes.size(); ++i) {
        lanes[i * lanes.size() / probes.size()].append(probes[i]);
    }
    return lanes;
}

// The named lanes first, then the quick ones, then the slow. A lane of one probe is a job like any other.
QVector<QVector<qsizetype>> jobsOf(const QVector<Probe> &probes, const ScriptLimits &limits)
{
    QMap<QString, QVector<qsizetype>> named;
    QVector<qsizetype> quick;
    QVector<qsizetype> slow;
    QVector<QVector<qsizetype>> alone;
    for (qsizetype i = 0; i < probes.size(); ++i) {
        const Probe &probe = probes[i];
        (limits.laneSeconds == 0                   ? alone.emplace_back()
             : !probe.lane.isEmpty()               ? named[probe.lane]
             : probe.seconds <= limits.laneSeconds ? quick
                                                   : slow)
            .append(i);
    }
    // Leave slots free for probes stuck behind a hung one.
    return alone + named.values() + dealt(quick, limits.parallel / 2) + dealt(slow, limits.parallel / 4);
}

QByteArray jobWords(const QVector<Probe> &probes, const ScriptLimits &limits)
{
    QByteArray words;
    for (const QVector<qsizetype> &job : jobsOf(probes, limits)) {
        words += ' ' + mapped(job, [](qsizetype index) { return QByteArray::number(index + 1); }).join(',');
    }
    return words;
}

QByteArray relative(const QStringList &places)
{
    return mapped(places, [](const QString &place) { return relativePathExpr(place); }).join(' ');
}

/// Paths checked before the wave: may root read them?
QByteArray pathCheckScript(const QVector<Probe> &probes)
{
    QMap<QString, QByteArray> requestedBy;
    for (qsizetype i = 0; i < probes.size(); ++i) {
        for (const QString &place : referencedPaths(probes[i].run)) {
            QByteArray &numbers = requestedBy[place];
            numbers += (numbers.isEmpty() ? "," : "") + QByteArray::number(i + 1) + ',';
        }
    }
    QByteArrayList words;
    for (auto place = requestedBy.cbegin(); place != requestedBy.cend(); ++place) {
        words.append(relativePathExpr(place.key()) + ':' + place.value());
    }
    return "gn_directories='" + relative(ancestorDirectories(requestedBy.keys())) + "'\ngn_places='"
        + words.join(' ') + "'\n";
}

/// Files that PATH does not protect: may root execute them, or pass them to a client as kubeconfig?
QByteArray executablesOf(const Probe &probe)
{
    return "gn_paths=" + withPathVariables(shellQuoted(literalPathsIn(probe.run).join(u' ').toUtf8()))
        + " gn_configs=" + withPathVariables(shellQuoted(kubeconfigsOf(probe.run).join(u' ').toUtf8()))
        + '\n';
}

} // namespace

QByteArray generateNonce()
{
    QByteArray bits(16, Qt::Uninitialized);
    QRandomGenerator::system()->fillRange(reinterpret_cast<quint32 *>(bits.data()), bits.size() / 4);
    return bits.toHex();
}

QByteArray sectionMark(const QByteArray &nonce, const QString &probe)
{
    return QCryptographicHash::hash(nonce + '/' + probe.toUtf8(), QCryptographicHash::Sha256)
        .toHex()
        .left(32);
}

QVector<qint64> fairCaps(const QVector<Probe> &probes, qint64 totalBytes)
{
    QVector<qint64> sizes =
        mapped(probes, [](const Probe &probe) { return std::max<qint64>(probe.bytes, 1); });
    QVector<qint64> sorted = sizes;
    std::sort(sorted.begin(), sorted.end());
    qint64 left = totalBytes;
    qint64 share = sorted.isEmpty() ? 0 : sorted.last();
    for (qsizetype i = 0; i < sorted.size(); ++i) {
        const qint64 even = left / (sorted.size() - i);
        if (sorted[i] > even) {
            share = std::max<qint64>(even, 1);
            break;
        }
        left -= sorted[i];
    }
    for (qint64 &size : sizes) {
        size = std::min(size, share);
    }
    return sizes;
}

QVector<QVector<qsizetype>> lanesOf(const QVector<Probe> &probes, const ScriptLimits &limits)
{
    QVector<QVector<qsizetype>> lanes = jobsOf(probes, limits);
    lanes.removeIf([](const QVector<qsizetype> &job) { return job.size() < 2; });
    return lanes;
}

QVector<QVector<Probe>> wavesOf(const QVector<Probe> &probes)
{
    QVector<QVector<Probe>> waves(2);
    for (const Probe &probe : probes) {
        if (probe.wave <= waves.size()) {
            waves[probe.wave == 1 ? 0 : 1].append(probe);
        }
    }
    return waves;
}

QByteArray scriptPrologue(const QByteArray &nonce, const QVector<Distribution> &distributions)
{
    static const QByteArray filter = shellQuoted(filterProgram());
    static const QByteArray engine =
        minifyScript(trustShell() + guardText("searchpath.sh") + guardText("number.sh")
                     + scriptText(QStringLiteral("prologue.sh")) + scriptText(QStringLiteral("engine.sh")))
            .replace("@SECRETS@", secretPathsCase());
    return "gn_n=" + nonce + "\ngn_filter=" + filter + '\n'
        + QByteArray(engine).replace("@PLACES@\n", distributionPathsShell(distributions));
}

QByteArray scriptWave(const QByteArray &nonce, const QVector<Probe> &probes, const ScriptLimits &limits)
{
    const QVector<qint64> caps = fairCaps(probes, limits.totalBytes);
    QByteArray text = pathCheckScript(probes);
    for (qsizetype i = 0; i < probes.size(); ++i) {
        const Probe &probe = probes[i];
        text += "gn_q" + QByteArray::number(i + 1) + "() {\n" + "gn_id=" + plainWord(probe.id) + " gn_sec="
            + QByteArray::number(std::max(probe.seconds, 1))
            // One byte more than the cap tells "exactly as much" from "more".
            + " gn_cap=" + QByteArray::number(caps[i] + 1)
            + (probe.keep == Keep::Tail ? " gn_end=tail" : " gn_end=head")
            + (probe.privilege == RequiredPrivilege::Root ? " gn_root=1" : " gn_root=0")
            + " gn_s=" + sectionMark(nonce, probe.id) + '\n'
            + "gn_any=" + shellQuoted(probe.anyOf.join(QLatin1Char(' ')).toUtf8())
            + " gn_tidy=" + shellQuoted(cleanupCommandFor(probe.run).value_or(QString()).toUtf8()) + '\n'
            + executablesOf(probe)
            + "gn_run=" + withPathVariables(shellQuoted(withEarlyReturns(probe.run).toUtf8())) + "\n}\n";
    }
    text += "gn_probes=" + QByteArray::number(probes.size())
        + " gn_most=" + QByteArray::number(std::max(limits.maxTimeoutScale, 1)) + '\n';
    return text + "gn_wave " + QByteArray::number(std::max(limits.parallel, 1)) + ' '
        + QByteArray::number(std::max(limits.totalSeconds, 1)) + jobWords(probes, limits) + '\n';
}

QByteArray scriptEpilogue()
{
    return QByteArrayLiteral("exit 0\n");
}

} // namespace gordian
