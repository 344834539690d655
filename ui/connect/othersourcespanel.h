// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Alternatives to logging in: open a file, paste text, try the demo. Owned by the
// Connect page; GUI thread.

#include <QWidget>

namespace gordian::ui {

class ChoiceCard;

class OtherSourcesPanel : public QWidget {
    Q_OBJECT

public:
    explicit OtherSourcesPanel(QWidget *parent = nullptr);

signals:
    void openRequested();
    void pasteRequested();
    void demoRequested();
    void healthyDemoRequested();

private:
    void retranslate();

    void offerDemos();

    ChoiceCard *m_paste;
    ChoiceCard *m_open;
    ChoiceCard *m_demo;
};

} // namespace gordian::ui
