// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "progress/commandspanel.h"

#include "knowledge/knowledgebase.h"
#include "shared/labels.h"
#include "shared/rowtable.h"

#include <QScrollBar>

namespace gordian::ui {

CommandsPanel::CommandsPanel(QWidget *parent) : Panel(parent), m_table(new RowTable(this))
{
    m_table->setObjectName(QStringLiteral("collectCommands"));
    m_table->setColumnWidths({0, 22, 23, 8, 11});
    m_table->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored); // nodes and missing data come first
    body()->addWidget(m_table);
}

void CommandsPanel::setCommands(const QString &nodeName, const QVector<const Artifact *> &commands,
                                const CaseFormatter &formatter)
{
    const Phrases &phrases = formatter.phrases();
    const QScrollBar *bar = m_table->verticalScrollBar();
    const bool isFollowing = m_table->model()->rowCount() > 0 && bar->value() == bar->maximum();
    setTitle(tr("Commands"), nodeName);
    m_table->setAccessibleName(tr("Commands run on %1").arg(nodeName));
    const QString none = QStringLiteral("—");
    QVector<QStringList> rows;
    for (const Artifact *command : commands) {
        const Artifact &artifact = *command;
        const Probe *probe = formatter.input().knowledge.probe(artifact.probe);
        const bool hasFailed = artifact.state == ArtifactState::Collected && artifact.exitCode != 0;
        const QStringList cells{safeText(formatter.probeTitle(artifact.probe)),
                                probe ? formatter.componentName(probe->component) : none,
                                hasFailed ? tr("exit code %1").arg(artifact.exitCode)
                                          : phrases.artifactState(artifact.state),
                                artifact.milliseconds > 0 ? phrases.duration(artifact.milliseconds) : none,
                                !artifact.output.isEmpty() ? phrases.bytes(artifact.output.size()) : none};
        rows.append(cells);
    }
    m_table->updateTexts({tr("Command"), tr("Component"), tr("Result"), tr("Time"), tr("Output")}, rows);
    if (isFollowing) {
        m_table->scrollToBottom();
    }
}

} // namespace gordian::ui
