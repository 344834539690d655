// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// One step in a list: its number or result, joined to the next step by a line. Owned by its parent; GUI
// thread.

#include "core/fixing/fixrun.h"

#include <QVBoxLayout>
#include <QWidget>

namespace gordian::ui {

class StepRow : public QWidget {
    Q_OBJECT
public:
    /// `number` is 0 for a row that is not counted, such as the verification.
    StepRow(int number, QWidget *parent);

protected:
    QVBoxLayout *body() const { return m_body; }
    void setMarker(ActionState state);
    void paintEvent(QPaintEvent *event) override;

private:
    int m_number;
    ActionState m_marker = ActionState::Waiting;
    QVBoxLayout *m_body;
};

} // namespace gordian::ui
