// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Discovered hosts and their source: "etcd members know 10.0.0.12". Hidden when there are none. Owned by the
// Connect page; GUI thread; its arguments outlive it.

#include <QFrame>

class QPushButton;

namespace gordian::ui {

class DiscoveredHosts;
class TextLabel;

class DiscoveredPanel : public QFrame {
    Q_OBJECT

public:
    explicit DiscoveredPanel(DiscoveredHosts &found, QWidget *parent = nullptr);

private:
    void refresh();

    const DiscoveredHosts &m_found;
    TextLabel *m_title;
    TextLabel *m_list;
    QPushButton *m_all;
    QPushButton *m_dismiss;
};

} // namespace gordian::ui
