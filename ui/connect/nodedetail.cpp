// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "connect/nodedetail.h"

#include "shared/labels.h"
#include "shared/language.h"
#include "shared/layouts.h"
#include "shared/style/metrics.h"
#include "shared/summary.h"

#include "session/investigation.h"
#include "transport/config/route.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QPushButton>

namespace gordian::ui {

NodeDetail::NodeDetail(Investigation &investigation, Language &language, QWidget *parent)
    : QWidget(parent),
      m_investigation(investigation),
      m_language(language),
      m_title(new TextLabel(FontRole::Strong, this)),
      m_advice(new TextLabel(FontRole::Body, this)),
      m_detail(makeMutedLabel(FontRole::Mono, this)),
      m_approve(new QPushButton(this)),
      m_retry(new QPushButton(this)),
      m_sudo(new QPushButton(this)),
      m_edit(new QPushButton(this)),
      m_remove(new QPushButton(this)),
      m_copy(new QPushButton(this)),
      m_log(new QPushButton(this))
{
    setObjectName(QStringLiteral("nodeDetail"));
    buildUi();
    connect(m_approve, &QPushButton::clicked, this, [this] { emit commandApproved(m_command); });
    connect(m_retry, &QPushButton::clicked, this, &NodeDetail::retryRequested);
    connect(m_sudo, &QPushButton::clicked, this, &NodeDetail::sudoRequested);
    connect(m_edit, &QPushButton::clicked, this, &NodeDetail::editRequested);
    connect(m_remove, &QPushButton::clicked, this, &NodeDetail::removeRequested);
    connect(m_copy, &QPushButton::clicked, this, &NodeDetail::copy);
    connect(m_log, &QPushButton::clicked, this, &NodeDetail::logRequested);
    onLanguageChange(this, [this] {
        retranslate();
        showNode(m_node);
    });
    retranslate();
}

void NodeDetail::buildUi()
{
    for (TextLabel *label : {m_title, m_advice, m_detail}) {
        label->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
        label->setFocusPolicy(Qt::ClickFocus);
    }
    m_approve->setObjectName(QStringLiteral("agreeToCommand"));
    m_retry->setObjectName(QStringLiteral("retryNode"));
    m_sudo->setObjectName(QStringLiteral("sudoForNode"));
    m_edit->setObjectName(QStringLiteral("editNode"));
    makeFlush(m_remove);
    makeFlush(m_copy);
    makeFlush(m_log);
    auto *buttons = rowLayout(kSpaceXs);
    buttons->addWidget(m_approve);
    buttons->addWidget(m_retry);
    buttons->addWidget(m_sudo);
    buttons->addWidget(m_edit);
    buttons->addStretch();
    auto *links = new QHBoxLayout; // in the button row they would clip it in a narrow window
    links->setSpacing(kSpaceXs);
    links->addWidget(m_remove);
    links->addWidget(m_copy);
    links->addWidget(m_log);
    links->addStretch();
    auto *column = columnLayout(this, kSpaceXs, {0, kSpaceXs, 0, kSpaceXs});
    column->addWidget(m_title);
    column->addWidget(m_advice);
    column->addWidget(m_detail);
    column->addLayout(buttons);
    column->addLayout(links);
}

void NodeDetail::showNode(const QString &node)
{
    m_node = node;
    const NodeRecord *record = m_investigation.currentCase().node(node);
    setVisible(record != nullptr);
    if (!record) {
        return;
    }
    m_command = record->failure ? commandToApprove(*record->failure) : QString();
    m_approve->setVisible(!m_command.isEmpty());
    m_retry->setVisible(record->failure && m_command.isEmpty());
    m_edit->setVisible(canEditRoute(*record));
    m_log->setVisible(record->failure.has_value());
    m_sudo->setVisible(!record->failure && !m_investigation.isCollecting()
                       && nodesWithoutRoot(m_investigation.currentCase()).contains(node));
    if (record->failure) {
        showFailure(*record->failure);
    } else if (record->state == ConnectState::Idle && record->node.via == Via::Ssh
               && record->node.origin != NodeOrigin::Recorded) {
        showRoute(record->node);
    } else {
        showSession(*record);
    }
}

void NodeDetail::setTexts(const QString &title, const QString &advice, const QString &detail)
{
    const auto fill = [](TextLabel *label, const QString &text) {
        const QString safe = safeText(text);
        if (label->text() != safe) {
            label->setText(safe);
        }
        label->setVisible(!safe.isEmpty());
    };
    fill(m_title, title);
    fill(m_advice, advice);
    fill(m_detail, detail);
    m_copy->setVisible(!advice.isEmpty() || !detail.isEmpty());
}

QString NodeDetail::changedKeyText(const ConnectFailure &failure) const
{
    return tr("known:   %1 %2\n"
              "offered: %3 %4\n"
              "file:    %5, line %6")
        .arg(failure.known.type, failure.known.sha256, failure.offered.type, failure.offered.sha256,
             failure.knownHostsFile)
        .arg(failure.knownHostsLine);
}

static QString ignoredText(const Node &node)
{
    HopPlanner planner{SshSettings()};
    const QStringList ignored = ignoredSettings({node}, planner);
    return ignored.isEmpty()
        ? QString()
        : NodeDetail::tr("These settings were ignored because they are allowed only in your own SSH config: "
                         "%1. Add the ones you trust to ~/.ssh/config.")
              .arg(ignored.join(QStringLiteral(", ")));
}

void NodeDetail::showFailure(const ConnectFailure &failure)
{
    const Phrases::Explanation reportedInfo = m_language.phrases().failure(failure);
    const bool changed = failure.layer == ConnectLayer::HostKeyChanged;
    setTexts(reportedInfo.title,
             (reportedInfo.advice + u' ' + ignoredText(m_investigation.currentCase().node(m_node)->node))
                 .trimmed(),
             changed                   ? changedKeyText(failure)
                 : m_command.isEmpty() ? reportedInfo.detail
                                       : m_command);
}

void NodeDetail::showRoute(const Node &node)
{
    HopPlanner planner{SshSettings()};
    const NodeRoute way = routeTo(node, planner);
    if (way.refusal) {
        showFailure(*way.refusal);
    } else {
        setTexts(tr("Connection details"), ignoredText(node), m_language.phrases().way(way).join(u'\n'));
    }
}

QString NodeDetail::sessionText(const NodeRecord &record) const
{
    QStringList lines;
    const ConnectionInfo &connection = record.connection;
    if (!connection.authMethod.isEmpty()) {
        lines.append(
            tr("authenticated with %1, RTT %2")
                .arg(connection.authMethod, m_language.phrases().duration(connection.roundTripMilliseconds)));
    }
    if (!connection.serverBanner.isEmpty()) {
        lines.append(connection.serverBanner);
    }
    if (!connection.hostKeySha256.isEmpty()) {
        lines.append(connection.hostKeySha256);
    }
    return lines.join(QLatin1Char('\n'));
}

// The record's account is who the probes ran as: root, after sudo.
QString NodeDetail::accountText(const NodeRecord &record) const
{
    if (record.privilege == Privilege::Root) {
        return tr("Last login as %1").arg(record.account);
    }
    const QString account = record.privilege == Privilege::None ? record.account : record.node.endpoint.user;
    const QString privileges = m_language.phrases().privilege(record.privilege);
    return account.isEmpty() ? tr("Last login: %1").arg(privileges)
                             : tr("Last login as %1, %2").arg(account, privileges);
}

void NodeDetail::showSession(const NodeRecord &record)
{
    const bool loggedIn = !record.account.isEmpty();
    if (!loggedIn) {
        setTexts(QString(), QString(), QString());
        return;
    }
    const bool limited = record.privilege == Privilege::None;
    const QString advice = limited ? tr("Some commands require root. Enter your sudo password, or ask the "
                                        "node's administrator to add these sudoers lines:")
                                   : QString();
    const QString detail = limited ? m_language.phrases().sudoersLines(record.account) : sessionText(record);
    setTexts(accountText(record), advice, detail);
}

void NodeDetail::copy() const
{
    QStringList parts;
    for (const TextLabel *label : {m_title, m_advice, m_detail}) {
        if (label->isVisibleTo(this)) {
            parts.append(label->text());
        }
    }
    QGuiApplication::clipboard()->setText(parts.join(QLatin1Char('\n')));
}

void NodeDetail::retranslate()
{
    m_approve->setText(tr("&Run and connect"));
    m_approve->setAccessibleName(tr("Run this command locally and connect through it"));
    m_retry->setText(tr("Re&try"));
    m_retry->setAccessibleName(tr("Retry this node"));
    m_sudo->setText(tr("&Use sudo…"));
    m_sudo->setAccessibleName(tr("Prompt for the sudo password and collect data again"));
    m_edit->setText(tr("Edit…"));
    m_edit->setAccessibleName(tr("Edit user, address, key or jump hosts"));
    m_remove->setText(tr("Remove"));
    m_remove->setAccessibleName(tr("Remove this node from the case"));
    m_log->setText(tr("Save log…"));
    m_log->setAccessibleName(tr("Save the connection log"));
    m_copy->setText(tr("Copy"));
    m_copy->setAccessibleName(tr("Copy node details"));
}

} // namespace gordian::ui
