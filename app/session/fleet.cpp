// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "session/fleet.h"

#include "guard/secretfilter.h"
#include "session/textsource.h"

#include <QDir>
#include <QThreadPool>
#include <QtConcurrentMap>

#include <algorithm>

namespace gordian {

namespace {

/// The reason follows the first line.
TranscribedNode unreached(const QString &path, const QByteArray &text)
{
    constexpr qsizetype kMaxReasonLength = 400;
    TranscribedNode result;
    Node &node = result.record.node;
    node.id = node.name = QFileInfo(path).completeBaseName();
    node.via = Via::Offline;
    node.origin = NodeOrigin::Recorded;
    result.record.state = ConnectState::Failed;
    result.record.failure = failureOf(
        ConnectLayer::TcpUnreachable,
        withoutSecrets(QString::fromUtf8(text.mid(text.indexOf('\n'), kMaxReasonLength))).simplified());
    result.record.failure->hop.host = node.name;
    return result;
}

} // namespace

bool containsTranscript(const QString &path)
{
    TextSource source(path);
    const auto block = source.open().and_then([&] { return source.next(); });
    return block && isTranscript(*block);
}

QStringList expandFleetPaths(const QStringList &paths)
{
    QStringList opened;
    for (const QString &path : paths) {
        const QFileInfoList within = QFileInfo(path).isDir()
            ? QDir(path).entryInfoList(QDir::Files | QDir::Dirs | QDir::NoDotAndDotDot | QDir::NoSymLinks,
                                       QDir::Name)
            : QFileInfoList();
        const auto isTranscribed = [](const QFileInfo &each) {
            return each.isFile() && containsTranscript(each.filePath());
        };
        if (std::ranges::none_of(within, isTranscribed)) {
            opened.append(path);
            continue;
        }
        for (const QFileInfo &each : within) {
            opened.append(each.filePath());
        }
    }
    return opened;
}

Result<QVector<TranscribedNode>> readTranscripts(const QStringList &paths, const KnowledgeBase &knowledge)
{
    const auto readOne = [&](const QString &path) {
        TextSource source(path);
        return source.open().and_then([&] { return source.rest(); }).and_then([&](const QByteArray &text) {
            auto node = readTranscript(text, knowledge.probes(), knowledge.distributions());
            return node || paths.size() == 1 ? node : unreached(path, text);
        });
    };
    // Not the global pool: this may run on its only thread and would deadlock.
    QThreadPool readers;
    QVector<TranscribedNode> nodes;
    for (const Result<TranscribedNode> &read : QtConcurrent::blockingMapped(&readers, paths, readOne)) {
        if (!read) {
            return std::unexpected(read.error());
        }
        nodes.append(*read);
    }
    return nodes;
}

} // namespace gordian
