// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "support/casefixture.h"
#include "core/json.h"
#include "guard/secretartifact.h"
#include "kube/extractor.h"
#include "support/sourcetree.h"

#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QFileInfo>
#include <QHash>

#include <algorithm>

namespace gordian::test {

namespace {

/// Rules must work on output as filtered on the node. Cached: most fixtures share a base.
Artifact filtered(Artifact artifact)
{
    thread_local QHash<QByteArray, Artifact> cache;
    QByteArray key = artifact.output;
    for (const Section &section : std::as_const(artifact.sections)) {
        key += '\0' + section.name.toUtf8() + '\0' + QByteArray::number(section.offset);
    }
    const Artifact &known = cache.contains(key) ? cache[key] : *cache.insert(key, withoutSecrets(artifact));
    artifact.output = known.output;
    artifact.outputBytes = known.outputBytes;
    artifact.sections = known.sections;
    return artifact;
}

constexpr int kMaxBaseDepth = 8;
const auto kDefaultTime = QStringLiteral("2024-03-16T12:00:00Z");

/// "upgrade 1.35", or "planning fix=ID etcd-restart /a/changed/path".
PlannedChange plannedChangeOf(QStringList words)
{
    PlannedChange change{words.takeFirst(), {}};
    for (const QString &word : std::as_const(words)) {
        if (!change.isFixRun()) {
            change.version = word;
        } else if (word.contains(u'=')) {
            (word.startsWith(u"fix=") ? change.fix : change.recovery) = word.section(u'=', 1);
        } else {
            (word.startsWith(u'/') ? change.paths : change.disruptions).append(word);
        }
    }
    return change;
}

class FixtureReader {
public:
    explicit FixtureReader(QString path, int depth) : m_path(std::move(path)), m_depth(depth) { }

    Result<Case> read()
    {
        QFile file(m_path);
        if (!file.open(QIODevice::ReadOnly)) {
            return failure(ErrorCode::FileNotReadable, m_path);
        }
        return read(file.readAll(), 0);
    }

    /// `number`: count of lines in the file before `text`.
    Result<Case> read(const QByteArray &text, int number)
    {
        m_time = QDateTime::fromString(kDefaultTime, Qt::ISODate);
        for (qsizetype at = 0; at < text.size();) {
            const qsizetype newline = text.indexOf('\n', at);
            const qsizetype end = newline < 0 ? text.size() : newline;
            const QByteArray line = text.mid(at, end - at);
            ++number;
            if (line.startsWith("=== ")) {
                if (const QString mistake = directive(QString::fromUtf8(line.mid(4)).trimmed());
                    !mistake.isEmpty()) {
                    return failure(ErrorCode::Malformed,
                                   QStringLiteral("%1:%2: %3").arg(m_path).arg(number).arg(mistake));
                }
            } else if (m_artifact) {
                m_artifact->output += line + '\n';
            }
            at = end + 1;
        }
        finishProbe();
        m_case.createdAt = m_time;
        return m_case;
    }

private:
    QString directive(const QString &line)
    {
        const QString word = line.section(QLatin1Char(' '), 0, 0);
        const QString rest = line.section(QLatin1Char(' '), 1).trimmed();
        if (word == QLatin1String("section")) {
            return section(rest);
        }
        if (word == QLatin1String("file")) {
            return file(rest);
        }
        if (word == QLatin1String("incomplete") && m_artifact) {
            m_artifact->addOmission(rest.startsWith(u"limit") ? Omission::Kind::Limit
                                                              : Omission::Kind::Failure,
                                    rest.section(u' ', 1));
            return {};
        }
        finishProbe();
        if (word == QLatin1String("base")) {
            return base(rest);
        }
        if (word == QLatin1String("node")) {
            setNode(rest);
            return {};
        }
        if (word == QLatin1String("collected")) {
            m_time = QDateTime::fromString(rest, Qt::ISODate).toUTC();
            return m_time.isValid() ? QString() : QStringLiteral("invalid timestamp: ") + rest;
        }
        if (word == QLatin1String("probe")) {
            return probe(rest);
        }
        if (word == QLatin1String("objects")) {
            m_hasManifests = true;
            const auto purpose =
                node().change.isValid() ? kube::Purpose::Preflight : kube::Purpose::Diagnosis;
            return probe(rest.isEmpty() ? kube::collections()[std::size_t(purpose)].probe : rest);
        }
        if (word == QLatin1String("drop")) {
            m_case.artifacts.removeIf(
                [&](const Artifact &a) { return a.node == node().node.id && a.probe == rest; });
            return {};
        }
        if (word == QLatin1String("clock")) {
            node().clockOffsetMs = rest.toLongLong();
            return {};
        }
        if (word == QLatin1String("before")) {
            node().change = plannedChangeOf(rest.split(u' '));
            node().isChangeTarget = true;
            return {};
        }
        if (word == QLatin1String("distribution")) {
            node().distribution = rest;
            return {};
        }
        if (word == QLatin1String("unreachable")) {
            node().state = ConnectState::Failed;
            node().failure = ConnectFailure{};
            return {};
        }
        return QStringLiteral("unknown directive: ") + word;
    }

    NodeRecord &node()
    {
        if (m_node.isEmpty()) {
            setNode(QStringLiteral("cp1 control-plane"));
        }
        return *m_case.node(m_node);
    }

    void setNode(const QString &rest)
    {
        m_node = rest.section(QLatin1Char(' '), 0, 0);
        if (!m_case.node(m_node)) {
            NodeRecord record;
            record.node.id = m_node;
            record.node.name = m_node;
            record.node.origin = NodeOrigin::Recorded;
            record.state = ConnectState::Closed;
            record.privilege = Privilege::Root;
            m_case.nodes.append(record);
        }
        const QString role = rest.section(QLatin1Char(' '), 1).trimmed();
        m_case.node(m_node)->node.role = role == QLatin1String("control-plane") ? NodeRole::ControlPlane
            : role == QLatin1String("worker")                                   ? NodeRole::Worker
                                                                                : NodeRole::Unknown;
    }

    QString base(const QString &relative)
    {
        if (m_depth >= kMaxBaseDepth) {
            return QStringLiteral("circular base reference");
        }
        // A thousand fixtures share a few bases.
        thread_local QHash<QString, Case> bases;
        const QString path = placeOf(relative);
        if (!bases.contains(path)) {
            const auto read = FixtureReader(path, m_depth + 1).read();
            if (!read) {
                return read.error().detail;
            }
            bases.insert(path, *read);
        }
        m_case = bases.value(path);
        m_node = m_case.nodes.isEmpty() ? QString() : m_case.nodes.first().node.id;
        return {};
    }

    /// A sibling file, "CAUSE/FILE", or the name of a shared base node.
    QString placeOf(const QString &name) const
    {
        const QString beside = QFileInfo(m_path).dir().filePath(name);
        if (QFile::exists(beside)) {
            return beside;
        }
        return name.contains(QLatin1Char('/')) ? causeDirectory(name.section(QLatin1Char('/'), 0, 0))
                + QLatin1Char('/') + name.section(QLatin1Char('/'), 1)
                                               : inSources("tests/data/base/%1.case").arg(name);
    }

    QString probe(const QString &rest)
    {
        static const QHash<QString, ArtifactState> states{
            {QStringLiteral("collected"), ArtifactState::Collected},
            {QStringLiteral("timed-out"), ArtifactState::TimedOut},
            {QStringLiteral("command-missing"), ArtifactState::CommandMissing},
            {QStringLiteral("not-applicable"), ArtifactState::NotApplicable},
            {QStringLiteral("not-permitted"), ArtifactState::NotPermitted},
            {QStringLiteral("not-collected"), ArtifactState::NotCollected}};
        const QStringList words = rest.split(QLatin1Char(' '), Qt::SkipEmptyParts);
        Artifact result;
        result.node = node().node.id;
        result.probe = words.value(0);
        result.command = result.probe;
        result.state = ArtifactState::Collected;
        result.collectedAt = m_time;
        for (qsizetype i = 1; i + 1 < words.size(); i += 2) {
            const QString &value = words.at(i + 1);
            if (words.at(i) == QLatin1String("exit")) {
                result.exitCode = value.toInt();
            } else if (words.at(i) == QLatin1String("note")) {
                result.note = value;
            } else if (words.at(i) == QLatin1String("state") && states.contains(value)) {
                result.state = states.value(value);
            } else {
                return QStringLiteral("not understood: %1 %2").arg(words.at(i), value);
            }
        }
        m_artifact = result;
        return words.isEmpty() ? QStringLiteral("missing probe ID") : QString();
    }

    QString section(const QString &name)
    {
        if (!m_artifact) {
            return QStringLiteral("a section before any probe");
        }
        endSection();
        m_artifact->sections.append({name, m_artifact->output.size(), 0});
        return {};
    }

    QString file(const QString &relative)
    {
        QFile recorded(inSources("tests/data/") + relative);
        if (!m_artifact || !recorded.open(QIODevice::ReadOnly)) {
            return QStringLiteral("cannot read ") + recorded.fileName();
        }
        m_artifact->output += recorded.readAll();
        return {};
    }

    void endSection()
    {
        if (m_artifact && !m_artifact->sections.isEmpty()) {
            Section &last = m_artifact->sections.last();
            last.length = m_artifact->output.size() - last.offset;
        }
    }

    void finishProbe()
    {
        if (m_artifact) {
            endSection();
            if (const Artifact *earlier = m_case.artifact(m_artifact->node, m_artifact->probe);
                std::exchange(m_hasManifests, false)) {
                const auto purpose = *kube::purposeOf(m_artifact->probe);
                m_artifact->output =
                    (earlier ? earlier->output : QByteArray()) + storedManifests(m_artifact->output, purpose);
            }
            m_artifact->outputBytes = m_artifact->output.size();
            m_case.put(filtered(*m_artifact));
            m_artifact.reset();
        }
    }

    QString m_path;
    int m_depth = 0;
    Case m_case;
    QString m_node;
    QDateTime m_time;
    std::optional<Artifact> m_artifact;
    bool m_hasManifests = false; ///< in its output
};

} // namespace

QByteArray storedManifests(const QByteArray &yaml, kube::Purpose purpose)
{
    QByteArray lines;
    const Json manifests = kube::jsonOfYaml(yaml);
    for (const Json &each : jsonItems(manifests)) {
        const kube::Kind *kind = kube::keptKindNamed(textAt(each, "kind"), purpose);
        lines += kind ? kube::storedLine(each, *kind) : QByteArray();
    }
    for (const kube::Kind &kind : kube::kinds(purpose)) {
        lines += kube::listLine(kind, {}, !manifests.empty());
    }
    return lines;
}

QStringList caseFiles(const QString &pattern)
{
    QStringList found;
    QDirIterator all(inSources("plugins"), {pattern}, QDir::Files, QDirIterator::Subdirectories);
    while (all.hasNext()) {
        found.append(all.next());
    }
    found.sort();
    return found;
}

QString causeDirectory(const QString &cause)
{
    const QDir plugins(inSources("plugins"));
    for (const QString &plugin : plugins.entryList(QDir::Dirs | QDir::NoDotAndDotDot)) {
        const QString directory = plugins.filePath(plugin + QStringLiteral("/causes/") + cause);
        if (QFile::exists(directory)) {
            return directory;
        }
    }
    return {};
}

Result<Case> readCaseFixture(const QString &path)
{
    return FixtureReader(path, 0).read();
}

Result<Case> parseCaseFixture(const QByteArray &text)
{
    return FixtureReader(QStringLiteral("text"), 0).read(text, 0);
}

Result<QVector<CheckFixture>> readCheckFixtures(const QString &path)
{
    static const QByteArray opening = QByteArrayLiteral("=== case ");
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly)) {
        return failure(ErrorCode::FileNotReadable, path);
    }
    QByteArrayList parts{QByteArray()};
    QByteArrayList lines = file.readAll().split('\n');
    if (lines.last().isEmpty()) {
        lines.removeLast(); // the trailing newline does not start another line
    }
    for (const QByteArray &line : std::as_const(lines)) {
        if (line.startsWith(opening)) {
            parts.append(QByteArray());
        }
        parts.last() += line + '\n';
    }
    const QByteArray common = parts.takeFirst();
    int number = 1;
    QVector<CheckFixture> fixtures;
    for (const QByteArray &part : std::as_const(parts)) {
        const qsizetype end = part.indexOf('\n');
        const QString heading = QString::fromUtf8(part.mid(opening.size(), end - opening.size())).trimmed();
        const auto read = FixtureReader(path, 0).read(common + part.mid(end + 1), number);
        if (!read) {
            return std::unexpected<Error>(read.error());
        }
        number += int(part.count('\n'));
        fixtures.append(
            {heading.section(QLatin1Char(' '), 1).trimmed(), heading.section(QLatin1Char(' '), 0, 0), *read});
    }
    return fixtures;
}

} // namespace gordian::test
