// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "import/hosttexts.h"

#include <QHash>
#include <QMap>
#include <QRegularExpression>
#include <QSet>

#include <algorithm>
#include <optional>

namespace gordian {

namespace {

constexpr qsizetype kLinePrefixLength = 200; // line prefix that holds the host name

/// "worker-02", "node1.example", "10.0.0.5", "master": not a version, binary or file.
bool isHostLike(const QString &word)
{
    static const QRegularExpression form(QStringLiteral(
        R"(^(?:\d{1,3}(?:\.\d{1,3}){3}|(?:master|worker|server|agent|node|control-?plane)|(?!v\d)[A-Za-z][A-Za-z0-9.\-]*\d[A-Za-z0-9.\-]*)$)"));
    static const QStringList programs{
        QStringLiteral("k3s"),  QStringLiteral("k8s"),  QStringLiteral("k0s"),     QStringLiteral("rke2"),
        QStringLiteral("ipv4"), QStringLiteral("ipv6"), QStringLiteral("microk8s")};
    return form.match(word).hasMatch() && !programs.contains(word.toLower());
}

struct Line {
    qsizetype begin = 0;
    qsizetype end = 0; ///< past its line feed
    HostText::HostSource by = HostText::HostSource::Nowhere;
    QString host;
    bool opens = false; ///< starts a new output: earlier lines do not apply
};

/// journalctl's short and short-iso forms.
QString journalHost(const QString &line)
{
    static const QRegularExpression record(QStringLiteral(
        R"(^(?:[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d(?:\.\d+)?|\d{4}-\d\d-\d\dT[\d:.+\-Z]+) (?!(?i:info|warn|warning|error|debug|fatal|trace|notice|stdout|stderr) )([A-Za-z0-9][A-Za-z0-9.\-]{0,62}) [\w.@\-()]+(?:\[\d+\])?: )"));
    const bool mayBe = !line.isEmpty() && (line.at(0).isUpper() || line.at(0).isDigit());
    const auto hit = mayBe ? record.match(line) : QRegularExpressionMatch();
    return hit.hasMatch() ? hit.captured(1) : QString();
}

QString promptHost(const QString &line)
{
    static const QRegularExpression prompt(
        QStringLiteral(R"(^[\[(]?[a-z_][\w\-]*@([A-Za-z0-9][A-Za-z0-9\-]{0,62})[: ][^\s]*[#$\]])"));
    const auto hit = line.left(kLinePrefixLength).contains(QLatin1Char('@')) ? prompt.match(line)
                                                                             : QRegularExpressionMatch();
    return hit.hasMatch() ? hit.captured(1) : QString();
}

/// "w1 | CHANGED | rc=0 >>" from Ansible; "===== w1 =====", "# w1" and "--- node: w1 ---" from user loops.
QString headingHost(const QString &line)
{
    static const QRegularExpression ansible(
        QStringLiteral(R"(^(\S+) \| (?:CHANGED|SUCCESS|FAILED|UNREACHABLE)!?\b.*(?:>>|=>))"));
    static const QRegularExpression heading(
        QStringLiteral(
            R"(^(?:[=#*+~>]{2,80} *|-{3,80} *|# +)(?:(?:host|node|on|from|server)[: ] *)?([A-Za-z0-9][\w.\-]*) *:? *[=#*+~<\-]*$)"),
        QRegularExpression::CaseInsensitiveOption);
    if (const auto hit = ansible.match(line); hit.hasMatch()) {
        return hit.captured(1);
    }
    const bool mayBe = !line.isEmpty() && line.size() < kLinePrefixLength && !line.at(0).isLetterOrNumber();
    const auto hit = mayBe ? heading.match(line) : QRegularExpressionMatch();
    return hit.hasMatch() && isHostLike(hit.captured(1)) ? hit.captured(1) : QString();
}

/// The status of another unit, or another table.
bool startsNewOutput(const QString &line)
{
    static const QRegularExpression form(QStringLiteral(
        R"(^(?:\s{0,2}\S{1,4} \S+\.(?:service|socket|timer) - |Unit \S+ could not be found|[A-Z][A-Z\-]+(?: {2,}[A-Z][A-Z \-()]*){2,}$))"));
    return form.match(line).hasMatch();
}

Line lineAt(const QByteArray &text, qsizetype begin)
{
    const qsizetype feed = text.indexOf('\n', begin);
    Line line{begin, feed < 0 ? text.size() : feed + 1, HostText::HostSource::Nowhere, {}, false};
    const QString start =
        QString::fromUtf8(text.constData() + begin, std::min(line.end - begin, kLinePrefixLength)).trimmed();
    if (line.host = journalHost(start); !line.host.isEmpty()) {
        line.by = HostText::HostSource::Journal;
    } else if (line.host = promptHost(start); !line.host.isEmpty()) {
        line.by = HostText::HostSource::Prompt;
        line.opens = true;
    } else if (line.host = headingHost(start); !line.host.isEmpty()) {
        line.by = HostText::HostSource::Heading;
        line.opens = true;
    } else {
        line.opens = startsNewOutput(start);
    }
    return line;
}

QVector<Line> linesOf(const QByteArray &text)
{
    QVector<Line> lines;
    for (qsizetype at = 0; at < text.size(); at = lines.constLast().end) {
        lines.append(lineAt(text, at));
    }
    // One heading is a title.
    QSet<QString> headings;
    for (const Line &line : std::as_const(lines)) {
        if (line.by == HostText::HostSource::Heading) {
            headings.insert(line.host);
        }
    }
    for (Line &line : lines) {
        if (line.by == HostText::HostSource::Heading && headings.size() < 2) {
            line = {line.begin, line.end, HostText::HostSource::Nowhere, {}, false};
        }
    }
    return lines;
}

/// Lines above an output's first journal line belong to the same host; otherwise the last prompt or heading
/// decides.
void inferRemainingHosts(QVector<Line> &lines)
{
    Line speaker;
    for (qsizetype begin = 0; begin < lines.size();) {
        qsizetype end = begin + 1;
        while (end < lines.size() && !lines.at(end).opens) {
            ++end;
        }
        if (lines.at(begin).by == HostText::HostSource::Prompt
            || lines.at(begin).by == HostText::HostSource::Heading) {
            speaker = lines.at(begin);
        }
        const auto record = std::find_if(lines.cbegin() + begin, lines.cbegin() + end, [](const Line &line) {
            return line.by == HostText::HostSource::Journal;
        });
        Line known =
            record != lines.cbegin() + end && speaker.by != HostText::HostSource::Heading ? *record : speaker;
        for (qsizetype i = begin; i < end; ++i) {
            Line &line = lines[i];
            if (line.by == HostText::HostSource::Journal && speaker.by != HostText::HostSource::Heading) {
                known = line;
            } else if (line.by != HostText::HostSource::Prompt) {
                line.by = known.by;
                line.host = known.host;
            }
        }
        begin = end;
    }
}

/// "w1: ...", "w2: ..." before every line, as pdsh and clush print.
std::optional<QVector<HostText>> withoutPrefixes(const QByteArray &text)
{
    constexpr int kMinLineCount = 3; // per host
    static const QRegularExpression prefix(QStringLiteral(R"(^([A-Za-z0-9][\w.\-]*): ?)"));
    QMap<QString, int> counts;
    QVector<HostText> found;
    for (qsizetype at = 0, end = 0; at < text.size(); at = end) {
        end = text.indexOf('\n', at) + 1;
        end = end == 0 ? text.size() : end;
        const QString start = QString::fromUtf8(text.constData() + at, std::min(end - at, kLinePrefixLength));
        if (start.trimmed().isEmpty()) {
            continue;
        }
        const auto hit = prefix.match(start);
        if (!hit.hasMatch() || !isHostLike(hit.captured(1))) {
            return std::nullopt;
        }
        const QString host = hit.captured(1);
        ++counts[host];
        if (found.isEmpty() || found.constLast().host != host) {
            found.append({host, HostText::HostSource::Heading, {}});
        }
        found.last().text +=
            text.mid(at + hit.captured().toUtf8().size(), end - at - hit.captured().toUtf8().size());
    }
    const bool enough = counts.size() > 1
        && std::all_of(counts.cbegin(), counts.cend(), [](int count) { return count >= kMinLineCount; });
    return enough ? std::optional(found) : std::nullopt;
}

/// Commands whose output is usually saved in a file of the same name.
bool isProgram(const QString &word)
{
    static const QStringList words =
        QStringLiteral(
            "sudo cat crictl ctr df dmesg docker free ip iptables journalctl journal kubeadm ls lsmod mount "
            "netstat ps ss sysctl systemctl timedatectl uname kubelet containerd crio k3s")
            .split(QLatin1Char(' '));
    return words.contains(word);
}

/// Words that occur in the names of such files.
bool isCommandWord(const QString &word)
{
    static const QStringList words = QStringLiteral("status show service unit log logs kube proxy scheduler "
                                                    "apiserver controller manager etcd describe get")
                                         .split(QLatin1Char(' '));
    return isProgram(word) || words.contains(word);
}

QString nameOf(const QString &path)
{
    return path.section(QLatin1Char('/'), -1);
}

QString directoryOf(const QString &path)
{
    return path.left(path.lastIndexOf(QLatin1Char('/')) + 1);
}

/// "systemctl_status_kubelet.txt", "df.txt", "kubelet.log": command output from a host. crashd replaces
/// non-alphanumerics with "_".
/// https://github.com/vmware-tanzu/crash-diagnostics/blob/main/starlark/capture.go
bool isOutput(const QString &name)
{
    static const QRegularExpression form(QStringLiteral(R"(^([A-Za-z0-9]+)(?:[_\-].*)?\.(?:txt|log|out)$)"));
    const auto hit = form.match(name);
    return hit.hasMatch() && isProgram(hit.captured(1));
}

/// "snap.microk8s.daemon-kubelite/", "containerd/": per-service directories of one host.
bool isServiceDirectory(const QString &directory)
{
    const QString name = nameOf(directory.chopped(1));
    return name.startsWith(QLatin1String("snap.")) || name.endsWith(QLatin1String(".service"))
        || isProgram(name);
}

/// Directories that map to a host's "/" or hold its command output; with trailing slash.
QSet<QString> hostDirectories(const QStringList &paths)
{
    // sos(1) keeps its commands' output beside copies of the host's files; so do others.
    static const QRegularExpression below(
        QStringLiteral("^(|.*?/)(?:sos_commands|sos_logs|etc|proc|run|usr/lib|var/lib|var/log)/"));
    QSet<QString> directories;
    for (const QString &path : paths) {
        if (const auto found = below.match(path); found.hasMatch()) {
            directories.insert(found.captured(1));
        } else if (const QString directory = directoryOf(path);
                   !directory.isEmpty() && isOutput(nameOf(path))) {
            directories.insert(isServiceDirectory(directory) ? directoryOf(directory.chopped(1)) : directory);
        }
    }
    return directories;
}

/// Directories of single-host collectors, regardless of the names inside: Rancher's logs collector and
/// `microk8s inspect`.
QSet<QString> collectorDirectories(const QStringList &paths)
{
    static const QRegularExpression sign(
        QStringLiteral(R"(^(|.*?/)(?:systeminfo/hostname|[\w.]+\.daemon-[\w-]+/journal\.log)$)"));
    QSet<QString> directories;
    for (const QString &path : paths) {
        if (const auto found = sign.match(path); found.hasMatch()) {
            directories.insert(found.captured(1));
        }
    }
    return directories;
}

/// The path's nearest ancestor.
std::optional<QString> ancestorDirectory(const QString &path, const QSet<QString> &directories)
{
    for (QString directory = directoryOf(path); !directory.isEmpty();
         directory = directoryOf(directory.chopped(1))) {
        if (directories.contains(directory)) {
            return directory;
        }
    }
    return directories.contains(QString()) ? std::optional(QString()) : std::nullopt;
}

struct NamedFile {
    QString host;
    QString rest; ///< name minus the host
};

/// "worker-02-systemctl-status-kubelet.txt", "journal-kubelet.worker-02.log"
NamedFile splitIntoParts(const QString &name)
{
    static const QRegularExpression mark(QStringLiteral(R"([_\-.])"));
    const QString stem = name.left(name.lastIndexOf(QLatin1Char('.')));
    const QStringList words = stem.split(mark);
    const auto lengthOf = [](const QStringList &some) { return some.join(QLatin1Char(' ')).size(); };
    const auto first = std::find_if(words.cbegin(), words.cend(), isCommandWord);
    if (first == words.cend()) {
        return {};
    }
    if (first != words.cbegin()) {
        const QString host = stem.left(lengthOf(words.first(first - words.cbegin())));
        return isHostLike(host) ? NamedFile{host, name.mid(host.size())} : NamedFile{};
    }
    const auto last = std::find_if(words.crbegin(), words.crend(), isCommandWord);
    const QString host = stem.right(lengthOf(words.last(last - words.crbegin())));
    return isHostLike(host) ? NamedFile{host, stem.chopped(host.size())} : NamedFile{};
}

/// The last component of a directory named by sos, crashd or a user; it identifies the host.
QString lastPart(const QString &directory)
{
    static const QRegularExpression address(QStringLiteral("^\\d+(?:_\\d+){3}$"));
    QString part = directory.section(QLatin1Char('/'), -1, -1, QString::SectionSkipEmpty);
    return address.match(part).hasMatch() ? part.replace(QLatin1Char('_'), QLatin1Char('.')) : part;
}

} // namespace

QString shortHostName(const QString &host)
{
    static const QRegularExpression address(QStringLiteral("^[\\d.]+$"));
    return address.match(host).hasMatch() ? host : host.section(QLatin1Char('.'), 0, 0).toLower();
}

QVector<HostText> splitByHost(const QByteArray &text)
{
    if (auto prefixed = withoutPrefixes(text)) {
        return *prefixed;
    }
    QVector<Line> lines = linesOf(text);
    inferRemainingHosts(lines);
    QVector<HostText> found;
    for (const Line &line : std::as_const(lines)) {
        if (found.isEmpty() || found.constLast().host != line.host || found.constLast().by != line.by) {
            found.append({line.host, line.by, {}});
        }
        found.last().text.append(text.constData() + line.begin, line.end - line.begin);
    }
    return found;
}

QVector<HostLocation> hostLocations(const QStringList &paths)
{
    const QSet<QString> directories = hostDirectories(paths);
    const QSet<QString> collected = collectorDirectories(paths);
    QHash<QString, QSet<QString>> hostsByRemainder;
    QVector<NamedFile> files;
    for (const QString &path : paths) {
        files.append(splitIntoParts(nameOf(path)));
        hostsByRemainder[files.constLast().rest].insert(files.constLast().host);
    }
    QVector<HostLocation> places;
    for (qsizetype i = 0; i < paths.size(); ++i) {
        const NamedFile &file = files.at(i);
        const auto directory = ancestorDirectory(paths.at(i), directories);
        // A file among a host's own logs belongs to that host, regardless of its name.
        const bool isCopied =
            directory && paths.at(i).sliced(directory->size()).startsWith(QLatin1String("var/"));
        if (const auto whole = ancestorDirectory(paths.at(i), collected)) {
            places.append({lastPart(*whole), *whole});
        } else if (!file.host.isEmpty() && !isCopied && hostsByRemainder.value(file.rest).size() > 1) {
            places.append({file.host, {}});
        } else {
            places.append(directory ? HostLocation{lastPart(*directory), *directory} : HostLocation{});
        }
    }
    return places;
}

} // namespace gordian
