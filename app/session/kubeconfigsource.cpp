// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "session/kubeconfigsource.h"

#include "core/json.h"
#include "core/text/shellquote.h"
#include "guard/secretartifact.h"
#include "guard/secretfilter.h"
#include "kube/analysis.h"
#include "kube/containers.h"
#include "kube/kinds.h"

#include <QDeadlineTimer>
#include <QDir>
#include <QProcess>
#include <QRegularExpression>
#include <QStandardPaths>
#include <QThreadPool>
#include <QUrl>
#include <QtConcurrent/QtConcurrentMap>

#include <algorithm>

namespace gordian {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr int kMaxPages = 1000;
constexpr int kParallelRequests = 4;
constexpr qsizetype kMaxReplyBytes = 256 * 1024 * 1024;

class Kubectl {
public:
    Kubectl(QString program, QStringList options)
        : m_program(std::move(program)),
          m_options(std::move(options))
    {
    }

    /// What it prints. Errors: Malformed, with its own error as the detail.
    Result<QByteArray> output(const QStringList &arguments,
                              const std::function<void(const QString &)> &onPrompt = {}) const;
    Result<Json> run(const QStringList &arguments) const
    {
        return output(arguments).and_then([](const QByteArray &text) { return parseJsonObject(text); });
    }
    Result<QByteArray> get(const QString &path,
                           const std::function<void(const QString &)> &onPrompt = {}) const
    {
        return output(
            {u"get"_s, u"--raw="_s + path, onPrompt ? u"--request-timeout=5m"_s : u"--request-timeout=30s"_s},
            onPrompt);
    }

private:
    QString m_program;
    QStringList m_options;
};

Result<QByteArray> Kubectl::output(const QStringList &arguments,
                                   const std::function<void(const QString &)> &onPrompt) const
{
    QProcess process;
    onPrompt ? process.setInputChannelMode(QProcess::ForwardedInputChannel)
             : process.setStandardInputFile(QProcess::nullDevice());
    process.start(m_program, m_options + arguments);
    QString said;
    const QDeadlineTimer end(onPrompt ? 5min : 1min);
    while (process.state() != QProcess::NotRunning && !process.waitForFinished(1000)) {
        const QString more = QString::fromUtf8(process.readAllStandardError());
        said += more;
        if (onPrompt && !more.isEmpty()) {
            onPrompt(more.trimmed());
        }
        if (end.hasExpired() || process.bytesAvailable() > kMaxReplyBytes) {
            process.kill();
        }
    }
    said = kube::errorIn(said + QString::fromUtf8(process.readAllStandardError()));
    if (process.error() != QProcess::FailedToStart && process.exitStatus() == QProcess::NormalExit
        && process.exitCode() == 0) {
        return process.readAllStandardOutput();
    }
    return failure(ErrorCode::Malformed, said.isEmpty() ? process.errorString() : said);
}

bool isOwnKubeconfig(const QString &file)
{
    const QStringList own = qEnvironmentVariable("KUBECONFIG").split(QDir::listSeparator())
        + QStringList{QDir::home().filePath(u".kube/config"_s)};
    return file.isEmpty()
        || std::ranges::any_of(own, [&](const QString &each) { return QFileInfo(each) == QFileInfo(file); });
}

/// What a login as this user runs, or sends from a file to a server that the kubeconfig's author chose.
/// https://kubernetes.io/docs/reference/config-api/kubeconfig.v1/#AuthInfo
QString localAccessOf(const Json &user)
{
    QStringList words;
    for (const Json &variable : kube::listOf(user, "exec.env")) {
        words += textAt(variable, "name") + u'=' + textAt(variable, "value");
    }
    words += QStringList{kube::textOf(user, "exec.command")} + textsAt(valueAt(user, "exec"), "args");
    const Json &provider = kube::at(user, "auth-provider.config");
    words +=
        QStringList{textAt(provider, "cmd-path"), textAt(provider, "cmd-args"), textAt(user, "tokenFile")};
    words.removeAll(QString());
    return shellLine(words);
}

/// Appends the list's objects to `lines`, page by page, and then the line that ends it. Returns why it
/// failed.
std::optional<kube::ListError> readList(const Kubectl &kubectl, const kube::Kind &kind, const QString &space,
                                        QByteArray &lines)
{
    QString token;
    for (int page = 0; page < kMaxPages; ++page) {
        const auto reply = kubectl.get(kind.listPath(space) + u"&continue="_s
                                       + QString::fromLatin1(QUrl::toPercentEncoding(token)));
        if (!reply) {
            return kube::ListError{reply.error().detail};
        }
        const Json list = parseJsonObject(*reply).value_or(Json());
        if (!list.contains("items")) {
            // Anything but a web page or a message may be part of a list, with the secrets of its objects.
            const bool isPage = reply->trimmed().startsWith('<');
            return kube::ListError{
                kube::errorIn(isPage ? QString::fromUtf8(*reply) : textAt(list, "message")), true};
        }
        for (const Json &item : itemsAt(list, "items")) {
            lines += kube::storedLine(item, kind);
        }
        token = kube::textOf(list, "metadata.continue");
        if (token.isEmpty()) {
            lines += kube::listLine(kind, space, true);
            return std::nullopt;
        }
    }
    return kube::ListError{{}, true};
}

/// An account that may not list the whole cluster can often list its own namespace.
QByteArray objectsOf(const Kubectl &kubectl, const kube::Kind &kind, const QString &ownSpace)
{
    QByteArray lines;
    const auto error = readList(kubectl, kind, {}, lines);
    if (!error) {
        return lines;
    }
    if (kind.isNamespaced && error->message.contains(u"(Forbidden)")) {
        std::ignore = readList(kubectl, kind, ownSpace, lines);
    }
    return lines + kube::listLine(kind, {}, false, *error);
}

Result<void> logIn(const Kubectl &kubectl, const KubeconfigRequest &request, const Json &config)
{
    static const QRegularExpression rejected(
        u"Unauthorized|must be logged in|credentials|refresh token|bad certificate|expired certificate"_s);
    const auto first = [&](const char *list) {
        return itemsAt(config, list).empty() ? Json() : itemsAt(config, list).front();
    };
    const Json user = valueAt(first("users"), "user");
    const QString access = localAccessOf(user);
    if (!access.isEmpty() && !isOwnKubeconfig(request.kubeconfig)
        && !request.approvedCommands.contains(access)) {
        return failure(ErrorCode::CredentialNotApproved, access, {{u"path"_s, request.kubeconfig}});
    }
    // Alone, so that a plugin asks once. The later requests use what it cached.
    const auto reply = kubectl.get(u"/api"_s, user.contains("exec") ? request.onPrompt : nullptr);
    if (reply || reply.error().detail.contains(u"(Forbidden)")) {
        return {};
    }
    const QString &said = reply.error().detail;
    return said.contains(rejected)
        ? failure(ErrorCode::LoginFailed, said, {{u"path"_s, textAt(config, "current-context")}})
        : failure(ErrorCode::ApiUnreachable, said,
                  {{u"path"_s, shellLine({QUrl(kube::textOf(first("clusters"), "cluster.server")).host()})}});
}

kube::Ref focusOf(const KubeconfigRequest &request, const QString &ownSpace)
{
    const kube::Kind *kind = kube::kindNamed(request.object.section(u'/', 0, 0));
    return kind ? kube::Ref{QLatin1String(kind->name), kind->isNamespaced ? ownSpace : QString(),
                            request.object.section(u'/', 1)}
                : kube::Ref{u"Namespace"_s, {}, request.space};
}

Artifact artifactOf(const QString &probe, const QString &command, const QByteArray &output)
{
    Artifact artifact;
    artifact.node = u"api"_s;
    artifact.probe = probe;
    artifact.command = command;
    artifact.state = ArtifactState::Collected;
    artifact.output = output;
    artifact.outputBytes = output.size();
    artifact.collectedAt = QDateTime::currentDateTimeUtc();
    return artifact;
}

/// One pod of each of the workloads that fail for a reason that only their log has. It may be forbidden.
Artifact logsOf(const Kubectl &kubectl, QVector<kube::Failure> failures, QThreadPool &pool)
{
    constexpr qsizetype kMaxLogs = 12;
    failures.removeIf([](const kube::Failure &each) {
        return !kube::isExplainedByLog(each.problem.type) || !kube::isObjectName(each.problem.container);
    });
    std::ranges::stable_sort(failures, std::greater(),
                             [](const kube::Failure &each) { return each.pods.size(); });
    failures = failures.mid(0, kMaxLogs);
    const QString path = u"/api/v1/namespaces/%1/pods/%2/log?container=%3&tailLines=40&limitBytes=32768"_s;
    const auto texts =
        QtConcurrent::blockingMapped<QByteArrayList>(&pool, failures, [&](const kube::Failure &each) {
            const kube::Object &pod = *each.pods.first();
            // A container that is in a crash loop has often just started again.
            const bool hasRestarted =
                each.problem.type == kube::ProblemType::Crashing && kube::statusOf(pod) == u"Running";
            const QString request = path.arg(pod.ref.space, pod.ref.name, each.problem.container)
                + (hasRestarted ? u"&previous=true"_s : QString());
            const QByteArray text =
                kubectl.output({u"get"_s, u"--raw="_s + request, u"--request-timeout=5s"_s}).value_or("");
            return text.isEmpty() || text.endsWith('\n') ? text : QByteArray(text + '\n');
        });
    Artifact logs = artifactOf(kPodLogsProbe,
                               u"kubectl get --raw "_s + shellQuoted(path.arg(u"NAMESPACE", u"POD", u"NAME")),
                               texts.join());
    for (qsizetype i = 0, offset = 0; i < texts.size(); offset += texts.at(i++).size()) {
        logs.sections.append(
            {failures.at(i).pods.first()->ref.path() + u"/current"_s, offset, texts.at(i).size()});
    }
    return logs;
}

Result<Case> collect(const Kubectl &kubectl, ApiSource source, const kube::Ref &focus,
                     const QString &ownSpace)
{
    QThreadPool pool;
    pool.setMaxThreadCount(kParallelRequests);
    QVector<const kube::Kind *> kinds;
    QStringList commands;
    for (const kube::Kind &kind : kube::kinds()) {
        kinds.append(&kind);
        commands.append(u"kubectl get --raw "_s + shellQuoted(kind.listPath({})));
    }
    const auto lists = QtConcurrent::blockingMapped<QByteArrayList>(
        &pool, kinds, [&](const kube::Kind *kind) { return objectsOf(kubectl, *kind, ownSpace); });
    const Artifact artifact = artifactOf(kObjectsProbe, commands.join(u'\n'), lists.join());
    const kube::Store store(artifact.output, artifact.collectedAt, true);
    if (!focus.isNull() && !store.find(focus)
        && store.listing(focus.kind, focus.space) == kube::Listing::Complete) {
        return failure(ErrorCode::ObjectNotFound, {}, {{u"path"_s, focus.text()}});
    }
    Case result = newCase(source.context);
    NodeRecord &record = result.nodes.emplace_back();
    record.node.id = artifact.node;
    record.node.name = source.context;
    record.node.via = Via::Offline;
    record.node.origin = NodeOrigin::Kubeconfig;
    record.state = ConnectState::Closed;
    source.focus = focus.text();
    record.api = source;
    result.put(withoutSecrets(artifact));
    if (const Artifact logs = logsOf(kubectl, kube::analyze(store, focus).failures, pool);
        !logs.output.isEmpty()) {
        result.put(withoutSecrets(logs));
    }
    return result;
}

} // namespace

bool namesApiObject(const QString &word)
{
    return kube::kindNamed(word.section(u'/', 0, 0)) && kube::isObjectName(word.section(u'/', 1));
}

QVector<KubeconfigContext> ownContexts()
{
    const QString program = QStandardPaths::findExecutable(u"kubectl"_s);
    const Json config = program.isEmpty()
        ? Json()
        : Kubectl(program, {}).run({u"config"_s, u"view"_s, u"--output=json"_s}).value_or(Json());
    QHash<QString, QString> servers;
    for (const Json &cluster : itemsAt(config, "clusters")) {
        servers.insert(textAt(cluster, "name"), QUrl(kube::textOf(cluster, "cluster.server")).host());
    }
    QVector<KubeconfigContext> contexts;
    for (const Json &context : itemsAt(config, "contexts")) {
        const QString name = textAt(context, "name");
        contexts.insert(name == textAt(config, "current-context") ? 0 : contexts.size(),
                        {name, servers.value(kube::textOf(context, "context.cluster"))});
    }
    return contexts;
}

Result<Case> caseFromKubeconfig(const KubeconfigRequest &request)
{
    const QString program = QStandardPaths::findExecutable(u"kubectl"_s);
    if (program.isEmpty()) {
        return failure(ErrorCode::KubectlMissing);
    }
    ApiSource source{request.context,
                     request.kubeconfig.isEmpty() ? QString()
                                                  : QFileInfo(request.kubeconfig).absoluteFilePath(),
                     {}};
    // It runs no plugin, and prints no credentials.
    const auto config = Kubectl(program, source.kubectlOptions())
                            .run({u"config"_s, u"view"_s, u"--minify"_s, u"--output=json"_s});
    if (!config || itemsAt(*config, "contexts").empty()) {
        return failure(ErrorCode::NoContext, config ? QString() : config.error().detail);
    }
    const Json &context = itemsAt(*config, "contexts").front();
    source.context = textAt(context, "name");
    const QString named =
        request.space.isEmpty() ? kube::textOf(context, "context.namespace") : request.space;
    const QString ownSpace = named.isEmpty() ? u"default"_s : named;
    if (!kube::isObjectName(ownSpace)) {
        return failure(ErrorCode::ObjectNotFound, {}, {{u"path"_s, u"Namespace "_s + ownSpace}});
    }
    const Kubectl kubectl(program, source.kubectlOptions());
    return logIn(kubectl, request, *config).and_then([&] {
        return collect(kubectl, source, focusOf(request, ownSpace), ownSpace);
    });
}

} // namespace gordian
