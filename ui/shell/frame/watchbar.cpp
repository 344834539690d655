// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/frame/watchbar.h"

#include "session/fixing/nodewatch.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/style/metrics.h"
#include "shared/summary.h"

#include <QHBoxLayout>
#include <QPushButton>

namespace gordian::ui {

WatchBar::WatchBar(NodeWatch &watch, const Investigation &investigation, QWidget *parent)
    : QFrame(parent),
      m_watch(watch),
      m_investigation(investigation),
      m_text(new TextLabel(FontRole::Body, this)),
      m_stop(new QPushButton(this))
{
    makeCard(this);
    setObjectName(QStringLiteral("watchBar"));
    m_stop->setObjectName(QStringLiteral("stopWatching"));
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(kSpaceXl, kSpaceXs, kSpaceXl, kSpaceXs);
    row->addWidget(m_text, 1);
    row->addWidget(m_stop);
    connect(&watch, &NodeWatch::changed, this, &WatchBar::refresh);
    connect(m_stop, &QPushButton::clicked, &watch, &NodeWatch::stop);
    onLanguageChange(this, [this] { refresh(); });
    refresh();
}

QString WatchBar::watchStatusText() const
{
    const NodeWatch::WatchStatus &now = m_watch.watchStatus();
    if (now.looks == 0) {
        return tr("Checking now.");
    }
    if (!now.isReached) {
        return tr("The node is not responding; retrying.");
    }
    return now.looksHealthy()
        ? tr("The node looks healthy; rechecking to confirm.")
        : tr("Still unhealthy at check %1: %n issue(s).", nullptr, now.awaited).arg(now.looks);
}

void WatchBar::refresh()
{
    const QString node = safeText(nodeName(m_investigation.currentCase(), m_watch.watchStatus().node));
    m_text->setText(tr("Watching %1 until healthy, for up to %2 minutes.")
                        .arg(node, QString::number(m_watch.pace().limit.count()))
                    + u' ' + watchStatusText());
    setTextAndName(m_stop, tr("Stop watching"));
    setAccessibleName(m_text->text());
    setVisible(m_watch.isWatching());
}

} // namespace gordian::ui
