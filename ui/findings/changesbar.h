// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Cluster changes since the previous diagnosis, shown below the verdict until closed or another diagnosis
// starts. Owned by the page; GUI thread.

#include "findings/findingsnames.h"
#include "state/results.h"

#include <QFrame>

#include <optional>

class QToolButton;

namespace gordian::ui {

class TextLabel;

/// One line per kind of change, best news first. `first` is a short summary.
struct ChangesText {
    QString first;
    QStringList lines;
};

class ChangesBar : public QFrame {
    Q_OBJECT

public:
    explicit ChangesBar(QWidget *parent = nullptr);
    /// Hidden while there is nothing to compare with.
    void setChanges(const std::optional<Changes> &changes, const FindingsNames &names,
                    const Phrases &phrases);
    QString text() const;
    static ChangesText words(const Changes &changes, const FindingsNames &names, const Phrases &phrases);

private:
    void retranslate();

    std::optional<Changes> m_closed; ///< dismissed
    std::optional<Changes> m_shown;
    TextLabel *m_first;
    TextLabel *m_lines;
    QToolButton *m_close;
};

} // namespace gordian::ui
