// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The left edge of the window: the views of the Diagnosis step, the terminal and the settings. Owned by the
// window frame; GUI thread; the actions outlive it.

#include "shell/frame/framebuttons.h"

#include <QMap>

namespace gordian::ui {

class WindowActions;

class ViewRail : public QWidget {
    Q_OBJECT

public:
    ViewRail(const WindowActions &actions, QWidget *parent);

    void setState(const FrameState &state);
    void setPage(Page page);

signals:
    void terminalClicked(QPoint menuPosition);

private:
    ViewButton *addButton(const char *name, const char *icon);

    QMap<Page, ViewButton *> m_views;
    ViewButton *m_terminal = nullptr;
    ViewButton *m_settings = nullptr;
    const WindowActions &m_actions;
};

} // namespace gordian::ui
