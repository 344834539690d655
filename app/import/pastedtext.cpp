// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "import/pastedtext.h"

#include "core/lists.h"
#include "import/filetexts.h"
#include "import/offlinenodes.h"
#include "import/plaintext.h"
#include "import/textsorter.h"

namespace gordian {

namespace {

/// The common path prefix carries no information and may mislead ("/etc/").
QStringList stripCommonDirectory(const QVector<FileText> &texts)
{
    QStringList paths;
    QString common = texts.isEmpty() ? QString() : texts.constFirst().path;
    for (const FileText &text : texts) {
        paths.append(text.path);
        while (!common.isEmpty() && !(common.endsWith(QLatin1Char('/')) && text.path.startsWith(common))) {
            common = common.left(common.chopped(1).lastIndexOf(QLatin1Char('/')) + 1);
        }
    }
    for (QString &path : paths) {
        path.remove(0, common.size());
    }
    return paths;
}

QString nodeFor(Case &whole, NodeRecord record)
{
    const auto isUnnamed = [](const NodeRecord &each) { return each.node.name == u"pasted"; };
    for (NodeRecord &known : whole.nodes) {
        const bool isSame = isUnnamed(record) || known.node.name == record.node.name
            || (isUnnamed(known) && whole.nodes.size() == 1);
        if (isSame && known.node.origin == NodeOrigin::Pasted && record.node.origin == NodeOrigin::Pasted) {
            known.distribution = known.distribution.isEmpty() ? record.distribution : known.distribution;
            known.node.name = isUnnamed(known) ? record.node.name : known.node.name;
            return known.node.id;
        }
    }
    for (int number = 2; whole.node(record.node.id); ++number) {
        record.node.id = QStringLiteral("%1-%2").arg(record.node.name).arg(number);
    }
    whole.nodes.append(record);
    return record.node.id;
}

Artifact appended(Artifact earlier, const Artifact &later)
{
    if (!earlier.sections.isEmpty()) {
        earlier.sections.append({QStringLiteral("pasted-%1").arg(earlier.sections.size() + 1),
                                 earlier.output.size(), later.output.size()});
    }
    earlier.output += later.output;
    earlier.outputBytes = earlier.output.size();
    earlier.truncated = earlier.truncated || later.truncated;
    return earlier;
}

} // namespace

void addFollowUp(Case &whole, const Case &followUp, const QVector<Probe> &probes)
{
    QHash<QString, QString> nodes;
    for (const NodeRecord &record : followUp.nodes) {
        nodes.insert(record.node.id, nodeFor(whole, record));
    }
    for (Artifact artifact : followUp.artifacts) {
        artifact.node = nodes.value(artifact.node);
        const Artifact *earlier = whole.artifact(artifact.node, artifact.probe);
        const auto probe = std::ranges::find(probes, artifact.probe, &Probe::id);
        const bool replaces = probe != probes.cend() && isStructuredSyntax(probe->syntax);
        whole.put(earlier && !replaces ? appended(*earlier, artifact) : artifact);
    }
}

Case caseFromText(const QVector<QByteArray> &texts, const QVector<Probe> &probes)
{
    const QVector<BoundedText> kept =
        mapped(texts, [&](const QByteArray &text) { return shortened(text, kMaxText / texts.size()); });
    return caseFromBoundedText(kept, probes);
}

Case caseFromBoundedText(const QVector<BoundedText> &texts, const QVector<Probe> &probes)
{
    QVector<FileText> unnamed;
    for (const BoundedText &text : texts) {
        unnamed.append({{}, text});
    }
    return caseFromFileTexts(unnamed, probes);
}

Case caseFromFileTexts(const QVector<FileText> &texts, const QVector<Probe> &probes)
{
    const QVector<HostLocation> places = hostLocations(stripCommonDirectory(texts));
    OfflineNodes nodes(QStringLiteral("pasted"), probes);
    for (qsizetype i = 0; i < texts.size(); ++i) {
        const BoundedText &text = texts.at(i).kept;
        nodes.add(places.at(i), {plainText(text.bytes), text.shortened});
        nodes.addObjects(text.objects);
    }
    Case pasted = newCase({});
    nodes.addTo(pasted);
    pasted.title = pasted.nodes.first().node.name;
    return pasted;
}

} // namespace gordian
