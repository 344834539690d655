// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shared/noderows.h"

#include "shared/labels.h"
#include "shared/language.h"
#include "shared/summary.h"

#include "session/investigation.h"

#include <QCoreApplication>

namespace gordian::ui {

namespace {

QString address(const Node &node)
{
    if (node.via == Via::Local) {
        return QCoreApplication::translate("NodeRows", "this computer");
    }
    if (node.via == Via::Offline) {
        return QCoreApplication::translate("NodeRows", "from a file or text");
    }
    return safeText(node.endpoint.display());
}

/// In two or three words; Phrases::failure() has the sentence.
QString failureLabel(ConnectLayer layer)
{
    switch (layer) {
    case ConnectLayer::Config:
        return QCoreApplication::translate("NodeRows", "invalid ssh config");
    case ConnectLayer::Name:
        return QCoreApplication::translate("NodeRows", "host not found");
    case ConnectLayer::TcpRefused:
        return QCoreApplication::translate("NodeRows", "connection refused");
    case ConnectLayer::TcpUnreachable:
        return QCoreApplication::translate("NodeRows", "no route");
    case ConnectLayer::TcpTimedOut:
        return QCoreApplication::translate("NodeRows", "no response");
    case ConnectLayer::NoResponse:
        return QCoreApplication::translate("NodeRows", "too slow");
    case ConnectLayer::Banner:
        return QCoreApplication::translate("NodeRows", "no SSH server");
    case ConnectLayer::KeyExchange:
        return QCoreApplication::translate("NodeRows", "algorithm mismatch");
    case ConnectLayer::HostKeyUnknown:
    case ConnectLayer::HostKeyRevoked:
        return QCoreApplication::translate("NodeRows", "host key not trusted");
    case ConnectLayer::HostKeyChanged:
        return QCoreApplication::translate("NodeRows", "host key changed");
    case ConnectLayer::Authentication:
        return QCoreApplication::translate("NodeRows", "login failed");
    case ConnectLayer::Jump:
        return QCoreApplication::translate("NodeRows", "jump host refused");
    case ConnectLayer::Command:
        return QCoreApplication::translate("NodeRows", "command failed");
    case ConnectLayer::Shell:
        return QCoreApplication::translate("NodeRows", "no usable shell");
    case ConnectLayer::Sudo:
        return QCoreApplication::translate("NodeRows", "sudo denied");
    case ConnectLayer::DiskFull:
        return QCoreApplication::translate("NodeRows", "disk full");
    case ConnectLayer::LinkLost:
        return QCoreApplication::translate("NodeRows", "connection lost");
    case ConnectLayer::OutputTooLarge:
        return QCoreApplication::translate("NodeRows", "output too large");
    case ConnectLayer::Cancelled:
        return QCoreApplication::translate("NodeRows", "stopped");
    case ConnectLayer::Internal:
        break;
    }
    return QCoreApplication::translate("NodeRows", "internal error");
}

QString stateText(const NodeRecord &record, const NodeProgress &progress, const QSet<QString> &stopped,
                  const Language &language)
{
    if (progress.waitsForUser) {
        return QCoreApplication::translate("NodeRows", "needs input");
    }
    if (record.node.via == Via::Offline) {
        return {};
    }
    if (record.failure) {
        return commandToApprove(*record.failure).isEmpty()
            ? failureLabel(record.failure->layer)
            : QCoreApplication::translate("NodeRows", "needs input");
    }
    if (!record.node.blockedBy.isEmpty()) {
        return QCoreApplication::translate("NodeRows", "skipped");
    }
    if (record.state == ConnectState::Running && progress.isSlow) {
        return QCoreApplication::translate("NodeRows", "slow, still waiting");
    }
    if (record.state == ConnectState::Running && progress.probesDone > 0) {
        return QCoreApplication::translate("NodeRows", "%n command(s) run", nullptr, progress.probesDone);
    }
    if (record.state == ConnectState::Closed) {
        return stopped.contains(record.node.id) ? failureLabel(ConnectLayer::Cancelled)
                                                : QCoreApplication::translate("NodeRows", "diagnosed");
    }
    return language.phrases().connectState(record.state);
}

} // namespace

QVector<NodeRow> nodeRows(const Investigation &investigation, const Language &language)
{
    QVector<NodeRow> rows;
    const auto &records = investigation.currentCase().nodes;
    rows.reserve(records.size());
    const QHash<QString, Health> healths = nodeHealths(investigation.diagnosis());
    const QSet<QString> stopped = stoppedNodes(investigation.currentCase());
    for (const NodeRecord &record : records) {
        const NodeProgress progress = investigation.progress(record.node.id);
        NodeRow row;
        row.id = record.node.id;
        row.name = safeText(nodeName(investigation.currentCase(), record.node.id));
        row.address = address(record.node);
        row.state = stateText(record, progress, stopped, language);
        row.health = healths.value(record.node.id, Health::Unknown);
        row.connection = record.state;
        row.waitsForUser = progress.waitsForUser;
        row.done = progress.probesDone;
        row.total = progress.probesTotal;
        if (record.failure) {
            row.detail = safeText(language.phrases().failure(*record.failure).title);
            row.mayRetry = record.node.via != Via::Offline;
        }
        rows.append(row);
    }
    return rows;
}

} // namespace gordian::ui
