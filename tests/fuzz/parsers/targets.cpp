// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "targets.h"

#include "collect/frameartifact.h"
#include "collect/framereader.h"
#include "collect/hello.h"
#include "collect/transcript.h"
#include "core/text/linetime.h"
#include "diagnose/diagnose.h"
#include "fix/edit/textedit.h"
#include "fix/nodefixruns.h"
#include "fix/plan.h"
#include "guard/secretfilter.h"
#include "import/plaintext.h"
#include "inventory/inventory.h"
#include "kube/analysis.h"
#include "kube/extractor.h"
#include "kube/kinds.h"
#include "kube/risks.h"
#include "match/logrecord.h"
#include "pluginhost/pluginhost.h"
#include "sdk/lines.h"
#include "state/configfile.h"
#include "state/revertedtext.h"
#include "support/casefixture.h"
#include "support/kubeadm.h"
#include "support/sourcetree.h"
#include "transport/auth/hostcertificate.h"
#include "transport/auth/knownhosts.h"
#include "transport/config/sshconfig.h"

#include <QDir>
#include <QHash>
#include <QTemporaryDir>

#include <QFile>

#include <algorithm>

namespace gordian::test {

namespace {

const QByteArray kMark = "@@part@@";
const QByteArray kNonce = "0123456789abcdef0123456789abcdef";

/// Accepts every fact, like the diagnosis does; limits are checked elsewhere.
class Nothing : public FactSink {
public:
    void add(Fact fact) override { m_size += fact.subject.size(); }
    void unparsable(const SourceRef &, const QString &) override { }
    QString place(const char *name) const override { return kubeadm().places.value(QLatin1String(name)); }

private:
    qsizetype m_size = 0;
};

/// The artifact as one text: each section follows a line with its name, as on a node.
QByteArray withMarks(const Artifact &artifact)
{
    QByteArray text;
    for (const Section &section : artifact.sections) {
        text +=
            kMark + '+' + section.name.toUtf8() + '\n' + artifact.output.mid(section.offset, section.length);
    }
    return artifact.sections.isEmpty() ? artifact.output : text;
}

QHash<QString, QVector<QByteArray>> recordedOutputs()
{
    constexpr qsizetype enough = 12;
    QHash<QString, QVector<QByteArray>> answers;
    const QStringList files = caseFiles(QStringLiteral("*.case")); // sorted: the same seeds on every machine
    for (const QString &file : files) {
        const auto read = readCaseFixture(file);
        for (const Artifact &artifact : read ? read->artifacts : QVector<Artifact>()) {
            QVector<QByteArray> &seeds = answers[artifact.probe];
            if (artifact.answered() && !artifact.output.isEmpty() && seeds.size() < enough) {
                seeds.append(withMarks(artifact));
            }
        }
    }
    return answers;
}

void addParsers(const PluginHost &plugins, QVector<FuzzTarget> &targets)
{
    const auto answers = recordedOutputs();
    const auto seedsOf = [&answers](const QString &probe) {
        const auto recorded = answers.value(probe);
        return recorded.isEmpty() ? QVector<QByteArray>{"a b c\n"} : recorded;
    };
    for (const auto &parser : plugins.parsers()) {
        for (const QString &probe : parser->probes()) {
            const auto parse = [parser = parser.get(), probe](const QByteArray &bytes) {
                for (const char *note : {"", "pasted"}) {
                    const Parts parts = splitIntoParts(bytes, kMark, false, false);
                    Artifact artifact;
                    artifact.node = QStringLiteral("cp1");
                    artifact.probe = probe;
                    artifact.state = ArtifactState::Collected;
                    artifact.note = QLatin1String(note);
                    artifact.output = parts.output;
                    artifact.sections = parts.sections;
                    Nothing sink;
                    parser->parse(artifact, sink);
                }
            };
            targets.append({"parser/" + probe.toLatin1(), parse, seedsOf(probe)});
        }
    }
}

/// Line 1 names the probe; the rest is its output.
void diagnoseOutput(const DiagnosisEngine &diagnostician, const QByteArray &bytes)
{
    const qsizetype end = qMax<qsizetype>(0, bytes.indexOf('\n'));
    const Parts parts = splitIntoParts(bytes.mid(end + 1), kMark, false, false);
    Case inspected;
    inspected.nodes.resize(1);
    inspected.nodes.first().node.id = QStringLiteral("cp1");
    Artifact artifact;
    artifact.node = QStringLiteral("cp1");
    artifact.probe = QString::fromUtf8(bytes.left(end));
    artifact.state = ArtifactState::Collected;
    artifact.output = parts.output;
    artifact.sections = parts.sections;
    inspected.put(artifact);
    diagnostician.diagnose(inspected);
}

void addDiagnosis(const PluginHost &plugins, QVector<FuzzTarget> &targets)
{
    static const DiagnosisEngine diagnostician(plugins.knowledge(), plugins.parsers());
    QVector<QByteArray> seeds;
    const auto answers = recordedOutputs();
    for (const Probe &probe : plugins.knowledge().probes()) {
        if (const auto recorded = answers.value(probe.id); !recorded.isEmpty()) {
            seeds.append(probe.id.toUtf8() + '\n' + recorded.first());
        }
    }
    targets.append({"diagnosis", [](const QByteArray &b) { diagnoseOutput(diagnostician, b); }, seeds, 10});
}

void readFrames(const QByteArray &bytes)
{
    FrameReader whole(kNonce);
    whole.setBodyLimit(100'000);
    whole.feed(bytes);
    FrameReader inPieces(kNonce);
    inPieces.setBodyLimit(1000);
    for (qsizetype at = 0; at < bytes.size(); at += 1 + bytes.size() / 50) {
        for (const Frame &frame : inPieces.feed(bytes.mid(at, 1 + bytes.size() / 50))) {
            RequestedProbe question{{}, kMark, 500};
            answered(QStringLiteral("cp1"), question, frame, frame);
        }
    }
}

void edit(const QByteArray &bytes)
{
    TextChange change;
    change.path = {QStringLiteral("a"), QStringLiteral("b")};
    change.to = "\"x\"";
    for (const TextFormat format : {TextFormat::Toml, TextFormat::Yaml, TextFormat::Json}) {
        if (const auto after = edited(bytes, format, {change})) {
            unifiedDiff(bytes, *after, QStringLiteral("/etc/file"));
        }
    }
}

/// The first line is the name of the setting.
void editByName(const QByteArray &bytes)
{
    using enum TextChange::Kind;
    const qsizetype end = bytes.indexOf('\n');
    const QString name = QString::fromUtf8(bytes.left(end));
    for (const TextFormat format :
         {TextFormat::Toml, TextFormat::Yaml, TextFormat::Json, TextFormat::Lines}) {
        for (const TextChange::Kind kind : {SetSetting, RemoveSetting, RenameSetting}) {
            const auto after = edited(bytes.mid(end + 1), format, {{kind, {name}, "x", {}, {}}});
            if (after && !settingsOfText(format, *after)) {
                qFatal("an edit wrote what cannot be parsed");
            }
        }
    }
}

void readSshConfig(const QByteArray &bytes)
{
    static const QTemporaryDir directory;
    const QString path = directory.filePath(QStringLiteral("config"));
    QFile file(path);
    if (file.open(QIODevice::WriteOnly)) {
        file.write(QByteArray(bytes).replace("/", "")); // prevent access to other files
        file.close();
    }
    if (const auto config = SshConfig::read({path})) {
        config->lookup(QStringLiteral("cp1"), QStringLiteral("root"));
    }
}

QByteArray samplePlan()
{
    Plan plan;
    plan.id = QStringLiteral("20260101-120000-abc");
    PlannedAction planned;
    planned.action.file = QStringLiteral("/etc/fstab");
    planned.kept = {{QStringLiteral("/etc/fstab"), QStringLiteral("absent")}};
    plan.actions = {planned};
    return planToJson(plan);
}

QVector<FuzzTarget> others()
{
    const QByteArray frames = kNonce + " H 0\nuid=0\nhost=k8s\n" + kNonce + " E 0 hello\n" + kNonce
        + " S 1 a ran 0 10\n" + kNonce + " E 1 a\n" + kNonce + " D 1 a\nout\n" + kNonce + " E 1 a\n" + kNonce
        + " W 1\n";
    const QByteArray yaml = "a:\n  b: &x [1, 2]\n  c: *x\n  d: {e: \"f\"}\n";
    return {
        {"frames", readFrames, {frames}},
        {"hello", [](const QByteArray &b) { readHello(b); }, {"clock=1000.5\nuid=0\nuser=root\nhost=k8s\n"}},
        {"transcript",
         [](const QByteArray &b) { std::ignore = readTranscript(b, {}); },
         {"gordian-transcript 1 " + kNonce + '\n' + frames}},
        {"pasted",
         [](const QByteArray &b) { plainText(b); },
         {"> <b>Jan 1 00:00:00 k8s kubelet[1]: x</b>\n"}},
        {"secrets",
         [](const QByteArray &b) { withoutSecrets(b); },
         {"{\"token\": \"abcdef.0123456789abcdef\"}\npassword: x\n--token=y https://a:b@c/\n"}},
        {"linetime",
         [](const QByteArray &b) { forEachLine(b, [](QByteArrayView l, qsizetype) { lineTime(l); }); },
         {"2026-01-01T12:00:00.5Z x\nE0101 12:00:00.123456 1 a.go:1] x\nJan  1 12:00:00 k8s x\n"}},
        {"plan",
         [](const QByteArray &b) {
             if (const auto plan = planFromJson(b)) {
                 hashOf(*plan);
                 for (const PlannedAction &action : plan->actions) {
                     digestAfter(action);
                 }
             }
         },
         {samplePlan()}},
        {"node-fixes",
         [](const QByteArray &notes) {
             fixRunsOnNode(samplePlan().toBase64() + ' ' + notes.toBase64() + '\n' + notes, {});
         },
         {"2026-01-01T12:00:01Z begin 0\n2026-01-01T12:00:02Z done 0\n2026-01-01T12:01:00Z applied\n"}},
        {"edit-by-name",
         editByName,
         {"a[b].c\na:\n- name: b\n  c: [1, --d=2]\n", "a.b\n[a]\nb = ['c']\n",
          "a[0].b\n{\"a\": [{\"b\": 1}, 2]}", "--b\n[A]\nB=\"c --b=1\" \\\n d\n", "a b\na {\n  b c\n}\n"}},
        {"edit", edit, {yaml, "[a]\nb = \"c\"\n", "{\"a\": {\"b\": 1}}"}},
        {"lines",
         [](const QByteArray &b) { std::ignore = nodesFromLines(QString::fromUtf8(b)); },
         {"root@cp1:22\ncp[1:3]\n"}},
        {"ansible",
         [](const QByteArray &b) {
             std::ignore = nodesFromAnsible(b, QStringLiteral("hosts.ini"));
             std::ignore = nodesFromAnsible(b, QStringLiteral("hosts.yaml"));
         },
         {"[all]\ncp[1:3] ansible_host=10.0.0.1\n[all:vars]\nansible_user=root\n",
          "all:\n  hosts:\n    cp1: {ansible_host: 10.0.0.1}\n  children:\n    x: {hosts: {w1: }}\n"}},
        {"log-record",
         [](const QByteArray &b) { logRecord(b); },
         {R"(Mar 09 10:14:04 n1 kubelet[48]: E0309 10:14:04.2 48 run.go:74] "command failed" err="a \"b\"")",
          R"({"level":"fatal","msg":"a","error":"b"})", "  Warning  Failed  3s (x19 over 4m)  kubelet  a"}},
        {"kubeconfig",
         [](const QByteArray &b) { std::ignore = nodesFromKubeconfig(b); },
         {"clusters:\n- cluster: {server: https://10.0.0.1:6443}\n"}},
        {"known-hosts",
         [](const QByteArray &b) {
             KnownHosts::parse(b, QStringLiteral("known_hosts")).check(QStringLiteral("cp1"), {});
         },
         {"cp1,10.0.0.1 ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIGPKp6sVZyZyYk8sAqxj9gf0BkXHt0gOtqO2bZ1fW9dG\n"
          "|1|abc=|def= ssh-rsa AAAA\n@revoked * ssh-rsa AAAA\n"}},
        {"host-certificate",
         [](const QByteArray &b) {
             if (const auto certificate = parseHostCertificate(b)) {
                 validateCertificate(*certificate, QStringLiteral("cp1"), 0, {});
             }
         },
         {QByteArray::fromBase64(
             "AAAAIHNzaC1lZDI1NTE5LWNlcnQtdjAxQG9wZW5zc2guY29tAAAAII+yKi34fam9mOocv/vjPxNvSVdonnBj6I7xdd"
             "DD8w6RAAAAIMT2k3fXRe/wmnbxmsb8OqjRJv5JQezLmJK2h871y/IsAAAAAAAAAAAAAAACAAAAA2xhYgAAAA4AAAAD"
             "Y3AxAAAAA2NwMgAAAABpVbkAAAAAAHwkXwAAAAAAAAAAAAAAAAAAAAAzAAAAC3NzaC1lZDI1NTE5AAAAIBJpgZEy0E"
             "+OIQW7534rPvvAZJMK1RGC4p9IbeEr4mTCAAAAUwAAAAtzc2gtZWQyNTUxOQAAAEBtUZCuiwRUtCG24F0E1OVT1Sii"
             "yRDFzHlG4vg4IvGpXLkBPCDJ/3LjnbrvODzeG+HGDTYrDD+W3ro/UcWBMgUH")}},
        {"ssh-config",
         readSshConfig,
         {"Host cp* !cp9\n  HostName %h.lan\n  User root\nMatch host cp1 user root\n  ProxyJump a,b\n"
          "Match final all\nCiphers -*cbc*\nRevokedHostKeys none\nNumberOfPasswordPrompts 1\n"}},
    };
}

FuzzTarget apiObjects()
{
    const auto analyze = [](const QByteArray &text) {
        kube::Extractor extractor;
        extractor.add(text);
        extractor.finish();
        kube::analyze(kube::Store(extractor.objects()));
        const kube::Store saved(text);
        kube::analyze(saved);
        for (const kube::Collection &each : kube::collections()) {
            for (const kube::Relation &relation : kube::relationsIn(saved, each.purpose)) {
                relation.quote();
            }
            kube::linesFromNode(text, each.purpose);
        }
        kube::Risks risks;
        kube::addRestartRisks(saved, risks);
        kube::addDrainRisks(saved, risks);
    };
    QVector<QByteArray> seeds;
    for (const char *name :
         {"lab.jsonl", "nodes.yaml", "pods.yaml", "described.txt", "tables.txt", "add-ons.jsonl"}) {
        QFile file(inSources("tests/data/objects/") + QLatin1String(name));
        seeds.append(file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray());
    }
    seeds.append("{\"part\":1,\"labels\":{\"a\":\"b\"}}\n{\"kind\":\"Pod\",\"metadata\":{\"name\":\"a\","
                 "\"labels\":{\"part\":1}}}\n");
    return {"api-objects", analyze, seeds, 40};
}

FuzzTarget configFiles()
{
    const auto split = [](const QByteArray &text) {
        for (const char *name : {"config.yaml", "config.toml", "kubelet.service"}) {
            const TextFormat format = formatOfFile(QLatin1String(name), text);
            const QVector<FileSetting> settings = settingsOfText(format, text).value_or(FileSettings()).all;
            std::ignore = withSettingsReverted(text, text.first(text.size() / 2), format,
                                               {settings.value(settings.size() - 1).name});
        }
    };
    return {"config-files",
            split,
            {"a: &x {b: [--c=d, e, {name: f}], ? [g] : h}\ni: *x\n",
             "{\"plugins\": [{\"type\": \"bridge\"}]}", "[a.\"b\"]\nc = [1, {d = 1979-05-27}]\n",
             "[Service]\nExecStart=a \\\n --b=c\n::1 localhost\n"},
            40};
}

QVector<FuzzTarget> allTargets()
{
    static PluginHost plugins; // parsers are used until exit
    QVector<FuzzTarget> targets = others() + fileTargets() + QList{apiObjects(), configFiles()};
    if (plugins.load({}, {})) {
        addParsers(plugins, targets);
        addDiagnosis(plugins, targets);
    }
    return targets;
}

} // namespace

const QVector<FuzzTarget> &fuzzTargets()
{
    static const QVector<FuzzTarget> targets = allTargets();
    return targets;
}

} // namespace gordian::test
