// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Shows a unified diff: colored, with intraline changes marked and a hanging indent for long lines. The +/-
// signs work without color. Owned by its parent; GUI thread.

#include "shared/flowtext.h"
#include "shared/style/syntaxcolors.h"

namespace gordian::ui {

class DiffView : public FlowText {
    Q_OBJECT

public:
    /// What the new lines are. Those of a fix are green; those of a drift are amber, and the old ones plain.
    enum class Meaning { Fix, Drift };

    /// `diff` is shown as is: invisible characters are already escaped.
    explicit DiffView(const QString &diff, QWidget *parent = nullptr, Meaning meaning = Meaning::Fix);

protected:
    void changeEvent(QEvent *event) override;

private:
    void applyHangingIndent();
    void recolor();

    SyntaxColors m_colors;
    Meaning m_meaning;
};

} // namespace gordian::ui
