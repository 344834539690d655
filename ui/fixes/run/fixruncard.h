// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// One action of a plan: description, exact command or diff, backups, risks and status. Owned by the fix
// panel; GUI thread.

#include "core/fixing/fixrun.h"
#include "fixes/run/fixrunpreview.h"
#include "fixes/steprow.h"

namespace gordian::ui {

class TextLabel;

class FixRunCard : public StepRow {
    Q_OBJECT

public:
    FixRunCard(int number, const FixRunAction &action, QWidget *parent = nullptr);

    /// `word` is empty before anything is done.
    void setState(ActionState state, const QString &word);

private:
    void addNotes(QVBoxLayout &column, const FixRunAction &action);

    QString m_name;
    TextLabel *m_state;
    QWidget *m_change = nullptr; ///< null if there is no command or diff
    bool m_isIrreversible;
};

/// A themed box for a command, or for a diff with added and removed lines colored.
QWidget *makeChangeBox(const QString &change, bool isDiff, QWidget *parent);
/// A button with the object name `name`, which gives way to the whole of `script`.
QWidget *makeScriptDisclosure(const QString &script, const QString &title, const char *name, QWidget *parent);

} // namespace gordian::ui
