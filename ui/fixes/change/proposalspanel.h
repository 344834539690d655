// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The changes that AI assistants have proposed for the nodes of this case, to review or decline. Hidden while
// there are none, and while a fix is shown. Owned by the Fix page; GUI thread; its arguments outlive it.

#include "session/fixing/proposals.h"
#include "shared/panel.h"

#include <QSet>

class QScrollArea;

namespace gordian::ui {

class ChangeRequests;
class FixRunPresenter;
class Language;

class ProposalsPanel : public Panel {
    Q_OBJECT

public:
    ProposalsPanel(const Investigation &investigation, const FixRunPresenter &presenter,
                   ChangeRequests &changes, const Language &language, QWidget *parent);

signals:
    void arrived(); ///< a new one, while the panel is out of sight
    void emptied();

private:
    void reload();
    void rebuild();
    void showIfIdle();
    QWidget *makeProposalCard(const Proposal &proposal);
    void addChange(QVBoxLayout &column, const Change &change) const;
    QString review(const QString &id);

    const Investigation &m_investigation;
    const FixRunPresenter &m_presenter;
    ChangeRequests &m_changes;
    const Language &m_language;
    ProposalStore m_store;
    QVector<Proposal> m_waiting;
    QSet<QString> m_announced;
    QScrollArea *m_scroll;
    QVBoxLayout *m_cards;
};

} // namespace gordian::ui
