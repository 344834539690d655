// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Builds a plan for a fix: inspects the node (read-only), computes the new contents of every file, and lists
// reasons to refuse. Owned by the caller; on its thread; uses a NodeShell that outlives it.

#include "fix/nodeshell.h"
#include "fix/plan.h"

#include <QHash>
#include <QObject>

#include <functional>

namespace gordian {

class Planner : public QObject {
    Q_OBJECT

public:
    /// `draft` has the fix, node, cause and prediction; the rest is discovered.
    Planner(NodeShell &shell, Plan draft, QObject *parent = nullptr);

    /// For the actions that read a file on another node. By node ID.
    void setOtherShells(const QHash<QString, NodeShell *> &shells) { m_otherShells = shells; }

    /// Emits planned(), unless the shell is lost.
    void start();

signals:
    void planned(const gordian::Plan &plan);

private:
    void queryOwner();
    void lookAt(int index);
    void fetchText(int index);
    void previewCopy(int index, const AgentReply &source);
    void previewCommand(int index);
    void resolveApiItem(int index);
    void inspectFile(int index);
    void handleFileInfo(int index, const AgentReply &reply);
    void planFile(int index);
    void handleText(int index, const AgentReply &reply);
    void planEdit(int index, const QByteArray &before);
    void queryPatched(int index);
    void planMoveAside(int index);
    void guardSettings(int index, const QByteArray &before, const QByteArray &after);
    const PlannedAction *earlierEdit(int index, const QString &path) const;
    void inspectTouched(int index, QStringList left);
    void inspectApiObject(int index);
    void listTargets(int index);
    void inspectCommand(int index);
    void queryPriorState(int index);
    void runPrecondition(int index);
    void checkRequiredPaths(int action, const QStringList &commands, const std::function<void()> &then);
    bool isExposed(const AgentReply &reply, int action);
    void refuse(RefusalReason refusalReason, int action, const QString &detail);
    void refuseEdit(int action, const QString &object, const Error &error);
    void finish();
    PlannedAction &at(int index) { return m_plan.actions[index]; }

    NodeShell &m_shell;
    QHash<QString, NodeShell *> m_otherShells;
    Plan m_plan;
};

} // namespace gordian
