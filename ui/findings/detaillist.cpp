// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "findings/detaillist.h"

#include "findings/commandcard.h"
#include "findings/paintedbutton.h"
#include "shared/labels.h"
#include "shared/layouts.h"
#include "shared/style/colors.h"
#include "shared/style/healthstyle.h"
#include "shared/style/metrics.h"

#include <QApplication>
#include <QPainter>
#include <QScrollArea>

namespace gordian::ui {

namespace {

constexpr int kRowMark = 14;
constexpr int kRowIndent = kRowMark + kSpaceSm;
constexpr qsizetype kMaxGroupRows = 100;

class GroupHeader : public PaintedButton {
public:
    GroupHeader(const DetailGroup &group, QWidget *parent)
        : PaintedButton({}, {group.title, group.note}, parent),
          m_group(group)
    {
        setObjectName(group.name + QStringLiteral("Header"));
        setCheckable(group.isFolded);
        setAttribute(Qt::WA_Hover, group.isFolded);
        setFocusPolicy(group.isFolded ? Qt::TabFocus : Qt::NoFocus);
    }

private:
    int draw(QPainter *painter, int width) const override
    {
        const DesignTokens colors = tokens();
        const int top = kSpaceSm + 1;
        const int left = kSpaceLg + (m_group.health ? kRowIndent : 0);
        const int end = m_group.isFolded ? kRowMark : textWidth(m_group.note, FontRole::Small);
        const int right = width - kSpaceLg - end;
        if (painter && m_group.health) {
            paintHealth(*painter, QRect(kSpaceLg, top + 2, kRowMark, kRowMark), *m_group.health, QPalette());
        }
        if (painter && m_group.isFolded) {
            drawIcon(*painter, {right, top + 2},
                     isChecked() ? QStringLiteral("chevron-down") : QStringLiteral("chevron-right"),
                     colors.secondaryText);
        }
        drawText(painter, {right, top + 1, end, 0}, m_group.note, FontRole::Small, colors.mutedText);
        return 2 * top
            + drawText(painter, {left, top, right - left - kSpaceSm, 0}, m_group.title,
                       m_group.isFolded ? FontRole::Medium : FontRole::Strong, colors.text);
    }

    DetailGroup m_group;
};

class RowButton : public PaintedButton {
public:
    RowButton(const DetailRow &row, QWidget *parent)
        : PaintedButton(row.link, QStringList{row.title, row.detail, row.tag} + row.code, parent),
          m_row(row)
    {
        setObjectName(QStringLiteral("detailRow"));
    }

private:
    int draw(QPainter *painter, int width) const override
    {
        const DesignTokens colors = tokens();
        const int top = kSpaceSm - 1;
        const int left = kSpaceLg + (m_row.health || m_row.number > 0 ? kRowIndent : 0);
        const int full = width - kSpaceLg - left;
        const int room = full - drawTag(painter, {width - kSpaceLg, top});
        if (painter && m_row.health) {
            paintHealth(*painter, QRect(kSpaceLg, top + 2, kRowMark, kRowMark), *m_row.health, QPalette());
        } else if (m_row.number > 0) {
            drawText(painter, {kSpaceLg, top, kRowIndent, 0}, QString::number(m_row.number), FontRole::Strong,
                     colors.mutedText);
        }
        int y = top
            + drawText(painter, {left, top, room, 0}, m_row.title, FontRole::Medium, colors.text,
                       m_row.isBrief ? 2 : kMaxLines);
        const int column = std::max(full * 3 / 8, textWidth(m_row.title, FontRole::Medium) + kSpaceSm);
        if (m_row.isTabular && column + textWidth(m_row.detail, FontRole::Small) <= room) {
            drawText(painter, {left + column, top + 1, room - column, 0}, m_row.detail, FontRole::Small,
                     colors.secondaryText);
        } else {
            y += drawText(painter, {left, y, full, 0}, m_row.detail,
                          m_row.title.isEmpty() ? FontRole::Body : FontRole::Small, colors.secondaryText);
        }
        if (!m_row.code.isEmpty()) {
            QRect box(left, y + kSpaceXs, full, 0);
            box.setHeight(drawCode(nullptr, box));
            if (painter) {
                painter->setPen(colors.divider);
                painter->setBrush(colors.sunken);
                painter->drawRoundedRect(QRectF(box).adjusted(0.5, 0.5, -0.5, -0.5), 6, 6);
                drawCode(painter, box);
            }
            y = box.bottom() + kSpaceXs;
        }
        return y + top;
    }

    int drawCode(QPainter *painter, const QRect &box) const
    {
        const DesignTokens colors = tokens();
        int y = kSpaceXs;
        for (const QString &line : m_row.code) {
            const QRect area(box.left() + kSpaceSm, box.top() + y, box.width() - 2 * kSpaceSm, 0);
            const bool isChange = m_row.isDiff && (line.startsWith(u'+') || line.startsWith(u'-'));
            const Health tone = line.startsWith(u'+') ? Health::Healthy : Health::Failed;
            if (painter && isChange) {
                painter->fillRect(box.left() + 1, area.top(), box.width() - 2,
                                  drawText(nullptr, area, line, FontRole::Mono, {}, 3), colors.tintOf(tone));
            }
            y += drawText(painter, area, line, FontRole::Mono,
                          isChange ? colors.textOf(tone) : colors.secondaryText, 3);
        }
        return y + kSpaceXs;
    }

    /// Returns the width that it takes.
    int drawTag(QPainter *painter, const QPoint &topRight) const
    {
        const DesignTokens colors = tokens();
        if (m_row.tag.isEmpty()) {
            if (painter && !m_row.link.isNull()) {
                drawIcon(*painter, topRight + QPoint(-kRowMark, 2), QStringLiteral("chevron-right"),
                         colors.mutedText);
            }
            return m_row.link.isNull() ? 0 : kRowIndent;
        }
        const bool hasMark = m_row.tagHealth || m_row.strength > 0;
        const int wide = std::max(textWidth(m_row.tag, FontRole::Small), hasMark ? 52 : 0);
        const QRect mark(topRight.x() - wide - kRowIndent + 2, topRight.y() + 2, kRowMark, kRowMark);
        const QColor plain =
            m_row.link.kind == DetailLink::Kind::Retry ? colors.accent : colors.secondaryText;
        drawText(painter, {topRight.x() - wide, topRight.y() + 1, wide, 0}, m_row.tag, FontRole::Small,
                 m_row.tagHealth ? colors.textOf(*m_row.tagHealth) : plain);
        if (painter && m_row.tagHealth) {
            paintHealth(*painter, mark, *m_row.tagHealth, QPalette());
        }
        for (int bar = 0; painter && m_row.strength > 0 && bar < 3; ++bar) {
            painter->fillRect(mark.left() + 5 * bar, mark.bottom() - 6 - 3 * bar, 3, 6 + 3 * bar,
                              bar < m_row.strength ? colors.text : colors.divider);
        }
        return wide + kSpaceXs + (hasMark ? kRowIndent : 0);
    }

    DetailRow m_row;
};

QVBoxLayout *tightColumn(QWidget *owner)
{
    auto *column = columnLayout(owner, 0);
    return column;
}

} // namespace

DetailList::DetailList(QWidget *parent) : QFrame(parent)
{
    tightColumn(this);
}

void DetailList::setGroups(const QVector<DetailGroup> &groups)
{
    if (groups == m_groups) {
        return;
    }
    m_groups = groups;
    if (isAncestorOf(QApplication::focusWidget())) {
        setFocus(); // or it would jump to another panel
    }
    discardWidgets(*layout());
    for (const DetailGroup &group : groups) {
        if (!group.rows.isEmpty()) {
            addGroup(group);
        }
    }
    static_cast<QBoxLayout *>(layout())->addStretch(1);
}

void DetailList::addGroup(const DetailGroup &group)
{
    auto *section = new QWidget(this);
    section->setObjectName(group.name);
    QVBoxLayout *column = tightColumn(section);
    if (layout()->count() > 0) {
        column->addWidget(makeSeparator(section));
    }
    auto *body = new QWidget(section);
    const auto expand = [this, group, section, body](bool isExpanded) {
        if (isExpanded && !body->layout()) {
            addRows(group, body);
            orderTabsByLayout(*section);
        }
        body->setVisible(isExpanded);
    };
    if (!group.title.isEmpty()) {
        auto *header = new GroupHeader(group, section);
        header->setChecked(m_expanded.contains(group.name));
        column->addWidget(header);
        header->stackUnder(body); // screen readers follow the order of the children
        connect(header, &QAbstractButton::toggled, this, [this, expand, name = group.name](bool isExpanded) {
            if (isExpanded) {
                m_expanded.insert(name);
            } else {
                m_expanded.remove(name);
            }
            expand(isExpanded);
        });
    }
    column->addWidget(body);
    expand(!group.isFolded || m_expanded.contains(group.name));
    layout()->addWidget(section);
    section->show();
}

void DetailList::addRows(const DetailGroup &group, QWidget *body)
{
    QVBoxLayout *column = tightColumn(body);
    QVector<DetailRow> rows = group.rows.mid(0, kMaxGroupRows);
    if (const qsizetype more = group.rows.size() - rows.size(); more > 0) {
        rows << DetailRow{.detail = tr("and %n more", nullptr, int(more))};
    }
    for (const DetailRow &row : std::as_const(rows)) {
        if (group.title.isEmpty() ? column->count() > 0 : row.isTabular) {
            column->addWidget(makeSeparator(body));
        }
        auto *button = new RowButton(row, body);
        connect(button, &PaintedButton::activated, this, &DetailList::activated);
        column->addWidget(button);
        if (!row.command.text.isEmpty()) {
            auto *card = new CommandCard(CommandCard::Emphasis::Normal, body);
            card->setCommand(row.command);
            connect(card, &CommandCard::activated, this, &DetailList::activated);
            auto *indented = new QVBoxLayout;
            column->addLayout(indented);
            indented->setContentsMargins(kSpaceLg + (row.number > 0 ? kRowIndent : 0), 0, kSpaceLg, kSpaceSm);
            indented->addWidget(card);
        }
    }
}

QScrollArea *verticalScroller(QWidget *content)
{
    auto *area = new QScrollArea(content->parentWidget());
    area->setFrameShape(QFrame::NoFrame);
    area->setWidgetResizable(true);
    area->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    area->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    area->setWidget(content);
    area->viewport()->setAutoFillBackground(false);
    content->setAutoFillBackground(false);
    return area;
}

} // namespace gordian::ui
