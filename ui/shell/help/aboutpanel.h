// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// About dialog: the versions of Gordian and every library in use, to copy into a bug report, and access to
// the log that should go with it. Non-modal. Owned by the main window; GUI thread.

#include <QDialog>

class QHBoxLayout;

namespace gordian::ui {

class AboutPanel : public QDialog {
    Q_OBJECT

public:
    explicit AboutPanel(QWidget *parent);

signals:
    void logRequested();

private:
    QHBoxLayout *makeButtons(const QString &facts);
};

} // namespace gordian::ui
