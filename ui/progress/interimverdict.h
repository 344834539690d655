// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The narrator's headline so far, with a link to its proof. Announced to screen readers when it changes.
// Owned by the Collect page; GUI thread; the investigation and the language outlive it.

#include <QFrame>

class QPushButton;

namespace gordian {
class Investigation;
}

namespace gordian::ui {

class HealthBadge;
class Language;
class TextLabel;

class InterimVerdict : public QFrame {
    Q_OBJECT

public:
    InterimVerdict(const Investigation &investigation, Language &language, QWidget *parent = nullptr);

    void refresh();

signals:
    void findingsRequested();
    void retryRequested(const QStringList &nodes); ///< all nodes left undiagnosed

private:
    void announce(const QString &headline);

    const Investigation &m_investigation;
    Language &m_language;
    HealthBadge *m_badge;
    bool m_showsFailure = false;
    QStringList m_unreachable;
    TextLabel *m_caveat;
    TextLabel *m_what;
    TextLabel *m_why;
    TextLabel *m_symptoms;
    QPushButton *m_findings;
    QPushButton *m_retry;
};

} // namespace gordian::ui
