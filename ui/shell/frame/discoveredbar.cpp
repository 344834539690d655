// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/frame/discoveredbar.h"

#include "connect/discoveredhosts.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/layouts.h"
#include "shared/style/metrics.h"

#include <QPushButton>

namespace gordian::ui {

DiscoveredBar::DiscoveredBar(DiscoveredHosts &found, QWidget *parent)
    : QFrame(parent),
      m_found(found),
      m_text(new TextLabel(FontRole::Body, this)),
      m_diagnose(new QPushButton(this)),
      m_dismiss(new QPushButton(this))
{
    setObjectName(QStringLiteral("foundBar"));
    m_diagnose->setObjectName(QStringLiteral("examineFound"));
    makeCard(this);
    makeFlat(m_dismiss);
    m_text->setMinimumWidth(1); // a node-supplied name must not widen the page
    auto *row = rowLayout(this, kSpaceSm, {kSpaceLg, kSpaceXs, kSpaceLg, kSpaceXs});
    row->addWidget(m_text, 1);
    row->addWidget(m_diagnose);
    row->addWidget(m_dismiss);
    connect(&found, &DiscoveredHosts::changed, this, &DiscoveredBar::refresh);
    connect(m_diagnose, &QPushButton::clicked, this,
            [this, &found] { emit accepted(found.accept(reachable())); });
    connect(m_dismiss, &QPushButton::clicked, &found, &DiscoveredHosts::dismiss);
    onLanguageChange(this, [this] { refresh(); });
    refresh();
}

// An address in pasted text is not one of the user's hosts.
QVector<DiscoveredNode> DiscoveredBar::reachable() const
{
    QVector<DiscoveredNode> finds = m_found.offered();
    finds.removeIf([](const DiscoveredNode &find) { return find.sourceNode.isEmpty(); });
    return finds;
}

void DiscoveredBar::refresh()
{
    constexpr int kMaxNamedHosts = 4;
    const QVector<DiscoveredNode> finds = reachable();
    const int count = int(finds.size());
    QStringList names;
    QStringList addresses;
    for (const DiscoveredNode &find : finds) {
        names << find.node.name;
        addresses << find.node.endpoint.display();
    }
    QString named = names.mid(0, kMaxNamedHosts).join(QStringLiteral(", "));
    if (count > kMaxNamedHosts) {
        named = tr("%1 and %n more", nullptr, count - kMaxNamedHosts).arg(named);
    }
    m_text->setText(
        safeText(tr("Discovered %n more node(s), not diagnosed yet: %1", nullptr, count).arg(named)));
    m_diagnose->setText(count == 1 ? tr("Diagnose &node") : tr("Diagnose &nodes"));
    m_diagnose->setAccessibleName(tr("Connect to %1").arg(safeText(named)));
    m_diagnose->setToolTip(safeToolTip(addresses.join(u'\n')));
    m_dismiss->setText(tr("Dismiss"));
    m_dismiss->setAccessibleName(tr("Do not suggest these nodes again"));
    setVisible(count > 0);
}

} // namespace gordian::ui
