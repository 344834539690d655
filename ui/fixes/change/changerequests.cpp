// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fixes/change/changerequests.h"

#include "fixes/change/changedialog.h"
#include "fixes/change/changeform.h"
#include "fixes/change/changewords.h"
#include "fixes/run/fixrunpresenter.h"
#include "remedy/reverts.h"
#include "shared/labels.h"
#include "shared/language.h"

namespace gordian::ui {

ChangeRequests::ChangeRequests(const Investigation &investigation, FixRunPresenter &presenter,
                               const Language &language, QWidget *page)
    : QObject(page),
      m_investigation(investigation),
      m_presenter(presenter),
      m_language(language),
      m_page(page)
{
}

ChangeDialog *ChangeRequests::openDialog(const std::optional<CauseVerdict> &cause)
{
    auto *dialog = new ChangeDialog(m_investigation, m_language, m_page->window());
    connect(&dialog->form(), &ChangeForm::previewRequested, this,
            [this, dialog, cause](const Change &change) {
                const QString mistake = preview(change, cause ? &*cause : nullptr);
                mistake.isEmpty() ? dialog->accept() : dialog->form().showMistake(mistake);
            });
    dialog->open();
    return dialog;
}

void ChangeRequests::edit(const ObjectRef &object, const QString &node)
{
    ChangeDialog *dialog = openDialog(std::nullopt);
    if (dialog->lookUp(object, node)) {
        dialog->form().setFocus();
    }
}

void ChangeRequests::editFor(const CauseVerdict &cause)
{
    ChangeDialog *dialog = openDialog(cause);
    if (cause.editor) {
        dialog->setEditor(*cause.editor);
    } else {
        dialog->lookUp(cause.fault.object, cause.node);
    }
    dialog->form().setFocus();
}

void ChangeRequests::revert(const QStringList &ids)
{
    QVector<AssessedChange> differences = m_investigation.diagnosis().stateChanges.all;
    differences.removeIf([&](const AssessedChange &each) {
        return !ids.contains(each.id) || !canRevert(each, m_investigation.knowledge());
    });
    if (differences.isEmpty()) {
        return;
    }
    const Case &shown = m_investigation.currentCase();
    if (!unchangeableReason(shown, differences.first().node).isEmpty()) { // the editor has the command
        const Change change = changesReverting({differences.first()}, m_investigation.knowledge()).first();
        Change draft{change.node, change.object, change.operation};
        draft.current = change.object.kind == ObjectKind::File ? QString() : change.current;
        ChangeDialog *dialog = openDialog(std::nullopt);
        dialog->setEditor({draft, {change}});
        dialog->form().showCommand(change);
        return;
    }
    const Remedies remedies(shown, m_investigation.diagnosis(), m_investigation.knowledge());
    auto whole = remedies.revertOf(differences.takeFirst());
    for (const AssessedChange &each : std::as_const(differences)) {
        const auto part = remedies.revertOf(each);
        if (whole && part) {
            whole->cause.laterParts += part->cause.partsOf(part->fix());
        } else if (whole) {
            whole = part;
        }
    }
    if (const QString why = preview(whole); !why.isEmpty()) {
        emit failed(why);
    }
}

QString ChangeRequests::preview(const Change &change, const CauseVerdict *cause)
{
    return preview(
        Remedies(m_investigation.currentCase(), m_investigation.diagnosis(), m_investigation.knowledge())
            .remedyFor({change}, cause));
}

QString ChangeRequests::preview(const std::expected<Remedy, LocalizedText> &remedy)
{
    if (!remedy) {
        return safeText(remedy.error().in(m_language.code()));
    }
    if (m_presenter.isBusy()) {
        return tr("A fix is in progress. Wait for it to finish, or stop it first.");
    }
    for (const Fix &part : remedy->cause.partsOf(remedy->fix())) {
        if (QString why = unchangeableReason(m_investigation.currentCase(), part.node); !why.isEmpty()) {
            return why;
        }
    }
    m_presenter.look(remedy->cause, remedy->fix(), remedy->answers);
    emit previewed();
    return {};
}

} // namespace gordian::ui
