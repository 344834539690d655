// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "state/nodestate.h"

#include "core/completeness.h"
#include "core/lists.h"
#include "core/text/glob.h"
#include "guard/secretfilter.h"
#include "knowledge/knowledgebase.h"
#include "state/configfile.h"

#include <QCryptographicHash>

#include <re2/re2.h>

#include <map>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

// Snapshots are kept, so a node must not be able to make them large.
constexpr qsizetype kMaxLength = 500;
constexpr qsizetype kMaxValuesPerNode = 4000;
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

struct TextPart {
    QString name;
    QByteArray text;
    int firstLine = 1;
};

QVector<TextPart> partsOf(const Artifact &artifact)
{
    if (artifact.sections.isEmpty()) {
        return {{{}, artifact.output}};
    }
    return mapped(artifact.sections, [&](const Section &each) {
        return TextPart{each.name, artifact.output.mid(each.offset, each.length),
                        artifact.lineAt(each.offset)};
    });
}

/// `systemctl cat` prints the files of a unit as one text, each after a comment with its path.
QVector<TextPart> filesOf(const Artifact &artifact)
{
    QVector<TextPart> files;
    for (const TextPart &part : partsOf(artifact)) {
        files += part.name.startsWith(u'/') ? QVector{part} : QVector<TextPart>();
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

/// Most nodes have the same files and values, so each is parsed and filtered once.
class StateReader {
public:
    NodeState read(const Case &source, const NodeRecord &record, const QVector<const Fact *> &facts,
                   const KnowledgeBase &knowledge);

private:
    void open(const QString &key, const ObjectGroup &group, const SourceRef &start);
    void add(const QString &key, const FileSetting &setting);
    void addFacts(const StateItem &item, const QVector<const Fact *> &facts,
                  const Distribution &distribution);
    void addFiles(const StateItem &item, const Artifact &artifact);
    void addLines(const StateItem &item, const Artifact &artifact);
    const RE2 &compiled(const QString &pattern);

    NodeState m_node;
    qsizetype m_room = 0;
    QHash<QString, bool> m_isSecret;
    QHash<std::pair<QString, QByteArray>, std::optional<FileSettings>> m_files;
    std::map<QString, RE2> m_patterns;
};

const RE2 &StateReader::compiled(const QString &pattern)
{
    return m_patterns.try_emplace(pattern, pattern.toStdString(), RE2::Quiet).first->second;
}

void StateReader::open(const QString &key, const ObjectGroup &group, const SourceRef &start)
{
    m_node.snapshot.groups.insert(key, group);
    m_node.sources.insert(key, {start, {}});
}

void StateReader::add(const QString &key, const FileSetting &setting)
{
    const auto isSecret = [this](const QString &text) {
        const auto known = m_isSecret.constFind(text);
        return known != m_isSecret.cend() ? *known : *m_isSecret.insert(text, withoutSecrets(text) != text);
    };
    ObjectGroup &group = m_node.snapshot.groups[key];
    const QString line = setting.name + u'=' + setting.value;
    if (setting.name.size() > kMaxLength || --m_room < 0 || (isSecret(line) && isSecret(setting.name))) {
        group.isComplete = false;
        return;
    }
    group.values.insert(setting.name, isSecret(line) ? u"withheld"_s : abridged(setting.value));
    m_node.sources[key].lines.insert(setting.name, setting.line);
}

void StateReader::addFacts(const StateItem &item, const QVector<const Fact *> &facts,
                           const Distribution &distribution)
{
    const QStringList globs =
        mapped(item.subjects, [&](const QString &each) { return distribution.filled(each); });
    for (const Fact *fact : facts) {
        const QString value = fact->key == item.fact ? displayValue(fact->value) : QString();
        const bool isOpen = m_node.sources.contains(item.id);
        if (value.isEmpty() || (globs.isEmpty() ? isOpen : !anyGlobMatches(globs, fact->subject))) {
            continue;
        }
        if (!isOpen) {
            open(item.id, {item.kind, {}, globs.isEmpty() ? QString() : item.name, {}, false}, fact->source);
        }
        const int line = fact->source.firstLine - m_node.sources.value(item.id).start.firstLine + 1;
        add(item.id, {globs.isEmpty() ? item.name : fact->subject, value, line});
    }
}

/// A new or a deleted file is one change, not one for each of its settings.
void StateReader::addFiles(const StateItem &item, const Artifact &artifact)
{
    open(item.id, {ObjectKind::File, {}, {}, {}, true}, {artifact.node, artifact.probe, {}, 1, 1});
    for (const TextPart &file : filesOf(artifact)) {
        if (m_room <= 0 || file.name.size() > kMaxLength || file.text.size() > kMaxFileBytes) {
            m_node.snapshot.groups[item.id].isComplete = false;
            continue;
        }
        const std::pair content(file.name, file.text);
        if (!m_files.contains(content)) {
            m_files.insert(content, settingsOfFile(file.name, file.text));
        }
        const auto settings = m_files.value(content);
        add(item.id, {file.name, settings ? u"present"_s : u"invalid"_s, file.firstLine});
        if (settings) {
            const QString key = item.id + u' ' + file.name;
            const QString owner =
                item.name.isEmpty() ? file.name.section(u'/', -1).remove(u".yaml"_s) : item.name;
            open(key, {ObjectKind::Setting, file.name, owner, {}, settings->isComplete},
                 {artifact.node, artifact.probe, file.name, file.firstLine, file.firstLine});
            for (const FileSetting &each : settings->all) {
                add(key, each);
            }
        }
    }
}

void StateReader::addLines(const StateItem &item, const Artifact &artifact)
{
    const QVector<TextPart> parts = partsOf(artifact);
    const TextPart empty; // a probe leaves out the section of a program that is not in use
    const TextPart *found = findBy(parts, item.section, &TextPart::name);
    const TextPart *part = found ? found : &empty;
    open(item.id, {item.kind, {}, item.name, {}, true},
         {artifact.node, artifact.probe, part->name, part->firstLine, part->firstLine});
    const RE2 &pattern = compiled(item.pattern);
    int number = 0;
    for (const QByteArray &bytes : part->text.split('\n')) {
        const std::string line = bytes.toStdString();
        std::string name;
        std::string value;
        const bool matches = pattern.NumberOfCapturingGroups() > 1
            ? RE2::PartialMatch(line, pattern, &name, &value)
            : RE2::PartialMatch(line, pattern, &name);
        if (++number; matches && (item.unless.isEmpty() || !RE2::PartialMatch(line, compiled(item.unless)))) {
            add(item.id,
                {QString::fromStdString(name).simplified(),
                 value.empty() ? u"present"_s : QString::fromStdString(value), number});
        }
    }
}

NodeState StateReader::read(const Case &source, const NodeRecord &record, const QVector<const Fact *> &facts,
                            const KnowledgeBase &knowledge)
{
    m_room = kMaxValuesPerNode;
    for (const StateItem &item : knowledge.state()) {
        const Artifact *artifact =
            item.probe.isEmpty() ? nullptr : source.artifact(record.node.id, item.probe);
        if (!item.fact.isEmpty()) {
            addFacts(item, facts, knowledge.distribution(record.distribution));
        } else if (artifact && artifact->state == ArtifactState::NotApplicable && item.pattern.isEmpty()) {
            addFiles(item, {}); // its last file is gone
        } else if (artifact && artifact->answered() && isWhole(*artifact) && artifact->exitCode == 0
                   && artifact->note != PastedNote) {
            item.pattern.isEmpty() ? addFiles(item, *artifact) : addLines(item, *artifact);
        }
    }
    return std::exchange(m_node, {});
}

} // namespace

SourceRef GroupSource::of(const QString &name) const
{
    if (!lines.contains(name)) {
        return {};
    }
    SourceRef source = start;
    source.firstLine = source.lastLine = start.firstLine + lines.value(name) - 1;
    return source;
}

QVector<NodeState> readNodeStates(const Case &source, const Diagnosis &diagnosis,
                                  const KnowledgeBase &knowledge)
{
    const QStringList keys = mapped(knowledge.state(), &StateItem::fact);
    const QSet<QString> wanted(keys.cbegin(), keys.cend());
    QHash<QString, QVector<const Fact *>> facts;
    for (const Fact &fact : diagnosis.facts) {
        if (wanted.contains(fact.key)) {
            facts[fact.source.node].append(&fact);
        }
    }
    QHash<QString, Case> outputs; // Case::artifact() searches all of them
    for (const Artifact &artifact : source.artifacts) {
        outputs[artifact.node].artifacts.append(artifact);
    }
    StateReader reader;
    return mapped(source.nodes, [&](const NodeRecord &record) {
        return reader.read(outputs.value(record.node.id), record, facts.value(record.node.id), knowledge);
    });
}

} // namespace gordian
