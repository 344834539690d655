// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fixes/fixcard.h"

#include "fixes/run/fixrunpreview.h"
#include "shared/labels.h"
#include "shared/layouts.h"
#include "shared/pill.h"
#include "shared/style/metrics.h"

#include <QPushButton>

namespace gordian::ui {

FixCard::FixCard(const Fix &fix, const QString &unavailableReason, const Phrases &phrases, bool isFirst,
                 QWidget *parent)
    : QFrame(parent)
{
    makeCard(this);
    setObjectName(QStringLiteral("fixCard"));
    auto *row = rowLayout(this, kSpaceLg, {kSpaceLg, kSpaceMd, kSpaceLg, kSpaceMd});
    auto *column = new QVBoxLayout;
    row->addLayout(column, 1);
    column->setSpacing(kSpaceXs);
    const auto add = [&](FontRole role, const QString &text, bool muted) {
        auto *label = new TextLabel(role, this);
        label->setText(text);
        label->setMuted(muted);
        label->setVisible(!text.isEmpty());
        column->addWidget(label);
    };
    const QString title = safeText(fix.title.in(phrases.language()));
    auto *pill = new Pill(this);
    pill->setContent(isFirst ? PillTone::Accent : PillTone::Neutral,
                     isFirst ? tr("Automated fix") : tr("Alternative"), QStringLiteral("fix"));
    column->addWidget(pill);
    add(FontRole::Title, title, false);
    add(FontRole::Body, safeText(fix.effect.in(phrases.language())), false);
    add(FontRole::Small, fixFacts(fix, phrases).replace(u'\n', QStringLiteral(" · ")), true);
    add(FontRole::Body, unavailableReason, false);
    auto *preview = new QPushButton(tr("&Preview…"), this);
    preview->setObjectName(QStringLiteral("previewFix"));
    preview->setAccessibleName(tr("Preview: %1").arg(title));
    preview->setEnabled(unavailableReason.isEmpty());
    if (isFirst) {
        makePrimary(preview);
    }
    row->addWidget(preview, 0, Qt::AlignTop);
    connect(preview, &QPushButton::clicked, this, &FixCard::previewRequested);
    setAccessibleName(tr("Automated fix: %1").arg(title));
}

} // namespace gordian::ui
