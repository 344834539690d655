// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "progress/commandspanel.h"

#include "knowledge/knowledgebase.h"
#include "shared/labels.h"
#include "shared/rowtable.h"

#include <QScrollBar>
#include <QStandardItemModel>

namespace gordian::ui {

CommandsPanel::CommandsPanel(QWidget *parent)
    : Panel(parent),
      m_model(new QStandardItemModel(0, 5, this)),
      m_table(new RowTable(this))
{
    m_table->setObjectName(QStringLiteral("collectCommands"));
    m_table->setModel(m_model);
    m_table->setColumnWidths({0, 22, 23, 8, 11});
    m_table->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored); // nodes and missing data come first
    body()->addWidget(m_table);
}

void CommandsPanel::setCommands(const QString &nodeName, const QVector<const Artifact *> &commands,
                                const CaseFormatter &formatter)
{
    const Phrases &phrases = formatter.phrases();
    const QScrollBar *bar = m_table->verticalScrollBar();
    const bool isFollowing = m_model->rowCount() > 0 && bar->value() == bar->maximum();
    setTitle(tr("Commands"), nodeName);
    m_table->setAccessibleName(tr("Commands run on %1").arg(nodeName));
    m_model->setHorizontalHeaderLabels(
        {tr("Command"), tr("Component"), tr("Result"), tr("Time"), tr("Output")});
    m_model->setRowCount(int(commands.size()));
    const QString none = QStringLiteral("—");
    for (int row = 0; row < commands.size(); ++row) {
        const Artifact &artifact = *commands.at(row);
        const Probe *probe = formatter.input().knowledge.probe(artifact.probe);
        const bool hasFailed = artifact.state == ArtifactState::Collected && artifact.exitCode != 0;
        const QStringList cells{safeText(formatter.probeTitle(artifact.probe)),
                                probe ? formatter.componentName(probe->component) : none,
                                hasFailed ? tr("exit code %1").arg(artifact.exitCode)
                                          : phrases.artifactState(artifact.state),
                                artifact.milliseconds > 0 ? phrases.duration(artifact.milliseconds) : none,
                                !artifact.output.isEmpty() ? phrases.bytes(artifact.output.size()) : none};
        for (int column = 0; column < cells.size(); ++column) {
            m_model->setData(m_model->index(row, column), cells.at(column));
        }
        m_model->setData(m_model->index(row, 0), safeToolTip(cells.first()), Qt::ToolTipRole);
    }
    if (isFollowing) {
        m_table->scrollToBottom();
    }
}

} // namespace gordian::ui
