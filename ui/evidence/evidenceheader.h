// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Evidence header: title, the equivalent command on the node and its exit status; a click shows the script
// that Gordian ran. Owned by the viewer; GUI thread.

#include "core/artifact.h"
#include "report/phrases.h"

#include <QWidget>

class QHBoxLayout;
class QPlainTextEdit;
class QToolButton;

namespace gordian::ui {

class CommandText;
class ElidedLabel;
class TextLabel;

class EvidenceHeader : public QWidget {
    Q_OBJECT

public:
    explicit EvidenceHeader(QWidget *parent = nullptr);

    void setTitle(const QString &title);
    void setArtifact(const Artifact &artifact, const Phrases &phrases);
    /// The equivalent manual command; empty if there is none.
    void setCommand(const QString &command);
    /// Adds a control to the title row, before Close.
    void addTool(QWidget *tool);
    void hideCloseButton();

signals:
    void closeRequested();

private:
    void layOut();
    void retranslate();

    QHBoxLayout *m_titleRow;
    ElidedLabel *m_title;
    QToolButton *m_close;
    TextLabel *m_commandCaption = nullptr;
    CommandText *m_command;
    QToolButton *m_copy;
    QToolButton *m_how;
    QPlainTextEdit *m_script;
    ElidedLabel *m_status;
    TextLabel *m_note;
};

} // namespace gordian::ui
