// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "evidence/evidenceheader.h"

#include "evidence/evidencetexts.h"
#include "shared/commandtext.h"
#include "shared/exacttext.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/layouts.h"
#include "shared/style/metrics.h"

#include <QPlainTextEdit>
#include <QToolButton>

namespace gordian::ui {

EvidenceHeader::EvidenceHeader(QWidget *parent)
    : QWidget(parent),
      m_titleRow(new QHBoxLayout),
      m_title(new ElidedLabel(this)),
      m_close(new QToolButton(this)),
      m_command(new CommandText(this)),
      m_copy(new QToolButton(this)),
      m_how(new QToolButton(this)),
      m_script(new QPlainTextEdit(this)),
      m_status(new ElidedLabel(this)),
      m_note(new TextLabel(FontRole::Small, this))
{
    constexpr int kScriptHeight = 120;
    const std::pair<QWidget *, const char *> names[] = {
        {m_close, "evidenceClose"}, {m_command, "evidenceCommand"}, {m_copy, "evidenceCopyCommand"},
        {m_how, "evidenceHow"},     {m_script, "evidenceScript"},   {m_status, "evidenceStatus"},
        {m_note, "evidenceNote"}};
    for (const auto &[widget, name] : names) {
        widget->setObjectName(QLatin1String(name));
    }
    for (QToolButton *button : {m_close, m_copy, m_how}) {
        makeFlat(button);
    }
    useFont(m_script, FontRole::Mono);
    m_how->setCheckable(true);
    m_script->setReadOnly(true);
    m_script->setTabChangesFocus(true);
    m_script->setMaximumHeight(kScriptHeight);
    m_script->hide();
    m_script->setProperty("evidence", true);
    useFont(m_title, FontRole::Title);
    useFont(m_status, FontRole::Small);
    useIcon(m_close, QStringLiteral("close"));
    m_status->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred); // elided before the title
    m_status->setForegroundRole(QPalette::PlaceholderText);
    m_note->setHealthTone(Health::Degraded);
    m_note->hide();
    m_command->hide();
    layOut();
    connect(m_close, &QToolButton::clicked, this, &EvidenceHeader::closeRequested);
    connect(m_how, &QToolButton::toggled, m_script, &QWidget::setVisible);
    connect(m_copy, &QToolButton::clicked, m_command, &CommandText::copyAll);
    onLanguageChange(this, [this] { retranslate(); });
    retranslate();
}

void EvidenceHeader::layOut()
{
    m_titleRow->setContentsMargins(kSpaceLg, kSpaceXs, kSpaceLg, kSpaceXs);
    m_titleRow->setSpacing(kSpaceSm);
    m_titleRow->addStrut(36);
    m_titleRow->addWidget(m_title);
    m_titleRow->addWidget(m_status, 1);
    m_titleRow->addWidget(m_close);
    auto *command = new QHBoxLayout;
    m_commandCaption = makeMutedLabel(FontRole::Small, this);
    m_commandCaption->setWordWrap(false);
    m_commandCaption->hide();
    command->addWidget(m_commandCaption);
    command->addWidget(m_command, 1, Qt::AlignVCenter);
    command->addStretch();
    command->addWidget(m_copy);
    command->addWidget(m_how);
    auto *details = new QVBoxLayout;
    details->setContentsMargins(kSpaceLg, kSpaceSm, kSpaceLg, 0);
    details->setSpacing(kSpaceXs);
    details->addLayout(command);
    details->addWidget(m_script);
    details->addWidget(m_note);
    auto *column = columnLayout(this, 0);
    column->addLayout(m_titleRow);
    column->addWidget(makeSeparator(this));
    column->addLayout(details);
}

void EvidenceHeader::addTool(QWidget *tool)
{
    m_titleRow->insertWidget(m_titleRow->indexOf(m_close), tool);
}

void EvidenceHeader::hideCloseButton()
{
    m_close->hide();
}

void EvidenceHeader::setTitle(const QString &title)
{
    m_title->setText(title);
}

void EvidenceHeader::setArtifact(const Artifact &artifact, const Phrases &phrases)
{
    if (const QString script = visibleLines(artifact.command); script != m_script->toPlainText()) {
        m_script->setPlainText(script);
        m_how->setChecked(false);
    }
    m_how->setVisible(!artifact.command.isEmpty());
    m_status->setText(evidenceStatus(artifact, phrases));
    m_note->setText(evidenceNote(artifact, phrases));
    m_note->setVisible(!m_note->text().isEmpty());
}

void EvidenceHeader::setCommand(const QString &command)
{
    m_command->setCommand(command);
    m_command->setVisible(!command.isEmpty());
    m_commandCaption->setVisible(!command.isEmpty());
    m_copy->setVisible(!command.isEmpty());
}

void EvidenceHeader::retranslate()
{
    const auto name = [](QToolButton *button, const QString &text, const QString &tip) {
        button->setText(text);
        button->setToolTip(tip);
        button->setAccessibleName(tip);
    };
    m_commandCaption->setText(tr("Similar command:"));
    name(m_close, tr("Close"), tr("Close evidence (Esc)"));
    name(m_copy, tr("Copy command"), tr("Copy a command to get this output on the node"));
    name(m_how, tr("Probe script"), tr("Show the script that Gordian ran"));
    m_script->setAccessibleName(tr("Probe script"));
}

} // namespace gordian::ui
