// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "connect/scheduleform.h"

#include "session/clusters/webhook.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/onworker.h"
#include "shared/style/icons.h"
#include "shared/style/metrics.h"

#include <QComboBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QSystemTrayIcon>

namespace gordian::ui {

using namespace Qt::StringLiterals;

ScheduleForm::ScheduleForm(SavedCluster cluster, const QString &webhookUrl, const Language &language)
    : m_cluster(std::move(cluster)),
      m_language(language),
      m_interval(new QComboBox(this)),
      m_level(new QComboBox(this)),
      m_channel(new QComboBox(this)),
      m_url(new QLineEdit(webhookUrl, this)),
      m_test(new QPushButton(tr("Test"), this)),
      m_result(new TextLabel(FontRole::Body, this))
{
    addIntervals();
    setFocusProxy(m_interval);
    m_level->addItems({tr("New failures and warnings"), tr("New failures only")});
    m_level->setCurrentIndex(m_cluster.schedule.reportsOnlyOutages);
    m_channel->addItems({tr("Desktop notification"), tr("Desktop notification and webhook")});
    m_channel->setCurrentIndex(m_cluster.schedule.usesWebhook);
    m_url->setEchoMode(QLineEdit::PasswordEchoOnEdit);
    m_url->setPlaceholderText(tr("Slack, Mattermost or any HTTPS endpoint"));
    m_test->setAutoDefault(false);
    m_result->setObjectName(u"scheduleTestResult"_s);
    m_result->hide();

    auto *form = new QFormLayout(this);
    form->setContentsMargins({});
    form->setSpacing(kSpaceSm);
    const auto add = [form](const QString &label, QWidget *field, const QString &name) {
        field->setObjectName(name);
        field->setAccessibleName(label);
        form->addRow(label, field);
    };
    add(tr("Interval"), m_interval, u"clusterSchedule"_s);
    add(tr("Notify on"), m_level, u"scheduleLevel"_s);
    add(tr("Send to"), m_channel, u"scheduleChannel"_s);
    add(tr("Webhook URL"), m_url, u"scheduleWebhook"_s);
    m_test->setObjectName(u"scheduleTest"_s);
    m_test->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    form->addRow(QString(), m_test);
    form->addRow(m_result);

    const auto showChannel = [this, form] {
        form->setRowVisible(m_url, schedule().usesWebhook);
        m_result->hide();
    };
    showChannel();
    connect(m_channel, &QComboBox::currentIndexChanged, this, showChannel);
    connect(m_test, &QPushButton::clicked, this, &ScheduleForm::sendTest);
}

void ScheduleForm::addIntervals()
{
    const int current = m_cluster.schedule.minutes;
    QMap<int, QString> choices{
        {current, tr("Every %1").arg(m_language.phrases().duration(current * 60'000LL))}};
    choices.insert(
        {{0, tr("Off")}, {60, tr("Every hour")}, {6 * 60, tr("Every 6 hours")}, {24 * 60, tr("Every day")}});
    for (const auto &[minutes, text] : choices.asKeyValueRange()) {
        m_interval->addItem(text, minutes);
    }
    m_interval->setCurrentIndex(m_interval->findData(current));
}

CheckSchedule ScheduleForm::schedule() const
{
    CheckSchedule wanted = m_cluster.schedule;
    wanted.minutes = m_interval->currentData().toInt();
    wanted.reportsOnlyOutages = m_level->currentIndex() == 1;
    wanted.usesWebhook = m_channel->currentIndex() == 1;
    return wanted;
}

QString ScheduleForm::webhookUrl() const
{
    return m_url->text();
}

void ScheduleForm::sendTest()
{
    const QString text = tr("This is a test notification from Gordian.");
    if (schedule().usesWebhook) {
        const QByteArray message = webhookMessage(
            m_cluster, {{u"test"_s, {{{m_language.code(), text}}, {}}, false}}, m_language.code());
        const auto post = [url = webhookUrl(), message] {
            return parseWebhookUrl(url).and_then(
                [&](const QUrl &valid) { return postToWebhook(valid, message); });
        };
        m_test->setEnabled(false);
        showResult(Health::Unknown, tr("Sending…"));
        onWorker(this, post, [this](const Result<void> &sent) {
            m_test->setEnabled(true);
            sent ? showResult(Health::Healthy, tr("The webhook accepted the message."))
                 : showResult(Health::Failed, m_language.phrases().error(sent.error()));
        });
    } else if (QSystemTrayIcon::isSystemTrayAvailable()) {
        delete findChild<QSystemTrayIcon *>();
        auto *tray = new QSystemTrayIcon(programIcon(), this);
        tray->show();
        tray->showMessage(safeText(m_cluster.name), text);
        showResult(Health::Healthy, tr("A notification was sent to the desktop."));
    } else {
        showResult(Health::Degraded,
                   tr("This desktop has no tray, so findings appear only in the window, while it is open."));
    }
}

void ScheduleForm::showResult(Health health, const QString &text)
{
    m_result->setHealthTone(health);
    m_result->setText(safeText(text));
    m_result->show();
}

} // namespace gordian::ui
