// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Suggests hosts discovered by the diagnosed nodes next to the verdict, which covers only part of the
// cluster. Hidden when there are none. Owned by its page; GUI thread; its arguments outlive it.

#include "inventory/inventory.h"

#include <QFrame>

class QPushButton;

namespace gordian::ui {

class DiscoveredHosts;
class TextLabel;

class DiscoveredBar : public QFrame {
    Q_OBJECT

public:
    DiscoveredBar(DiscoveredHosts &found, QWidget *parent);

signals:
    void accepted(const QStringList &nodes); ///< added to the case and awaiting diagnosis

private:
    QVector<DiscoveredNode> reachable() const;
    void refresh();

    const DiscoveredHosts &m_found;
    TextLabel *m_text;
    QPushButton *m_diagnose;
    QPushButton *m_dismiss;
};

} // namespace gordian::ui
