// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// One-click access to recent cases and connections, and the only UI for deleting an autosaved case. Hidden
// when empty. Owned by the Connect page; GUI thread; the investigation outlives it.

#include <QWidget>

class QPushButton;
class QGridLayout;

namespace gordian {
class Investigation;
}

namespace gordian::ui {

class ChoiceCard;
class TextLabel;

class RecentPanel : public QWidget {
    Q_OBJECT

public:
    explicit RecentPanel(const Investigation &investigation, QWidget *parent = nullptr);
    /// Reloads them.
    void refresh();

signals:
    void connectionSelected(const QString &lines);
    void fileChosen(const QString &path);

private:
    ChoiceCard *addCard(const QString &icon, const QString &title, const QString &explanation);
    void addCase(const QString &path);
    void addConnection(const QString &lines);

    const Investigation &m_investigation;
    bool m_showsAll = false;
    TextLabel *m_title;
    QGridLayout *m_cards;
    QPushButton *m_all;
};

} // namespace gordian::ui
