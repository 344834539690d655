// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The editor of one object: its current value, the values that it could get, and the operator's own change.
// Where the case cannot be changed, it gives the command instead. Owned by its parent; GUI thread; its
// arguments outlive it.

#include "core/fixing/change.h"

#include <QWidget>

#include <memory>

class QComboBox;
class QLineEdit;
class QPlainTextEdit;
class QPushButton;
class QVBoxLayout;

namespace gordian {
class Investigation;
}

namespace gordian::ui {

class CommandBox;
class FlowText;
class Language;
class SyntaxColors;
class TextLabel;

class ChangeForm : public QWidget {
    Q_OBJECT

public:
    /// In a dialog, other widgets name the object, and previewButton() goes into its button row.
    enum class Place { Page, Dialog };

    ChangeForm(const Investigation &investigation, const Language &language, Place place, QWidget *parent);
    ~ChangeForm() override;

    /// What was typed stays, as long as the object and its value do.
    void setEditor(const ChangeEditor &editor);
    /// For an object whose name is being typed: what was typed for it stays.
    void retarget(const QString &node, const ObjectRef &object);
    /// Plain text; empty hides it.
    void showMistake(const QString &text);
    /// In place of that of the typed change, until the next edit.
    void showCommand(const Change &change);
    QPushButton *previewButton() const { return m_preview; }

signals:
    void previewRequested(const gordian::Change &change);

protected:
    void changeEvent(QEvent *event) override;

private:
    void buildUi();
    void retranslate();
    void showObject();
    void showCandidates();
    void resetFields();
    void showFields();
    void showOutcome();
    Operation operation() const;
    bool isEditedInPlace() const;
    bool takesText() const;
    Change typedChange() const;

    const Investigation &m_investigation;
    const Language &m_language;
    Place m_place;
    ChangeEditor m_editor;
    TextLabel *m_where;
    FlowText *m_name;
    TextLabel *m_currentTitle;
    FlowText *m_current;
    QVBoxLayout *m_candidates;
    QComboBox *m_operation;
    QLineEdit *m_value;
    TextLabel *m_mistake;
    QPlainTextEdit *m_oldText;
    QPlainTextEdit *m_text;
    TextLabel *m_obstacle;
    CommandBox *m_command;
    QPushButton *m_preview;
    std::unique_ptr<SyntaxColors> m_colors;
};

} // namespace gordian::ui
