// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "connect/hostkeyspanel.h"

#include "connect/hostkeymodel.h"
#include "core/lists.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/layouts.h"
#include "shared/style/metrics.h"

#include "session/investigation.h"

#include <QListView>
#include <QPushButton>

namespace gordian::ui {

HostKeysPanel::HostKeysPanel(Investigation &investigation, QWidget *parent)
    : QFrame(parent),
      m_investigation(investigation),
      m_model(new HostKeyModel(this)),
      m_title(new TextLabel(FontRole::Title, this)),
      m_hint(makeMutedLabel(FontRole::Body, this)),
      m_view(new QListView(this)),
      m_accept(new QPushButton(this)),
      m_all(new QPushButton(this)),
      m_reject(new QPushButton(this))
{
    setObjectName(QStringLiteral("hostKeys"));
    buildUi();
    connectSignals();
    onLanguageChange(this, [this] { retranslate(); });
    retranslate();
    refresh();
}

void HostKeysPanel::buildUi()
{
    makeCard(this);
    m_hint->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_view->setModel(m_model);
    m_view->setObjectName(QStringLiteral("hostKeyList"));
    m_view->setFrameShape(QFrame::NoFrame);
    m_view->setSpacing(kSpaceXs);
    m_view->setTextElideMode(Qt::ElideNone); // an elided fingerprint cannot be compared
    m_view->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    m_accept->setObjectName(QStringLiteral("acceptHostKeys"));
    m_all->setObjectName(QStringLiteral("tickAllHostKeys"));
    m_reject->setObjectName(QStringLiteral("rejectHostKeys"));
    makePrimary(m_accept);
    makeFlat(m_all);
    auto *buttons = rowLayout(kSpaceSm);
    buttons->addWidget(m_accept);
    buttons->addWidget(m_all);
    buttons->addStretch();
    buttons->addWidget(m_reject);
    auto *column = columnLayout(this, kSpaceSm, {kSpaceLg, kSpaceLg, kSpaceLg, kSpaceLg});
    column->addWidget(m_title);
    column->addWidget(m_hint);
    column->addWidget(m_view);
    column->addLayout(buttons);
}

void HostKeysPanel::connectSignals()
{
    connect(&m_investigation.questions().hostKeys, &HostKeyQueue::pendingChanged, this,
            &HostKeysPanel::refresh);
    connect(&m_investigation, &Investigation::caseReplaced, this, &HostKeysPanel::refresh);
    connect(m_model, &HostKeyModel::checkedChanged, this, &HostKeysPanel::updateButtons);
    connect(m_accept, &QPushButton::clicked, this, &HostKeysPanel::acceptChecked);
    connect(m_all, &QPushButton::clicked, m_model, &HostKeyModel::setAllChecked);
    connect(m_reject, &QPushButton::clicked, this, &HostKeysPanel::rejectAll);
}

void HostKeysPanel::refresh()
{
    const auto &offers = m_investigation.questions().hostKeys.pending();
    m_model->setOffers(offers);
    constexpr int kMaxRows = 4;
    const int rows = std::min(m_model->rowCount(), kMaxRows);
    m_view->setFixedHeight(rows * (m_view->sizeHintForRow(0) + 2 * m_view->spacing()) + kSpaceSm);
    setVisible(!offers.isEmpty());
    retranslate();
}

void HostKeysPanel::retranslate()
{
    const int count = m_model->rowCount();
    m_title->setText(tr("%n unknown host key(s)", nullptr, count));
    m_hint->setText(tr("Verify the fingerprint on the node's console or with your provider:\n"
                       "ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub\n"
                       "Trusted keys are saved to known_hosts; nothing is sent until then."));
    m_view->setAccessibleName(tr("Unknown host keys"));
    m_all->setText(tr("S&elect all"));
    m_all->setAccessibleName(tr("Select all keys"));
    m_reject->setText(tr("&Do not connect"));
    m_reject->setAccessibleName(tr("Reject these keys and do not connect"));
    updateButtons();
}

void HostKeysPanel::updateButtons()
{
    const int ticked = int(m_model->checkedNodes().size());
    m_accept->setEnabled(ticked > 0);
    m_accept->setText(ticked == 0 ? tr("Select keys to trust")
                                  : tr("T&rust %n and connect", nullptr, ticked));
    m_accept->setAccessibleName(QString(m_accept->text()).remove(QLatin1Char('&')));
}

void HostKeysPanel::acceptChecked()
{
    m_investigation.questions().hostKeys.accept(m_model->checkedNodes());
}

void HostKeysPanel::rejectAll()
{
    const QStringList nodes = mapped(m_investigation.questions().hostKeys.pending(), &HostKeyOffer::node);
    m_investigation.questions().hostKeys.reject(nodes);
}

} // namespace gordian::ui
