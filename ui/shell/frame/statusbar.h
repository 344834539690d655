// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The bottom of the window: whether a node is being changed, and when the data was collected. Owned by the
// window frame; GUI thread.

#include "shell/frame/framestate.h"

#include <QWidget>

class QPushButton;

namespace gordian::ui {

class ElidedLabel;
class TextLabel;

class StatusBar : public QWidget {
    Q_OBJECT

public:
    explicit StatusBar(QWidget *parent);

    /// `changingNode` is empty unless a fix is being applied or rolled back.
    void setState(const FrameState &state, const QString &changingNode);
    /// The part that a message may cover.
    QWidget &details() const { return *m_details; }

signals:
    void checkAgainRequested();

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    TextLabel *m_mode;
    QWidget *m_details;
    ElidedLabel *m_addresses;
    TextLabel *m_collection;
    QPushButton *m_checkAgain;
    bool m_isChanging = false;
};

} // namespace gordian::ui
