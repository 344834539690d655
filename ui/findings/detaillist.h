// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Displays groups of rows. Folded groups create their rows when they are expanded. Owned by its parent; GUI
// thread.

#include "findings/detailrow.h"

#include <QFrame>
#include <QSet>

class QScrollArea;

namespace gordian::ui {

class DetailList : public QFrame {
    Q_OBJECT

public:
    explicit DetailList(QWidget *parent);

    /// Expanded groups stay expanded. Does nothing if the content is the same.
    void setGroups(const QVector<DetailGroup> &groups);
    void foldAll()
    {
        m_expanded.clear();
        setGroups({});
    }

signals:
    void activated(const gordian::ui::DetailLink &link);

private:
    void addGroup(const DetailGroup &group);
    void addRows(const DetailGroup &group, QWidget *body);

    QVector<DetailGroup> m_groups;
    QSet<QString> m_expanded;
};

/// A transparent area that scrolls `content` vertically. It takes the place of `content` in its parent.
QScrollArea *verticalScroller(QWidget *content);

} // namespace gordian::ui
