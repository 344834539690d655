// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "connect/loginoptions.h"

#include "shared/filedialogs.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/preferences.h"
#include "shared/style/metrics.h"
#include "shared/style/theme.h"

#include <QCheckBox>
#include <QComboBox>
#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

namespace gordian::ui {

LoginOptions::LoginOptions(QWidget *parent)
    : QFrame(parent),
      m_identityLabel(new QLabel(this)),
      m_identity(new QLineEdit(this)),
      m_browse(new QPushButton(this)),
      m_jumpsLabel(new QLabel(this)),
      m_jumps(new QLineEdit(this)),
      m_privilegesLabel(new QLabel(this)),
      m_privileges(new QComboBox(this)),
      m_networkTests(new QCheckBox(this)),
      m_script(new QPushButton(this))
{
    buildUi();
    m_networkTests->setChecked(networkTestsEnabled());
    connect(m_networkTests, &QCheckBox::toggled, this, &setNetworkTestsEnabled);
    connect(m_script, &QPushButton::clicked, this, &LoginOptions::scriptRequested);
    connect(m_browse, &QPushButton::clicked, this, [this] {
        chooseFile(this, tr("Select a private key"), tr("All files (*)"),
                   [this](const QString &path) { m_identity->setText(path); });
    });
    onLanguageChange(this, [this] { retranslate(); });
    retranslate();
}

void LoginOptions::buildUi()
{
    makeCard(this);
    makeFlush(m_script);
    m_networkTests->setObjectName(QStringLiteral("networkTests"));
    m_script->setObjectName(QStringLiteral("saveScript"));
    m_identityLabel->setBuddy(m_identity);
    m_jumpsLabel->setBuddy(m_jumps);
    m_privilegesLabel->setBuddy(m_privileges);
    m_privileges->addItem(QString(), int(ShellPrivileges::SudoIfPasswordless));
    m_privileges->addItem(QString(), int(ShellPrivileges::SudoPassword));
    m_privileges->addItem(QString(), int(ShellPrivileges::Account));
    m_privileges->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    m_privileges->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Preferred);
    auto *grid = new QGridLayout(this);
    grid->setContentsMargins(kSpaceLg, kSpaceMd, kSpaceLg, kSpaceSm);
    grid->setSpacing(kSpaceSm);
    grid->addWidget(m_identityLabel, 0, 0);
    grid->addWidget(m_identity, 1, 0);
    grid->addWidget(m_browse, 1, 1);
    grid->addWidget(m_jumpsLabel, 0, 2);
    grid->addWidget(m_jumps, 1, 2);
    grid->addWidget(m_privilegesLabel, 0, 3);
    grid->addWidget(m_privileges, 1, 3);
    grid->addWidget(m_networkTests, 2, 0, 1, 4, Qt::AlignLeft);
    grid->addWidget(m_script, 3, 0, 1, 4, Qt::AlignLeft);
}

void LoginOptions::retranslate()
{
    setTextAndName(m_networkTests,
                   tr("Test the pod network: send a few packets between nodes and existing pods"));
    setTextAndName(m_script, tr("No SSH access? Save a script to run on the node, then open its output"));
    m_identityLabel->setText(tr("&Key file"));
    m_identity->setAccessibleName(tr("Private key file"));
    m_identity->setPlaceholderText(tr("agent and ssh config"));
    m_browse->setText(tr("Browse…"));
    m_browse->setAccessibleName(tr("Select a key file"));
    m_jumpsLabel->setText(tr("&Jump hosts"));
    m_jumps->setAccessibleName(tr("Jump hosts, in connection order"));
    m_jumps->setPlaceholderText(tr("ops@bastion, ops@inner:2222"));
    m_privilegesLabel->setText(tr("P&rivileges"));
    m_privileges->setAccessibleName(tr("Privileges on the node"));
    m_privileges->setItemText(0, tr("Passwordless sudo"));
    m_privileges->setItemText(1, tr("sudo with password prompt"));
    m_privileges->setItemText(2, tr("No sudo"));
}

QString LoginOptions::identityFile() const
{
    return m_identity->text().trimmed();
}

QVector<Endpoint> LoginOptions::jumps() const
{
    QVector<Endpoint> hops;
    const auto parts = m_jumps->text().split(QLatin1Char(','), Qt::SkipEmptyParts);
    for (const QString &part : parts) {
        const Endpoint hop = parseEndpoint(part);
        if (!hop.host.isEmpty()) {
            hops.append(hop);
        }
    }
    return hops;
}

ShellPrivileges LoginOptions::privileges() const
{
    return ShellPrivileges(m_privileges->currentData().toInt());
}

void LoginOptions::setPrivileges(ShellPrivileges privileges)
{
    m_privileges->setCurrentIndex(m_privileges->findData(int(privileges)));
}

} // namespace gordian::ui
