// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// One change: its course, why it matters or does not, its diff, and the ways to revert or change it. Owned by
// its parent; GUI thread.

#include "report/changes/changesummary.h"
#include "shared/panel.h"
#include "shared/style/theme.h"

class QPushButton;

namespace gordian::ui {

class Pill;

class ChangePanel : public Panel {
    Q_OBJECT

public:
    explicit ChangePanel(QWidget *parent);

    /// `section` is the title of its section. Without IDs, `change` stands for no selection.
    void setChange(const ReportedChange &change, const QString &section, bool isMarked, bool isRevertible);
    QPushButton *backButton() const { return m_back; }

signals:
    void markRequested(const QStringList &ids, bool isExpected);
    void evidenceRequested(const gordian::SourceRef &source);
    void fixRequested(const QString &cause, const QString &node);
    void revertRequested(const QStringList &ids);
    void editRequested(const gordian::ObjectRef &object, const QString &node);

private:
    void showButtons(bool isRevertible);
    void addCourse();
    void addReasons();
    void addDiff();
    TextLabel *makeLabel(FontRole role, const QString &text);
    QPushButton *makeLink(const QString &text, const SourceRef &source);

    ReportedChange m_change;
    bool m_isMarked = false;
    QPushButton *m_back;
    Pill *m_status;
    QPushButton *m_mark;
    QPushButton *m_review;
    QWidget *m_footer;
    QPushButton *m_edit;
    QPushButton *m_revert;
    QVBoxLayout *m_content;
};

} // namespace gordian::ui
