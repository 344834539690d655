// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Context menu of a component on a node, in the graph and the list of checks. It only emits requests; the
// page handles them. Deletes itself on close; GUI thread.

#include "findings/findingscontent.h"

#include <QMenu>

namespace gordian::ui {

class ComponentMenu : public QMenu {
    Q_OBJECT

public:
    /// The clicked item.
    struct Target {
        QString node;
        QString component;
        QString text; ///< text for "Copy"
    };

    ComponentMenu(const FindingsContent &content, const Target &target, const QString &language,
                  QWidget *parent);

signals:
    void filterRequested(const QString &words);
    void evidenceRequested(const gordian::SourceRef &source);
    void terminalRequested(const QString &node);
    void restartRequested(const QString &node, const QString &component);
};

/// The last line that the current run of a component logged; null if it has no log.
SourceRef endOfLog(const FindingsContent &content, const QString &node, const QString &component);

} // namespace gordian::ui
