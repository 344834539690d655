// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Evidence display options: line filter, full or brief, wrapping, and following the node. Only holds the
// settings. Owned by the viewer; GUI thread.

#include "evidence/logline.h"

#include <QWidget>

class QAction;
class QComboBox;
class QLineEdit;

namespace gordian::ui {

class ViewOptionsBar : public QWidget {
    Q_OBJECT

public:
    explicit ViewOptionsBar(QWidget *parent = nullptr);

    /// Resets for a new artifact: no filter, defaults for this Probe::syntax. Emits no signal.
    void resetOptions(const QString &syntax);
    LineFilter filter() const;
    void setFilter(const LineFilter &filter);
    bool isBrief() const;

    QAction *const wrap;
    QAction *const wholeLines;
    QAction *const follow; ///< visible if the node can be probed

signals:
    /// The line filter or format has changed.
    void changed();

private:
    void retranslate();

    QComboBox *m_priority;
    QLineEdit *m_text;
};

} // namespace gordian::ui
