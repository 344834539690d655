// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "session/filereading.h"

#include "casefile/casebudget.h"
#include "casefile/casestore.h"
#include "collect/transcript.h"
#include "core/privatefile.h"
#include "diagnose/diagnose.h"
#include "import/bundle.h"
#include "import/filetexts.h"
#include "import/pastedtext.h"
#include "inventory/inventory.h"
#include "report/summary/narrative.h"
#include "report/summary/relatedrunbooks.h"
#include "session/fleet.h"
#include "session/textsource.h"

#include <QFileInfo>
#include <QSet>

#include <algorithm>

namespace gordian {

namespace {

/// A directory, archive or text is not a case but may be other valid input. A report without its case is
/// rejected: the lines it quotes would be diagnosed as if they were a log.
bool isNotCaseFile(const Error &error)
{
    return (error.code == ErrorCode::NotAGordianFile
            && error.context.value(QStringLiteral("bound")) != QLatin1String("caseless"))
        || (error.code == ErrorCode::FileNotReadable
            && QFileInfo(error.context.value(QStringLiteral("path"))).isDir());
}

/// An inventory too large to expand; a file that is just long is text, such as a log.
bool isOverLimit(const Error &error)
{
    return error.code == ErrorCode::TooLarge
        && error.context.value(QStringLiteral("bound")) != QLatin1String("bytes");
}

/// True if `path` is a case, even an invalid one: no other format is tried then.
bool readCase(const QString &path, OpenedFiles &found)
{
    auto read = CaseStore::read(path);
    if (read) {
        found.opened = std::move(*read);
        found.path = path;
        const auto checkResumable = CaseStore::checkResumable(path);
        found.isContinuing = checkResumable.has_value();
        if (!checkResumable && checkResumable.error().code == ErrorCode::InUse) {
            found.problems.append(checkResumable.error()); // still readable; new data is saved elsewhere
        }
        return true;
    }
    if (!isNotCaseFile(read.error())) {
        found.problems.append(read.error());
        return true;
    }
    if (const QFileInfo file(path); file.isFile() && file.suffix() == QLatin1String("gordian")) {
        found.problems.append({ErrorCode::Malformed, path, {{QStringLiteral("path"), path}}});
        return true;
    }
    return false;
}

/// Two machines may report the same name.
void add(TranscribedNode node, Case &whole)
{
    const QString wanted = node.record.node.id;
    QSet<QString> taken;
    for (const NodeRecord &record : std::as_const(whole.nodes)) {
        taken.insert(record.node.id);
    }
    for (int number = 2; taken.contains(node.record.node.id); ++number) {
        node.record.node.id = QStringLiteral("%1-%2").arg(wanted).arg(number);
    }
    for (Artifact &artifact : node.artifacts) {
        artifact.node = node.record.node.id;
    }
    for (RunEntry &entry : node.runs) {
        entry.node = node.record.node.id;
    }
    whole.nodes.append(node.record);
    whole.artifacts += node.artifacts;
    whole.runs += node.runs;
}

void add(const Case &part, Case &whole)
{
    for (const NodeRecord &record : part.nodes) {
        TranscribedNode node{record, {}, {}};
        for (const Artifact &artifact : part.artifacts) {
            if (artifact.node == record.node.id) {
                node.artifacts.append(artifact);
            }
        }
        add(std::move(node), whole);
    }
}

/// Non-case input read so far.
struct CaseInputs {
    QVector<FileText> texts;
    QVector<QByteArray> transcripts; ///< read from a pipe
    QStringList transcriptFiles; ///< not read yet: a fleet has too many to hold twice
    QVector<Case> bundles;
    qsizetype bundledNodes = 0;
    qint64 bundledBytes = 0;
    QString source = QStringLiteral("pasted"); ///< for error messages

    bool isEmpty() const
    {
        return texts.isEmpty() && transcripts.isEmpty() && transcriptFiles.isEmpty() && bundles.isEmpty();
    }
};

/// Transcripts are read in full; other text of any length is trimmed to fit.
Result<void> readText(const QString &path, qsizetype most, CaseInputs &material)
{
    TextSource source(path);
    auto block = source.open().and_then([&] { return source.next(); });
    if (!block) {
        return std::unexpected(block.error());
    }
    if (isTranscript(*block) && QFileInfo(path).isFile()) {
        material.transcriptFiles.append(path);
        return {};
    }
    if (isTranscript(*block)) {
        return source.rest().transform(
            [&](const QByteArray &rest) { material.transcripts.append(*block + rest); });
    }
    LongText text(most);
    for (; block && !block->isEmpty(); block = source.next()) {
        text.add(*block);
    }
    const bool isNamed = path != QLatin1String("-");
    material.texts.append({isNamed ? QFileInfo(path).absoluteFilePath() : QString(), text.take()});
    return block ? Result<void>() : std::unexpected(block.error());
}

/// Detects distributions by their unique paths. A server's output also has agent paths, so a node's first
/// match in pack order wins, as with the markers.
void detectDistributions(Case &whole, const KnowledgeBase &knowledge)
{
    for (const Artifact &artifact : std::as_const(whole.artifacts)) {
        NodeRecord *record = whole.node(artifact.node);
        const Distribution *found =
            record ? distributionIn(artifact.output, knowledge.distributions()) : nullptr;
        if (found && (record->distribution.isEmpty() || found->id < record->distribution)) {
            record->distribution = found->id;
        }
    }
}

/// Each file has its own limits, but a directory can hold any number of files.
Result<void> checkLimits(const CaseInputs &material)
{
    const BundleLimits limits;
    const struct {
        const char *bound;
        qint64 count;
        qint64 most;
    } bounds[] = {{"nodes",
                   material.transcripts.size() + material.transcriptFiles.size() + material.bundledNodes,
                   CaseBudget::kMaxCaseNodes},
                  {"files", material.texts.size(), limits.files},
                  {"unpacked", material.bundledBytes, limits.unpacked}};
    for (const auto &each : bounds) {
        if (each.count > each.most) {
            return std::unexpected(tooLarge(material.source, QLatin1String(each.bound), each.most));
        }
    }
    return {};
}

Result<void> gather(const QString &path, const KnowledgeBase &knowledge, qsizetype most, CaseInputs &material)
{
    if (auto within = checkLimits(material); !within) {
        return within;
    }
    if (path != QLatin1String("-") && isBundle(path)) {
        auto bundle = caseFromBundle(path, knowledge.probes());
        if (!bundle) {
            return std::unexpected(bundle.error());
        }
        detectDistributions(*bundle, knowledge);
        material.bundledNodes += bundle->nodes.size();
        for (const Artifact &artifact : std::as_const(bundle->artifacts)) {
            material.bundledBytes += artifact.output.size();
        }
        material.bundles.append(std::move(*bundle));
        return {};
    }
    return readText(path, most, material);
}

Result<Case> caseOf(const CaseInputs &material, const KnowledgeBase &knowledge)
{
    const bool hasTranscripts = !material.transcripts.isEmpty() || !material.transcriptFiles.isEmpty();
    Case whole = material.texts.isEmpty() && hasTranscripts
        ? newCase({})
        : caseFromFileTexts(material.texts, knowledge.probes());
    detectDistributions(whole, knowledge);
    auto fleet = readTranscripts(material.transcriptFiles, knowledge);
    if (!fleet) {
        return std::unexpected(fleet.error());
    }
    for (TranscribedNode &node : *fleet) {
        add(std::move(node), whole);
    }
    for (const QByteArray &text : material.transcripts) {
        auto node = readTranscript(text, knowledge.probes(), knowledge.distributions());
        if (!node) {
            return std::unexpected(node.error());
        }
        add(std::move(*node), whole);
    }
    if (whole.title.isEmpty() && !whole.nodes.isEmpty()) {
        whole.title = whole.nodes.first().node.name;
    }
    return whole;
}

Result<Case> caseWithBundles(const CaseInputs &material, const KnowledgeBase &knowledge)
{
    if (material.texts.isEmpty() && material.transcripts.isEmpty() && material.transcriptFiles.isEmpty()
        && material.bundles.size() == 1) {
        return material.bundles.first();
    }
    auto whole = caseOf(material, knowledge);
    if (whole) {
        for (const Case &bundle : material.bundles) {
            add(bundle, *whole);
        }
    }
    return whole;
}

Result<Case> caseFrom(const CaseInputs &material, const KnowledgeBase &knowledge)
{
    auto whole = checkLimits(material)
                     .and_then([&] { return caseWithBundles(material, knowledge); })
                     .and_then(CaseBudget::checked);
    if (!whole && whole.error().code == ErrorCode::TooLarge
        && whole.error().context.value(QStringLiteral("path")).isEmpty()) {
        whole.error().context.insert(QStringLiteral("path"), material.source);
    }
    return whole;
}

bool mentionsKubernetes(const Case &textCase, const KnowledgeBase &knowledge)
{
    const auto isUnsorted = [](const Artifact &artifact) {
        return artifact.probe == QLatin1String("pasted.text");
    };
    if (!std::ranges::all_of(textCase.artifacts, isUnsorted)) {
        return true;
    }
    const std::vector<std::unique_ptr<Parser>> none; // parsers read command output
    const Diagnosis diagnosis = DiagnosisEngine(knowledge, none).diagnose(textCase);
    const ReportInput input{textCase, diagnosis, knowledge};
    const Phrases english{QString()};
    const Narrative narrative = narrate(input, english);
    return !textCase.artifacts.isEmpty()
        && (narrative.situation != Situation::NotRecognized
            || !runbooksForText(narrative, CaseFormatter(input, english)).isEmpty());
}

Result<Case> withFollowUp(Case whole, const Result<Case> &followUp, const KnowledgeBase &knowledge)
{
    return followUp.and_then([&](const Case &more) {
        addFollowUp(whole, more, knowledge.probes());
        return CaseBudget::checked(whole);
    });
}

void storeBuiltCase(Result<Case> result, const KnowledgeBase &knowledge, OpenedFiles &found)
{
    if (!result) {
        found.problems.append(result.error());
    } else if (mentionsKubernetes(*result, knowledge)) {
        found.opened = std::move(*result);
        knowledge.runbooks(); // the view of pasted text searches them, and must not build the index
    } else {
        found.isUnrelatedText = true;
    }
}

} // namespace

Result<Case> caseFromTexts(const QVector<QByteArray> &texts, const KnowledgeBase &knowledge)
{
    QVector<QByteArray> transcripts;
    QVector<QByteArray> plain;
    for (const QByteArray &text : texts) {
        (isTranscript(text) ? transcripts : plain).append(text);
    }
    QVector<FileText> kept;
    for (const QByteArray &text : std::as_const(plain)) {
        kept.append({{}, shortened(text, kMaxText / plain.size())});
    }
    return caseFrom({kept, transcripts, {}, {}}, knowledge);
}

Result<InputFiles> separateSavedCase(const QStringList &paths)
{
    InputFiles files;
    for (const QString &path : paths) {
        auto read = path == u"-" ? Result<Case>(failure(ErrorCode::NotAGordianFile)) : CaseStore::read(path);
        if (!read && isNotCaseFile(read.error())) {
            files.raw.append(path);
        } else if (!read) {
            return std::unexpected(read.error());
        } else if (files.saved) {
            return failure(
                ErrorCode::Malformed, path,
                {{QStringLiteral("path"), path}, {QStringLiteral("bound"), QStringLiteral("second-case")}});
        } else {
            files.saved = std::move(*read);
        }
    }
    return files;
}

Result<Case> caseFromFiles(const QStringList &paths, const KnowledgeBase &knowledge)
{
    return separateSavedCase(paths).and_then([&](const InputFiles &files) -> Result<Case> {
        if (files.saved && files.raw.isEmpty()) {
            return *files.saved;
        }
        const Result<Case> built = caseFromRawFiles(files.raw, knowledge);
        return files.saved ? withFollowUp(*files.saved, built, knowledge) : built;
    });
}

Result<Case> caseFromRawFiles(const QStringList &paths, const KnowledgeBase &knowledge)
{
    CaseInputs material;
    material.source = paths.value(0);
    const QStringList all = expandFleetPaths(paths);
    for (const QString &path : all) {
        if (auto gathered = gather(path, knowledge, kMaxText / all.size(), material); !gathered) {
            return std::unexpected(gathered.error());
        }
    }
    return caseFrom(material, knowledge);
}

OpenedFiles readFiles(const QStringList &paths, const KnowledgeBase &knowledge)
{
    OpenedFiles found;
    CaseInputs material;
    material.source = paths.value(0);
    const QStringList all = expandFleetPaths(paths);
    for (const QString &path : all) {
        if (!checkLimits(material)) {
            break; // reported once, below
        }
        if (readCase(path, found)) {
            return found;
        }
        if (const auto nodes = isBundle(path) || (QFileInfo(path).isFile() && containsTranscript(path))
                ? Result<NodeList>()
                : nodesFromFile(path);
            nodes && (!nodes->nodes.isEmpty() || !nodes->leftOut.isEmpty())) {
            found.listed += *nodes;
        } else if (!nodes && isOverLimit(nodes.error())) {
            found.problems.append(nodes.error());
        } else if (const auto gathered = gather(path, knowledge, kMaxText / all.size(), material);
                   !gathered) {
            found.problems.append(gathered.error());
        }
    }
    if (!material.isEmpty()) {
        storeBuiltCase(caseFrom(material, knowledge), knowledge, found);
    }
    return found;
}

OpenedFiles readFollowUp(Case current, const Diagnosis &asked, const Result<Case> &answer,
                         const KnowledgeBase &knowledge)
{
    OpenedFiles found;
    found.isBlankAnswer = answer && markAnswered(current, asked, *answer);
    if (auto whole = withFollowUp(current, answer, knowledge)) {
        found.opened = std::move(*whole);
    } else {
        found.problems.append(whole.error());
    }
    return found;
}

OpenedFiles readPasted(const QByteArray &text, const KnowledgeBase &knowledge)
{
    OpenedFiles found;
    storeBuiltCase(caseFromTexts({text}, knowledge), knowledge, found);
    return found;
}

} // namespace gordian
