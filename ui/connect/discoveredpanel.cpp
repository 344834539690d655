// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "connect/discoveredpanel.h"

#include "connect/discoveredhosts.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/layouts.h"
#include "shared/style/metrics.h"

#include <QPushButton>

namespace gordian::ui {

DiscoveredPanel::DiscoveredPanel(DiscoveredHosts &found, QWidget *parent)
    : QFrame(parent),
      m_found(found),
      m_title(new TextLabel(FontRole::Title, this)),
      m_list(new TextLabel(FontRole::Body, this)),
      m_all(new QPushButton(this)),
      m_dismiss(new QPushButton(this))
{
    setObjectName(QStringLiteral("discovered"));
    makeCard(this);
    makeFlat(m_dismiss);
    m_list->setMinimumWidth(1); // a node-supplied name must not widen the page
    auto *buttons = rowLayout(kSpaceSm);
    buttons->addWidget(m_all);
    buttons->addWidget(m_dismiss);
    buttons->addStretch();
    auto *column = columnLayout(this, kSpaceSm, {kSpaceLg, kSpaceMd, kSpaceLg, kSpaceMd});
    column->addWidget(m_title);
    column->addWidget(m_list);
    column->addLayout(buttons);
    connect(&found, &DiscoveredHosts::changed, this, &DiscoveredPanel::refresh);
    connect(m_all, &QPushButton::clicked, &found, [&found] { found.accept(found.offered()); });
    connect(m_dismiss, &QPushButton::clicked, &found, &DiscoveredHosts::dismiss);
    onLanguageChange(this, [this] { refresh(); });
    refresh();
}

void DiscoveredPanel::refresh()
{
    constexpr int kMaxShownItems = 4;
    const int count = int(m_found.offered().size());
    QStringList lines;
    for (const DiscoveredNode &find : m_found.offered().mid(0, kMaxShownItems)) {
        const QString name =
            find.node.name == find.node.endpoint.host ? QString() : find.node.name + QStringLiteral("  ");
        lines << tr("%1%2 (source: %3)").arg(name, find.node.endpoint.display(), find.source);
    }
    if (count > kMaxShownItems) {
        lines << tr("and %n more", nullptr, count - kMaxShownItems);
    }
    m_list->setText(safeText(lines.join(u'\n')));
    m_title->setText(tr("Discovered %n more node(s)", nullptr, count));
    setTextAndName(m_all, tr("Add %n node(s)", nullptr, count));
    m_dismiss->setText(tr("Dismiss"));
    m_dismiss->setAccessibleName(tr("Do not suggest these nodes again"));
    setVisible(count > 0);
}

} // namespace gordian::ui
