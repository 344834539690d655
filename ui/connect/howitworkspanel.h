// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Explains what Gordian will do on the hosts before the user grants access; shown until a host is added.
// Owned by the Connect page; GUI thread.

#include <QVector>
#include <QWidget>

namespace gordian::ui {

class TextLabel;

class HowItWorksPanel : public QWidget {
    Q_OBJECT

public:
    explicit HowItWorksPanel(QWidget *parent = nullptr);

private:
    QWidget *makeStep(int number);
    void retranslate();

    TextLabel *m_title;
    QVector<TextLabel *> m_headings;
    QVector<TextLabel *> m_bodies;
};

} // namespace gordian::ui
