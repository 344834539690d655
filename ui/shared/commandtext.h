// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A command that the user may paste into a root shell. It is never folded, elided or squeezed, and copyAll()
// takes the text on the screen, in which control and invisible characters are marked. Owned by its parent;
// GUI thread.

#include "shared/flowtext.h"

namespace gordian::ui {

class CommandText : public FlowText {
    Q_OBJECT

public:
    explicit CommandText(QWidget *parent);

    /// `command` is untrusted.
    void setCommand(const QString &command);
    /// Puts the whole text on the clipboard.
    void copyAll() const;

protected:
    void resizeEvent(QResizeEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    void reserveHeight();
};

} // namespace gordian::ui
