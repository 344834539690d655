// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "findings/workbench/digestpanel.h"

#include "core/lists.h"
#include "findings/paintedbutton.h"
#include "shared/labels.h"
#include "shared/layouts.h"
#include "shared/style/colors.h"
#include "shared/style/metrics.h"

#include <QCheckBox>
#include <QPainter>
#include <QPushButton>

namespace gordian::ui {

namespace {

class DigestButton : public PaintedButton {
public:
    DigestButton(const DigestRow &row, const QString &remark, QWidget *parent)
        : PaintedButton(DetailLink::to(row.source), {row.time, row.message, remark}, parent),
          m_row(row),
          m_remark(remark)
    {
        setObjectName(QStringLiteral("digestRow"));
    }

protected:
    int draw(QPainter *painter, int width) const override
    {
        constexpr int kMarkWidth = 3;
        constexpr int kPadding = 3;
        const DesignTokens colors = tokens();
        const bool isMarked = m_row.novelty == Novelty::New && m_row.isNotable();
        if (painter && isMarked) {
            painter->fillRect(rect(), colors.amberTint);
            painter->fillRect(0, 0, kMarkWidth, height(), colors.amberIcon);
        }
        const int left = kSpaceLg + textWidth(QStringLiteral("00:00:00 E  "), FontRole::Mono);
        const int right = width - kSpaceLg - textWidth(m_remark, FontRole::Small);
        drawText(painter, {kSpaceLg, kPadding, left, 0}, m_row.time.leftJustified(9) + m_row.level,
                 FontRole::Mono, colors.mutedText, 1);
        drawText(painter, {right, kPadding, width - right, 0}, m_remark, FontRole::Small,
                 isMarked ? colors.amber : colors.mutedText, 1);
        return 2 * kPadding
            + drawText(painter, {left, kPadding, right - left - kSpaceMd, 0}, m_row.message, FontRole::Mono,
                       m_row.isNotable() ? colors.text : colors.secondaryText, m_row.isNotable() ? 3 : 1);
    }

private:
    DigestRow m_row;
    QString m_remark;
};

} // namespace

DigestPanel::DigestPanel(QWidget *parent)
    : Panel(parent),
      m_newOnly(new QCheckBox(this)),
      m_open(namedButton(QStringLiteral("workbenchOpenLog"), this))
{
    setObjectName(QStringLiteral("workbenchLog"));
    m_newOnly->setObjectName(QStringLiteral("workbenchNewOnly"));
    makeFlat(m_open);
    addTool(m_newOnly);
    addTool(m_open);
    connect(m_newOnly, &QCheckBox::toggled, this, &DigestPanel::showRows);
    connect(m_open, &QPushButton::clicked, this,
            [this] { emit activated(DetailLink::to(m_rows.constLast().source)); });
}

void DigestPanel::setWorkbench(const Workbench &bench, const Phrases &phrases)
{
    m_rows = bench.log;
    m_remarks = mapped(m_rows, [&](const DigestRow &each) { return remarkOn(each, phrases); });
    setTitle(tr("Last log lines"), bench.logNote);
    setTextAndName(m_newOnly, tr("New only"));
    m_newOnly->setVisible(findBy(m_rows, Novelty::New, &DigestRow::novelty));
    showButton(m_open, m_rows.isEmpty() ? QString() : tr("Open the log"));
    showRows();
}

void DigestPanel::showRows()
{
    discardWidgets(*body());
    const bool isFiltered = m_newOnly->isChecked() && !m_newOnly->isHidden();
    for (qsizetype i = 0; i < m_rows.size(); ++i) {
        if (!isFiltered || m_rows.at(i).novelty == Novelty::New) {
            auto *row = new DigestButton(m_rows.at(i), m_remarks.at(i), this);
            connect(row, &PaintedButton::activated, this, &DigestPanel::activated);
            body()->addWidget(row);
        }
    }
    const int margin = m_rows.isEmpty() ? 0 : kSpaceSm;
    body()->setContentsMargins(0, margin, 0, margin);
    orderTabsByLayout(*this);
}

} // namespace gordian::ui
