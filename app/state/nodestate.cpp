// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "state/nodestate.h"

#include "core/completeness.h"
#include "core/json.h"
#include "core/lists.h"
#include "core/text/glob.h"
#include "core/text/linetime.h"
#include "core/utc.h"
#include "guard/secretfilter.h"
#include "knowledge/knowledgebase.h"
#include "kube/kinds.h"
#include "sdk/parts.h"
#include "state/apifields.h"
#include "state/configfile.h"
#include "state/revisions.h"

#include <QCryptographicHash>

#include <re2/re2.h>

#include <map>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

// Snapshots are kept, so a node must not be able to make them large.
constexpr qsizetype kMaxLength = 500;
constexpr qsizetype kMaxValuesPerItem = 6000;
constexpr qsizetype kMaxTextPerItem = 1024 * 1024;
constexpr qsizetype kMaxObjectsPerKind = 500;
constexpr qsizetype kMaxRevisions = 10 * kMaxObjectsPerKind; // they are not kept
constexpr qsizetype kMaxFileBytes = 256 * 1024;

/// The hash shows a change beyond the end.
QString abridged(const QString &value)
{
    constexpr qsizetype kHashLength = 8;
    return value.size() <= kMaxLength
        ? value
        : u"%1… #%2"_s.arg(value.left(kMaxLength),
                           QLatin1String(QCryptographicHash::hash(value.toUtf8(), QCryptographicHash::Sha256)
                                             .toHex()
                                             .left(kHashLength)));
}

/// `systemctl cat` prints the files of a unit as one text, each after a comment with its path.
QVector<Part> filesOf(const Artifact &artifact)
{
    QVector<Part> files;
    for (const Part &part : partsOf(artifact)) {
        files += part.name.startsWith(u'/') ? QVector{part} : QVector<Part>();
        int number = part.firstLine;
        for (const QByteArray &line : part.name.isEmpty() ? part.text.split('\n') : QByteArrayList()) {
            const bool isApart = files.isEmpty() || files.last().text.endsWith("\n\n");
            if (++number;
                isApart && line.startsWith("# /") && (line.endsWith(".service") || line.endsWith(".conf"))) {
                files.append({QString::fromUtf8(line.mid(2)), {}, number});
            } else if (!files.isEmpty()) {
                files.last().text += line + '\n';
            }
        }
    }
    return files;
}

/// The other lines keep their numbers.
QByteArray withoutMatches(const QByteArray &text, const RE2 &pattern)
{
    const re2::StringPiece all(text.constData(), std::size_t(text.size()));
    QByteArray kept;
    qsizetype at = 0;
    for (re2::StringPiece found;
         pattern.Match(all, std::size_t(at), all.size(), RE2::UNANCHORED, &found, 1) && !found.empty();) {
        const qsizetype start = found.data() - all.data();
        kept += text.mid(at, start - at) + QByteArray(std::ranges::count(found, '\n'), '\n');
        at = start + qsizetype(found.size());
    }
    return kept + text.mid(at);
}

/// A pasted excerpt or a failed command cannot show that something is absent.
bool isReliable(const Artifact &artifact)
{
    return artifact.answered() && isWhole(artifact) && artifact.exitCode == 0 && artifact.note != PastedNote;
}

/// Most nodes have the same files and values, so each is parsed and filtered once.
class StateReader {
public:
    explicit StateReader(const KnowledgeBase &knowledge) : m_knowledge(knowledge) { }

    /// Adds one item of one node to `into`.
    void read(const StateItem &item, const NodeRecord &record, const Artifact *artifact,
              const QVector<const Fact *> &facts, NodeState &into);

private:
    ObjectGroup &open(const QString &key, ObjectGroup group, const SourceRef &start);
    bool add(ObjectGroup &group, const QString &name, const QString &value);
    void addSetting(const QString &key, const FileSetting &setting);
    void addFacts(const QVector<const Fact *> &facts);
    void addFile(const Part &file, const QString &owner, const SourceRef &start);
    void addFiles(const Artifact &artifact);
    void moveToCopies();
    void addObjects(const Artifact &artifact);
    void forEachValue(const Part &part, const std::function<void(const FileSetting &)> &take);
    void addLines(const Artifact &artifact);
    void addLogged(const Artifact &artifact);
    void addEarlier(const Artifact &artifact);
    const RE2 &compiled(const QString &pattern);

    const KnowledgeBase &m_knowledge;
    const StateItem *m_item = nullptr;
    const Distribution *m_distribution = nullptr;
    NodeState *m_node = nullptr;
    qsizetype m_values = 0; ///< of this item on this node
    qsizetype m_text = 0;
    QHash<QString, bool> m_isSecret;
    QHash<std::pair<QString, QByteArray>, std::optional<FileSettings>> m_files;
    std::map<QString, RE2> m_patterns;
};

const RE2 &StateReader::compiled(const QString &pattern)
{
    return m_patterns.try_emplace(pattern, pattern.toStdString(), RE2::Quiet).first->second;
}

ObjectGroup &StateReader::open(const QString &key, ObjectGroup group, const SourceRef &start)
{
    group.item = m_item->id;
    m_node->sources.insert(key, {start, {}});
    return *m_node->snapshot.groups.insert(key, group);
}

bool StateReader::add(ObjectGroup &group, const QString &name, const QString &value)
{
    if (name.size() > kMaxLength || ++m_values > kMaxValuesPerItem) {
        group.isComplete = false;
        group.isCut = true;
        return false;
    }
    group.values.insert(name, abridged(value));
    return true;
}

/// The output was filtered line by line, but a setting joins a value with a key from another line.
void StateReader::addSetting(const QString &key, const FileSetting &setting)
{
    const auto isSecret = [this](const QString &text) {
        const auto known = m_isSecret.constFind(text);
        return known != m_isSecret.cend() ? *known : *m_isSecret.insert(text, withoutSecrets(text) != text);
    };
    ObjectGroup &group = m_node->snapshot.groups[key];
    const bool hasSecret =
        isSecret(setting.name) || (setting.value != u"\"\"" && isSecret(setting.name + u'=' + setting.value));
    if (hasSecret && !setting.value.contains(u"withheld")) {
        QStringList lines = group.text.split(u'\n');
        const bool isOnItsLine =
            !isSecret(setting.name) && lines.value(setting.line - 1).contains(setting.value);
        if (isOnItsLine) {
            lines[setting.line - 1].replace(setting.value, u"withheld"_s);
        }
        group.text = isOnItsLine ? lines.join(u'\n') : QString();
    }
    if (hasSecret && isSecret(setting.name)) {
        group.isComplete = false;
    } else if (add(group, setting.name, hasSecret ? u"withheld"_s : setting.value)) {
        m_node->sources[key].lines.insert(setting.name, setting.line);
    }
}

void StateReader::addFacts(const QVector<const Fact *> &facts)
{
    const StateItem &item = *m_item;
    const QStringList globs =
        mapped(item.subjects, [&](const QString &each) { return m_distribution->filled(each); });
    for (const Fact *fact : facts) {
        const QString value = fact->key == item.fact ? displayValue(fact->value) : QString();
        const bool isOpen = m_node->sources.contains(item.id);
        if (value.isEmpty() || (globs.isEmpty() ? isOpen : !anyGlobMatches(globs, fact->subject))) {
            continue;
        }
        if (!isOpen) {
            open(item.id, {item.kind, {}, globs.isEmpty() ? QString() : item.name, {}, false}, fact->source);
        }
        const QString name = globs.isEmpty() ? item.name : fact->subject;
        addSetting(item.id, {name, value});
        m_node->sources[item.id].facts.insert(name, fact->source);
    }
}

/// A new, deleted or unreadable file is one change, not one for each of its settings.
void StateReader::addFile(const Part &file, const QString &owner, const SourceRef &start)
{
    ObjectGroup &listing = m_node->snapshot.groups[m_item->id];
    if ((m_text += file.text.size()) > kMaxTextPerItem || file.text.size() > kMaxFileBytes) {
        listing.isComplete = false;
        listing.isCut = true;
        return;
    }
    const std::pair content(file.name, file.text);
    if (!m_files.contains(content)) {
        m_files.insert(content, settingsOfText(formatOfFile(file.name, file.text), file.text));
    }
    const auto settings = m_files.value(content);
    const bool isWithheld = file.text.startsWith("[not read: "); // see show() in collect/script/prologue.sh
    addSetting(m_item->id, {file.name, settings || isWithheld ? kPresent : kInvalid, start.firstLine});
    if (isWithheld || !m_node->snapshot.groups.value(m_item->id).values.contains(file.name)) {
        return;
    }
    const QString key = groupKey(m_item->id, file.name);
    ObjectGroup &group =
        open(key, {ObjectKind::Setting, file.name, owner, {}, settings && settings->isComplete}, start);
    group.text = QString::fromUtf8(file.text);
    group.isCut = settings && !settings->isComplete;
    for (const FileSetting &each : settings ? settings->all : QVector<FileSetting>()) {
        addSetting(key, each);
    }
}

void StateReader::addFiles(const Artifact &artifact)
{
    open(m_item->id, {ObjectKind::File, {}, {}, {}, true}, {artifact.node, artifact.probe, {}, 1, 1});
    for (Part file : filesOf(artifact)) {
        if (!m_item->unless.isEmpty()) {
            file.text = withoutMatches(file.text, compiled(m_item->unless));
        }
        addFile(file, m_item->name.isEmpty() ? file.name.section(u'/', -1).remove(u".yaml"_s) : m_item->name,
                {artifact.node, artifact.probe, file.name, file.firstLine, file.firstLine});
    }
}

/// Copies are references, not state.
void StateReader::moveToCopies()
{
    m_node->snapshot.groups.removeIf([this](const ObjectGroups::iterator &group) {
        if (group->item != m_item->id) {
            return false;
        }
        for (const auto &[pattern, original] : m_item->copies.asKeyValueRange()) {
            if (std::string path; group->isComplete
                && RE2::Extract(group->in.toStdString(), compiled(pattern),
                                m_distribution->filled(original).toStdString(), &path)) {
                m_node->copies.append({QString::fromStdString(path), *group});
            }
        }
        return true;
    });
}

void StateReader::addObjects(const Artifact &artifact)
{
    const StateItem &item = *m_item;
    const kube::StoredList list = kube::storedList(artifact.output, item.object, kMaxObjectsPerKind);
    if (!list.isComplete && list.lines.isEmpty()) {
        return;
    }
    open(item.id, {ObjectKind::ApiObject, {}, {}, {}, list.isComplete},
         {artifact.node, artifact.probe, {}, 1, 1})
        .isCut = !list.isComplete;
    for (const auto &[number, line] : list.lines) {
        const Json object = parseJson(line).value_or(Json());
        const QString name = nameOfObject(object);
        const SourceRef source{artifact.node, artifact.probe, {}, number, number};
        const Json fields = fieldsOfObject(object, item.fields);
        const QMap<QString, QString> values = valuesOfFields(fields);
        if (item.kind == ObjectKind::Setting) {
            addFile({name, values.value(item.fields.first()).toUtf8()}, item.name, source);
            m_node->sources[groupKey(item.id, name)].lines.clear();
        } else if (add(m_node->snapshot.groups[item.id], name, kPresent)) {
            m_node->sources[item.id].lines.insert(name, number);
            ObjectGroup &group =
                open(groupKey(item.id, name), {ObjectKind::ApiField, name, name, {}, true}, source);
            group.text = QString::fromUtf8(compactJson(fields));
            for (const auto &[field, value] : values.asKeyValueRange()) {
                add(group, field, value);
            }
        }
    }
}

void StateReader::forEachValue(const Part &part, const std::function<void(const FileSetting &)> &take)
{
    const StateItem &item = *m_item;
    const RE2 &pattern = compiled(item.pattern);
    QStringList headings(item.heading.size() / 2);
    int number = 0;
    for (const QByteArray &bytes : part.text.split('\n')) {
        const std::string line = bytes.toStdString();
        for (qsizetype level = 0; level < headings.size(); ++level) {
            if (std::string heading; RE2::Extract(line, compiled(item.heading.at(2 * level)),
                                                  item.heading.at(2 * level + 1).toStdString(), &heading)) {
                headings[level] = QString::fromStdString(heading);
            }
        }
        std::string name;
        std::string value;
        const bool matches = pattern.NumberOfCapturingGroups() > 1
            ? RE2::PartialMatch(line, pattern, &name, &value)
            : RE2::PartialMatch(line, pattern, &name);
        const std::string prefix = matches ? headings.join(QString()).toStdString() : std::string();
        if (++number;
            matches && (item.unless.isEmpty() || !RE2::PartialMatch(prefix + line, compiled(item.unless)))) {
            take({QString::fromStdString(prefix + name).simplified(),
                  value.empty() ? QString(kPresent) : QString::fromStdString(value).simplified(), number});
        }
    }
}

void StateReader::addLines(const Artifact &artifact)
{
    const StateItem &item = *m_item;
    const QVector<Part> parts = partsOf(artifact);
    const Part *found = findBy(parts, item.section, &Part::name);
    if (!found && !item.isEmptyIfAbsent) {
        return;
    }
    const Part part = found ? *found : Part();
    ObjectGroup &group = open(item.id, {item.kind, {}, item.name, {}, true},
                              {artifact.node, artifact.probe, part.name, part.firstLine, part.firstLine});
    forEachValue(part, [&](const FileSetting &each) {
        // Two rules can match the same packets, and two routes can differ only in their metric.
        const QString earlier = group.values.value(each.name, each.value);
        if (add(group, each.name,
                earlier == each.value ? earlier : QString(earlier + u", "_s + each.value))) {
            m_node->sources[item.id].lines.insert(each.name, each.line);
        }
    });
    if (const Part *saved = item.atBoot.isEmpty() ? nullptr : findBy(parts, item.atBoot, &Part::name)) {
        ObjectGroup &next = m_node->atBoot[item.id] = {item.kind, {}, item.name, {}, false, item.id};
        forEachValue(*saved, [&](const FileSetting &each) { add(next, each.name, each.value); });
    }
}

/// The last line about a name counts. Its time is the first word that is one.
void StateReader::addLogged(const Artifact &artifact)
{
    const QVector<Part> parts = partsOf(artifact);
    const Part *log = findBy(parts, m_item->section, &Part::name);
    if (!log || !isReliable(artifact)) {
        return;
    }
    const QStringList lines = QString::fromUtf8(log->text).split(u'\n');
    EarlierState earlier{{}, {m_item->kind, m_item->name, {}, {}, false}};
    forEachValue(*log, [&](const FileSetting &each) {
        add(earlier.settings, each.name, each.value);
        for (const QString &word : lines.value(each.line - 1).split(u' ')) {
            if (const auto time = parseTimestamp(word)) {
                earlier.changedAt.insert(each.name, QDateTime::fromMSecsSinceEpoch(*time, kUtc));
                break;
            }
        }
    });
    for (const QString &item : earlier.settings.values.isEmpty() ? QStringList() : m_item->earlierOf) {
        earlier.original = item;
        m_node->copies.append(earlier);
    }
}

void StateReader::addEarlier(const Artifact &artifact)
{
    if (m_item->object.isEmpty()) {
        addLogged(artifact);
        return;
    }
    const kube::StoredList revisions = kube::storedList(artifact.output, m_item->object, kMaxRevisions);
    for (const QString &item : m_item->earlierOf) {
        m_node->copies += workingRevisions(revisions, m_node->snapshot.groups, item);
    }
}

void StateReader::read(const StateItem &item, const NodeRecord &record, const Artifact *artifact,
                       const QVector<const Fact *> &facts, NodeState &into)
{
    m_item = &item;
    m_distribution = &m_knowledge.distribution(record.distribution);
    m_node = &into;
    m_values = m_text = 0;
    const bool hasFiles = item.pattern.isEmpty() && item.object.isEmpty();
    if (!item.fact.isEmpty()) {
        addFacts(facts);
    } else if (artifact && !item.earlierOf.isEmpty()) {
        addEarlier(*artifact);
    } else if (artifact && !item.object.isEmpty()) {
        addObjects(*artifact); // each list says whether it is complete
    } else if (artifact && artifact->state == ArtifactState::NotApplicable && hasFiles
               && !item.isClusterWide) {
        addFiles({}); // its last file is gone
    } else if (artifact && isReliable(*artifact)) {
        hasFiles ? addFiles(*artifact) : addLines(*artifact);
    }
    if (!item.copies.isEmpty()) {
        moveToCopies();
    } else if (item.hasTimes) {
        into.modified = into.snapshot.groups.take(item.id);
    }
}

void addUnusualLines(const Artifact *artifact, NodeState &into)
{
    for (const Part &file : artifact &&isReliable(*artifact) ? filesOf(*artifact) : QVector<Part>()) {
        into.unusualLines.insert(file.name, QString::fromUtf8(file.text).split(u'\n'));
    }
}

} // namespace

SourceRef GroupSource::of(const QString &name) const
{
    if (facts.contains(name) || !lines.contains(name)) {
        return facts.value(name);
    }
    SourceRef source = start;
    source.firstLine = source.lastLine = start.firstLine + lines.value(name) - 1;
    return source;
}

QString groupKey(const QString &item, const QString &file)
{
    return item + u' ' + file;
}

NodeSnapshot identityOf(const NodeRecord &record)
{
    const Node &node = record.node;
    return {node.id,
            node.name.isEmpty() ? node.endpoint.host : node.name,
            Health::Unknown,
            {},
            record.connection.hostKeySha256};
}

ClusterState readClusterState(const Case &source, const QVector<Fact> &facts, const KnowledgeBase &knowledge)
{
    const QStringList keys = mapped(knowledge.state(), &StateItem::fact);
    const QSet<QString> wanted(keys.cbegin(), keys.cend());
    QHash<QString, QVector<const Fact *>> factsByNode;
    for (const Fact &fact : facts) {
        if (wanted.contains(fact.key)) {
            factsByNode[fact.source.node].append(&fact);
        }
    }
    QHash<std::pair<QString, QString>, const Artifact *> outputs; // Case::artifact() searches all of them
    for (const Artifact &artifact : source.artifacts) {
        outputs.insert({artifact.node, artifact.probe}, &artifact);
    }
    // Revisions need the workloads that they belong to.
    auto items = mapped(knowledge.state(), [](const StateItem &each) { return &each; });
    std::ranges::stable_partition(items, [](const StateItem *each) { return each->earlierOf.isEmpty(); });
    StateReader reader(knowledge);
    ClusterState state;
    QSet<const StateItem *> readForCluster;
    for (const NodeRecord &record : source.nodes) {
        const Node &node = record.node;
        NodeState &own = state.nodes.emplace_back();
        own.snapshot = identityOf(record);
        own.role = node.role;
        own.distribution = state.objects.distribution = &knowledge.distribution(record.distribution);
        for (const StateItem *item : std::as_const(items)) {
            if (readForCluster.contains(item)) {
                continue;
            }
            addUnusualLines(outputs.value({node.id, item->unusualIn}), own);
            const qsizetype copies = state.objects.copies.size();
            reader.read(*item, record, outputs.value({node.id, item->probe}), factsByNode.value(node.id),
                        item->isClusterWide ? state.objects : own);
            if (state.objects.copies.size() > copies
                || (item->copies.isEmpty() && state.objects.sources.contains(item->id))) {
                readForCluster.insert(item);
            }
        }
    }
    return state;
}

} // namespace gordian
