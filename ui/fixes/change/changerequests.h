// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Takes the operator's changes, from any page, to the preview of the Fix page. Nothing here changes a node.
// Owned by the Fix page; GUI thread; its arguments outlive it.

#include "remedy/remedy.h"

#include <QObject>

namespace gordian {
class Investigation;
}

namespace gordian::ui {

class ChangeDialog;
class FixRunPresenter;
class Language;

class ChangeRequests : public QObject {
    Q_OBJECT

public:
    ChangeRequests(const Investigation &investigation, FixRunPresenter &presenter, const Language &language,
                   QWidget *page);

    /// Opens the editor; for any object if this one has no name.
    void edit(const ObjectRef &object, const QString &node);
    /// The same for the object of a cause. The change is rolled back unless it helps.
    void editFor(const CauseVerdict &cause);
    /// By AssessedChange::id: the same difference on one or more nodes.
    void revert(const QStringList &ids);

    /// These return what keeps it from being previewed, as plain text; empty if nothing does.
    QString preview(const Change &change, const CauseVerdict *cause);
    QString preview(const std::expected<Remedy, LocalizedText> &remedy);

signals:
    void previewed();
    void failed(const QString &why);

private:
    ChangeDialog *openDialog(const std::optional<CauseVerdict> &cause);

    const Investigation &m_investigation;
    FixRunPresenter &m_presenter;
    const Language &m_language;
    QWidget *m_page;
};

} // namespace gordian::ui
