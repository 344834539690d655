// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/facts/reader.h"

#include "core/completeness.h"
#include "core/text/glob.h"
#include "diagnose/facts/outputstatus.h"
#include "diagnose/facts/patternfacts.h"
#include "knowledge/syntaxes.h"
#include "match/laterevents.h"
#include "match/signaturepatterns.h"

#include <QHash>
#include <QMutex>
#include <QMutexLocker>
#include <QThreadPool>
#include <QtConcurrentMap>

#include <algorithm>
#include <mutex>
#include <utility>

namespace gordian {

namespace {

constexpr int kTailLines = 40;
constexpr qsizetype kMaxParts = 5000; // per artifact: parsers iterate over every section

// Memory budget for all nodes' facts, split evenly; one node's take a few hundred kilobytes.
constexpr qint64 kTotalFactBudget = 256 * 1024 * 1024;
constexpr qint64 kNodeFactBudget = 4 * 1024 * 1024;

qint64 sizeOf(const QVector<Fact> &facts)
{
    constexpr qint64 kFactOverhead = 400; // with its key and source, as measured
    qint64 size = kFactOverhead * facts.size();
    for (const Fact &fact : facts) {
        size += 2 * fact.subject.size();
        if (const auto *text = std::get_if<QString>(&fact.value)) {
            size += 2 * text->size();
        }
    }
    return size;
}

/// The time of the last line that has one, looking at the last few.
std::optional<RawTime> newestLine(const QByteArray &output)
{
    qsizetype end = output.size();
    for (int i = 0; i < kTailLines && end > 0; ++i) {
        const qsizetype start = output.lastIndexOf('\n', end - 1) + 1;
        if (const auto time = lineTime(QByteArrayView(output).sliced(start, end - start))) {
            return time;
        }
        end = start - 1;
    }
    return std::nullopt;
}

/// Shared bytes are equal bytes: a QByteArray that is held cannot change under its address.
bool sameContent(const Artifact &one, const Artifact &other)
{
    return one.output.constData() == other.output.constData() && one.output.size() == other.output.size()
        && one.state == other.state && one.exitCode == other.exitCode && one.truncated == other.truncated
        && one.collectedAt == other.collectedAt && one.note == other.note && one.errors == other.errors
        && one.command == other.command && one.sections == other.sections && one.omissions == other.omissions;
}

/// Overlapping sections would amplify the input: nodes never send them, but a file might.
bool hasSaneParts(const Artifact &artifact)
{
    qsizetype end = 0;
    for (const Section &section : artifact.sections) {
        if (section.offset < end || section.length < 0
            || section.length > artifact.output.size() - section.offset) {
            return false;
        }
        end = section.offset + section.length;
    }
    return artifact.sections.size() <= kMaxParts;
}

/// A count of zero for a probe that timed out with no output would be made up.
bool speaks(const Artifact &artifact)
{
    return artifact.answered() && !(artifact.state == ArtifactState::TimedOut && artifact.output.isEmpty());
}

/// Partial output as parsers see it: marked truncated, with any incomplete line removed.
Artifact readable(const Artifact &artifact, const Probe *probe)
{
    if (isWhole(artifact)) {
        return artifact;
    }
    Artifact part = artifact;
    part.truncated = true;
    const bool wasTruncated = artifact.state == ArtifactState::TimedOut
        || (artifact.truncated && artifact.note.isEmpty() && (!probe || probe->keep == Keep::Head));
    if (wasTruncated && !part.output.endsWith('\n')) {
        part.output.truncate(part.output.lastIndexOf('\n') + 1);
        for (Section &section : part.sections) {
            section.offset = std::min(section.offset, part.output.size());
            section.length = std::min(section.length, part.output.size() - section.offset);
        }
    }
    return part;
}

} // namespace

const QVector<Hit> *ParsedArtifact::hitsOf(qsizetype signature) const
{
    const auto found = std::find_if(hits.cbegin(), hits.cend(),
                                    [&](const SignatureHits &each) { return each.signature == signature; });
    return found == hits.cend() ? nullptr : &found->hits;
}

namespace {

/// An artifact that is being read, or has been.
struct Entry {
    Artifact artifact;
    const Distribution *distribution = nullptr; ///< there
    bool isSane = true;
    std::shared_ptr<ParserWatchdog::Run> parsers; ///< until parsing is done; guarded by Private::mutex
    std::once_flag searched;
    ParsedArtifact found; ///< pattern and signature matches: linear time for any input
    std::shared_ptr<const ParsedArtifact> whole; ///< guarded by Private::mutex; null: not known yet
    std::once_flag indexed;
    std::shared_ptr<ParsedObjects> objects;
};

QString keyOf(const Artifact &artifact)
{
    return artifact.node + QLatin1Char('\n') + artifact.probe;
}

} // namespace

struct Reader::Private {
    Private(const KnowledgeBase &k, const ParserLimits &limits)
        : knowledge(k),
          matcher(k),
          patterns(k),
          provenance(k),
          errorPatterns(k.errorPatterns()),
          watch(limits)
    {
    }

    const KnowledgeBase &knowledge;
    QHash<QString, QVector<const Parser *>> parsers;
    Matcher matcher;
    PatternFacts patterns;
    ProvenanceClassifier provenance;
    SignaturePatterns errorPatterns;
    QHash<QString, QStringList> factProbes;
    QHash<QString, QStringList> signatureProbes;
    mutable QMutex mutex;
    mutable QHash<QString, std::shared_ptr<Entry>> kept; ///< by node and probe; guarded by mutex
    mutable ParserWatchdog watch;
    mutable QThreadPool searchers; ///< not the global pool: waiting callers may occupy all its threads

    std::shared_ptr<Entry> entryOf(const Artifact &artifact, const Distribution *distribution) const;
    void search(Entry &entry) const;
    std::shared_ptr<const ParsedArtifact> whole(Entry &entry, const QDeadlineTimer &timeout) const;
    void enforceBudget(const std::vector<std::shared_ptr<Entry>> &entries) const;
};

Reader::Reader(const KnowledgeBase &knowledge, const std::vector<std::unique_ptr<Parser>> &parsers,
               const ParserLimits &limits)
    : d(std::make_unique<Private>(knowledge, limits))
{
    for (const auto &parser : parsers) {
        for (const QString &probe : parser->probes()) {
            d->parsers[probe].append(parser.get());
        }
    }
    QHash<QStringList, QStringList> named; // most facts have the same probes as another
    for (const FactDeclaration &fact : knowledge.facts()) {
        if (!named.contains(fact.from)) {
            QStringList &ids = named[fact.from];
            for (const Probe &probe : knowledge.probes()) {
                if (anyGlobMatches(fact.from, probe.id)) {
                    ids.append(probe.id);
                }
            }
        }
        d->factProbes.insert(fact.key, named.value(fact.from));
    }
    for (const Probe &probe : knowledge.probes()) {
        for (const qsizetype signature : d->matcher.signaturesFor(probe.id)) {
            d->signatureProbes[knowledge.signatures().at(signature).id].append(probe.id);
        }
    }
    QSet<QStringList> distinct;
    for (QStringList &probes : d->signatureProbes) {
        probes = *distinct.insert(probes);
    }
}

Reader::~Reader() = default;

std::shared_ptr<Entry> Reader::Private::entryOf(const Artifact &artifact,
                                                const Distribution *distribution) const
{
    const QMutexLocker locker(&mutex);
    std::shared_ptr<Entry> &entry = kept[keyOf(artifact)];
    if (!entry || entry->distribution != distribution || !sameContent(entry->artifact, artifact)) {
        entry = std::make_shared<Entry>();
        entry->artifact = artifact;
        entry->distribution = distribution;
        entry->isSane = hasSaneParts(artifact);
    }
    return entry;
}

void Reader::Private::search(Entry &entry) const
{
    std::call_once(entry.searched, [&] {
        entry.found.artifact = entry.artifact;
        if (speaks(entry.artifact) && entry.isSane) {
            const Probe *probe = knowledge.probe(entry.artifact.probe);
            const Artifact text = readable(entry.artifact, probe);
            entry.found.tenantLines = provenance.tenantLines(entry.artifact);
            const Artifact trusted = withBlankLines(text, entry.found.tenantLines);
            if (const auto wanted = parsers.value(text.probe); !wanted.isEmpty()) {
                // A parser of structured output needs all of it, and a value cannot pose as another field.
                const QMutexLocker locker(&mutex);
                entry.parsers = watch.start(probe && isLogSyntax(probe->syntax) ? trusted : text, wanted,
                                            *entry.distribution);
            }
            entry.found.facts = patterns.read(trusted);
            if (!entry.found.tenantLines.isEmpty()) {
                entry.found.tenantFacts = patterns.read(text);
                entry.found.tenantFacts.removeIf(
                    [&](const Fact &fact) { return entry.found.facts.contains(fact); });
            }
            entry.found.hits = matcher.match(entry.artifact);
            // A node has its present state to tell what is over.
            if (!probe || entry.artifact.note == PastedNote) {
                entry.found.cleared =
                    clearedLines(entry.artifact.output, knowledge.errorPatterns(), errorPatterns);
            }
            entry.found.newestLine = newestLine(entry.artifact.output);
        }
    });
}

std::shared_ptr<const ParsedArtifact> Reader::Private::whole(Entry &entry,
                                                             const QDeadlineTimer &timeout) const
{
    QMutexLocker locker(&mutex);
    const auto run = entry.parsers;
    if (entry.whole) {
        return entry.whole;
    }
    locker.unlock();
    const Parsed *parsed = run ? watch.wait(*run, timeout) : nullptr;
    if (run && !parsed) {
        return nullptr;
    }
    locker.relock();
    if (!entry.whole) { // there may be two waiters
        auto result = std::make_shared<ParsedArtifact>(std::exchange(entry.found, {}));
        if (parsed) {
            result->facts = parsed->facts + result->facts;
            result->unread = parsed->unread;
            result->unparsable = parsed->unparsable || parsed->unread != UnknownReason::None;
        }
        if (!isWhole(entry.artifact)) {
            result->facts.removeIf(
                [&entry](const Fact &fact) { return isInferredAbsence(fact, entry.artifact); });
        }
        if (!entry.isSane) {
            result->unread = UnknownReason::OutputTooLarge;
            result->unparsable = true;
        }
        entry.whole = result;
        entry.parsers.reset();
    }
    return entry.whole;
}

/// Drops the facts of artifacts that exceed the per-node memory budget.
void Reader::Private::enforceBudget(const std::vector<std::shared_ptr<Entry>> &entries) const
{
    const QMutexLocker locker(&mutex);
    QHash<QString, qint64> taken;
    for (const auto &entry : entries) {
        taken.insert(entry->artifact.node, 0);
    }
    const qint64 room = std::max(kNodeFactBudget, kTotalFactBudget / std::max<qint64>(1, taken.size()));
    for (const auto &entry : entries) {
        if (!entry->whole || (entry->whole->facts.isEmpty() && entry->whole->tenantFacts.isEmpty())) {
            continue;
        }
        const qint64 size = sizeOf(entry->whole->facts) + sizeOf(entry->whole->tenantFacts);
        qint64 &ofNode = taken[entry->artifact.node];
        if (ofNode + size > room) {
            auto emptied = std::make_shared<ParsedArtifact>(*entry->whole);
            emptied->facts.clear();
            emptied->tenantFacts.clear();
            emptied->unread = UnknownReason::OutputTooLarge;
            emptied->unparsable = true;
            entry->whole = emptied;
        } else {
            ofNode += size;
        }
    }
}

QVector<std::shared_ptr<const ParsedArtifact>>
Reader::read(const QVector<Artifact> &artifacts,
             const std::function<const Distribution *(const QString &node)> &distributionOf,
             const QDeadlineTimer &timeout) const
{
    std::vector<std::shared_ptr<Entry>> entries;
    for (const Artifact &artifact : artifacts) {
        entries.push_back(d->entryOf(artifact, distributionOf(artifact.node)));
    }
    // Nearly all of the work; artifacts are parsed independently.
    QtConcurrent::blockingMap(&d->searchers, entries,
                              [this](const std::shared_ptr<Entry> &entry) { d->search(*entry); });
    for (const auto &entry : entries) {
        d->whole(*entry, timeout);
    }
    d->enforceBudget(entries);
    QVector<std::shared_ptr<const ParsedArtifact>> parsedArtifacts;
    const QMutexLocker locker(&d->mutex);
    for (const auto &entry : entries) {
        parsedArtifacts.append(entry->whole);
    }
    return parsedArtifacts;
}

std::shared_ptr<const ParsedObjects> Reader::objectsIn(const Artifact &artifact,
                                                       const Distribution *distribution,
                                                       const QDateTime &readAt, bool isLive,
                                                       const QString &space) const
{
    const std::shared_ptr<Entry> entry = d->entryOf(artifact, distribution);
    std::call_once(entry->indexed, [&] {
        // A Store cannot be moved, and make_shared would have to.
        entry->objects.reset(new ParsedObjects{kube::Store(artifact.output, readAt, isLive)});
        entry->objects->relations =
            kube::relationsIn(entry->objects->store, *kube::purposeOf(artifact.probe), space);
    });
    return entry->objects;
}

void Reader::keepOnly(const QVector<Artifact> &artifacts) const
{
    const QMutexLocker locker(&d->mutex);
    QHash<QString, std::shared_ptr<Entry>> wanted;
    for (const Artifact &artifact : artifacts) {
        const QString key = keyOf(artifact);
        if (const auto entry = d->kept.value(key)) {
            wanted.insert(key, entry);
        }
    }
    d->kept.swap(wanted);
}

const Matcher &Reader::matcher() const
{
    return d->matcher;
}

const SignaturePatterns &Reader::errorPatterns() const
{
    return d->errorPatterns;
}

QStringList Reader::probesOfFact(const QString &key) const
{
    return d->factProbes.value(key);
}

QStringList Reader::probesOfSignature(const QString &id) const
{
    return d->signatureProbes.value(id);
}

} // namespace gordian
