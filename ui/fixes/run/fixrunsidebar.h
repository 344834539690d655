// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Always visible beside the current fix: its risks, the backup path, how to roll it back and how to verify
// it. Displays the presenter's state. Owned by the Fix page; GUI thread.

#include <QFrame>

class QVBoxLayout;

namespace gordian::ui {

class FixRunPresenter;
class TextLabel;

class FixRunSidebar : public QFrame {
    Q_OBJECT

public:
    explicit FixRunSidebar(FixRunPresenter &presenter, QWidget *parent = nullptr);

private:
    struct Paragraph {
        TextLabel *title = nullptr;
        TextLabel *text = nullptr;
    };
    Paragraph add(QVBoxLayout &column, const char *name);
    static void put(const Paragraph &paragraph, const QString &title, const QString &text);
    void refresh();

    FixRunPresenter &m_presenter;
    Paragraph m_risk;
    Paragraph m_backup;
    Paragraph m_rollback;
    Paragraph m_proof;
};

} // namespace gordian::ui
