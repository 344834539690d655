// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Asks which object to change, and how. Deletes itself when it closes; GUI thread; its arguments outlive it.

#include "core/fixing/change.h"

#include <QDialog>

class QComboBox;
class QFormLayout;
class QLineEdit;
class QPushButton;

namespace gordian {
class Investigation;
}

namespace gordian::ui {

class ChangeForm;
class Language;

class ChangeDialog : public QDialog {
    Q_OBJECT

public:
    ChangeDialog(const Investigation &investigation, const Language &language, QWidget *parent);

    void setEditor(const ChangeEditor &editor);
    /// Shows the object with what was collected about it, or as it is given if nothing was. Returns whether
    /// something was.
    bool lookUp(const ObjectRef &object, const QString &node);
    ChangeForm &form() const { return *m_form; }

private:
    QWidget *buildFields();
    void showKind();
    void retarget();
    void lookUpTyped();
    ObjectRef typedObject() const;
    QString chosenNode() const;

    const Investigation &m_investigation;
    QFormLayout *m_fields = nullptr;
    QComboBox *m_kind;
    QComboBox *m_node;
    QLineEdit *m_name;
    QLineEdit *m_container;
    QPushButton *m_lookUp;
    ChangeForm *m_form;
};

} // namespace gordian::ui
