// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "connect/clusterdialogs.h"

#include "connect/scheduleform.h"
#include "session/clusters/schedule.h"
#include "session/clusters/webhook.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/layouts.h"
#include "shared/style/healthstyle.h"
#include "shared/style/metrics.h"

#include <QComboBox>
#include <QDialog>
#include <QDialogButtonBox>
#include <QLineEdit>
#include <QListWidget>
#include <QPushButton>

namespace gordian::ui {

ClusterDialogs::ClusterDialogs(ClusterStore &store, ClusterTracker &tracker, const Language &language,
                               std::function<ShellPrivileges()> privileges, QWidget *page)
    : QObject(page),
      m_store(store),
      m_tracker(tracker),
      m_language(language),
      m_page(page),
      m_privileges(std::move(privileges))
{
}

void ClusterDialogs::saveOpenCase()
{
    const QString explanation = m_tracker.name().isEmpty()
        ? tr("Saves the node list, SSH settings and check history on this computer. Passwords and keys are "
             "not saved.")
        : tr("Keep the name to update the nodes of this cluster, or enter another one to save a new "
             "cluster.");
    ask({tr("Save cluster"), explanation, tr("Save"), m_tracker.name()},
        [this](const QString &name) { return m_tracker.save(name, m_privileges()); });
}

void ClusterDialogs::rename(const SavedCluster &cluster)
{
    ask({tr("Rename %1").arg(cluster.name), tr("Scripts that use --cluster will need the new name."),
         tr("Rename"), cluster.name},
        [this, id = cluster.id](const QString &name) {
            return m_store.update(id, [&](SavedCluster &stored) { stored.name = name; })
                .transform([](const SavedCluster &) {});
        });
}

void ClusterDialogs::remove(const SavedCluster &cluster)
{
    ask({tr("Remove %1?").arg(cluster.name),
         tr("Its node list and history are deleted from this computer. The cluster itself is not changed."),
         tr("Remove"), std::nullopt},
        [this, id = cluster.id](const QString &) { return m_store.remove(id); });
}

void ClusterDialogs::schedule(const SavedCluster &cluster)
{
    auto *form = new ScheduleForm(
        cluster,
        readWebhookUrl(m_store.webhookFile(cluster.id)).value_or(QUrl()).toString(QUrl::FullyEncoded),
        m_language);
    const auto apply = [this, form, id = cluster.id](const QString &) {
        return saveSchedule(m_store, id, form->schedule(), form->webhookUrl());
    };
    ask({tr("Scheduled checks of %1").arg(cluster.name),
         tr("They keep the baseline fresh and report each new finding once, while Gordian is open or in the "
            "tray. They never prompt and never fix."),
         tr("Save"), std::nullopt},
        apply, form);
}

void ClusterDialogs::silence(const SavedCluster &cluster)
{
    auto *form = new QWidget;
    auto *finding = new QComboBox(form);
    finding->setAccessibleName(tr("Finding"));
    finding->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    finding->setPlaceholderText(tr("The last check has no warnings"));
    for (const CheckFinding &each : cluster.history.value(0).findings) {
        if (!each.isOutage) {
            finding->addItem(safeText(each.text.in(m_language.code())), each.id);
        }
    }
    finding->setCurrentIndex(0);
    auto *days = new QComboBox(form);
    days->setAccessibleName(tr("Duration"));
    for (const int each : {1, 7, 30}) {
        days->addItem(tr("For %n day(s)", nullptr, each), each);
    }
    auto *reason = new QLineEdit(form);
    reason->setObjectName(QStringLiteral("silenceReason"));
    reason->setAccessibleName(tr("Reason"));
    reason->setPlaceholderText(tr("Reason"));
    auto *column = columnLayout(form, kSpaceSm);
    for (QWidget *part : QWidgetList{finding, days, reason}) {
        column->addWidget(part);
    }
    const auto apply = [this, finding, days, reason, id = cluster.id](const QString &) {
        const Silence added{finding->currentData().toString(), reason->text().trimmed(),
                            QDateTime::currentDateTimeUtc().addDays(days->currentData().toInt())};
        return m_store.update(id, [&](SavedCluster &stored) { addSilence(stored.schedule, added); })
            .transform([](const SavedCluster &) {});
    };
    QPushButton *confirm =
        ask({tr("Silence a finding of %1").arg(cluster.name),
             tr("Scheduled checks do not report it until the silence ends. An outage cannot be silenced."),
             tr("Silence"), std::nullopt},
            apply, form);
    confirm->setEnabled(false);
    connect(reason, &QLineEdit::textChanged, confirm, [confirm, finding](const QString &text) {
        confirm->setEnabled(finding->count() > 0 && !text.trimmed().isEmpty());
    });
}

Result<void> ClusterDialogs::unsilence(const SavedCluster &cluster, const QString &finding)
{
    const auto change = [&](SavedCluster &stored) {
        stored.schedule.silences.removeIf([&](const Silence &each) { return each.finding == finding; });
    };
    return m_store.update(cluster.id, change).transform([](const SavedCluster &) {});
}

QDialog *ClusterDialogs::makeDialog(const QString &title) const
{
    auto *dialog = new QDialog(m_page->window());
    dialog->setObjectName(QStringLiteral("clusterDialog"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(safeText(title));
    auto *heading = new TextLabel(FontRole::Title, dialog);
    heading->setText(dialog->windowTitle());
    heading->setMinimumWidth(400);
    auto *column = columnLayout(dialog, kSpaceMd, {kSpaceXl, kSpaceLg, kSpaceXl, kSpaceLg});
    column->addWidget(heading);
    return dialog;
}

QPushButton *ClusterDialogs::ask(const Request &request,
                                 const std::function<Result<void>(const QString &name)> &apply,
                                 QWidget *field)
{
    QDialog *dialog = makeDialog(request.title);
    auto *explanation = new TextLabel(FontRole::Body, dialog);
    explanation->setText(request.explanation);
    auto *name = new QLineEdit(request.name.value_or(QString()), dialog);
    name->setObjectName(QStringLiteral("clusterNameField"));
    name->setAccessibleName(tr("Cluster name"));
    name->setPlaceholderText(tr("Name, such as prod"));
    name->setVisible(request.name.has_value());
    name->selectAll();
    auto *problem = new TextLabel(FontRole::Body, dialog);
    problem->setObjectName(QStringLiteral("clusterDialogError"));
    problem->setHealthTone(Health::Failed);
    problem->hide();
    auto *buttons = new QDialogButtonBox(dialog);
    QPushButton *cancel = buttons->addButton(tr("Cancel"), QDialogButtonBox::RejectRole);
    QPushButton *confirm = buttons->addButton(request.button, QDialogButtonBox::AcceptRole);
    confirm->setObjectName(QStringLiteral("confirmCluster"));
    makePrimary(confirm);
    for (QWidget *widget : QWidgetList{explanation, name, field, problem, buttons}) {
        if (widget) {
            dialog->layout()->addWidget(widget);
        }
    }
    dialog->layout()->setSizeConstraint(QLayout::SetFixedSize);
    (request.name || field ? confirm : cancel)->setDefault(true);
    (request.name ? name : field ? field : cancel)->setFocus();
    connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    connect(buttons, &QDialogButtonBox::accepted, this, [this, apply, dialog, name, problem] {
        if (const auto done = apply(name->text().trimmed())) {
            dialog->accept();
        } else {
            problem->setText(m_language.phrases().error(done.error()));
            problem->show();
            name->setAccessibleDescription(problem->text());
        }
    });
    dialog->open();
    return confirm;
}

void ClusterDialogs::showHistory(const SavedCluster &cluster)
{
    const Phrases &phrases = m_language.phrases();
    QDialog *dialog = makeDialog(tr("History of %1").arg(cluster.name));
    auto *list = new QListWidget(dialog);
    list->setObjectName(QStringLiteral("clusterHistory"));
    list->setAccessibleName(dialog->windowTitle());
    list->setWordWrap(true);
    list->setSpacing(kSpaceSm);
    list->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    makeCard(list);
    for (const ClusterCheck &check : cluster.history) {
        const QStringList lines{QStringLiteral("%1 · %2").arg(phrases.timePoint(check.snapshot.time),
                                                              check.summary.in(phrases.language())),
                                check.detail.in(phrases.language())};
        new QListWidgetItem(healthIcon(check.health, {}),
                            safeText((lines + changeLines(check, phrases)).join(u'\n')), list);
    }
    if (cluster.history.isEmpty()) {
        list->addItem(tr("Not checked yet"));
    }
    auto *buttons = new QDialogButtonBox(dialog);
    buttons->addButton(tr("Close"), QDialogButtonBox::RejectRole);
    connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    dialog->layout()->addWidget(list);
    dialog->layout()->addWidget(buttons);
    dialog->resize(kTextColumn, 520);
    dialog->open();
}

} // namespace gordian::ui
