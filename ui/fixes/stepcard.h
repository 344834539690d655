// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// One step of a plan: instructions, the command with a copy button, and its risk. Owned by the Fix page; GUI
// thread.

#include "core/diagnosis.h"
#include "fixes/steprow.h"

class QPushButton;

namespace gordian::ui {

class StepCard : public StepRow {
    Q_OBJECT

public:
    StepCard(int number, const FixStep &step, const QString &language, QWidget *parent = nullptr);

    /// For a command that a read-only probe can run.
    QPushButton *addRunButton();
};

} // namespace gordian::ui
