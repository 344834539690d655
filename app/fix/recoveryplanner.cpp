// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fix/recoveryplanner.h"

#include "fix/requiredpaths.h"
#include "fix/sshportcheck.h"

#include <QFileInfo>

namespace gordian {

namespace {
constexpr int kInspectionSeconds = 90;
constexpr quint16 kSshPort = 22;
} // namespace

RecoveryPlanner::RecoveryPlanner(QVector<NodeShell *> shells, RecoveryRequest request, Plan draft)
    : m_shells(std::move(shells)),
      m_request(std::move(request)),
      m_plan(std::move(draft))
{
    if (const QString path = m_request.options.value(kDownloadOption); !path.isEmpty()) {
        const QFileInfo file(path);
        m_plan.recovery.download = file.absoluteFilePath();
        if (file.exists()) {
            m_plan.refusals.append({RefusalReason::FileAlreadyExists, -1, file.absoluteFilePath()});
        } else if (!QFileInfo(file.absolutePath()).isDir()) {
            m_plan.refusals.append({RefusalReason::NoSuchFile, -1, file.absolutePath()});
        }
    }
    if (const QString path = m_request.options.value(kUploadOption); !path.isEmpty()) {
        const QFileInfo file(path);
        m_plan.recovery.upload = file.absoluteFilePath();
        if (!file.isFile() || !file.isReadable()) {
            m_plan.refusals.append({RefusalReason::NoSuchFile, -1, file.absoluteFilePath()});
        }
    }
}

void RecoveryPlanner::start()
{
    for (int node = 0; node < m_shells.size(); ++node) {
        ask(node, "gr_tools", {}, [this, node](const QString &missing) {
            if (!missing.isEmpty()) {
                refuse(node,
                       missing.endsWith(u"root") ? RefusalReason::NotRoot : RefusalReason::MissingProgram,
                       missing);
            }
        });
        ask(node, "gr_owner", {}, [this, node](const QString &owner) {
            if (m_request.abandoned.contains(owner)) {
                m_plan.recovery.abandoned.append(owner);
                m_plan.recovery.abandoned.sort();
            } else if (!owner.isEmpty()) {
                refuse(node, RefusalReason::Busy, owner);
            }
        });
    }
}

void RecoveryPlanner::ask(int node, const QByteArray &function, const QByteArrayList &arguments,
                          const std::function<void(const QString &)> &take)
{
    ++m_pendingCalls;
    m_shells.at(node)->ask(
        this, function, arguments, kInspectionSeconds, [this, node, function, take](const AgentReply &reply) {
            const QString output = QString::fromUtf8(reply.output).trimmed();
            if (reply.exitCode == AgentExit::kInsecurePath) {
                refuse(node, RefusalReason::Exposed, output);
            } else if (reply.exitCode != 0 && function == "gr_ask") {
                refuse(node, RefusalReason::CheckFailed,
                       QStringLiteral("%1 (exit code %2)")
                           .arg(output.section(u'\n', -1), QString::number(reply.exitCode)));
            } else {
                take(output);
            }
            if (--m_pendingCalls == 0) {
                inspect();
            }
        });
}

void RecoveryPlanner::inspect()
{
    const RecoveryRule &rule = m_request.rule;
    const RecoveryCluster cluster(rule, m_request.options, m_request.nodes);
    if (!m_plan.isAllowed()) {
        emit planned(m_plan);
        return;
    }
    if (m_round == rule.inspections.size()) {
        dialAndComplete();
        return;
    }
    const QString &inspection = rule.inspections.at(m_round++);
    for (int node = 0; node < m_shells.size(); ++node) {
        const QString shell =
            m_request.nodes.at(node).distribution.filled(rule.script) + cluster.command(inspection, node);
        ask(node, "gr_ask", {QByteArray::number(kInspectionSeconds), shell.toUtf8(), neededBy(shell)},
            [this, node](const QString &output) {
                if (const auto labels = parseLabels(output.toUtf8())) {
                    m_request.nodes[node].labels.insert(*labels);
                } else {
                    refuse(node, RefusalReason::CheckFailed, output);
                }
            });
    }
}

/// In a partition, the workstation may reach what the nodes cannot.
void RecoveryPlanner::dialAndComplete()
{
    const auto complete = [this] {
        emit planned(RecoveryCluster(m_request.rule, m_request.options, m_request.nodes).complete(m_plan));
    };
    for (LabeledNode &each : m_request.nodes) {
        if (const QStringList hosts = each.labels.value(kDialLabel).split(u','); hosts.size() > 1) {
            const auto take = [&each, complete](const QStringList &answered) {
                each.labels.insert(kAnsweredLabel, answered.join(u','));
                complete();
            };
            new SshPortCheck(hosts.first(), hosts.mid(1), kSshPort, take, this);
            return;
        }
    }
    complete();
}

void RecoveryPlanner::refuse(int node, RefusalReason reason, const QString &detail)
{
    constexpr qsizetype kMaxDetail = 1'000;
    m_plan.refusals.append(
        {reason, -1,
         QStringLiteral("%1 (%2)").arg(detail.left(kMaxDetail), m_request.nodes.at(node).node.name)});
}

} // namespace gordian
