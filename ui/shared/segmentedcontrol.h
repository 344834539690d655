// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A row of mutually exclusive buttons that switch a view. Owned by its parent; GUI thread.

#include <QButtonGroup>
#include <QFrame>

namespace gordian::ui {

class SegmentedControl : public QFrame {
    Q_OBJECT

public:
    /// One segment per object name; the first is selected.
    explicit SegmentedControl(const QStringList &objectNames, QWidget *parent = nullptr);

    void setTexts(const QStringList &texts); ///< one per segment
    int current() const { return m_group.checkedId(); }
    void setCurrent(int index);

signals:
    void currentChanged(int index);

private:
    QButtonGroup m_group;
};

} // namespace gordian::ui
