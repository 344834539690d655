// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// An automated fix for a cause, with a button to preview it. Owned by the Fix page; GUI thread.

#include "core/fixing/fix.h"
#include "report/phrases.h"

#include <QFrame>

namespace gordian::ui {

class FixCard : public QFrame {
    Q_OBJECT

public:
    /// With `unavailableReason` the fix is only described.
    FixCard(const Fix &fix, const QString &unavailableReason, const Phrases &phrases, bool isFirst,
            QWidget *parent = nullptr);

signals:
    void previewRequested();
};

} // namespace gordian::ui
